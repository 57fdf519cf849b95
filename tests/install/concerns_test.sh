# shellcheck shell=bash
# What "all is well" means. The suites of the seals, the database and the hub check their own concerns.

test_breaks_statements_backups_and_dead_letters_are_listed_in_production() {
  python3 -B "$SETTLED_SOURCE/tests/install/controls/concerns.py"
}

test_a_failed_job_is_known_after_a_restart_until_it_succeeds() {
  start_development
  ends_with 0 settlectl jobs run archive
  eventually counts 1 "jobs where name = 'archive'"
  sql "update jobs set last_ok = false, last_result = 'the disk is not mounted' where name = 'archive'" "$(database)"
  kill_and_start
  eventually is_a_concern job
  metric 'settled_concerns{kind="job",severity="attention"} 1'
  metric 'settled_job_failing{name="archive"} 1'
  ends_with 1 settlectl status
  said 'the disk is not mounted'
  ends_with 0 settlectl jobs run archive
  ends_with 0 settlectl status
}
