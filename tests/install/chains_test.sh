# shellcheck shell=bash
# What one client can do alone in production.
chains() { cases controls/chains "Chains.$1"; }

test_no_chain_of_an_admin_takes_more_than_the_daily_sum_or_ends_a_break() {
  chains test_an_admin
}

test_no_chain_of_an_operator_takes_more_than_the_daily_sum_or_ends_a_break() {
  chains test_an_operator
}

test_no_chain_of_a_system_ends_a_break() {
  chains test_a_system
}
