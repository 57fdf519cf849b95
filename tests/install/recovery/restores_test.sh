# shellcheck shell=bash
# The recovery from a backup that lacks some payments. The drill and the cases are beside this file.
drill() { cases recovery/restore_drill --seeds 1 --first "$1"; }

test_no_payment_counts_twice_after_a_recovery_with_the_data_folder() { drill 1; }

test_no_payment_counts_twice_after_a_recovery_without_the_data_folder() { drill 3; }

test_no_payment_counts_twice_if_a_statement_comes_after_the_sign_off() { drill 4; }

test_the_replay_keeps_the_old_order_and_skips_what_may_have_come_again() {
  cases recovery/recovery_cases Replay
}

test_what_is_open_at_the_sign_off_is_frozen_or_goes_to_suspense() {
  cases recovery/recovery_cases StillOpen
}

test_a_new_order_does_not_take_the_money_of_a_lost_one() {
  cases recovery/recovery_cases TightWallet
}

test_a_lost_freeze_comes_first() {
  cases recovery/recovery_cases Controls
}

test_an_unsent_order_of_the_backup_is_sent_unless_it_was_cancelled() {
  cases recovery/recovery_cases UnsentOrders
}

test_a_statement_dated_in_the_future_lets_no_file_leave() {
  cases recovery/recovery_cases FileBank
}

test_a_lost_payroll_is_a_duplicate_whatever_its_approvers_say() {
  cases recovery/recovery_cases Payroll
}

test_a_payroll_of_the_backup_pays_no_row_again() {
  cases recovery/recovery_cases PayrollOfTheBackup
}

test_a_lost_netting_comes_again_by_two_peoples_word() {
  cases recovery/recovery_cases Netting
}

test_the_signers_read_what_the_data_folder_cannot_tell() {
  cases recovery/recovery_cases DataFolder
}

test_a_restored_netting_sends_no_leg_again() {
  cases books/nettings Restored
}

test_a_netting_that_a_backup_has_lost_is_not_settled_again() {
  cases books/nettings Lost
}
