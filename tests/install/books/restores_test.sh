# shellcheck shell=bash
# What happens after a backup was restored that lacks some payments. The cases are beside this file.
cases() { PYTHONPATH=$SETTLED_SOURCE/tests/install/controls python3 -B "$SETTLED_SOURCE/tests/install/books/$1.py" "$2"; }

test_a_restored_netting_sends_no_leg_again() {
  cases nettings Restored
}

test_a_netting_that_a_backup_has_lost_is_not_settled_again() {
  cases nettings Lost
}

test_a_merchants_settlement_that_a_backup_has_lost_is_not_paid_again() {
  cases restored_merchants Restored
}

test_a_merchants_settlement_that_a_lost_one_may_have_replaced_is_not_sent() {
  cases restored_merchants Replaced
}

test_a_wallet_that_a_lost_plan_has_paid_out_is_not_spent_again() {
  cases restored_merchants LostPlan
}

test_no_open_order_and_no_lower_level_passes_the_merchants_hold() {
  cases restored_merchants OpenOrders
}

test_what_a_bank_has_paid_for_a_merchant_is_not_cancelled_or_paid_out() {
  cases restored_merchants PaidOrders
}

test_the_merchants_hold_cancels_no_order_before_its_bank_has_answered() {
  cases restored_merchants Unasked
}

test_a_paid_order_that_people_reject_is_not_paid_out_by_the_plan() {
  cases restored_merchants RejectedOrder
}

test_the_merchants_hold_waits_for_the_balances_of_operators() {
  cases restored_merchants AtOperators
}

test_a_lost_order_that_comes_again_replaces_its_booking_by_hand() {
  cases resent_payments SentAgain
}

test_the_merchants_hold_sees_debits_that_have_no_break() {
  cases restored_merchants HiddenDebits
}

test_a_lost_debit_in_an_opening_difference_is_borne_once() {
  cases restored_merchants LateStatement
}

test_a_booking_by_hand_is_taken_back_once() {
  cases resent_payments LaterNews
}

test_a_lost_payment_that_was_booked_without_its_reference_counts_once() {
  cases resent_payments WithoutReference
}

test_a_lost_payment_counts_once_whatever_is_booked_around_it() {
  cases resent_payments AroundBookings
}

test_the_late_lines_of_lost_payments_change_no_wallet() {
  cases resent_payments LateLines
}

test_new_orders_after_a_restore_ask_first_and_are_paid() {
  cases resent_payments NewOrders
}

test_a_lost_payment_counts_once_after_a_hold_of_weeks() {
  cases resent_payments LongHold
}

test_a_lost_payment_that_has_come_again_is_not_booked_by_hand() {
  cases resent_payments BookedAfterwards
}

test_a_lost_payment_counts_once_in_a_sum_or_on_other_accounts() {
  cases resent_payments OddBookings
}

test_the_line_of_a_lost_payment_is_not_booked_beside_its_entry() {
  cases resent_payments EntryBeforeLine
}

test_the_line_of_a_lost_payment_is_not_booked_beside_its_entry_if_its_order_never_comes() {
  cases resent_payments EntryWithoutOrder
}

test_the_line_of_a_lost_payment_is_booked_once_a_wrong_entry_is_taken_back() {
  cases resent_payments EntryThatItsBreakUndoes
}

test_a_wrong_entry_of_several_wallets_is_reversed_and_not_booked() {
  cases resent_payments EntryOfTwoWallets
}

test_the_break_of_a_reversed_entry_is_not_booked() {
  cases resent_payments ReversedEntry
}

test_an_entry_that_a_lost_order_counts_on_is_not_reversed() {
  cases resent_payments AnsweredEntry
}

test_an_answer_that_a_later_booking_has_outdated_is_not_approved() {
  cases resent_payments StaleAnswer
}

test_lost_transfers_are_sent_again_and_not_booked_by_hand() {
  cases resent_payments LostTransfers
}

test_an_entry_that_its_break_has_undone_is_not_taken_back_again() {
  cases resent_payments UndoneEntry
}

test_no_order_ends_unpaid_before_a_statement_has_followed_the_restore() {
  cases resent_payments BeforeTheStatement
}

test_a_break_does_not_undo_an_entry_that_a_lost_order_counts_on() {
  cases resent_payments AnsweredBreak
}

test_a_booking_that_was_proposed_before_its_lost_order_came_is_refused() {
  cases resent_payments ProposedBookings
}

test_no_wallet_spends_again_what_a_lost_payment_has_spent() {
  cases spent_again Wallets
}

test_no_bank_spends_again_what_a_lost_payment_has_spent() {
  cases spent_again Vostros
}

test_only_new_orders_that_the_hold_alone_has_kept_leave_at_its_end() {
  cases spent_again AtTheEnd
}

test_the_hold_stands_while_a_new_order_could_displace_a_lost_transfer() {
  cases lost_transfers Contested
}

test_no_reserve_lets_a_new_order_displace_a_lost_transfer() {
  cases lost_transfers AboveAReserve
}

test_no_new_order_uses_up_the_daily_ceiling_of_a_lost_transfer() {
  cases lost_transfers WithinADay
}

test_no_new_transfer_fills_the_wallet_of_a_lost_one() {
  cases lost_transfers InAFullWallet
}

test_no_order_overtakes_those_that_the_hold_has_kept() {
  cases lost_transfers Overtaken
}

test_the_hold_stands_while_another_review_keeps_a_transfer_waiting() {
  cases lost_transfers InAnotherReview
}

test_the_hold_stands_while_a_freeze_keeps_a_transfer_waiting() {
  cases lost_transfers BehindAFreeze
}

test_a_chain_of_lost_transfers_survives_a_release_in_the_wrong_order() {
  cases lost_transfers Chain
}

test_the_hold_stands_while_a_waiting_transfer_cannot_be_paid() {
  cases lost_transfers Alone
}

test_a_merchants_second_person_approves_under_the_hold() {
  cases lost_transfers SecondPerson
}

test_a_lost_order_that_people_have_booked_is_not_netted() {
  cases spent_again WithItsReference
}

test_a_lost_order_in_a_nameless_debit_does_not_look_unpaid() {
  cases spent_again WithoutItsReference
}

test_a_booked_order_to_a_bank_of_files_ends_as_paid_before() {
  cases spent_again ByFile
}

test_no_limit_or_revocation_says_that_a_lost_order_is_unpaid() {
  cases resent_payments EndsBeforeTheStatement
}

test_no_urgent_order_overtakes_a_lost_one_at_the_end_of_the_hold() {
  cases lost_transfers BeforeAnUrgentOrder
}

test_no_new_order_displaces_a_lost_one_that_may_queue() {
  cases lost_transfers Queued
}

test_the_hold_stands_while_a_window_or_the_netting_hold_keeps_an_order() {
  cases lost_transfers StoppedMeanwhile
}

test_no_fraud_rule_ends_a_lost_transfer() {
  cases lost_transfers UnderFraudRules
}

test_a_fraud_rule_counts_the_transfers_that_the_hold_keeps() {
  cases lost_transfers ToOnePayee
}

test_no_clerk_alone_cancels_a_lost_transfer() {
  cases lost_transfers Cancelled
}

test_no_new_order_displaces_the_later_rows_of_a_lost_payroll() {
  cases lost_payrolls LongPayroll
}

test_the_hold_stands_while_a_payroll_has_transfers_to_send() {
  cases lost_payrolls PausedPayroll
}

test_the_check_of_a_lost_payroll_drops_no_transfer() {
  cases lost_payrolls CheckedPayroll
}

test_no_order_between_vostros_passes_the_hold_in_quarantine() {
  cases lost_transfers InQuarantine
}

test_a_fraud_rule_counts_a_held_transfer_from_its_merchants_approval_on() {
  cases lost_transfers ToOnePayeeWithApproval
}

test_a_lost_payroll_that_is_approved_again_pays_no_row_twice() {
  cases lost_payrolls ApprovedAgain
}

test_a_lost_payroll_that_is_uploaded_again_pays_no_row_twice() {
  cases lost_payrolls UploadedAgain
}

test_a_file_after_the_hold_is_refused_until_its_approvers_rule_out_the_lost_debits() {
  cases lost_payrolls AfterTheHold
}

test_a_debit_that_a_statement_shows_after_the_approval_stops_the_rows_that_it_may_have_paid() {
  cases lost_payrolls DebitAfterTheApproval
}

test_a_payroll_after_a_restore_needs_the_word_that_it_is_unpaid_before_any_statement_shows_a_debit() {
  cases lost_payrolls BeforeAnyDebit
}

test_a_row_that_the_backup_has_in_review_leaves_only_after_people_have_read_of_the_restore() {
  cases lost_payrolls InReviewAtTheBackup
}

test_a_second_restore_needs_its_own_release_while_the_first_hold_stands() {
  cases lost_payrolls AfterTwoRestores
}

test_no_row_of_a_stopped_payroll_leaves_after_a_restore() {
  cases lost_payrolls StoppedUnderTheHold
}

test_a_row_that_was_paid_after_the_backup_is_never_plainly_reported_as_unpaid() {
  cases lost_payrolls PaidAndThenStopped
}

test_a_lost_row_is_not_paid_again_to_its_payees_new_wallet() {
  cases lost_payrolls WithAWalletSince
}

test_a_lost_payroll_is_a_repeat_whatever_its_approvers_say() {
  cases seen_payments LostPayroll
}

test_a_lost_payroll_is_a_repeat_at_level_1_too() {
  cases seen_payments LostPayrollAtLevel1
}

test_a_job_of_the_backup_pays_no_row_that_a_lost_job_has_sent() {
  cases seen_payments OlderJobsAtLevel1
}

test_a_draft_of_the_backup_pays_no_row_again_for_another_signer() {
  cases seen_payments OtherSignerAtLevel1
}

test_the_hold_stands_until_each_lost_transfer_has_come_again_or_is_waived() {
  cases seen_payments LostTransfers
}

test_no_one_person_drops_a_lost_transfer_by_stopping_its_payroll() {
  cases seen_payments StoppedPayroll
}

test_a_transfer_that_two_restores_have_lost_is_missing_once() {
  cases seen_payments TwiceLostAtLevel1
}

test_a_start_keeps_the_transfers_that_a_killed_process_could_not() {
  cases seen_payments KilledAfterItsCommit
}

test_a_row_in_flight_in_the_backup_does_not_repeat_a_lost_one() {
  cases seen_payments OtherPayerAtLevel1
}

test_a_row_that_never_reached_its_rail_is_not_lost() {
  cases seen_payments NeverSent
}

test_a_lost_row_does_not_take_its_reference_to_another_bank() {
  cases seen_payments OtherBankAtLevel1
}

test_two_people_say_after_the_restore_that_a_payroll_is_unpaid() {
  cases seen_payments SignedBefore
}

test_no_other_payroll_stands_for_a_lost_one() {
  cases seen_payments OtherPayrolls
}

test_the_obligations_of_a_lost_netting_are_missing() {
  cases seen_payments LostNetting
}

test_a_damaged_line_of_the_data_folder_keeps_the_hold() {
  cases seen_payments DamagedFile
}

test_a_second_restore_neither_doubles_nor_hides_a_transfer() {
  cases seen_payments OtherKeysAtLevel1
}

test_a_newer_backup_has_the_originals_of_what_came_again() {
  cases seen_payments OlderBackupFirstAtLevel1
}

test_a_job_of_the_backup_repeats_no_row_of_a_lost_account() {
  cases seen_payments LostPayerAtLevel1
}

test_the_files_of_a_late_node_stop_a_payroll_that_is_approved_already() {
  cases seen_payments LateNodeAtLevel1
}

test_a_lost_step_of_an_open_netting_is_missing() {
  cases seen_payments LostStepOfARun
}

test_a_reused_key_does_not_stand_for_a_lost_transfer() {
  cases seen_payments KeyOfAnotherPayer
}

test_a_stolen_key_stops_the_payrolls_that_it_has_called_unpaid() {
  cases seen_payments StolenWord
}

test_a_restore_counts_although_its_backup_has_no_bank() {
  cases seen_payments WithoutAnyBank
}

test_a_lost_transfer_comes_again_to_a_wallet_that_is_opened_again() {
  cases seen_payments LostWallet
}
