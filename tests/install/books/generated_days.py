"""generated_days.py DAYS: hledger reads the journal of `settlectl demo --days`."""
import csv
import datetime
import json
import subprocess
import sys
from decimal import Decimal
from pathlib import Path

from house import PROGRAM, TODAY, eventually

DAYS = int(sys.argv[1])


def ctl(*words, code=0):
    done = subprocess.run([PROGRAM.with_name("settlectl"), "--data-dir", "data", *words], stdout=subprocess.PIPE, text=True, check=False)
    assert done.returncode == code, (words, done.stdout)
    return done.stdout


def balances_in(journal):
    Path("books.journal").write_text(journal, encoding="utf-8")
    subprocess.run(["hledger", "-f", "books.journal", "check", "-s"], check=True)
    table = subprocess.check_output(["hledger", "-f", "books.journal", "balance", "--flat", "-N", "--layout=bare", "-O", "csv"], text=True)
    return {(account, currency): Decimal(amount) for account, currency, amount in csv.reader(table.splitlines()[1:])}


def compare_from(days_ago):
    since = ["--from", str(TODAY - datetime.timedelta(days=days_ago))]
    exports = (["journal"], ["journal", "--by", "day"], ["balance"])

    def balances():
        return json.loads(ctl("--json", "books", "balance", *since))["accounts"]

    def readings_of_the_same_books():
        """After its start, the server may pay a merchant whose plan is due."""
        before = balances()
        journals = [ctl("books", *words, *since, "--format", "hledger") for words in exports]
        return balances() == before and (before, journals)

    rows, journals = eventually(readings_of_the_same_books)
    ours = {(one["path"], one["currency"]): Decimal(one["closing"]) for one in rows if Decimal(one["closing"])}
    assert len(ours) > 15, ours
    for words, journal in zip(exports, journals):
        theirs = balances_in(journal)
        assert theirs == ours, (words, theirs.items() ^ ours.items())


def mtn_states_its_balance():
    account = json.loads(ctl("--json", "account", "list", "--bank", "MTN-GH"))["id"]
    digest = json.loads(ctl("--json", "treasury", "set", account, "--safeguarding", "yes"))["proposal"]["digest"]
    ctl("--as-approver", "record", "approve", "own_account", account, "--digest", digest)
    ctl("server", "job", "run", "treasury")
    cover = json.loads(ctl("--json", "cover", "--currency", "GHS", "--date", str(TODAY), code=2))
    (stated,) = (one for one in cover["accounts"] if one["account"] == account)
    assert Decimal(stated["balance"]) > 0 and stated["sha256"] and not stated["statement"], stated


ctl("demo", "--days", str(DAYS))
with subprocess.Popen([PROGRAM, "--data-dir", "data", "--http-port", "0", "--grpc-port", "0"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as server:
    try:
        eventually(Path("data/endpoint.json").exists)
        compare_from(DAYS + 2)
        compare_from(DAYS // 2)
        transfers = [json.loads(line) for line in ctl("--json", "treasury", "list").splitlines()]
        assert {one["type"] for one in transfers if one["state"] == "completed"} == {"refill", "sweep"}, transfers
        assert json.loads(ctl("--json", "books", "close", str(TODAY - datetime.timedelta(days=DAYS))))["state"] == "closed"
        assert json.loads(ctl("--json", "books", "close", str(TODAY - datetime.timedelta(days=1))))["state"] == "open"
        assert {one["of"] for one in json.loads(ctl("--json", "books", "margin", "--from", str(TODAY - datetime.timedelta(days=DAYS))))["rows"] if int(Decimal(one["paid"]))} == {"MTN-CI"}
        assert "COMP-" in ctl("settlement", "netting", "positions", "--bank", "DAKRSNDA")
        assert "out_" in ctl("participant", "merchant", "settlements", "marche-cocody")
        breaks = [json.loads(line) for line in ctl("--json", "break", "list").splitlines()]
        assert [one["kind"] for one in breaks] == ["bank_charge"], breaks
        ctl("cover")
        mtn_states_its_balance()
    finally:
        server.terminate()
