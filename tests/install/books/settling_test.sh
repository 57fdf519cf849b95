# shellcheck shell=bash
# Nettings in steps, and merchants' settlements. The cases are beside this file.

test_a_netting_survives_a_default_and_settles_each_obligation_once() {
  cases books/nettings Nettings
}

test_nothing_else_settles_what_a_bank_has_executed_after_its_release() {
  cases books/nettings Reopened
}

test_a_merchant_gets_each_franc_of_its_takings_once() {
  cases books/merchants Merchants
}

test_a_reversed_sale_is_booked_once_and_is_neither_refunded_nor_paid_out() {
  cases books/reversals Reversals
}

test_a_merchant_is_paid_when_its_window_is_open_and_can_account_for_it() {
  cases books/merchants_owed Owed
}

test_a_plan_stays_due_until_it_has_paid() {
  cases books/merchants_owed Overdue
}

test_a_payroll_is_a_private_draft_and_neighbours_stay_apart() {
  cases books/neighbours Neighbours
}

test_the_hold_after_a_restore_hinders_no_inquiry() {
  cases books/nettings Inquiries
}

test_sheets_of_banks_and_employers_reach_the_books_as_they_were_meant() {
  cases books/sheets Sheets
}
