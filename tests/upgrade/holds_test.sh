# shellcheck shell=bash
# The last release has begun a recovery, and today's program ends it. SETTLED_RELEASE_BIN has that release.
test_a_database_under_the_holds_of_the_release_opens_with_its_list() {
  local tests=$SETTLED_SOURCE/tests
  PYTHONPATH=$tests/install/controls:$tests/install/books:$tests/install/recovery python3 -B "$tests/upgrade/under_holds.py"
}
