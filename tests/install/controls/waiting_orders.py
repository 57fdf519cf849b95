"""The rules against fraud add up orders when they leave, however long these have waited."""
import datetime
import time
import unittest

from house import TODAY, Case, eventually


class ClosedWindow(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.with_movable_clock().start().add_file_bank(1_000_000)

    def test_a_rule_against_fraud_adds_up_the_orders_that_merchants_had_waiting_at_once(self):
        shops = [self.house.merchant(f"mule-{number}", 3_001) for number in range(2)]
        self.house.agree("risk_rule/same-payee", check="total", by="payee", window_s=5, above="5000", currency="XOF",
                         action="refuse", text="one payee", **{"from": "3001", "to": "3001"})
        self.house.open_on([(TODAY + datetime.timedelta(3)).isoweekday()])
        for shop in shops:
            shop.payout(shop.wallet, 3_001).ok()
        self.house.move_clock(6)  # the rule's window passes
        self.house.open_on(range(1, 8))
        (held,) = eventually(lambda: [one for one in self.house.held() if "6 002 XOF to this payee" in str(one)])
        eventually(lambda: self.house.balance(shops[0].wallet) == 0)
        self.assertEqual(self.house.balance(shops[1].wallet), 3_001)
        self.assertTrue(held["expires_at"])
        self.house.release(held["settlement"])
        eventually(lambda: self.house.balance(shops[1].wallet) == 0)

    def test_a_restart_counts_an_order_that_has_waited_from_when_it_left(self):
        first, second = (self.house.merchant(f"late-{number}", 3_002) for number in range(2))
        self.house.agree("risk_rule/late-payee", check="total", by="payee", window_s=30, above="5000", currency="XOF",
                         action="refuse", text="one payee", **{"from": "3002", "to": "3002"})
        self.house.open_on([(TODAY + datetime.timedelta(3)).isoweekday()])
        first.payout(first.wallet, 3_002).ok()
        self.house.move_clock(31)  # the rule's window passes
        self.assertEqual(self.house.balance(first.wallet), 3_002)
        self.house.open_on(range(1, 8))
        eventually(lambda: self.house.balance(first.wallet) == 0)
        self.house.start()
        self.refused(second.payout(second.wallet, 3_002), 422, "risk_refused")


class NextBank(Case):
    def test_tries_that_waited_for_the_next_bank_do_not_leave_together(self):
        house = self.house
        house.start().add_file_bank(1_000_000)
        house.account(1_000_000, kind="treasury", bank="FILBSNDA", external_id="SBX-FILBSNDA-XOF")
        second = house.at_another_bank()
        house.connect("second", "iso20022", second.bank_settings(paying_bank="FILBSNDA", priority=200, slices_in_flight_max=1))
        house.agree("risk_rule/same-payee", check="total", by="payee", window_s=8, above="5000", currency="XOF", action="refuse", text="one payee")
        shops = [house.merchant(f"mule-{number}", 3_000) for number in range(3)]
        house.bank_does_next("refuse", code="AM04", count=3)
        second.bank_does_next("pending", ms=30_000)  # the first payout fills it
        for shop in shops:
            shop.payout(shop.wallet, 3_000).ok()
            time.sleep(9)  # the rule's window passes; after a jump of the clock, the next payout would be in doubt at first
        (held,) = eventually(lambda: [one for one in house.held() if "6 000 XOF to this payee" in str(one)])
        eventually(lambda: [house.balance(shop.wallet) for shop in shops] == [0, 0, 3_000])
        house.release(held["settlement"])
        eventually(lambda: house.balance(shops[2].wallet) == 0)


unittest.main()
