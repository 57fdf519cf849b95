# shellcheck shell=bash disable=SC2154
init() { settled init --config etc/settled.toml --person awa --person 'kofi=Kofi Mensah' --host 127.0.0.1 --http-port "${port:=$(free_port)}" --replication accept_loss "$@"; }
nothing_is_left() { [[ ! -e etc && ! -e awa.key && ! -e kofi.key && ! -e backup-key.asc ]]; }
all_files() { find etc ./*.key -type f -exec sha256sum {} + | sort; }

test_staging_with_a_private_database_starts_and_a_second_init_overwrites_nothing() {
  ends_with 0 init --environment staging --log-format json
  all_files >before
  ends_with 73 init
  said "exists already" "No file was made or changed"
  ends_with 73 settled init --config other/settled.toml --data-dir etc/data --person ama --person yao
  said "is not empty"
  all_files | diff before -
  [[ ! -e other ]]

  export SETTLED_CONFIG=$PWD/etc/settled.toml
  ends_with 1 settlectl doctor
  said "failure  server"
  SETTLED_LOG_TO=stdout settled >out.log 2>err.log &
  children+=("$!")
  eventually grep -q '"event":"ready"' out.log
  python3 -c 'import json; [json.loads(line) for line in open("out.log")]'
  [[ ! -s err.log ]]
  ends_with 0 settlectl --api-key @kofi.key client list
  said "Kofi Mensah"
  ends_with 1 settlectl doctor
  said "ok       database" "ok       certificates" "failure  connectors" "settlectl connector add" "There is no nostro"
}

test_production_starts_only_after_a_copy_of_the_secret_half_has_opened_a_test_file() {
  export SETTLED_CONFIG=$PWD/etc/settled.toml
  ends_with 0 init
  said "backup-key.asc" "off this machine" "backup-key confirm"
  [[ $(stat -c %a backup-key.asc) == 600 ]]
  ends_with 78 settled
  said "backup-key confirm"
  ends_with 78 settlectl server backup books.dump

  mkdir usb elsewhere
  cp backup-key.asc usb
  ends_with 65 settlectl server backup-key confirm usb/backup-key.asc
  said "delete it here"
  rm backup-key.asc
  ends_with 65 settlectl server backup-key confirm <(head -c 300 usb/backup-key.asc)
  (cd elsewhere && SETTLED_CONFIG='' ends_with 0 settlectl server backup-key make other.asc)
  ends_with 65 settlectl server backup-key confirm elsewhere/other.asc
  said "but the new key is"
  ends_with 78 settled

  ends_with 0 settlectl server backup-key confirm - <usb/backup-key.asc
  said "Keep the copy off this machine"
  ends_with 1 grep -r 'PGP PRIVATE' etc
  start_settled etc/data
  ends_with 0 settlectl server backup books.dump
  said "It is encrypted"
}

test_wrong_wishes_leave_nothing_behind() {
  ends_with 64 settled init --config etc/settled.toml --person awa
  said "two different people"
  ends_with 64 settled init --config etc/settled.toml --person awa --person approver
  ends_with 64 settled init --config etc/settled.toml --person awa --person kofi
  said "--standby HOST" "--replication provider" "--replication accept_loss"
  ends_with 78 init --daily-max XOF=much
  said "XOF=5000000"
  make_certificate one
  make_certificate other
  ends_with 78 init --tls-certificate one.pem --tls-key other.key
  said "does not fit the certificate"
  nothing_is_left

  echo mine >kofi.key
  ends_with 73 init
  [[ $(<kofi.key) == mine && ! -e etc && ! -e awa.key ]]
}

test_a_port_in_use_is_named_with_its_process() {
  start_development
  port=${url##*:} ends_with 69 init
  said "is taken by pid $server"
  nothing_is_left
}

test_a_database_that_does_not_fit_is_refused_and_stays_as_it_is() {
  start_postgres
  local books
  books=$(new_database books)
  ends_with 69 init --database-url "${books/open-sesame/wrong-word}"
  said "password authentication failed"
  [[ $(<said) != *wrong-word* ]]
  sql "create database latin owner settled encoding 'LATIN1' template template0"
  ends_with 78 init --database-url "${books%/*}/latin"
  said "needs UTF8"
  nothing_is_left

  ends_with 0 init --database-url "$books"
  confirm_backup_key --config etc/settled.toml
  ends_with 73 settled init --config other/settled.toml --keys-to other --person ama --person yao --http-port 0 --replication provider --database-url "$books"
  said "already has a ledger"
  [[ ! -e other ]]

  sql "insert into schema_migrations(number, name) values (9999, 'of a later version')" "$books"
  ends_with 69 settled --config etc/settled.toml
  said "schema 9999" "start a newer settled"
  ends_with 1 settlectl --config etc/settled.toml doctor
  said "Install a newer settled"
}

test_the_data_folder_of_another_user_is_not_touched() {
  # Only root can give a folder away. For others, a folder of root's will do.
  local folder=/usr/share owner=root
  if ((EUID == 0)); then
    folder=theirs owner=nobody
    mkdir theirs
    touch theirs/settled.lock
    chown -R nobody theirs
  fi
  ls -A "$folder" >before
  ends_with 73 settled --data-dir "$folder" --http-port 0
  said "belongs to the user $owner" "sudo -u $owner"
  ends_with 77 settlectl --data-dir "$folder" server backup books.dump
  diff before <(ls -A "$folder")
}
