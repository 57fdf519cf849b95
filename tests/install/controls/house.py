"""An installation in the current folder, and its clients."""
import copy
import datetime
import fcntl
import http.client
import itertools
import json
import os
import re
import ssl
import shutil
import subprocess
import time
import unittest
import urllib.parse
import uuid
from pathlib import Path

PROGRAM = Path(os.environ.get("SETTLED_PROGRAM") or f"{os.environ['SETTLED_BIN']}/settled")
ONE_COPY = ["--replication", "accept_loss"]
DAILY_SUM = 1000
IBAN, OTHER_IBAN = "SN08SN0100152000048500003035", "CI93CI0080111301134291200589"
TODAY = datetime.datetime.now(datetime.timezone.utc).date()
numbers = itertools.count(221771000000)


def eventually(look):
    """Each look costs CPU that the servers need, so the pause grows with the wait."""
    began = time.monotonic()
    while not (found := look()):
        waited = time.monotonic() - began
        assert waited < 120, "not in time"
        time.sleep(min(max(waited / 4, 0.05), 0.7))
    return found


class Answer(dict):
    status, headers = 0, {}

    def ok(self, *statuses):
        assert self.status in statuses or (not statuses and self.status < 300), f"{self.status} {self}"
        return self


class Client:
    def __init__(self, house, key):
        self.house, self.key = house, key

    def call(self, method, path, body=None, **headers):
        is_file = isinstance(body, str)
        headers = {"X-API-Key": self.key, "Idempotency-Key": uuid.uuid4().hex,
                   "Content-Type": "application/xml" if is_file else "application/json",
                   **{name.replace("_", "-"): value for name, value in headers.items()}}
        line = self.house.line()
        line.request(method, "/api/v1/" + path, body if is_file or body is None else json.dumps(body), headers)
        reply = line.getresponse()
        answer = Answer(json.loads(reply.read() or "{}"))
        answer.status, answer.headers = reply.status, reply.headers
        return answer

    def get(self, path, **headers):
        return self.call("GET", path, **headers).ok()

    def download(self, path):
        line = self.house.line()
        line.request("GET", "/api/v1/" + path, headers={"X-API-Key": self.key})
        reply = line.getresponse()
        body = reply.read()
        assert reply.status == 200, body
        return body

    def post(self, path, **body):
        return self.call("POST", path, body)

    def put(self, record, **value):
        return self.call("PUT", "records/" + record, {"value": value})

    def approve(self, record):
        return self.post(f"records/{record}/approve", digest=self.get("records/" + record)["proposal"]["digest"])

    def transfer(self, sender, receiver, amount):
        return self.post("transfers", sender_msisdn=sender["msisdn"], receiver_msisdn=receiver["msisdn"], amount=str(amount), currency="XOF")

    def payout(self, wallet, amount, name="Aissatou Ndiaye", **more):
        return self.post("payouts", account=wallet["id"], amount=str(amount), currency="XOF", again=True,
                         beneficiary={"name": name, "iban": IBAN, "bank": "DAKRSNDA"}, **more)

    def ctl(self, *words, code=0):
        done = subprocess.run([PROGRAM.with_name("settlectl"), *self.house.flags, "--api-key", self.key, *words],
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        assert code is None or done.returncode == code, done.stdout
        return " ".join(done.stdout.split())


def install_once_or_copy(install):
    """`settled init` takes seconds. So the first test of a run leaves a copy of its installation for the others of that day."""
    if "SETTLED_PREPARED" not in os.environ:
        return install()
    prepared = Path(os.environ["SETTLED_PREPARED"], f"production-{TODAY}")
    files, settings = ["etc", "usb", "awa.key", "kofi.key"], Path("etc/settled.toml")
    with open(prepared.with_suffix(".lock"), "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (prepared / "made_in").exists():
            install()
            prepared.mkdir()
            subprocess.run(["cp", "-a", *files, prepared], check=True)
            return (prepared / "made_in").write_text(str(Path.cwd()))
    subprocess.run(["cp", "-a", *(prepared / one for one in files), "."], check=True)
    return settings.write_text(settings.read_text().replace((prepared / "made_in").read_text(), str(Path.cwd())))


class House:
    """In production, with the admins awa and kofi. `start` takes settings as variables."""

    def __init__(self, *init_flags):
        self.flags, self.children, self.server, self.kept_line = ["--config", "etc/settled.toml"], [], None, None
        self.data, self.clock_variables, self.seconds_ahead = Path("etc/data"), {}, 0
        if init_flags or PROGRAM != Path(os.environ.get("SETTLED_BIN", ""), "settled"):
            self.install(*init_flags)
        else:
            install_once_or_copy(self.install)
        settings = Path("etc/settled.toml")
        settings.write_text("".join(line for line in settings.read_text().splitlines(True) if not line.startswith("tls_")))
        self.awa, self.kofi = (Client(self, Path(f"{name}.key").read_text().strip()) for name in ("awa", "kofi"))

    def install(self, *init_flags):
        subprocess.run([PROGRAM, "init", *self.flags, "--person", "awa", "--person", "kofi", "--host", "127.0.0.1", "--http-port", "0",
                        "--daily-max", f"XOF={DAILY_SUM}", *ONE_COPY, *init_flags], stdout=subprocess.DEVNULL, check=True)
        if Path("backup-key.asc").exists():
            Path("usb").mkdir(exist_ok=True)
            copy_of_key = Path("backup-key.asc").replace("usb/backup-key.asc")
            subprocess.run([PROGRAM.with_name("settlectl"), *self.flags, "server", "backup-key", "confirm", copy_of_key], stdout=subprocess.DEVNULL, check=True)

    def run(self, command, **variables):
        with open("settled.log", "a", encoding="utf-8") as log:
            self.children.append(subprocess.Popen(command, stdout=log, stderr=log, env=os.environ | variables))
        return self.children[-1]

    def with_movable_clock(self):
        """From its next start on, the server follows `move_clock`. PostgreSQL and the banks keep the real time."""
        self.write_clock()
        self.clock_variables = {
            "LD_PRELOAD": str(next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))), "DONT_FAKE_MONOTONIC": "1",
            "FAKETIME_TIMESTAMP_FILE": str(Path("clock").resolve()), "FAKETIME_NO_CACHE": "1", "ASAN_OPTIONS": "verify_asan_link_order=0"}
        return self

    def move_clock(self, seconds):
        self.seconds_ahead += seconds
        self.write_clock()
        # A test would pass for the wrong reason if the server had kept its time.
        expected = time.time() + self.seconds_ahead
        made = self.awa.transfer(self.wallet(1), self.wallet(), 1).ok()["created_at"]
        assert datetime.datetime.fromisoformat(made).timestamp() >= expected, "the clock has not moved"

    def write_clock(self):
        Path("clock.new").write_text(f"+{self.seconds_ahead}\n")
        Path("clock.new").replace("clock")

    def start(self, **settings):
        self.stop()
        endpoint = self.data / "endpoint.json"
        endpoint.unlink(missing_ok=True)
        self.server = self.run([PROGRAM, *self.flags], GRPC_PORT="0", CONNECTOR_KEY="key-of-the-bank", **self.clock_variables,
                               **{"SETTLED_" + name.upper(): str(value) for name, value in settings.items()})
        eventually(lambda: endpoint.exists() or self.server.poll() is not None)
        self.endpoint = json.loads(endpoint.read_text())
        self.address = urllib.parse.urlsplit(self.endpoint["http"])
        return self

    def stop(self):
        if self.kept_line:
            self.kept_line.close()
        self.kept_line = None
        if self.server:
            self.server.terminate()
            assert self.server.wait() == 0

    def end(self):
        try:
            self.stop()
        finally:
            for child in self.children:
                child.terminate()
                child.wait()

    def back_up(self):
        self.stop()
        shutil.rmtree("backup", ignore_errors=True)
        subprocess.run(["cp", "-a", self.data / "postgres", "backup"], check=True)
        self.start()

    def restore(self, with_new_folder=False):
        self.stop()
        shutil.rmtree(self.data / "postgres")
        subprocess.run(["cp", "-a", "backup", self.data / "postgres"], check=True)
        if with_new_folder:
            self.forget_what_it_has_seen()
            self.awa.ctl("server", "quarantine")
        self.start()

    def crash(self):
        self.kept_line.close()
        self.server.kill()
        self.server.wait()
        self.server = self.kept_line = None

    def forget_what_it_has_seen(self):
        """The data folder becomes like a new one."""
        for name in ("high_water", "records_seen", "last_seal", "last_lift"):
            (self.data / name).unlink(missing_ok=True)
        shutil.rmtree(self.data / "payments_seen", ignore_errors=True)

    def in_books(self, statement_in_sql):
        return subprocess.run(["psql", self.endpoint["database_url"], "-qAtc", statement_in_sql], check=True, capture_output=True, text=True).stdout.strip()

    def hold(self, kind):
        """The record that a concern names."""
        return kind + "/" + eventually(lambda: re.search(kind + r" (restore-\d+)", str(self.awa.get("concerns"))))[1]

    def end_hold(self, kind):
        hold = self.hold(kind)
        self.awa.call("DELETE", "records/" + hold).ok(202)
        return self.kofi.approve(hold)

    def restore_and_lift_quarantine(self, with_new_folder=False):
        self.restore(with_new_folder)
        self.lift_quarantine()

    def lift_quarantine(self):
        self.start(settlement_lift_quarantine=re.findall(r"--lift-quarantine (\d+)", Path("settled.log").read_text())[-1])
        self.awa.post("connectors/files/release", reason="restored")

    def line(self):
        if not self.kept_line:
            self.kept_line = http.client.HTTPConnection(self.address.netloc)
        return self.kept_line

    def agree(self, record, **value):
        if self.awa.put(record, **value).ok().status == 202:
            self.kofi.approve(record).ok()

    def key_for(self, client, first=None, second=None, **more):
        made = (first or self.awa).post("keys", client=client, **more).ok()
        holder = Client(self, made.get("key") or made["first_half"] + (second or self.kofi).approve("key/" + made["id"]).ok()["second_half"])
        holder.key_id = made["id"]
        return holder

    def enrol(self, name, role="operator", participant="house", person=False):
        self.agree("client/" + name, participant=participant, role=role, person=person)
        return self.key_for(name)

    def merchant(self, name, amount):
        """Returns its system, which knows its wallet."""
        self.agree("participant/" + name, kind="merchant", name=name)
        system = self.enrol(name + "-erp", participant=name)
        system.wallet = self.wallet(amount, owner=name)
        return system

    def account(self, amount, **terms):
        account = self.awa.post("accounts", currency="XOF", **terms).ok()
        if "external_id" in terms and account["id"] in self.proposed("account_terms"):
            self.kofi.approve("account_terms/" + account["id"]).ok()
            account = self.awa.get("accounts/" + account["id"])
        if amount:
            self.fund(account, amount, account["id"])
        return account

    def fund(self, account, amount, reference):
        if self.awa.post(f"accounts/{account['id']}/fund", amount=str(amount), currency="XOF", reference=reference).ok().status == 202:
            self.kofi.approve("funding/" + self.proposed("funding")[0]).ok()

    def wallet(self, amount=0, **terms):
        return self.account(amount, kind="wallet", msisdn=f"+{next(numbers)}", **terms)

    def balance(self, account):
        return int(self.kofi.get("accounts/" + account["id"])["balance"])

    def proposed(self, kind):
        return [one["name"] for one in self.kofi.get("proposals")["data"] if one["kind"] == kind]

    def release(self, settlement, reason="checked"):
        action = self.awa.post(f"settlements/{settlement}/decide", verdict="release", reason=reason).ok()
        return self.kofi.post(f"actions/{action['id']}/approve", digest=action["digest"]).ok()

    def held(self):
        return self.kofi.get("held?limit=200")["data"]

    def open_breaks(self):
        return self.kofi.get("breaks?limit=200")["data"]

    def nostro(self):
        number = uuid.uuid4().hex[:12].upper()
        return self.account(0, kind="nostro", bank=number[:4].translate(str.maketrans("0123456789", "GHIJKLMNOP")) + "SNDA", external_id=number)

    def upload(self, account, opening, lines, **more):
        file = self.awa.call("POST", "bank-statements?account=" + account["id"], statement(account["external_id"], opening, lines, **more)).ok()
        self.awa.post("reconciliations", account=account["id"]).ok()
        return file

    def accept(self, file):
        self.awa.post(f"bank-statements/{file['id']}/accept", reason="from the portal").ok()
        self.kofi.approve("statement_acceptance/" + file["id"]).ok()
        for account in {one["our_account"] for one in self.awa.get("bank-statements/" + file["id"])["statements"]}:
            self.awa.post("reconciliations", account=account).ok()

    def theft_on_statement(self, amount):
        """A debit to a stranger, and an unrelated credit of the same size. Returns what one needs to hide them."""
        nostro = self.nostro()
        number = nostro["external_id"]
        file = self.upload(nostro, 0, [(amount, "From a client"), (-amount, "To Unknown Ltd")])
        lines = self.kofi.get(f"accounts/{nostro['id']}/proof")["lines"]
        return {"number": number, "account": nostro["id"], "file": file["id"], "lines": [one["id"] for one in lines]}

    def start_bank(self, folder):
        self.bank = self.run([PROGRAM.with_name("settled-sandbox"), "--tls", "--data-dir", folder, "--key-id", "settled", "--key", "key-of-the-bank", "--port", "0"])
        eventually(Path(folder, "sandbox.json").exists)
        self.bank_url = json.loads(Path(folder, "sandbox.json").read_text())["url"]
        self.bank_certificate = str(Path(folder, "certificate.pem").resolve())
        return self

    def at_another_bank(self):
        """Connectors that share a bank take each other's reports."""
        return copy.copy(self).start_bank("other-bank")

    def add_file_bank(self, amount):
        """FILASNDA takes payouts in files."""
        self.start_bank("bank")
        self.treasury = self.account(amount, kind="treasury", bank="FILASNDA", external_id="SBX-FILASNDA-XOF")
        self.awa.post("connectors", name="files", type="iso20022", settings=self.bank_settings()).ok()
        self.kofi.approve("connector/files").ok()
        self.open_on(range(1, 8))

    def open_on(self, weekdays):
        if self.awa.call("GET", "records/window/STAR-UEMOA").get("current"):  # it is open in business hours
            self.awa.call("DELETE", "windows/STAR-UEMOA").ok()
        self.awa.call("PUT", "windows/always", {"zone": "UTC", "weekdays": list(weekdays), "currency": "XOF",
                                                "sessions": [{"opens": "00:00", "cut_off": "23:59", "closes": "23:59"}]}).ok()
        for name in self.proposed("window"):
            self.kofi.approve("window/" + name).ok()

    def connect(self, name, kind, settings):
        self.awa.post("connectors", name=name, type=kind, settings=settings).ok()
        self.kofi.approve("connector/" + name).ok()
        eventually(lambda: self.awa.call("GET", "connectors/" + name).status == 200)

    def add_api_bank(self, **settings):
        """The sandbox of `add_file_bank` also answers as the connector api."""
        self.connect("api", "rest_bank", {
            "url": self.bank_url, "ca_file": self.bank_settings()["ca_file"], "key_id": "settled",
            "secret": "env:CONNECTOR_KEY", "not_found_final_after_ms": 1000} | settings)

    def bank_settings(self, **changed):
        return {"url": self.bank_url + "/files", "ca_file": self.bank_certificate,
                "bearer_token": "env:CONNECTOR_KEY", "paying_bank": "FILASNDA", "holder_name": "The House", "holder_town": "Dakar",
                "holder_country": "SN", "holder_bic": "SETLSNDA", "gather_ms": 100, "banks": ["*"], "poll_every_s": 1} | changed

    def bank_refuses_next(self):
        self.bank_does_next("refuse", code="AC04")

    def bank_does_next(self, fault, **terms):
        self.ask_bank("POST", "/sandbox/faults", json.dumps({"kind": fault, "op": "FILE", "count": 1} | terms))

    def ask_bank(self, method, path, body=None):
        bank = http.client.HTTPSConnection(self.bank_url.removeprefix("https://"), context=ssl.create_default_context(cafile=self.bank_certificate))
        bank.request(method, path, body, {"Authorization": "Bearer key-of-the-bank"})
        reply = bank.getresponse()
        text = reply.read().decode()
        bank.close()
        assert reply.status < 300, text
        return text


def statement(number, opening, lines, reversal=False, prefix="E2E", day=TODAY):
    """Without an opening balance it is an advice."""
    def balance(code, amount):
        return f'<Bal><Tp><CdOrPrtry><Cd>{code}</Cd></CdOrPrtry></Tp>{money(amount)}<Dt><Dt>{day}</Dt></Dt></Bal>'

    def money(amount):
        return f'<Amt Ccy="XOF">{abs(amount)}</Amt><CdtDbtInd>{"DBIT" if amount < 0 else "CRDT"}</CdtDbtInd>'

    name = uuid.uuid4().hex
    entries = "".join(f"<Ntry>{money(amount)}<RvslInd>{str(reversal).lower()}</RvslInd><Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>{day}</Dt></BookgDt>"
                      f"<NtryDtls><TxDtls><Refs><EndToEndId>{prefix}-{number}-{place}</EndToEndId></Refs><RmtInf><Ustrd>{text}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>"
                      for place, (amount, text) in enumerate(lines))
    message, part = ("BkToCstmrDbtCdtNtfctn", "Ntfctn") if opening is None else ("BkToCstmrStmt", "Stmt")
    balances = "" if opening is None else balance("OPBD", opening) + balance("CLBD", opening + sum(amount for amount, _ in lines))
    return (f"<Document><{message}><GrpHdr><MsgId>{name}</MsgId></GrpHdr><{part}><Id>{name}</Id>"
            f"<Acct><Id><Othr><Id>{number}</Id></Othr></Id><Ccy>XOF</Ccy></Acct>{balances}{entries}</{part}></{message}></Document>")


class Case(unittest.TestCase):
    """The tests of a class share one house."""
    init_flags = ()

    @classmethod
    def setUpClass(cls):
        cls.house = House(*cls.init_flags)
        cls.addClassCleanup(cls.house.end)
        cls.awa, cls.kofi = cls.house.awa, cls.house.kofi

    def refused(self, answer, status, words):
        self.assertEqual(answer.status, status, answer)
        self.assertIn(words, json.dumps(answer, ensure_ascii=False))
