# shellcheck shell=bash
# A development installation that seals each second.
export SETTLED_HISTORY_SEAL_EVERY_S=1 SETTLED_JOBS_CHECK_INVARIANTS_EVERY_S=1 SETTLED_ARCHIVE_AFTER_DAYS=0

in_books() { sql "$1" "$(member 'it["database_url"]' <settled-dev/endpoint.json)"; }
books_say() { [[ $(in_books "select $1") == t ]]; }
all_is_sealed() { books_say 'last_seq = (select max(last_seq) from seals where sealed_at is not null) from ledger_writers'; }
id_of() { in_books "select type_id('set', id) from settlement_transactions where $1 order by id limit 1"; }

call() { # the expected status, path, then options for curl
  [[ $(curl -s -o said -w '%{http_code}' -H "Authorization: Bearer $(<settled-dev/api_key)" "${@:3}" "${url:?}/api/v1/$2" || true) == "$1" ]]
}
order() { # the expected status, key, obligation
  call "$1" settlements -H "Idempotency-Key: $2" -H 'Prefer: wait=30' \
    --json '{"obligation_id":"'"$3"'","from_bank":"ABIDCIAB","to_bank":"DAKRSNDA","amount":"100","currency":"XOF"}'
}
transfer() { # the expected status, key, the last digit of its transfer_id
  call "$1" transfers -H "Idempotency-Key: $2" --json '{"transfer_id":"f0000000-0000-4000-8000-00000000000'"$3"'",
    "sender_msisdn":"+221779990001","receiver_msisdn":"+221779990002","amount":"100","currency":"XOF"}'
}

pay_a_little() {
  open_accounts
  for number in +221779990001 +221779990002; do
    call 201 accounts -H "Idempotency-Key: $number" --json '{"kind":"wallet","msisdn":"'$number'","currency":"XOF"}'
    call 201 "accounts/$(member 'it["id"]' <said)/fund" -H "Idempotency-Key: $number" --json '{"amount":"1000","currency":"XOF"}'
  done
  order 200 old-key OLD-1
  transfer 201 first 1
  transfer 201 second 2
  eventually all_is_sealed
}

end_the_month() { # now; the name of the next one
  in_books "do 'declare t text; p history_partitions; cut timestamptz := now(); begin
    lock table settlement_transactions;
    delete from history_partitions where now() between begins and ends returning * into p;
    for t in select name from partitioned_tables loop execute format(''alter table %s detach partition %1\$s_%s'', t, p.suffix); end loop;
    call attach_partitions(p.suffix, p.begins, cut);
    call create_partitions(''$1'', p.suffix);
    call attach_partitions(''$1'', cut, p.ends); end'"
}

live_a_month() { # what else is done in it
  start_development
  ends_with 0 "${@:-true}"
  pay_a_little
  eventually end_the_month second
}

restart() {
  stop_settled
  start_development
}

books_are_right() {
  ends_with 0 settlectl verify
  in_books 'update seals set checked_at = null where isfinite(checked_at)' # the next check reads each period
  ends_with 0 settlectl server job run check_invariants
  said 'the books are right'
}

remove_seals() { eventually in_books 'truncate seals, seal_balances, seal_accounts, seal_sums, seal_day_sums, seal_movements, search_blocks'; }
forgery_is_noticed() {
  eventually ends_with 1 settlectl server job run history
  said 'not the one that this node has seen'
  ends_with 1 settlectl status
  said 'may be forged'
  eventually books_say 'count(*) > 0 from seals'
  ends_with 0 settlectl server job run check_invariants
  books_say 'count(sealed_at) = 0 from seals'
}
