# shellcheck shell=bash
# verify finds tries, facts, files and hub settlements that were changed behind the ledger's back.

forge() { # a change
  local table off='' on=''
  for table in settlement_transactions payment_facts bank_file_payments hub_steps hub_notices hub_settlements; do
    off+="alter table $table disable trigger user; " on+="; alter table $table enable trigger user"
  done
  sql "$off$1$on" "$(database)"
}

is_found() { # the check, the change, the change that undoes it
  forge "$2"
  ends_with 1 settlectl verify
  said "$1"
  forge "$3"
}

test_a_return_that_its_facts_do_not_bear_out_is_found() {
  begin_payouts
  file_bank FILASNDA
  fault FILASNDA '{"kind":"return","count":1,"ms":200}'
  ends_with 0 payout 100
  eventually slices_are returned
  books_are_right FILASNDA

  is_found 'returns of 100' 'update settlement_transactions set returned = 60' 'update settlement_transactions set returned = 100'
  is_found 'credited twice' "update payment_facts set amount = 40 where kind = 'returned'" \
    "update payment_facts set amount = 100 where kind = 'returned'"
  is_found 'no payment' "insert into payment_facts (settlement_id, kind, channel, amount, at) values (gen_random_uuid(), 'debited', 'report', 7, now())" \
    'delete from payment_facts where amount = 7'
  books_are_right FILASNDA
}

test_a_try_that_should_not_have_left_is_found() {
  begin_payouts
  file_bank FILASNDA
  fault FILASNDA '{"kind":"return","count":1,"ms":200}'
  ends_with 0 payout 100
  eventually slices_are returned
  ends_with 0 settlectl payout replay "$(last_slice)"
  eventually slices_are returned settled
  books_are_right FILASNDA

  local first='where parent is null and payout is not null'
  is_found 'second try' "update settlement_transactions set returned = 0 $first" "update settlement_transactions set returned = 100 $first"
  is_found 'stopped try' "update settlement_transactions set stopped = 'dismissed' $first" "update settlement_transactions set stopped = '' $first"
  books_are_right FILASNDA
}

test_money_that_was_released_without_a_word_about_its_file_is_found() {
  begin_payouts
  file_bank FILASNDA
  refuses_next FILASNDA AC04
  ends_with 1 payout 100 --wait
  is_found 'filed payment' "update bank_file_payments set status = 'filed'" "update bank_file_payments set status = 'rejected'"
  books_are_right FILASNDA
}

test_rows_of_the_hub_that_do_not_fit_are_found() {
  start_development
  is_found 'a row for its steps' "insert into hub_steps values (7, 1, 'SETTLED', now())" 'delete from hub_steps'
  is_found 'hub notice' "insert into hub_settlements (id) values (7);
    insert into hub_notices (id, settlement, participant, amount, currency, reference, caller, at, verdict, evidence)
    values (gen_random_uuid(), 7, 'dakar', 1, 'XOF', 'R', 'dakar', now(), 'accepted', true)" 'delete from hub_notices; delete from hub_settlements'
  ends_with 0 settlectl verify
}
