"""In a house without plans, no customer spends again what a payment has spent that a backup has lost."""
import datetime
import re
import unittest

from house import TODAY, eventually
from restore_case import RestoreCase


class SpentCase(RestoreCase):
    def disburse(self, wallet, amount, client=None):
        return (client or self.awa).post("payments/initiate", type="disburse", account=wallet["id"], payee_msisdn="+221773000001",
                                         amount=str(amount), currency="XOF").ok()["id"]

    def end_of(self, order):
        found = eventually(lambda: (now := self.awa.get("settlements/" + order))["status"] in ("COMPLETED", "FAILED") and now)
        return found["failure"]["code"] if found["status"] == "FAILED" else found["status"]

    def in_review(self):
        return {one["settlement"] for one in self.house.held()}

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


class Contested(SpentCase):
    """A lost transfer of 4,000 comes again behind a new order, and only one of them can be paid."""
    funds, failure = 5_000, "insufficient_funds"

    def set_limit(self):
        pass

    def decide_about(self, new):
        pass

    def new_order(self, _):
        return self.disburse(self.shop.wallet, 4_500, self.shop)

    def test_no_new_order_displaces_a_lost_transfer(self):
        wallet, customer = self.shop.wallet, self.house.wallet()
        self.house.fund(wallet, self.funds, "takings")
        self.set_limit()
        self.house.back_up()
        self.shop.transfer(wallet, customer, 4_000).ok(201)
        self.house.restore_and_lift_quarantine()
        new, again = self.new_order(customer), self.shop.transfer(wallet, customer, 4_000).ok(202)["id"]
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands(again)
        self.house.release(again)
        self.assertEqual(self.end_of(again), "COMPLETED")
        self.decide_about(new)
        self.house.end_hold("merchant_hold").ok()
        self.assertEqual((self.end_of(new), self.house.balance(customer)), (self.failure, 4_000))


class AboveAReserve(Contested):
    funds = 10_000

    def set_limit(self):
        self.plan(reserve="5000")


class WithinADay(Contested):
    funds, failure = 10_000, "amount_above_max"

    def set_limit(self):
        self.house.agree("wallet_limits/XOF-0", day_max="5000")


class InAFullWallet(Contested):
    failure = "risk_refused"

    def decide_about(self, new):
        self.hold_stands(new)
        self.two_people(f"settlements/{new}/decide", verdict="reject")

    def set_limit(self):
        self.other = self.house.merchant("other", 3_000)
        self.house.agree("wallet_limits/XOF-0", balance_max="5000")

    def new_order(self, customer):
        return self.other.transfer(self.other.wallet, customer, 3_000).ok()["id"]


class Chain(SpentCase):
    def test_a_lost_transfer_that_is_released_before_its_money_has_come_does_not_fail(self):
        middle, last = self.house.merchant("middle", 0), self.house.wallet()
        self.house.fund(self.shop.wallet, 5_000, "takings")

        def chain():
            return [shop.transfer(shop.wallet, to, 5_000).ok()["id"] for shop, to in ((self.shop, middle.wallet), (middle, last))]

        self.house.back_up()
        chain()
        self.house.restore_and_lift_quarantine()
        first, second = chain()
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands(f"{first}, {second}")
        self.house.release(second)
        eventually(lambda: "5 000 XOF asked" in str(self.house.held()))
        self.hold_stands(second)
        self.house.release(first)
        self.assertEqual(self.end_of(first), "COMPLETED")
        self.house.end_hold("merchant_hold").ok()
        self.assertEqual((self.end_of(second), self.house.balance(last)), ("COMPLETED", 5_000))


class Alone(SpentCase):
    def test_a_transfer_that_a_collection_has_left_no_room_keeps_the_hold(self):
        payer = self.house.merchant("payer", 4_000)
        self.house.agree("wallet_limits/XOF-0", balance_max="5000")
        self.house.back_up()
        payer.transfer(payer.wallet, self.shop.wallet, 4_000).ok(201)
        self.house.restore_and_lift_quarantine()
        self.house.end_hold("netting_hold").ok()
        again = payer.transfer(payer.wallet, self.shop.wallet, 4_000).ok(202)["id"]
        self.operator_shows((3_000, self.awa.get("settlements/" + self.sell(3_000)["id"])["reference"]))
        self.import_later_statement()
        self.bank_shows(self.operator)
        self.hold_stands(again)


class BehindAFreeze(SpentCase):
    def test_a_released_transfer_that_still_waits_keeps_the_hold(self):
        wallet, customer = self.shop.wallet, self.house.wallet()
        self.house.fund(wallet, 5_000, "takings")
        self.house.back_up()
        self.shop.transfer(wallet, customer, 4_000).ok(201)
        self.house.restore_and_lift_quarantine()
        again = self.shop.transfer(wallet, customer, 4_000).ok(202)["id"]
        self.awa.post("freezes", account=customer["id"], direction="both", reason="order 16").ok()
        self.house.release(again)
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands(again)


class InAnotherReview(SpentCase):
    def test_a_transfer_that_would_wait_on_keeps_the_hold(self):
        wallet, customer = self.house.wallet(5_000), self.house.wallet()
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine()
        above_the_daily_sum = self.awa.transfer(wallet, customer, 4_000).ok(202)["id"]
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands(above_the_daily_sum)


class Overtaken(SpentCase):
    def test_an_order_right_after_the_hold_follows_those_that_waited(self):
        wallet, customer = self.shop.wallet, self.house.wallet()
        self.house.fund(wallet, 5_000, "takings")
        self.house.back_up()
        self.shop.transfer(wallet, customer, 4_000).ok(201)
        self.house.restore_and_lift_quarantine()
        again = self.shop.transfer(wallet, customer, 4_000).ok(202)["id"]
        self.house.end_merchant_holds(self.operator, self.house.treasury)
        self.shop.transfer(wallet, customer, 4_500)
        self.assertEqual(self.end_of(again), "COMPLETED")


class SecondPerson(SpentCase):
    def test_the_merchants_own_approval_neither_passes_the_hold_nor_needs_the_house(self):
        admin, approver = (self.house.enrol(f"{self.name}-{role}", role, self.name, person=True) for role in ("admin", "approver"))
        admin.put("second_person/" + self.name, daily_max={"XOF": "100"}).ok(200)
        self.house.fund(self.shop.wallet, 5_000, "takings")
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine()
        order = self.shop.transfer(self.shop.wallet, self.house.wallet(), 3_000).ok(202)["id"]
        (asked,) = approver.get("approvals")["data"]
        approver.post(f"approvals/{asked['id']}/approve", digest=asked["digest"]).ok()
        eventually(lambda: "goes on by itself" in str(self.house.held()))
        self.house.end_merchant_holds(self.operator, self.house.treasury)
        self.assertEqual(self.end_of(order), "COMPLETED")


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

    def connect(self, name, kind, settings):
        self.awa.post("connectors", name=name, type=kind, settings=settings).ok()
        self.kofi.approve("connector/" + name).ok()
        eventually(lambda: self.awa.call("GET", "connectors/" + name).status == 200)

    def is_not_netted(self):
        self.connect("here", "on_us", {"banks": ["LOSTCIAB"]})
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
        self.connect("orders", "iso20022", self.house.bank_settings(message="pacs.008.001.08", banks=["FILBSNDA"]))
        self.lose(1_000, "FILBSNDA")
        again = self.order().ok()["id"]
        self.assertEqual(self.end_of(again), "already_resolved")
        self.system.post(f"settlements/{again}/retry").ok(409)
        self.system.post("nettings", obligations=[{name: value for name, value in self.terms.items() if name != "method"}]).ok(409)
        self.assertEqual((self.house.balance(self.payer), self.awa.get("settlements?still_owed=true")["data"]), (600, []))


unittest.main()
