# shellcheck shell=bash
# The directory of banks, and files of orders that need it.

load() { # country, then rows
  printf '%s\r\n' 'Liste des banques' '' 'Code banque;Code SWIFT;Dénomination' "${@:2}" >banks.csv
  settlectl bank directory load "$1" banks.csv
}
listed() { ends_with 0 load "$@" && ends_with 0 approve bank_directory "$1"; }

transfer() { # id, the creditor's agent, the id of its account
  echo "<CdtTrfTxInf><PmtId><EndToEndId>$1</EndToEndId></PmtId><Amt><InstdAmt Ccy=\"XOF\">100</InstdAmt></Amt>
    <CdtrAgt><FinInstnId>$2</FinInstnId></CdtrAgt><Cdtr><Nm>A Shop</Nm></Cdtr><CdtrAcct><Id>$3</Id></CdtrAcct></CdtTrfTxInf>"
}
pain001() { # reads the transfers
  echo "<Document><CstmrCdtTrfInitn><PmtInf><DbtrAcct><Id><IBAN>CI93CI0080111301134291200589</IBAN></Id></DbtrAcct>
    <DbtrAgt><FinInstnId><Othr><Id>NOTPROVIDED</Id></Othr></FinInstnId></DbtrAgt>$(cat)</PmtInf></CstmrCdtTrfInitn></Document>" >orders.xml
}

test_a_file_without_bics_is_paid_once_whatever_the_directory_says_later() {
  {
    transfer IBAN '' '<IBAN>SN08SN0100152000048500003035</IBAN>'
    transfer RIB '' '<Othr><Id>SN010 01520 000485000030 35</Id></Othr>'
    transfer CLEARING '<ClrSysMmbId><MmbId>SN010</MmbId></ClrSysMmbId>' '<Othr><Id>48500003</Id></Othr>'
  } | pain001
  ends_with 69 settlectl settlement send orders.xml --dry-run
  start_development
  open_accounts
  listed CI 'CI008;ABIDCIAB;Banque de la Lagune'
  ends_with 0 load SN 'sn 010;DAKR SN DA XXX;Banque de Dakar' 'SN099;;Caisse'
  said 'left out: 1'
  ends_with 1 settlectl settlement send orders.xml --dry-run
  said 'the directory of SN has no bank'
  ends_with 0 approve bank_directory SN
  ends_with 0 settlectl settlement send orders.xml --yes
  counts 3 "settlement_transactions where from_bank = 'ABIDCIAB' and to_bank = 'DAKRSNDA' and status = 'COMPLETED'"

  kill_and_start
  ends_with 0 settlectl settlement send orders.xml --yes
  settlectl account fund 1000 XOF --bank OTHRCIAB --kind vostro --open --reference OTHER >said
  listed CI 'CI008;OTHRCIAB;'
  ends_with 1 settlectl settlement send orders.xml --yes
  said idempotency_mismatch
  paid_once_each 3 settled-dev/sandbox
}

test_wrong_numbers_and_wrong_lists_are_named() {
  start_development
  ends_with 65 load SN 'SN010;DAKRSNDA;' 'SN010;OTHRSNDA;' 'SN011;ABIDCIAB;' '12;DAKRSNDA;'
  said 'SN010 stands for DAKRSNDA already' 'ABIDCIAB is not a bank of the country SN' 'such as SN010'
  [[ $(api PUT records/bank_directory/SN '{"value":{"banks":[{"code":"SN010","bic":"X"}]}}') == *'/value/banks/0/bic'* ]]
  shows proposals 'it["data"] == []'

  listed CI 'CI008;ABIDCIAB;'
  ends_with 0 settlectl bank directory find CI008 01113 011342912005 89
  said CI93CI0080111301134291200589 ABIDCIAB
  {
    transfer TYPO '' '<IBAN>SN08SN0100152000048500003053</IBAN>'
    transfer ABROAD '<BICFI>COTOBJBJ</BICFI>' '<IBAN>SN08SN0100152000048500003035</IBAN>'
  } | pain001
  ends_with 1 settlectl settlement send orders.xml --dry-run
  said 'CdtrAcct: the check digits' 'COTOBJBJ is not a bank of the country SN'
}

test_the_largest_directory_is_loaded_and_a_larger_one_is_refused() {
  start_development
  local rows=({100001..105000}';ACCRGHAC;A bank with a name of the usual length')
  listed GH "${rows[@]}"
  ends_with 0 settlectl bank directory find 10-50-00 --country gh
  said ACCRGHAC
  ends_with 65 load GH "${rows[@]}" '105001;ACCRGHAC;'
  said '1 to 5000 codes'
}

to_account() { # clearing number, more flags
  settlectl payout send 100 XOF --account "$(<payer)" --name 'A Shop' --account-number 31926819 --clearing-number "$@"
}

test_a_sort_code_reaches_the_bank_over_swift() {
  begin_payouts
  file_bank FILASNDA message=pacs.008.001.08
  ends_with 0 to_account 60-16-13 --bank LONDGB2L --town Leeds --country GB --method SWIFT --wait
  ends_with 0 settlectl bank file show "$(last_slice file)" --content
  said '<ClrSysMmbId><ClrSysId><Cd>GBDSC</Cd></ClrSysId><MmbId>601613</MmbId></ClrSysMmbId>'
}

test_a_layout_without_a_clearing_number_refuses_it_unless_it_only_names_the_bank() {
  begin_payouts
  blocks_of reference/bank-files.md '```json' | ends_with 0 settlectl record set file_layout dakar - --reason 'the guide of the bank'
  ends_with 0 approve file_layout dakar
  type=ach_file file_bank FILASNDA layout=dakar
  listed GB '601613;LONDGB2L;'
  listed SN 'SN010;DAKRSNDA;'
  ends_with 65 to_account 601613 --town Leeds --country GB
  said beneficiary/clearing_number 'cannot carry the clearing number 601613'
  ends_with 65 to_account SN01001520 --town Dakar --country SN
  said 'cannot carry the clearing number SN01001520'
  payer_has 1000000
  ends_with 0 to_account SN010 --town Dakar --country SN
  eventually slices_are sent
}
