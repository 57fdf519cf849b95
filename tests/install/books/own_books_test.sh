# shellcheck shell=bash
# The house's own books. The cases are beside this file.
cases() { PYTHONPATH=$SETTLED_SOURCE/tests/install/controls python3 -B "$SETTLED_SOURCE/tests/install/books/$1.py" "${@:2}"; }

test_an_own_transfer_is_booked_once_on_each_side() {
  cases own_transfers
}

test_the_cover_counts_only_what_banks_state_and_nothing_takes_it_below_what_we_owe() {
  cases cover Cover
}

test_money_in_transit_counts_once_however_its_credit_is_booked() {
  cases cover InTransit
}

test_two_people_make_entries_and_close_periods() {
  cases entries
}

test_hledger_accepts_the_generated_days_and_has_our_balances() {
  cases generated_days 7
}
