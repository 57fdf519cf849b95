# shellcheck shell=bash
# A bank of files knows more than our books: after a restored backup, or after people have decided wrongly.
# shellcheck source=tests/install/second_way_fixture.sh
source "$SETTLED_SOURCE/tests/install/second_way_fixture.sh"

# A statement of the day of the restore counts when it is fetched on a later day.
a_day_passes() { sql "update restored_accounts set since = since - interval '1 day'" "$(database)"; }

release() { ends_with 0 settlectl bank release "$1" --reason 'the bank is up'; }
is_listed() { shows lost-payments "[one['amount'] for one in it['items'] if one['kind'] == '$1'] == ['$2']"; } # kind, amount
is_charged() { payer_has $((1000000 - $1)) && shows freezes "it['data'] == []"; }                              # this amount, and nothing is frozen

# This bank pays a reference as often as it gets it.
begin_with_a_careless_bank() { # settings of its connector
  begin_payouts
  run_bank FILASNDA --pay-duplicates
  open_treasury FILASNDA
  add_file_bank FILASNDA "$@"
}

import_the_statement_and_lift_the_quarantine() {
  a_day_passes
  bank_sends_statement
  eventually counts 1 unknown_references
  lift_the_quarantine
}

# A comparison that the server has begun by itself may have ended the doubt already.
has_been_in_doubt() { slices_are unknown || slices_are settled; }
reconciling_ends_the_doubt() {
  eventually has_been_in_doubt
  api POST reconciliations '{}' >report.json
  eventually slices_are settled
}

test_a_slice_that_waited_in_the_backup_and_was_paid_since_is_not_sent_again() {
  begin_with_a_careless_bank slices_in_flight_max=1
  fault FILASNDA '{"kind":"silent","count":1}'
  ends_with 0 payout 41
  eventually slices_are sent
  ends_with 0 payout 42
  ends_with 0 settlectl server backup books.dump
  agreed set FILASNDA slices_in_flight_max=10
  eventually has_paid FILASNDA 2
  restore_the_backup
  is_listed order 42
  ends_with 65 payout 43
  said 'restored from a backup'
  import_the_statement_and_lift_the_quarantine
  reconciling_ends_the_doubt
  sign_off_the_recovery
  release FILASNDA
  is_charged 83
  paid_once_each 2 FILASNDA
}

test_a_lost_order_between_banks_waits_for_the_statement_and_one_for_a_later_day_is_listed() {
  begin_with_a_careless_bank message=pacs.008.001.08
  open_account nostro DAKRSNDA 1000000 XOF --external-id SBX-DAKRSNDA-XOF >said
  printf '%s\n' obligation_id,from_bank,to_bank,amount,currency,settlement_date "LATER,ABIDCIAB,DAKRSNDA,100,XOF,$(date -d '+5 days' +%F)" >order.csv
  settlectl settlement send order.csv --yes --no-wait >said || (($? == 2))
  ends_with 0 settlectl server backup books.dump
  pay LOST
  bank_books -100 "<TxDtls><Refs><EndToEndId>$(executions FILASNDA | cut -d'"' -f4)</EndToEndId></Refs></TxDtls>"
  restore_the_backup
  is_listed order 100
  lift_the_quarantine
  settlectl settlement send order.csv --yes --no-wait >said || (($? == 2))
  sign_off_the_recovery
  release FILASNDA
  eventually shows held "['waits for a statement' in one['why'] for one in it['data']] == [True]"

  a_day_passes
  echo "<Document>$(statement | sed s/FILASNDA/DAKRSNDA/)</Document>" >nostro.xml
  settlectl statement import nostro.xml >said || (($? == 1))
  local file
  file=$(grep -oP 'statement accept \K\S+' said)
  ends_with 0 settlectl statement accept "$file" --reason "from the bank's portal"
  ends_with 0 approve statement_acceptance "$file"
  eventually counts 1 "settlement_transactions where unknown_since is not null or status = 'COMPLETED'"
  compare
  eventually counts 1 "settlement_transactions where status = 'COMPLETED'"
  counts 1 "settlement_transactions where status = 'PENDING' and waiting = 'window'"
  is_charged 100
  paid_once_each 1 FILASNDA
}

test_a_lost_payout_that_a_statement_shows_is_not_paid_again() {
  begin_with_a_careless_bank
  ends_with 0 settlectl server backup books.dump
  ends_with 0 payout 100 --key lost --wait
  restore_the_backup
  import_the_statement_and_lift_the_quarantine
  ends_with 0 payout 100 --key lost
  reconciling_ends_the_doubt
  sign_off_the_recovery
  release FILASNDA
  is_charged 100
  paid_once_each 1 FILASNDA
}

lose_a_payout() { # the backup is made already
  ends_with 0 payout 100 --key lost --wait
  restore_the_backup
}

# The lost payout comes again with its key, and a new one comes, before any statement.
only_the_new_payout_is_paid() {
  lift_the_quarantine
  ends_with 0 payout 100 --key lost
  ends_with 0 payout 7 --key new
  sign_off_the_recovery
  release FILASNDA
  eventually shows held "['waits for a statement' in one['why'] for one in it['data']] == [True, True]"
  paid_once_each 1 FILASNDA

  a_day_passes
  bank_sends_statement
  eventually slices_are settled
  eventually counts 1 "settlement_transactions where amount = 100 and (unknown_since is not null or status = 'COMPLETED')"
  api POST reconciliations '{}' >report.json
  eventually is_charged 107
  paid_once_each 2 FILASNDA
}

test_a_lost_payout_waits_for_the_statement_and_is_not_paid_again() {
  begin_with_a_careless_bank
  ends_with 0 settlectl server backup books.dump
  lose_a_payout
  only_the_new_payout_is_paid
}

test_a_lost_payout_that_the_next_bank_has_paid_needs_two_people() {
  begin_payouts
  file_bank FILBSNDA priority=1
  file_bank FILASNDA priority=2
  ends_with 0 settlectl server backup books.dump
  refuses_next FILBSNDA TM01
  lose_a_payout
  lift_the_quarantine
  ends_with 0 payout 100 --key lost
  sign_off_the_recovery
  release FILASNDA
  release FILBSNDA
  a_day_passes
  bank_sends_statement
  curl -sf "$(url_of FILBSNDA)/sandbox/files/statements?account=SBX-FILBSNDA-XOF" -d ''
  eventually shows held "['may pay it twice' in one['why'] for one in it['data']] == [True]"

  two_people settlement decide "$(last_slice)" --verdict reject --reason 'the other bank has paid it'
  eventually counts 0 "settlement_transactions where finalized_at is null"
  # No order in the books has the reference of the attempt that was paid, so the sign-off has frozen its amount.
  is_listed warning 100
  local freeze
  freeze=$(member 'it["items"][0]["id"]' <report.json)
  ends_with 0 settlectl compliance lift "$freeze" --reason 'its debit is booked'
  ends_with 0 approve freeze "$freeze"
  compare
  two_people_close "$(the_break unknown_to_us)" --book-to "$(<payer)"
  ends_with 0 settlectl payout replay "$(last_slice)"
  said 'in review'
  two_people settlement decide "$(last_slice)" --verdict release --reason 'they are mistaken'
  eventually slices_are failed failed
  is_charged 100
  paid_once_each 1 FILASNDA FILBSNDA
}

other_bank_states() { # its opening balance
  local id=B$((++messages))
  echo "<Document><BkToCstmrStmt><GrpHdr><MsgId>$id</MsgId></GrpHdr><Stmt><Id>$id</Id>${our_account/FILA/FILB}
    $(balance OPBD "$1")$(balance CLBD $(($1 + booked)))${lines[*]}</Stmt></BkToCstmrStmt></Document>" >"$id.xml"
  mv "$id.xml" FILBSNDA/files/inbox
  eventually test ! -e "FILBSNDA/files/inbox/$id.xml"
}

# FILASNDA has paid it. Sets `debit` to the break of that.
send_a_lost_payout_to_another_bank() {
  begin_payouts
  file_bank FILBSNDA priority=2
  file_bank FILASNDA priority=1
  for account in $(api GET accounts | member '" ".join(a["id"] for a in it["data"] if a["kind"] == "treasury")'); do
    agreed_record reconciliation_rule "$account" '{"due_days":0}'
  done
  ends_with 0 settlectl server backup books.dump
  ends_with 0 payout 100 --key lost --wait
  bank_books -100 "$(of_last_slice)"
  restore_the_backup
  a_day_passes
  bank_states
  other_bank_states 1000000
  lift_the_quarantine
  agreed set FILASNDA priority=3
  ends_with 0 payout 100 --key lost
  sign_off_the_recovery
  release FILBSNDA
  eventually slices_are unknown
  compare
  debit=$(the_break unknown_to_us)
}
is_charged_once_and_both_banks_agree() {
  compare
  compare
  breaks_are ''
  ends_with 65 settlectl break close "$debit" --book-to "$(<payer)" --reason 'it is a payout of this client'
  is_charged 100
  accounts_have suspense 0
  shows accounts "[a['balance'] for a in it['data'] if a['kind'] == 'treasury' and a['bank'] == 'FILBSNDA'] == ['1000000']"
  paid_once_each 1 FILASNDA FILBSNDA
}

test_a_lost_payout_that_goes_to_another_bank_takes_its_debit_out_of_suspense_and_comes_back_once() {
  send_a_lost_payout_to_another_bank
  two_people_close "$debit"
  resolve_as_executed
  is_charged_once_and_both_banks_agree
  bank_books 100 "$(returned_for AC04)"
  bank_states
  two_people_close "$(the_break unknown_to_us)" --book-to "$(<payer)"
  ends_with 65 settlectl settlement compensate "$(last_slice)" --reason 'it has come back'
  payer_has 1000000
}

test_a_lost_payout_that_goes_to_another_bank_comes_back_in_parts() {
  send_a_lost_payout_to_another_bank
  two_people_close "$debit"
  resolve_as_executed
  for part in 40 60; do
    bank_books "$part" "$(returned_for AC04)"
    bank_states
    two_people_close "$(the_break unknown_to_us)" --book-to "$(<payer)"
    ends_with 65 settlectl settlement compensate "$(last_slice)" --reason 'it has come back'
  done
  payer_has 1000000
}

test_a_lost_payout_whose_debit_is_a_break_is_not_replayed_by_one_key() {
  send_a_lost_payout_to_another_bank
  two_people doubt resolve "$(last_slice)" --verdict not_executed --reason 'this bank has no file'
  ends_with 0 settlectl payout replay "$(last_slice)"
  shows payouts "it['data'][0]['slices'][-1]['status'] == 'pending'"
  counts 1 "settlement_transactions where waiting = 'compliance'"
}

test_a_lost_payout_that_goes_to_another_bank_is_charged_once_if_people_also_charge_its_debit() {
  send_a_lost_payout_to_another_bank
  resolve_as_executed
  compare
  debit=$(the_break unknown_to_us)
  two_people_close "$debit" --book-to "$(<payer)"
  is_charged_once_and_both_banks_agree
}

test_the_return_of_a_lost_payout_that_both_banks_have_paid_recovers_its_write_off() {
  send_a_lost_payout_to_another_bank
  resolve_as_executed
  bank_books -100 "$(of_last_slice)"
  other_bank_states 1000000
  compare
  two_people_close "$(the_break unknown_to_us)"
  compare
  accounts_have suspense -100
  lines=() booked=0
  bank_books 100 "$(returned_for AC04)"
  other_bank_states 999900
  compare
  accounts_have suspense 0
  payer_has 999900
}

test_a_lost_payout_that_people_have_charged_by_hand_is_not_charged_again() {
  begin_payouts
  file_bank FILASNDA
  ends_with 0 settlectl server backup books.dump
  lose_a_payout
  import_the_statement_and_lift_the_quarantine
  local debit
  eventually shows breaks "[b['kind'] for b in it['data']] == ['unknown_to_us']"
  debit=$(member 'it["data"][0]["id"]' <report.json)
  ends_with 0 settlectl break close "$debit" --book-to "$(<payer)" --reason 'it is a payout of this client'
  ends_with 0 approve break_closing "$debit"
  ends_with 65 payout 100 --key lost
  said 'it was paid before' already_resolved
  sign_off_the_recovery
  release FILASNDA
  ends_with 65 payout 100 --key lost
  said 'it was paid before' already_resolved
  is_charged 100
  paid_once_each 1 FILASNDA
}

test_a_statement_that_may_be_older_than_a_lost_payout_does_not_end_its_wait() {
  begin_payouts
  file_bank FILASNDA
  ends_with 0 settlectl server backup books.dump
  curl -sf "$(url_of FILASNDA)/sandbox/statements?account=SBX-FILASNDA-XOF&format=camt.053" >morning.xml
  lose_a_payout
  lift_the_quarantine
  mv morning.xml FILASNDA/files/inbox
  eventually counts 1 "bank_statements where stage = 'compared'"
  ends_with 0 payout 100 --key lost
  sign_off_the_recovery
  release FILASNDA
  eventually shows held "['waits for a statement' in one['why'] for one in it['data']] == [True]"
}

test_a_lost_payout_waits_also_if_its_treasury_account_was_lost() {
  begin_payouts
  run_bank FILASNDA --pay-duplicates
  add_file_bank FILASNDA
  ends_with 0 settlectl server backup books.dump
  open_treasury FILASNDA
  lose_a_payout
  open_treasury FILASNDA
  only_the_new_payout_is_paid
}

test_a_recall_that_the_bank_turns_away_calls_people_and_stops_no_payment() {
  begin_payouts
  file_bank FILASNDA give_up_after_s=5
  ends_with 0 payout 100 --wait
  fault FILASNDA '{"kind":"error","op":"UPLOAD","status":415,"rate":1}'
  two_people settlement recall "$(last_slice)" --reason 'ordered twice'
  eventually shows breaks "'a recall, was given up' in it['data'][0]['detail']"
  curl -sf -X DELETE "$(url_of FILASNDA)/sandbox/faults"
  ends_with 0 payout 200 --wait
}
