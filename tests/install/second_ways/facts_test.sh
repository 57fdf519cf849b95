# shellcheck shell=bash
# What banks say about a payment, by whichever channel and in whichever order, is booked once.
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

test_a_copy_that_comes_back_before_the_statement_shows_it_gives_the_payer_nothing() {
  begin_with_a_bank
  pay_out 250
  bank_returns 250 COPY AM05
  payer_has 999750
  bank_books -250 "$(of_last_slice)"
  bank_books 250 "$(returned_for AM05)"
  bank_states
  payer_has 999750
  slices_are settled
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

test_a_return_that_a_rule_has_taken_for_a_funding_is_not_credited_again() {
  begin_with_a_funding_rule
  ends_with 0 settlectl account fund "$(<payer)" 500 XOF
  pay_out 300 --purpose 'Paiement de +221770000001'
  bank_books 300 "$(with_text 'Paiement de +221770000001')"
  bank_states
  bank_returns 300 BACK
  payer_has 500
  two_people_close "$(the_break returned)"
  payer_has 500
  slices_are returned
  books_agree_with_the_bank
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

test_a_debit_that_was_booked_as_missing_is_no_second_debit_when_it_comes() {
  begin_with_a_bank
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  ends_with 0 payout 100 --wait
  bank_states
  two_people_close "$(the_break not_at_bank)"
  bank_books -100 "$(of_last_slice)"
  bank_states
  said_of_break paid_twice 'as missing'
  two_people_close "$(the_break paid_twice)"
  bank_books 100 "$(returned_for AC04)"
  bank_states
  payer_has 1000000
  accounts_have suspense 0
  books_agree_with_the_bank
}

test_a_payer_gets_either_the_return_or_the_debit_that_was_booked_as_missing() {
  begin_with_a_bank
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  ends_with 0 payout 100 --wait
  bank_states
  local missing
  missing=$(the_break not_at_bank)
  two_people_close "$missing"
  bank_books 100 "$(returned_for AC04)"
  bank_states
  payer_has 1000000
  ends_with 65 settlectl break close "$missing" --book-to "$(<payer)" --reason 'it was never debited'
  books_agree_with_the_bank
}

test_a_return_that_is_advised_after_its_statement_under_another_reference_counts_once() {
  begin_with_a_bank
  pay_out 100
  bank_books 40 "$(returned_for AC04)"
  bank_states
  bank_books 40 "$(returned_for AC04)"
  bank_books -100 "$(of_last_slice)"
  bank_advises
  breaks_are ''
  payer_has 999940
}

test_an_advised_return_that_the_statement_lacks_is_a_break_also_after_an_advised_debit() {
  begin_with_a_bank
  fault FILASNDA '{"kind":"drop_before","op":"FILE","rate":1}'
  ends_with 0 payout 100
  eventually slices_are sent
  bank_books -100 "$(of_last_slice)"
  local debit=("${lines[@]}")
  bank_books 100 "$(returned_for AC04)"
  bank_advises
  eventually slices_are returned
  lines=("${debit[@]}") booked=-100
  bank_states
  two_people_close "$(the_break not_at_bank)"
  payer_has 999900
  books_agree_with_the_bank
}

test_a_compensation_that_the_statement_belies_is_taken_back_from_the_payer() {
  begin_with_a_bank
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  pay_out 100 --reference INVOICE-1
  local first
  first=$(newest '["id"]')
  two_people settlement compensate "$(last_slice)" --reason 'the payee has nothing'
  bank_states
  two_people_close "$(the_break not_at_bank)"
  payer_has 999900
  books_agree_with_the_bank
  ends_with 65 payout 100 --reference INVOICE-1
  said "$first" obligation_exists
}

compensate_and_see_a_part() { # how the bank shows it
  begin_with_a_bank
  pay_out 100
  bank_states
  two_people settlement compensate "$(last_slice)" --reason 'it has come back in two parts'
  bank_books 30 "$(returned_for AC04)"
  "$1"
  breaks_are ''
}

test_an_advised_part_of_a_compensated_payment_makes_no_loss_of_the_rest() {
  compensate_and_see_a_part bank_advises
  bank_books 30 "$(returned_for AC04)"
  bank_books 70 "$(returned_for AC04)"
  bank_states
  payer_has 1000000
  books_agree_with_the_bank
}

test_the_rest_of_a_compensated_payment_is_missing_only_when_it_is_due() {
  compensate_and_see_a_part bank_states
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  compare
  breaks_are not_at_bank:70
}

compensate_a_payout_with_a_fee() {
  begin_with_a_bank
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  agreed_record fee_schedule XOF-payout '{"bands":[{"flat":"5"}]}'
  pay_out 100
  two_people settlement compensate "$(last_slice)" --reason 'the payee has nothing'
  bank_states
}

test_a_payer_that_is_charged_again_pays_the_fee_again_and_a_return_keeps_it() {
  compensate_a_payout_with_a_fee
  said_of_break not_at_bank 'fee of 5 XOF'
  two_people_close "$(the_break not_at_bank)"
  payer_has 999895
  accounts_have fee 5
  bank_books 100 "$(returned_for AC04)"
  bank_states
  payer_has 999995
  books_agree_with_the_bank
}

test_a_payer_that_gets_a_written_off_compensation_out_of_suspense_pays_the_fee_again() {
  compensate_a_payout_with_a_fee
  local loss
  loss=$(the_break not_at_bank)
  two_people_close "$loss" --book-to suspense
  two_people_close "$loss" --book-to "$(<payer)"
  payer_has 999895
  accounts_have fee 5
  books_agree_with_the_bank
}

test_a_payment_is_not_compensated_after_its_payer_has_got_a_credit_like_it() {
  begin_with_a_bank
  pay_out 100
  bank_books 100
  bank_states
  two_people_close "$(the_break unknown_to_us)" --book-to "$(<payer)"
  ends_with 65 settlectl settlement compensate "$(last_slice)" --reason 'it has come back'
  said 'may be the return'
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

test_a_refusal_that_says_duplicate_only_in_words_releases_nothing() {
  begin_with_a_bank
  fault FILASNDA '{"kind":"drop_before","op":"FILE","rate":1}'
  ends_with 0 payout 100
  eventually slices_are sent
  bank_reports "$(our_message)" "$(last_slice end_to_end_id)" RJCT 'NARR</Cd></Rsn><AddtlInf>This id is already known</AddtlInf><Rsn><Cd>'
  eventually slices_are unknown
  bank_reports "$(our_message)" "$(last_slice end_to_end_id)" RJCT MS03
  counts 1 "bank_file_payments where status = 'doubted'"
}

test_a_copy_that_is_advised_as_returned_waits_for_the_statement() {
  begin_with_a_bank
  pay_out 250
  lines=() booked=0
  bank_books 250 "$(returned_for AM05)"
  bank_advises
  breaks_are ''
  payer_has 999750
}

a_return_lapses_after_its_replay() {
  begin_with_a_bank
  pay_out 300
  bank_states
  bank_books 300 "$(returned_for AC04)"
  bank_advises
  ends_with 0 settlectl payout replay "$(last_slice)" --wait
  bank_books -300 "$(of_last_slice)"
  bank_states
}

test_a_payer_is_not_charged_for_a_return_that_lapses_after_its_replay() {
  a_return_lapses_after_its_replay
  ends_with 65 settlectl break close "$(the_break not_at_bank)" --book-to "$(<payer)" --reason 'nothing has come back'
  said 'another attempt'
  two_people_close "$(the_break not_at_bank)"
  look_for_debts
  payer_has 999700
  accounts_have suspense -300
  books_agree_with_the_bank
}

test_a_written_off_return_is_charged_to_its_payer_once_the_other_try_has_come_back() {
  a_return_lapses_after_its_replay
  local loss
  loss=$(the_break not_at_bank)
  two_people_close "$loss"
  ends_with 65 settlectl break close "$loss" --book-to "$(<payer)" --reason 'too early'
  bank_books 300 "$(returned_for AC04)"
  bank_states
  payer_has 1000000
  ends_with 65 settlectl payout replay "$(last_slice)"
  two_people_close "$loss" --book-to "$(<payer)"
  payer_has 999700
  accounts_have suspense 0
  books_agree_with_the_bank
}

test_people_are_called_to_a_written_off_return_with_each_part_of_the_other_try_that_comes_back() {
  a_return_lapses_after_its_replay
  local loss
  loss=$(the_break not_at_bank)
  two_people_close "$loss"
  bank_books 120 "$(returned_for FOCR)"
  bank_states
  look_for_debts
  breaks_are payer_owes:120
  said_of_break payer_owes "Close $loss again"
  bank_books 180 "$(returned_for FOCR)"
  bank_states
  look_for_debts
  breaks_are payer_owes:300
  two_people_close "$loss" --book-to "$(<payer)"
  breaks_are ''
  look_for_debts
  payer_has 999700
  accounts_have suspense 0
  books_agree_with_the_bank
}

test_a_debt_that_people_leave_with_the_house_does_not_call_them_again() {
  a_return_lapses_after_its_replay
  two_people_close "$(the_break not_at_bank)"
  bank_books 300 "$(returned_for AC04)"
  bank_states
  look_for_debts
  ends_with 0 settlectl break close "$(the_break payer_owes)" --reason 'the payer is insolvent'
  look_for_debts
  accounts_have suspense -300
  books_agree_with_the_bank
}

test_a_payer_pays_the_rest_of_a_written_off_return_if_the_other_try_comes_back_less_charges() {
  a_return_lapses_after_its_replay
  local loss
  loss=$(the_break not_at_bank)
  two_people_close "$loss"
  bank_books 280 "$(returned_for FOCR)"
  bank_states
  two_people_close "$loss" --book-to "$(<payer)"
  payer_has 999700
  accounts_have suspense -20
  books_agree_with_the_bank
}

returns_without_a_reference_after_a_belied_compensation() { # where people book the credit
  begin_with_a_bank
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  pay_out 100
  two_people settlement compensate "$(last_slice)" --reason 'the payee has nothing'
  bank_states
  two_people_close "$(the_break not_at_bank)"
  bank_books 100 "$(with_text 'Retour de fonds')"
  bank_states
  two_people_close "$(the_break unknown_to_us)" --book-to "$([[ $1 == payer ]] && cat payer || echo suspense)"
  bank_returns 100 BACK
  two_people_close "$(the_break returned)"
  payer_has 1000000
  accounts_have suspense 0
  books_agree_with_the_bank
}
test_a_payer_that_was_charged_again_keeps_the_credit_that_is_its_return() {
  returns_without_a_reference_after_a_belied_compensation payer
}
test_a_payer_that_was_charged_again_gets_its_return_out_of_suspense() {
  returns_without_a_reference_after_a_belied_compensation suspense
}

test_a_compensation_does_not_hide_the_return_of_a_second_debit() {
  begin_with_a_bank
  pay_out 250
  bank_books -250 "$(of_last_slice)"
  bank_states
  two_people_close "$(the_break paid_twice)"
  for _ in copy payment; do
    bank_books 250 "$(of_last_slice)"
    bank_states
  done
  two_people settlement compensate "$(last_slice)" --reason 'it has come back'
  compare
  two_people_close "$(the_break returned)"
  payer_has 1000000
  accounts_have suspense 0
  books_agree_with_the_bank
}

test_a_reported_return_finds_its_line_without_a_reference_beside_a_part_that_is_not_reported() {
  begin_with_a_bank
  pay_out 300
  bank_books 280 "$(with_text 'Retour de fonds')"
  bank_states
  two_people_close "$(the_break unknown_to_us)" --book-to "$(<payer)"
  bank_returns 280 BACK
  bank_books 20 "$(returned_for FOCR)"
  bank_states
  two_people_close "$(the_break returned)"
  slices_are returned
  payer_has 1000000
  books_agree_with_the_bank
}

test_a_reported_return_finds_its_line_without_a_reference_beside_another_part() {
  begin_with_a_bank
  pay_out 300
  bank_returns 280 FIRST
  bank_books 280 "$(with_text 'Retour de fonds')"
  bank_books 20 "$(returned_for FOCR)"
  bank_states
  breaks_are returned:20
  two_people_close "$(the_break returned)"
  payer_has 1000000
  books_agree_with_the_bank
}

test_a_compensated_payment_counts_as_paid_and_is_charged_if_only_its_copy_has_come_back() {
  begin_with_a_bank
  pay_out 250 --reference INVOICE-1
  local first
  first=$(newest '["id"]')
  two_people settlement compensate "$(last_slice)" --reason 'the bank has advised a return'
  bank_books -250 "$(of_last_slice)"
  bank_books 250 "$(of_last_slice)"
  bank_states
  two_people_close "$(the_break paid_twice)"
  payer_has 999750
  books_agree_with_the_bank
  ends_with 65 payout 250 --reference INVOICE-1
  said "$first" obligation_exists
}

test_a_payer_and_the_house_each_recover_their_part_of_a_compensated_payment_that_was_debited_twice() {
  begin_with_a_bank
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  pay_out 250
  two_people settlement compensate "$(last_slice)" --reason 'the payee has nothing'
  bank_books -250 "$(of_last_slice)"
  bank_states
  for _ in payer house; do
    two_people_close "$(the_break paid_twice)"
    compare
  done
  payer_has 999750
  accounts_have suspense -250
  books_agree_with_the_bank
  bank_books 250 "$(returned_for AC04)"
  bank_states
  accounts_have suspense 0
  bank_books 250 "$(of_last_slice)"
  bank_states
  two_people_close "$(the_break returned)"
  payer_has 1000000
  books_agree_with_the_bank
}

test_the_difference_of_a_payment_in_flight_is_booked_once() {
  begin_with_a_bank
  agreed_record reconciliation_rule "$(account_of treasury)" '{"due_days":0}'
  fault FILASNDA '{"kind":"silent","count":1}'
  ends_with 0 payout 100
  eventually shows payouts 'it["data"][0]["slices"][0]["file"] is not None'
  bank_books -107 "$(of_last_slice)"
  bank_states
  two_people_close "$(the_break amount_differs)"
  compare
  breaks_are ''
  bank_reports "$(our_message)" "$(last_slice end_to_end_id)" ACSC
  eventually slices_are settled
  payer_has 999900
  books_agree_with_the_bank
}

test_a_balance_that_no_line_explains_is_a_break() {
  begin_with_a_bank
  bank_states
  at_the_bank=999300
  bank_states
  breaks_are unexplained:700
  two_people_close "$(the_break unexplained)"
  books_agree_with_the_bank
}

test_returns_in_parts_add_up_and_the_rest_can_be_recalled() {
  begin_with_a_bank
  pay_out 200
  bank_returns 50 FIRST
  bank_returns 50 SECOND
  bank_returns 50 SECOND
  payer_has 999900
  slices_are partly_returned
  shows payouts "it['data'][0]['returned'] == '100' and it['data'][0]['status'] != 'RETURNED' and it['data'][0]['outcome'] != 'reversed'"
  ends_with 65 settlectl payout replay "$(last_slice)"
  fault FILASNDA '{"kind":"drop_before","op":"FILE","count":1}'
  two_people settlement recall "$(last_slice)" --code FRAD --reason 'the rest is still there'
  eventually counts 1 "bank_files where format like 'camt.05%' and state = 'delivered'"
  bank_books 50 "$(returned_for AC04)"
  bank_books 50 "$(returned_for AC04)"
  bank_books 100 "$(returned_for FOCR)"
  bank_states
  bank_returns 100 REST FOCR
  payer_has 1000000
  slices_are returned
  books_agree_with_the_bank
}

# Three payouts leave in one file, of which the bank says nothing.
send_a_file_of_three() {
  gather=3600000 begin_with_a_bank file_payments_max=3 before_cut_off_s=0
  fault FILASNDA '{"kind":"silent","count":1}'
  local amount
  for amount in 100 200 400; do ends_with 0 payout "$amount"; done
  eventually payouts_are sent sent sent
}
payouts_are() { shows payouts "' '.join(p['slices'][0]['status'] for p in reversed(it['data'])) == '$*'"; }
of_the_file() { echo "<Btch><$1>$(our_message)</$1></Btch>"; } # the element that has its id

test_the_sum_of_a_file_under_its_id_proves_the_payments_that_were_not_refused() {
  send_a_file_of_three
  bank_reports "$(our_message)" "$(last_slice end_to_end_id)" RJCT AC04
  bank_books -300 "$(of_the_file MsgId)"
  bank_states
  breaks_are ''
  eventually payouts_are settled settled failed
  payer_has 999700
  books_agree_with_the_bank
}

test_another_sum_under_the_id_of_a_file_is_a_break_and_is_not_booked_twice() {
  send_a_file_of_three
  bank_books -750 "$(of_the_file PmtInfId)"
  bank_states
  payouts_are sent sent sent
  breaks_are amount_differs:50
  two_people_close "$(the_break amount_differs)"
  local reference
  for reference in $(sql 'select reference from payout_slices' "$(database)"); do bank_reports "$(our_message)" "$reference" ACSC; done
  eventually payer_has 999300
  books_agree_with_the_bank
}

test_the_parts_of_one_debit_prove_their_payments() {
  send_a_file_of_three
  bank_books -700 "$(sql "select '<TxDtls><Refs><EndToEndId>' || reference || '</EndToEndId></Refs><Amt Ccy=\"XOF\">' || amount ||
    '</Amt></TxDtls>' from payout_slices" "$(database)")"
  bank_states
  breaks_are ''
  eventually payouts_are settled settled settled
  payer_has 999300
  books_agree_with_the_bank
}

test_a_debit_with_charges_in_it_proves_its_payment() {
  begin_with_a_bank
  fault FILASNDA '{"kind":"silent","count":1}'
  ends_with 0 payout 100
  eventually slices_are sent
  bank_books -115 "$(of_last_slice '<AmtDtls><InstdAmt><Amt Ccy="XOF">100</Amt></InstdAmt></AmtDtls>
    <Chrgs><Rcrd><Amt Ccy="XOF">15</Amt><CdtDbtInd>DBIT</CdtDbtInd></Rcrd></Chrgs>')"
  bank_states
  eventually slices_are settled
  compare
  breaks_are bank_charge:15
  two_people_close "$(the_break bank_charge)"
  payer_has 999900
  books_agree_with_the_bank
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
