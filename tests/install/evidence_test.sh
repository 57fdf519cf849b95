# shellcheck shell=bash
# Seals, evidence and long statements.
# shellcheck source=tests/install/history_fixture.sh
source "$SETTLED_SOURCE/tests/install/history_fixture.sh"

# The command also ends with 1 while its last check is too old, so its words must be there too.
change_is_noticed() { ends_with 1 settlectl server invariants && grep -q 'a changed event, entry or payment' said; }

test_a_payout_comes_with_its_bank_messages_and_statement_lines_and_is_checked_without_a_server() {
  start_development
  ends_with 0 settlectl demo
  eventually all_is_sealed
  books_are_right
  local key
  key=$(settlectl evidence key)
  ends_with 0 settlectl evidence export "$(id_of "payout is not null and status = 'COMPLETED'")" --out one
  cp one said
  said $'row\tbank_files\t' $'row\tbank_statement_lines\t' $'row\tsettlement_attempts\t' settlement.completed
  [[ $(grep -c ^payment one) == 1 && $(grep -c ^entry one) -ge 2 ]]
  ends_with 0 settlectl evidence export --from 2020-01-01 --to 2999-12-31 --out all.zst
  books_say "count(*) = $(zstdcat all.zst | grep -c ^entry) from ledger_entries"
  ends_with 73 settlectl evidence export "$(id_of true)" --out one
  stop_settled
  rm -r settled-dev
  ends_with 0 settlectl evidence check all.zst --key "$key"
  said 'is intact'
  ends_with 64 settlectl --json evidence check one
  said '--key is required'
  ends_with 1 settlectl evidence check one --key ''
  [[ $(<said) != *intact* ]]
  ends_with 1 settlectl evidence check one --key "0$key"
  [[ $(tail -n 1 one) == end?$(head -n -1 one | sha256sum | cut -c 1-64)* ]]
}

test_a_payee_that_is_changed_after_its_seal_stops_payments_and_fails_the_evidence() {
  start_development
  pay_a_little
  in_books "update settlement_transactions set to_bank = 'THIEFSND' where idem_key = 'old-key'"
  ends_with 1 settlectl evidence export "$(id_of true)" --out forged
  ends_with 1 settlectl evidence check forged --key "$(settlectl evidence key)"
  said 'was changed after it was sealed'
  eventually change_is_noticed

  # Without its seals the books look right, but the node has seen them.
  ends_with 0 settlectl server job run history
  remove_seals
  ends_with 1 settlectl server job run history
  said 'not the one that this node has seen'
  curl -s "$url/metrics" >said
  said 'settled_job_failing{name="history"} 1'
}

test_the_seal_covers_the_obligation_the_reference_of_the_bank_and_the_metadata() {
  start_development
  pay_a_little
  in_books 'create table unforged as table settlement_transactions'
  local change
  for change in "obligation_id = 'FORGED'" "bank_reference = 'FORGED'" "metadata = '{\"creditor_iban\":\"SN00\"}'"; do
    in_books "update settlement_transactions set $change where idem_key = 'old-key'"
    ends_with 1 settlectl verify
    said 'a changed event, entry or payment'
    in_books "update settlement_transactions s set ${change%% *} = u.${change%% *} from unforged u where u.id = s.id"
    ends_with 0 settlectl verify
  done
}

test_no_value_in_the_database_switches_the_anchor_off_and_a_reseal_counts_once() {
  start_development
  pay_a_little
  ends_with 0 settlectl server job run history
  remove_seals
  in_books "update installation set era = extract(epoch from now()) * 1e6; insert into reseals values (9e15, '', '', '', '')"
  restart
  forgery_is_noticed
  in_books 'update installation set id = gen_random_uuid()'
  restart
  forgery_is_noticed
  ends_with 1 settlectl verify
  ends_with 1 settlectl evidence export "$(id_of true)" --out forged
  [[ ! -e forged ]]

  ends_with 0 settlectl evidence reseal --reason explained
  eventually all_is_sealed
  ends_with 0 settlectl server job run history
  books_are_right
  books_say "former_seal like 'seal%' from reseals where reason = 'explained'"
  remove_seals
  forgery_is_noticed
}

test_no_value_in_the_database_keeps_a_period_from_its_check_or_its_evidence() {
  start_development
  pay_a_little
  local period
  period=$(in_books 'select max(number) from seals')
  order 200 later LATER
  eventually all_is_sealed
  in_books "insert into archives select number, 'false', last_at, first_id_at('epoch'), 0, now() from seals where number = $period"
  ends_with 1 settlectl evidence export "$(id_of true)"
  said 'no node has signed'
  ends_with 1 settlectl server job run history
  in_books "truncate archives; update settlement_transactions set to_bank = 'THIEFSND' where idem_key = 'old-key';
            update seals set checked_at = 'infinity' where number <= $period"
  eventually change_is_noticed
}

test_the_end_of_a_quarantine_accepts_the_seals_of_its_backup() {
  start_development
  pay_a_little
  ends_with 0 settlectl server backup books.dump
  transfer 201 lost 3
  eventually all_is_sealed
  restore_the_backup
  lift_the_quarantine
  sign_off_the_recovery
  transfer 201 later 4
  eventually all_is_sealed
  books_are_right
}

test_a_false_quarantine_hides_no_forgery_and_no_lift_that_was_left_set_ends_it() {
  start_development --lift-quarantine 7
  pay_a_little
  ends_with 0 settlectl server job run history
  remove_seals
  in_books "update installation set quarantine = 'quarantine 7: x', quarantine_number = 7, lift_was_set = false"
  stop_settled
  start_development --lift-quarantine 7
  ends_with 0 settlectl server job run history
  books_say 'count(*) = 0 from reseals'
  call 200 concerns
  said 'may be forged'
}

test_a_kill_at_each_step_of_sealing_leaves_books_that_are_sealed_later() {
  start_development
  pay_a_little
  local step number=2
  for step in in_period_closing after_period_pass after_seal_commit; do
    eventually all_is_sealed
    FAILPOINT=$step:kill restart
    transfer 201 "$step" $((++number)) || true
    ends_with 137 wait "${server:?}"
    start_development
  done
  eventually all_is_sealed
  books_are_right
}

test_a_kill_while_sealing_and_a_new_secret_key_stop_no_payment() {
  start_development
  pay_a_little
  local former
  former=$(settlectl evidence key)
  FAILPOINT=in_seal_commit:kill restart
  transfer 201 third 3 || true
  ends_with 137 wait "${server:?}"
  rm settled-dev/secret_key
  start_development
  order 200 new-key NEW-1
  eventually all_is_sealed
  ends_with 1 settlectl verify
  ends_with 1 settlectl server job run history
  said "$former" history.former_keys
  SETTLED_HISTORY_FORMER_KEYS=$former restart
  ends_with 0 settlectl server job run history
  books_are_right
}

test_a_long_statement_comes_whole_or_is_visibly_cut() {
  start_development
  open_accounts
  local account
  account=$(in_books "select type_id('acc', id) from accounts where kind = 'vostro'")
  in_books "insert into ledger_entries select account_id, n, journal_id, -1, n, at from ledger_entries, generate_series(2, 4500) n
            where type_id('acc', account_id) = '$account'; update accounts set version = 4500 where kind = 'vostro'"
  for version in --http1.1 --http1.0; do
    call 200 "accounts/$account/statement?from=2020-01-01" $version
    mv said report.json
    holds '[one["version"] for one in it["entries"]] == list(range(1, 4501)) and it["closing_balance"] == "4500"'
  done
  [[ $(settlectl account statement "$account" --from 2020-01-01 --csv | wc -l) == 4503 ]]
  in_books 'alter table ledger_entries disable trigger append_only; delete from ledger_entries where version = 4321'
  ends_with 69 settlectl account statement "$account" --from 2020-01-01 --csv
  said 'is incomplete'
}
