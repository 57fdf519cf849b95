"""The month drill: ./dev drill --month [--seeds N] [--first S] [--scale N] [--jobs N] [--keep]

Each seed lives through the month of the next Easter Monday, in production, with a moved clock.
A bank and an operator charge fees, book a day late, skip idle days, reverse sales and have an outage. The staff do
what the product asks of them, and count their steps. The banks' own books judge ours, and each day's safeguarding
check. In each third seed, money is stolen from the bank account.
"""
import argparse
import collections
import concurrent.futures
import csv
import datetime
import itertools
import json
import os
import random
import statistics
import subprocess
import sys
import tempfile
import time
import traceback
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "controls"))
from house import IBAN, PROGRAM, TODAY, House, eventually  # noqa: E402
from month_world import DAY, BankAccount, easter_sunday, is_business_day, next_business_day  # noqa: E402

STEPS_MAX = 5
OPEN = "PENDING,VALIDATING,FUNDS_LOCKED,EXECUTING,CONFIRMING"
PAYOUT_FEE = 150


def days_of_month():
    monday = next(day for year in itertools.count(TODAY.year) if (day := easter_sunday(year) + DAY) > TODAY + 40 * DAY)
    return [day for day in (monday.replace(day=1) + n * DAY for n in range(31)) if day.month == monday.month]


class Staff:
    """A step is a request that changes something. Those for uploaded statements are counted apart."""

    def __init__(self, house):
        self.house, self.awa, self.kofi = house, house.awa, house.kofi
        self.steps, self.statement_steps, self.today = collections.defaultdict(list), 0, None

    def step(self, what, answer):
        self.steps[self.today].append(what)
        return answer.ok()

    def import_statements(self, accounts):
        for account in accounts:
            for statement in account.new_statements(self.today):
                file = self.awa.call("POST", "bank-statements", statement).ok()
                self.awa.post(f"bank-statements/{file['id']}/accept", reason="from the portal").ok()
                self.kofi.approve("statement_acceptance/" + file["id"]).ok()
                self.statement_steps += 3
        self.awa.post("reconciliations").ok()  # This only waits for the comparison that an acceptance starts.

    def clear_desk(self):
        for found in self.house.open_breaks():
            what = f"{found['kind']}: {found['detail']}"
            self.step(what, self.awa.post(f"breaks/{found['id']}/close", reason="asked the bank", **({} if found["book_to_account"] else {"book_to": "suspense"})))
            self.step(what, self.kofi.approve("break_closing/" + found["id"]))
        for held in self.house.held():
            self.sign(held["why"], self.step(held["why"], self.awa.post(f"settlements/{held['settlement']}/decide", verdict="release", reason="checked")))

    def sign(self, what, action):
        self.step(what, self.kofi.post(f"actions/{action['id']}/approve", digest=action["digest"]))

    def record_transfer(self, source, target, amount, reference):
        made = self.step("treasury transfer", self.awa.post("own-transfers", **{
            "from": source["id"], "to": target["id"], "amount": str(amount), "currency": "XOF", "outside": True, "reference": reference}))
        if "action" in made:
            self.sign("treasury transfer", made["action"])

    def close(self, month):
        self.step("closing", self.awa.post("closings/" + month, reason="month end"))
        self.step("closing", self.kofi.approve("closing/" + month))


class Month:
    def __init__(self, seed, scale):
        self.chance, self.scale, self.days = random.Random(seed), scale, days_of_month()
        self.house = House().with_movable_clock()
        self.awa, self.staff = self.house.awa, Staff(self.house)
        self.theft_day = self.chance.choice([day for day in self.days[5:-5] if is_business_day(day)]) if seed % 3 == 0 else None
        self.outage_day = self.chance.choice([day for day in self.days if is_business_day(day)])
        self.ordered, self.paid, self.refundable, self.transfers, self.log_read = {}, set(), [], [], 0
        self.numbers, self.takings, self.stolen = itertools.count(221773000001), 0, 0

    def move_to(self, day, hour):
        self.today = self.staff.today = day
        moment = datetime.datetime.combine(day, datetime.time(hour), datetime.timezone.utc)
        self.house.seconds_ahead = round(moment.timestamp() - time.time())
        self.house.write_clock()

    def open(self):
        house = self.house
        self.move_to(self.days[0] - DAY, 9)
        house.start(settlement_inquiry_first_ms=20, settlement_send_begins_max_ms=1000, breaker_timeout_ms=1000)
        house.start_bank("bank")
        self.bank = BankAccount(house.account(0, kind="treasury", bank="FILASNDA", external_id="SBX-FILASNDA-XOF"))
        self.operator = BankAccount(house.account(0, kind="nostro", bank="PAWA-SN", external_id="PAWA1"))
        house.connect("files", "iso20022", house.bank_settings())
        house.connect("pawapay", "pawapay", {"url": house.bank_url + "/pawapay", "token": "env:CONNECTOR_KEY",
                                             "ca_file": house.bank_certificate, "not_found_final_after_ms": 300})
        house.agree("fee_schedule/XOF-collect", paid_by="receiver", bands=[{"percent": "2"}])
        house.agree("connector_price/files", prices=[{"currency": "XOF", "flat": str(PAYOUT_FEE)}])
        house.agree("connector_price/pawapay", prices=[{"currency": "XOF", "for": "collect", "percent": "1"},
                                                       {"currency": "XOF", "for": "pay", "percent": "0.5"}])
        self.shops = [house.merchant(f"shop-{n}", 0) for n in range(3)]
        self.employer = house.merchant("employer", 0)
        for n, shop in enumerate(self.shops):
            self.deposit(self.bank, shop.wallet, 300_000 * self.scale)
            house.agree("merchant_plan/" + shop.wallet["id"], merchant=f"shop-{n}", currency="XOF", reserve=str(300_000 * self.scale),
                        bank_account={"name": f"Librairie {n}", "account_number": IBAN, "bank": "DAKRSNDA"})
        for account in (self.bank, self.operator):
            house.agree("own_account/" + account.account["id"], safeguarding=True)
            self.deposit(account, self.employer.wallet, 5_000_000 * self.scale)
        self.deposit(self.bank, None, 100_000 * self.scale)

    def deposit(self, account, wallet, amount):
        """Without a wallet it is the institution's own money."""
        reference = f"DEPOT-{next(self.numbers)}"
        for one in filter(None, (account.account, wallet)):
            self.house.fund(one, amount, reference)
        account.book(self.today, amount, reference, owed=amount if wallet else 0)

    def order(self, kind, client, path, **terms):
        made = client.post(path, **terms).ok()
        self.ordered[self.awa.get("settlements/" + made["id"])["reference"]] = (kind, client, made["id"])

    def trade(self):
        for _ in range(self.chance.randint(6, 10) * self.scale):
            shop = self.chance.choice(self.shops)
            self.order("sale", shop, "payments/initiate", type="collect", account=shop.wallet["id"], currency="XOF",
                       payer_msisdn=f"+{next(self.numbers)}", amount=str(200 * self.chance.randint(5, 250)))
        if self.refundable and self.chance.random() < 0.3:
            shop, sale, _, _ = self.refundable.pop()
            self.order("refund", shop, "refunds", payment=sale)
        if self.refundable and self.chance.random() < 0.2:
            _, _, reference, amount = self.refundable.pop(0)
            self.operator.book(self.today, -amount, reference, owed=amount // 50 - amount, is_reversal=True)
        self.wait_for_banks()

    def disburse(self):
        has_outage = self.today == self.outage_day
        if has_outage:  # The operator turns each payment away more often than it has attempts.
            self.house.bank_does_next("error", op="SEND", status=503, bank="PAWA-SN", count=3 * 5)
        for _ in range(3 if has_outage else 2 * self.scale):
            self.order("disbursement", self.employer, "payments/initiate", type="disburse", account=self.employer.wallet["id"],
                       currency="XOF", payee_msisdn=f"+{next(self.numbers)}", amount=str(200 * self.chance.randint(5, 200)))
        self.wait_for_banks()

    def wait_for_banks(self):
        """Waits until each order has ended, or has been paid by a bank that says nothing."""
        def is_calm():
            waiting = self.awa.get(f"settlements?status={OPEN}&limit=200")["data"]
            # The list of settlements leaves refunds out.
            refunds = [one for outcome in ("pending", "in_doubt") for one in self.awa.get("refunds?outcome=" + outcome)["data"]]
            held = {one["settlement"] for one in self.house.held()} if refunds else ()
            self.read_log()
            return (all(one["reference"] in self.paid and one["connector"] == "files" for one in waiting)
                    and all(one["id"] in held for one in refunds))

        eventually(is_calm)

    def read_log(self):
        lines = Path("bank/bank.jsonl").read_text().split("\n")[:-1]
        for one in map(json.loads, lines[self.log_read:]):
            if one["effect"] and one["e2e"]:
                assert one["e2e"] not in self.paid, f"paid twice: {one}"
                self.paid.add(one["e2e"])
                self.book(one["e2e"], abs(one["amount"]))
        self.log_read = len(lines)

    def book(self, reference, amount):
        kind, client, payment = self.ordered.get(reference, ("settlement", None, None))
        is_late = self.chance.random() < 0.3
        if kind == "settlement":
            day = next_business_day(self.today) if is_late and reference not in self.silent() else self.today
            self.bank.book(day, -amount - PAYOUT_FEE, reference, owed=-amount, fee=PAYOUT_FEE)
            return
        day = self.today + DAY * is_late
        if kind == "sale":
            self.operator.book(day, amount - amount // 100, reference, owed=amount - amount // 50, fee=amount // 100)
            self.takings += amount
            self.sold.append((client, payment, reference, amount))
        else:
            self.operator.book(day, -amount, reference, owed=-amount + amount // 50 * (kind == "refund"))
            self.operator.book(day, -amount // 200, reference, is_fee=True)

    def silent(self):
        return {one["reference"] for one in self.awa.get("settlements?status=CONFIRMING&connector=files")["data"]} if self.is_silent else ()

    def move_takings(self):
        """The operator pays the takings into the bank account, where they arrive on the next business day."""
        amount, reference = self.takings * 3 // 4, f"VIR-{next(self.numbers)}"
        self.takings = 0
        self.operator.book(self.today, -amount, reference)
        self.bank.book(next_business_day(self.today), amount, reference)
        self.transfers.append((self.today, next_business_day(self.today), amount))
        self.staff.record_transfer(self.operator.account, self.bank.account, amount, reference)

    def live(self, day, with_trade=True):
        self.sold, self.is_silent = [], is_business_day(day) and with_trade and self.chance.random() < 0.25
        self.move_to(day, 7)
        if is_business_day(day):
            self.staff.import_statements((self.operator, self.bank))
            self.awa.post("jobs/treasury/run").ok()
            self.staff.clear_desk()
            self.wait_for_banks()  # The clock must not jump while a released payment is being sent.
        if self.is_silent:
            self.house.bank_does_next("silent")
        self.move_to(day, 9)
        self.awa.post("jobs/merchants/run").ok()
        if with_trade and is_business_day(day):
            self.disburse()
        if with_trade and day.isoweekday() != 7:
            self.trade()
        self.wait_for_banks()
        self.house.ask_bank("DELETE", "/sandbox/faults")
        if with_trade and day.isoweekday() == 5:
            self.move_takings()
        if day == self.theft_day:
            self.stolen = self.surplus(day) + 2_000_000
            self.bank.book(day, -self.stolen, "CHQ-0071")
        if day == max(filter(is_business_day, self.days)):
            self.bank.book(day, -15_000, "TENUE-DE-COMPTE", is_fee=True)
        self.refundable = (self.refundable + [one for one in self.sold if self.is_credited(one[2])])[-5:]

    def is_credited(self, reference):
        return any(one.reference == reference and one.day <= self.today for one in self.operator.lines)

    def owed(self, day):
        return self.bank.owed(day) + self.operator.owed(day)

    def surplus(self, day):
        in_transit = sum(amount for left, arrived, amount in self.transfers if left <= day < arrived)
        return self.bank.balance(day) + self.operator.balance(day) + in_transit - self.owed(day)

    def finish(self):
        """The merchants get their last takings, and the banks state what they have booked late."""
        day, month = self.days[-1], str(self.days[0])[:7]
        for _ in range(4):
            for day in [day + DAY * n for n in range(1, (next_business_day(day) - day).days + 1)]:
                self.live(day, with_trade=False)
        for account in (self.bank, self.operator):  # A later statement proves the idle days before it.
            self.deposit(account, None, 1_000)
        self.live(next_business_day(day), with_trade=False)
        self.live(next_business_day(self.today), with_trade=False)
        self.staff.close(month)
        return month

    def judge(self, month):
        awa, last = self.awa, self.days[-1]
        checks = {one["date"]: (one["state"], one["owed"], one["surplus"]) for one in awa.get(f"cover?period={month}")["data"]}
        for day in self.days:
            right = ("covered" if self.surplus(day) >= 0 else "shortfall", str(self.owed(day)), str(self.surplus(day)))
            assert checks.get(str(day)) == right, f"by the banks' books {day} is {right}; the check is {awa.get(f'cover?date={day}')['data']}"
        short = [f"{day} XOF" for day in self.days if self.surplus(day) < 0]
        named = {one["kind"]: one.get("days") for one in awa.get("closings/" + month)["open"]}
        assert named.get("short_days", []) == short and "unproved_days" not in named and bool(short) == bool(self.stolen), named
        *balances, total = csv.DictReader(awa.download(f"cover/balances?date={last}&currency=XOF").decode("utf-8-sig").splitlines())
        assert sum(int(one["Owed"]) for one in balances) == int(total["Owed"]) == self.owed(last), balances

        for account in (self.bank, self.operator):
            assert self.house.balance(account.account) == account.balance(self.today), awa.get(f"accounts/{account.account['id']}/proof")
        assert sum(self.house.balance(one.wallet) for one in (*self.shops, self.employer)) == self.owed(self.today)
        paid = {one["of"]: int(one["paid"]) for one in awa.get(f"margins?from={self.days[0]}")["rows"]}
        assert paid == {"FILASNDA": self.bank.fees(), "PAWA-SN": self.operator.fees()}, paid
        assert not self.house.open_breaks() and set(self.ordered) <= self.paid, set(self.ordered) - self.paid
        assert awa.post("jobs/check_invariants/run").ok()["last_ok"], awa.get("invariants")

    def play(self):
        try:
            self.open()
            for day in self.days:
                self.live(day)
            self.judge(self.finish())
        finally:
            self.house.end()
        busiest = max(self.staff.steps.values(), key=len)
        assert self.stolen or len(busiest) <= STEPS_MAX, f"one day has needed these steps: {busiest}"
        steps = sum(map(len, self.staff.steps.values()))
        return steps, len(busiest), (
            f"{len(self.paid)} payments{', a theft' * bool(self.stolen)}: {steps} manual steps on {sum(map(is_business_day, self.days))} "
            f"business days, at most {len(busiest)} on one; {self.staff.statement_steps} more for uploaded statements")


def play_seed(seed, options):
    folder = tempfile.mkdtemp(prefix=f"month-{seed}-")
    os.chmod(folder, 0o755)
    os.chdir(folder)
    try:
        steps, most, words = Month(seed, options.scale).play()
    except Exception:
        return None, f"seed {seed} FAILED, its files are in {folder}\n{traceback.format_exc()}"
    if not options.keep:
        subprocess.run(["rm", "-rf", folder], check=True)
    return (steps, most), f"seed {seed}: {words}"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--month", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("--seeds", type=int, default=3, help="how many months to live through")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--scale", type=int, default=1, help="make so many times as many payments")
    parser.add_argument("--jobs", type=int, default=2, help="how many months run at once")
    parser.add_argument("--keep", action="store_true", help="keep the folders of the months that pass")
    options = parser.parse_args()
    passed = []
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        for counts, report in pool.map(play_seed, range(options.first, options.first + options.seeds), itertools.repeat(options)):
            print(report, flush=True)
            passed += [counts] if counts else []
    print(f"{PROGRAM.name}: {options.seeds} seeds, {options.seeds - len(passed)} failed")
    if passed:
        print(f"manual steps: {statistics.median(steps for steps, _ in passed):g} in a month (median), at most {max(most for _, most in passed)} on a day")
    return 0 if len(passed) == options.seeds else 1


if __name__ == "__main__":
    sys.exit(main())
