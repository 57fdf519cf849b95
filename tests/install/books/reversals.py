"""Sales that an operator takes back."""
import datetime
import unittest
import uuid

from house import TODAY, eventually
from merchant_case import MerchantCase


class Reversals(MerchantCase):
    def reference_of(self, sale):
        return self.awa.get("settlements/" + sale["id"])["reference"]

    def operator_debits(self, sale, *amounts, marked=True, accepted=True, text="", day=TODAY, prefix=None):
        lines = [(-amount, f"{text} {self.reference_of(sale)}") for amount in amounts]
        file = self.house.upload(self.operator, None, lines, reversal=marked, prefix=prefix or uuid.uuid4().hex[:8], day=day)
        if accepted:
            self.house.accept(file)
        return file

    def breaks_about(self, sale):
        return [one for one in self.breaks_of(self.operator) if one["settlement"] == sale["id"]]

    def wallet(self):
        return self.shop.get("merchants/" + self.name)["wallets"][0]

    def refund(self, sale, **terms):
        return self.shop.post("refunds", payment=sale["id"], **terms)

    def test_a_reversed_sale_is_not_paid_out_and_cannot_be_refunded(self):
        self.plan()
        tax, sale = self.tax_owed(), self.sell(70_000)
        self.sell(80_000)
        self.operator_debits(sale, 70_000, marked=False)
        shown = self.shop.get("payments/" + sale["id"])
        self.assertEqual((shown["outcome"], shown["refunded"], shown["reversed"]), ("reversed", "70000", "70000"))
        self.assertEqual((self.breaks_about(sale), self.tax_owed() - tax), ([], 288))
        day = self.shop.get("overview")["data"][0]
        self.assertEqual((day["money_in"], day["money_out"]), ("150000", "70000"))
        self.refused(self.refund(sale), 409, "has reversed")
        eventually(lambda: self.shop.get("webhook-events?cursor=0&types=payment.reversed")["data"])
        made = self.settled()
        self.assertEqual([made[name] for name in ("gross", "refunds", "fee", "tax", "amount")], ["150000", "70000", "1600", "288", "78112"])
        rows = [one for one in self.shop.get(f"merchant-settlements/{made['id']}/lines")["data"] if one["kind"] == "reversal"]
        self.assertEqual([(one["id"], one["net"]) for one in rows], [(sale["id"], net) for net in ("1400", "252", "-70000")])

    def test_what_the_wallet_lacks_is_a_debt_that_later_takings_repay(self):
        self.plan()
        sale = self.sell(70_000)
        self.settled()
        self.operator_debits(sale, 70_000)
        self.assertEqual((self.wallet()["balance"], self.wallet()["debt"]), ("0", "68348"))
        since = self.wallet()["debt_since"]
        self.house.start()
        self.sell(50_000)
        self.assertEqual([self.wallet()[name] for name in ("balance", "debt", "debt_since")], ["0", "19528", since])
        self.refused(self.awa.call("PATCH", "accounts/" + self.shop.wallet["id"], {"status": "closed"}), 422, "for reversed sales")
        self.assertIn("19 528 XOF for reversed sales", self.awa.ctl("participant", "merchant", "show", self.name).replace(",", " "))
        self.sell(50_000)
        self.assertEqual((self.settled()["amount"], self.wallet()["debt_since"]), ("29292", None))

    def test_two_people_write_a_debt_off(self):
        sale = self.sell(1_000)
        self.shop.transfer(self.shop.wallet, self.house.wallet(), 976).ok(201)
        self.operator_debits(sale, 1_000)
        (debt,) = (one for one in self.awa.get("accounts?kind=debt")["data"] if one["external_id"] == self.shop.wallet["id"])
        self.refused(self.entry("cost", debt, 977), 422, "insufficient_funds")
        self.approve(self.entry("cost", debt, 976)).ok()
        self.sell(1_000)
        self.assertEqual((self.wallet()["balance"], self.wallet()["debt"]), ("976", "0"))

    def test_parts_are_booked_once_and_what_exceeds_the_unrefunded_rest_is_a_break(self):
        sale = self.sell(10_000)
        self.ended("refunds/" + self.refund(sale, amount="1000").ok()["id"])
        self.operator_debits(sale, 3_000, 2_000)
        self.awa.post("reconciliations").ok()
        self.assertEqual(self.shop.get("payments/" + sale["id"])["reversed"], "5000")
        self.refused(self.refund(sale, amount="4001"), 422, "amount_above_max")
        self.operator_debits(sale, 4_500)
        self.assertEqual([one["amount"] for one in self.breaks_about(sale)], ["500"])
        self.assertEqual((self.wallet()["balance"], self.wallet()["debt"]), ("0", "0"))

    def test_a_reversal_that_comes_twice_is_booked_once(self):
        sale = self.sell(10_000)
        self.sell(20_000)
        self.operator_debits(sale, 10_000, 10_000)
        (second,) = self.breaks_about(sale)
        self.assertIn("may have it twice", second["detail"])
        self.assertEqual(self.wallet()["balance"], "19528")

    def test_a_fee_and_our_own_refund_are_no_reversals(self):
        sale, refunded = self.sell(10_000), self.sell(5_000)
        self.ended("refunds/" + self.refund(refunded, amount="2000").ok()["id"])
        balance = self.wallet()["balance"]
        self.operator_debits(sale, 100, marked=False, text="Frais")
        self.operator_debits(refunded, 2_000)
        self.assertEqual(self.wallet()["balance"], balance)
        self.assertEqual([one["kind"] for one in self.breaks_about(sale) + self.breaks_about(refunded)], ["bank_charge", "returned"])

    def test_while_its_break_is_open_a_sale_is_neither_refunded_nor_settled(self):
        self.plan()
        sale = self.sell(10_000)
        self.sell(20_000)
        file = self.operator_debits(sale, 10_000, accepted=False)
        self.refused(self.refund(sale), 409, "may have reversed")
        self.assertEqual(self.settled()["amount"], "19292")
        self.house.accept(file)
        self.assertEqual((self.breaks_about(sale), self.wallet()["balance"], self.wallet()["debt"]), ([], "236", "0"))

    def test_people_book_an_unmarked_part_as_a_reversal(self):
        sale = self.sell(10_000)
        self.shop.transfer(self.shop.wallet, self.house.wallet(), 9_764).ok(201)
        self.operator_debits(sale, 5_000, marked=False)
        self.close(self.breaks_about(sale)[0])
        self.assertEqual((self.shop.get("payments/" + sale["id"])["reversed"], self.wallet()["debt"]), ("5000", "4882"))
        self.assertEqual(self.breaks_about(sale), [])

    def test_a_part_in_suspense_cannot_be_refunded_and_a_fee_that_is_booked_as_a_cost_can(self):
        for book_to, refundable in (("suspense", "6000"), ("cost", "10000")):
            self.sell(10_000)
            sale = self.sell(10_000)
            self.operator_debits(sale, 4_000, marked=False)
            self.close(self.breaks_about(sale)[0], book_to=book_to)
            self.assertEqual(self.ended("refunds/" + self.refund(sale).ok()["id"])["amount"], refundable)

    def test_a_settlement_that_was_in_review_does_not_pay_a_sale_that_is_disputed_since(self):
        self.plan()
        sale = self.sell(70_000)
        self.sell(80_000)
        waits = self.in_review()
        self.operator_debits(sale, 30_000, marked=False)
        self.house.release(waits)
        self.assertIn("may have reversed", eventually(lambda: self.awa.get("settlements/" + waits)["failure"])["detail"])
        self.assertEqual(self.settled()["amount"], "116460")
        self.close(self.breaks_about(sale)[0])

    def test_a_reversal_that_was_advised_for_another_day_is_not_booked_again(self):
        sale = self.sell(70_000)
        self.operator_debits(sale, 20_000, day=TODAY - datetime.timedelta(1))
        self.operator_debits(sale, 20_000)
        (found,) = self.breaks_about(sale)
        self.assertIn("again: ask the bank", found["detail"])
        self.assertEqual(self.shop.get("payments/" + sale["id"])["reversed"], "20000")
        self.close(found, book_to="nothing")

    def test_equal_parts_in_two_advices_are_both_booked_if_their_ids_differ(self):
        sale = self.sell(70_000)
        self.operator_debits(sale, 20_000)
        self.operator_debits(sale, 20_000)
        self.assertEqual((self.shop.get("payments/" + sale["id"])["reversed"], self.breaks_about(sale)), ("40000", []))

    def test_equal_parts_that_nothing_tells_apart_are_a_break_that_stops_a_refund(self):
        sale = self.sell(70_000)
        self.operator_debits(sale, 20_000, prefix=self.name)
        self.operator_debits(sale, 20_000, prefix=self.name)
        (found,) = self.breaks_about(sale)
        self.assertIn("again: ask the bank", found["detail"])
        self.refused(self.refund(sale), 409, "may have reversed")
        self.close(found, book_to="nothing")
        self.assertEqual(self.shop.get("payments/" + sale["id"])["reversed"], "20000")

    def test_a_frozen_wallet_keeps_its_money_and_gets_a_debt(self):
        sale = self.sell(10_000)
        self.awa.post("freezes", account=self.shop.wallet["id"], reason="order 17").ok(201)
        self.operator_debits(sale, 4_000)
        self.assertEqual((self.wallet()["balance"], self.wallet()["debt"]), ("9858", "4000"))

    def test_people_book_the_reversal_of_a_closed_wallet_to_suspense_and_the_sale_shows_it(self):
        sale = self.sell(10_000)
        self.shop.transfer(self.shop.wallet, self.house.wallet(), 9_764).ok(201)
        self.awa.call("PATCH", "accounts/" + self.shop.wallet["id"], {"status": "closed"}).ok(200)
        self.operator_debits(sale, 10_000)
        self.close(self.breaks_about(sale)[0], book_to="suspense")
        self.assertEqual((self.shop.get("payments/" + sale["id"])["reversed"], self.house.balance(self.shop.wallet)), ("10000", 0))

    def test_a_reversal_before_the_confirmation_waits_for_it(self):
        self.house.ask_bank("POST", "/sandbox/faults", '{"kind":"pending","count":1,"ms":6000}')
        sale = self.shop.post("payments/initiate", type="collect", account=self.shop.wallet["id"], payer_msisdn="+221773000001",
                              amount="10000", currency="XOF").ok()
        lines = [(amount, self.reference_of(sale)) for amount in (10_000, -10_000)]
        self.house.accept(self.house.upload(self.operator, None, lines, prefix=uuid.uuid4().hex[:8]))
        self.ended("payments/" + sale["id"])
        self.refused(self.refund(sale), 409, "reversed")
        self.awa.post("reconciliations").ok()
        self.assertEqual((self.shop.get("payments/" + sale["id"])["outcome"], self.wallet()["balance"], self.breaks_about(sale)), ("reversed", "0", []))


unittest.main()
