# shellcheck shell=bash
# What the tests of tries and of facts share. They write the reports and statements of the bank FILASNDA themselves.
today=$(date -u +%F) at_the_bank=1000000 messages=0

begin_with_a_bank() { # settings of its connector
  begin_payouts
  file_bank FILASNDA "$@"
}
account_of() { api GET accounts | member "[a['id'] for a in it['data'] if a['kind'] == '$1'][0]"; }         # kind
accounts_have() { shows accounts "sum(int(a['balance']) for a in it['data'] if a['kind'] == '$1') == $2"; } # kind, amount
open_wallet() { settlectl --json account open --kind wallet --msisdn +221770000001 --currency XOF | member 'it["id"]'; }
agreed_record() { # kind, name, value
  ends_with 0 settlectl record set "$1" "$2" - --reason 'the board has decided it' <<<"$3"
  ends_with 0 approve "$1" "$2"
}
post() { # the expected status, path, key, body; the answer is in report.json
  [[ $(curl -s -o report.json -w '%{http_code}' "${url:?}/api/v1/$2" -H "X-API-Key: $(<settled-dev/api_key)" \
    -H "Idempotency-Key: $3" --json "$4") == "$1" ]]
}
dead_letters_are() { shows dead-letters "' '.join(s['id'] for s in it['data']) == '$*'"; }

breaks_are() { shows breaks "' '.join(sorted(b['kind'] + ':' + b['amount'] for b in it['data'] if b['state'] == 'open')) == '$*'"; }
the_break() { api GET breaks | member "[b['id'] for b in it['data'] if b['kind'] == '$1' and b['state'] == 'open'][0]"; } # kind
said_of_break() { shows breaks "any(b['kind'] == '$1' and '$2' in b['detail'] for b in it['data'])"; }                    # kind, words
two_people_close() {                                                                                                      # a break, more flags
  ends_with 0 settlectl break close "$1" --reason 'we have asked the bank' "${@:2}"
  ends_with 0 approve break_closing "$1"
}

look_for_debts() { ends_with 0 settlectl server job run retry; }

bank_sends() { # a document; returns when it was read
  local name=message-$((++messages)).xml
  echo "<Document>$1</Document>" >"$name"
  mv "$name" FILASNDA/files/inbox
  eventually test ! -e "FILASNDA/files/inbox/$name"
}
bank_reports() { # our message, our reference, the status, a reason
  bank_sends "<CstmrPmtStsRpt><GrpHdr><MsgId>R$messages</MsgId></GrpHdr><OrgnlGrpInfAndSts><OrgnlMsgId>$1</OrgnlMsgId></OrgnlGrpInfAndSts>
    <OrgnlPmtInfAndSts><TxInfAndSts><OrgnlEndToEndId>$2</OrgnlEndToEndId><TxSts>$3</TxSts>
    ${4:+<StsRsnInf><Rsn><Cd>$4</Cd></Rsn></StsRsnInf>}</TxInfAndSts></OrgnlPmtInfAndSts></CstmrPmtStsRpt>"
}
bank_returns() { # so much of the last slice, its id of the return, the reason
  bank_sends "<PmtRtr><GrpHdr><MsgId>R$messages</MsgId></GrpHdr><TxInf><RtrId>$2</RtrId>
    <OrgnlEndToEndId>$(last_slice end_to_end_id)</OrgnlEndToEndId><RtrdIntrBkSttlmAmt Ccy=\"XOF\">$1</RtrdIntrBkSttlmAmt>
    <RtrRsnInf><Rsn><Cd>${3:-AC04}</Cd></Rsn></RtrRsnInf></TxInf></PmtRtr>"
}

# The bank books a line. Its next statement has it.
lines=() booked=0
bank_books() { # the amount, below zero for a debit; what NtryDtls has
  local side=CRDT
  (($1 > 0)) || side=DBIT
  lines+=("<Ntry><Amt Ccy=\"XOF\">${1#-}</Amt><CdtDbtInd>$side</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>$today</Dt></BookgDt>
    <AcctSvcrRef>B$messages-${#lines[@]}</AcctSvcrRef><NtryDtls>${2:-}</NtryDtls></Ntry>")
  booked=$((booked + $1))
}
of_last_slice() { echo "<TxDtls><Refs><EndToEndId>$(last_slice end_to_end_id)</EndToEndId></Refs>${1:-}</TxDtls>"; } # more details
returned_for() { of_last_slice "<RtrInf><Rsn><Cd>$1</Cd></Rsn></RtrInf>"; }                                          # a reason
with_text() { echo "<TxDtls><RmtInf><Ustrd>$1</Ustrd></RmtInf></TxDtls>"; }

our_account='<Acct><Id><Othr><Id>SBX-FILASNDA-XOF</Id></Othr></Id><Ccy>XOF</Ccy></Acct>'
balance() { echo "<Bal><Tp><CdOrPrtry><Cd>$1</Cd></CdOrPrtry></Tp><Amt Ccy=\"XOF\">$2</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>$today</Dt></Dt></Bal>"; }
compare() { api POST reconciliations '{}' >said; }
statement() {
  echo "<BkToCstmrStmt><GrpHdr><MsgId>S$messages</MsgId></GrpHdr><Stmt><Id>S$messages</Id>$our_account
    $(balance OPBD "$at_the_bank")$(balance CLBD $((at_the_bank + booked)))${lines[*]}</Stmt></BkToCstmrStmt>"
}
bank_states() {
  bank_sends "$(statement)"
  at_the_bank=$((at_the_bank + booked)) lines=() booked=0
  compare
}
bank_advises() { # these lines, and never books them
  bank_sends "<BkToCstmrDbtCdtNtfctn><GrpHdr><MsgId>A$messages</MsgId></GrpHdr><Ntfctn><Id>A$messages</Id>$our_account
    ${lines[*]}</Ntfctn></BkToCstmrDbtCdtNtfctn>"
  lines=() booked=0
  compare
}

resolve_as_executed() {
  two_people doubt resolve "$(last_slice)" --verdict executed --reason 'a statement has it'
  compare
}

books_agree_with_the_bank() {
  compare
  breaks_are ''
  accounts_have treasury "$at_the_bank"
  shows reconciliations "[it['data'][0][sum] for sum in ('unmatched_lines', 'unmatched_entries', 'unexplained')] == [0, 0, '0']"
  books_are_right
}
