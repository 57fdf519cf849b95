# shellcheck shell=bash
# What the tests of payouts and of bank files share.

open_account() { # kind, bank, amount, currency, more flags; prints its id
  local id
  id=$(settlectl --json account open --kind "$1" --bank "$2" --currency "$4" "${@:5}" | member 'it["id"]')
  settlectl account fund "$id" "$3" "$4" --reference "IN-$id" >/dev/null
  echo "$id"
}
open_treasury() { open_account treasury "$1" "${2:-1000000}" XOF --external-id "SBX-$1-XOF" >said; } # bank, amount
begin_payouts() {
  start_development
  open_account vostro ABIDCIAB 1000000 XOF >payer
}
payer_has() { shows "accounts/$(<payer)" "it['balance'] == '$1' and it['held'] == '0'"; }

# The connector has the name of its bank, and so has the bank's folder.
add_file_bank() { # BIC, more settings
  agreed add "$1" --type "${type:-iso20022}" "url=${at:-$(url_of "$1")/files}" "paying_bank=$1" 'holder_name=The House' holder_town=Dakar \
    holder_country=SN holder_bic=SETLSNDA gather_ms="${gather:-100}" 'banks=*' poll_every_s=1 timeout_ms=1000 "${@:2}"
}
file_bank() { run_bank "$1" && open_treasury "$1" && add_file_bank "$@"; }

payout() { # amount, more flags
  settlectl --json payout send "$1" XOF --account "$(<payer)" --name "${payee:-Aïssatou Ndiaye}" \
    --iban "${iban:-SN08SN0100152000048500003035}" --bank "${bic:-DAKRSNDA}" "${@:2}"
}
# Of the newest payout:
newest() { api GET payouts | member "it['data'][0]$1"; }
slices_are() { shows payouts "' '.join(s['status'] for s in it['data'][0]['slices']) == '$*'"; }
last_slice() { newest "['slices'][-1]['${1:-id}']"; }

two_people() { # the command that asks
  settlectl --json "$@" >action.json
  ends_with 0 settlectl --as-approver action approve "$(member 'it["id"]' <action.json)" --digest "$(member 'it["digest"]' <action.json)"
}
books_are_right() { # banks
  local bank logs=()
  for bank in "$@"; do logs+=(--bank-log "$bank=$(url_of "$bank")"); done
  ends_with 0 settlectl verify "${logs[@]}"
}

refuses_next() { fault "$1" '{"kind":"refuse","op":"FILE","count":1,"code":"'"$2"'"}'; }

# Of the bank FILASNDA:
report() { # our message, the amount of the last slice, its status
  echo "<Document><CstmrPmtStsRpt><GrpHdr><MsgId>R</MsgId></GrpHdr><OrgnlGrpInfAndSts><OrgnlMsgId>$1</OrgnlMsgId></OrgnlGrpInfAndSts>
    <OrgnlPmtInfAndSts><TxInfAndSts><OrgnlEndToEndId>$(last_slice end_to_end_id)</OrgnlEndToEndId><TxSts>${3:-ACSC}</TxSts>
    <OrgnlTxRef><Amt><InstdAmt Ccy=\"XOF\">$2</InstdAmt></Amt></OrgnlTxRef></TxInfAndSts></OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>"
}
our_message() { api GET "bank-files/$(last_slice file)" | member 'it["message_id"]'; }
is_quarantined() { # name, why; reads the file
  cat >"$1"
  mv "$1" FILASNDA/files/inbox
  eventually compgen -G "FILASNDA/files/quarantine/*$1*"
  shows breaks "any(b['kind'] == 'faulty_file' and '$1' in b['detail'] and '$2' in b['detail'] for b in it['data'])"
}

bank_sends_statement() { curl -sf "$(url_of FILASNDA)/sandbox/files/statements?account=SBX-FILASNDA-XOF${1:+&format=$1}" -d ''; } # format

run_sshd() {
  rm -f sshd.log
  "$SETTLED_SOURCE/tests/peers/openssh/sshd.sh" ssh "$ssh_port" ${sshd_option:+"-o$sshd_option"} 2>>sshd.log &
  sshd=$!
  children+=("$sshd")
  eventually grep listening sshd.log
}
sftp_bank() { # more settings
  ssh_port=$(free_port)
  mkdir -p FILASNDA/files/{outbox,inbox,archive,quarantine}
  run_sshd
  at=sftp://127.0.0.1:$ssh_port$PWD/FILASNDA/files add_file_bank FILASNDA "user=$(id -un)" ssh_key=file:ssh/user_key \
    "host_key=$(cut -d' ' -f1,2 ssh/host_key.pub)" stable_for_ms="${stable:-0}" "$@"
}
rsa_pair() { openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=$1" -keyout "$1.key" -out "$1.pem" 2>/dev/null; }
