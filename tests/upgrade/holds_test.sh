# shellcheck shell=bash
# The release with schema 78 begins some work, and today's program ends it. SETTLED_RELEASE_BIN has that release.
upgrade_case() {
  local tests=$SETTLED_SOURCE/tests
  PYTHONPATH=$tests/install/controls:$tests/install/books:$tests/install/recovery python3 -B "$tests/upgrade/$1.py"
}

test_a_database_under_the_holds_of_the_release_opens_with_its_list() {
  upgrade_case under_holds
}

test_waiting_orders_and_their_approvals_are_converted() {
  upgrade_case with_reviews
}
