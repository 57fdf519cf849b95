"""The cover of one house, step by step."""
import unittest
from pathlib import Path

from books import BooksCase, new_reference
from house import TODAY, eventually


class Cover(BooksCase):
    def cover(self):
        return self.kofi.get(f"cover?date={TODAY}")["data"][0]

    def surplus(self):
        return int(self.cover()["surplus"])

    def concerns(self):
        self.awa.post("jobs/treasury/run").ok()
        return {one["kind"] for one in self.kofi.get("concerns")["data"]}

    def deposit(self, wallet, amount):
        reference = new_reference()
        for account in (wallet, self.first):
            self.house.fund(account, amount, reference)
        return amount, reference

    def test_1_a_missing_statement_is_never_covered(self):
        Cover.first, Cover.second, Cover.operating = self.bank_account(10_000), self.bank_account(), self.bank_account()
        Cover.wallet = self.house.wallet()
        self.bank_shows(self.first, self.deposit(self.wallet, 90_000))
        self.assertEqual(self.awa.put("own_account/" + self.first["id"], safeguarding=True).status, 202)
        self.assertEqual((self.cover()["state"], self.cover()["accounts"]), ("missing", []))
        self.kofi.approve("own_account/" + self.first["id"]).ok()
        self.house.agree("own_account/" + self.second["id"], safeguarding=True)
        file = self.bank_shows(self.second, accepted=False)
        self.assertEqual((self.cover()["state"], self.cover()["surplus"]), ("missing", None))
        self.assertIn("no_cover", self.concerns())
        self.awa.ctl("cover", code=2)
        self.refused(self.order(self.first, self.operating, 5), 422, "cover_short")
        self.house.accept(file)
        self.assertEqual([self.cover()[name] for name in ("state", "owed", "held")], ["covered", "90000", "100000"])
        self.awa.ctl("cover")

    def test_2_a_funding_without_money_is_a_shortfall_until_a_statement_shows_it(self):
        line = self.deposit(self.wallet, 25_000)
        self.assertEqual(self.surplus(), -15_000)
        self.assertIn(line[1], self.awa.ctl("cover", code=1))
        self.assertIn("shortfall", self.concerns())
        self.bank_shows(self.first, line)
        self.assertEqual((self.surplus(), self.cover()["unbacked_fundings"]["count"]), (10_000, 0))
        self.assertNotIn("shortfall", self.concerns())

    def test_3_money_between_two_safeguarding_accounts_counts_once(self):
        transfer = self.move(self.first, self.second, 50_000)
        self.assertEqual((self.surplus(), self.cover()["in_transit"]), (10_000, []))
        self.bank_shows(self.first, (-50_000, transfer["reference"]))
        self.assertEqual((self.surplus(), len(self.cover()["in_transit"])), (10_000, 1))
        self.bank_shows(self.second, (50_000, transfer["reference"]))
        self.assertEqual((self.surplus(), self.cover()["in_transit"]), (10_000, []))

    def test_4_transfers_out_of_the_cover_share_the_surplus_and_are_checked_again_when_signed(self):
        self.refused(self.order(self.first, self.operating, 10_001), 422, "cover_short")
        waiting = self.order(self.first, self.operating, 6_000).ok()
        self.refused(self.order(self.second, self.operating, 4_001), 422, "cover_short")
        line = self.deposit(self.wallet, 5_000)
        self.sign(waiting)
        self.assertEqual(self.awa.get("settlements/" + waiting["id"])["failure"]["code"], "cover_short")
        self.bank_shows(self.first, line)
        self.bank_shows(self.first, (-6_000, self.move(self.first, self.operating, 6_000)["reference"]))
        self.assertEqual(self.surplus(), 4_000)

    def test_5_fees_are_swept_once(self):
        self.house.agree("fee_schedule/XOF", paid_by="sender", bands=[{"flat": "300"}])
        self.awa.transfer(self.wallet, self.house.wallet(), 500).ok()
        self.assertEqual((self.surplus(), self.cover()["fees_not_swept"]), (4_300, "300"))
        self.refused(self.order(self.first, self.operating, 301, type="sweep"), 422, "300 XOF")
        self.awa.ctl("treasury", "sweep", "--from", self.first["id"], "--to", self.operating["id"], "--outside", "--reference", new_reference())
        self.assertEqual(self.cover()["fees_not_swept"], "0")
        self.refused(self.order(self.first, self.operating, 1, type="sweep"), 422, "amount_above_max")

    def test_6_the_proof_names_its_statements_and_fails_when_it_is_changed(self):
        proof, key, cover = self.awa.download(f"cover/proof?date={TODAY}").decode(), self.awa.ctl("evidence", "key"), self.cover()
        for account in cover["accounts"]:
            self.assertIn(account["sha256"], proof)
        self.house.stop()
        for text, code in ((proof, 0), (proof.replace(cover["owed"], "1"), 1), ("".join(proof.splitlines(True)[:-1]), 1)):
            Path("cover.evidence").write_text(text)
            self.awa.ctl("evidence", "check", "cover.evidence", "--key", key, code=code)
        self.house.start()

    def test_7_a_credit_that_comes_before_its_debit_is_no_surplus(self):
        transfer = self.move(self.first, self.second, 12_000)
        for account, amount in ((self.second, 12_000), (self.first, -12_000)):
            self.bank_shows(account, (amount, transfer["reference"]))
            self.assertEqual(self.surplus(), 4_300)

    def test_8_a_credit_without_an_owner_is_no_surplus_wherever_it_is_booked(self):
        transfer = self.move(self.first, self.second, 13_000)
        self.bank_shows(self.first, (-13_000, transfer["reference"]))
        self.bank_shows(self.first, (13_000, "Sent back"), (900, "A deposit"))
        for found in self.breaks_of(self.first):
            self.assertEqual(self.surplus(), 4_300)
            self.close(found, book_to="suspense" if found["amount"] == "900" else "clearing")
        self.assertEqual(self.surplus(), 4_300)

    def test_9_a_debit_beyond_the_surplus_can_be_recorded_once(self):
        self.bank_shows(self.second, (-30_000, "Seized"))
        self.assertEqual(self.state(self.move(self.second, self.operating, 30_000)), "in_transit")
        self.refused(self.order(self.second, self.operating, 30_000), 422, "cover_short")


class InTransit(BooksCase):
    """Each case has 50,000 between two new safeguarding accounts."""

    def setUp(self):
        self.source, self.target = self.bank_account(80_000), self.bank_account()
        for account in (self.source, self.target):
            self.house.agree("own_account/" + account["id"], safeguarding=True)
        self.transfer = self.move(self.source, self.target, 50_000)
        self.bank_shows(self.source, (-50_000, self.transfer["reference"]))
        self.bank_shows(self.target)

    def counted(self):
        return sum(int(one["amount"]) for one in self.kofi.get(f"cover?date={TODAY}")["data"][0]["in_transit"] if one["transfer"] == self.transfer["id"])

    def confirm(self):
        return self.awa.post(f"own-transfers/{self.transfer['id']}/arrival", reason="seen")

    def test_a_transfer_out_of_the_cover_cannot_rely_on_it(self):
        self.house.wallet(25_000)
        self.confirm().ok()
        self.refused(self.order(self.source, self.bank_account(), 5_001), 422, "cover_short")

    def test_what_comes_back_of_a_payment_is_not_its_arrival(self):
        self.house.add_file_bank(5_000)
        bank = self.house.treasury
        self.house.agree("own_account/" + bank["id"], safeguarding=True)
        self.transfer = self.move(self.source, bank, 20_000)
        self.bank_shows(self.source, (-20_000, self.transfer["reference"]))
        payout = "payouts/" + self.awa.payout(self.house.wallet(900), 900).ok()["id"]
        eventually(lambda: self.awa.get(payout)["status"] == "COMPLETED")
        reference = self.awa.get(payout)["slices"][0]["end_to_end_id"]
        bank.stated = 5_000
        self.bank_shows(bank, (-900, reference), (-900, reference), (300, reference))
        self.assertEqual(self.counted(), 20_000)

    def test_funded_by_hand_it_counts_once(self):
        self.house.fund(self.target, 49_900, "BANKREF77")
        self.bank_shows(self.target, (49_900, "BANKREF77"))
        self.assertEqual((self.counted(), self.confirm().status), (0, 409))

    def test_in_a_larger_line_it_counts_once(self):
        self.bank_shows(self.target, (70_000, "BULK77"))
        self.close(self.breaks_of(self.target)[0], book_to="cost")
        self.assertEqual((self.counted(), self.confirm().status), (0, 409))

    def test_it_is_not_taken_for_a_customers_deposit(self):
        self.bank_shows(self.target, (47_000, "DEP-7788"))
        self.close(self.breaks_of(self.target)[0], book_to=self.house.wallet()["id"])
        self.assertEqual((self.counted(), self.confirm().status), (50_000, 200))

    def test_less_charges_and_without_its_reference_it_is_matched_by_hand(self):
        self.confirm().ok()
        self.bank_shows(self.target, (49_900, "BANKREF77"))
        self.approve(self.entry("cost", self.target, 100)).ok()
        self.awa.post("reconciliations").ok()
        proof = self.awa.get(f"accounts/{self.target['id']}/proof")
        self.awa.post("matches", account=self.target["id"], **{side: [one["id"] for one in proof[side]] for side in ("lines", "entries")}).ok()
        self.kofi.approve("hand_match/" + self.house.proposed("hand_match")[0]).ok()
        eventually(lambda: self.state(self.transfer) == "completed" and not self.breaks_of(self.target))


unittest.main()
