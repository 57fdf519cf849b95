# shellcheck shell=bash
# Sanctions lists, freezes, customers and checked names, in production.
test_lists_freezes_and_ceilings_hold_at_once_and_after_a_restart() {
  cases compliance/compliance
}
