# shellcheck shell=bash
# Host-to-host channels: OpenPGP, ZIP, names, receipts and logins, beside OpenSSH and GnuPG.

g() { gpg --homedir gnupg --quiet --batch --pinentry-mode loopback --passphrase sesame --s2k-count 65536 --trust-model always "$@"; }
pgp_keys() { # name, when they end, more options
  if [[ ! -d gnupg ]]; then
    mkdir -m 700 gnupg # its agent ends when the folder goes
    echo 's2k-count 65536' >gnupg/gpg-agent.conf
    echo sesame >passphrase
  fi
  g "${@:3}" --quick-gen-key "$1" future-default default "$2"
  g -a --export "=$1" >"$1.pub"
  g -a --export-secret-keys "=$1" >"$1.sec"
}
with_pgp=(pgp_key=file:house.sec pgp_passphrase=file:passphrase pgp_bank_key=file:bank.pub)
arrives() { cat >"$1" && mv "$1" FILASNDA/files/inbox; } # name
uploaded() { compgen -G 'FILASNDA/files/outbox/*'; }
in_zip() { python3 -c 'import sys, zipfile
with zipfile.ZipFile(sys.stdout.buffer, "w", zipfile.ZIP_DEFLATED) as z: z.writestr(sys.argv[1], sys.stdin.buffer.read())' "$1"; }

test_gpg_reads_our_files_and_only_what_the_bank_has_signed_and_encrypted_counts() {
  pgp_keys house never
  pgp_keys bank 5d
  pgp_keys next never
  pgp_keys old 1d --faked-system-time 20250101T000000
  begin_payouts
  open_treasury FILASNDA
  sftp_bank "${with_pgp[@]}" zip=true 'file_name=C042_{date}_{short_id}{ending}'
  eventually is_a_concern renewal
  ends_with 65 settlectl connector set FILASNDA pgp_bank_key=file:old.pub
  said 'has expired at 2025-01-02'
  ends_with 65 settlectl connector set FILASNDA 'file_name=PAY_{date}.xml'
  said 'no file replaces another'
  payout 250 >said
  eventually uploaded
  [[ $(uploaded) =~ /C042_[0-9]{8}_[0-9A-Z]{12}\.xml\.zip\.pgp$ ]]
  g --status-file said -d "$(uploaded)" >ours.zip
  said GOODSIG DECRYPTION_OKAY
  python3 -m zipfile -e ours.zip ours
  grep -q "$(last_slice end_to_end_id)" ours/C042_*.xml

  report "$(our_message)" 250 RJCT >refusal
  is_quarantined plain 'not encrypted' <refusal
  g -a -u =bank -s <refusal | is_quarantined signed 'not encrypted'
  g -r =house -e <refusal | is_quarantined unsigned 'no OpenPGP signature'
  g -u =house -r =house -se <refusal | is_quarantined mirrored 'our own key'
  g -u =next -r =house -se <refusal | is_quarantined stranger 'signer is not in'
  for _ in 1 2; do g -u =bank -r =house -se <refusal; done | is_quarantined two 'one message in each file'
  { report "$(our_message)" 250 ACTC && echo "<!-- $(openssl rand -hex 9999) -->"; } | g -u =bank -r =house -z 0 -se | arrives long.gpg
  eventually compgen -G 'FILASNDA/files/archive/*long*'
  head -c 140M /dev/zero | g -u =bank -r =house -z 1 -se | is_quarantined bomb 'unpacks to more'
  head -c 140M /dev/zero | in_zip zeros | is_quarantined zipped 'unpacks to more'
  python3 -W ignore -c 'import sys, zipfile
with zipfile.ZipFile(sys.stdout.buffer, "w") as z: [z.writestr("report.xml", text) for text in "ab"]' |
    g -u =bank -r =house -se | is_quarantined namesakes 'two parts of one name'
  echo 'wrong name' | is_quarantined C042.nak 'wrong name'
  slices_are sent

  cat old.pub bank.pub next.pub >all.pub
  agreed set FILASNDA pgp_bank_key=file:all.pub
  report "$(our_message)" 250 | in_zip report.xml | g -a -u =next -r =house -se | arrives answer.zip.asc
  eventually payer_has 999750
}

test_a_file_counts_if_all_its_layers_together_keep_the_banks_promise() {
  pgp_keys house never
  pgp_keys bank never
  begin_payouts
  open_treasury FILASNDA
  sftp_bank "${with_pgp[@]}"
  payout 250 >said
  eventually slices_are sent
  accepted() { report "$(our_message)" 250 ACTC && echo "<!-- $1 -->"; }
  is_read() { arrives "$1" && eventually compgen -G "FILASNDA/files/archive/*$1*"; }
  ahead() { g --faked-system-time "$(($(date +%s) + $1))" "${@:2}"; }

  accepted 1 | g -u =bank -s | g -r =house -e | is_read two_passes
  accepted 2 | g -u =bank -z 0 -s | in_zip report.xml.gpg | g -a -r =house -e | is_read zip_between
  accepted 3 | g -u =bank --clearsign | g -r =house -e | is_read clear
  accepted 4 | ahead 300 -u =bank -r =house -se | is_read early
  pgp_keys next never
  accepted 13 | g -u =bank -u =next -r =house -se | is_read old_and_new_key
  accepted 14 | g -u =next -u =bank -s | g -r =house -e | is_read new_and_old_key
  accepted 15 | g -u =bank -R =house -se | is_quarantined hidden 'hides its recipient'
  accepted 5 | ahead 3600 -u =bank -r =house -se | is_quarantined future 'ten minutes ahead'
  for n in 6 7; do accepted $n | g -u =bank -z 0 -s; done | g -r =house -e | is_quarantined two 'one message in each file'
  accepted 8 | g -u =bank --clearsign | sed s/ACTC/RJCT/ | g -r =house -e | is_quarantined changed 'changed after signing'

  g --cert-digest-algo SHA1 --quick-gen-key weak rsa2048 sign,encr never
  g -a --export =weak >weak.pub
  ends_with 65 settlectl connector set FILASNDA pgp_bank_key=file:weak.pub
  said 'certifies itself with SHA-1'
  g --quick-gen-key rsa rsa2048 sign,encr never
  g -a --export =bank =rsa >both.pub
  agreed set FILASNDA pgp_bank_key=file:both.pub pgp_bank_files=signed
  accepted 9 | g -u =rsa --digest-algo SHA1 -s | is_quarantined weak 'signed with SHA1'
  accepted 10 | g -r =house -e | is_quarantined unsigned 'no OpenPGP signature'
  accepted 11 | g -u =bank -s | is_read signed_only

  agreed set FILASNDA pgp_bank_files=encrypted
  accepted 12 | is_quarantined plain 'not encrypted'
  report "$(our_message)" 250 | g -r =house -e | is_read encrypted_only
  eventually payer_has 999750
}

test_an_unsigned_answer_does_not_count_through_another_connector_of_its_bank() {
  pgp_keys house never
  pgp_keys bank never
  begin_payouts
  open_treasury FILASNDA
  sftp_bank "${with_pgp[@]}"
  mkdir -p plain/{inbox,archive,quarantine}
  agreed add reader --type statements "url=sftp://127.0.0.1:$ssh_port$PWD/plain" paying_bank=FILASNDA poll_every_s=1 stable_for_ms=0 \
    "user=$(id -un)" ssh_key=file:ssh/user_key "host_key=$(cut -d' ' -f1,2 ssh/host_key.pub)"
  payout 250 >said
  eventually slices_are sent
  report "$(our_message)" 250 RJCT >refusal
  mv refusal plain/inbox
  eventually compgen -G 'plain/quarantine/*refusal*'
  slices_are sent
}

test_a_second_upload_has_the_same_bytes() {
  pgp_keys house never
  pgp_keys bank never
  begin_payouts
  open_treasury FILASNDA
  sftp_bank "${with_pgp[@]}" refuses_duplicates=true
  payout 250 >said
  eventually counts 1 "bank_files where state = 'delivered'"
  mv "$(uploaded)" first
  # As after a crash between the upload and its record.
  sql "update bank_files set state = 'in_doubt'" "$(database)"
  eventually counts 1 "bank_files where state = 'delivered' and uploads = 2"
  cmp first "$(uploaded)"

  agreed set FILASNDA refuses_duplicates=false
  rm "$(uploaded)"
  sql "update bank_files set state = 'in_doubt'" "$(database)"
  arrives "$(our_message).xml.ACK" </dev/null
  eventually counts 1 "bank_files where state = 'delivered' and uploads = 2"
  counts 0 breaks
}

test_an_old_host_key_is_named_and_a_prompt_gets_the_password() {
  begin_payouts
  mkdir ssh
  ssh-keygen -q -t rsa -b 2048 -N '' -f ssh/host_key
  sshd_option=HostKeyAlgorithms=ssh-rsa sftp_bank
  eventually grep -q 'only as ssh-rsa' settled.log

  echo sesame >password
  ssh_port=$(free_port)
  /usr/bin/python3 "$SETTLED_SOURCE/tests/peers/openssh/prompting_server.py" "$ssh_port" ssh/user_key >prompted.log 2>&1 &
  children+=($!)
  agreed add reader --type statements "url=sftp://127.0.0.1:$ssh_port" user=house password=file:password paying_bank=DAKRSNDA \
    "host_key=$(<ssh/user_key.pub)"
  eventually grep -q 'listed inbox' prompted.log
  shows connectors "{c['name']: c['carries'] for c in it['data'] if c['source'] == 'record'} == {'FILASNDA': ['payouts'], 'reader': []}"
}

test_a_bank_of_files_is_certified_and_a_connector_reads_only_its_statements() {
  begin_payouts
  rsa_pair house
  run_bank FILASNDA --client-signer house.pem
  open_treasury FILASNDA
  add_file_bank FILASNDA status=testing refuses_duplicates=true message=pacs.008.001.08 methods=SWIFT signing_key=file:house.key \
    signing_certificate=file:house.pem header_signature=true
  settlectl --json connector certify FILASNDA >report.json
  holds '[c["name"] for c in it["cases"] if c["result"] == "passed"] == ["payment", "refusal", "duplicate", "recall"]'
  python3 "$SETTLED_SOURCE/tests/install/banks/header_signature.py" house.pem FILASNDA/files/received/*

  run_bank FILBSNDA --pay-duplicates
  add_file_bank FILBSNDA status=testing refuses_duplicates=true
  ends_with 1 settlectl --json connector certify FILBSNDA
  cp said report.json
  holds '[(c["name"], c["finding"]) for c in it["cases"] if c["result"] != "passed"] == [("duplicate", "paid_twice")]'

  agreed add reader --type statements "url=$(url_of FILASNDA)/files" paying_bank=FILASNDA poll_every_s=1
  bank_sends_statement
  eventually counts 1 "bank_files where connector = 'reader' and format = 'statement'"
}

test_the_answers_to_an_mt103_end_it_and_a_nak_calls_people() {
  begin_payouts
  open_treasury FILASNDA
  type=swift_mt sftp_bank
  field_20() { last_slice end_to_end_id | cut -c-16; }
  sends() { payout "$1" >said && eventually uploaded && mv "$(uploaded)" sent.fin; }
  sends 200
  grep -q '^:59:/' sent.fin
  echo "<Document><FIToFIPmtStsRpt><TxInfAndSts><OrgnlGrpInf><OrgnlMsgId>$(field_20)</OrgnlMsgId></OrgnlGrpInf><TxSts>RJCT</TxSts>
    </TxInfAndSts></FIToFIPmtStsRpt></Document>" | arrives second.xml
  eventually payer_has 1000000
  sends 300
  printf '%s\r\n' '{1:F01SETLSNDAAXXX0001000002}{2:O9001200270101FILASNDAAXXX00010000012701011200N}{4:' :20:B7 ":21:$(field_20)" \
    :25:SBX-FILASNDA-XOF :32A:270101XOF300, '-}' | arrives third.fin
  eventually payer_has 999700
  counts 0 breaks
  sends 100
  { echo -n '{1:F21SETLSNDAAXXX0001000001}{4:{177:2701011200}{451:1}{405:T27006}}' && cat sent.fin; } | arrives first.nak
  eventually counts 1 breaks
  [[ $(last_slice status) != failed ]]
}
