# shellcheck shell=bash
# A file may have arrived from its first byte on, because some gateways take each upload when it is closed.
# shellcheck source=tests/install/bank_word_fixture.sh
source "$SETTLED_SOURCE/tests/install/bank_word_fixture.sh"

test_a_file_that_the_gateway_takes_before_its_rename_is_delivered_once() {
  touch takes
  gateway_bank refuses_duplicates=true
  send 100
  slices_are sent
  gateway_has 1
  books_are_right
}

test_an_upload_that_was_cut_off_is_in_doubt_and_goes_neither_again_nor_to_the_next_bank() {
  touch takes cuts
  gateway_bank priority=1 give_up_after_s=1
  file_bank FILBSNDA priority=2
  ends_with 0 payout 100
  eventually slices_are unknown
  note_ids
  # The file is older than give_up_after_s when the line works again.
  eventually counts 1 "bank_files where created_at < now() - interval '2 seconds'"
  rm cuts
  status_report "$(line "${refs[0]}" ACSC)" | bank_says
  eventually slices_are settled
  gateway_has 1
  counts 1 'bank_files where not incoming'
  payer_has 999900
  books_are_right FILBSNDA
}

test_the_refusal_of_a_second_copy_releases_nothing() {
  touch takes cuts_once
  gateway_bank refuses_duplicates=true
  ends_with 0 payout 100
  eventually gateway_has 2
  note_ids
  status_report "$(line "${refs[0]}" RJCT NARR)" | bank_says
  status_report "$(line "${refs[0]}" RJCT AM05)" | bank_says
  eventually slices_show at_bank accepted
  payer_holds 100
  status_report "$(line "${refs[0]}" ACSC)" | bank_says
  eventually slices_are settled
  counts 1 'bank_files where uploads = 2'
  gateway_has 2
  open_breaks 0
  books_are_right
}

test_a_bank_that_ignores_hidden_names_gets_a_cut_upload_again() {
  touch cuts_once
  gateway_bank ignores_hidden_names=true
  send 100
  [[ ! -e cuts_once && $(ls -A FILASNDA/files/outbox) == "$file.xml" ]]
  slices_are sent
  counts 1 'bank_files where uploads = 1'
  books_are_right
}

test_an_upload_under_the_final_name_needs_no_rename_and_is_not_made_twice() {
  forbids=rename,posix-rename gateway_bank upload_under_final_name=true
  send 100
  settlectl bank file show "$(last_slice file)" --content | cmp - "FILASNDA/files/outbox/$file.xml"
  touch takes cuts_once
  ends_with 0 payout 200
  eventually slices_are unknown
  send 300
  gateway_has 2
  payer_holds 600
  books_are_right
}
