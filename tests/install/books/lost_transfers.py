"""A payment between customers that a backup has lost comes again. Nothing that is new takes its place, even if no data folder knows it."""
import datetime
import unittest

from house import TODAY, eventually
from restore_case import RestoreCase


class Contested(RestoreCase):
    """A lost transfer of 4,000 comes again behind a new transfer and a new disbursement. Only one of them can be paid."""
    funds, failure = 5_000, "insufficient_funds"

    def set_limit(self):
        pass

    def new_transfer(self, _):
        return self.shop.transfer(self.shop.wallet, self.house.wallet(), 4_500).ok()["id"]

    def test_no_new_order_displaces_a_lost_transfer(self):
        wallet, customer = self.shop.wallet, self.house.wallet()
        self.house.fund(wallet, self.funds, "takings")
        self.set_limit()
        self.house.back_up()
        self.shop.transfer(wallet, customer, 4_000).ok(201)
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        outward, new = self.disburse(wallet, 4_500, self.shop), self.new_transfer(customer)
        again = self.shop.transfer(wallet, customer, 4_000).ok(202)["id"]
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands(f"{new}, {again}")
        self.before_the_rejection(new, again)
        self.two_people(f"settlements/{new}/decide", verdict="reject")
        self.house.end_hold("merchant_hold").ok()
        self.assertEqual([self.end_of(one) for one in (again, new, outward)], ["COMPLETED", "risk_refused", self.failure])
        self.assertEqual(self.house.balance(customer), 4_000)

    def before_the_rejection(self, new, again):
        pass


class AboveAReserve(Contested):
    funds = 10_000

    def set_limit(self):
        self.plan(reserve="5000")


class WithinADay(Contested):
    funds, failure = 10_000, "amount_above_max"

    def set_limit(self):
        self.house.agree("wallet_limits/XOF-0", day_max="5000")


class InAFullWallet(Contested):
    def before_the_rejection(self, new, again):
        self.house.release(again)
        self.assertEqual(self.end_of(again), "COMPLETED")
        self.hold_stands(new)

    def set_limit(self):
        self.other = self.house.merchant("other", 3_000)
        self.house.agree("wallet_limits/XOF-0", balance_max="5000")

    def new_transfer(self, customer):
        return self.other.transfer(self.other.wallet, customer, 3_000).ok()["id"]


class Chain(RestoreCase):
    def test_a_lost_transfer_that_is_released_before_its_money_has_come_does_not_fail(self):
        middle, last = self.house.merchant("middle", 0), self.house.wallet()
        self.house.fund(self.shop.wallet, 5_000, "takings")

        def chain():
            return [shop.transfer(shop.wallet, to, 5_000).ok()["id"] for shop, to in ((self.shop, middle.wallet), (middle, last))]

        self.house.back_up()
        chain()
        self.house.restore_and_lift_quarantine(with_new_folder=True)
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


class Alone(RestoreCase):
    def test_a_transfer_that_a_collection_has_left_no_room_keeps_the_hold(self):
        payer = self.house.merchant("payer", 4_000)
        self.house.agree("wallet_limits/XOF-0", balance_max="5000")
        self.house.back_up()
        payer.transfer(payer.wallet, self.shop.wallet, 4_000).ok(201)
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        self.house.end_hold("netting_hold").ok()
        again = payer.transfer(payer.wallet, self.shop.wallet, 4_000).ok(202)["id"]
        self.operator_shows((3_000, self.awa.get("settlements/" + self.sell(3_000)["id"])["reference"]))
        self.import_later_statement()
        self.bank_shows(self.operator)
        self.hold_stands(again)


class BehindAFreeze(RestoreCase):
    def test_a_released_transfer_that_still_waits_keeps_the_hold(self):
        wallet, customer = self.shop.wallet, self.house.wallet()
        self.house.fund(wallet, 5_000, "takings")
        self.house.back_up()
        self.shop.transfer(wallet, customer, 4_000).ok(201)
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        again = self.shop.transfer(wallet, customer, 4_000).ok(202)["id"]
        self.awa.post("freezes", account=customer["id"], direction="both", reason="order 16").ok()
        self.house.release(again)
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands(again)


class InAnotherReview(RestoreCase):
    def test_a_transfer_that_would_wait_on_keeps_the_hold(self):
        wallet, customer = self.house.wallet(5_000), self.house.wallet()
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        above_the_daily_sum = self.awa.transfer(wallet, customer, 4_000).ok(202)["id"]
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands(above_the_daily_sum)


class Overtaken(RestoreCase):
    def test_an_order_right_after_the_hold_follows_those_that_waited(self):
        wallet, customer = self.shop.wallet, self.house.wallet()
        self.house.fund(wallet, 5_000, "takings")
        self.house.back_up()
        self.shop.transfer(wallet, customer, 4_000).ok(201)
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        again = self.shop.transfer(wallet, customer, 4_000).ok(202)["id"]
        self.house.end_merchant_holds(self.operator, self.house.treasury)
        self.shop.transfer(wallet, customer, 4_500)
        self.assertEqual(self.end_of(again), "COMPLETED")


class SecondPerson(RestoreCase):
    def test_the_merchants_own_approval_neither_passes_the_hold_nor_needs_the_house(self):
        admin, approver = (self.house.enrol(f"{self.name}-{role}", role, self.name, person=True) for role in ("admin", "approver"))
        admin.put("second_person/" + self.name, daily_max={"XOF": "100"}).ok(200)
        self.house.fund(self.shop.wallet, 5_000, "takings")
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        order = self.shop.transfer(self.shop.wallet, self.house.wallet(), 3_000).ok(202)["id"]
        (asked,) = approver.get("approvals")["data"]
        approver.post(f"approvals/{asked['id']}/approve", digest=asked["digest"]).ok()
        eventually(lambda: "goes on by itself" in str(self.house.held()))
        self.house.end_merchant_holds(self.operator, self.house.treasury)
        self.assertEqual(self.end_of(order), "COMPLETED")


class UnderFraudRules(RestoreCase):
    def test_it_is_neither_refused_nor_expires(self):
        wallet, customer = self.shop.wallet, self.house.wallet()
        self.house.fund(wallet, 5_000, "takings")
        self.house.back_up()
        self.shop.transfer(wallet, customer, 4_000).ok(201)
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        self.house.agree("risk_rule/large", check="amount", above="3000", currency="XOF", action="refuse", text="large")
        self.house.agree("risk_rule/all", check="amount", above="1", currency="XOF", action="hold", text="any")
        again, other = self.shop.transfer(wallet, customer, 4_000).ok(202)["id"], self.disburse(wallet, 10, self.shop)
        self.import_later_statement()
        self.operator_shows()
        self.in_books("update settlement_transactions set next_cut_off = now() where status = 'VALIDATING'")
        self.house.start()
        self.assertEqual((self.end_of(other), self.in_review()), ("expired", {again}))
        self.hold_stands(again)
        self.house.release(again)
        self.assertEqual(self.end_of(again), "COMPLETED")


class ToOnePayee(RestoreCase):
    def send_first(self, shop, payee):
        shop.transfer(shop.wallet, payee, 3_000).ok(202)

    def test_a_fraud_rule_counts_the_waiting_transfers_of_all_merchants(self):
        shops, payee = [self.house.merchant(f"payer-{n}", 3_000) for n in range(3)], self.house.wallet()
        self.house.agree("risk_rule/mule", check="total", by="payee", window_s=86_400, above="5000", currency="XOF", action="refuse", text="mule")
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        self.send_first(shops[0], payee)
        second = shops[1].transfer(shops[1].wallet, payee, 3_000).ok(202)["id"]
        self.house.start()
        third = shops[2].transfer(shops[2].wallet, payee, 3_000).ok(202)["id"]
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands(f"2: {second}, {third}")


class ToOnePayeeWithApproval(ToOnePayee):
    def send_first(self, shop, payee):
        admin, approver = (self.house.enrol(f"first-{role}", role, "payer-0", person=True) for role in ("admin", "approver"))
        admin.put("second_person/payer-0", daily_max={"XOF": "100"}).ok(200)
        super().send_first(shop, payee)
        (asked,) = approver.get("approvals")["data"]
        approver.post(f"approvals/{asked['id']}/approve", digest=asked["digest"]).ok()
        eventually(lambda: "goes on by itself" in str(self.house.held()))


class Cancelled(RestoreCase):
    def test_only_its_sender_cancels_a_waiting_transfer(self):
        self.house.fund(self.shop.wallet, 5_000, "takings")
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        order = self.shop.transfer(self.shop.wallet, self.house.wallet(), 4_000).ok(202)["id"]
        self.refused(self.awa.post(f"settlements/{order}/cancel", reason="stuck"), 409, "two people can reject it")
        self.shop.post(f"transfers/{order}/cancel", reason="a mistake").ok()
        self.assertEqual(self.end_of(order), "cancelled")


class BetweenBanks(RestoreCase):
    """A bank with 500 has paid 400 to another one's vostro. The statements are booked, and the merchant_hold stands."""

    def setUp(self):
        self.payer, self.payee = (self.house.account(funds, kind="vostro", bank=bank) for funds, bank in ((500, "LOSTCIAB"), (0, "LOSTSNDA")))
        self.house.connect("here", "on_us", {"banks": ["LOSTCIAB", "LOSTSNDA"]})
        self.system = self.house.enrol("system")
        self.house.back_up()
        self.assertEqual(self.end_of(self.order("lost", 400)["id"]), "COMPLETED")
        self.house.restore(with_new_folder=True)
        self.house.end_hold("netting_hold").ok()
        self.in_quarantine()
        self.house.lift_quarantine()
        self.import_later_statement()
        self.operator_shows()

    def in_quarantine(self):
        pass

    def order(self, name, amount, **more):
        return self.system.post("settlements", obligation_id=name, from_bank="LOSTCIAB", to_bank="LOSTSNDA", amount=str(amount),
                                currency="XOF", method="LOCAL_ACH", **more)

    def is_paid_with_the_hold(self, again):
        self.house.end_hold("merchant_hold").ok()
        self.order("urgent", 450, priority="URGENT")
        self.assertEqual((self.awa.get("settlements/" + again)["status"], self.house.balance(self.payee)), ("COMPLETED", 400))


class BeforeAnUrgentOrder(BetweenBanks):
    def test_it_is_paid_in_the_commit_that_ends_the_hold(self):
        self.is_paid_with_the_hold(self.order("lost", 400).ok()["id"])


class InQuarantine(BetweenBanks):
    def in_quarantine(self):
        self.new = self.order("new", 450).ok()["id"]

    def test_an_order_between_vostros_waits_for_the_hold_too(self):
        again = self.order("lost", 400).ok()["id"]
        self.hold_stands(f"{self.new}, {again}")
        self.two_people(f"settlements/{self.new}/decide", verdict="reject")
        self.is_paid_with_the_hold(again)


class Queued(BetweenBanks):
    def test_an_order_that_may_queue_for_funds_keeps_the_hold_too(self):
        new, again = (self.order(name, amount, insufficient_funds="queue").ok()["id"] for name, amount in (("new", 450), ("lost", 400)))
        self.hold_stands(f"{new}, {again}")
        self.two_people(f"settlements/{new}/decide", verdict="reject")
        self.is_paid_with_the_hold(again)


class StoppedMeanwhile(BetweenBanks):
    def test_a_window_or_another_hold_that_came_later_keeps_the_hold(self):
        again = self.order("lost", 400).ok()["id"]
        self.house.open_on([(TODAY + datetime.timedelta(3)).isoweekday()])
        self.hold_stands(again)
        self.house.open_on(range(1, 8))
        self.awa.put("netting_hold/by-hand").ok()
        self.hold_stands(again)
        self.awa.call("DELETE", "records/netting_hold/by-hand").ok(202)
        self.kofi.approve("netting_hold/by-hand").ok()
        self.is_paid_with_the_hold(again)


unittest.main()
