# shellcheck shell=bash disable=SC2154
# Today's nodes beside those of a release, whose program is `settled` in the folder SETTLED_RELEASE_BIN.
# shellcheck source=tests/install/cluster_fixture.sh
source "$SETTLED_SOURCE/tests/install/cluster_fixture.sh"

test_a_cluster_of_the_release_is_upgraded_node_by_node_and_fails_no_order() {
  prepare_cluster
  program=$SETTLED_RELEASE_BIN/settled start_node a
  program=$SETTLED_RELEASE_BIN/settled start_node b
  use b
  eventually settlectl cluster
  open_accounts
  keep_ordering b
  start_node c
  keep_ordering c
  eventually shows cluster 'it["nodes"][2]["can_take_over"]'
  stop_node a
  eventually owns b
  start_node a
  ends_with 0 settlectl cluster handover --to c
  eventually owns c
  local before
  before=$(wc -l <accepted)
  # shellcheck disable=SC2317 # called by eventually
  orders_go_on() { (($(wc -l <accepted) > before + 20)); }
  eventually orders_go_on
  use c
  no_order_has_failed
  books_are_right
}
