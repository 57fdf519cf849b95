# shellcheck shell=bash disable=SC2154
# The manual's recovery with Barman. Barman and PostgreSQL run as one user, so a stand-in for sudo only drops its options.

as_database_user() {
  as_postgres env HOME="$PWD/pg" PATH="$PWD/pg/bin:$PATH" PGHOST="$PWD/pg" PGPORT="$pg_port" PGUSER=admin PGDATABASE=postgres "$@"
}

run_block() { # the page, the name of a block, a script for sed
  blocks_of "operate/$1.md" "\`\`\`sh $2" | sed "s|/var/lib/barman/recovered|$PWD/pg/data|; ${3:-}" >steps
  [[ -s steps ]]
  as_database_user bash -e steps >>barman.log 2>&1
}

before_clean_up() { as_database_user barman receive-wal --stop ledger >/dev/null 2>&1; }
is_promoted() { [[ $(sql "select pg_is_in_recovery()") == f ]]; }
barman_has_all() { [[ $(sql "select write_lsn = pg_current_wal_flush_lsn() from pg_stat_replication") == t ]]; }

start_with_barman() {
  start_postgres
  export DATABASE_URL
  DATABASE_URL=$(new_database books)
  as_postgres mkdir pg/bin pg/barman
  # shellcheck disable=SC2016 # for the stand-in
  printf '#!/bin/sh\nshift 2\nexec "$@"\n' | install /dev/stdin pg/bin/sudo
  {
    printf '[barman]\nbarman_user = %s\nbarman_home = %s\nlog_file = %s\n' "$(as_postgres id -un)" "$PWD/pg/barman" "$PWD/pg/barman.log"
    blocks_of operate/backup.md '```ini barman' | sed "s|db.example|127.0.0.1 port=$pg_port password=PASSWORD|"
  } >pg/.barman.conf
  run_block backup barman-role
  run_block backup barman-start
  start_development
  open_accounts
}

# The database and the data folder's knowledge of it are lost. The sandbox's bank keeps its log.
lose_and_recover() { # a script for sed
  stop_settled
  eventually barman_has_all
  as_postgres pg_ctl -D pg/data -m immediate stop >>postgres.log
  rm -r pg/data settled-dev/{high_water,records_seen}
  run_block recovery point-in-time "$1"
  as_database_user pg_ctl -D "$PWD/pg/data" start >>postgres.log
  eventually is_promoted
}

test_a_recovery_to_a_point_in_time_starts_in_quarantine_without_a_mark_or_the_old_data_folder() {
  start_with_barman
  pay KEPT
  local moment
  moment=$(sql "select now()")
  pay LOST
  lose_and_recover "s|TIME|$moment|"
  start_development
  [[ $(obligations) == KEPT ]]
  ends_with 1 settlectl verify
  said "quarantine" "executed unrecorded"
  ends_with 65 settlectl server nothing-lost
  said "does not undo that"

  # The lost order is sent again with its old key, and the bank does not pay it again.
  pay LOST
  [[ $(grep -c '"effect":true' settled-dev/sandbox/bank.jsonl) == 2 ]]
  ends_with 2 settlectl verify
  stop_settled
}

test_a_recovery_of_the_whole_log_has_the_newest_order_and_needs_only_the_operators_word() {
  start_with_barman
  pay NEWEST
  lose_and_recover "s|--target-time 'TIME' --target-action promote||"
  blocks_of operate/standby.md '```sh nothing-lost' | sed 's/^sudo //' >steps
  ends_with 0 bash -e steps
  start_development
  [[ $(obligations) == NEWEST ]]
  eventually settlectl server ready
  stop_settled
}
