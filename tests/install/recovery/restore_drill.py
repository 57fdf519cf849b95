"""The restore drill: ./dev drill --restore [--seeds N] [--first S] [--payments N] [--jobs N] [--keep]

Each seed makes payments of all kinds in a production installation, and loses the last part of its database, with or
without the data folder. Staff then do what `settlectl server lost` tells them, while clients repeat their orders
under their old keys. The banks' log is the judge.
"""
import argparse
import collections
import concurrent.futures
import dataclasses
import itertools
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import traceback
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "controls"))
from house import IBAN, PROGRAM, TODAY, House, eventually  # noqa: E402

FUNDS = 10**9
MOMENTS = ("before the statements", "after the statements", "after the decision", "after the sign-off", "never")


@dataclasses.dataclass
class Payment:
    """No two have the same amount, so the amount names it in the banks' log and on statements."""
    kind: str
    amount: int
    payer: str | None = None
    payee: str | None = None
    request: tuple | None = None  # The client, the path and the body; a plan or a payroll has none.
    fee: int = 0  # A sale costs 2 %.
    id: str = ""
    comes_again: str = "never"

    @property
    def is_inside(self):
        return bool(self.payer and self.payee)

    def effect_on(self, account):
        return (self.amount - self.fee if account == self.payee else 0) - (self.amount if account == self.payer else 0)

    def send(self):
        client, path, body = self.request
        return client.call("POST", path, body, Idempotency_Key=f"key-{self.amount}")


class World:
    """A house with a bank that takes files, a bank with an API, an operator, and a merchant with some wallets."""

    def __init__(self, chance):
        self.chance, self.payments, self.amounts = chance, [], itertools.count(1_000, 7)
        self.house = House()
        self.awa, self.kofi = self.house.awa, self.house.kofi

    def start(self, **settings):
        self.house.start(limits_on_behalf_max=f"XOF={FUNDS}", settlement_send_begins_max_ms=1000, **settings)

    def open(self):
        house = self.house
        self.start()
        house.add_file_bank(0)
        self.nostro = house.account(0, kind="nostro", bank="DAKRSNDA", default=True, external_id="SBX-DAKRSNDA-XOF")
        self.operator = house.account(0, kind="nostro", bank="PAWA-SN", external_id="SBX-PAWA-SN-XOF")
        self.ours = (house.treasury, self.nostro, self.operator)
        for account in self.ours:
            house.fund(account, FUNDS, "CAPITAL-" + account["bank"])
            self.bank_credits(account, FUNDS, "CAPITAL-" + account["bank"])
        house.add_api_bank(banks=["DAKRSNDA"], send_timeout_ms=3000)
        house.connect("pawapay", "pawapay", {"url": house.bank_url + "/pawapay", "token": "env:CONNECTOR_KEY",
                                             "ca_file": house.bank_certificate, "not_found_final_after_ms": 1000, "send_timeout_ms": 3000})
        house.agree("fee_schedule/XOF-collect", paid_by="receiver", bands=[{"percent": "2"}])
        self.shop = house.merchant("shop", 0)
        self.wallets = [house.wallet(FUNDS // 10, owner="shop") for _ in range(3)]
        self.vostro = house.account(FUNDS // 10, kind="vostro", bank="ABIDCIAB")
        self.opening = {one["id"]: FUNDS // 10 for one in (*self.wallets, self.vostro)} | {self.shop.wallet["id"]: 0}
        house.agree("merchant_plan/" + self.shop.wallet["id"], merchant="shop", currency="XOF", delay_days=0,
                    weekdays=[TODAY.isoweekday() % 7 + 1], bank_account={"name": "Librairie", "account_number": IBAN, "bank": "ORABSNDA"})

    def bank_credits(self, account, amount, reference):
        self.house.ask_bank("POST", "/sandbox/statement-lines",
                            json.dumps({"id": reference, "account": account["external_id"], "amount": str(amount), "reference": reference}))

    def order(self, kind, payer=None, payee=None):
        """Makes a payment that a client can repeat, without waiting for its end."""
        amount, wallet = next(self.amounts), payer or self.chance.choice(self.wallets)
        other = payee or self.chance.choice([one for one in self.wallets if one is not wallet])
        money = {"amount": str(amount), "currency": "XOF"}
        sides, client, path, body = {
            "transfer": ((wallet, other), self.shop, "transfers", {"sender_msisdn": wallet["msisdn"], "receiver_msisdn": other["msisdn"]}),
            "sale": ((None, other), self.shop, "payments/initiate", {"type": "collect", "account": other["id"], "payer_msisdn": "+221773000001"}),
            "disbursement": ((wallet, None), self.shop, "payments/initiate", {"type": "disburse", "account": wallet["id"], "payee_msisdn": "+221773000002"}),
            "payout": ((wallet, None), self.shop, "payouts", {"account": wallet["id"], "beneficiary": {"name": "Aissatou Ndiaye", "iban": IBAN, "bank": "ORABSNDA"}}),
            "obligation": ((self.vostro, None), self.awa, "settlements", {"obligation_id": f"O-{amount}", "from_bank": "ABIDCIAB", "to_bank": "DAKRSNDA", "method": "LOCAL_ACH"}),
        }[kind]
        payment = Payment(kind, amount, *(one and one["id"] for one in sides), (client, path, body | money), (amount + 25) // 50 * (kind == "sale"))
        payment.id = payment.send().ok()["id"]
        self.payments.append(payment)
        return payment

    def refund(self):
        paid = self.order("transfer")
        refund = Payment("refund", paid.amount - 3, paid.payee, paid.payer, (self.shop, "refunds", {"payment": paid.id, "amount": str(paid.amount - 3)}))
        refund.send().ok()
        self.payments.append(refund)

    def funding(self):
        wallet, amount = self.chance.choice(self.wallets), next(self.amounts)
        self.bank_credits(self.nostro, amount, f"DEPOSIT-{amount}")
        self.house.fund(wallet, amount, f"DEPOSIT-{amount}")
        self.payments.append(Payment("funding", amount, payee=wallet["id"]))

    def payroll(self):
        """Returns its account and its rows: two for our own wallets, and two for an operator's."""
        payer, *staff = self.wallets
        rows = [(one["msisdn"], next(self.amounts), one["id"]) for one in staff] + [(f"+22177300001{n}", next(self.amounts), None) for n in (1, 2)]
        job = self.approve_payroll(payer, "msisdn,amount\n" + "".join(f"{number},{amount}\n" for number, amount, _ in rows)).ok()
        eventually(lambda: self.awa.get("bulk/" + job["id"])["state"] == "DONE")
        self.payments += [Payment("row", amount, payer["id"], payee) for _, amount, payee in rows]
        return payer, rows

    def approve_payroll(self, payer, file):
        job = self.shop.call("POST", "bulk?account=" + payer["id"], file, Content_Type="text/csv").ok()
        first = self.awa.post(f"bulk/{job['id']}/approve", digest=job["digest"])
        return self.kofi.post(f"bulk/{job['id']}/approve", digest=job["digest"]) if first.status == 200 else first

    def settle_merchant(self):
        sale = self.merchants_sale = self.order("sale", payee=self.shop.wallet)
        self.wait_for_ends()
        self.awa.post("merchants/shop/settle").ok()
        self.payments.append(Payment("merchant's settlement", sale.amount - sale.fee, self.shop.wallet["id"]))

    def order_some(self, count):
        for _ in range(count):
            kind = self.chance.choice(("transfer", "transfer", "sale", "disbursement", "payout", "obligation", "refund"))
            self.refund() if kind == "refund" else self.order(kind)

    def open_orders(self, statuses=("PENDING", "VALIDATING", "FUNDS_LOCKED", "EXECUTING", "CONFIRMING")):
        """One query, so that no order slips from one status into another between two."""
        wanted = ", ".join(f"'{status}'" for status in statuses)
        return self.house.in_books(f"select flow, amount, status, waiting_detail from settlement_transactions where status in ({wanted})")

    def wait_for_ends(self, *statuses, meanwhile=lambda: True):
        try:
            eventually(lambda: meanwhile() and not self.open_orders(*statuses))
        except AssertionError:
            raise AssertionError(f"these orders do not end: {self.open_orders(*statuses)}") from None

    def times_paid(self):
        lines = (json.loads(line) for line in Path("bank/bank.jsonl").read_text().splitlines())
        return collections.Counter(abs(one["amount"]) for one in lines if one.get("effect") is True and one.get("e2e"))


class Staff:
    """Two people who follow the list. They count their commands, but not those for statements."""

    def __init__(self, world):
        self.world, self.commands, self.approvals, self.left_in_suspense = world, 0, 0, set()

    def run(self, person, *words):
        self.commands += 1
        return person.ctl(*words, code=None)

    def read_list(self):
        self.commands += 1
        return self.world.awa.get("lost-payments")

    def agree(self, *words):
        asked = self.run(self.world.awa, "server", "lost", *words)
        record = re.search(r"settlectl record approve (\S+) (\S+)", asked)
        assert record, asked
        digest = self.world.kofi.get(f"records/{record[1]}/{record[2]}")["proposal"]["digest"]
        said = self.run(self.world.kofi, "record", "approve", record[1], record[2], "--digest", digest)
        assert self.world.kofi.get(f"records/{record[1]}/{record[2]}")["proposal"] is None, said
        self.approvals += 1

    def import_statement(self, account):
        shown = self.world.house.ask_bank("GET", f"/sandbox/statements?account={account['external_id']}&format=camt.053")
        file = self.world.awa.call("POST", "bank-statements?account=" + account["id"], shown).ok()
        self.world.house.accept(file)

    def decide(self, knows_accounts):
        """They find out whose some of the lines are. The sign-off puts the others into suspense."""
        payments = {one.amount: one for one in self.world.payments}
        items = self.read_list()["items"]
        bookings = []
        for line in (one for one in items if one["kind"] == "line" and not one["account"]):
            payment = payments[int(line["amount"])]
            if payment.kind in ("funding", "merchant's settlement") or (knows_accounts and self.world.chance.random() < 0.7):
                bookings += ["--book", f"{line['id']}={payment.payer or payment.payee}"]
        if bookings or any(one["can_be_replayed"] or one["kind"] == "line" and one["account"] for one in items):
            self.agree("decide", *bookings, "--reason", "the restore drill")


class Round:
    def __init__(self, seed, lost_count):
        self.chance = chance = random.Random(seed)
        self.world = World(chance)
        self.staff = Staff(self.world)
        self.is_large, self.lost_count = lost_count is not None, lost_count or chance.randint(8, 20)
        self.keeps_folder = self.is_large or seed % 3 != 0
        self.has_late_statement = not self.is_large and self.keeps_folder and seed % 4 == 0

    def before_the_loss(self):
        world, house = self.world, self.world.house
        world.open()
        world.order_some(4)
        world.wait_for_ends()
        world.awa.post("connectors/api/hold", reason="the backup shall have an unsent order").ok()
        world.order("obligation")
        world.wait_for_ends(("EXECUTING",))
        world.awa.ctl("server", "backup", "books.dump")
        kept = len(world.payments)
        self.release("api")
        world.funding()
        world.order_some(self.lost_count)
        self.payroll = world.payroll()
        world.settle_merchant()
        world.wait_for_ends()
        self.lost = world.payments[kept:]
        for payment in (one for one in self.lost if one.request):
            payment.comes_again = self.chance.choice(MOMENTS[:2] if self.is_large else MOMENTS)
            # Without the data folder, only its client knows a transfer. A refund names an id that is lost with it.
            if payment.is_inside and not self.keeps_folder:
                payment.comes_again = "never" if payment.kind == "refund" else MOMENTS[0]
        house.ask_bank("POST", "/sandbox/faults", json.dumps({"kind": "pay_twice", "bank": "DAKRSNDA", "rate": 1}))

    def release(self, connector):
        self.world.awa.post(f"connectors/{connector}/release", reason="it may send").ok()

    def lose_and_restore(self):
        house = self.world.house
        database = int((house.data / "postgres/data/postmaster.pid").read_text().split()[0])
        house.crash()
        eventually(lambda: not Path(f"/proc/{database}/cwd").exists())
        shutil.rmtree(house.data / "postgres")
        if not self.keeps_folder:
            house.forget_what_it_has_seen()
        self.staff.run(self.world.awa, "server", "restore", "books.dump", "--secret-key", "usb/backup-key.asc")
        self.world.start()
        self.staff.commands += 1

    def clients_repeat(self, moment):
        for payment in (one for one in self.lost if one.comes_again == moment):
            answer = payment.send()
            if payment.kind == "refund" and answer.status >= 400 and MOMENTS.index(moment) < 2:
                continue  # It names its transfer by an id that is lost. The replay makes it again.
            is_paid_before = answer.status == 409 and answer["code"] == "already_resolved"
            assert is_paid_before or answer.status < 300 and answer.get("status") != "FAILED", f"{payment} {moment}: {answer}"

    def recover(self):
        world, staff = self.world, self.staff
        world.start(settlement_lift_quarantine=re.search(r"--lift-quarantine (\d+)", staff.read_list()["next_step"])[1])
        staff.commands += 1
        self.clients_repeat(MOMENTS[0])
        new = [world.order(kind) for kind in ("transfer", "disbursement")]
        assert not world.times_paid()[new[1].amount], "a new order has left before the sign-off"
        for account in world.ours[self.has_late_statement:]:
            staff.import_statement(account)
        self.clients_repeat(MOMENTS[1])
        staff.decide(knows_accounts=not self.is_large)
        self.clients_repeat(MOMENTS[2])
        self.in_suspense = {int(one["amount"]) for one in world.awa.get("lost-payments")["items"] if one["kind"] == "line"}
        staff.agree("sign-off")
        assert staff.read_list()["hold"] is None
        self.clients_repeat(MOMENTS[3])

    def next_day(self):
        world = self.world
        if self.keeps_folder:
            payer, rows = self.payroll
            again = world.approve_payroll(payer, "amount;msisdn\n" + "".join(f"{amount};{number}\n" for number, amount, _ in reversed(rows)))
            assert again.status == 409 and again["code"] == "obligation_exists", f"the lost payroll is approved again: {again}"
        # A sale that is booked from its line carries no fee, so the plan pays that much more.
        if (rest := world.house.balance(world.shop.wallet)) == world.merchants_sale.fee:
            world.payments.append(Payment("merchant's settlement", rest, world.shop.wallet["id"]))
        world.awa.post("merchants/shop/settle")
        world.house.in_books("update restored_accounts set since = since - interval '1 day'")
        if self.has_late_statement:
            self.staff.import_statement(world.house.treasury)
        for connector in ("files", "api", "pawapay"):
            if world.awa.get("connectors/" + connector).get("hold"):
                self.staff.commands += 1
                self.release(connector)
        world.wait_for_ends(meanwhile=lambda: world.awa.post("reconciliations").ok())

    def judge(self):
        world = self.world
        paid = world.times_paid()
        for payment in (one for one in world.payments if not one.is_inside and one.kind != "funding"):
            assert paid[payment.amount] >= 1, f"no bank has paid {payment}"
        expected = collections.Counter(one.amount for one in world.payments if not one.is_inside and one.kind != "funding")
        assert paid == expected, f"paid twice, or unasked: {dict(paid - expected)}"

        world.awa.post("reconciliations").ok()
        named = self.in_suspense | {abs(int(one["amount"])) for one in world.house.open_breaks()}
        in_books = set(map(int, world.house.in_books("select amount from settlement_transactions where status = 'COMPLETED'").split()))
        for account, balance in world.opening.items():
            for payment in world.payments:
                if payment.amount in in_books or payment.kind == "funding":
                    balance += payment.effect_on(account)
                elif payment.is_inside and payment.kind in ("refund", "row") and not self.keeps_folder:
                    pass  # docs/reference/limits.md: nothing knows it.
                elif payment.amount not in named:
                    assert not payment.is_inside, f"{payment} is lost"
                    balance += dataclasses.replace(payment, fee=0).effect_on(account)  # It is booked from its line.
            assert world.house.balance({"id": account}) == balance, f"{account} should have {balance}, and has {world.house.balance({'id': account})}"
        strange = [one for one in world.house.open_breaks() if one["kind"] != "unknown_to_us" or not self.has_late_statement]
        assert not strange, f"breaks are left: {strange}"
        failed = world.awa.get("settlements?status=FAILED")["data"] + world.awa.get("settlements?status=ROLLED_BACK")["data"]
        assert not failed, f"orders have failed: {failed}"
        assert world.awa.post("jobs/check_invariants/run").ok()["last_ok"], world.awa.get("invariants")
        world.awa.ctl("verify", "--sandbox", "none")

    def play(self):
        try:
            for part in (self.before_the_loss, self.lose_and_restore, self.recover, self.next_day, self.judge):
                part()
        finally:
            self.world.house.end()
        return (f"{len(self.lost)} lost payments, {'with' if self.keeps_folder else 'without'} the data folder: "
                f"{self.staff.commands} commands, {self.staff.approvals} dual approvals")


def play_seed(seed, options):
    folder = tempfile.mkdtemp(prefix=f"restore-{seed}-")
    os.chmod(folder, 0o755)
    os.chdir(folder)
    try:
        result = Round(seed, options.payments).play()
    except Exception:
        return False, f"seed {seed} FAILED, its files are in {folder}\n{traceback.format_exc()}"
    if not options.keep:
        subprocess.run(["rm", "-rf", folder], check=True)
    return True, f"seed {seed}: {result}"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--restore", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("--seeds", type=int, default=3, help="how many rounds to play")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--payments", type=int, help="lose so many payments, which all come again before the decision")
    parser.add_argument("--jobs", type=int, default=2, help="how many rounds run at once")
    parser.add_argument("--keep", action="store_true", help="keep the folders of the rounds that pass")
    options = parser.parse_args()
    failed = 0
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        for passed, report in pool.map(play_seed, range(options.first, options.first + options.seeds), itertools.repeat(options)):
            print(report, flush=True)
            failed += not passed
    print(f"{PROGRAM.name}: {options.seeds} seeds, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
