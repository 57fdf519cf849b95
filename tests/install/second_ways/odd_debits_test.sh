# shellcheck shell=bash disable=SC2119
# The bank debits more than a payout of 100. A return that fits into the difference cancels it; a larger one is the payer's.
# shellcheck source=tests/install/second_way_fixture.sh
source "$SETTLED_SOURCE/tests/install/second_way_fixture.sh"

bank_debits() { # these amounts
  begin_with_a_bank
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  ends_with 0 payout 100 --wait
  local amount
  for amount in "$@"; do bank_books "-$amount" "$(of_last_slice)"; done
}
bank_credits() { # so much
  bank_books "$1" "$(returned_for AC04)"
  bank_states
}
write_off_the_difference() { # more flags
  bank_states
  difference=$(the_break amount_differs)
  two_people_close "$difference" "$@"
}
ends_so() { # what the payer has, what suspense has
  books_agree_with_the_bank
  payer_has "$1"
  accounts_have suspense "$2"
}

test_a_smaller_second_debit_is_recovered_part_by_part() {
  bank_debits 100 60
  write_off_the_difference
  bank_credits 30
  ends_so 999900 -30
  ends_with 65 settlectl break close "$difference" --book-to "$(<payer)" --reason 'its payee has it'
  bank_credits 30
  ends_so 999900 0
  bank_credits 100
  ends_so 1000000 0
}

test_only_what_has_not_come_back_of_a_smaller_second_debit_is_a_break() {
  bank_debits 60 100
  bank_credits 30
  breaks_are paid_twice:30
  two_people_close "$(the_break paid_twice)"
  ends_so 999900 -30
}

test_the_correction_of_a_debit_goes_to_the_account_that_bore_it() {
  bank_debits 130
  local bearer
  bearer=$(open_account vostro DAKRSNDA 500 XOF)
  write_off_the_difference --book-to "$bearer"
  bank_credits 30
  ends_so 999900 0
  shows "accounts/$bearer" 'it["balance"] == "500"'
}

test_a_correction_that_is_reported_before_its_debit_is_taken_back_from_the_payer() {
  bank_debits 130
  bank_returns 30 BACK
  payer_has 999930
  bank_credits 30
  breaks_are paid_twice:30
  two_people_close "$(the_break paid_twice)"
  ends_so 999900 0
}

test_a_loss_is_a_break_after_the_payer_has_given_back_as_much() {
  bank_debits 100 60
  bank_returns 30 BACK
  bank_credits 30
  for _ in payer house; do
    two_people_close "$(the_break paid_twice)"
    compare
  done
  ends_so 999900 -30
}

test_a_charge_that_is_booked_before_its_payment_is_not_taken_from_the_return() {
  bank_debits 7
  write_off_the_difference
  bank_books -100 "$(of_last_slice)"
  bank_states
  two_people_close "$(the_break paid_twice)"
  bank_credits 100
  ends_so 1000000 -7
}

test_one_return_cancels_one_of_two_equal_small_debits() {
  bank_debits 100 20 20
  bank_credits 20
  two_people_close "$(the_break paid_twice)"
  ends_so 999900 -20
  bank_credits 20
  bank_credits 100
  ends_so 1000000 0
}

test_a_second_debit_in_two_lines_is_written_off_once() {
  bank_debits 100 60
  write_off_the_difference
  bank_books -40 "$(of_last_slice)"
  write_off_the_difference
  ends_so 999900 -100
  bank_credits 100
  ends_so 999900 0
}

test_one_debit_of_twice_the_amount_is_written_off_once() {
  bank_debits 200
  write_off_the_difference
  bank_credits 40
  ends_so 999900 -60
}

test_a_larger_second_debit_that_comes_back_gives_the_payer_nothing() {
  bank_debits 100 150
  bank_states
  two_people_close "$(the_break paid_twice)"
  compare
  two_people_close "$(the_break amount_differs)"
  bank_credits 150
  ends_so 999900 0
}

test_the_stated_charges_of_a_second_debit_are_not_the_payers_when_they_come_back() {
  bank_debits 100
  bank_books -105 "$(of_last_slice '<Chrgs><Rcrd><Amt Ccy="XOF">5</Amt><CdtDbtInd>DBIT</CdtDbtInd></Rcrd></Chrgs>')"
  bank_states
  two_people_close "$(the_break paid_twice)"
  bank_credits 105
  ends_so 999900 0
}

test_a_wrong_debit_that_is_taken_back_and_made_again_costs_the_house_nothing() {
  bank_debits 130
  write_off_the_difference
  bank_credits 130
  ends_so 1000000 0
  bank_books -100 "$(of_last_slice)"
  bank_states
  two_people_close "$(the_break paid_twice)"
  ends_so 999900 0
}

test_the_house_recovers_a_difference_before_a_payer_that_was_charged_again() {
  bank_debits 130
  two_people settlement compensate "$(last_slice)" --reason 'the payee has nothing'
  write_off_the_difference
  compare
  two_people_close "$(the_break not_at_bank)"
  bank_credits 30
  ends_so 999900 0
}

test_a_payer_that_has_got_what_was_not_debited_does_not_get_it_again() {
  bank_debits 70
  write_off_the_difference --book-to "$(<payer)"
  ends_with 65 settlectl settlement compensate "$(last_slice)" --reason 'the payee has nothing'
  bank_books -30 "$(of_last_slice)"
  write_off_the_difference
  bank_credits 100
  two_people_close "$(the_break returned)"
  ends_so 1000000 0
}

test_a_return_that_is_larger_than_a_charge_is_all_the_payers() {
  bank_debits 100 7
  write_off_the_difference
  bank_credits 93
  ends_so 999993 -7
}

test_a_debit_of_twice_the_amount_is_not_passed_on_to_the_payer() {
  bank_debits 200
  bank_states
  difference=$(the_break amount_differs)
  ends_with 65 settlectl break close "$difference" --book-to "$(<payer)" --reason 'it is a charge'
  said 'only once'
  two_people_close "$difference"
  ends_with 65 settlectl break close "$difference" --book-to "$(<payer)" --reason 'it is a charge'
  ends_so 999900 -100
}

test_the_charges_that_are_passed_on_never_add_up_to_a_second_payment() {
  bank_debits 100 60
  write_off_the_difference --book-to "$(<payer)"
  bank_books -40 "$(of_last_slice)"
  bank_states
  ends_with 65 settlectl break close "$(the_break amount_differs)" --book-to "$(<payer)" --reason 'it is a charge'
  two_people_close "$(the_break amount_differs)"
  ends_so 999840 -40
}
