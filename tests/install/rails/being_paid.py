"""Another house pays our wallets through two real SDKs. The line between our SDK and us loses answers and notices."""
import contextlib
import http.client
import http.server
import json
import os
import random
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor

from house import eventually
from rail_house import RailCase, call

PAYER = os.environ.pop("MOJALOOP_SDK_URL")  # settled would take it for its own
SHORT_PAID = 900_001  # after this quote, one franc is prepared
TRANSFERS, ROUNDS = int(os.environ.get("TRANSFERS", "100")), 4


class LossyLine(http.server.BaseHTTPRequestHandler):
    def relay(self):
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
        is_lost = self.path.startswith("/transfers") and random.random() < 0.1
        if is_lost and self.command == "PUT":
            return
        with contextlib.suppress(OSError, http.client.HTTPException):
            status, answer = call(self.command, BeingPaid.backend + self.path, body)
            if not is_lost:
                self.send_response_only(status)
                self.send_header("Content-Type", "application/json")
                self.end_headers()
                self.wfile.write(json.dumps(answer).encode())

    do_GET = do_POST = do_PUT = relay


def pay(number, amount):
    url = PAYER + "/transfers"
    status, said = call("POST", url, {"homeTransactionId": str(amount), "amountType": "SEND", "currency": "XOF", "amount": str(amount),
                                      "transactionType": "TRANSFER", "from": {"idType": "MSISDN", "idValue": "2250512345678", "displayName": "Ali Kone"},
                                      "to": {"idType": "MSISDN", "idValue": number[1:]}})
    for step in ("acceptParty", "acceptQuote"):
        if status == 200:
            status, _ = call("PUT", f"{url}/{said['transferId']}", {step: True})


def journal():
    return call("GET", os.environ["MOJALOOP_JOURNAL_URL"])[1]


def committed():
    return {one["transferId"]: int(one["amount"]) for one in journal() if one["state"] == "COMMITTED"}


class BeingPaid(RailCase):
    def received(self, cursor=""):
        page = self.kofi.get("payments?limit=200" + cursor)
        return page["data"] + (self.received("&cursor=" + page["next_cursor"]) if page["next_cursor"] else [])

    def test_the_books_equal_the_journal(self):
        line = http.server.ThreadingHTTPServer(("127.0.0.1", int(os.environ["PAYEE_BACKEND"].split(":")[1])), LossyLine)
        threading.Thread(target=line.serve_forever, daemon=True).start()
        self.connect("mojaloop_sdk", url=os.environ["PAYEE_SDK_URL"], cache_url="env:CONNECTOR_PAYEE_CACHE", inbound_token="env:CONNECTOR_INBOUND")
        position, wallets = self.house.account(0, kind="nostro", bank="MOJA-CI"), [self.house.wallet(name="Awa Diop") for _ in range(5)]
        unknown = {"transferId": "3f2c1f0e-5b7a-4c58-9d0e-6a1b2c3d4e5f", "amount": "5", "currency": "XOF", "amountType": "SEND", "transactionType": "TRANSFER",
                   "from": {"idType": "MSISDN", "idValue": "2250512345678"}, "to": {"idType": "MSISDN", "idValue": wallets[0]["msisdn"][1:]}}
        eventually(lambda: call("POST", self.backend + "/transfers", unknown)[0] != 200 and "CACHE_URL" in str(self.kofi.get("concerns")))
        pay(wallets[0]["msisdn"], SHORT_PAID)
        self.assertEqual([(one["amount"], one["state"]) for one in journal()], [("1", "ABORTED")])
        for turn in range(1, ROUNDS + 1):
            payers = ThreadPoolExecutor(4)
            for amount in range(100, 100 + TRANSFERS):
                payers.submit(pay, wallets[amount % 5]["msisdn"], amount)
            eventually(lambda goal=turn * TRANSFERS // ROUNDS: len(committed()) >= goal)
            self.house.server.kill()
            self.house.server.wait()
            self.house.server = None
            payers.shutdown(cancel_futures=True)
            self.restart()
        eventually(lambda: all(one["state"] != "RESERVED" for one in journal()) and all(one["ended_at"] for one in self.received()))

        ours, paid = self.received(), committed()
        print(len(paid), "committed,", len(ours) - len(paid), "aborted after our yes")
        self.assertEqual({one["reference"]: int(one["amount"]) for one in ours if one["status"] == "CONFIRMED"}, paid)
        self.assertGreater(len(ours), len(paid))
        self.assertEqual(self.house.balance(position), sum(paid.values()))
        self.assertEqual([self.house.balance(one) for one in wallets], [sum(one for one in paid.values() if one % 5 == n) for n in range(5)])
        self.awa.ctl("verify", "--sandbox", "none")


unittest.main()
