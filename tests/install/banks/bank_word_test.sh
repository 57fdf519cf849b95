# shellcheck shell=bash
# A bank's word counts for what it names, and a line that we cannot place holds up no other.
# shellcheck source=tests/install/bank_word_fixture.sh
source "$SETTLED_SOURCE/tests/install/bank_word_fixture.sh"

# A payout of 300 is one file of three slices.
in_threes() { gather=3600000 quiet_bank 'slice_max=100 XOF' file_payments_max=3 before_cut_off_s=0; }
paid() { # amount, more flags
  send "$@"
  status_report "$(tag PmtInfSts ACSC)" | bank_says
  eventually shows payouts 'it["data"][0]["paid"] == it["data"][0]["amount"]'
}
refused() { tag "$1" RJCT && because "${2:-}"; } # element, reason
counted() { tag NbOfTxsPerSts "$(tag DtldNbOfTxs "$1")$(tag DtldSts "$2")"; }

test_the_counts_of_a_refusal_show_which_payments_it_means() {
  in_threes
  send 300
  group=$(tag OrgnlNbOfTxs 1)$(tag OrgnlCtrlSum 100)$(refused GrpSts) \
    status_report "$(refused PmtInfSts)" "$(line "${refs[0]}" RJCT AC04)" | bank_says
  eventually slices_are failed unknown unknown
  send 300
  status_report "$(refused PmtInfSts AC04)" "$(counted 2 ACCP)" "$(counted 1 RJCT)" | bank_says
  eventually slices_are unknown unknown unknown
  payer_holds 500
  books_are_right
}

test_the_only_copy_that_is_refused_as_a_duplicate_is_in_doubt_at_once() {
  in_threes
  send 300
  status_report "$(line "${refs[0]}" ACSC)" "$(line "${refs[1]}" RJCT AM05)" "$(line "${refs[2]}" RJCT AM05)" | bank_says
  eventually slices_are settled unknown unknown
  slices_show reason_code None AM05 AM05
  eventually open_breaks 2
  has_break "$(last_slice)" AM05
  payer_holds 200
  two_people doubt resolve "$(last_slice)" --verdict not_executed --reason 'the bank has paid one of the three'
  payer_holds 100
  open_breaks 1
  books_are_right
}

recall_is_delivered() { shows bank-files "[f['state'] for f in it['data'] if 'camt.055' in f['format']] == ['delivered']"; }
recall() { # code
  two_people settlement recall "$(last_slice)" --code "$1" --reason 'the payer asks for it'
  eventually recall_is_delivered
}

test_a_recall_that_the_bank_cannot_read_calls_people() {
  quiet_bank
  paid 100
  recall FRAD
  file=$(member "[f['message_id'] for f in it['data'] if 'camt.055' in f['format']][0]" <report.json)
  group=$(refused GrpSts FF01) status_report | bank_says
  eventually has_break bank_notice "$(last_slice)" FF01
  slices_show recall refused
  payer_has 999900
  books_are_right
}

test_a_granted_recall_and_its_refusal_as_a_duplicate_call_people() {
  quiet_bank
  send 100
  recall DUPL
  echo "<Document><RsltnOfInvstgtn><Assgnmt><Id>ANSWER</Id></Assgnmt><Sts><Conf>CNCL</Conf></Sts><CxlDtls><TxInfAndSts>
    <OrgnlEndToEndId>${refs[0]}</OrgnlEndToEndId><TxCxlSts>ACCR</TxCxlSts></TxInfAndSts></CxlDtls></RsltnOfInvstgtn></Document>" | bank_says
  status_report "$(line "${refs[0]}" RJCT DUPL)" | bank_says
  eventually has_break "$(last_slice)" DUPL
  slices_are unknown
  two_people doubt resolve "$(last_slice)" --verdict not_executed --reason 'the bank has cancelled it'
  payer_has 1000000
  ends_with 65 settlectl payout replay "$(last_slice)"
  said recalled
  open_breaks 0
  books_are_right
}

test_a_line_that_names_no_payment_leaves_the_word_to_its_batch() {
  in_threes
  local sum
  sum=$(tag TxInfAndSts "$(tag OrgnlTxRef "$(tag Amt "$(xof InstdAmt 300)")")")
  send 300
  status_report "$(tag PmtInfSts ACCP)" "$sum" | bank_says
  slices_show at_bank accepted accepted accepted
  status_report "$(refused PmtInfSts DT01)" "$sum" | bank_says
  eventually slices_are failed failed failed
  slices_show reason_code DT01 DT01 DT01
  payer_has 1000000
  open_breaks 0
  books_are_right
}

test_a_return_through_another_bank_is_found_by_any_of_our_ids() {
  quiet_bank message=pacs.008.001.08
  local swift=(--method SWIFT --town Thiès --country SN) theirs lines=()
  theirs=$(tag OrgnlGrpInf "$(tag OrgnlMsgId OF-A-BANK-ON-THE-WAY)")
  paid 100 "${swift[@]}"
  ends_with 0 settlectl bank file show "$(last_slice file)" --content
  lines+=("$(returned NOTPROVIDED 100 R1 "$theirs$(tag OrgnlUETR "$(grep -oP '(?<=<UETR>)[^<]+' said)")")")
  paid 200 "${swift[@]}"
  lines+=("$(returned NOTPROVIDED 200 R2 "$theirs$(tag OrgnlInstrId "${refs[0]:0:16}")")")
  paid 400 "${swift[@]}"
  lines+=("$(returned "${refs[0]}" 380 R3 "$theirs$(xof OrgnlIntrBkSttlmAmt 390)")")
  returns "${lines[@]}" | bank_says
  payer_has 999980
  slices_are partly_returned
  open_breaks 0
  books_are_right
}

test_two_connectors_to_one_bank_book_the_reports_of_each_other() {
  # The first one has a door of its own, so only the second one finds the report.
  run_bank door
  fault door '{"kind":"drop_before","op":"FILE","rate":1}'
  at=$(url_of door)/files quiet_bank methods=LOCAL_ACH
  at=$(url_of FILASNDA)/files add_file_bank abroad paying_bank=FILASNDA methods=SWIFT
  paid 100 --method LOCAL_ACH
  slices_show connector FILASNDA
  eventually counts 1 "bank_files where incoming and connector = 'abroad'"
  payer_has 999900
  open_breaks 0
  books_are_right
}

test_a_connector_with_a_new_name_recalls_a_payment_and_books_its_return() {
  quiet_bank
  paid 100
  agreed remove FILASNDA
  at=$(url_of FILASNDA)/files add_file_bank renamed paying_bank=FILASNDA
  eventually grep 'connector_stopped connector=FILASNDA' settled.log
  eventually settlectl settlement recall "$(last_slice)" --code CUST --reason 'the new connector runs'
  recall CUST
  returns "$(returned "${refs[0]}" 100 R1)" | bank_says
  payer_has 1000000
  open_breaks 0
  books_are_right
}

test_a_foreign_payment_opens_its_own_break_and_the_other_lines_are_booked() {
  in_threes
  send 300
  status_report "$(line FOREIGN-1 RJCT AC04)" "$(for ref in "${refs[@]}"; do line "$ref" ACSC; done)" | bank_says
  eventually slices_are settled settled settled
  returns "$(returned FOREIGN-2 55 R1)" "$(returned "${refs[1]}" 100 R2)" | bank_says
  slices_are settled returned settled
  payer_has 999800
  has_break FOREIGN-1
  has_break FOREIGN-2 '55 XOF'
  open_breaks 2
  books_are_right
}

test_an_archived_payment_opens_its_own_break_and_the_other_returns_are_booked() {
  # shellcheck source=tests/install/history_fixture.sh
  source "$SETTLED_SOURCE/tests/install/history_fixture.sh"
  mkdir archive
  SETTLED_ARCHIVE_FOLDER=$PWD/archive quiet_bank
  paid 55
  local old=${refs[0]}
  eventually all_is_sealed
  eventually end_the_month second
  paid 100
  eventually all_is_sealed
  ends_with 0 settlectl server job run archive
  counts 0 "settlement_transactions where reference = '$old'"
  returns "$(returned "$old" 55 R1)" "$(returned "${refs[0]}" 100 R2)" | bank_says
  payer_has 999945
  has_break "$old" '55 XOF' archived
  open_breaks 1
  books_are_right
}

test_a_return_of_too_much_or_in_another_currency_is_not_booked() {
  in_threes
  paid 300
  returns "$(returned "${refs[0]}" 101 R1)" "$(returned "${refs[1]}" 100 R2 | sed s/XOF/XAF/)" "$(returned "${refs[2]}" 60 R3)" | bank_says
  slices_are settled settled partly_returned
  has_break "${refs[0]}" '101 XOF'
  has_break "${refs[1]}" '100 XAF'
  payer_has 999760
  returns "$(returned "${refs[2]}" 70 R4)" | bank_says
  has_break "${refs[2]}" 'more than'
  open_breaks 3
  payer_has 999800
  books_are_right
}

test_a_payment_that_is_recalled_before_it_has_left_never_leaves() {
  gather=3600000 quiet_bank before_cut_off_s=0
  ends_with 0 payout 50 --date "$(date -d '+5 days' +%F)"
  ends_with 65 settlectl settlement recall "$(last_slice)" --reason 'ordered twice'
  said "$(last_slice)" 'nothing to give back'
  ends_with 0 payout 100
  eventually counts 1 'settlement_transactions where accepted_at is not null'
  two_people settlement recall "$(last_slice)" --code FRAD --reason 'the payer did not order it'
  agreed set FILASNDA gather_ms=100
  eventually payer_has 1000000
  ends_with 65 settlectl payout replay "$(last_slice)"
  counts 0 bank_files
  books_are_right FILASNDA
}
