# shellcheck shell=bash
# An obligation is paid once, however it is tried again: by the next bank, a replay, a retry, a re-run or another door.
# shellcheck source=tests/install/second_way_fixture.sh
source "$SETTLED_SOURCE/tests/install/second_way_fixture.sh"

collect() { # the expected status, key, the payer's bank, the payee's
  post "$1" settlements "$2" '{"kind":"collection","obligation_id":"INV-1","from_bank":"'"$3"'","to_bank":"'"$4"'","amount":"100","currency":"XOF"}'
}

test_only_its_own_reversal_frees_the_obligation_of_a_collection() {
  start_development
  local bank
  for bank in ABIDCIAB LOMETGTG DAKRSNDA UNKNSNDA; do open_account nostro "$bank" 1000 XOF >said; done
  collect 202 first ABIDCIAB DAKRSNDA
  collect 202 stranger LOMETGTG UNKNSNDA
  eventually counts 1 "settlement_transactions where kind = 'reversal' and status = 'COMPLETED'"
  collect 409 second ABIDCIAB DAKRSNDA
  collect 202 corrected LOMETGTG DAKRSNDA
  eventually counts 2 "settlement_transactions where kind = 'payout' and status = 'COMPLETED'"
  books_are_right
}

test_a_thiefs_payout_that_comes_back_after_the_revocation_is_not_replayed() {
  begin_with_a_bank
  ends_with 0 settlectl client set till --participant house --role operator
  settlectl --json key add till >stolen
  ends_with 0 payout 250 --wait --api-key "$(member 'it["key"]' <stolen)"
  ends_with 0 settlectl key revoke "$(member 'it["id"]' <stolen)" --stolen-since 2020-01-01 --yes
  said "$(last_slice) is paid"
  bank_returns 250 R1
  eventually payer_has 1000000
  ends_with 65 settlectl payout replay "$(last_slice)"
  said recalled
  ends_with 0 settlectl verify
}

# The bank has paid the only payment and says nothing, so people give it up. The next file waits.
give_it_up() {
  eventually has_paid FILASNDA 1
  IFS='|' read -r first reference message < <(sql "select type_id('set', s.id), s.reference, f.message_id
    from settlement_transactions s, bank_files f where not f.incoming" "$(database)")
  eventually counts 1 "bank_files where state = 'delivered'"
  two_people doubt resolve "$first" --verdict not_executed --reason 'the bank finds no file'
  agreed set FILASNDA gather_ms=3600000
}
second_try_stays_after_a_late_payment() {
  eventually counts 2 'settlement_transactions where accepted_at is not null'
  bank_reports "$message" "$reference" ACSC
  agreed set FILASNDA gather_ms=100
  eventually counts 0 'settlement_transactions where finalized_at is null'
  paid_once_each 1 FILASNDA
  two_people doubt resolve "$first" --verdict executed --reason 'the report of the bank'
  payer_has 999900
  books_are_right FILASNDA
}
give_up_an_order() {
  begin_with_a_bank message=pacs.008.001.08 before_cut_off_s=0
  open_account nostro DAKRSNDA 1000 XOF >said
  fault FILASNDA '{"kind":"silent","count":1}'
  order OWED >said
  give_it_up
}

test_the_retry_of_an_order_that_its_bank_has_accepted_waits_for_two_people() {
  give_up_an_order
  bank_reports "$message" "$reference" ACSP
  post 202 "settlements/$first/retry" retry '{}'
  shows held "['accepted and never refused' in one['why'] for one in it['data']] == [True]"
  books_are_right
}

test_a_rerun_does_not_leave_once_the_bank_has_paid_the_first_try() {
  begin_with_a_bank before_cut_off_s=0
  fault FILASNDA '{"kind":"silent","count":1}'
  printf '%s\n' name,IBAN,BIC,amount Awa,SN08SN0100152000048500003035,DAKRSNDA,100 >payroll.csv
  ends_with 2 settlectl bulk send payroll.csv --account "$(<payer)" --approve --no-wait
  give_it_up
  eventually shows bulk "it['data'][0]['ended_at'] is not None"
  api POST "bulk/$(member 'it["data"][0]["id"]' <report.json)/rerun" >rerun.json
  ends_with 2 settlectl bulk approve "$(member 'it["id"]' <rerun.json)" --no-wait
  second_try_stays_after_a_late_payment
}

make_a_dead_letter() {
  refuses_next FILASNDA AC04
  ends_with 1 payout 100 --reference INV-117 --wait
  dead=$(last_slice)
}

test_a_dismissed_dead_letter_leaves_the_list_and_is_never_paid() {
  begin_with_a_bank
  make_a_dead_letter
  dead_letters_are "$dead"
  ends_with 0 settlectl payout dismiss "$dead" --reason 'paid in cash'
  dead_letters_are
  kill_and_start
  ends_with 65 settlectl payout replay "$dead"
  said dismissed
  ends_with 0 payout 100 --reference INV-117 --wait
  ends_with 65 settlectl payout dismiss "$(last_slice)" --reason 'it is paid'
  payer_has 999900
  books_are_right FILASNDA
}

test_an_equal_payout_names_the_first_and_needs_the_word_again() {
  begin_with_a_bank
  payout 100 --reference INV-117 --wait >first
  payout 100 --reference INV-117 --again >report.json
  holds "it['repeats'] == '$(member 'it["id"]' <first)'"
  payout 101 --reference INV-117 >report.json
  holds "it['repeats'] is None"
  eventually payer_has 999699

  stop_settled
  start_development
  payout 200 --reference INV-118 --key once >first
  payout 200 --reference INV-118 --key once | cmp - first
  ends_with 65 payout 200 --reference INV-118
  said "$(member 'it["id"]' <first)" again
  payout 200 --reference INV-118 --again --wait >report.json
  holds "it['repeats'] == '$(member 'it["id"]' <first)'"
  eventually payer_has 999299
  books_are_right FILASNDA
}

test_a_corrected_payout_names_who_was_paid() {
  begin_with_a_bank
  make_a_dead_letter
  ends_with 0 settlectl payout replay "$dead" --name 'Somebody Else' --account-number 00123456 --bank DAKRSNDA --wait
  local paid="{'name': 'Somebody Else', 'account_number': '00123456', 'bank': 'DAKRSNDA'}"
  shows payouts "it['data'][0]['beneficiary'] == $paid"
  eventually shows 'webhook-events?cursor=0&types=payout.succeeded' "[e['data']['beneficiary'] for e in it['data']] == [$paid]"
  shows "accounts/$(<payer)/statement" "'Somebody Else' in str(it['entries'][-1]['counterparty'])"
  books_are_right FILASNDA
}

test_the_order_of_members_never_makes_a_repeated_request_differ() {
  begin_with_a_bank
  open_accounts
  local one='{"a":1,"b":{"c":2,"d":3}}' same='{"b":{"d":3,"c":2},"a":1}' other='{"a":1,"b":{"c":3,"d":2}}' request id
  for request in 'settlements {"obligation_id":"OWED","from_bank":"ABIDCIAB","to_bank":"DAKRSNDA"' \
    'payouts {"account":"'"$(<payer)"'","beneficiary":{"name":"Awa","account_number":"00123456","bank":"DAKRSNDA"}'; do
    local path=${request%% *} body=${request#* }',"amount":"100","currency":"XOF","metadata":'
    post 202 "$path" "$path" "$body$one}"
    id=$(member 'it["id"]' <report.json)
    post 202 "$path" "$path" "$body$same}"
    holds "it['id'] == '$id'"
    post 409 "$path" "$path" "$body$other}"
  done
  eventually payer_has 1099800
  books_are_right FILASNDA
}

one_transfer() { # its end-to-end id
  echo "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.09\"><CstmrCdtTrfInitn><GrpHdr><MsgId>M-$1</MsgId><NbOfTxs>1</NbOfTxs></GrpHdr>
    <PmtInf><PmtInfId>P-$1</PmtInfId><PmtMtd>TRF</PmtMtd><DbtrAgt><FinInstnId><BICFI>ABIDCIAB</BICFI></FinInstnId></DbtrAgt>
    <CdtTrfTxInf><PmtId><EndToEndId>$1</EndToEndId></PmtId><Amt><InstdAmt Ccy=\"XOF\">850</InstdAmt></Amt>
    <CdtrAgt><FinInstnId><BICFI>DAKRSNDA</BICFI></FinInstnId></CdtrAgt><Cdtr><Nm>Awa</Nm></Cdtr>
    <CdtrAcct><Id><IBAN>SN08SN0100152000048500003035</IBAN></Id></CdtrAcct></CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn></Document>" >"$1.xml"
}

test_one_pain_001_is_paid_once_through_both_doors() {
  begin_with_a_bank
  open_account nostro DAKRSNDA 10000 XOF >said
  one_transfer ORDER-FIRST
  ends_with 0 settlectl settlement send ORDER-FIRST.xml --yes
  ends_with 65 settlectl bulk send ORDER-FIRST.xml --account "$(<payer)" --approve
  said 'no row can be paid'
  payer_has 999150
  one_transfer PAYROLL-FIRST
  ends_with 0 settlectl bulk send PAYROLL-FIRST.xml --account "$(<payer)" --approve
  ends_with 1 settlectl settlement send PAYROLL-FIRST.xml --yes
  payer_has 998300
  books_are_right FILASNDA
}

connect_to() { # the bank's folder
  printf '%s\n' '[[connector]]' 'name = "dakar"' "url = \"$(url_of "$1")\"" 'key_id = "settled"' 'secret = "file:hmac"' \
    'banks = ["DAKRSNDA"]' 'send_timeout_ms = 1000' 'not_found_final_after_ms = 500' 'inquiry_max_delay_ms = 1000' >settled.toml
}
was_asked() { (($(grep -c '"op":"INQUIRY"' "$1/bank.jsonl") >= $2)) || has_paid "$1" 1; } # bank, how often

test_after_a_new_url_in_the_file_not_found_proves_nothing() {
  export SETTLED_SETTLEMENT_SEND_BEGINS_MAX_MS=1000
  run_bank former
  run_bank present
  connect_to former
  start_development
  open_accounts
  fault former '{"kind":"drop_answer","count":1}'
  fault former '{"kind":"error","op":"INQUIRY","rate":1}'
  order MOVED >said
  eventually has_paid former 1
  connect_to present
  kill_and_start
  eventually was_asked present 6
  paid_once_each 1 former present
  counts 1 'settlement_transactions where unknown_since is not null and finalized_at is null'
  books_are_right
}

test_a_collection_behind_an_open_breaker_expires_on_time() {
  SETTLED_BREAKER_FAILURE_THRESHOLD=1 SETTLED_BREAKER_TIMEOUT_MS=600000 TRANSACTION_TIMEOUT_SECONDS=2 start_development
  open_account nostro MTN-GH 1000 GHS >said
  open_account vostro ACCRGHAC 1 GHS >shop
  local body waiting
  body='{"type":"collect","amount":"50","currency":"GHS","payer_msisdn":"+233241234567","payer_operator":"MTN-GH","account":"'"$(<shop)"'"}'
  fault settled-dev/sandbox '{"kind":"error","op":"ANY","rate":1}'
  post 202 payments/initiate first "$body"
  eventually shows connectors "any(c['breaker'] == 'OPEN' for c in it['data'])"
  post 202 payments/initiate second "$body"
  waiting=$(member 'it["id"]' <report.json)
  eventually shows "payments/$waiting/status" "it['status'] == 'EXPIRED'"
  counts 1 "settlement_transactions where sent_at is null and finalized_at < created_at + interval '30 s'"
  paid_once_each 0 settled-dev/sandbox
  books_are_right
}

test_a_payment_that_is_recalled_while_its_file_is_marked_as_leaving_does_not_leave() {
  begin_with_a_bank
  sql "create table gate as select false as open;
    create function wait_at_the_gate() returns trigger language plpgsql as \$\$
    begin while not (select open from gate) loop perform pg_sleep(0.05); end loop; return new; end \$\$;
    grant select on gate to public;
    create trigger waits before update on bank_files for each row when (new.state = 'in_doubt')
    execute function wait_at_the_gate()" "$(database)"
  payout 100 >said
  eventually counts 1 "pg_stat_activity where wait_event = 'PgSleep'"
  two_people settlement recall "$(last_slice)" --code FRAD --reason 'the order is forged'
  sql 'update gate set open = true' "$(database)"
  eventually counts 1 "bank_files where payments > 0 and state in ('withdrawn', 'delivered')"
  counts 1 "bank_files where state = 'withdrawn' and uploads = 0"
  eventually payer_has 1000000
  books_are_right FILASNDA
}
