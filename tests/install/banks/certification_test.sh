# shellcheck shell=bash
# settlectl connector certify.

certify() { # exit code, connector
  ends_with "$1" settlectl connector certify "$2" --json
  cp said report.json
}

test_each_type_passes_at_the_sandbox() {
  start_development
  local name
  for name in sandbox mtn_momo at_money telecel_cash; do
    certify 0 "$name"
    holds '[c["executions"] for c in it["cases"]] == [1, 0, 1, 1, 1, 1] and all(c["holds"] for c in it["capabilities"])'
  done
  agreed add scheme --type mojaloop_sdk "url=$(url_of settled-dev/sandbox)/sdk" status=testing
  certify 0 scheme
  holds '[c.get("executions") for c in it["cases"]] == [1, 0, None, 1, 1, 1]'
  ends_with 0 settlectl connector certify scheme --last
  said 'scheme has passed'
  ends_with 0 settlectl verify
  counts 0 "bank_connector_logs where request || response ~ '1234567|$(<settled-dev/sandbox/hmac_key)'"
}

test_a_bank_that_breaks_its_promises_fails() {
  start_development
  run_bank dakar
  add_bank dakar dakar status=testing
  fault dakar '{"kind":"pay_twice","rate":1}'
  certify 1 dakar
  holds '[(c["name"], c["believed"], c["executions"]) for c in it["cases"] if c["result"] == "failed"] == [("duplicate", "paid", 2)]'
  holds '[c["holds"] for c in it["capabilities"]] == [False, True, True]'
  heal dakar
  agreed set dakar not_found_final_after_ms=0
  certify 1 dakar
  holds '[(c["believed"], c["executions"], c["finding"]) for c in it["cases"] if c["result"] == "failed"] == [("not_paid", 1, "not_found_too_early")]'
}

test_a_connector_that_takes_orders_is_not_certified() {
  start_development
  run_bank dakar
  add_bank dakar dakar
  ends_with 65 settlectl connector certify dakar
  said 'may carry real money'
  [[ ! -s dakar/bank.jsonl ]]
}

test_in_production_an_address_that_was_live_is_not_certified() {
  run_bank dakar --tls
  with_status() {
    printf '%s\n' '[[connector]]' "name = '$1'" "status = '$1'" "url = '$(url_of dakar)'" 'key_id = "settled"' 'secret = "file:hmac"' \
      'banks = ["DAKRSNDA"]' 'ca_file = "dakar/certificate.pem"' >settled.toml
    SETTLED_STORAGE_ACCEPT_PLAIN_COPIES=true SETTLED_CLUSTER_REPLICATION=accept_loss \
      ENVIRONMENT=production API_KEY=$SETTLED_API_KEY SECRET_KEY=$(openssl rand -hex 32) start_development
  }
  SETTLED_API_KEY=$(openssl rand -hex 32)
  export SETTLED_API_KEY
  with_status active
  stop_settled
  with_status testing
  ends_with 65 settlectl connector certify testing
  said 'real payments have gone to the address'
}
