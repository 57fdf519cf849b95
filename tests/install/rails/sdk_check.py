"""With ENABLE_TEST_FEATURES, the real SDK mixes up the hub's answers."""
import http.server
import json
import os
import subprocess
import threading
import unittest

from house import eventually
from rail_house import RailCase, call

SDK = os.environ.pop("MOJALOOP_SDK_URL")  # settled would take it for its own
HAS_TEST_FEATURES = os.environ["PAYER_TEST_FEATURES"] == "true"


def redis(*words):
    return subprocess.check_output(["redis-cli", "-u", os.environ["CONNECTOR_PAYER_CACHE"], *words], text=True).strip()


class Line(http.server.BaseHTTPRequestHandler):
    """Loses the last answer of a transfer. After each question, Redis looks as it would with the next of `faults`."""
    faults = ["the SDK writes elsewhere", "the SDK has kept a notice"]

    def relay(self):
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
        transfer = self.path.rpartition("/")[2]
        model = redis("GET", "transferModel_out_" + transfer)
        status, answer = call(self.command, SDK + self.path, body)
        if body == {"acceptQuote": True}:
            return
        if self.command == "GET" and model:
            fault = self.faults.pop(0) if self.faults else "none"
            self.server.questions.append(fault)
            redis("DEL", "request_" + transfer)
            if "elsewhere" in fault:
                redis("SET", "transferModel_out_" + transfer, model)
            if "notice" in fault:
                redis("SET", "request_" + transfer, "{}")
        self.send_response_only(status)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    do_GET = do_POST = do_PUT = relay


class SdkCheck(RailCase):
    def test_only_an_sdk_that_proves_to_have_no_test_features_is_believed(self):
        line = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Line)
        line.questions = []
        threading.Thread(target=line.serve_forever, daemon=True).start()
        self.connect("mojaloop_sdk", url=f"http://127.0.0.1:{line.server_port}", cache_url="env:CONNECTOR_PAYER_CACHE")
        self.house.account(1000, kind="nostro", bank="MOJA-CI")
        wallet = self.house.wallet(1000)
        sent = self.awa.post("payments/initiate", type="disburse", account=wallet["id"], amount="500", currency="XOF",
                             payee_msisdn="+2250512345678").ok()
        if HAS_TEST_FEATURES:
            eventually(lambda: "ENABLE_TEST_FEATURES" in json.dumps(self.kofi.get("connectors")))
        else:
            self.assertEqual(self.ended(sent["id"])["status"], "CONFIRMED")
            self.assertEqual(line.questions[2:], ["none"])
        self.assertEqual(len(call("GET", os.environ["MOJALOOP_JOURNAL_URL"])[1]), 0 if HAS_TEST_FEATURES else 1)

    def test_production_needs_the_cache_of_the_sdk(self):
        self.house.start()
        self.refused(self.awa.post("connectors", name="blind", type="mojaloop_sdk", settings={"url": "https://127.0.0.1:9"}), 422, "needs cache_url")


unittest.main()
