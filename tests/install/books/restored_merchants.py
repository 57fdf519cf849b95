"""A restored backup pays no merchant twice."""
import datetime
import json
import re
import signal
import unittest

from house import TODAY, eventually, statement
from merchant_case import slice_of
from restore_case import RestoreCase


class Restored(RestoreCase):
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
        self.hold_stands("needs a later statement")
        self.import_later_statement()
        (lost,) = eventually(lambda: [one for one in self.house.open_breaks() if one["kind"] == "unknown_to_us"])
        self.refused(self.kofi.approve(record), 409, "may be a lost payment")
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


class LostPlan(RestoreCase):
    def test_its_wallet_is_not_spent_again(self):
        customer = self.house.wallet(100)
        self.house.fund(self.shop.wallet, 10_000, "takings")
        self.house.back_up()
        self.plan()
        self.assertEqual(self.settled()["status"], "COMPLETED")
        for with_new_folder in (False, True):
            self.house.restore_and_lift_quarantine(with_new_folder)
            self.shop.transfer(self.shop.wallet, customer, 10_000).ok()
            self.house.release(self.awa.transfer(customer, self.shop.wallet, 100).ok()["id"])
            eventually(lambda: self.house.balance(self.shop.wallet) == 10_100)
            self.assertIn("may have paid out", self.house.held()[0]["why"])
            if with_new_folder:
                self.plan()
            self.awa.put(self.house.hold("merchant_hold")).ok()
            self.hold_stands("needs a later statement")


class OpenOrders(RestoreCase):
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


class PaidOrders(RestoreCase):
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
        self.hold_stands(slice_of(payout))
        self.operator_shows((-500, "a lost row"))
        self.hold_stands(self.operator["id"])


class RejectedOrder(RestoreCase):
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
        self.hold_stands("is not booked")
        self.assertIn("do not order it again", str(self.shop.get("payouts/" + payout)))
        self.awa.post("reconciliations").ok()
        (paid,) = self.house.open_breaks()
        self.close(paid, book_to="suspense")
        self.hold_stands("in suspense")
        self.close(paid, book_to=self.shop.wallet["id"])
        self.house.end_hold("merchant_hold").ok()
        self.assertEqual(self.settled()["amount"], "1000")

        back = {"id": "back", "account": "SBX-FILASNDA-XOF", "amount": "9000", "reference": paid["reference"]}
        self.house.ask_bank("POST", "/sandbox/statement-lines", json.dumps(back))
        self.import_later_statement()
        (returned,) = self.house.open_breaks()
        self.close(returned, book_to=self.shop.wallet["id"])
        self.assertEqual(self.house.balance(self.shop.wallet), 9_000)


class AtOperators(RestoreCase):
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
        quiet = self.sheet(empty, "0;0;0")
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


class HiddenDebits(RestoreCase):
    def test_neither_a_guess_nor_a_pending_line_nor_a_freeze_leaves_a_wallet_wrong(self):
        wallet, customer, treasury = self.shop.wallet, self.house.wallet(900), self.house.treasury
        self.plan(reserve="20000")
        self.house.fund(wallet, 30_000, "takings")
        self.house.back_up()
        reference = self.awa.get("settlements/" + slice_of(self.settled()["id"]))["reference"]
        self.house.restore_and_lift_quarantine()
        self.house.end_hold("netting_hold").ok()
        self.a_day_passes()

        new = self.awa.post("payments/initiate", type="disburse", account=customer["id"], payee_msisdn="+221773000001", amount="900", currency="XOF").ok()["id"]
        self.house.release(new)
        self.ended("payments/" + new)
        self.house.accept(self.sheet(self.operator, "900;;999100"))
        self.hold_stands("has no reference")

        pending = statement(treasury["external_id"], 10_000_000, [(-10_000, reference)]).replace("BOOK", "PDNG").replace("9990000", "10000000")
        self.house.accept(self.awa.call("POST", "bank-statements?account=" + treasury["id"], pending).ok())
        self.hold_stands("pending debit")
        self.house.accept(self.house.upload(treasury, 10_000_000, [(-10_000, reference)]))
        (lost,) = self.breaks_of(treasury)

        self.awa.post("freezes", account=wallet["id"], reason="order 16").ok()
        refused = self.awa.post(f"breaks/{lost['id']}/close", reason="lost", book_to=wallet["id"]).ok(409)
        self.house.agree("lost_request/" + re.search(r"booking-\d+-\w+", refused["detail"])[0])
        self.close(lost, book_to=wallet["id"])
        self.assertEqual(self.house.balance(wallet), 20_000)
        self.refused(self.entry(wallet, customer, 10_000), 409, "lost_request")
        self.assertNotIn("pending debit", str(self.house.end_hold("merchant_hold")))

        nameless = re.sub("<Refs>.*?</Refs>", "", statement(treasury["external_id"], 9_990_000, [(-400, "one"), (-400, "another")]))
        nameless = nameless.replace("BOOK", "PDNG", 1).replace("9989200", "9989600")
        self.house.accept(self.awa.call("POST", "bank-statements?account=" + treasury["id"], nameless).ok())
        self.close(*self.breaks_of(treasury), book_to="cost")
        self.hold_stands("pending debit")


class LateStatement(RestoreCase):
    def test_a_wallet_gets_back_the_opening_difference_that_it_explains(self):
        wallet, account = self.shop.wallet, self.bank_account()
        self.house.fund(account, 5_000, "IN-000001")
        self.house.fund(wallet, 5_000, "takings")
        self.house.back_up()
        self.house.fund(wallet, 1, "lost")
        self.house.restore_and_lift_quarantine()
        self.house.accept(self.house.upload(account, 4_000, [], day=TODAY + datetime.timedelta(1)))
        self.close(*self.breaks_of(account), book_to=wallet["id"])
        self.bank_shows(account, (5_000, "IN-000001"), (-1_000, "ST01J9ZZZZZZZZZZZZZZZZZZZZZZ"))
        found = {one["kind"]: one for one in self.breaks_of(account)}
        self.close(found["unknown_to_us"], book_to=wallet["id"])
        self.close(found["not_at_bank"])
        self.assertEqual((self.house.balance(wallet), self.house.balance(account), self.breaks_of(account)), (4_000, 4_000, []))


class Unasked(RestoreCase):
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


class Replaced(RestoreCase):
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
