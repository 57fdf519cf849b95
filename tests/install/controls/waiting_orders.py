"""The rules against fraud add up orders when they leave, however long these have waited."""
import time
import unittest

from house import Case, eventually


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
            time.sleep(9)  # the rule's window passes
        (held,) = eventually(lambda: [one for one in house.held() if "6 000 XOF to this payee" in str(one)])
        eventually(lambda: [house.balance(shop.wallet) for shop in shops] == [0, 0, 3_000])
        house.release(held["settlement"])
        eventually(lambda: house.balance(shops[2].wallet) == 0)


unittest.main()
