# shellcheck shell=bash disable=SC2154
# A production database that is lost, or replaced by another one.
# shellcheck source=tests/install/cluster_fixture.sh
source "$SETTLED_SOURCE/tests/install/cluster_fixture.sh"

init_production() { # more options
  export SETTLED_CONFIG=$PWD/etc/settled.toml
  ends_with 0 settled init --person awa --person kofi --host 127.0.0.1 --http-port 0 --replication accept_loss "$@"
  confirm_backup_key
}
tables_in() { sql "select count(*) from pg_tables where schemaname = 'public'" "$1"; }
is_accepted() { settlectl --api-key "@$1" client list; } # file with a key
postgres_has_ended() { ! kill -0 "$1"; }

test_a_lost_private_database_is_not_replaced_and_its_restore_keeps_a_key_revoked() {
  init_production
  start_settled etc/data
  ends_with 0 settlectl server backup books.dump
  ends_with 0 settlectl --api-key @awa.key key revoke "$(settlectl --api-key @awa.key key list --json | grep '"kofi"' | member 'it["id"]')"
  ends_with 77 is_accepted kofi.key
  local postgres
  postgres=$(head -n 1 etc/data/postgres/data/postmaster.pid)
  kill -9 "$server"
  eventually postgres_has_ended "$postgres"
  rm -r etc/data/postgres
  cp -a etc/data crashed

  ends_with 78 settled
  said "the database is missing or empty" "settlectl server restore FILE" "To begin a new ledger"
  [[ ! -e etc/data/postgres ]]
  cmp crashed/records_seen etc/data/records_seen

  # The killed server's endpoint.json names a database that is gone.
  cp crashed/endpoint.json etc/data
  ends_with 0 settlectl server restore books.dump --secret-key usb/backup-key.asc
  start_settled etc/data
  ends_with 0 is_accepted awa.key
  ends_with 77 is_accepted kofi.key
}

test_an_empty_database_and_another_ledger_are_refused_until_the_data_folder_is_new() {
  start_postgres
  local empty other
  empty=$(new_database empty) other=$(new_database other)
  start_development --database-url "$other"
  stop_settled
  init_production --database-url "$(new_database books)"
  cp etc/data/high_water seen

  ends_with 78 env -u SETTLED_CONFIG settled --data-dir etc/data --http-port 0
  said "name it with --config"
  [[ ! -e etc/data/postgres ]]
  ends_with 78 settled --database-url "$empty"
  said "the database is missing or empty"
  [[ $(tables_in "$empty") == 0 ]]
  ends_with 78 settled --database-url "${empty%/*}/dropped"
  said "the database is missing or empty"
  ends_with 78 settled --database-url "$other"
  said "the database has the ledger $(sql 'select id from installation' "$other")"
  cmp seen etc/data/high_water

  start_settled new --data-dir new --database-url "$empty"
  [[ $(tables_in "$empty") != 0 ]]
}

test_a_running_node_makes_no_ledger_in_a_database_that_was_emptied() {
  prepare_cluster
  export SETTLED_CLUSTER_REPLICATION=provider SETTLED_STORAGE_ACCEPT_PLAIN_COPIES=true
  local node
  for node in a b; do
    launch_node $node --environment production
    eventually answers_with 200 $node health/node
  done
  answers_with 201 a accounts -H "X-API-Key: $(<api_key)" -H 'Idempotency-Key: first' --json '{"kind":"nostro","bank":"DAKRSNDA","currency":"XOF"}'
  eventually test -s b/high_water
  sql "drop database books with (force)"
  new_database books >said
  eventually grep -q "node_cannot_read.*the database is missing or empty" b.log
  [[ $(tables_in "$books") == 0 ]]
}

test_one_copy_is_refused_until_the_operator_declares_or_accepts_it() {
  ends_with 78 settled init --config etc/settled.toml --person awa --person kofi --replication provider
  said "a private PostgreSQL has no provider"
  start_postgres
  init_production --database-url "$(new_database books)"
  SETTLED_CLUSTER_REPLICATION=by_environment ends_with 78 settled
  said "the ledger has one copy" accept_loss

  local choice
  for choice in "accept_loss:warning  copies" "provider:ok       copies"; do
    export SETTLED_CLUSTER_REPLICATION=${choice%:*}
    start_settled etc/data
    settlectl doctor >said || true
    said "${choice#*:}" "no recent backup"
    [[ $(<said) != *"a lost disk would lose"* ]]
    stop_settled
  done
}
