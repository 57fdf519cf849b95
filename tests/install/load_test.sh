# shellcheck shell=bash disable=SC2154
recorded() { settlectl verify --json | member 'it["recorded"]'; }

test_each_kind_of_a_mix_is_sent_and_found_in_the_books() {
  start_development
  settlectl server load --mix settlement=2,transfer,collect,disburse --clients 4 --duration 3 --json >report.json 2>said
  said "acknowledged"
  holds 'sorted(it["kinds"]) == ["collect", "disburse", "settlement", "transfer"]'
  holds 'sum(kind["acknowledged"] for kind in it["kinds"].values()) == it["acknowledged"] > 0'
  holds "it['booked']['completed'] == it['acknowledged'] == $(recorded) and it['books_balance']"
  holds '0 < it["answer_ms"]["p50"] <= it["answer_ms"]["p99"] <= it["answer_ms"]["max"]'

  settlectl server load --rate 10 --duration 2 --clients 4 --json >report.json 2>said
  holds 'it["sent"] + it["unsent"] == 20'
  stop_settled
}

test_refusals_and_failed_payments_are_counted_and_end_it_with_1() {
  start_development
  ends_with 1 settlectl server load --duration 0.5 --clients 2 --from-bank NONECIAB
  said "× unknown_bank" "acknowledged 0"
  curl -fsS "$(member 'it["sandbox"]' <settled-dev/endpoint.json)/sandbox/faults" -d '{"kind":"refuse","count":1}' >said
  ends_with 1 settlectl server load --duration 0.5 --clients 2
  said "failed 1 + open 0 + missing 0"
  ends_with 64 settlectl server load --mix wires
  stop_settled
}

test_an_acknowledgement_without_a_booking_is_found() {
  # A server that acknowledges each order and keeps none.
  python3 -c 'import http.server
class Forgetful(http.server.BaseHTTPRequestHandler):
    def answer(self, status, body):
        self.send_response(status); self.send_header("Content-Length", len(body)); self.end_headers(); self.wfile.write(body)
    def do_GET(self):
        self.answer(404 if "/settlements/" in self.path else 200, b"{\"environment\":\"staging\",\"ok\":true}")
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"])); self.answer(202, b"{\"id\":\"set_forgotten\"}")
server = http.server.HTTPServer(("127.0.0.1", 0), Forgetful)
print(server.server_port, flush=True)
server.serve_forever()' >port 2>forgetful.log &
  children+=("$!")
  eventually test -s port
  ends_with 1 settlectl --url "http://127.0.0.1:$(<port)" server load --rate 1 --duration 1 --clients 1 --from-bank ABIDCIAB --to-bank DAKRSNDA
  said "set_forgotten was acknowledged, and is not in the ledger"
}

test_the_demo_pays_nothing_twice_when_it_is_run_again() {
  start_development
  grep -q "settlectl --data-dir .* demo" settled.log
  ends_with 0 settlectl demo
  said "The books are right." "6 paid"
  local first
  first=$(recorded)
  ends_with 0 settlectl demo
  [[ $(recorded) == "$first" ]]
  stop_settled
}
