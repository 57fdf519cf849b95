"""A merchant is paid what it is owed when its window is open, and is told so."""
import datetime
import unittest

from house import OTHER_IBAN, TODAY, eventually
from merchant_case import MerchantCase, names, slice_of


class OwedCase(MerchantCase):
    def tearDown(self):
        self.awa.call("DELETE", "records/" + self.record)
        for name in self.house.proposed("merchant_plan"):
            self.kofi.approve("merchant_plan/" + name)
        super().tearDown()

    def run_job(self):
        return self.awa.post("jobs/merchants/run").ok()

    def settlements(self):
        return self.shop.get(f"merchants/{self.name}/settlements")["data"]

    def alerts(self):
        return [(one["kind"], one["cause"]) for one in self.awa.get("concerns")["data"] if one["subject"] == self.shop.wallet["id"]]

    def next_settlement(self, client=None):
        return (client or self.shop).get("merchants/" + self.name)["wallets"][0]["next_settlement"]


class Owed(OwedCase):
    def test_a_refund_before_the_window_opens_lowers_the_settlement(self):
        self.plan(weekdays=[], at="00:00")
        sale = self.sell(100_000)
        opens = TODAY + datetime.timedelta(2)
        self.house.open_on([opens.isoweekday()])
        try:
            self.assertTrue(self.run_job()["last_ok"])
            self.refused(self.settle(), 200, f"window opens at {opens}")
            self.assertEqual((self.settlements(), self.next_settlement()["at"][:10]), ([], str(opens)))
            self.ended("refunds/" + self.shop.post("refunds", payment=sale["id"], amount="1000").ok()["id"])
            self.assertEqual(self.next_settlement()["amount"], "96664")
        finally:
            self.house.open_on(range(1, 8))
        self.run_job()
        (made,) = self.settlements()
        self.assertEqual((made["amount"], self.ended("payouts/" + made["id"])["outcome"]), ("96664", "succeeded"))

    def test_a_replaced_bank_account_gets_nothing_that_has_not_been_sent(self):
        self.plan()
        self.sell(10_000)
        waits = self.in_review()
        self.awa.put(self.record, **self.terms(OTHER_IBAN, "ABIDCIAB")).ok(202)
        self.assertIn("former account are cancelled", " ".join(self.kofi.get("records/" + self.record)["proposal"]["words"]))
        self.kofi.approve(self.record).ok()
        self.assertIn("was replaced", self.awa.get("settlements/" + waits)["failure"]["detail"])
        self.assertEqual(self.house.balance(self.shop.wallet), 9_764)

    def test_a_settlement_that_was_released_and_then_lacked_funds_is_made_again_without_a_review(self):
        self.plan(reserve="9000")
        self.sell(20_000)
        waits = self.in_review()
        self.shop.transfer(self.shop.wallet, self.house.wallet(), 9_000).ok(201)
        self.house.release(waits)
        eventually(lambda: self.awa.get("settlements/" + waits)["status"] == "FAILED")
        self.run_job()
        made = self.settlements()[0]
        self.assertEqual((made["amount"], self.ended("payouts/" + made["id"])["outcome"]), ("1528", "succeeded"))
        self.assertEqual(self.house.balance(self.shop.wallet), 9_000)

    def test_a_balance_above_transfer_max_is_paid_in_parts(self):
        self.plan()
        self.sell(25_000)
        self.house.agree("wallet_limits/XOF-0", transfer_max="10000")
        self.addCleanup(self.house.agree, "wallet_limits/XOF-0")
        made = self.settled()
        self.assertEqual([one["amount"] for one in self.shop.get("payouts/" + made["id"])["slices"]], ["10000", "10000", "4410"])
        self.assertEqual(self.house.balance(self.shop.wallet), 0)

    def test_the_approved_bank_account_is_no_new_payee(self):
        self.house.agree("merchant_plan/" + self.shop.wallet["id"], **self.terms("00998877"))
        self.sell(10_000)
        self.house.agree("risk_rule/new", check="new_payee", above="5000", currency="XOF", action="hold", text="new")
        (made,) = self.settle()["settlements"]
        self.awa.call("DELETE", "records/risk_rule/new").ok()
        self.kofi.approve("risk_rule/new").ok()
        self.assertNotIn(slice_of(made), [one["settlement"] for one in self.house.held()])

    def test_a_plan_to_an_account_abroad_needs_town_and_country(self):
        self.refused(self.awa.put(self.record, **self.terms("DE89370400440532013000", "COBADEFF")), 422, "town and country")

    def test_the_statement_explains_each_franc_and_the_month_has_its_fees_and_tax(self):
        self.house.agree("fee_schedule/XOF-payout@" + self.name, bands=[{"flat": "250"}])
        self.plan(reserve="5000")
        self.sell(100_000)
        lines = [{"account": self.shop.wallet["id"], "debit": "1180"}, {"account": "income", "credit": "1000"}, {"account": "tax", "credit": "180"}]
        self.approve(self.awa.post("journal-entries", reason="subscription", reference="SUB-" + self.name, currency="XOF", lines=lines)).ok()
        made = self.settled()
        path = f"merchant-settlements/{made['id']}/statement"
        rows = [row.split(",") for row in self.shop.download(path).decode().splitlines()[2:]]
        self.assertEqual(rows[0][3:8], ["SUB-" + self.name, "0", "1000", "180", "-1180"])
        self.assertEqual([(row[1], row[7]) for row in rows[2:]], [("closing_balance", "96460"), ("reserve", "5000"), ("payout_fee", "295"), ("paid_out", "91165")])
        self.assertIn(";Réserve;", self.shop.download(path + "?lang=fr").decode())

        fees = f"merchants/{self.name}/fees"
        self.assertEqual([(one["kind"], one["fee"], one["tax"]) for one in self.shop.get(fees)["rows"]],
                         [("collection", "2000", "360"), ("other", "1000", "180"), ("payout", "250", "45"), ("total", "3250", "585")])
        self.assertIn("Frais TTC", self.shop.download(fees + "?format=html&lang=fr").decode())
        self.assertEqual(self.shop.get(fees + "?month=2021-03")["rows"], [])
        for month in ("2027-13", "9999-12", "0000-01", "janvier"):
            self.shop.call("GET", f"{fees}?month={month}").ok(422)
        self.assertIn("3250,585,3835", self.shop.ctl("participant", "merchant", "fees", self.name))

    def test_settlements_are_listed_by_day_and_an_unknown_merchant_is_not_found(self):
        self.plan()
        self.sell(10_000)
        made, neighbour = self.settled()["id"], self.house.merchant(next(names), 0)
        for client, day, is_listed in ((self.awa, TODAY, True), (self.shop, TODAY, True), (neighbour, TODAY, False), (self.awa, TODAY - datetime.timedelta(1), False)):
            found = client.get(f"merchant-settlements?created_from={day}&created_to={day}")["data"]
            self.assertEqual(made in [one["id"] for one in found], is_listed)
        self.assertIn(made, self.awa.ctl("participant", "merchant", "settlements", "--from", str(TODAY)))
        for method, path in (("POST", "settle"), ("GET", "settlements"), ("GET", "fees")):
            self.awa.call(method, "merchants/nobody/" + path).ok(404)

    def test_its_settlement_is_not_counted_as_volume(self):
        def volumes():
            of_house = self.awa.get("volumes?days=1&by=participant")["data"]
            return [one["amount"] for one in (self.shop.get("overview")["data"][0], self.shop.get("volumes?days=1")["data"][0], self.awa.get("overview")["data"][0],
                                              self.awa.get("volumes?days=1")["data"][0], *(one for one in of_house if one["of"] == self.name))]

        self.plan()
        self.ended("refunds/" + self.shop.post("refunds", payment=self.sell(10_000)["id"], amount="500").ok()["id"])
        before = volumes()
        self.settled()
        day = self.shop.get("overview")["data"][0]
        self.assertEqual((volumes(), day["amount"], day["money_in"], day["money_out"]), (before, "10000", "10000", "500"))

    def test_the_approver_reads_that_large_amounts_are_free(self):
        price = "fee_schedule/XOF-payout@" + self.name
        self.awa.put(price, bands=[{"up_to": "5000", "flat": "100"}]).ok(202)
        self.assertIn("above 5000, so these are free", " ".join(self.kofi.get("records/" + price)["proposal"]["words"]))

    def test_an_entry_of_an_account_statement_has_each_member_once(self):
        self.sell(10_000)
        text = self.shop.download(f"accounts/{self.shop.wallet['id']}/statement?from={TODAY}&to={TODAY}").decode()
        self.assertEqual((text.count('"counterparty"'), text.count('"reference"')), (1, 1))


class Overdue(OwedCase):
    """The tests move the clock, and PostgreSQL keeps the real time."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.with_movable_clock().start()

    def today(self):
        return datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=self.house.seconds_ahead)

    def plan_for_today(self):
        self.plan(weekdays=[self.today().isoweekday()], at="00:00")

    def next_day(self):
        self.house.move_clock(86_400)
        self.run_job()

    def test_a_weekly_merchant_that_the_treasury_could_not_pay_is_named_foreseen_and_paid_the_next_day(self):
        self.plan_for_today()
        self.house.fund(self.shop.wallet, 12_000_000, self.name)
        self.house.wallet(50_000_000)
        self.assertFalse(self.run_job()["last_ok"])
        ((kind, cause),) = eventually(self.alerts)
        self.assertEqual((kind, self.name in cause, "treasury accounts cannot pay" in cause), ("merchant_overdue", True, True))
        self.assertEqual((self.next_settlement()["overdue_because"], self.next_settlement(self.awa)["overdue_because"]), (None, cause))
        (outlook,) = (one for one in self.awa.get("liquidity")["data"] if one["account"]["id"] == self.house.treasury["id"])
        lacking = 12_000_000 - self.house.balance(self.house.treasury)
        self.assertEqual(int(outlook["to_add"]), lacking)
        self.house.fund(self.house.treasury, lacking + 1_000_000, "refill")
        self.next_day()
        self.assertEqual([one["amount"] for one in self.settlements()], ["12000000"])
        eventually(lambda: not self.alerts())

    def test_the_expected_amount_has_the_sales_that_become_due_before_the_window_opens(self):
        self.plan(weekdays=[], at="00:00", delay_days=1)
        self.house.open_on([(self.today() + datetime.timedelta(3)).isoweekday()])
        self.addCleanup(self.house.open_on, range(1, 8))
        self.sell(10_000)
        self.next_day()
        self.sell(20_000)
        self.assertEqual(self.next_settlement()["amount"], "29292")

    def test_a_refused_settlement_is_tried_once_on_each_day(self):
        self.plan_for_today()
        self.sell(10_000)
        self.house.bank_does_next("refuse", code="MS03")
        self.run_job()
        self.ended("payouts/" + self.settlements()[0]["id"])
        self.run_job()
        self.assertEqual((len(self.settlements()), eventually(self.alerts)[0][0]), (1, "merchant_waits"))
        self.next_day()
        self.assertEqual([one["amount"] for one in self.settlements()], ["9764", "9764"])
        self.assertEqual(sorted(self.ended("payouts/" + one["id"])["outcome"] for one in self.settlements()), ["failed", "succeeded"])

    def test_a_closed_account_and_a_rejection_wait_for_a_person(self):
        def waits(words, count):
            self.next_day()
            eventually(lambda: [kind for kind, cause in self.alerts() if words in cause] == ["merchant_overdue"])
            self.assertEqual((len(self.settlements()), self.next_settlement()["at"]), (count, None))

        self.plan(weekdays=[], at="00:00")
        self.sell(10_000)
        self.house.bank_refuses_next()
        self.run_job()
        self.ended("payouts/" + self.settlements()[0]["id"])
        waits("AC04", 1)
        self.two_people(f"settlements/{self.in_review()}/decide", verdict="reject")
        waits("Your staff have rejected", 2)


unittest.main()
