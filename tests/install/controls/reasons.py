"""An order names the true reasons why it waits, and its sentences decide nothing."""
import datetime
import os
import unittest
from pathlib import Path

from house import IBAN, TODAY, Case, eventually

LISTED = "Uthman Exemplaire"


def kinds(reasons):
    return [one["kind"] for one in reasons]


class ReasonsCase(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.start().add_file_bank(1_000_000)
        cls.awa.ctl("compliance", "load", "own", str(Path(os.environ["SETTLED_SOURCE"], "examples/sanctions.csv")))

    def close_the_window(self):
        self.house.open_on([(TODAY + datetime.timedelta(3)).isoweekday()])
        self.addCleanup(self.house.open_on, range(1, 8))

    def part_of(self, payout, client=None):
        return (client or self.awa).get("payouts/" + payout["id"])["slices"][0]

    def ask(self, payout, verdict):
        return self.awa.post(f"settlements/{self.part_of(payout)['id']}/decide", verdict=verdict, reason="private words").ok()

    def sign(self, action):
        return self.kofi.post(f"actions/{action['id']}/approve", digest=action["digest"]).ok()


class Reasons(ReasonsCase):
    def test_a_rejected_copy_of_a_recalled_payout_is_a_duplicate_and_no_sanctions_case(self):
        shop = self.house.merchant("twice", 900)
        order = {"account": shop.wallet["id"], "amount": "300", "currency": "XOF", "reference": "INVOICE-7",
                 "beneficiary": {"name": "Aissatou Ndiaye", "iban": IBAN, "bank": "DAKRSNDA"}}
        first = shop.post("payouts", **order).ok()
        eventually(lambda: self.part_of(first)["outcome"] == "succeeded")
        self.sign(self.awa.post(f"settlements/{self.part_of(first)['id']}/recall", verdict="DUPL", reason="twice").ok())
        eventually(lambda: self.house.balance(shop.wallet) == 900)
        copy = shop.post("payouts", **order).ok()
        self.assertEqual(self.part_of(copy)["waiting_reasons"], [{"kind": "possible_duplicate", "subject": self.part_of(first)["id"]}])
        self.sign(self.ask(copy, "reject"))
        self.assertEqual(self.part_of(copy)["failure_code"], "rejected_in_review")
        self.assertNotIn("private words", str(shop.get("payouts/" + copy["id"])))

    def test_an_order_of_a_frozen_bank_names_the_freeze_and_that_bank_does_not_read_it(self):
        vostro = self.house.account(0, kind="vostro", bank="ABIDCIAB")
        self.house.account(0, kind="vostro", bank="BAMAMLBA")
        self.house.connect("inside", "on_us", {"banks": ["BAMAMLBA"]})
        self.house.agree("participant/abid", kind="bank", name="Abid", bic="ABIDCIAB")
        bank = self.house.enrol("abid-core", participant="abid")
        order = bank.post("settlements", obligation_id="o-1", from_bank="ABIDCIAB", to_bank="BAMAMLBA", amount="500", currency="XOF",
                          insufficient_funds="queue").ok()
        self.assertEqual(kinds(self.awa.get("settlements/" + order["id"])["waiting"]["reasons"]), ["awaits_funds"])
        self.awa.post("freezes", account=vostro["id"], reason="order 16").ok(201)
        eventually(lambda: self.awa.get("settlements/" + order["id"])["waiting"]["reasons"] == [{"kind": "account_frozen", "subject": vostro["id"]}])
        self.assertIn("waits for account_frozen", self.awa.ctl("status", order["id"], code=None))
        self.assertEqual(bank.get("settlements/" + order["id"])["waiting"]["reasons"], [])

    def test_orders_end_as_they_would_have_and_merchants_see_no_more_when_all_sentences_are_overwritten(self):
        shop = self.house.merchant("sentences", 10_000)
        admin, approver = (self.house.enrol(f"sentences-{role}", role, "sentences", person=True) for role in ("admin", "approver"))
        self.close_the_window()
        approved, requested, rejected = (shop.payout(shop.wallet, amount, name=LISTED).ok() for amount in (100, 200, 400))
        admin.put("second_person/sentences", daily_max={"XOF": "1000"}).ok(200)
        above_limit, both = shop.payout(shop.wallet, 1_600).ok(), shop.payout(shop.wallet, 3_200, name=LISTED).ok()
        self.sign(self.ask(approved, "release"))
        self.assertEqual(kinds(self.part_of(approved)["waiting_reasons"]), ["window_closed", "next_turn"])
        self.assertEqual(kinds(self.part_of(approved, shop)["waiting_reasons"]), ["window_closed"])
        self.assertEqual(self.part_of(both, shop)["waiting_reasons"], [])
        request = self.ask(requested, "release")

        self.house.in_books("""update settlement_transactions set waiting_detail = 'overwritten', phrase = '' where waiting <> '';
                               update operator_actions set shown = 'overwritten'""")
        self.house.start()
        for payout in (approved, requested, rejected, both):
            self.assertNotRegex(str(shop.get("payouts/" + payout["id"])), "overwritten|sanctions_match")
        self.assertEqual(kinds(self.part_of(above_limit, shop)["waiting_reasons"]), ["participant_limit"])
        self.assertEqual(sorted(one["amount"] for one in self.house.held()), ["200", "3200", "400"])

        self.sign(request)
        self.sign(self.ask(rejected, "reject"))
        self.sign(self.ask(both, "release"))
        waiting = approver.get("approvals")["data"]
        self.assertEqual(len(waiting), 2)
        for one in waiting:
            approver.post(f"approvals/{one['id']}/approve", digest=one["digest"]).ok()
        self.house.open_on(range(1, 8))
        eventually(lambda: self.house.balance(shop.wallet) == 10_000 - 100 - 200 - 1_600 - 3_200)
        self.assertEqual(self.part_of(rejected)["failure_code"], "risk_refused")

    def test_a_merchant_cannot_tell_a_fraud_rule_from_a_sanctions_match_by_the_timeline(self):
        shop = self.house.merchant("curious", 100_000)
        self.house.agree("risk_rule/large", check="amount", above="50000", currency="XOF", action="hold", text="large")
        listed, large = shop.transfer(shop.wallet, self.house.wallet(name=LISTED), 100).ok(), shop.transfer(shop.wallet, self.house.wallet(), 60_000).ok()

        def story(client, transfer):
            return [one["kind"] for one in client.get(f"transfers/{transfer['id']}/timeline")["data"]]

        self.assertIn("settlement.assessed", story(self.awa, large))
        self.assertEqual(story(shop, large), story(shop, listed))
        for transfer in (listed, large):
            self.awa.post(f"settlements/{transfer['id']}/cancel", reason="done").ok()


class DuringRecovery(Case):
    def test_a_transfer_waits_for_the_recovery_and_not_for_compliance(self):
        payer, payee = self.house.start().wallet(500), self.house.wallet()
        self.house.back_up()
        self.awa.transfer(payer, payee, 100).ok()
        self.house.restore()
        self.awa.transfer(payer, payee, 200).ok(202)
        self.assertEqual(self.house.in_books("select reasons from settlement_transactions where amount = 200"),
                         '[{"kind":"recovery","subject":""}]')
        self.assertEqual(self.house.held(), [])


if __name__ == "__main__":
    unittest.main()
