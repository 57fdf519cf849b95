"""The safeguarding check of days on which a bank and we book differently. The cases are days of one week, in order."""
import csv
import datetime
import subprocess
import time
import unittest
from pathlib import Path

from books import BooksCase
from house import TODAY, eventually
from month_world import DAY, BankAccount

MONDAY = next(day for day in (TODAY + DAY * n for n in range(1, 60)) if day.isoweekday() == 1 and day.day in range(2, 20))


class WeekCase(BooksCase):
    """Customers have 5,000,000, and the bank has 100,000 more."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        house = cls.house.with_movable_clock().start()
        cls.move_to(0)
        house.add_file_bank(0)
        cls.bank, cls.shop = BankAccount(house.treasury), house.merchant("shop", 0)
        house.agree("own_account/" + house.treasury["id"], safeguarding=True)
        for account, amount, reference in ((cls.shop.wallet, 5_000_000, "DEPOT-1"), (house.treasury, 5_000_000, "DEPOT-1"), (house.treasury, 100_000, "CAPITAL-1")):
            house.fund(account, amount, reference)
        cls.bank.book(MONDAY, 5_000_000, "DEPOT-1")
        cls.bank.book(MONDAY, 100_000, "CAPITAL-1")

    @classmethod
    def move_to(cls, days):
        cls.today = MONDAY + DAY * days
        cls.house.seconds_ahead = round(datetime.datetime.combine(cls.today, datetime.time(9), datetime.timezone.utc).timestamp() - time.time())
        cls.house.write_clock()

    def next_morning(self, days):
        self.move_to(days)
        for statement in self.bank.new_statements(self.today):
            self.house.accept(self.awa.call("POST", "bank-statements", statement).ok())

    def pay_out(self, amount, status="COMPLETED"):
        payout = self.shop.payout(self.shop.wallet, amount).ok()["id"].replace("out_", "set_")
        reference = eventually(lambda: (now := self.awa.get("settlements/" + payout))["status"] == status and now)["reference"]
        eventually(lambda: reference in Path("bank/bank.jsonl").read_text())
        return reference

    def check(self, days):
        found = self.awa.get(f"cover?date={MONDAY + DAY * days}")["data"][0]
        return found["state"], found["surplus"], {one["kind"]: one["amount"] for one in found["corrections"]}


class LateBookings(WeekCase):
    def test_1_a_deposit_that_is_recorded_a_day_late_is_owed_from_its_credit_on(self):
        self.bank.book(MONDAY, 4_000_000, "DEPOT-5")
        self.next_morning(1)
        self.house.fund(self.shop.wallet, 4_000_000, "DEPOT-5")
        self.close(*self.breaks_of(self.house.treasury), book_to="clearing")
        self.assertEqual(self.check(0), ("covered", "100000", {"credited": "4000000"}))

    def test_2_a_payout_that_is_debited_after_its_write_off_is_no_shortfall(self):
        reference = self.pay_out(3_000_000)
        self.bank.book(MONDAY + 3 * DAY, -1_000, "CHQ-0072")
        self.next_morning(4)
        self.close(next(one for one in self.breaks_of(self.house.treasury) if one["kind"] == "not_at_bank"))
        self.bank.book(self.today, -3_000_000, reference)
        self.next_morning(5)
        self.close(next(one for one in self.breaks_of(self.house.treasury) if one["amount"] == "3000000"))
        self.assertEqual(self.check(4), ("covered", "99000", {"debited": "-3000000"}))


class LateTransfer(WeekCase):
    """On Monday, 1,000,000 leave for another safeguarding account, and no statement shows their arrival."""

    def test_a_credit_may_be_its_arrival_only_from_the_day_on_which_the_bank_has_booked_it(self):
        target = self.house.account(0, kind="nostro", bank="PAWA-SN", external_id="PAWA-1")
        self.house.agree("own_account/" + target["id"], safeguarding=True)
        other_bank = BankAccount(target)

        def morning(days):
            self.next_morning(days)
            self.house.accept(self.awa.call("POST", "bank-statements", other_bank.statement(self.today - DAY)).ok())

        def surpluses():
            return [self.check(days)[1] for days in range((self.today - MONDAY).days)]

        self.bank.book(MONDAY, -1_000_000, self.move(self.house.treasury, target, 1_000_000)["reference"])
        self.house.fund(self.house.treasury, 150_000, "CAPITAL-5")
        morning(1)
        self.assertEqual(surpluses(), ["100000"])
        self.bank.book(self.today, 150_000, "CAPITAL-5")
        self.house.fund(self.house.treasury, 200_000, "CAPITAL-2")
        self.bank.book(self.today, 200_000, "CAPITAL-2")
        self.bank.book(self.today, 300_000, "CAPITAL-3")
        self.bank.book(self.today, 50_000, "APPORT-4")
        morning(2)
        self.assertEqual(surpluses(), ["100000", "100000"])
        self.house.fund(self.house.treasury, 300_000, "CAPITAL-3")
        self.close(next(one for one in self.breaks_of(self.house.treasury) if one["amount"] == "50000"), book_to="equity")
        self.awa.post("reconciliations").ok()
        self.assertEqual((surpluses(), self.breaks_of(self.house.treasury)), (["100000", "100000"], []))


class OneClock(WeekCase):
    def test_1_a_payout_that_only_the_statement_confirms_is_no_shortfall(self):
        self.house.bank_does_next("silent")
        self.bank.book(MONDAY, -1_000_000, self.pay_out(1_000_000, "CONFIRMING"))
        self.next_morning(1)
        self.assertEqual(self.check(0), ("covered", "100000", {"debited": "-1000000"}))

    def test_2_a_payout_that_is_debited_a_day_late_hides_no_theft(self):
        self.bank.book(self.today + DAY, -3_000_000, self.pay_out(3_000_000))
        self.bank.book(self.today, -200_000, "CHQ-0071")
        for days in (2, 3):
            self.next_morning(days)
            self.assertEqual(self.check(1), ("shortfall", "-100000", {"not_debited": "3000000"}))
        self.assertEqual(self.check(2), ("shortfall", "-100000", {}))

    def test_3_a_credit_without_an_owner_is_owed_until_it_is_shown_to_be_ours(self):
        self.bank.book(self.today, 985_000, "APPORT-2")
        self.next_morning(4)
        self.assertEqual(self.check(3), ("shortfall", "-100000", {"unexplained": "985000"}))
        first = self.awa.download(f"cover/proof?date={MONDAY + 3 * DAY}")
        self.close(next(one for one in self.breaks_of(self.house.treasury) if one["amount"] == "985000"), book_to="equity")
        self.assertEqual(self.check(3), ("covered", "885000", {}))
        self.assertNotEqual(self.awa.download(f"cover/proof?date={MONDAY + 3 * DAY}"), first)
        self.assertEqual(self.awa.download(f"cover/proof?date={MONDAY + 3 * DAY}&version=1"), first)

    def test_4_balances_that_join_prove_the_idle_days_between_them(self):
        self.move_to(8)
        self.assertEqual(self.check(7)[0], "missing")
        self.bank.book(self.today, -1_000, self.pay_out(1_000))
        self.next_morning(9)
        self.assertEqual([self.check(days)[:2] for days in range(4, 9)], [("covered", "885000")] * 5)

    def test_5_they_prove_no_day_on_which_our_books_have_an_unshown_entry(self):
        self.pay_out(2_000)
        self.move_to(10)
        self.bank.book(self.today, -3_000, self.pay_out(3_000))
        self.next_morning(11)
        self.assertEqual(self.check(9)[0], "missing")

    def test_6_an_auditor_gets_the_period_its_balances_and_its_result(self):
        month = str(MONDAY)[:7]
        self.assertIn("shortfall", self.awa.ctl("cover", "--period", month, code=1))
        self.assertIn("Safeguarding check from", self.awa.download(f"cover?period={month}&format=html").decode())
        self.assertIn(f"not covered: {MONDAY + DAY} XOF, {MONDAY + 2 * DAY} XOF.", self.awa.ctl("books", "close", month))
        rows = csv.DictReader(self.awa.download(f"cover/balances?date={MONDAY + DAY}&currency=XOF").decode("utf-8-sig").splitlines())
        self.assertEqual([(one["Kind"], one["Owed"]) for one in rows], [("wallet", "1000000"), ("not_debited", "3000000"), ("total", "4000000")])
        self.approve(self.entry("cost", "tax", 700)).ok()
        self.assertEqual(self.awa.get("income-statement?period=" + month)["currencies"][0]["result"], "-700")
        self.assertIn("Result -700", self.awa.ctl("books", "income"))
        Path("books.journal").write_bytes(self.awa.download(f"journal?period={month}&format=hledger"))
        self.assertRegex(subprocess.check_output(["hledger", "-f", "books.journal", "bs"], text=True), r"(?s)Assets.*treasury.*Liabilities.*wallet")

    def test_6b_a_closing_names_the_short_days_since_the_last_one(self):
        self.assertIn(f"not covered: {MONDAY + DAY} XOF", self.awa.ctl("books", "close", str(MONDAY + 4 * DAY)))

    def test_7_a_closing_counts_no_later_break_and_a_reversal_is_not_dated_before_its_entry(self):
        self.assertNotIn("breaks", [one["kind"] for one in self.awa.get(f"closings/{MONDAY}")["open"]])
        entry = self.entry("cost", "tax", 300)
        self.approve(entry).ok()
        self.refused(self.awa.post(f"journal-entries/{entry['id']}/reverse", reason="wrong", date=str(MONDAY)), 422, "cannot have an earlier date")

    def test_7b_a_closing_counts_no_entry_that_waits_for_a_later_day(self):
        entry = self.awa.post("journal-entries", reason="duty", currency="XOF", date=str(MONDAY + DAY),
                              lines=[{"account": "cost", "debit": "5"}, {"account": "tax", "credit": "5"}]).ok()
        self.assertNotIn("entries", [one["kind"] for one in self.awa.get(f"closings/{MONDAY}")["open"]])
        self.awa.post(f"records/journal_entry/{entry['id']}/withdraw", reason="a test").ok()

    def test_8_a_far_date_is_refused_by_name(self):
        for path in ("closings/9999-12", "volumes?date=0001-01-01", "volumes?date=1970-01-01", "payments?created_from=0000-01-01",
                     "overview?date=0000-01-01", "activity?created_from=0000-01-01", "cover?from=9999-01-01"):
            self.assertEqual(self.awa.call("GET", path).status, 422, path)
        self.awa.get("payments?created_from=0001-01-01&created_to=9999-12-31")

    def test_9_an_accounts_first_number_needs_dual_approval(self):
        account = self.awa.post("accounts", kind="treasury", bank="FILASNDA", currency="GHS", external_id="GH-1").ok()
        self.assertFalse(self.awa.get("accounts/" + account["id"]).get("external_id"))
        self.assertIn("its first number at its bank: GH-1.", str(self.kofi.get("approval-requests/account_terms:" + account["id"])["words"]))
        self.kofi.approve("account_terms/" + account["id"]).ok()
        self.assertEqual(self.awa.get("accounts/" + account["id"])["external_id"], "GH-1")


unittest.main()
