# shellcheck shell=bash
# Payouts to accounts at banks, through sandboxes that take files over HTTP.

test_a_payout_is_cut_by_limits_and_funds_and_is_paid_once() {
  begin_payouts
  run_bank FILASNDA
  open_treasury FILASNDA 500
  add_file_bank FILASNDA 'slice_max=300 XOF' priority=1 slices_in_flight_max=1
  file_bank FILBSNDA 'slice_max=400 XOF' priority=2
  payout 1000 --key one >first
  ends_with 0 payout 1000 --key one --wait
  payout 1000 --key one | cmp - first
  shows payouts "[s['connector'][:4] + s['amount'] for p in it['data'] for s in p['slices']] == ['FILA300', 'FILA200', 'FILB400', 'FILB100']"
  counts 2 "bank_files where connector = 'FILASNDA' and payments = 1"
  metric 'molam_payout_slices_pending{.*XOF.*} 0'
  ends_with 0 settlectl payout timeline "$(last_slice payout)"
  [[ $(grep -c settlement.completed said) == 4 ]]

  ends_with 0 settlectl find "$(last_slice payout)"
  said "$(last_slice)"
  ends_with 0 settlectl find 'SN08 SN01 0015 2000 0485 0000 3035'
  said "$(last_slice)"
  ends_with 65 payout 1001 --key one
  ends_with 65 payout 40001
  said '100 parts'
  iban=SN09SN0100152000048500003035 ends_with 65 payout 1
  said 'check digits'
  bic=ABIDCIAB ends_with 65 payout 1
  said 'not a bank of the country SN'
  payee='王伟' ends_with 65 payout 1
  said beneficiary/name 'cannot carry'
  ends_with 65 payout 1 --method SWIFT
  said beneficiary/town
  ends_with 65 payout 1 --method SEPA
  said 'only euros'
  payer_has 999000
  paid_once_each 4 FILASNDA FILBSNDA
  books_are_right FILASNDA FILBSNDA
}

test_a_treasury_account_without_its_number_is_named_as_the_cause() {
  begin_payouts
  run_bank FILASNDA
  open_account treasury FILASNDA 1000 XOF >unnumbered
  add_file_bank FILASNDA
  ends_with 65 payout 1
  said "$(<unnumbered)" --external-id
}

test_the_reason_of_a_refusal_decides_what_follows() {
  begin_payouts
  file_bank FILASNDA priority=1
  file_bank FILBSNDA priority=2
  refuses_next FILASNDA AM04
  ends_with 0 payout 100 --wait
  slices_are failed settled
  ends_with 65 settlectl payout replay "$(last_slice follows)"

  refuses_next FILASNDA AC04
  ends_with 1 payout 200 --wait
  local dead
  dead=$(last_slice)
  ends_with 65 settlectl settlement retry "$dead"
  said "payout replay $dead"
  LANG=fr_FR.UTF-8 ends_with 0 settlectl payout dead-letters
  said "$dead" "La banque l'a refusé" AC04
  for _ in 1 2; do ends_with 0 settlectl payout replay "$dead" --name Awa --account-number 00123456 --bank DAKRSNDA --wait; done
  ends_with 65 settlectl payout replay "$dead"
  slices_are failed settled

  refuses_next FILASNDA RR04
  ends_with 1 payout 300 --wait
  ends_with 0 settlectl payout replay "$(last_slice)"
  [[ $(last_slice waiting) == compliance ]]
  two_people settlement decide "$(last_slice)" --verdict release --reason 'the bank has its papers now'
  eventually slices_are failed settled
  payer_has 999400
  counts 0 payout_dead_letters

  refuses_next FILASNDA AM05
  ends_with 0 payout 400
  eventually counts 1 "bank_file_payments where status = 'doubted'"
  eventually slices_are unknown
  paid_once_each 3 FILASNDA FILBSNDA
  books_are_right FILASNDA FILBSNDA
}

test_screening_and_cancelling_take_the_whole_payout() {
  echo 'Ivan Blockov; sanctions; test' >blocked
  SETTLED_COMPLIANCE_BLOCKED_LIST=blocked begin_payouts
  gather=3600000 file_bank FILASNDA 'slice_max=100 XOF' before_cut_off_s=0
  payee='Ivan Blockov' ends_with 0 payout 250
  slices_are pending pending pending
  shows held "it['data'][0]['beneficiary'] == 'Ivan Blockov'"
  two_people settlement decide "$(last_slice)" --verdict release --reason 'another man'
  eventually counts 3 'settlement_transactions where accepted_at is not null'
  ends_with 0 settlectl payout cancel "$(last_slice payout)"
  payer_has 1000000
  ends_with 0 payout 1 --street 'Ivan Blockov' --town Dakar --country SN
  [[ $(last_slice waiting) == compliance ]]
  ends_with 0 payout 50 --priority URGENT --wait
  ends_with 65 settlectl payout cancel "$(last_slice payout)"
  said recall
  paid_once_each 1 FILASNDA
  books_are_right FILASNDA
}

test_a_blocked_bank_gets_neither_a_refused_slice_nor_a_second_one() {
  echo 'FILBSNDA; sanctions; test' >blocked
  SETTLED_COMPLIANCE_BLOCKED_LIST=blocked begin_payouts
  run_bank FILASNDA
  open_treasury FILASNDA 100
  add_file_bank FILASNDA priority=1
  file_bank FILBSNDA priority=2 'slice_max=1000 XOF'
  refuses_next FILASNDA AM04
  ends_with 1 payout 100 --wait
  slices_are failed
  ends_with 0 payout 1100
  slices_are pending pending
  [[ $(last_slice waiting) == compliance ]]
  counts 0 "bank_files where connector = 'FILBSNDA'"
}

told_as() { shows 'webhook-events?cursor=0' "' '.join(e['type'] + ':' + e['data']['paid'] for e in it['data']) == '$*'"; }

test_a_payout_is_one_event_whatever_its_slices_and_banks() {
  begin_payouts
  file_bank FILASNDA priority=1 'slice_max=100 XOF'
  file_bank FILBSNDA priority=2 'slice_max=100 XOF'
  refuses_next FILASNDA AM04
  ends_with 0 payout 300 --wait
  refuses_next FILASNDA AC04
  ends_with 1 payout 200 --wait
  refuses_next FILASNDA AC04
  ends_with 1 payout 50 --wait
  fault FILASNDA '{"kind":"return","count":1,"ms":1000}'
  ends_with 0 payout 70
  eventually told_as payout.succeeded:300 payout.partial:100 payout.failed:0 payout.succeeded:70 payout.reversed:70
}

test_a_payout_of_which_a_slice_has_come_back_ends_as_partial() {
  begin_payouts
  gather=3600000 file_bank FILASNDA 'slice_max=100 XOF' file_payments_max=2 before_cut_off_s=0
  fault FILASNDA '{"kind":"return","count":1,"ms":1000}'
  ends_with 0 payout 300
  eventually told_as payout.reversed:200
  agreed set FILASNDA gather_ms=100
  eventually told_as payout.reversed:300 payout.partial:300
}

test_a_participant_has_only_its_own_payouts() {
  begin_payouts
  open_treasury SANDSNDA
  ends_with 0 payout 100 --wait
  ends_with 0 settlectl participant set dakar --bic DAKRSNDA
  ends_with 0 settlectl client set dakar-erp --participant dakar --role operator
  local key
  key=$(settlectl key add dakar-erp 2>said)
  SETTLED_API_KEY=$key ends_with 65 settlectl payout show "$(last_slice payout)"
  SETTLED_API_KEY=$key ends_with 65 settlectl settlement timeline "$(last_slice)"
  SETTLED_API_KEY=$key ends_with 77 settlectl bank file list
  curl -s "${url:?}/api/v1/settlements/$(last_slice)/timeline" -H "X-API-Key: $key" >report.json
  holds 'not it.get("data")'
  ends_with 28 curl -sN -m 2 "$url/api/v1/events" -H "X-API-Key: $key" -H 'Last-Event-ID: 0'
  [[ $(<said) != *"$(last_slice)"* ]]
  SETTLED_API_KEY=$key ends_with 77 payout 1
  settlectl --json account open --kind wallet --msisdn +221771234567 --currency XOF --owner dakar | member 'it["id"]' >payer
  ends_with 0 settlectl account fund "$(<payer)" 500 XOF
  SETTLED_API_KEY=$key ends_with 0 payout 200 --wait
  SETTLED_API_KEY=$key settlectl --json payout list >report.json
  holds 'it["paid"] == "200" and "treasury_account" not in it["slices"][0]'
}

test_what_comes_back_is_booked_once_and_the_statement_agrees() {
  begin_payouts
  file_bank FILASNDA
  fault FILASNDA '{"kind":"return","count":1,"ms":1000}'
  ends_with 0 payout 100
  eventually slices_are returned
  [[ $(last_slice reason_code) == AC04 ]]
  ends_with 0 settlectl status "$(last_slice)"
  said 'has returned 100 XOF' AC04
  ends_with 65 settlectl settlement compensate "$(last_slice)" --reason again

  ends_with 0 payout 200 --wait
  refuses_next FILASNDA NOAS
  two_people settlement recall "$(last_slice)" --reason 'ordered twice'
  eventually shows payouts "it['data'][0]['slices'][0]['recall'] == 'refused'"
  payer_has 999800
  two_people settlement recall "$(last_slice)" --code DUPL --reason 'the beneficiary agrees'
  eventually slices_are returned

  cp FILASNDA/files/archive/* FILASNDA/files/
  mv FILASNDA/files/*.xml FILASNDA/files/inbox
  curl -sf "$(url_of FILASNDA)/sandbox/statement-lines" -d '{"id":"in","account":"SBX-FILASNDA-XOF","amount":"1000000"}'
  bank_sends_statement
  eventually counts 1 "bank_files where format = 'statement'"
  shows reconciliations "it['data'][0]['unmatched_lines'] == it['data'][0]['unmatched_entries'] == 0"
  counts 0 breaks
  payer_has 1000000
  books_are_right FILASNDA
}

test_no_fault_makes_a_bank_that_checks_nothing_pay_twice() {
  begin_payouts
  run_bank FILASNDA --pay-duplicates
  open_treasury FILASNDA
  add_file_bank FILASNDA
  local script files=0
  for script in '"duplicate","op":"FILE"' '"out_of_order"' '"pending","op":"FILE"' '"silent"' '"drop_answer","op":"UPLOAD"' \
    '"error","when":"after","op":"UPLOAD"' '"drop_before","op":"FILE"' '"error","op":"UPLOAD"' '"drop_before","op":"UPLOAD"'; do
    fault FILASNDA '{"count":1,"kind":'"$script}"
    ends_with 0 payout $((++files))
    eventually has_fired
  done
  kill_and_start
  ends_with 0 payout 10 --wait
  eventually counts 2 "payout_slices where status = 'unknown'"
  bank_sends_statement camt.054
  eventually counts 7 "payout_slices where status = 'settled'"
  counts 7 "payout_slices where status = 'settled' and updated_at >= finalized_at"
  counts 0 "treasury_accounts where updated_at is null"
  counts 0 'bank_files where uploads > 1'
  paid_once_each 7 FILASNDA
  books_are_right FILASNDA
}
has_fired() { curl -s "$(url_of FILASNDA)/sandbox/faults" >report.json && holds 'it[-1]["fired"] == 1'; }

test_a_bank_with_promises_is_asked_and_gets_a_lost_file_again() {
  begin_payouts
  file_bank FILASNDA message=pacs.008.001.08 refuses_duplicates=true ask_after_s=1
  local script
  for script in '"silent"' '"drop_before","op":"UPLOAD"' '"drop_answer","op":"UPLOAD"'; do
    fault FILASNDA '{"count":1,"kind":'"$script}"
    ends_with 0 payout 100 --wait --method SWIFT --town Thiès --country SN
  done
  open_accounts
  pay BETWEEN-BANKS
  counts 1 "bank_files where format = 'pacs.009.001.08'"
  paid_once_each 4 FILASNDA
}

test_a_statement_ends_an_mt103() {
  begin_payouts
  type=swift_mt file_bank FILASNDA
  ends_with 0 payout 100 --method SWIFT --town Thiès --country SN
  eventually has_paid FILASNDA 1
  bank_sends_statement mt940
  eventually slices_are settled
  books_are_right FILASNDA
}

test_the_result_of_a_payroll_keeps_its_banks_also_under_a_low_rate_limit() {
  begin_payouts
  open_treasury SANDSNDA
  printf '%s\n' name,IBAN,BIC,amount Yao,00123456,LOMETGTG,300 Awa,SN08SN0100152000048500003035,ABIDCIAB,200 >payroll.csv
  api PUT records/rate_limit/default '{"value":{"requests":1,"seconds":1}}' >said
  ends_with 1 settlectl bulk send payroll.csv --account "$(<payer)" --out first.csv
  ends_with 1 settlectl bulk send first.csv --account "$(<payer)" --out second.csv
  grep -q 'VALIDATED.*00123456,LOMETGTG' first.csv
  diff first.csv second.csv
}

test_a_payroll_pays_wallets_and_banks_together() {
  begin_payouts
  open_treasury SANDSNDA
  open_account nostro MTN-CI 1000 XOF >said
  printf 'code,bic\nSN010,DAKRSNDA\n' >banks.csv
  ends_with 0 settlectl bank directory load SN banks.csv
  ends_with 0 approve bank_directory SN
  printf '%s\r\n' 'Nom;Téléphone;IBAN / RIB;Code BIC;Net à payer' 'Koffi;+2250505123456;;;100' 'Awa;;SN010 01520 000485000030 35;;200' \
    'Yao;;00123456;lometgtg;300' 'Fatou;;SN09SN0100152000048500003035;;400' ';;SN08SN0100152000048500003035;;500' \
    'Ama;;CI93CI0080111301134291200589;;600' 'Total;;;;2 100' >payroll.csv
  refuses_next settled-dev/sandbox AC04
  ends_with 1 settlectl bulk send payroll.csv --account "$(<payer)" --approve
  said 'check digits' "account's holder" 'directory of CI'
  api POST "bulk/$(api GET bulk | member 'it["data"][0]["id"]')/rerun" >report.json
  ends_with 0 settlectl bulk approve "$(member 'it["id"]' <report.json)"
  payer_has 999400
  eventually shows 'webhook-events?cursor=0&types=bulk.finished' "[e['data']['file_name'] for e in it['data']] == ['payroll.csv'] * 2"
  books_are_right
}
