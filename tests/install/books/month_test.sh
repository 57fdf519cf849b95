# shellcheck shell=bash
# An ordinary month. The drill and the cases are beside this file.

test_an_ordinary_month_needs_few_steps_and_its_safeguarding_checks_are_true() {
  cases books/month_drill --seeds 1
}

test_agreed_fees_need_nobody_and_the_others_are_one_proposal() {
  cases books/operator_fees Fees
}

test_an_unpaid_disbursement_can_be_ordered_again_once() {
  cases books/second_orders Disbursements
}

test_a_row_of_a_payroll_and_a_single_payment_do_not_both_pay_one_debt() {
  cases books/second_orders Payrolls
}

test_the_safeguarding_check_follows_the_banks_clock() {
  cases books/one_clock OneClock
}

test_what_people_book_late_counts_on_the_banks_day() {
  cases books/one_clock LateBookings
}

test_a_later_funding_does_not_change_the_check_of_a_day_with_a_transfer_in_transit() {
  cases books/one_clock LateTransfer
}
