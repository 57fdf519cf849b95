# shellcheck shell=bash disable=SC2154
# What the nodes of a cluster do for clients. The drill has partitions, and patroni_test.sh a failover.
# shellcheck source=tests/install/cluster_fixture.sh
source "$SETTLED_SOURCE/tests/install/cluster_fixture.sh"

test_a_standby_takes_rest_grpc_uploads_and_streams() {
  make_stubs
  JWT_SECRET_KEY=$(openssl rand -hex 32)
  export JWT_SECRET_KEY SETTLED_JWT_ENABLED=true
  start_two_nodes
  curl -sN "$url/api/v1/events" -H "X-API-Key: $(<api_key)" >events &
  children+=("$!")
  ends_with 0 settlectl demo
  eventually grep -q 'event: settlement.completed' events
  kill "${children[-1]}"
  grpc_client Calls
  head -c 3000000 /dev/zero >large
  eventually answers_with 401 b bulk --data-binary @large
  answers_with 422 b bank-statements --data-binary @large -H "X-API-Key: $(<api_key)"
  owns a
  stop_node b
  stop_node a
}

test_a_hand_over_and_sigterm_fail_no_request() {
  start_two_nodes
  open_accounts
  ends_with 65 settlectl server cluster handover --to nobody
  said "nobody is no standby"
  keep_ordering a
  keep_ordering b
  ends_with 0 settlectl server cluster handover
  said "a has handed the ledger over to b"
  eventually settlectl server cluster handover --to a
  no_order_has_failed
  counts 2 "events where kind = 'cluster.handover'"
  keep_ordering b
  stop_node a
  no_order_has_failed
  owns b
  ends_with 1 settlectl server cluster

  start_node a
  fault bank '{"kind":"pending","count":1,"ms":600000}'
  post_order 202 b patient -H 'Prefer: wait=60' &
  local patient=$!
  eventually counts 1 "settlement_transactions where idem_key = 'patient'"
  stop_node b
  wait $patient
}

test_a_frozen_owner_is_deposed_and_a_lost_request_is_safe_with_its_key() {
  start_two_nodes
  open_accounts
  kill -STOP "${pid_of[a]}"
  post_order 503 b lost || true
  cp said answer
  eventually owns b || true
  kill -CONT "${pid_of[a]}"
  mv answer said
  said '"code":"owner_lost"' "outcome is unknown" "with the same key"
  eventually grep -q ' standby ' a.log
  owns b
  post_order 202 a lost
  eventually paid_once_each 1 bank
  kill -9 "${pid_of[b]}"
  eventually post_order 202 a lost
  counts 1 settlement_transactions
  stop_node a
}

test_a_list_and_a_freeze_that_a_standby_took_hold_on_each_node_and_after_a_takeover() {
  start_two_nodes
  open_accounts
  printf 'name\nDAKRSNDA\n' >list.csv
  ends_with 0 settlectl compliance load own list.csv
  post_order 202 a first
  said '"compliance"'
  stop_node a
  eventually owns b
  post_order 202 b second
  said '"compliance"'
  start_node a
  use a
  ends_with 0 settlectl compliance freeze "$(sql "select type_id('acc', id) from accounts where kind = 'vostro'" "$books")" --reason order
  kill -9 "${pid_of[b]}"
  eventually owns a
  post_order 409 a third
  said account_unavailable
}

test_sessions_holds_and_open_breakers_survive_a_takeover() {
  start_two_nodes
  open_accounts
  answers_with 200 b session -c cookies --json "{\"key\":\"$(<api_key)\"}"
  answers_with 200 b accounts -b cookies
  ends_with 0 settlectl bank hold mtn_momo --reason maintenance
  fault bank '{"kind":"error","rate":1,"status":500}'
  local n
  for n in {1..8}; do post_order 202 b "order-$n"; done
  eventually counts 1 "cluster_lease where open_breakers ? 'sandbox'"
  kill -STOP "${pid_of[b]}"
  kill -9 "${pid_of[a]}"
  # The registry is written later than the lease, so an owner can die between the two.
  sql "update bank_connectors_registry set circuit_breaker_state = 'CLOSED'" "$books"
  kill -CONT "${pid_of[b]}"
  heal bank
  eventually owns b
  eventually grep -q 'breaker connector=sandbox state=HALF_OPEN' b.log
  shows connectors/mtn_momo 'it["state"] == "held"'
  answers_with 200 b jobs -b cookies
  answers_with 204 b session -b cookies -X DELETE -H "Origin: $url"
  eventually counts 0 browser_sessions
  answers_with 401 b accounts -b cookies
}

test_a_node_reads_by_itself_and_a_revoked_key_ends_there_within_a_second() {
  start_two_nodes
  ends_with 0 settlectl client set reader --participant house --role viewer
  api POST keys '{"client":"reader"}' >key.json
  local key
  key="X-API-Key: $(member 'it["key"]' <key.json)"
  answers_with 200 b settlements -H "$key"
  # shellcheck disable=SC2317 # called by eventually
  reads_alone() { answers_with 200 b settlements -H "$key" && has_figure b 'settled_http.*/api/v1/settlements".*200'; }
  eventually reads_alone
  ends_with 0 settlectl key revoke "$(member 'it["id"]' <key.json)"
  sleep 1 # the promise itself, which holds on a slow machine too
  answers_with 401 b settlements -H "$key"
}

test_lists_come_from_the_replica_until_it_falls_behind() {
  prepare_cluster
  start_node a
  start_replica
  SETTLED_CLUSTER_REPLICA_URL=$replica start_node b
  use b
  # shellcheck disable=SC2317 # called by eventually
  reads_replica() { api GET settlements >/dev/null && books=$replica counts 1 "pg_stat_activity where query = 'COMMIT'"; }
  eventually reads_replica
  sql "select pg_wal_replay_pause()" "${admin_url/$pg_port/$replica_port}" >/dev/null
  open_accounts
  post_order 202 b new
  eventually shows settlements 'len(it["data"]) == 1'
  shows cluster 'it["nodes"][1]["lag_events"] > 0 and it["replicas"][0]["lag_bytes"] > 0'
}

test_a_rolling_upgrade_fails_no_request_and_only_the_owner_migrates() {
  start_two_nodes
  open_accounts
  keep_ordering b
  program=settled-next start_node c
  keep_ordering c
  eventually shows cluster 'it["nodes"][2]["can_take_over"]'
  stop_node a
  eventually owns b
  counts 0 "schema_migrations where number = 9000"
  program=settled-next start_node a
  ends_with 0 settlectl server cluster handover --to c
  counts 1 "schema_migrations where number = 9000"
  eventually cluster_says "b: the database has schema 9000" "Upgrade the node"
  shows settlements 'len(it["data"]) > 0'
  no_order_has_failed
}
