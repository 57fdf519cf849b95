# shellcheck shell=bash
# Nettings in steps, and merchants' settlements. The cases are beside this file.
cases() { PYTHONPATH=$SETTLED_SOURCE/tests/install/controls python3 -B "$SETTLED_SOURCE/tests/install/books/$1.py" "$2"; }

test_a_netting_survives_a_default_and_settles_each_obligation_once() {
  cases nettings Nettings
}

test_nothing_else_settles_what_a_bank_has_executed_after_its_release() {
  cases nettings Reopened
}

test_a_merchant_gets_each_franc_of_its_takings_once() {
  cases merchants Merchants
}

test_a_settlement_bank_needs_level_2_whose_hold_hinders_no_inquiry() {
  cases nettings Levels
}
