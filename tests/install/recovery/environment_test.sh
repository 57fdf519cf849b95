# shellcheck shell=bash disable=SC2154
# Where a ledger starts, and what production refuses. tests/runtime/fit_database_test.cpp has the rules.

production=(--environment production --http-port 0)
keys_for_production() {
  API_KEY=$(openssl rand -hex 32) SECRET_KEY=$(openssl rand -hex 32)
  export API_KEY SECRET_KEY SETTLED_API_KEY=$API_KEY
}
take_the_risks() { export SETTLED_CLUSTER_REPLICATION=accept_loss SETTLED_STORAGE_ACCEPT_PLAIN_COPIES=true; }

test_a_ledger_of_production_starts_nowhere_else_but_a_rehearsal_of_it_does() {
  keys_for_production
  take_the_risks
  start_development --environment production
  ends_with 0 settlectl server backup books.dump
  stop_settled
  ends_with 78 env -u API_KEY -u SECRET_KEY settled --http-port 0
  said "has run in production" "Nothing was changed"
  [[ ! -e settled-dev/sandbox && ! -e settled-dev/api_key ]]
  ends_with 78 settled --environment staging --http-port 0

  ends_with 0 settlectl --data-dir copy server restore books.dump --rehearsal
  start_settled copy --data-dir copy --environment staging --http-port 0
  ends_with 1 settlectl --data-dir copy status
  said "This ledger is a rehearsal"
  start_development --environment production
  counts 1 environments
}

test_a_ledger_of_development_never_starts_in_production() {
  start_development
  stop_settled
  keys_for_production
  take_the_risks
  ends_with 78 settled "${production[@]}"
  said "was made in development"
}

test_one_refusal_names_all_causes_and_nothing_is_migrated() {
  start_postgres
  sql 'alter system set fsync = off'
  sql 'select pg_reload_conf()' >said
  keys_for_production
  DATABASE_URL=$(new_database books)
  export DATABASE_URL SETTLED_SERVER_HTTP_HOST=0.0.0.0
  local causes=("without TLS" "backup-key make" "fsync off" "the ledger has one copy")
  ends_with 78 settled "${production[@]}"
  said "${causes[@]}"
  ends_with 78 settled --environment production config check
  said "${causes[@]}"
  unset SETTLED_SERVER_HTTP_HOST
  SETTLED_STORAGE_ACCEPT_PLAIN_COPIES=true ends_with 78 settled "${production[@]}"
  said "${causes[@]:2}"
  [[ $(sql "select count(*) from pg_tables where schemaname = 'public'" "$DATABASE_URL") == 0 ]]

  take_the_risks
  SETTLED_DATABASE_ACCEPT_NO_SYNC=true start_settled new --data-dir new "${production[@]}"
}

test_a_rehearsal_calls_no_bank_and_no_receiver_and_leaves_the_archive_alone() {
  mkdir archive
  export SETTLED_ARCHIVE_FOLDER=$PWD/archive SETTLED_HISTORY_SEAL_EVERY_S=1 SETTLED_JOBS_CHECK_INVARIANTS_EVERY_S=1
  export SETTLED_SANDBOX_ENABLED=false
  local port seals
  port=$(free_port)
  python3 -IS -m http.server --bind 127.0.0.1 "$port" >>receiver.log 2>&1 &
  children+=("$!")
  run_bank dakar
  start_development
  open_accounts
  add_bank dakar dakar
  ends_with 0 settlectl webhook add "http://127.0.0.1:$port/events"
  pay REAL
  eventually grep -q POST receiver.log
  eventually compgen -G 'archive/*'
  ends_with 0 settlectl server backup books.dump
  stop_settled

  mv settled-dev real
  mkdir settled-dev
  cp real/{api_key,secret_key} settled-dev
  cp -a archive archive-before
  cp receiver.log calls-before
  ends_with 0 settlectl server restore books.dump --rehearsal --nothing-lost
  start_development
  seals=$(sql 'select count(sealed_at) from seals' "$(database)")
  order PRACTICE >said || true
  api POST "webhooks/$(api GET webhooks | member 'it["data"][0]["id"]')/test" >said
  said illegal_transition rehearsal
  settlectl account fund 5 XOF --bank ABIDCIAB --kind vostro --reference IN-3 >said
  eventually counts 1 "(select from seals having count(sealed_at) > $seals) sealed_again"
  stop_settled
  paid_once_each 1 dakar
  cmp calls-before receiver.log
  diff -r archive-before archive
}
