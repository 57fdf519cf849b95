"""In a house without plans, no customer spends again what a payment has spent that a backup has lost."""
import datetime
import re
import unittest

from house import TODAY, eventually
from restore_case import RestoreCase


class SpentCase(RestoreCase):
    def passes_as_lost(self, client, path, terms):
        refusal = client.call("POST", path, terms, Idempotency_Key="lost").ok(409)
        self.house.agree("lost_request/" + re.search(r"code: ([\w-]+)", refusal["detail"])[1])
        client.call("POST", path, terms).ok(409)
        client.call("POST", path, terms, Idempotency_Key="lost").ok()


class Wallets(SpentCase):
    def test_with_or_without_an_owner_it_waits_until_the_lost_debit_is_booked(self):
        wallets = {self.shop: self.shop.wallet, self.awa: self.house.wallet()}
        for wallet in wallets.values():
            self.house.fund(wallet, 500, wallet["id"])
        self.house.back_up()
        lost = [self.disburse(wallet, amount, client) for amount, (client, wallet) in zip((400, 300), wallets.items())]
        self.assertEqual([self.end_of(one) for one in lost], ["COMPLETED"] * 2)
        lines = [(-int(one["amount"]), one["reference"]) for one in (self.awa.get("settlements/" + one) for one in lost)]
        self.house.restore()
        self.hold_stands("quarantine")
        self.house.lift_quarantine()
        self.house.end_hold("netting_hold").ok()

        large, small = ([self.disburse(wallet, amount, client) for client, wallet in wallets.items()] for amount in (450, 50))
        self.assertEqual(self.in_review(), {*large, *small})
        self.hold_stands("needs a later statement")
        self.import_later_statement()
        self.operator_shows(*lines)
        for found, wallet in zip(sorted(self.breaks_of(self.operator), key=lambda one: -int(one["amount"])), wallets.values()):
            self.hold_stands("may be a lost payment")
            self.close(found, book_to=wallet["id"])
        self.awa.post("reconciliations").ok()
        self.house.end_hold("merchant_hold").ok()
        self.assertEqual([self.end_of(one) for one in large + small], ["insufficient_funds"] * 2 + ["COMPLETED"] * 2)
        self.assertEqual([self.house.balance(one) for one in wallets.values()], [50, 150])


class Vostros(SpentCase):
    def test_neither_an_order_nor_a_netting_takes_its_money_without_two_people(self):
        payer, _ = (self.house.account(funds, kind="vostro", bank=bank) for funds, bank in ((500, "LOSTCIAB"), (0, "LOSTSNDA")))
        nostro = self.house.account(1_000, kind="nostro", bank="DAKRSNDA", default=True, external_id="NOSTRO1")
        self.house.add_api_bank(banks=["DAKRSNDA"])

        def owed(name, to_bank, amount):
            return {"obligation_id": name, "from_bank": "LOSTCIAB", "to_bank": to_bank, "amount": str(amount), "currency": "XOF"}

        def order(name, amount):
            return self.awa.post("settlements", **owed(name, "DAKRSNDA", amount), method="LOCAL_ACH").ok()["id"]

        self.house.back_up()
        lost = order("lost", 400)
        self.assertEqual(self.end_of(lost), "COMPLETED")
        reference = self.awa.get("settlements/" + lost)["reference"]
        self.house.restore_and_lift_quarantine()
        self.house.end_hold("netting_hold").ok()

        new = order("new", 450)
        self.assertEqual(self.in_review(), {new})
        self.passes_as_lost(self.awa, "nettings", {"obligations": [owed("netted", "LOSTSNDA", 30)]})
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands(nostro["id"])
        self.house.accept(self.house.upload(nostro, 1_000, [(-400, reference)]))
        self.close(*self.breaks_of(nostro), book_to=payer["id"])
        self.awa.post("reconciliations").ok()
        self.house.end_hold("merchant_hold").ok()
        self.assertEqual((self.end_of(new), self.house.balance(payer)), ("insufficient_funds", 70))


class AtTheEnd(SpentCase):
    def test_an_order_of_the_backup_and_one_above_the_daily_sum_still_need_two_people(self):
        wallet, customer = self.shop.wallet, self.house.wallet()
        self.house.fund(wallet, 5_000, "takings")
        paid = self.shop.transfer(wallet, customer, 100).ok()["id"]
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine()
        old = self.disburse(wallet, 10, self.shop)
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine()

        self.passes_as_lost(self.awa, "refunds", {"payment": paid})
        within, beyond = self.awa.transfer(wallet, customer, 600).ok()["id"], self.disburse(wallet, 600)
        self.assertEqual(self.in_review(), {old, within, beyond})
        self.house.end_merchant_holds(self.operator, self.house.treasury)
        self.assertEqual((self.end_of(within), self.in_review()), ("COMPLETED", {old, beyond}))


class BookedOrder(SpentCase):
    """A bank's lost order of 400, whose debit people have booked to its vostro. The hold has ended."""

    def lose(self, funds, to_bank="DAKRSNDA", with_reference=True):
        self.payer, self.payee = (self.house.account(amount, kind="vostro", bank=bank) for amount, bank in ((funds, "LOSTCIAB"), (400, to_bank)))
        nostro = self.house.account(1_000, kind="nostro", bank=to_bank, external_id="NOSTRO1")
        self.terms = {"obligation_id": "lost", "from_bank": "LOSTCIAB", "to_bank": to_bank, "amount": "400", "currency": "XOF", "method": "LOCAL_ACH"}
        self.system = self.house.enrol("system")
        self.house.back_up()
        lost = self.order().ok()
        self.assertEqual(self.end_of(lost["id"]), "COMPLETED")
        reference = self.awa.get("settlements/" + lost["id"])["reference"]
        self.house.restore_and_lift_quarantine()
        self.house.end_hold("netting_hold").ok()
        self.house.accept(self.house.upload(nostro, 1_000, [(-400, reference if with_reference else "a debit")], day=TODAY + datetime.timedelta(1)))
        self.close(*self.breaks_of(nostro), book_to=self.payer["id"])
        self.awa.post("reconciliations").ok()
        self.house.end_merchant_holds(self.operator, self.house.treasury)

    def order(self, **more):
        return self.system.call("POST", "settlements", self.terms | more, Idempotency_Key="lost")

    def is_not_netted(self):
        self.house.connect("here", "on_us", {"banks": ["LOSTCIAB"]})
        back = {"obligation_id": "back", "from_bank": self.terms["to_bank"], "to_bank": "LOSTCIAB", "amount": "450", "insufficient_funds": "queue"}
        self.system.post("settlements", **self.terms | back).ok()
        self.system.post("nettings", window={"currency": "XOF"}).ok(409, 422)
        self.assertEqual((self.house.balance(self.payer), self.house.balance(self.payee)), (100, 400))


class WithItsReference(BookedOrder):
    def test_no_netting_takes_it_while_it_waits_for_funds(self):
        self.house.add_api_bank(banks=["DAKRSNDA"])
        self.lose(500)
        self.order(insufficient_funds="queue").ok()
        self.is_not_netted()


class WithoutItsReference(BookedOrder):
    def test_it_neither_fails_for_the_funds_that_it_has_taken_nor_is_netted(self):
        self.house.add_api_bank(banks=["DAKRSNDA"])
        self.lose(500, with_reference=False)
        self.refused(self.order(), 409, "booked a debit by hand")
        again = self.order(insufficient_funds="queue").ok()["id"]
        self.refused(self.system.post(f"settlements/{again}/cancel", reason="slow"), 409, "booked a debit by hand")
        self.is_not_netted()
        eventually(lambda: self.in_review() == {again})


class ByFile(BookedOrder):
    def test_it_ends_as_paid_before_and_is_not_owed(self):
        self.house.connect("orders", "iso20022", self.house.bank_settings(message="pacs.008.001.08", banks=["FILBSNDA"]))
        self.lose(1_000, "FILBSNDA")
        again = self.order().ok()["id"]
        self.assertEqual(self.end_of(again), "already_resolved")
        self.system.post(f"settlements/{again}/retry").ok(409)
        self.system.post("nettings", obligations=[{name: value for name, value in self.terms.items() if name != "method"}]).ok(409)
        self.assertEqual((self.house.balance(self.payer), self.awa.get("settlements?still_owed=true")["data"]), (600, []))


unittest.main()
