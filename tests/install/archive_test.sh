# shellcheck shell=bash
# Old months leave the database.
# shellcheck source=tests/install/history_fixture.sh
source "$SETTLED_SOURCE/tests/install/history_fixture.sh"

use_folder() {
  mkdir -p archive
  export SETTLED_ARCHIVE_FOLDER=$PWD/archive
}

run_archive_after() { # so many days
  in_books "alter table archives disable trigger append_only; update archives set ends = ends - interval '$1 days';
            update archive_files set due_since = due_since - interval '$1 days'"
  ends_with 0 settlectl server job run archive
}

# A month is not due while its last period is being checked, and the jobs write events at any time.
archives_so_that() { ends_with 0 settlectl server job run archive && books_say "$1"; }

test_payments_of_all_kinds_leave_and_none_can_be_paid_again() {
  live_a_month settlectl demo
  local old all account day
  old=$(id_of "idem_key = 'old-key'")
  ends_with 0 settlectl transfer refund "$(id_of "idem_key = 'second'")"
  eventually all_is_sealed
  all=$(in_books 'select count(*) from settlement_transactions')
  call 200 settlements/summary
  mv said summary
  ends_with 0 settlectl find pecheries
  books_say 'count(*) > 1 from payees'
  use_folder
  restart
  eventually archives_so_that "settlements > 900 and settlements + (select count(*) from settlement_transactions) = $all from archives"
  books_are_right
  call 200 settlements/summary
  cmp said summary
  books_say 'count(*) = 0 from payees where settlement not in (select id from settlement_transactions)'
  blocks_of operate/retention.md '```sh archive' | sed "s#2026-11-#archive/#; s/KEY/$(settlectl evidence key)/; s/OB-4711/OLD-1/" >steps
  ends_with 0 bash -e steps
  said OLD-1

  for path in {settlements,payments}/"$old"{,/timeline} "payouts/out_${old#set_}" \
    "bulk/blk_${old#set_}"{,/rows,/result} 'find?text='{"$old",OLD-1}; do call 410 "$path"; done
  call 410 "settlements/$old/compensate" --json '{"reason":"it came back"}'
  for path in {transfers,payments}/"$old"/refund "bulk/blk_${old#set_}/"{stop,rerun}; do
    call 410 "$path" -H "Idempotency-Key: $path" --json '{}'
  done
  order 410 old-key OLD-1
  said "$old" 'Nothing was paid'
  order 409 new-key OLD-1
  said obligation_exists "$old"
  transfer 410 third 1
  call 200 "transfers/$(id_of "idem_key = 'second'")" # its refund needs it
  ends_with 65 settlectl evidence export "$old"

  account=$(in_books "select type_id('acc', id) from accounts where msisdn = 221779990002")
  day=$(in_books 'select last_at::date from archive_end')
  call 410 "accounts/$account/statement?date=$day"
  call 200 "accounts/$account/statement?from=$(in_books "select to_char(ends at time zone 'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS.US') from archives")"
  said '"opening_balance":"1200"' '"closing_balance":"1100"'
  call 410 "matches/$(in_books "select min(id) from reconciliation_matches where state = 'matched'
    and (account_id, entries[1]) not in (select account_id, version from ledger_entries)")/undo" -X POST
  ends_with 0 settlectl server job run reconcile
  books_say "count(distinct (account_id, book_balance, open_entries, opening_difference)) = count(distinct account_id)
             from (select *, rank() over (partition by account_id order by id desc) from reconciliation_reports) r where rank <= 2"

  order 200 new-key NEW-1
  eventually all_is_sealed
  eventually end_the_month third
  eventually archives_so_that "count(*) = 0 from settlement_transactions where idem_key in ('second', 'new-key')"
  books_are_right
  stop_settled
  settlectl server backup books.dump >said
  mv settled-dev/postgres lost
  ends_with 0 settlectl server restore books.dump --nothing-lost
  start_development
  order 410 new-key NEW-1
}

own_transfer() { # the expected status, amount, reference
  local accounts
  accounts=$(in_books "select format('\"from\":\"%s\",\"to\":\"%s\"', min(type_id('acc', id)), max(type_id('acc', id))) from accounts where kind = 'treasury'")
  call "$1" own-transfers -H "Idempotency-Key: $RANDOM" --json '{'"$accounts"',"amount":"'"$2"'","currency":"XOF","outside":true,"reference":"'"$3"'"}'
}

test_the_trial_balance_and_an_own_transfer_under_way_outlast_their_month() {
  local period=from=2026-01-01\&to=2099-01-01
  start_development
  for bank in UNUNSNDA DEUXSNDA; do ends_with 0 settlectl account fund 9000 XOF --bank $bank --kind treasury --open; done
  own_transfer 202 100 VIR-ARRIVED
  own_transfer 202 200 VIR-UNDER-WAY
  ends_with 0 settlectl treasury confirm "$(id_of 'amount = 100')" --reason seen
  pay_a_little
  eventually end_the_month second
  call 200 "journal?by=day&$period"
  mv said before
  use_folder
  restart
  eventually archives_so_that "count(*) = 0 from settlement_transactions where obligation_id = 'VIR-ARRIVED'"
  call 200 "journal?by=day&$period"
  cmp said before
  call 410 "journal?$period"
  own_transfer 409 100 VIR-ARRIVED
  ends_with 0 settlectl treasury confirm "$(id_of 'amount = 200')" --reason seen
  books_are_right
}

test_a_kill_or_a_disk_that_takes_nothing_leaves_the_month_in_the_database() {
  live_a_month
  use_folder
  stop_settled
  for place in after_archive_file in_archive_commit; do
    FAILPOINT=$place:kill start_development
    books_say 'count(*) = 3 from settlement_transactions'
    call 000 jobs/archive/run -X POST
    ends_with 137 wait "${server:?}"
  done
  start_development
  mv archive unmounted
  ends_with 1 settlectl server job run archive
  said 'no folder'
  books_say 'count(*) = 3 from settlement_transactions'
  mv unmounted archive
  ends_with 0 settlectl server job run archive
  said '3 settlements archived'
  [[ $(find archive -type f -name '20*' | wc -l) == 3 ]]
  books_are_right
}

test_a_refund_during_the_export_keeps_its_payment_in_the_database() {
  live_a_month
  use_folder
  FAILPOINT='before_archive_lock:delay=10000@1' restart
  settlectl server job run archive >interrupted &
  eventually compgen -G 'archive/*.manifest'
  ends_with 0 settlectl transfer refund "$(id_of "idem_key = 'first'")"
  ends_with 1 wait $!
  grep -q 'has changed' interrupted
  ends_with 0 settlectl server job run archive
  said '2 settlements archived'
  books_are_right
}

test_a_full_disk_leaves_no_part_of_a_file() {
  live_a_month
  use_folder
  FAILPOINT='after_archive_file:delay=5000@1' restart
  settlectl server job run archive >full &
  eventually compgen -G 'archive/*.ledger.00001.zst'
  ln -s /dev/full "$(echo archive/*.zst | sed s/ledger/details/).part"
  ends_with 1 wait $!
  grep -q 'No space left' full
  ends_with 1 compgen -G 'archive/*.details.*'
  books_say 'count(*) = 3 from settlement_transactions'
}

test_a_draft_that_nobody_approves_ends_and_leaves() {
  start_development
  pay_a_little
  printf 'phone,amount\n+221779990002,100\n' >draft.csv
  call 202 "bulk?account=$(in_books "select type_id('acc', id) from accounts where msisdn = 221779990001")" --data-binary @draft.csv
  in_books "update bulk_jobs set uploaded_at = now() - interval '36 days'"
  use_folder
  restart
  eventually books_say "count(*) = 1 from events where kind = 'bulk.stopped'"
  order 200 later LATER
  eventually all_is_sealed
  eventually end_the_month second
  eventually archives_so_that 'count(*) = 0 from bulk_files'
}

test_the_calls_of_a_payment_wait_for_its_month_and_leave_with_it() {
  live_a_month
  in_books "insert into hub_settlements(id, state) values (7, 'SETTLED');
    insert into hub_notices values (gen_random_uuid(), 7, 'mtn-ci', 5, 'XOF', 'NOTICE-7', '', 'hub', now() - interval '1 day', 'refused');
    insert into bank_connector_logs overriding system value
    select 0, created_at, 1, null, 200, connector, 'check', '', '', '', '', '', '' from bank_connector_logs limit 1;
    update bank_connector_logs set created_at = now() - interval '2558 days'"
  use_folder
  restart
  eventually books_say 'count(*) = 0 from bank_connector_logs where id = 0'
  eventually archives_so_that 'count(*) = 1 from archives'
  zstdcat archive/*.details.* >said
  said $'row\tbank_connector_logs' NOTICE-7
  books_say 'count(settlement_id) = 0 from bank_connector_logs'
}

test_only_the_offline_key_reads_details_and_backups_and_the_archive_is_checked_without_it() {
  export GNUPGHOME=$PWD/g
  mkdir -m 700 g
  trap 'gpgconf --kill gpg-agent; clean_up' EXIT
  gpg --batch --passphrase '' --quick-generate-key books future-default default never 2>said
  gpg --export --armor books >books.pub
  gpg --batch --export-secret-keys books >books.sec
  live_a_month
  use_folder
  ends_with 78 settlectl server backup refused --encrypt-for books.sec
  said 'has a secret key'
  export SETTLED_STORAGE_ENCRYPT_FOR=$PWD/books.pub
  ends_with 0 settlectl server backup before-the-restart
  ends_with 78 env -u SETTLED_STORAGE_ENCRYPT_FOR settlectl server backup refused
  restart
  eventually archives_so_that 'count(*) = 1 from archives'
  ends_with 0 settlectl evidence check archive/*.manifest --key "$(settlectl evidence key)"
  said encrypted
  gpg --quiet --decrypt archive/*.details.*.gpg | zstdcat >said
  said 779990001
  cp archive/*.gpg intact
  echo >>"$(echo archive/*.gpg)"
  ends_with 1 settlectl evidence check archive/*.manifest --key "$(settlectl evidence key)"
  cp intact archive/*.gpg

  stop_settled
  mkdir backups
  ends_with 78 env -u SETTLED_STORAGE_ENCRYPT_FOR settlectl server backup backups
  ends_with 0 settlectl server backup backups
  [[ $(find backups -type f | wc -l) == 4 ]]
  mv settled-dev/postgres lost
  ends_with 65 settlectl server restore backups/*.dump.gpg
  said 'is encrypted'
  gpg --quiet --output books.dump --decrypt backups/*.dump.gpg
  ends_with 0 settlectl server restore books.dump
}

test_a_backup_brings_back_the_files_of_a_lost_archive_and_of_a_lost_machine() {
  live_a_month
  use_folder
  ends_with 0 settlectl server backup-key make backup-key.asc
  confirm_backup_key
  export SETTLED_STORAGE_ENCRYPT_FOR=$PWD/backup.pub
  restart
  eventually archives_so_that 'count(*) = 1 from archives'
  ends_with 0 settlectl server backup books.dump
  said books.dump.archive
  ends_with 1 grep -a manifest books.dump.archive
  sha256sum archive/20* >sums

  rm archive/*.manifest
  echo >>"$(echo archive/*.ledger.*)"
  ends_with 73 settlectl server backup later.dump
  said 'The database is backed up' ': 2, such as' --archive-only
  sha256sum --quiet -c later.dump.sha256
  ends_with 65 settlectl server restore later.dump --archive-only --secret-key usb/backup-key.asc
  said ': 2, such as'
  blocks_of operate/backup.md '```sh archive-only' | sed 's/^sudo -u settled //; s#BACKUP_KEY#usb/backup-key.asc#; s/BACKUP/books.dump/' >steps
  ends_with 0 bash -e steps
  said 'folder: 2.'
  sha256sum --quiet -c sums

  stop_settled
  rm -r archive settled-dev/postgres
  mkdir archive
  ends_with 0 settlectl server restore books.dump --secret-key usb/backup-key.asc
  said 'folder: 3.'
  sha256sum --quiet -c sums
  [[ -e archive/.settled ]]
}

test_a_node_with_a_new_disk_finds_the_anchor_in_the_folder() {
  use_folder
  start_development
  pay_a_little
  ends_with 0 settlectl server job run history
  remove_seals
  stop_settled
  rm settled-dev/last_seal
  start_development
  forgery_is_noticed
}

test_the_settlement_of_a_merchant_is_no_volume_after_its_month_has_left() {
  live_a_month settlectl demo
  books_say 'count(*) > 0 from merchant_settlements join settlement_transactions using (payout)'
  volumes() { call 200 "volumes?days=30&by=$1" && member 'it["data"]' <said; }
  { volumes day && volumes bank; } >before
  use_folder
  restart
  eventually archives_so_that 'count(*) > 0 from archived_merchant_sums'
  { volumes day && volumes bank; } | diff before -
}

test_an_export_that_the_database_does_not_know_is_named_when_its_time_is_over() {
  use_folder
  start_development
  touch archive/{notes.txt,"$(date +%Y-%m)-0badcafe.details.00001.zst"}
  ends_with 0 settlectl server job run archive
  said '1 files are unknown'
  touch archive/2010-01-0badcafe.details.00001.zst
  ends_with 1 settlectl server job run archive
  said 2010-01-0badcafe
}

test_a_webhook_that_was_off_while_its_month_left_is_a_concern() {
  live_a_month
  in_books "insert into webhooks(id, participant, url, types, description, state, salt, after_seq, created_by)
            values (gen_random_uuid(), 'house', 'https://shop.example', '*', '', 'disabled', '', 1, 'ops')"
  use_folder
  restart
  eventually archives_so_that 'count(*) = 1 from archives'
  call 200 concerns
  said 'was off while its events left'
}

test_no_month_goes_to_an_empty_mount_point() {
  live_a_month
  use_folder
  restart
  ends_with 0 settlectl server job run history
  mv archive unmounted && mkdir archive
  ends_with 1 settlectl server job run archive
  said "Mount the archive's disk"
  books_say 'count(*) = 0 from archive_files'
}

test_each_table_can_be_published() {
  live_a_month
  in_books "update fund_locks set ended_at = ended_at - interval '999 days'"
  ends_with 0 settlectl server job run cleanup
  books_say "count(*) > 0 from fund_locks_archive"
  books_say "count(*) = 0 from pg_class t where relkind = 'r' and relnamespace = 'public'::regnamespace
             and relreplident <> 'f' and pg_get_replica_identity_index(t.oid) is null"
}

test_a_changed_file_is_noticed_and_names_are_purged_before_the_rest() {
  live_a_month
  use_folder
  export SETTLED_ARCHIVE_ANONYMOUS_AFTER_DAYS=600
  restart
  ends_with 0 settlectl server job run archive
  local ledger
  ledger=$(echo archive/*.ledger.*)
  cp "$ledger" good
  printf changed | dd of="$ledger" bs=1 seek=200 conv=notrunc status=none
  ends_with 1 settlectl server job run archive
  said "${ledger#archive/}"
  ends_with 1 settlectl evidence check archive/*.manifest --key "$(settlectl evidence key)"
  cp good "$ledger"

  run_archive_after 9000 # a clock that is wrong for a moment
  run_archive_after -8300
  zstdcat archive/*.zst >said
  said 779990001
  mv archive unmounted && mkdir archive
  ends_with 1 run_archive_after 8
  books_say 'count(purged_at) = 0 from archive_files'
  mv -T unmounted archive
  run_archive_after 0
  zstdcat "${ledger%%.*}".*.zst >left
  ends_with 1 grep 779990001 left
  ends_with 0 settlectl evidence check "${ledger%%.*}.manifest" --key "$(settlectl evidence key)"
  said anonymous

  for days in 1840 8 8 8; do
    [[ -e $ledger ]]
    run_archive_after $days
  done
  [[ ! -e $ledger ]]
  eventually books_say "count(*) = 1 from events where kind = 'archive.purged' and payload like '%${ledger#archive/}%'"
  order 410 old-key OLD-1
  ends_with 0 settlectl verify
}
