# shellcheck shell=bash disable=SC2154,SC2034
# The steps of check.sh for a release that has payouts. Each payout has an amount of its own, which is also its key.
#
#   100  returned, and archived with its month
#   200  returned by a report, and on a statement
#   300  30 returned by a report alone
#   400  returned on a statement alone
#   410  41 came back on a statement, without a reason; people gave that to the payer through its break
#   420  all came back in that way; people took the proposed compensation
#   500  85 came back without a reference; people gave that to the payer
#   600  in a file that the bank has paid in silence
#   700  waits for its connector, which people hold
#   800  refused; a statement has a credit of 80 with its reference, which people put into suspense if it has a break
treasury=SBX-SANDSNDA-XOF

member() { python3 -c 'import json, sys; print(eval(sys.argv[1], {"it": json.load(sys.stdin)}))' "$1"; } # it["x"]
api() { curl -fsS --noproxy '*' -H "X-API-Key: $(<"$data/api_key")" "$(endpoint http)/api/v1/$1" "${@:2}"; }
bank() { curl -fsS --noproxy '*' "$(endpoint sandbox)/sandbox/$1" -d "${2:-}"; }
in_books() { psql -qAt -v ON_ERROR_STOP=1 "$(endpoint database_url)" -c "$1"; }
books_say() { [[ $(in_books "select $1") == t ]]; }
is() { [[ $1 == "$2" ]] || { echo "found: $1"$'\n'"wanted: $2" && return 1; }; }

approve_record() { # kind, name
  old_client --as-approver record approve "$1" "$2" --digest "$(api "records/$1/$2" | member 'it["proposal"]["digest"]')"
}
approve_action() { # the one in action.json
  old_client --as-approver actions approve "$(member 'it["id"]' <action.json)" --digest "$(member 'it["digest"]' <action.json)"
}

payout() { # amount, more flags; prints its id
  client_of "$running" --json payout send "$1" XOF --key "$1" --account "$(<payer)" --name 'Awa Diop' \
    --iban SN08SN0100152000048500003035 --bank DAKRSNDA "${@:2}" | member 'it["id"]'
}
pay() { payout "$@" >"payout.$1"; }
slice() { api "payouts/$(<"payout.$1")" | member "it['slices'][0]['$2']"; } # amount, member
slice_is() { [[ $(slice "$1" status) == "$2" ]]; }
payer_has() { [[ $(api "accounts/$(<payer)" | member 'it["balance"] + " " + it["held"]') == "$1 ${2:-0}" ]]; } # balance, held

inbox_is_read() { [[ -z $(ls -A "$data/sandbox/files/inbox") ]]; }
bank_reports_return() { # the payout, the amount, the id of the message
  echo "<Document><PmtRtr><GrpHdr><MsgId>$3</MsgId></GrpHdr><TxInf><RtrId>BACK-$1</RtrId>
    <OrgnlEndToEndId>$(slice "$1" end_to_end_id)</OrgnlEndToEndId><RtrdIntrBkSttlmAmt Ccy=\"XOF\">$2</RtrdIntrBkSttlmAmt>
    <RtrRsnInf><Rsn><Cd>AC04</Cd></Rsn></RtrRsnInf></TxInf></PmtRtr></Document>" >"$3.xml"
  mv "$3.xml" "$data/sandbox/files/inbox" && await inbox_is_read
}
bank_books_return() { # the payout, the amount, the kind of the line
  bank statement-lines '{"id":"back-'"$1"'","account":"'$treasury'","amount":"'"$2"'","kind":"'"${3:-returned}"'",
    "reference":"'"$(slice "$1" end_to_end_id)"'"}'
}
bank_sends_statement() { # its format; a day has only one final statement
  local before
  before=$(in_books 'select count(*) from bank_statements_raw') && bank "files/statements?account=$treasury&format=${1:-camt.052}" &&
    await books_say "count(*) > $before from bank_statements_raw" && await inbox_is_read && api reconciliations --json '{}'
}

break_of() { api breaks | member "[b['id'] for b in it['data'] if b['kind'] == '$1' and b['amount'] == '$2'][0]"; } # kind, amount
book_to() {                                                                                                         # break, where to
  api "breaks/$1/close" --json '{"reason":"a return","book_to":"'"$2"'"}' && approve_record break_closing "$1"
}
# Release 18b5a12 proposes an action for this. Later releases propose the closing of the break.
compensate() { # break
  api "breaks/$1/close" --json '{"reason":"a return"}' >action.json || return
  if [[ $(member '"proposal" in it' <action.json) == True ]]; then approve_record break_closing "$1"; else approve_action; fi
}

pay_and_get_back() { # amount
  pay "$1" --wait && bank_reports_return "$1" "$1" "FIRST-$1" && bank_books_return "$1" "$1" && await slice_is "$1" returned
}

open_payout_accounts() {
  old_client --json account open --kind vostro --bank ABIDCIAB --currency XOF | member 'it["id"]' >payer &&
    old_client account fund "$(<payer)" 10000 XOF --reference IN-1 &&
    old_client --json account open --kind treasury --bank SANDSNDA --currency XOF --external-id $treasury | member 'it["id"]' >ours &&
    bank statement-lines '{"id":"in","account":"'$treasury'","amount":"10000","reference":"IN-2"}' &&
    old_client account fund "$(<ours)" 10000 XOF --reference IN-2
}

# The receiver writes each event that it takes to the file `received`. It takes none while the file `down` exists.
add_webhook() {
  python3 -c 'import http.server, os
class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        event, down = self.rfile.read(int(self.headers["Content-Length"])), os.path.exists("down")
        if not down: open("received", "ab").write(event + b"\n")
        self.send_response(503 if down else 200)
        self.send_header("Content-Length", "0")
        self.end_headers()
server = http.server.HTTPServer(("127.0.0.1", 0), Receiver)
print(server.server_port, flush=True)
server.serve_forever()' >receiver.port 2>receiver.log &
  receiver=$!
  await test -s receiver.port &&
    old_client --json webhook add "http://127.0.0.1:$(<receiver.port)/" --types 'payout.*' | member 'it["id"]' >webhook.id
}
was_received() { grep "\"type\":\"payout.$2\"" received | grep -q "$(<"payout.$1")"; } # amount, type

end_the_month() {
  in_books "do 'declare t text; p history_partitions; cut timestamptz := now() - interval ''1 day''; begin
    lock table settlement_transactions;
    delete from history_partitions where cut between begins and ends returning * into p;
    for t in select name from partitioned_tables loop execute format(''alter table %s detach partition %1\$s_%s'', t, p.suffix); end loop;
    call attach_partitions(p.suffix, p.begins, cut);
    call create_partitions(''second'', p.suffix);
    call attach_partitions(''second'', cut, p.ends); end'"
}
month_has_left() { old_client jobs run archive && books_say 'count(*) = 1 from archives'; }

# No statement may have a line of an archived day. So the release and its bank live that day in the past.
start_two_days_ago() {
  python3 -c 'import struct; open("clock", "wb").write(struct.pack("q", 2 * 86400 * 10**6))'
  local bare=("${bare[@]}" "DEMO_CLOCK=$work/clock")
  start "$old"
}

archive_a_month() {
  pay_and_get_back 100 && await was_received 100 reversed && bank_sends_statement camt.053 &&
    await books_say 'last_seq = (select max(last_seq) from seals where sealed_at is not null) from ledger_writers' &&
    stop TERM && start "$old" && await end_the_month && await month_has_left && books_say 'count(*) = 0 from settlement_transactions'
}

# Release 18b5a12 has no table of facts. A migration makes them of its returns.
has_facts() { books_say "to_regclass('payment_facts') is not null"; }
facts() {
  in_books "select s.amount, s.returned, f.kind, f.channel, f.amount from payment_facts f
            join settlement_transactions s on s.id = f.settlement_id order by s.amount, f.n"
}
expected_facts() {
  has_facts && facts && return
  printf '%s\n' '200|200|'{returned,credited}'|report|200' '300|30|'{returned,credited}'|report|30' \
    '400|400|'{returned,credited}'|report|400' '410|41|credited|people|41' '800|0|set_aside|people|80'
}

book_returns() {
  if has_facts; then partial_return=partial; else partial_return=reversed; fi # the type of its webhook
  pay_and_get_back 200 || return
  local amount
  for amount in 300 400 410 420 500; do pay $amount --wait || return; done
  bank faults '{"kind":"refuse","op":"FILE","count":1}' && pay 800 && await slice_is 800 failed && bank_books_return 800 80 &&
    bank_books_return 400 400 && bank_books_return 410 41 transfer && bank_books_return 420 420 transfer &&
    bank statement-lines '{"id":"unnamed","account":"'$treasury'","amount":"85"}' && bank_sends_statement &&
    book_to "$(break_of returned 41)" "$(<payer)" && compensate "$(break_of returned 420)" &&
    book_to "$(break_of unknown_to_us 85)" "$(<payer)" && { has_facts || book_to "$(break_of unknown_to_us 80)" suspense; } &&
    await was_received 500 succeeded && touch down && bank_reports_return 300 30 FIRST && await payer_has 8946
}

statements() { api bank-statements | member '[(one["id"], one["standing"]) for one in it["data"]]'; }

kill_with_payouts_in_flight() {
  bank faults '{"kind":"silent","op":"FILE","count":1}' && pay 600 && await slice_is 600 sent &&
    api connectors/sandbox_files/hold --json '{"reason":"the upgrade"}' && pay 700 && statements >statements.before &&
    expected_facts >facts.expected || return
  stop KILL || (($? == 128 + 9))
}

returns_are_facts() {
  facts | diff facts.expected - &&
    slice_is 200 returned && slice_is 300 partly_returned && slice_is 400 returned && slice_is 410 partly_returned &&
    slice_is 420 returned && slice_is 500 settled
}

payouts_in_flight_end() {
  statements | diff statements.before - && api connectors/sandbox_files/release --json '{"reason":"upgraded"}' &&
    is "$(payout 600)" "$(<payout.600)" && is "$(payout 700)" "$(<payout.700)" &&
    await slice_is 700 settled && bank_sends_statement && await slice_is 600 settled && await payer_has 7646
}

returns_are_told_again() {
  bank_reports_return 100 100 AGAIN-100 && bank_reports_return 200 200 AGAIN-200 && bank_reports_return 300 30 FIRST &&
    bank_reports_return 300 30 AGAIN-300 && bank_reports_return 400 400 AGAIN-400 && bank_reports_return 410 41 AGAIN-410 &&
    bank_reports_return 420 420 AGAIN-420 && bank_reports_return 500 85 AGAIN-500 &&
    bank_books_return 300 30 && bank_sends_statement camt.053 && payer_has 7646
}

webhook_catches_up() {
  rm down
  new_client webhook test "$(<webhook.id)" && await was_received 300 "$partial_return" && await was_received 600 succeeded &&
    await was_received 700 succeeded
}

archive_is_whole() {
  new_client server job run archive && new_client evidence check archive/*.manifest --key "$(new_client evidence key)" || return
  ! pay 100 2>refused && grep 'archive' refused && payer_has 7646
}

export_evidence() { old_client evidence key >public.key && old_client evidence "$(slice 200 id)" --out payout.evidence; }
evidence_is_valid() { is "$(new_client evidence key)" "$(<public.key)" && new_client evidence check payout.evidence --key "$(<public.key)"; }

verify_payouts() { # how many the bank must have paid
  new_client verify &&
    is "$(grep -c '"e2e":"ST.*"effect":true' "$data/sandbox/bank.jsonl")" "$1"
}
