# shellcheck shell=bash
# A PostgreSQL that hangs, or that is a replica.
# shellcheck source=tests/install/cluster_fixture.sh
source "$SETTLED_SOURCE/tests/install/cluster_fixture.sh"

signal_primary() {
  local postmaster
  postmaster=$(head -1 pg/data/postmaster.pid)
  kill "-$1" "$postmaster"
  xargs kill "-$1" <"/proc/$postmaster/task/$postmaster/children" || true # one may just have ended
}

start_with_replica() {
  start_postgres
  books=$(new_database books)
  start_replica
  sql "alter system set synchronous_standby_names = '*'"
  sql 'select pg_reload_conf()' >said
  DATABASE_URL=${books%/*},127.0.0.1:$replica_port/books start_development
  open_accounts
  pay before
}

test_a_primary_that_hangs_is_reported_and_left_for_its_promoted_standby() {
  start_with_replica
  # The old primary ends first: a commit there would wait for its standby for ever.
  trap 'signal_primary CONT; as_postgres pg_ctl -D pg/data -m immediate stop >>postgres.log; clean_up' EXIT
  signal_primary STOP
  eventually metric 'settled_database_up 0'
  is_a_concern database
  as_postgres pg_ctl -D "$PWD/pg/replica" promote >>postgres.log
  eventually order after
  eventually paid_once_each 2 settled-dev/sandbox
  ends_with 0 settlectl verify --database-url "$replica"
}

test_a_commit_that_hangs_is_cut_off_and_its_order_is_paid_once() {
  start_development
  open_accounts
  # The server's own time limit does not cover a commit.
  sql "create sequence commits;
       create function hang() returns trigger language plpgsql as
         'begin if nextval(''commits'') = 1 then perform pg_sleep(600); end if; return null; end';
       create constraint trigger hang after insert on settlement_keys initially deferred for each row execute function hang()" "$(database)"
  eventually order once
  grep -q statement_hangs settled.log
  eventually paid_once_each 1 settled-dev/sandbox
}

test_a_frozen_session_of_the_ledger_is_a_concern() {
  start_development
  open_accounts
  frozen=$(sql "select distinct pid from pg_locks where locktype = 'advisory' and granted and mode = 'ExclusiveLock'" "$(database)")
  trap 'xargs kill -CONT <<<"$frozen"; clean_up' EXIT
  xargs kill -STOP <<<"$frozen"
  order held || true
  eventually is_a_concern database
}

test_a_backup_and_verify_read_a_replica_only_when_told() {
  start_with_replica
  books=$replica eventually counts 1 "settlement_transactions where status = 'COMPLETED'"
  ends_with 69 settlectl server backup books.dump --database-url "$replica"
  ends_with 0 settlectl server backup books.dump --replica --database-url "$replica"
  ends_with 0 settlectl verify --replica --database-url "$replica"
  settlectl server restore books.dump --json --database-url "$(new_database trial)" >report.json
  holds 'it["recorded"] == 1'
}

test_each_list_that_waits_for_a_locked_table_gets_the_same_answer() {
  start_development
  local list locker
  psql "$(database)" -c 'set statement_timeout = 0' -c 'lock table settlement_transactions, webhooks, bulk_jobs, bank_files,
    bank_statements_raw, reconciliation_matches, reconciliation_reports, incidents; select pg_sleep(600)' >locker.log 2>&1 &
  is_locked() { locker=$(sql "select pid from pg_stat_activity where wait_event = 'PgSleep'" "$(database)") && [[ $locker ]]; }
  is_locked || eventually is_locked
  for list in settlements payouts dead-letters webhooks bulk bank-files bank-statements matches reconciliations incidents; do
    curl -s -H "Authorization: Bearer $(<settled-dev/api_key)" "${url:?}/api/v1/$list" >said
    said search_too_long
  done
  sql "select pg_terminate_backend($locker)" "$(database)" >said
}
