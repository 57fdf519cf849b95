# shellcheck shell=bash disable=SC2154,SC2016
test_a_backup_comes_back_whole_and_a_new_data_folder_starts_in_quarantine() {
  start_development
  open_accounts
  pay BEFORE
  mkdir backups
  ends_with 0 settlectl server backup backups
  local dump=(backups/settled-*.dump)
  (cd backups && sha256sum --quiet -c ./*.sha256)
  [[ $(stat -c %a "${dump[0]}") == 600 ]]
  pay AFTER
  ends_with 73 settlectl server restore "${dump[0]}"
  said "has tables, and was not touched"
  [[ $(obligations) == "AFTER BEFORE" ]]
  stop_settled

  export SETTLED_DATA_DIR=new
  ends_with 0 settlectl server restore "${dump[0]}"
  said "Settlements: 1."
  start_settled new --data-dir new --http-port 0
  [[ $(obligations) == BEFORE ]]
  ends_with 1 settlectl server ready
  said "quarantine" "does not know how far"
  stop_settled
  start_settled new --data-dir new --http-port 0 --lift-quarantine "$(sed 's/.*--lift-quarantine \([0-9]*\).*/\1/' said)"
  eventually settlectl server ready
  sign_off_the_recovery
  pay LATER
  stop_settled
}

starts_in_quarantine() {
  start_development
  ends_with 1 settlectl server ready
  said --lift-quarantine
}

# The folder `copy` and books.dump have the same age, and lack the order LOST.
lose_the_machine() {
  start_development
  open_accounts
  stop_settled
  ends_with 0 settlectl server backup books.dump
  cp -a settled-dev copy
  start_development
  pay LOST
  stop_settled
  rm -r settled-dev
  mv copy settled-dev
}

test_a_restore_starts_in_quarantine_although_the_data_folder_is_as_old_as_the_backup() {
  lose_the_machine
  rm -r settled-dev/postgres
  ends_with 0 settlectl server restore books.dump
  mv said restored
  starts_in_quarantine
  grep -q 'will start in quarantine' restored
}

test_one_command_sets_the_quarantine_for_a_snapshot_of_the_whole_machine() {
  ends_with 69 settlectl server quarantine
  lose_the_machine
  blocks_of operate/recovery.md '```sh mark' >steps
  ends_with 0 bash -e steps
  said 'is marked' 'will start in quarantine'
  starts_in_quarantine
  lift_the_quarantine
  eventually settlectl server ready
}

test_a_move_that_loses_nothing_needs_no_quarantine() {
  start_development
  open_accounts
  stop_settled
  ends_with 0 settlectl server backup books.dump
  rm -r settled-dev
  ends_with 0 settlectl server restore books.dump --nothing-lost
  said 'will send payments at once'
  start_development
  eventually settlectl server ready
  pay LATER

  # The data folder knows better than the operator.
  stop_settled
  rm -r settled-dev/postgres
  ends_with 0 settlectl server restore books.dump --nothing-lost
  starts_in_quarantine
}

test_a_database_that_cannot_be_marked_is_named() {
  start_postgres
  local books
  books=$(new_database books)
  ends_with 65 settlectl server quarantine --database-url "$books"
  said 'has no ledger'
  start_development --database-url "$books"
  stop_settled
  sql 'revoke update on installation from settled' "$books"
  ends_with 73 settlectl server quarantine --database-url "$books"
  said 'NOT marked' 'permission denied'
}

test_a_backup_that_is_cut_or_finds_no_room_harms_nothing() {
  start_development
  open_accounts
  stop_settled
  ends_with 0 settlectl server backup good.dump
  ends_with 73 settlectl server backup good.dump
  sha256sum --quiet -c good.dump.sha256

  head -c "$(($(stat -c %s good.dump) - 200))" good.dump >cut.dump
  ends_with 65 settlectl --data-dir new server restore cut.dump
  said "is cut, damaged or no backup" "Nothing was restored"
  cp good.dump.sha256 cut.dump.sha256
  ends_with 65 settlectl --data-dir new server restore cut.dump
  said "checksum"
  ends_with 65 settlectl --data-dir new server restore settled.log
  ends_with 0 settlectl --data-dir new server restore good.dump

  # A limit on the size of files stands in for a full disk, which only root could make.
  start_development
  mkdir small
  # A program that counts its lines would write those counts beyond the limit.
  GCOV_PREFIX=/dev/null GCOV_ERROR_FILE=/dev/null ends_with 73 prlimit --fsize=20000 settlectl server backup small/books.dump
  said "no part of it was kept" "MB free"
  [[ -z $(ls -A small) ]]
  stop_settled
}

test_a_backup_of_a_later_version_is_refused_before_anything_is_written() {
  start_postgres
  local books empty
  books=$(new_database books) empty=$(new_database empty)
  start_development --database-url "$books"
  stop_settled
  sql "insert into schema_migrations(number, name) values (9999, 'of a later version')" "$books"
  ends_with 0 settlectl server backup later.dump --database-url "$books"
  ends_with 65 settlectl server restore later.dump --database-url "$empty"
  said "schema 9999" "Install a newer settled"
  [[ $(sql "select count(*) from pg_tables where schemaname = 'public'" "$empty") == 0 ]]
}

test_a_restore_brings_no_identity_back_that_had_ended() {
  start_development
  local name
  for name in stays removed dismissed; do
    ends_with 0 settlectl client set "$name" --participant house --role viewer
    echo "{\"issuer\":\"shared_secret\",\"subject\":\"$name\",\"client\":\"$name\"}" | ends_with 0 settlectl record set identity "$name" -
  done
  ends_with 0 settlectl server backup books.dump
  api DELETE records/identity/removed >said
  api DELETE records/client/dismissed >said
  restore_the_backup
  [[ $(sql "select name from records where kind = 'identity' and value is null order by 1" "$(database)" | xargs) == 'dismissed removed' ]]
}

test_the_commands_of_the_timer_keep_a_week_of_backups() {
  start_development
  mkdir backups
  touch -d '9 days ago' backups/{settled-oldZ.dump,by-hand.dump}
  sed -n 's#@prefix@/bin/##; s#/etc/settled/##; s#/var/lib/settled-##; s/^ExecStart=//p' "$SETTLED_SOURCE/deploy/systemd/settled-backup.service.in" >unit
  ends_with 0 bash -e unit
  [[ $(echo backups/*.dump) == backups/by-hand.dump\ backups/settled-2*Z.dump && ! -e backups/settled-oldZ.dump ]]
}

test_a_database_that_publishes_all_tables_is_migrated_and_restored() {
  start_postgres
  local books
  books=$(new_database books)
  sql 'create publication warehouse for all tables' "${admin_url%/*}/books" 2>said
  DATABASE_URL=$books start_development
  open_accounts
  pay one
  ends_with 0 settlectl server backup books.dump
  ends_with 0 settlectl server restore books.dump --database-url "$(new_database copy)"
  said 'left out'
}

before_clean_up() { [[ ! -d g ]] || gpgconf --homedir "$PWD/g" --kill gpg-agent; }
use_gpg() {
  export GNUPGHOME=$PWD/g
  mkdir -m 700 g
}

test_a_stopped_installation_gets_a_key_whose_backups_open_with_settlectl_and_with_gpg() {
  start_development
  open_accounts
  stop_settled
  ends_with 0 settlectl server backup-key make backup-key.asc
  ends_with 73 settlectl server backup-key make backup-key.asc
  [[ ! -e backup.pub ]]
  confirm_backup_key
  said "encrypt_for = \"$PWD/backup.pub\""
  export SETTLED_STORAGE_ENCRYPT_FOR=$PWD/backup.pub
  ends_with 0 settlectl server backup books.dump

  ends_with 65 settlectl --data-dir new server restore books.dump
  said --secret-key
  head -c "$(($(stat -c %s books.dump) - 10))" books.dump >cut.dump
  ends_with 65 settlectl --data-dir new server restore cut.dump --secret-key usb/backup-key.asc
  said 'is cut or damaged'
  ends_with 0 settlectl --data-dir new server restore books.dump --secret-key - <usb/backup-key.asc
  said 'The books of this copy balance'

  use_gpg
  gpg --quiet --import usb/backup-key.asc
  gpg --quiet --output plain.dump --decrypt books.dump
  ends_with 0 settlectl --data-dir other server restore plain.dump
}

test_an_encrypted_backup_that_finds_no_room_leaves_nothing() {
  start_development
  ends_with 0 settlectl server backup-key make backup-key.asc
  confirm_backup_key
  mkdir small
  trap '' XFSZ
  GCOV_PREFIX=/dev/null GCOV_ERROR_FILE=/dev/null ends_with 73 prlimit --fsize=20000 settlectl server backup small/books.dump --encrypt-for backup.pub
  said "no part of it was kept"
  [[ -z $(ls -A small) ]]
}

test_a_key_that_has_expired_raises_an_alert_and_costs_no_backup() {
  use_gpg
  gpg --batch --passphrase '' --faked-system-time 20240101T000000 --quick-generate-key books future-default default 1y 2>said
  gpg --export --armor books >books.pub
  gpg --batch --export-secret-keys books >books.sec
  export SETTLED_STORAGE_ENCRYPT_FOR=$PWD/books.pub
  start_development
  ends_with 1 settlectl server job run history
  said 'valid only until 2024-12-31' 'backup-key make'
  ends_with 0 settlectl server backup books.dump
  ends_with 0 settlectl --data-dir new server restore books.dump --secret-key books.sec

  ends_with 0 settlectl server backup-key make backup-key.asc
  confirm_backup_key
  said 'former key'
  ends_with 0 settlectl server job run history
}

test_production_makes_a_plain_backup_only_if_the_risk_is_named() {
  export SETTLED_CONFIG=$PWD/etc/settled.toml
  ends_with 0 settled init --person awa --person kofi --host 127.0.0.1 --http-port 0 --replication accept_loss
  sed -i '/^encrypt_for/d' etc/settled.toml
  ends_with 78 settlectl server backup books.dump
  said 'backup-key make' storage.accept_plain_copies
  SETTLED_STORAGE_ACCEPT_PLAIN_COPIES=true ends_with 0 settlectl server backup books.dump
  pg_restore --list books.dump >said
}
