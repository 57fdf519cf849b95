"""The release with schema 78 has orders that wait, are in review or are approved. Then it is upgraded."""
import unittest
from pathlib import Path

import reasons
import release
from house import eventually
from reasons import LISTED, kinds

QUOTED = 'Uthman "the elder" Exemplaire'  # Its sentence cannot be read back with certainty.


class WithReviews(reasons.ReasonsCase):
    def test_approvals_still_count_and_none_has_become_wider(self):
        Path("blocked.txt").write_text("Viktor Listed; sanctions (since 2020); a list\n")
        settings = {"compliance_blocked_list": Path("blocked.txt").resolve()}
        self.house.start(**settings)
        shop = self.house.merchant("shop", 100_000)
        admin, approver = (self.house.enrol(f"shop-{role}", role, "shop", person=True) for role in ("admin", "approver"))
        self.house.agree("risk_rule/large", check="total", by="payer", window_s=600, above="100", currency="XOF", action="hold",
                         text="large", **{"from": "8", "to": "800"})
        self.close_the_window()
        plain, of_list, of_file, quoted, by_rule, requested, newly_listed = (shop.payout(shop.wallet, amount, name=name).ok() for amount, name in (
            (1, "Aissatou Ndiaye"), (2, LISTED), (4, "Viktor Listed"), (1_000, QUOTED), (800, "Aissatou Ndiaye"), (2_000, LISTED),
            (4_000, "Viktor Listed")))
        admin.put("second_person/shop", daily_max={"XOF": "10"}).ok(200)
        above_limit, both = shop.payout(shop.wallet, 8_000).ok(), shop.payout(shop.wallet, 16_000, name=LISTED).ok()
        for payout in (of_list, of_file, quoted, by_rule):
            self.sign(self.ask(payout, "release"))
        request = self.ask(requested, "release")

        release.upgrade(self.house)
        self.awa.ctl("verify")  # of the release's schema
        self.house.start(**settings)
        for payout, expected in ((plain, ["window_closed"]), (requested, ["sanctions_match"]), (newly_listed, ["sanctions_match"]),
                                 (above_limit, ["participant_limit"]), (both, ["sanctions_match", "participant_limit"])):
            self.assertEqual(kinds(self.part_of(payout)["waiting_reasons"]), expected)
        self.assertEqual(len(approver.get("approvals")["data"]), 1)
        self.sign(request)
        self.house.open_on(range(1, 8))
        eventually(lambda: self.house.balance(shop.wallet) == 100_000 - 1 - 2 - 4 - 800 - 2_000)
        eventually(lambda: sorted(int(one["amount"]) for one in self.house.held()) == [1_000, 4_000, 16_000])
        self.awa.ctl("verify")


unittest.main(defaultTest="WithReviews")
