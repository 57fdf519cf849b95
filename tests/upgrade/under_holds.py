"""The release with schema 78 restores a backup and begins its own procedure. Then it is upgraded."""
import unittest

import recovery_cases
import release
from house import eventually


class UnderHolds(recovery_cases.RecoveryCase):
    def test_what_the_release_has_booked_counts_once_and_the_rest_is_on_the_list(self):
        self.house.back_up()
        for amount, key in ((700, "sent-again"), (300, "only-kept")):
            self.transfer(amount, key).ok()
        for amount, key in ((4_000, "booked"), (2_000, "only-on-a-line")):
            self.ended("payouts/" + self.payout(amount, key).ok()["id"])
        self.house.restore_and_lift_quarantine()
        self.transfer(700, "sent-again").ok(202)
        self.import_treasury()
        self.close(next(one for one in self.breaks_of(self.house.treasury) if one["amount"] == "4000"), book_to=self.wallet["id"])

        release.upgrade(self.house).start()
        eventually(lambda: not self.house.held())
        self.assertEqual([one["amount"] for one in self.items("transfer")], ["700", "300"])
        (line,) = self.items("line")
        self.decide("--book", f"{line['id']}={self.wallet['id']}").ok()
        self.house.end_hold("netting_hold").ok()
        self.sign_off().ok()
        for amount, key in ((4_000, "booked"), (2_000, "only-on-a-line")):
            self.refused(self.payout(amount, key), 409, "it was paid before")
        self.assertEqual((self.balances(), self.frozen()), ((13_000, 1_000), {}))


unittest.main(defaultTest="UnderHolds")
