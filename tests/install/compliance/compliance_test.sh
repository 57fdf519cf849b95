# shellcheck shell=bash
# Sanctions lists, freezes, customers and checked names, in production.
test_lists_freezes_and_ceilings_hold_at_once_and_after_a_restart() {
  PYTHONPATH=$SETTLED_SOURCE/tests/install/controls python3 -B "$SETTLED_SOURCE/tests/install/compliance/compliance.py"
}
