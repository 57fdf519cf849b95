# shellcheck shell=bash disable=SC2119
# A payment has ended unpaid, and its bank debits it after all. Its payer is charged once, and gets back what comes back.
# shellcheck source=tests/install/second_way_fixture.sh
source "$SETTLED_SOURCE/tests/install/second_way_fixture.sh"

pay_late() { # what the bank debits (100)
  begin_with_a_bank
  fault FILASNDA '{"kind":"drop_before","op":"FILE","rate":1}'
  ends_with 0 payout 100
  eventually slices_are sent
  two_people doubt resolve "$(last_slice)" --verdict not_executed --reason 'the bank finds no file'
  bank_books "-${1:-100}" "$(of_last_slice)"
}
write_off() { ends_with 0 settlectl break close "$(the_break late_success)" --reason 'the payer has nothing'; }

charge_after_the_write_off() { # what happens between the two
  pay_late
  bank_states
  write_off
  "$1"
  resolve_as_executed
}

test_the_advised_return_of_a_late_payment_waits_for_the_statement_with_its_debit() {
  pay_late
  lines=() booked=0
  bank_books 70 "$(of_last_slice)"
  bank_advises
  breaks_are ''
  bank_books -100 "$(of_last_slice)"
  bank_books 70 "$(of_last_slice)"
  bank_books 30 "$(of_last_slice)"
  bank_states
  compare
  breaks_are ''
  accounts_have treasury 1000000
  payer_has 1000000
}

a_part_returns_before_its_late_debit() {
  pay_late
  lines=() booked=0
  bank_books 70 "$(returned_for AC04)"
  bank_states
}

test_a_payer_gets_no_return_of_a_payment_that_it_was_not_charged_for() {
  a_part_returns_before_its_late_debit
  local early
  early=$(the_break unknown_to_us)
  ends_with 65 settlectl break close "$early" --book-to "$(<payer)" --reason 'it has come back'
  said 'is owed 0'
  two_people_close "$early"
  ends_with 65 settlectl break close "$early" --book-to "$(<payer)" --reason 'it has come back'
  said 'is owed 0'
}

charge_after_an_early_return() { # what people do with the loss
  a_part_returns_before_its_late_debit
  local early
  early=$(the_break unknown_to_us)
  two_people_close "$early"
  bank_books -100 "$(of_last_slice)"
  bank_states
  "$1"
  resolve_as_executed
  ends_with 65 settlectl break close "$early" --book-to "$(<payer)" --reason 'it is the return'
  payer_has 999970
  accounts_have suspense 0
  books_agree_with_the_bank
}
test_a_return_that_went_to_suspense_before_its_late_debit_reaches_the_payer_once() {
  charge_after_an_early_return true
}
test_a_return_that_went_to_suspense_before_its_late_debit_reaches_the_payer_once_after_a_write_off() {
  charge_after_an_early_return write_off
}

debit_late() { # so much, what people do with the loss
  lines=() booked=0
  bank_books "-$1" "$(of_last_slice)"
  bank_states
  said_of_break late_success "is a debit of $1 XOF"
  ends_with 65 settlectl payout replay "$(last_slice)"
  "$2"
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  resolve_as_executed
}

returns_after_a_late_debit_of() { # so much, what people do with the loss
  pay_late
  debit_late "$@"
  breaks_are "amount_differs:$(($1 > 100 ? $1 - 100 : 100 - $1))"
  two_people_close "$(the_break amount_differs)"
  payer_has 999900
  books_agree_with_the_bank
  bank_books 60 "$(returned_for AC04)"
  bank_states
  payer_has 999960
  accounts_have suspense $((100 - $1))
  books_agree_with_the_bank
}
test_a_larger_late_debit_is_a_late_payment_and_a_difference() {
  returns_after_a_late_debit_of 107 true
}
test_a_larger_late_debit_that_was_written_off_is_charged_and_comes_back() {
  returns_after_a_late_debit_of 107 write_off
}
test_a_smaller_late_debit_that_was_written_off_is_charged_and_comes_back() {
  returns_after_a_late_debit_of 60 write_off
}

test_a_return_of_a_smaller_late_debit_reaches_the_payer_when_it_is_charged() {
  pay_late
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  lines=() booked=0
  bank_books -60 "$(of_last_slice)"
  bank_states
  write_off
  compare
  two_people_close "$(the_break amount_differs)"
  bank_books 7 "$(returned_for AC04)"
  bank_states
  resolve_as_executed
  payer_has 999907
  accounts_have suspense 40
  books_agree_with_the_bank
}

test_a_late_debit_that_comes_back_and_is_made_again_is_a_late_payment_again() {
  pay_late
  bank_states
  bank_books 100 "$(returned_for AC04)"
  bank_states
  breaks_are ''
  bank_books -100 "$(of_last_slice)"
  bank_states
  breaks_are late_success:100
}

test_a_smaller_late_debit_that_is_made_and_returned_twice_leaves_nothing() {
  pay_late
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  lines=() booked=0
  for _ in first second; do
    bank_books -60 "$(of_last_slice)"
    bank_states
    write_off
    bank_books 60 "$(returned_for AC04)"
    bank_states
  done
  accounts_have suspense 0
  books_agree_with_the_bank
}

test_a_payer_that_was_not_charged_does_not_get_what_a_late_debit_lacks() {
  pay_late
  lines=() booked=0
  bank_books -70 "$(of_last_slice)"
  bank_states
  write_off
  compare
  ends_with 65 settlectl break close "$(the_break amount_differs)" --book-to "$(<payer)" --reason 'it was not debited'
  said 'is owed 0'
}

test_a_payer_that_was_not_charged_does_not_pay_what_a_late_debit_has_too_much() {
  pay_late
  lines=() booked=0
  bank_books -130 "$(of_last_slice)"
  bank_states
  write_off
  compare
  ends_with 65 settlectl break close "$(the_break amount_differs)" --book-to "$(<payer)" --reason 'it is a charge'
  said 'only once'
}

test_what_is_left_of_debits_and_returns_that_nearly_cancel_is_a_break() {
  pay_late
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  bank_books -107 "$(of_last_slice)"
  bank_books 100 "$(returned_for AC04)"
  bank_states
  resolve_as_executed
  bank_books 100 "$(returned_for AC04)"
  bank_states
  breaks_are amount_differs:7
  two_people_close "$(the_break amount_differs)"
  payer_has 1000000
  books_agree_with_the_bank
}

test_an_early_return_is_no_difference_of_a_larger_late_debit() {
  a_part_returns_before_its_late_debit
  two_people_close "$(the_break unknown_to_us)"
  debit_late 107 true
  breaks_are amount_differs:7
  two_people_close "$(the_break amount_differs)"
  payer_has 999970
  books_agree_with_the_bank
}

test_a_late_debit_that_people_have_booked_by_itself_leaves_suspense_when_the_payer_is_charged() {
  pay_late
  lines=() booked=0
  bank_books -60 "$(of_last_slice)"
  bank_states
  ends_with 0 settlectl break close "$(the_break late_success)" --book-to nothing --reason 'it is not the payment'
  compare
  two_people_close "$(the_break unknown_to_us)"
  resolve_as_executed
  accounts_have suspense 0
  bank_books 30 "$(returned_for AC04)"
  bank_states
  payer_has 999930
}

test_a_late_debit_in_a_file_that_is_not_accepted_is_not_booked() {
  pay_late
  echo "<Document>$(statement)</Document>" >upload.xml
  ends_with 0 settlectl statement import upload.xml
  ends_with 65 settlectl break close "$(the_break unknown_to_us)" --reason 'it was paid'
  said 'is not accepted'
}

test_a_late_payment_that_was_written_off_again_gives_its_payer_the_whole_return() {
  pay_late
  lines=() booked=0
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  bank_returns 70 BACK
  bank_books 70 "$(returned_for AC04)"
  bank_states
  write_off
  for kind in not_at_bank paid_twice; do
    compare
    two_people_close "$(the_break "$kind")"
  done
  bank_books -100 "$(of_last_slice)"
  bank_states
  resolve_as_executed
  payer_has 999970
  books_agree_with_the_bank
}

test_a_payer_pays_a_late_payment_part_by_part_as_its_replay_comes_back() {
  pay_late
  local loss
  heal FILASNDA
  ends_with 0 settlectl payout replay "$(last_slice)" --wait
  bank_books -100 "$(of_last_slice)"
  bank_states
  loss=$(the_break late_success)
  write_off
  for part in 40 60; do
    bank_books "$part" "$(returned_for FOCR)"
    bank_states
    two_people_close "$loss" --book-to "$(<payer)"
    payer_has 999900
  done
  ends_with 65 settlectl break close "$loss" --book-to "$(<payer)" --reason 'once more'
  accounts_have suspense 0
  books_agree_with_the_bank
}

test_a_return_that_went_to_suspense_before_its_late_debit_is_a_break_again() {
  pay_late
  lines=() booked=0
  bank_books 70 "$(of_last_slice)"
  bank_states
  two_people_close "$(the_break unknown_to_us)"
  bank_books -100 "$(of_last_slice)"
  bank_books 30 "$(of_last_slice)"
  bank_states
  breaks_are late_success:70
  write_off
  accounts_have suspense 0
  accounts_have treasury 1000000
}

test_a_payment_that_is_charged_after_its_write_off_opens_no_break() {
  charge_after_the_write_off true
  books_agree_with_the_bank
}

test_a_late_payment_that_is_charged_after_a_part_has_come_back_opens_no_break() {
  pay_late
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  bank_books 30 "$(returned_for AC04)"
  bank_states
  write_off
  compare
  resolve_as_executed
  payer_has 999930
  books_agree_with_the_bank
}

test_a_payment_that_is_charged_after_its_write_off_can_come_back() {
  charge_after_the_write_off compare
  bank_books 100 "$(returned_for AC04)"
  bank_states
  payer_has 1000000
  books_agree_with_the_bank
}

write_off_beside_a_replay() { # what the bank debits for the late one. Sets `late`, `of_late` and `loss`
  pay_late "$1"
  late=$(last_slice) of_late=$(of_last_slice)
  heal FILASNDA
  ends_with 0 settlectl payout replay "$late" --wait
  bank_books -100 "$(of_last_slice)"
  bank_states
  loss=$(the_break late_success)
  write_off
}

test_a_payer_owes_what_a_smaller_late_debit_and_its_replay_have_paid_together() {
  write_off_beside_a_replay 60
  compare
  local difference
  difference=$(the_break amount_differs)
  two_people_close "$difference"
  bank_books 90 "$(returned_for FOCR)"
  bank_states
  look_for_debts
  said_of_break payer_owes 'give the payer the 40 XOF'
  two_people_close "$loss" --book-to "$(<payer)"
  two_people_close "$difference" --book-to "$(<payer)"
  look_for_debts
  breaks_are payer_owes:10
  two_people_close "$loss" --book-to "$(<payer)"
  look_for_debts
  payer_has 999930
  accounts_have suspense 0
  books_agree_with_the_bank
}

test_people_can_give_a_payer_its_part_of_a_late_payment_that_comes_back_without_a_reason() {
  write_off_beside_a_replay 100
  bank_books 30 "$(returned_for FOCR)"
  bank_states
  two_people_close "$loss" --book-to "$(<payer)"
  bank_books 100 "$of_late"
  bank_states
  two_people_close "$(the_break returned)"
  compare
  two_people_close "$(the_break returned)"
  payer_has 999930
  accounts_have suspense 0
  books_agree_with_the_bank
}

test_a_loss_is_charged_to_its_payer_in_equal_parts() {
  write_off_beside_a_replay 100
  for _ in 1 2; do
    bank_books 30 "$(returned_for FOCR)"
    bank_states
    two_people_close "$loss" --book-to "$(<payer)"
    payer_has 999900
  done
  accounts_have suspense -40
  books_agree_with_the_bank
}

test_a_debt_names_an_equal_payout_that_its_payer_has_ordered_since() {
  write_off_beside_a_replay 100
  bank_books 100 "$(returned_for FOCR)"
  bank_states
  ends_with 0 payout 100 --wait
  look_for_debts
  said_of_break payer_owes "the equal payout $(newest "['id']")"
}

test_people_are_called_to_a_written_off_late_payment_when_its_replay_has_come_back() {
  write_off_beside_a_replay 100
  bank_books 100 "$(returned_for FOCR)"
  bank_states
  look_for_debts
  breaks_are payer_owes:100
  said_of_break payer_owes 'Resolve it as executed'
  two_people doubt resolve "$late" --verdict executed --reason 'its replay has come back'
  breaks_are ''
  payer_has 999900
  accounts_have suspense 0
  books_agree_with_the_bank
}

test_a_payer_pays_the_rest_of_a_late_payment_if_its_replay_comes_back_less_charges() {
  pay_late
  local late loss
  late=$(returned_for AC04)
  heal FILASNDA
  ends_with 0 settlectl payout replay "$(last_slice)" --wait
  bank_books -100 "$(of_last_slice)"
  bank_books 90 "$(returned_for FOCR)"
  bank_states
  loss=$(the_break late_success)
  write_off
  two_people_close "$loss" --book-to "$(<payer)"
  payer_has 999900
  accounts_have suspense -10
  books_agree_with_the_bank
  bank_books 100 "$late"
  bank_states
  payer_has 999990
  accounts_have suspense 0
  books_agree_with_the_bank
}

returns_late_without_a_reference() { # what people do with the loss, where they book the credit
  pay_late
  bank_states
  "$1"
  bank_books 100 "$(with_text 'Retour de fonds')"
  bank_states
  two_people_close "$(the_break unknown_to_us)" --book-to "$([[ $2 == payer ]] && cat payer || echo suspense)"
  bank_returns 100 LATE
  two_people_close "$(the_break returned)"
  compare
  payer_has 1000000
  accounts_have suspense 0
  books_agree_with_the_bank
}
test_a_credit_in_suspense_ends_the_loss_of_a_late_payment() {
  returns_late_without_a_reference true suspense
}
test_a_credit_in_suspense_recovers_a_late_payment() {
  returns_late_without_a_reference write_off suspense
}
test_a_credit_that_the_payer_has_got_ends_the_loss_of_a_late_payment() {
  returns_late_without_a_reference true payer
}
test_a_credit_that_the_payer_has_got_recovers_a_late_payment() {
  returns_late_without_a_reference write_off payer
}

test_the_break_of_a_late_payment_has_what_has_not_come_back() {
  pay_late
  bank_books 30 "$(of_last_slice)"
  bank_states
  breaks_are late_success:70
  bank_books 70 "$(of_last_slice)"
  bank_states
  payer_has 1000000
  books_agree_with_the_bank
}
