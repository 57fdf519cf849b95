# shellcheck shell=bash disable=SC2154
# What a cluster refuses, and what it says then.
# shellcheck source=tests/install/cluster_fixture.sh
source "$SETTLED_SOURCE/tests/install/cluster_fixture.sh"

test_the_port_refuses_what_is_no_node_of_ours_and_works_with_the_next_version() {
  prepare_cluster
  start_node a
  make_certificate foreign
  local -x SETTLED_CLUSTER_CERTIFICATE=foreign.pem SETTLED_CLUSTER_KEY=foreign.key
  SETTLED_CLUSTER_ADDRESS=127.0.0.1:$(free_port) ends_with 78 settled --config node.toml --http-port 0
  said "other nodes would refuse cluster.certificate"
  # This node trusts its own authority too, so only the others can refuse it.
  cat foreign.pem ca.pem >both.pem
  SETTLED_CLUSTER_CA_FILE=both.pem launch_node b
  unset SETTLED_CLUSTER_CERTIFICATE SETTLED_CLUSTER_KEY
  use a
  eventually cluster_says "b: the other nodes refuse to connect to it" "unknown ca"
  answers_with 503 b health/node
  python3 -B "$SETTLED_SOURCE/tests/install/cluster_peer.py" "${port_of[a]}" "$(sql "select id from installation" "$books")"
  owns a
  stop_node a
}

test_a_node_with_other_settings_for_money_takes_over_only_with_a_higher_revision() {
  prepare_cluster
  start_node a
  export SETTLED_LIMITS_OPERATOR_SHARE_PERCENT=99 SETTLED_CLUSTER_WAIT_S=5 CORS_ALLOWED_ORIGINS=https://shop.example
  start_node b
  use b
  eventually cluster_says "b: its settings for money differ: limits.operator_share_percent" "settings_revision to 1"
  stop_node a
  post_order 503 b refused -i -H "Origin: https://shop.example"
  said "Access-Control-Allow-Origin: https://shop.example" '"code":"no_owner"' "Nothing was recorded"
  answers_with 503 b health/ready
  answers_with 200 b health/live
  shows settlements 'it["code"] == "no_owner"'
  cluster_says "b reaches no owner"
  SETTLED_CLUSTER_SETTINGS_REVISION=1 start_node a
  owns a
  eventually settlectl server cluster
}

test_an_older_database_is_in_quarantine_on_all_nodes_also_if_only_a_standby_has_seen_more() {
  start_two_nodes
  open_accounts
  ends_with 0 settlectl client set careless --participant house --role viewer
  api POST keys '{"client":"careless"}' >key.json
  pg_dump "$books" >backup.sql
  ends_with 0 settlectl key revoke "$(member 'it["id"]' <key.json)"
  eventually grep -q " $(sql "select last_seq from ledger_writers" "$books") " b/high_water
  eventually grep -q revoked b/records_seen
  stop_node b
  stop_node a
  sql "drop database books with (force)"
  psql -q "$(new_database books)" <backup.sql >/dev/null
  start_node new_disk
  start_node b
  eventually answers_with 401 new_disk jobs -H "X-API-Key: $(member 'it["key"]' <key.json)"
  stop_node b
  eventually owns new_disk
  answers_with 503 new_disk health/ready
  said "this node has seen event"
  post_order 202 new_disk waits
  paid_once_each 0 bank
  start_node a --lift-quarantine "$(sql "select quarantine_number from installation" "$books")"
  eventually answers_with 200 new_disk health/ready
  use new_disk
  eventually shows concerns "'restore_hold' in [one['kind'] for one in it['data']]"
  sign_off_the_recovery
  eventually paid_once_each 1 bank
}

test_a_standby_repeats_the_end_of_a_webhook_after_a_restore() {
  start_two_nodes
  local name
  declare -A hook
  for name in removed moved kept; do
    hook[$name]=$(api POST webhooks '{"url":"https://shop.invalid/events","types":["netting.changed"]}' | member 'it["id"]')
  done
  pg_dump "$books" >backup.sql
  api DELETE "webhooks/${hook[removed]}"
  eventually grep -q "${hook[removed]}" b/webhooks_ended
  api PATCH "webhooks/${hook[moved]}" '{"url":"https://new.invalid/events"}' >said
  eventually grep -q "${hook[moved]}" b/webhooks_ended
  stop_node b
  stop_node a
  sql "drop database books with (force)"
  psql -q "$(new_database books)" <backup.sql >/dev/null
  start_node b
  use b
  eventually shows webhooks "{one['id']: one['state'] for one in it['data']} == {'${hook[moved]}': 'disabled', '${hook[kept]}': 'enabled'}"
}

name_standby() {
  sql "alter system set synchronous_standby_names = '$1'"
  sql "select pg_reload_conf()" >/dev/null
}

test_production_refuses_asynchronous_replication_unless_the_loss_is_accepted() {
  prepare_cluster
  SETTLED_CLUSTER_ADDRESS=0.0.0.0:1 ends_with 78 settled
  said "Write a host and a port" "Set database.url" "mutual TLS" "each node would have another bank"
  export SETTLED_STORAGE_ACCEPT_PLAIN_COPIES=true
  SETTLED_CLUSTER_ADDRESS=127.0.0.1:$(free_port) ends_with 78 settled --config node.toml --http-port 0 --environment production
  said "no synchronous standby" accept_loss
  SETTLED_CLUSTER_REPLICATION=accept_loss launch_node a --environment production
  eventually answers_with 200 a health/node
}

test_no_order_is_acknowledged_or_sent_that_the_synchronous_standby_lacks() {
  prepare_cluster
  start_replica
  name_standby '*'
  SETTLED_CLUSTER_REPLICATION=synchronous start_node a
  use a
  open_accounts
  name_standby absent
  eventually counts 1 "pg_stat_replication where sync_state = 'async'"
  post_order 503 a unreplicated &
  local waiting=$!
  # PostgreSQL reports success when the wait is cancelled, and when the last standby is taken away.
  # shellcheck disable=SC2317 # called by eventually
  cancel_waits() {
    sql "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'"
    grep -q "wait for the synchronous standby was cancelled" a.log
  }
  eventually cancel_waits
  name_standby ''
  wait $waiting
  paid_once_each 0 bank
  name_standby '*'
  eventually post_order 202 a unreplicated
  eventually paid_once_each 1 bank
}

test_a_clock_that_is_a_minute_ahead_is_named_and_ids_keep_their_order() {
  prepare_cluster
  printf '#!/bin/sh\nLD_PRELOAD=%s FAKETIME=+60 DONT_FAKE_MONOTONIC=1 ASAN_OPTIONS=verify_asan_link_order=0 exec settled "$@"\n' \
    /usr/lib/*/faketime/libfaketimeMT.so.1 >ahead
  chmod +x ahead
  program=./ahead start_node a
  start_node b
  use b
  eventually cluster_says "a: its clock is 60 s away"
  open_accounts
  pay first
  eventually settlectl server cluster handover
  pay second
  shows settlements '[one["obligation_id"] for one in it["data"]] == ["second", "first"]'
  ends_with 0 settlectl verify
}

test_an_intermediate_authority_admits_its_own_nodes_and_no_others() {
  prepare_cluster
  make_certificate root
  make_certificate ca 90 -CA root.pem -CAkey root.key
  make_certificate node 90 -CA root.pem -CAkey root.key
  SETTLED_CLUSTER_ADDRESS=127.0.0.1:1 ends_with 78 settled --config node.toml config check
  said 'other nodes would refuse cluster.certificate'
  make_certificate node 90 -CA ca.pem -CAkey ca.key
  start_node a
  start_node b
  has_figure b 'settled_cluster_reaches_owner 1'
}

test_a_standby_keeps_the_anchor_of_the_seals() {
  # shellcheck source=tests/install/history_fixture.sh
  source "$SETTLED_SOURCE/tests/install/history_fixture.sh"
  start_two_nodes
  open_accounts
  eventually grep -q ^seal b/last_seal
  remove_seals
  stop_node a
  eventually owns b
  forgery_is_noticed
}
