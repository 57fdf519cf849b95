# shellcheck shell=bash
# What "all is well" means. The suites of the seals, the database and the hub check their own concerns.

test_breaks_statements_backups_and_dead_letters_are_listed_in_production() {
  cases controls/concerns
}

test_a_failed_job_is_known_after_a_restart_until_it_succeeds() {
  start_development
  ends_with 0 settlectl server job run archive
  eventually counts 1 "jobs where name = 'archive'"
  sql "update jobs set last_ok = false, last_result = 'the disk is not mounted' where name = 'archive'" "$(database)"
  kill_and_start
  eventually is_a_concern job
  metric 'settled_concerns{kind="job",severity="attention"} 1'
  metric 'settled_job_failing{name="archive"} 1'
  ends_with 1 settlectl status
  said 'the disk is not mounted'
  ends_with 0 settlectl server job run archive
  ends_with 0 settlectl status
}

test_a_bundle_has_the_state_of_the_server_and_no_secret_name_or_sum() {
  start_development
  open_accounts
  run_bank dakar
  add_bank banque-privee dakar
  ends_with 0 settlectl bank hold banque-privee --reason 'call Awa Diop'
  settlectl doctor --bundle >said 2>&1 || true
  mv settled-support.json report.json
  holds '"connector" in [one["kind"] for one in it["concerns"]] and it["jobs"][0]["last_ok"] and it["metrics"]["settled_ready"] == "1"'
  ends_with 1 grep -E "banque-privee|Awa|DAKRSNDA|XOF|127\.0|$PWD|$(<hmac)|$(<settled-dev/api_key)" report.json
  ends_with 73 settlectl doctor --bundle report.json
}

test_a_clock_that_is_two_years_ahead_is_doubted_until_a_person_confirms_the_day() {
  # shellcheck source=tests/install/history_fixture.sh
  source "$SETTLED_SOURCE/tests/install/history_fixture.sh"
  start_development
  ends_with 0 settlectl server job run history
  in_books "update installation set believed_at = believed_at - interval '2 years'"
  for _ in 1 2; do
    restart
    ends_with 0 settlectl server job run history
    ends_with 1 settlectl status
    said history.today_is
  done
  SETTLED_HISTORY_TODAY_IS=$(date -u +%F) restart
  ends_with 0 settlectl server job run history
  restart
  eventually ends_with 0 settlectl status
}
