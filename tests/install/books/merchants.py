"""Merchants' prices, settlements and payrolls. A sale costs 2 %, and 18 % of tax on that."""
import datetime
import itertools
import json
import signal
import subprocess
import unittest
from pathlib import Path

from books import BooksCase
from house import IBAN, OTHER_IBAN, TODAY, eventually

names = (f"shop-{number}" for number in itertools.count())
SUMS = ("gross", "refunds", "fee", "tax", "net", "amount")


def slice_of(payout):
    return payout.replace("out_", "set_")


class MerchantCase(BooksCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.add_file_bank(10_000_000)
        cls.operator = cls.house.account(1_000_000, kind="nostro", bank="PAWA-SN", external_id="PAWA1")
        cls.awa.post("connectors", name="pawapay", type="pawapay", settings={
            "url": cls.house.bank_url + "/pawapay", "token": "env:CONNECTOR_KEY", "ca_file": str(Path("bank/certificate.pem").resolve()),
            "not_found_final_after_ms": 2000}).ok()
        cls.kofi.approve("connector/pawapay").ok()
        cls.house.agree("fee_schedule/XOF-collect", paid_by="receiver", bands=[{"percent": "2"}])
        cls.house.agree("fee_tax/XOF", percent="18")

    def setUp(self):
        self.name = next(names)
        self.shop = self.house.merchant(self.name, 0)
        self.record = "merchant_plan/" + self.shop.wallet["id"]

    def terms(self, iban=IBAN, bank="DAKRSNDA", **terms):
        """Its weekday is another one, so that the job leaves it alone."""
        return {"merchant": self.name, "currency": "XOF", "bank_account": {"name": "Librairie", "account_number": iban, "bank": bank},
                "delay_days": 0, "weekdays": [(TODAY - datetime.timedelta(1)).isoweekday()]} | terms

    def plan(self, **terms):
        self.house.agree(self.record, **self.terms(**terms))

    def ended(self, path):
        return eventually(lambda: (found := self.awa.get(path))["outcome"] != "pending" and found)

    def sell(self, amount):
        sale = self.shop.post("payments/initiate", type="collect", account=self.shop.wallet["id"], payer_msisdn="+221773000001",
                              amount=str(amount), currency="XOF").ok()
        return self.ended("payments/" + sale["id"])

    def settle(self):
        return self.awa.post(f"merchants/{self.name}/settle").ok()

    def settled(self):
        (made,) = self.settle()["settlements"]
        self.ended("payouts/" + made)
        return self.shop.get("merchant-settlements/" + made)

    def import_later_statement(self):
        subprocess.run(["psql", self.house.endpoint["database_url"], "-qc", "update restored_accounts set since = since - interval '1 day'"], check=True)
        shown = self.house.ask_bank("GET", "/sandbox/statements?account=SBX-FILASNDA-XOF&format=camt.053")
        self.house.accept(self.awa.call("POST", "bank-statements?account=" + self.house.treasury["id"], shown).ok())

    def operator_shows(self, *lines):
        """Its first statement, which opens with its funding."""
        self.operator.stated = 1_000_000
        self.bank_shows(self.operator, *lines)

    def tax_owed(self):
        return sum(int(one["balance"]) for one in self.awa.get("accounts?kind=tax")["data"])

    def reviewed(self, words):
        """Settles, and returns the slice that two people must review."""
        (made,) = self.settle()["settlements"]
        (held,) = (one for one in self.house.held() if one["settlement"] == slice_of(made))
        self.assertIn(words, held["why"])
        return held

    def two_people(self, path, **terms):
        action = self.awa.post(path, reason="by phone", **terms).ok()
        self.kofi.post(f"actions/{action['id']}/approve", digest=action["digest"]).ok()


class Merchants(MerchantCase):
    def test_its_own_price_comes_first_from_its_day_on(self):
        price = "fee_schedule/XOF-collect@" + self.name
        self.assertEqual(self.sell(10_000)["fee"], "236")
        self.house.agree(price, paid_by="receiver", bands=[{"percent": "1"}])
        self.awa.call("PUT", "records/" + price, {"value": {"paid_by": "receiver", "bands": [{"percent": "5"}]}, "valid_from": str(TODAY + datetime.timedelta(2))}).ok()
        self.kofi.approve(price).ok()
        self.assertEqual(self.sell(10_000)["fee"], "118")
        self.assertEqual([one["name"] for one in self.shop.get("merchants/" + self.name)["prices"]], ["XOF-collect@" + self.name, "XOF"])

    def test_a_refund_larger_than_the_next_settlement_takes_the_reserve_and_its_tax_back(self):
        self.plan(reserve="9000", minimum="500")
        tax, sale = self.tax_owed(), self.sell(10_000)
        first = self.settled()
        self.assertEqual([int(first[name]) for name in SUMS], [10_000, 0, 200, 36, 9_764, 764])
        self.refused(self.shop.post("refunds", payment=sale["id"]), 422, "insufficient_funds")
        self.sell(5_000)
        self.ended("refunds/" + self.shop.post("refunds", payment=sale["id"]).ok()["id"])
        self.assertEqual(self.tax_owed() - tax, 18)
        self.assertEqual(self.settle()["settlements"], [])
        self.sell(20_000)
        second = self.settled()
        self.assertEqual([int(second[name]) for name in SUMS], [25_000, 10_000, 300, 54, 14_646, 14_646])
        rows = self.shop.download(f"merchant-settlements/{second['id']}/statement").decode().splitlines()[1:]
        self.assertEqual([row.split(",")[1] for row in rows], ["payout", "collection", "refund", "collection", "opening_balance", "closing_balance", "paid_out"])
        self.assertTrue(rows[2].endswith(",-10000,-200,-36,-9764,XOF"), rows)

    def test_the_job_settles_once_a_day_and_keeps_delay_and_minimum(self):
        self.sell(10_000)
        for terms, count in (({"delay_days": 2}, 0), ({"minimum": "20000"}, 0), ({}, 1), ({"reserve": "1"}, 1)):
            self.plan(weekdays=[], at="00:00", **terms)
            self.assertTrue(self.awa.post("jobs/merchants/run").ok()["last_ok"])
            self.assertEqual(len(self.shop.get(f"merchants/{self.name}/settlements")["data"]), count)
            self.sell(1_000)

    def test_a_refused_payout_goes_into_the_next_one_and_cannot_be_replayed(self):
        self.plan()
        self.sell(10_000)
        self.house.bank_refuses_next()
        dead = slice_of(self.settled()["id"])
        self.refused(self.shop.post(f"dead-letters/{dead}/replay"), 409, "next settlement")
        second = self.settled()
        self.assertEqual((second["gross"], second["amount"], second["carries"]), ("0", "9764", [dead]))
        self.assertEqual(self.shop.get("dead-letters")["data"], [])

    def test_a_returned_payout_is_paid_again_once(self):
        self.plan()
        self.sell(10_000)
        self.house.bank_does_next("return", code="MS03", ms=100)
        self.settled()
        eventually(lambda: self.house.balance(self.shop.wallet))
        self.assertEqual(self.settled()["amount"], "9764")
        self.assertEqual(self.settle()["settlements"], [])

    def test_a_payout_without_a_verdict_is_not_paid_again(self):
        self.plan()
        self.sell(10_000)
        self.house.bank_does_next("silent")
        (made,) = self.settle()["settlements"]
        eventually(lambda: self.awa.get("settlements/" + slice_of(made))["reference"] in Path("bank/bank.jsonl").read_text())
        self.house.start()
        self.assertEqual(self.settle()["settlements"], [])
        self.sell(5_000)
        self.assertEqual(self.settled()["amount"], "4882")
        self.two_people(f"unknowns/{slice_of(made)}/resolve", verdict="not_executed")
        self.reviewed("no bank has shown")

    def test_a_compensated_payout_is_reviewed_with_its_money_whatever_the_delay(self):
        self.plan()
        self.sell(10_000)
        self.two_people(f"settlements/{slice_of(self.settled()['id'])}/compensate")
        self.plan(delay_days=2)
        self.assertEqual(self.reviewed("no bank has shown")["amount"], "9764")

    def test_a_dismissed_payout_and_a_closed_account_are_reviewed(self):
        self.plan()
        self.sell(10_000)
        self.house.bank_refuses_next()
        self.awa.post(f"dead-letters/{slice_of(self.settled()['id'])}/dismiss", reason="paid in cash").ok()
        self.two_people(f"settlements/{self.reviewed('was dismissed')['settlement']}/decide", verdict="reject")
        self.house.bank_does_next("return", code="AC04", ms=100)
        self.house.release(self.reviewed("never released")["settlement"])
        eventually(lambda: self.shop.get(f"merchants/{self.name}/settlements")["data"][0]["status"] == "RETURNED")
        self.reviewed("AC04")

    def test_a_further_wallet_waits_only_with_another_bank_account(self):
        self.plan()
        for account, held_back in (((), 0), ((OTHER_IBAN, "ABIDCIAB"), 1)):
            self.house.agree("merchant_plan/" + self.house.wallet(owner=self.name)["id"], **self.terms(*account))
            self.assertEqual(len(self.settle()["held_back"]), held_back)

    def test_it_bears_its_own_price_for_a_transfer(self):
        self.house.agree("fee_schedule/XOF@" + self.name, paid_by="receiver", bands=[{"flat": "100"}])
        self.awa.transfer(self.house.wallet(500), self.shop.wallet, 500).ok(201)
        self.assertEqual(self.house.balance(self.shop.wallet), 382)

    def test_a_changed_bank_account_waits_also_after_a_removal_and_the_merchant_is_told(self):
        self.sell(10_000)
        self.shop.put(self.record, **self.terms()).ok(403)
        self.awa.put(self.record, **self.terms()).ok(202)
        self.refused(self.settle(), 200, "No wallet of this merchant has a plan")
        self.kofi.approve(self.record).ok()
        self.awa.call("DELETE", "records/" + self.record).ok()
        self.plan(iban=OTHER_IBAN, bank="ABIDCIAB")
        self.refused(self.settle(), 200, "has changed, and gets nothing before")
        self.assertIn("gets nothing before", self.shop.ctl("participant", "merchant", "show", self.name))
        eventually(lambda: len(self.shop.get("webhook-events?cursor=0&types=merchant.*")["data"]) == 2)

    def test_a_frozen_merchant_is_held_back_by_name(self):
        self.plan()
        self.sell(10_000)
        self.awa.post("freezes", account=self.shop.wallet["id"], reason="order 16").ok(201)
        self.refused(self.settle(), 200, f"{self.name} ({self.shop.wallet['id']}) is not settled")
        self.assertEqual(self.shop.get(f"merchants/{self.name}/settlements")["data"], [])

    def test_it_uploads_its_own_payroll_and_its_neighbour_sees_nothing(self):
        neighbour, worker = self.house.merchant(next(names), 0), self.house.wallet()
        self.sell(10_000)
        upload = ("POST", "bulk?account=" + self.shop.wallet["id"], f"msisdn,amount\n{worker['msisdn']},700\n")
        neighbour.call(*upload, Content_Type="text/csv").ok(404, 422)
        job = self.shop.call(*upload, Content_Type="text/csv").ok()
        self.shop.post(f"bulk/{job['id']}/approve", digest=job["digest"]).ok(403)
        neighbour.post(f"bulk/{job['id']}/stop").ok(404)
        for person in (self.house.enrol(self.name + "-boss", "approver", self.name, person=True), self.awa):
            self.assertEqual(self.shop.get("bulk/" + job["id"])["state"], "CHECKED")
            person.post(f"bulk/{job['id']}/approve", digest=job["digest"]).ok()
        eventually(lambda: self.house.balance(worker) == 700)
        self.plan()
        made = self.settled()
        self.assertEqual((made["other"], made["amount"]), ("-700", "9064"))
        self.assertEqual(neighbour.get("bulk")["data"], [])
        for path in ("merchants/" + self.name, f"merchant-settlements/{made['id']}/statement", "bulk/" + job["id"], f"bulk/{job['id']}/items"):
            neighbour.call("GET", path).ok(404)


class Restored(MerchantCase):
    def test_only_the_new_takings_are_paid(self):
        self.plan()
        self.sell(10_000)
        self.house.back_up()
        self.house.bank_refuses_next()
        self.assertEqual([self.settled()["status"] for _ in range(2)], ["FAILED", "COMPLETED"])
        self.house.restore_and_lift_quarantine()
        self.house.fund(self.shop.wallet, 5_000, "takings")
        self.house.end_hold("netting_hold").ok()
        record = self.house.hold("merchant_hold")
        self.shop.transfer(self.shop.wallet, self.house.wallet(), 15_000).ok()
        (held,) = self.house.held()
        self.assertIn("may have paid out", held["why"])
        self.two_people(f"settlements/{held['settlement']}/decide", verdict="reject")
        self.refused(self.house.end_hold("merchant_hold"), 409, "needs a later statement")
        self.import_later_statement()
        (lost,) = eventually(lambda: [one for one in self.house.open_breaks() if one["kind"] == "unknown_to_us"])
        self.refused(self.kofi.approve(record), 409, "may be a lost settlement")
        self.close(lost, book_to=self.shop.wallet["id"])
        self.operator_shows()
        self.refused(self.settle(), 200, "may lack settlements")
        self.awa.approve(record).ok(403)
        self.kofi.approve(record).ok()
        paid = self.settled()
        self.assertEqual((paid["status"], paid["amount"], self.house.balance(self.shop.wallet)), ("COMPLETED", "5000", 0))

    def test_the_plan_of_a_new_wallet_waits_too_and_after_each_restore(self):
        self.house.back_up()
        self.house.fund(self.shop.wallet, 1, "lost")
        self.house.restore_and_lift_quarantine()
        self.setUp()
        self.plan()
        self.house.fund(self.shop.wallet, 5_000, "takings-again")
        self.refused(self.settle(), 200, "may lack settlements")


class LostPlan(MerchantCase):
    def test_its_wallet_is_not_spent_again(self):
        customer = self.house.wallet(100)
        self.house.fund(self.shop.wallet, 10_000, "takings")
        self.house.back_up()
        self.plan()
        self.assertEqual(self.settled()["status"], "COMPLETED")
        for with_new_folder in (False, True):
            self.house.restore_and_lift_quarantine(with_new_folder)
            self.shop.transfer(self.shop.wallet, customer, 10_000).ok()
            self.awa.transfer(customer, self.shop.wallet, 100).ok()
            self.assertEqual(self.house.balance(self.shop.wallet), 10_100)
            self.assertIn("may have paid out", self.house.held()[0]["why"])
            if with_new_folder:
                self.plan()
            self.awa.put(self.house.hold("merchant_hold")).ok()
            self.refused(self.house.end_hold("merchant_hold"), 409, "needs a later statement")


class OpenOrders(MerchantCase):
    def test_orders_that_had_ended_in_the_lost_time_do_not_leave(self):
        customer = self.house.wallet()
        self.house.fund(self.shop.wallet, 10_000, "takings-of-" + self.name)
        self.awa.post("connectors/pawapay/hold", reason="not yet").ok()
        unsent = "payments/" + self.shop.post("payments/initiate", type="disburse", account=self.shop.wallet["id"],
                                              payee_msisdn="+221773000001", amount="5000", currency="XOF").ok()["id"]
        in_review = self.awa.transfer(self.shop.wallet, customer, 4_000).ok(202)["id"]
        self.house.back_up()
        self.shop.post(unsent + "/cancel", reason="the plan pays it").ok()
        self.house.restore_and_lift_quarantine()
        self.house.end_hold("netting_hold").ok()
        self.awa.post("connectors/pawapay/release", reason="restored").ok()
        self.assertEqual(self.ended(unsent)["outcome"], "failed")
        self.assertNotIn("a bank says", str(self.ended(unsent)))
        self.house.release(in_review)
        eventually(lambda: "may have paid out" in str(self.house.held()))
        self.assertEqual(self.house.balance(self.shop.wallet), 10_000)
        self.house.release(in_review)
        eventually(lambda: self.house.balance(customer) == 4_000)

    def test_plans_need_level_2_for_good(self):
        self.house.start(security_controls=1)
        self.refused(self.awa.put(self.record, **self.terms()), 409, "security.controls = 2")
        self.house.start()
        self.plan()
        self.house.refuses_level_1()


class PaidOrders(MerchantCase):
    def test_the_hold_stands_until_they_are_booked(self):
        terms = {"type": "disburse", "account": self.shop.wallet["id"], "payee_msisdn": "+221773000001", "amount": "1000", "currency": "XOF"}

        def disburse():
            made = self.shop.call("POST", "payments/initiate", terms, Idempotency_Key="lost").ok()
            self.assertEqual(self.ended("payments/" + made["id"])["outcome"], "succeeded")

        self.plan()
        self.house.fund(self.shop.wallet, 10_000, "takings")
        payout = self.awa.payout(self.shop.wallet, 9_000).ok()["id"]
        self.house.back_up()
        self.house.release(slice_of(payout))
        self.ended("payouts/" + payout)
        disburse()
        self.house.restore()
        disburse()
        self.house.lift_quarantine()
        self.import_later_statement()
        self.shop.post(f"payouts/{payout}/cancel", reason="it seems unpaid").ok(409)
        self.refused(self.house.end_hold("merchant_hold"), 409, slice_of(payout))
        self.operator_shows((-500, "a lost row"))
        self.refused(self.house.end_hold("merchant_hold"), 409, self.operator["id"])


class RejectedOrder(MerchantCase):
    def test_its_debit_keeps_the_hold_until_the_wallet_has_borne_it(self):
        self.plan()
        self.house.fund(self.shop.wallet, 10_000, "takings")
        payout = self.awa.payout(self.shop.wallet, 9_000).ok()["id"]
        self.house.back_up()
        self.house.release(slice_of(payout))
        self.ended("payouts/" + payout)
        self.house.restore_and_lift_quarantine()
        self.house.end_hold("netting_hold").ok()
        self.import_later_statement()
        self.operator_shows()
        self.two_people(f"settlements/{slice_of(payout)}/decide", verdict="reject")
        self.refused(self.house.end_hold("merchant_hold"), 409, "is not booked")
        self.awa.post("reconciliations").ok()
        (paid,) = self.house.open_breaks()
        self.close(paid, book_to="suspense")
        self.refused(self.house.end_hold("merchant_hold"), 409, "in suspense")
        self.close(paid, book_to=self.shop.wallet["id"])
        self.house.end_hold("merchant_hold").ok()
        self.assertEqual(self.settled()["amount"], "1000")

        back = {"id": "back", "account": "SBX-FILASNDA-XOF", "amount": "9000", "reference": paid["reference"]}
        self.house.ask_bank("POST", "/sandbox/statement-lines", json.dumps(back))
        self.import_later_statement()
        (returned,) = self.house.open_breaks()
        self.close(returned, book_to=self.shop.wallet["id"])
        self.assertEqual(self.house.balance(self.shop.wallet), 9_000)


class AtOperators(MerchantCase):
    def hold_stands(self, words):
        self.refused(self.house.end_hold("merchant_hold"), 409, words)

    def test_the_hold_stands_until_their_balances_are_accounted_for(self):
        empty = self.house.account(0, kind="nostro", bank="PAWA-CI")
        self.plan()
        self.house.fund(self.shop.wallet, 10_000, "takings")
        self.house.back_up()
        self.ended("payments/" + self.shop.post("payments/initiate", type="disburse", account=self.shop.wallet["id"],
                                                payee_msisdn="+221773000001", amount="1000", currency="XOF").ok()["id"])
        self.house.restore_and_lift_quarantine()
        self.house.end_hold("netting_hold").ok()
        self.import_later_statement()
        self.hold_stands("at PAWA-SN needs a later statement")
        self.refused(self.awa.call("PATCH", "accounts/" + empty["id"], {"status": "closed"}), 422, "after the merchant_hold")
        quiet = self.awa.call("POST", "bank-statements?account=" + empty["id"], f"Date;Debit;Credit;Balance\n{TODAY};0;0;0\n", Content_Type="text/csv").ok()
        self.hold_stands(quiet["id"])
        self.house.accept(quiet)

        self.operator_shows()
        self.operator.stated -= 1_000
        self.bank_shows(self.operator)
        (gap,) = self.breaks_of(self.operator)
        self.hold_stands(gap["id"])
        self.close(gap, book_to="nothing")
        self.hold_stands("closed without a booking")
        self.operator.stated += 1_000
        self.bank_shows(self.operator, (-1_000, "LOST-000001"))
        (lost,) = self.breaks_of(self.operator)
        self.close(lost, book_to="nothing")
        self.hold_stands("closed without a booking")
        self.approve(self.entry(self.shop.wallet, self.operator, 1_000, reference="LOST-000001")).ok()
        self.awa.post("reconciliations").ok()
        self.house.end_hold("merchant_hold").ok()
        self.assertEqual(self.settled()["amount"], "9000")

    def test_what_a_lost_payment_was_for_does_not_make_it_a_charge(self):
        account = self.bank_account(1_000)
        self.bank_shows(account, (-500, "ST01J9ZZZZZZZZZZZZZZZZZZZZZZ school fees"))
        self.assertEqual([one["kind"] for one in self.breaks_of(account)], ["unknown_to_us"])


class Unasked(MerchantCase):
    def test_an_order_whose_bank_was_silent_in_the_quarantine_is_not_cancelled(self):
        self.house.fund(self.shop.wallet, 1_000, "takings")
        self.awa.post("connectors/pawapay/hold", reason="not yet").ok()
        path = "payments/" + self.shop.post("payments/initiate", type="disburse", account=self.shop.wallet["id"],
                                            payee_msisdn="+221773000001", amount="1000", currency="XOF").ok()["id"]
        self.house.back_up()
        self.awa.post("connectors/pawapay/release", reason="now").ok()
        self.ended(path)
        self.house.bank.send_signal(signal.SIGSTOP)
        try:
            self.house.restore()
            self.house.end_hold("netting_hold").ok()
            self.house.stop()
        finally:
            self.house.bank.send_signal(signal.SIGCONT)
        self.house.lift_quarantine()
        self.awa.post("connectors/pawapay/release", reason="restored").ok()
        self.assertEqual(self.ended(path)["outcome"], "succeeded")


class Replaced(MerchantCase):
    def test_an_unsent_settlement_of_the_backup_is_not_sent(self):
        self.house.account(1_000_000, kind="treasury", bank="DAKRSNDA", external_id="SBX-DAKRSNDA-XOF")
        self.house.add_api_bank(banks=["*"], paying_bank="DAKRSNDA")
        for name in ("api", "files"):
            eventually(lambda name=name: self.awa.post(f"connectors/{name}/hold", reason="not yet").status == 200)
        self.plan()
        self.house.fund(self.shop.wallet, 10_000, "takings")
        (made,) = self.settle()["settlements"]
        self.house.back_up()
        self.awa.post(f"settlements/{slice_of(made)}/cancel", reason="the next one pays it").ok()
        self.house.restore_and_lift_quarantine()
        self.house.end_hold("netting_hold").ok()
        self.awa.post("connectors/api/release", reason="restored").ok()
        self.assertIn("waits for the next settlement", str(self.ended("payouts/" + made)))
        self.assertEqual(self.house.balance(self.shop.wallet), 10_000)


unittest.main()
