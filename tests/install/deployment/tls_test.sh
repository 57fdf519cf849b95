# shellcheck shell=bash disable=SC2154
start_with_tls() {
  make_certificate port
  export SETTLED_SERVER_TLS_CERTIFICATE=port.pem SETTLED_SERVER_TLS_KEY=port.key
  start_development
  key=$(<settled-dev/api_key)
}
ask() { curl -sS --max-time 60 --cacert "$1" -H "X-API-Key: $key" "$url$2" "${@:3}"; }
health_says() { ask "$1" /api/v1/health/detailed | grep -qF "$2"; }
job_has_all_rows() { ask port.pem "/api/v1/bulk/$1" | grep -F '"rows":70000'; }

test_orders_files_and_events_pass_through_tls() {
  start_with_tls
  ask port.pem /api/v1/events -N --max-time 600 >events 2>events.log & # as long as the whole test
  local reader=$!
  open_accounts
  pay FIRST
  eventually grep -q settlement.completed events
  # Many records of TLS, in both directions.
  seq -f '+2217755%05g,100' 70000 | sed '1i msisdn,amount' >large.csv
  settlectl account open --kind wallet --msisdn +221785550202 --currency XOF >said
  ask port.pem '/api/v1/bulk?sender_msisdn=%2B221785550202' --data-binary @large.csv -H 'Expect: 100-continue' \
    -H 'Prefer: respond-async' >said
  eventually job_has_all_rows "$(member 'it["id"]' <said)"
  ask port.pem /openapi.json | member 'it["openapi"]' >said
  ask port.pem /metrics >said
  read -r _ version _ schema _ commit < <(settled --version | tr -d ,)
  said "settled_build_info{commit=\"$commit\",schema=\"$schema\",version=\"$version\"} 1" "settled_certificate_expiry"
  [[ $(sql "select max(number) from schema_migrations" "$(member 'it["database_url"]' <settled-dev/endpoint.json)") == "$schema" ]]
  stop_settled
  wait "$reader" # the stream has ended in order
}

test_a_client_without_good_tls_is_told_or_refused() {
  start_with_tls
  ends_with 0 curl -sS "${url/https/http}/health"
  said "write https://"
  ends_with 1 openssl s_client -connect "${url#https://}" -tls1_1 -cipher DEFAULT@SECLEVEL=0 </dev/null
  ends_with 0 openssl s_client -connect "${url#https://}" -tls1_2 </dev/null
  ends_with 78 settlectl --data-dir elsewhere --url "$url" --api-key "$key" account list
  said "not trusted" "--ca-file"
  ends_with 0 settlectl --data-dir elsewhere --url "$url" --api-key "$key" --ca-file port.pem account list

  # The key of the data folder goes to no server with another certificate.
  make_certificate other
  cp other.pem settled-dev/port.pem
  ends_with 69 settlectl account list
  stop_settled
}

test_a_renewed_certificate_is_taken_without_a_restart_and_half_of_one_is_not() {
  start_with_tls
  cp port.pem old.pem
  make_certificate new 10
  cp new.pem port.pem
  eventually health_says old.pem "does not fit the certificate"
  ends_with 0 settlectl server ready

  cp new.key port.key
  eventually health_says new.pem "Put a renewed one"
  ends_with 60 ask old.pem /health
  ends_with 0 settlectl doctor
  said "warning  certificates"
  stop_settled
}

test_with_a_client_ca_only_its_clients_get_in() {
  make_certificate ca
  make_certificate client 90 -CA ca.pem -CAkey ca.key
  make_certificate stranger
  SETTLED_SERVER_TLS_CLIENT_CA=ca.pem start_with_tls
  ends_with 0 ask port.pem /health --cert client.pem --key client.key
  ends_with 0 settlectl --client-cert client.pem --client-key client.key server ready
  ends_with 1 settlectl --client-cert stranger.pem --client-key stranger.key server ready
  ends_with 69 settlectl account list
  said "--client-cert"
  stop_settled
}
