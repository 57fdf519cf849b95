# shellcheck shell=bash
# The benchmark `connectors` measures what the healthy ones notice of this.

test_twenty_connectors_change_under_load_and_each_payment_is_made_once() {
  export SETTLED_SETTLEMENT_SEND_BEGINS_MAX_MS=4000
  start_development
  run_bank banks
  local bics=(BNK{A..T}SNDA) bic n=0 sickness
  begin_load "${bics[@]}" # the sandbox pays a bank while it has no connector
  for sickness in '"hang","ms":5000' '"error"' '"error","status":401' '"drop_answer"' '"delay","ms":1500'; do
    fault banks '{"kind":'"$sickness"',"rate":1,"bank":"'"${bics[n++]}"'"}'
  done
  for bic in "${bics[@]}"; do add_bank "$bic" banks "banks=$bic" send_timeout_ms=2000 max_attempts=1000; done
  goes_on_paying banks
  for bic in "${bics[@]}"; do agreed set "$bic" send_timeout_ms=3000 in_flight_max=50; done
  kill_and_start
  goes_on_paying banks
  for bic in "${bics[@]}"; do agreed set "$bic" status=draining; done
  curl -sf "$(url_of banks)/sandbox/faults" >report.json
  holds 'all(script["fired"] > 0 for script in it)'
  heal banks
  for bic in "${bics[@]}"; do
    eventually settlectl connector remove "$bic"
    ends_with 0 approve connector "$bic"
  done
  end_load banks settled-dev/sandbox
  eventually counts 20 "bank_connectors_registry where status = 'removed'"
  ends_with 0 settlectl verify
}
