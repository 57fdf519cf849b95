# shellcheck shell=bash
# The house's own books. The cases are beside this file.

test_an_own_transfer_is_booked_once_on_each_side() {
  cases books/own_transfers
}

test_the_cover_counts_only_what_banks_state_and_nothing_takes_it_below_what_we_owe() {
  cases books/cover Cover
}

test_money_in_transit_counts_once_however_its_credit_is_booked() {
  cases books/cover InTransit
}

test_two_people_make_entries_and_close_periods() {
  cases books/entries
}

test_hledger_accepts_the_generated_days_and_has_our_balances() {
  cases books/generated_days 7
}
