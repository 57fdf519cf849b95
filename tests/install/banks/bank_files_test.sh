# shellcheck shell=bash
# A bank of files behind OpenSSH. Other programs read what we write. The drill's row F70 has the kills.

test_other_programs_read_and_verify_a_signed_sepa_file() {
  start_development
  rsa_pair ours
  rsa_pair theirs
  run_bank FILASNDA --client-signer ours.pem --signing-key theirs.key
  gather=3600000 sftp_bank file_payments_max=2 before_cut_off_s=0 signing_key=file:ours.key signing_certificate=file:ours.pem \
    bank_certificate=file:theirs.pem
  open_account treasury FILASNDA 10000 EUR --external-id FR1420041010050500013M02606 >said
  open_account vostro ABIDCIAB 10000 EUR >payer
  local version amount
  for version in 09 03; do
    [[ $version == 09 ]] || agreed set FILASNDA message=pain.001.001.03
    for amount in 1234.56 0.07; do
      ends_with 0 settlectl payout send "$amount" EUR --account "$(<payer)" --name 'Jürgen Weiß' --iban DE89370400440532013000 --bank COBADEFF --method SEPA
    done
    eventually slices_are settled
    settlectl bank file show "$(last_slice file)" --content >"$version.xml"
    grep -q "pain.001.001.$version" "$version.xml"
    ends_with 0 xmlsec1 --verify --trusted-pem ours.pem "$version.xml"
    ends_with 0 aqbanking-cli -n -D cfg import --importer=xml --profile=pain_001_001_03 -f "$version.xml" -c "$version.ctx"
    ends_with 0 aqbanking-cli -n -D cfg listtrans -c "$version.ctx" -T "\$(valueAsString) \$(remoteName)"
    said '1234.56 Jurgen Weiss' '0.07 Jurgen Weiss'
  done
  report "$(our_message)" 1 | is_quarantined unsigned.xml sign
  books_are_right FILASNDA
}

grows() { echo >>FILASNDA/files/inbox/slow.xml && grep bank_file_still_growing settled.log; }

test_a_wrong_answer_books_nothing_and_a_growing_one_waits() {
  begin_payouts
  open_treasury FILASNDA
  stable=3000 sftp_bank
  ends_with 0 payout 100
  eventually slices_are sent
  report OTHER 100 | is_quarantined unknown.xml 'has not sent'
  report "$(our_message)" 101 | is_quarantined amount.xml 'we have sent 100'
  report "$(our_message)" 100 >whole
  head -c 300 whole | is_quarantined cut.xml ''
  echo 'Dear customer' | is_quarantined letter.txt ''
  slices_are sent

  head -n 1 whole >FILASNDA/files/inbox/slow.xml
  eventually grows
  tail -n +2 whole >>FILASNDA/files/inbox/slow.xml
  eventually slices_are settled
  shows breaks/summary "it['count'] == 4"
  counts 4 breaks
  books_are_right
}

test_a_host_with_another_key_gets_nothing_until_two_people_pin_it() {
  begin_payouts
  open_treasury FILASNDA
  run_bank FILASNDA
  sftp_bank
  kill "${sshd:?}"
  wait "${sshd:?}" || true
  rm ssh/host_key*
  run_sshd
  kill_and_start
  ends_with 0 payout 100
  eventually shows connectors/FILASNDA "'host_key' in str(it['last_error'])"
  ends_with 1 grep Accepted sshd.log
  agreed set FILASNDA "host_key=$(cut -d' ' -f1,2 ssh/host_key.pub)"
  eventually slices_are settled
  paid_once_each 1 FILASNDA
}

test_the_layout_of_the_manual_writes_the_file_of_the_manual() {
  begin_payouts
  open_treasury FILASNDA
  blocks_of reference/bank-files.md '```json' | ends_with 0 settlectl record set file_layout dakar - --reason 'the guide of the bank'
  ends_with 0 approve file_layout dakar
  type=ach_file sftp_bank layout=dakar
  payee='A name of more than twenty-four letters' ends_with 65 payout 1
  said beneficiary/name 'room for 24'
  ends_with 0 payout 250000
  eventually slices_are sent
  sed -E 's/ST[0-9A-Z]{14}/ST0123456789ABCD/; s/\r$//' FILASNDA/files/outbox/* | diff - <(blocks_of reference/bank-files.md '```text')
}
