"""A house with the controls of production, which may speak plain HTTP to a sandbox of its own."""
import http.client
import json
import os
import subprocess
import urllib.parse
from contextlib import closing
from pathlib import Path

from house import PROGRAM, Case, eventually

SOURCE = Path(os.environ["SETTLED_SOURCE"])
TOKEN = os.environ["CONNECTOR_INBOUND"] = "0123456789abcdef" * 2


def free_port():
    return int(subprocess.check_output(["python3", SOURCE / "tests/free_port.py"]))


def call(method, url, body=None, headers=()):
    address = urllib.parse.urlsplit(url)
    with closing(http.client.HTTPConnection(address.netloc, timeout=60)) as line:
        line.request(method, url.split(address.netloc, 1)[1], None if body is None else json.dumps(body), {"Content-Type": "application/json", **dict(headers)})
        reply = line.getresponse()
        return reply.status, json.loads(reply.read() or "{}")


class RailCase(Case):
    init_flags = ("--environment", "staging")  # A ledger of production would not start in development.

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.port = free_port()
        cls.backend = f"http://127.0.0.1:{cls.port}/{TOKEN}"
        cls.house.run([PROGRAM.with_name("settled-sandbox"), "--data-dir", "bank", "--key", "key-of-the-bank", "--port", "0"])
        cls.restart()
        eventually(Path("bank/sandbox.json").exists)
        cls.sandbox = json.loads(Path("bank/sandbox.json").read_text())["url"]

    @classmethod
    def restart(cls):
        cls.house.start(environment="development", sandbox_enabled="false", server_inbound_port=cls.port, settlement_inquiry_max_ms=1000)

    @classmethod
    def connect(cls, name, kind=None, **settings):
        cls.awa.post("connectors", name=name, type=kind or name, settings={"not_found_final_after_ms": 2000} | settings).ok()
        cls.kofi.approve("connector/" + name).ok()

    @classmethod
    def connect_pi_spi(cls, url, name="pi_spi", **more):
        cls.connect(name, "pi_spi", url=url, token_url=cls.sandbox + "/pi-spi/token", client_id="sandbox", client_secret="env:CONNECTOR_KEY",
                    **{"api_key": "env:CONNECTOR_KEY", "scope_prefix": "piz/", "alias": "house", "account": "1", "read_every_s": 1} | more)

    def fault(self, kind, **more):
        self.assertEqual(call("POST", self.sandbox + "/sandbox/faults", {"kind": kind, "count": 1, **more})[0], 201)

    def ended(self, payment):
        eventually(lambda: self.kofi.get(f"payments/{payment}/status")["final"])
        return self.kofi.get("payments/" + payment)

    def begin(self, kind, wallet, amount, **more):
        return self.shop.post("payments/initiate", type=kind, account=wallet["id"], amount=str(amount), currency="XOF", **more)

    def pay(self, *terms, **more):
        return self.ended(self.begin(*terms, **more).ok()["id"])

    def comes_in(self, amount, motif, **more):
        """Over PI-SPI."""
        at_rail = call("POST", self.sandbox + "/pi-spi/sandbox/receive", {"payeAlias": "house", "montant": amount, "motif": motif, **more})[1]["end2endId"]
        return self.ended(eventually(lambda: [one["id"] for one in self.kofi.get("payments?type=receive")["data"] if one["reference"] == at_rail])[0])

    def recall(self, payment, code):
        action = self.awa.post(f"settlements/{payment['id']}/recall", verdict=code, reason="a mistake").ok()
        self.kofi.post(f"actions/{action['id']}/approve", digest=action["digest"]).ok()

    def break_of(self, payment, kind):
        return eventually(lambda: [one for one in self.house.open_breaks() if one.get("settlement") == payment and one["kind"] == kind])[0]
