# shellcheck shell=bash
# Controls, roles, stolen keys and shares. The cases are in controls/.

test_two_people_decide_by_effect() {
  cases controls/by_effect
}

test_a_rule_against_fraud_adds_up_the_orders_that_wait_for_a_window() {
  cases controls/waiting_orders ClosedWindow
}

test_a_rule_against_fraud_adds_up_the_tries_that_wait_for_the_next_bank() {
  cases controls/waiting_orders NextBank
}

test_no_difference_is_hidden_by_one_client_or_booked_twice() {
  cases controls/breaks
}

test_an_approval_covers_what_was_shown_and_a_merchant_has_its_own_second_person() {
  cases controls/approvals
}

test_a_client_that_leaves_takes_its_rights_along() {
  cases controls/leavers Leavers
}

test_a_restore_brings_back_no_removed_client_or_webhook() {
  cases controls/leavers AfterARestore
}

test_an_order_names_its_true_reasons_and_no_sentence_decides() {
  cases controls/reasons Reasons
}

test_an_order_waits_for_a_recovery_under_that_name() {
  cases controls/reasons DuringRecovery
}

test_a_netting_pays_nothing_twice_and_keeps_to_the_daily_sum() {
  cases controls/nettings
}

test_a_key_that_the_rules_stop_pages_until_it_is_revoked() {
  cases controls/stopped_keys StoppedKeys
}

test_the_terminal_warns_of_the_last_second_admin() {
  cases controls/stopped_keys LastAdmin
}

test_nobody_takes_all_connections_sessions_or_streams() {
  cases controls/shares Shares
}

test_unfinished_handshakes_have_a_share() {
  cases controls/shares WithTls
}
