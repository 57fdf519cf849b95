# shellcheck shell=bash
# The release with schema 78 begins some work, and today's program ends it. SETTLED_RELEASE_BIN has that release.
# shellcheck source=tests/upgrade/fixture.sh
source "$SETTLED_SOURCE/tests/upgrade/fixture.sh"

test_a_database_under_the_holds_of_the_release_opens_with_its_list() {
  upgrade_case under_holds
}

test_waiting_orders_and_their_approvals_are_converted() {
  upgrade_case with_reviews
}
