# shellcheck shell=bash disable=SC2119
# What banks say about a payment is booked once. These cases show the routes, the webhooks and the jobs, and what only
# development allows. The rules themselves are in tests/rules/.
# shellcheck source=tests/install/second_way_fixture.sh
source "$SETTLED_SOURCE/tests/install/second_way_fixture.sh"

pay_out() { # the amount, more flags
  ends_with 0 payout "$@" --wait
  bank_books "-$1" "$(of_last_slice)"
}
told_of() { shows 'webhook-events?cursor=0' "' '.join(e['type'] for e in it['data'] if e['type'].startswith('payout')) == '$*'"; }

test_the_recall_of_a_second_debit_gives_the_payer_nothing() {
  begin_with_a_bank
  pay_out 250
  bank_books -250 "$(of_last_slice)"
  bank_states
  breaks_are paid_twice:250
  two_people settlement recall "$(last_slice)" --code DUPL --reason 'the bank has paid it twice'
  eventually grep -q PmtRtr -r FILASNDA/files/archive
  payer_has 999750
  bank_books 250 "$(returned_for DUPL)"
  bank_states
  payer_has 999750
  slices_are settled
  told_of payout.succeeded
  books_agree_with_the_bank
}

test_what_people_have_given_back_by_a_break_is_not_given_again() {
  begin_with_a_bank
  pay_out 1000
  bank_books 985 "$(of_last_slice)"
  bank_states
  breaks_are returned:985
  two_people_close "$(the_break returned)" --book-to "$(<payer)"
  [[ $(newest '["returned"]') == 985 ]]
  eventually told_of payout.succeeded payout.partial
  ends_with 65 settlectl settlement compensate "$(last_slice)" --reason 'it has come back'
  bank_returns 985 LATE
  payer_has 999985
  books_agree_with_the_bank
}

begin_with_a_funding_rule() {
  begin_with_a_bank
  open_wallet >payer
  agreed_record reconciliation_rule "$(account_of treasury)" '{"fund_max":"1000"}'
}

test_an_advised_credit_that_the_statement_lacks_is_a_break_that_takes_it_back() {
  begin_with_a_funding_rule
  bank_books 400 "$(with_text 'For +221770000001')"
  bank_advises
  payer_has 400
  bank_states
  breaks_are not_at_bank:400
  two_people_close "$(the_break not_at_bank)"
  payer_has 0
  books_agree_with_the_bank
}

test_an_advised_credit_that_lapses_is_taken_back_from_the_owner_that_got_it_from_suspense() {
  begin_with_a_bank
  bank_states
  bank_books 700
  bank_advises
  local credit
  credit=$(the_break unknown_to_us)
  two_people_close "$credit"
  two_people_close "$credit" --book-to "$(<payer)"
  bank_states
  two_people_close "$(the_break not_at_bank)"
  payer_has 1000000
  accounts_have suspense 0
}

test_a_returned_payout_is_a_task_until_it_is_replayed() {
  begin_with_a_bank
  pay_out 640
  bank_returns 640 BACK AC01
  dead_letters_are "$(last_slice)"
  [[ $(last_slice dead_letter) == True ]]
  ends_with 0 settlectl payout replay "$(last_slice)" --name Awa --account-number 00123456 --bank DAKRSNDA --wait
  slices_are returned settled
  shows payouts "it['data'][0]['status'] == 'COMPLETED' and it['data'][0]['outcome'] == 'succeeded'"
  dead_letters_are
  payer_has 999360
  books_are_right FILASNDA
}

test_a_return_keeps_the_fee_by_each_channel_and_the_daily_report_shows_it() {
  begin_with_a_bank
  agreed_record fee_schedule XOF-payout '{"bands":[{"flat":"5"}]}'
  pay_out 100
  bank_returns 100 BACK
  bank_books 100 "$(returned_for AC04)"
  pay_out 200
  bank_books 200 "$(of_last_slice)"
  pay_out 400
  bank_states
  shows breaks "[b['booking'].endswith('credit vostro ABIDCIAB $(<payer)') for b in it['data']] == [True]"
  two_people_close "$(the_break returned)"
  payer_has 999585
  accounts_have fee 15
  shows "reports/daily/$today" "sum(int(p['fees']) for p in it['payments']) == 15"
  holds "sorted((p['state'], p['count'], p['amount']) for p in it['payments']) == [('CONFIRMED', 3, '700'), ('RETURNED', 2, '300')]"
  holds "[(a['closing_balance'], a['agrees']) for a in it['accounts']] == [('999600', True)]"
  books_agree_with_the_bank
}

test_two_people_give_an_item_in_suspense_to_its_owner_once() {
  begin_with_a_bank
  bank_books 700
  bank_states
  local credit
  credit=$(the_break unknown_to_us)
  two_people_close "$credit"
  accounts_have suspense 700
  ends_with 0 settlectl break close "$credit" --book-to "$(<payer)" --reason 'its owner has called'
  payer_has 1000000
  ends_with 0 approve break_closing "$credit"
  ends_with 65 settlectl break close "$credit" --book-to "$(open_wallet)" --reason 'another one has called'
  said already_resolved
  payer_has 1000700
  accounts_have suspense 0
  books_agree_with_the_bank
}

# Two people end it as not paid. The test then lets the bank debit it after all.
give_up_a_payout() {
  begin_with_a_bank
  fault FILASNDA '{"kind":"drop_before","op":"FILE","rate":1}'
  ends_with 0 payout 100
  eventually slices_are sent
  two_people doubt resolve "$(last_slice)" --verdict not_executed --reason 'the bank finds no file'
}
write_off() { ends_with 0 settlectl break close "$(the_break late_success)" --reason 'the payer has nothing'; }

test_a_return_that_went_to_suspense_before_its_late_debit_reaches_the_payer_once_after_a_write_off() {
  give_up_a_payout
  bank_books 70 "$(returned_for AC04)"
  bank_states
  local early
  early=$(the_break unknown_to_us)
  two_people_close "$early"
  bank_books -100 "$(of_last_slice)"
  bank_states
  write_off
  resolve_as_executed
  ends_with 65 settlectl break close "$early" --book-to "$(<payer)" --reason 'it is the return'
  payer_has 999970
  accounts_have suspense 0
  books_agree_with_the_bank
}

test_people_are_called_to_a_written_off_late_payment_when_its_replay_has_come_back() {
  give_up_a_payout
  bank_books -100 "$(of_last_slice)"
  local late
  late=$(last_slice)
  heal FILASNDA
  ends_with 0 settlectl payout replay "$late" --wait
  bank_books -100 "$(of_last_slice)"
  bank_states
  write_off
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
