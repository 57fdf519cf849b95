"""Merchants' prices, settlements and payrolls."""
import datetime
import unittest
from pathlib import Path

from house import OTHER_IBAN, TODAY, eventually
from merchant_case import MerchantCase, names, slice_of

SUMS = ("gross", "refunds", "fee", "tax", "net", "amount")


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
        self.assertEqual(self.allowed(self.shop.post("refunds", payment=sale["id"]).ok()["id"]), "succeeded")
        self.assertEqual(self.tax_owed() - tax, 18)
        self.assertEqual(self.settle()["settlements"], [])
        self.sell(20_000)
        second = self.settled()
        self.assertEqual([int(second[name]) for name in SUMS], [25_000, 10_000, 300, 54, 14_646, 14_646])
        rows = self.shop.download(f"merchant-settlements/{second['id']}/statement").decode().splitlines()[1:]
        self.assertEqual([row.split(",")[1] for row in rows], ["payout", "collection", "refund", "collection", "opening_balance", "closing_balance", "reserve", "paid_out"])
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
        worker = self.house.wallet()
        self.assertEqual(self.shop.post("fees/quote", amount="300", currency="XOF").ok()["receiver_gets"], "300")
        self.shop.transfer(self.shop.wallet, worker, 300).ok(201)
        self.assertEqual(self.house.balance(worker), 300)

    def test_only_a_refund_takes_the_reserve(self):
        self.plan(reserve="9000")
        sale, other = self.sell(10_000), self.house.wallet()
        terms = {"type": "disburse", "account": self.shop.wallet["id"], "payee_msisdn": "+221773000001", "amount": "765", "currency": "XOF"}
        self.refused(self.shop.payout(self.shop.wallet, 765), 422, "only refunds may use")
        for answer in (self.shop.transfer(self.shop.wallet, other, 765), self.shop.post("payments/initiate", **terms)):
            self.assertIn("only refunds may use", self.awa.get("settlements/" + answer.ok(422)["existing"])["failure"]["detail"])
        self.shop.transfer(self.shop.wallet, other, 764).ok(201)
        self.assertEqual(self.allowed(self.awa.post("refunds", payment=sale["id"], amount="5000").ok()["id"]), "succeeded")

    def in_review_for_the_reserve(self, refund):
        eventually(lambda: any(one["settlement"] == refund and "reserve" in one["why"] for one in self.house.held()))
        return refund

    def allowed(self, refund):
        self.house.release(self.in_review_for_the_reserve(refund))
        return self.ended("refunds/" + refund)["outcome"]

    def test_it_cannot_empty_its_reserve_by_refunding_a_friends_transfers(self):
        self.plan(reserve="9000")
        self.sell(10_000)
        friend = self.house.merchant(next(names), 0)
        self.shop.transfer(self.shop.wallet, friend.wallet, 764).ok(201)
        first = friend.transfer(friend.wallet, self.shop.wallet, 750).ok(201)
        self.shop.transfer(self.shop.wallet, friend.wallet, 750).ok(201)
        self.refused(self.shop.post("refunds", payment=first["id"]), 422, "only the institution")
        friend.transfer(friend.wallet, self.shop.wallet, 750).ok(201)
        self.shop.post("refunds", payment=first["id"], amount="700").ok()
        self.assertEqual(self.house.balance(self.shop.wallet), 9_050)
        self.shop.transfer(self.shop.wallet, friend.wallet, 50).ok(201)
        self.awa.post("refunds", payment=first["id"]).ok()
        self.assertEqual(self.house.balance(self.shop.wallet), 8_950)

    def test_the_house_reviews_its_refund_of_a_sale_out_of_the_reserve(self):
        self.plan(reserve="9000")
        sale = self.sell(10_000)
        self.assertEqual(self.ended("refunds/" + self.shop.post("refunds", payment=sale["id"], amount="500").ok()["id"])["outcome"], "succeeded")
        balance = self.house.balance(self.shop.wallet)
        rejected = self.in_review_for_the_reserve(self.shop.post("refunds", payment=sale["id"], amount="5000").ok()["id"])
        self.two_people(f"settlements/{rejected}/decide", verdict="reject")
        self.assertEqual((self.awa.get("settlements/" + rejected)["failure"]["code"], self.house.balance(self.shop.wallet)), ("insufficient_funds", balance))
        waits = self.shop.post("refunds", payment=sale["id"], amount="5000").ok()["id"]
        self.house.start()
        self.assertEqual(self.allowed(waits), "succeeded")

    def test_a_refund_that_has_waited_is_reviewed_if_it_now_needs_the_reserve(self):
        self.plan(reserve="9000")
        sale = self.sell(15_000)
        admin, approver = (self.house.enrol(f"{self.name}-{role}", role, self.name, person=True) for role in ("admin", "approver"))
        admin.put("second_person/" + self.name, daily_max={"XOF": "4000"}).ok(200)
        refund = self.shop.post("refunds", payment=sale["id"], amount="5000").ok()["id"]
        self.shop.transfer(self.shop.wallet, self.house.wallet(), 4_000).ok(201)
        (waits,) = approver.get("approvals")["data"]
        approver.post(f"approvals/{refund}/approve", digest=waits["digest"]).ok()
        self.assertEqual(self.allowed(refund), "succeeded")

    def test_neither_a_refund_to_itself_nor_a_payroll_counts_on_the_reserve(self):
        self.plan(reserve="9000")
        self.sell(10_000)
        own = self.house.wallet(owner=self.name)
        self.shop.transfer(self.shop.wallet, own, 764).ok(201)
        back = self.shop.transfer(own, self.shop.wallet, 764).ok(201)
        self.shop.transfer(self.shop.wallet, own, 64).ok(201)
        self.shop.post("refunds", payment=back["id"]).ok(422)
        rows = f"msisdn,amount\n{self.house.wallet()['msisdn']},701\n"
        job = self.awa.call("POST", "bulk?account=" + self.shop.wallet["id"], rows, Content_Type="text/csv").ok()
        self.refused(self.kofi.post(f"bulk/{job['id']}/approve", digest=job["digest"]), 422, "700 XOF")

    def test_two_first_plans_do_not_pass_the_wait_of_a_second_bank_account(self):
        second = "merchant_plan/" + self.house.wallet(owner=self.name)["id"]
        self.awa.put(second, **self.terms(OTHER_IBAN, "ABIDCIAB")).ok(202)
        self.plan()
        self.refused(self.kofi.approve(second), 409, "Propose it again")
        self.house.agree(second, **self.terms(OTHER_IBAN, "ABIDCIAB"))
        self.assertEqual(len(self.settle()["held_back"]), 1)

    def test_a_further_wallet_does_not_wait_for_the_same_account_in_another_spelling(self):
        self.plan()
        self.house.agree("merchant_plan/" + self.house.wallet(owner=self.name)["id"], **self.terms(bank="DAKRSNDAXXX"))
        self.assertEqual(self.settle()["held_back"], [])

    def test_two_people_remove_a_plan_that_keeps_a_reserve(self):
        self.plan(reserve="9000")
        self.sell(10_000)
        self.house.enrol(self.name + "-clerk").call("DELETE", "records/" + self.record).ok(403)
        self.awa.call("DELETE", "records/" + self.record).ok(202)
        self.assertIn("can then spend its reserve of 9", " ".join(self.kofi.get("records/" + self.record)["proposal"]["words"]))
        self.shop.payout(self.shop.wallet, 9_000).ok(422)
        self.kofi.approve(self.record).ok()
        self.shop.payout(self.shop.wallet, 9_000).ok()

    def test_a_time_that_the_job_could_miss_is_refused(self):
        self.refused(self.awa.put(self.record, **self.terms(at="23:55")), 422, "23:00")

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


unittest.main()
