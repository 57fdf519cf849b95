# shellcheck shell=bash
# Connectors that people add, change and remove while settled runs.

start_with_bank() {
  export SETTLED_SETTLEMENT_SEND_BEGINS_MAX_MS=4000 SETTLED_VAULT_REFRESH_S=1
  start_development
  run_bank dakar
  open_accounts
}

test_a_connector_pays_after_its_approval_and_logs_its_calls() {
  start_with_bank
  settlectl connector secret set bank/dakar#hmac <hmac >said
  ends_with 0 settlectl connector add dakar "url=$(url_of dakar)" key_id=settled secret=vault:bank/dakar#hmac banks=DAKRSNDA
  pay BEFORE
  paid_once_each 0 dakar
  ends_with 0 approve connector dakar

  fault dakar '{"kind":"pending","ms":100,"count":1}'
  local id
  id=$(order AFTER DAKRSNDA ',"purpose":"card 4111111111111111","metadata":{"creditor":"Awa Diop","creditor_account":"5555555555554444"}')
  eventually shows "settlements/$id" 'it["status"] == "COMPLETED" and it["purpose"] == "card 411111******1111"'
  paid_once_each 1 dakar
  eventually shows "settlements/$id/timeline" '[e["outcome"] for e in it["exchanges"]] == ["accepted", "completed"]'
  ends_with 0 settlectl settlement timeline "$id"
  said '"beneficiary":{"name":"A*** D***","account":"5555555555554444"}' "GET $(url_of dakar)/payments/bp_"
  ends_with 0 settlectl connector health dakar
  shows connectors/dakar/stats '{o["operation"]: o["calls"] for o in it["operations"]} == {"send": 1, "inquiry": 2, "health": 1}'
  shows 'connectors/dakar/logs?limit=3' 'len(it["data"]) == 3'
  shows "connectors/dakar/logs?cursor=$(member 'it["next_cursor"]' <report.json)" '[len(e["trace_id"]) for e in it["data"]] == [32]'
  counts 1 "bank_connector_secrets where reference = 'vault:bank/dakar#hmac' and rotated_at > now() - interval '1 hour'"
  eventually metric 'settled_secret_age_seconds{connector="dakar",setting="secret"}'

  sql "update bank_connector_logs set created_at = now() - interval '2558 days' where operation = 'send'" "$(database)"
  kill_and_start
  eventually counts 3 "bank_connector_logs where connector = 'dakar'"
  pay RESTARTED
  paid_once_each 2 dakar
}

test_wrong_settings_are_named_and_change_nothing() {
  SECRET_KEY=$(openssl rand -hex 32) start_with_bank
  add_bank dakar dakar
  refused() { ends_with 65 settlectl connector "${@:2}" && said "$1"; }
  refused 'no type of connector "telex"' add other --type telex banks=DAKRSNDA
  refused settings/key_id set dakar key_id=
  refused 'priority' set dakar priorty=1
  refused 'a secret in plain text' set dakar secret=open-sesame
  [[ $(cat said settled.log) != *open-sesame* ]]
  refused 'no secret nowhere' set dakar secret=vault:nowhere
  refused 'outside 100–300000' set dakar send_timeout_ms=5
  refused 'a connector dakar already' add dakar banks=DAKRSNDA
  refused 'belongs to the sandbox' remove sandbox
  refused 'secrets of settled itself' set dakar bearer_token=env:SECRET_KEY
  mkfifo pipe
  refused 'a pipe or a device' set dakar ca_file=pipe
  make_certificate ours
  make_certificate other
  refused 'does not fit the certificate CN=ours' set dakar client_certificate=file:ours.pem client_key=file:other.key
  openssl x509 -in ours.pem -key ours.key -days -1 -out ended.pem
  refused 'CN=ours has expired' set dakar client_certificate=file:ended.pem client_key=file:ours.key
  [[ $(api PUT connectors/dakar '{"type":"on_us","settings":{"banks":["*"]}}') == *'has the type rest_bank'* ]]
  shows proposals 'it["data"] == []'
  pay STILL
  paid_once_each 1 dakar
}

test_a_connector_is_removed_only_without_payments_in_flight() {
  start_with_bank
  add_bank dakar dakar
  ends_with 0 settlectl connector remove dakar
  api POST connectors/dakar/hold '{"reason":"to keep two payments in flight"}' >said
  order ONE >said && order TWO >said
  ends_with 65 approve connector dakar
  api DELETE connectors/dakar >report.json
  holds 'it["status"] == 409 and "payments in flight: 2" in it["detail"]'
  ends_with 65 settlectl connector set dakar status=testing
  said 'payments in flight: 2'
  agreed set dakar status=draining
  pay ELSEWHERE
  api POST connectors/dakar/release '{"reason":"to let them end"}' >said
  eventually counts 3 "settlement_transactions where status = 'COMPLETED'"
  agreed remove dakar
  eventually shows actors '"breaker:dakar" not in [a["name"] for a in it["data"]]'
  add_bank dakar dakar
  pay AGAIN
  paid_once_each 3 dakar
}

test_new_orders_take_the_next_connector_and_one_in_doubt_stays() {
  start_with_bank
  run_bank spare
  add_bank second spare priority=2
  add_bank first dakar priority=1 failure_threshold=1
  fault dakar '{"kind":"drop_answer","rate":1,"op":"ANY"}'
  local id
  id=$(order DOUBT)
  eventually counts 1 "bank_connectors_registry where name = 'first' and circuit_breaker_state = 'OPEN'"
  agreed set first failure_threshold=1000 # so that only its past can make it OPEN
  kill_and_start
  shows connectors/first 'it["breakers"] == {"send": "OPEN", "inquiry": "OPEN"}'
  pay MEANWHILE
  heal dakar
  ends_with 0 settlectl connector reset --all --reason 'it is back'
  shows connectors/first 'it["breaker"] == "CLOSED"'
  ends_with 0 settlectl server watch --kind connector.circuit_reset --after 0-0 --count 1 --json
  said 'it is back'
  eventually shows "settlements/$id" 'it["status"] == "COMPLETED" and it["connector"] == "first"'
  pay BACK
  paid_once_each 2 dakar
  paid_once_each 1 spare
}

test_an_idle_bank_that_fails_its_check_gets_no_order() {
  start_with_bank
  run_bank spare
  add_bank first dakar priority=1 health_every_s=1
  add_bank second spare priority=2
  kill "$(member 'it["pid"]' <dakar/sandbox.json)"
  eventually shows connectors/first 'it["state"] == "silent"'
  pay FIRST
  paid_once_each 1 spare
}

asked() { (($(grep -c '"INQUIRY".*not_found' elsewhere/bank.jsonl) >= $1)); }

test_not_found_at_a_new_address_proves_nothing() {
  start_with_bank
  run_bank elsewhere
  add_bank dakar dakar not_found_final_after_ms=0 send_timeout_ms=1000
  fault dakar '{"kind":"drop_answer","rate":1,"op":"ANY"}'
  local id
  id=$(order DOUBT)
  eventually has_paid dakar 1
  agreed set dakar "url=$(url_of elsewhere)"
  eventually asked 2
  kill_and_start
  eventually asked 10 # for longer than a send of the killed process could last
  paid_once_each 0 elsewhere
  heal dakar
  agreed set dakar "url=$(url_of dakar)"
  eventually shows "settlements/$id" 'it["status"] == "COMPLETED" and it["attempts"] == 1'
}

bank_in_the_file() {
  printf '%s\n' '[[connector]]' 'name = "dakar"' "url = '$(url_of dakar)'" 'key_id = "settled"' 'secret = "file:hmac"' \
    'banks = ["DAKRSNDA"]' >settled.toml
}

test_a_connector_of_the_file_sends_the_payee_and_invents_no_promise() {
  run_bank dakar
  bank_in_the_file
  start_development
  open_accounts
  local id
  id=$(order NAMED DAKRSNDA ',"metadata":{"creditor":"Awa Diop","creditor_account":"SN012"}')
  eventually shows "settlements/$id/timeline" '[e["outcome"] for e in it["exchanges"]] == ["completed"]'
  ends_with 0 settlectl settlement timeline "$id"
  said '"beneficiary":{"name":"A*** D***"'
  shows connectors/dakar 'it["priority"] == 100'
  counts 1 "bank_connectors_registry where name = 'dakar' and notfound_final_after is null"
}

test_a_connector_that_drains_makes_no_server_ready_and_passes_no_payroll() {
  run_bank mtn
  printf '%s\n' '[[connector]]' 'name = "mtn"' 'type = "mtn_momo"' "url = '$(url_of mtn)/mtn'" 'banks = ["MTN-CI"]' \
    'disbursement_user = "settled"' 'disbursement_key = "file:hmac"' 'disbursement_subscription_key = "file:hmac"' >settled.toml
  start_development --sandbox off
  open_account vostro ABIDCIAB 1000 XOF >payer
  open_account nostro MTN-CI 1000 XOF >said
  printf '%s\n' msisdn,amount +2250505123456,100 >payroll.csv
  ends_with 0 settlectl bulk send payroll.csv --account "$(<payer)"
  agreed set mtn status=draining
  eventually shows health/ready 'any("no connector is active" in one for one in it["reasons"])'
  printf '%s\n' msisdn,amount +2250505123457,200 >payroll.csv
  ends_with 65 settlectl bulk send payroll.csv --account "$(<payer)"
  said 'no connected operator can pay it'
}

test_a_record_takes_over_a_connector_of_the_file_and_waits_for_its_secret() {
  run_bank dakar
  bank_in_the_file
  start_development
  open_accounts
  cp hmac copy
  agreed set dakar secret=file:copy
  shows connectors/dakar 'it["source"] == "record" and it["settings"]["banks"] == ["DAKRSNDA"] and "not_found_final_after_ms" not in it["settings"]'
  rm copy
  kill_and_start
  order WAITS >said
  eventually shows connectors/dakar 'it["state"] == "locked_out" and "the file copy is missing" in it["trouble"]'
  cp hmac copy
  eventually paid_once_each 1 dakar
}

test_a_profile_says_what_a_bank_takes() {
  start_with_bank
  ends_with 0 settlectl connector profile DAKRSNDA supported_rails=SWIFT currencies=XOF
  pay BEFORE
  ends_with 0 approve bank DAKRSNDA
  api PUT banks/DAKRSNDAXXX '{"name":"Banque de Dakar","status":"active"}' >said
  counts 1 "bank_profiles where name = 'Banque de Dakar' and supported_rails = '{SWIFT}'"
  shows bank-profiles/DAKRSNDA 'it["connectors"] == ["sandbox", "sandbox_files"]'
  ends_with 1 order BY-ACH
  order BY-SWIFT DAKRSNDA ',"method":"SWIFT"' >said
}

test_a_connector_without_its_secret_gives_way_and_can_be_drained() {
  start_with_bank
  run_bank spare
  cp hmac copy
  add_bank b spare
  add_bank a dakar secret=file:copy
  pay BY-NAME
  rm copy
  agreed set a status=draining
  pay DRAINED
  cp hmac copy
  agreed set a status=active
  rm copy
  kill_and_start
  eventually shows connectors/a 'it["state"] == "locked_out"'
  pay AROUND
  paid_once_each 1 dakar
  paid_once_each 2 spare
}

test_a_key_rotates_while_newer_settings_cannot_be_used() {
  start_with_bank
  echo not-yet-the-key >copy && echo token >bearer
  add_bank dakar dakar secret=file:copy
  ends_with 0 settlectl connector set dakar bearer_token=file:bearer
  rm bearer
  ends_with 0 approve connector dakar
  cp hmac copy
  order ROTATED >said
  eventually paid_once_each 1 dakar
  shows connectors/dakar '"the file bearer is missing" in it["trouble"]'
}

test_a_restore_that_has_lost_a_connector_holds_the_others() {
  start_with_bank
  ends_with 0 settlectl server backup before.dump
  add_bank dakar dakar
  pay LOST
  stop_settled
  rm -r settled-dev/postgres
  ends_with 0 settlectl server restore before.dump
  start_development
  shows connectors/sandbox '"another connector" in it["hold"]["reason"]'
}
