# shellcheck shell=bash disable=SC2154
# The gRPC port, with Debian's Python client.
grpc_address() { member 'it["grpc"]' <"${1:-settled-dev}/endpoint.json"; }

test_a_client_executes_follows_reads_balances_and_reconciles_as_over_rest() {
  make_stubs
  JWT_SECRET_KEY=$(openssl rand -hex 32)
  export JWT_SECRET_KEY SETTLED_JWT_ENABLED=true
  start_development
  ends_with 0 settlectl demo
  blocks_of reference/api.md '```python' | sed "s/127.0.0.1:50056/$(grpc_address)/" >example.py
  ends_with 0 python3 example.py
  said COMPLETED
  grpc_client Calls
  grpc_client Stopping
  wait "$server"
}

test_with_tls_it_has_the_certificate_and_the_client_ca_of_the_port_also_when_renewed() {
  make_stubs
  make_certificate port
  make_certificate new
  make_certificate ca
  make_certificate client 90 -CA ca.pem -CAkey ca.key
  export SETTLED_SERVER_TLS_CERTIFICATE=port.pem SETTLED_SERVER_TLS_KEY=port.key SETTLED_SERVER_TLS_CLIENT_CA=ca.pem
  start_development
  grpc_client Tls
  stop_settled
}

test_with_tls_and_no_client_ca_it_asks_for_no_certificate() {
  make_stubs
  make_certificate port
  SETTLED_SERVER_TLS_CERTIFICATE=port.pem SETTLED_SERVER_TLS_KEY=port.key start_development
  grpc_client TlsForAll
  stop_settled
}

test_without_tls_it_is_for_this_machine_and_a_port_that_is_taken_stops_nothing() {
  SETTLED_SERVER_HTTP_HOST=0.0.0.0 start_development
  local address
  address=$(grpc_address)
  [[ $address == 127.0.0.1:* ]]
  start_settled second --data-dir second --http-port 0 --grpc-port "${address#*:}"
  [[ $(grpc_address second) == None ]]
  curl -sS -H "X-API-Key: $(<second/api_key)" "$url/api/v1/health/detailed" >said
  said '"ready":true' "is taken by pid ${children[0]}"
  stop_settled
}

test_with_the_variables_of_the_image_grpc_listens_where_rest_does() {
  local variable
  while read -r variable; do export "${variable?}"; done < <(grep -o 'SETTLED_SERVER_[A-Z_]*=[^ ]*' "$SETTLED_SOURCE/Dockerfile")
  start_development
  python3 -c 'import grpc, sys; grpc.channel_ready_future(grpc.insecure_channel("127.0.0.2:" + sys.argv[1])).result(60)' \
    "$(member 'it["grpc"].split(":")[1]' <settled-dev/endpoint.json)"
}
