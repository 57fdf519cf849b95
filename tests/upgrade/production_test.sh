# shellcheck shell=bash
# Today's program on a production ledger of the last release, whose programs are in SETTLED_RELEASE_BIN.
# shellcheck source=tests/upgrade/fixture.sh
source "$SETTLED_SOURCE/tests/upgrade/fixture.sh"

test_a_passkey_a_debt_fees_a_draft_and_waiting_approvals_work_after_the_upgrade() {
  upgrade_case unfinished_work Upgraded
}

test_they_also_work_from_a_backup_of_the_release() {
  upgrade_case unfinished_work Restored
}

test_a_ledger_that_ran_without_controls_2_upgrades_only_after_the_printed_steps() {
  upgrade_case refusals WithoutControls
}

test_a_missing_or_unsafe_configuration_is_refused_and_the_release_pays_on() {
  upgrade_case refusals AsInitMadeIt
}
