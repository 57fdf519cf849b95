"""Transfers between the house's own accounts."""
import os
import unittest
from pathlib import Path

from books import BooksCase, new_reference
from house import DAILY_SUM, IBAN, eventually

PAY_IN = {"name": "The House", "account_number": IBAN, "bank": "DAKRSNDA"}


class OwnTransfers(BooksCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.add_file_bank(1_000_000)
        cls.treasurer = cls.house.enrol("mariam", "treasurer", person=True)

    def setUp(self):
        self.source, self.target = self.bank_account(100_000), self.bank_account()

    def balances(self):
        return self.house.balance(self.source), self.house.balance(self.target)

    def send(self, amount):
        return self.move(self.house.treasury, self.target, amount, outside=False)

    def test_it_is_in_transit_until_both_statements_show_it(self):
        transfer = self.move(self.source, self.target, 40_000)
        self.assertEqual((self.state(transfer), self.balances()), ("in_transit", (60_000, 0)))
        self.bank_shows(self.target, (40_000, transfer["reference"]))
        self.assertEqual((self.state(transfer), self.balances()), ("in_transit", (60_000, 40_000)))
        self.bank_shows(self.source, (-40_000, transfer["reference"]))
        self.assertEqual(self.state(transfer), "completed")
        self.assertEqual(self.breaks_of(self.source) + self.breaks_of(self.target), [])

    def test_a_statement_that_one_person_has_uploaded_books_no_arrival(self):
        transfer = self.move(self.source, self.target, 40_000)
        self.bank_shows(self.target, (40_000, transfer["reference"]), accepted=False)
        self.assertEqual(self.balances(), (60_000, 0))

    def test_a_confirmed_arrival_is_not_booked_again(self):
        transfer = self.move(self.source, self.target, 40_000)
        self.awa.ctl("treasury", "confirm", transfer["id"], "--reason", "seen")
        self.refused(self.awa.post(f"own-transfers/{transfer['id']}/arrival", reason="seen"), 409, "already_resolved")
        self.refused(self.awa.post(f"accounts/{self.target['id']}/fund", amount="40000", currency="XOF", reference=transfer["reference"]), 409, "reference_exists")
        self.bank_shows(self.target, (40_000, transfer["reference"]))
        self.assertEqual((self.balances(), self.breaks_of(self.target)), ((60_000, 40_000), []))

    def test_above_the_daily_sum_a_second_person_signs(self):
        transfer = self.order(self.source, self.target, DAILY_SUM + 1).ok()
        self.assertEqual(self.awa.post(f"actions/{transfer['action']['id']}/approve", digest=transfer["action"]["digest"]).status, 403)
        self.assertEqual((self.state(transfer), self.balances()), ("awaits_approval", (100_000, 0)))
        self.assertEqual(self.order(self.source, self.target, DAILY_SUM - 1)["state"], "in_transit")
        self.assertEqual(self.order(self.source, self.target, 2)["state"], "awaits_approval")

    def test_its_requester_does_not_sign_for_a_match_with_a_sanctions_list(self):
        self.awa.ctl("compliance", "load", "own", str(Path(os.environ["SETTLED_SOURCE"], "examples/sanctions.csv")))
        transfer = self.order(self.source, self.target, 5, purpose="for Uthman Exemplaire").ok()
        (review,) = (one for one in self.house.held() if one["settlement"] == transfer["id"])
        self.assertEqual((review["reasons"][0]["kind"], review["action"]), ("sanctions_match", None))
        self.refused(self.treasurer.post(f"own-transfers/{transfer['id']}/decide", verdict="release", reason="ours"), 403, "compliance:write")

    def test_a_treasurer_decides_no_payment_of_a_customer(self):
        payment = self.awa.transfer(self.house.wallet(5_000), self.house.wallet(0), 5_000).ok(202)  # it is in review
        self.refused(self.treasurer.post(f"own-transfers/{payment['id']}/decide", verdict="release", reason="ours"), 404, "not_found")

    def test_the_same_transfer_twice_and_a_second_refill_are_refused(self):
        first = self.move(self.source, self.target, 5_000, type="refill")
        self.refused(self.order(self.source, self.target, 5_000, reference=first["reference"], again=True), 409, first["id"])
        self.refused(self.order(self.source, self.target, 6_000, type="refill", again=True), 409, first["id"])

    def test_wrong_accounts_and_too_much_are_refused_by_name(self):
        cedis = self.awa.post("accounts", kind="nostro", bank="ACCRGHAC", currency="GHS").ok()
        self.refused(self.order(self.source, cedis, 5), 422, "currency_mismatch")
        self.refused(self.order(self.source, self.house.wallet(), 5), 422, '"/to"')
        self.refused(self.order(self.source, self.source, 5), 422, '"/to"')
        self.refused(self.order(self.source, self.target, 100_001), 422, "insufficient_funds")
        self.refused(self.order(self.source, self.target, 5, outside=False), 422, "no_rail")

    def test_what_banks_keep_on_the_way_is_proposed_as_a_cost(self):
        transfer = self.move(self.source, self.target, 40_000)
        self.bank_shows(self.target, (39_500, transfer["reference"]))
        (found,) = self.breaks_of(self.target)
        self.assertIn("500 XOF: debit cost", found["booking"])
        self.close(found)
        self.assertEqual((self.balances(), self.breaks_of(self.target)), ((60_000, 39_500), []))

    def test_one_that_does_not_arrive_is_a_break_until_it_does(self):
        self.house.agree("cover_rule/XOF", transit_days=0)
        self.addCleanup(self.house.agree, "cover_rule/XOF", transit_days=3)
        late, lost = (self.move(self.source, self.target, amount) for amount in (40_000, 7_000))

        def overdue(transfer):
            self.awa.post("jobs/treasury/run").ok()
            return self.kofi.get("breaks?settlement=" + transfer["id"])["data"]

        self.assertEqual([(one["kind"], one["amount"]) for one in overdue(late)], [("not_arrived", "40000")])
        self.bank_shows(self.target, (40_000, late["reference"]))
        self.close(overdue(lost)[0], book_to="suspense")
        self.assertEqual((overdue(late), overdue(lost), self.state(lost)), ([], [], "written_off"))
        self.assertIn(("debit", "7000"), [(one["side"], one["amount"]) for one in self.awa.get("suspense")["data"]])

    def test_recorded_after_its_statements_it_ends_their_breaks(self):
        reference = new_reference()
        self.bank_shows(self.source, (-30_000, reference))
        self.bank_shows(self.target, (30_000, reference))
        transfer = self.move(self.source, self.target, 30_000, reference=reference)
        eventually(lambda: self.state(transfer) == "completed" and not self.breaks_of(self.source) + self.breaks_of(self.target))
        self.assertEqual(self.balances(), (70_000, 30_000))

    def test_it_leaves_over_a_connector_and_a_refusal_moves_nothing(self):
        self.house.agree("own_account/" + self.target["id"], pay_in=PAY_IN)
        before = self.house.balance(self.house.treasury)
        self.house.bank_refuses_next()
        refused = self.send(20_000)
        eventually(lambda: self.state(refused) == "failed")
        paid = self.send(20_000)
        eventually(lambda: self.state(paid) == "in_transit")
        self.bank_shows(self.target, (20_000, paid["our_reference"]))
        self.assertEqual((before - self.house.balance(self.house.treasury), self.house.balance(self.target)), (20_000, 20_000))

    def compensate(self, transfer):
        asked = self.awa.post(f"settlements/{transfer['id']}/compensate", reason="it came back")
        return self.kofi.post(f"actions/{asked['id']}/approve", digest=asked["digest"]) if asked.status < 300 else asked

    def test_what_the_banks_show_as_gone_is_not_compensated(self):
        sent, debited, credited = self.send(3_000), self.move(self.source, self.target, 4_000), self.move(self.source, self.target, 5_000)
        self.bank_shows(self.source, (-4_000, debited["reference"]))
        self.bank_shows(self.target, (5_000, credited["reference"]))
        for transfer in (sent, debited, credited):
            self.refused(self.compensate(transfer), 409, "has not come back")
        self.bank_shows(self.source, (4_000, debited["reference"]))
        self.compensate(debited).ok()
        eventually(lambda: not self.breaks_of(self.source))

    def test_a_confirmed_arrival_is_taken_back_once_when_the_money_comes_back(self):
        transfer = self.move(self.source, self.target, 40_000)
        self.awa.ctl("treasury", "confirm", transfer["id"], "--reason", "seen")
        self.compensate(transfer).ok()
        for _ in range(2):
            self.awa.post("jobs/treasury/run").ok()
            self.assertEqual(self.balances(), (100_000, 0))
        self.bank_shows(self.target)
        self.assertEqual(self.awa.get(f"accounts/{self.target['id']}/proof")["entries"], [])

    def test_a_line_that_people_have_booked_is_not_booked_again_by_a_transfer(self):
        self.bank_shows(self.source, (-30_000, "To ourselves"))
        self.close(self.breaks_of(self.source)[0], book_to="suspense")
        self.refused(self.order(self.source, self.target, 30_000), 409, "this transfer is booked already")
        transfer = self.move(self.source, self.target, 20_000)
        self.bank_shows(self.target, (19_900, "From ourselves"))
        (found,) = self.breaks_of(self.target)
        self.close(found, book_to="suspense")
        self.refused(self.entry("suspense", "own_transit", 19_900, item=found["id"]), 422, "invalid_value")
        self.refused(self.awa.post(f"own-transfers/{transfer['id']}/arrival", reason="seen"), 409, found["id"])

    def test_with_its_debit_on_a_statement_it_is_not_sent(self):
        treasury = self.house.treasury
        waiting = self.order(treasury, self.target, 8_800, outside=False).ok()
        self.house.accept(self.house.upload(treasury, 1_000_000, [(-8_800, "Lost by a restore")]))
        self.sign(waiting)
        self.assertEqual(self.state(waiting), "failed")
        self.refused(self.order(treasury, self.target, 8_800, outside=False), 409, "may have been made already")

    def test_it_does_not_leave_for_a_number_that_was_replaced_while_it_waited(self):
        waiting = self.order(self.house.treasury, self.target, 2_200, outside=False).ok()
        self.house.agree("own_account/" + self.target["id"], pay_in=PAY_IN)
        self.sign(waiting)
        self.assertEqual(self.state(waiting), "failed")

    def test_one_person_sends_nothing_to_a_number_that_nobody_has_approved(self):
        self.assertEqual(self.order(self.house.treasury, self.target, 1, outside=False).ok()["state"], "awaits_approval")

    def test_the_forecast_proposes_one_refill_and_two_people_sign_it(self):
        self.house.agree("own_account/" + self.target["id"], pay_in=PAY_IN, refill_from=self.house.treasury["id"])
        self.awa.post("connectors", name="api", type="rest_bank", settings={
            "url": self.house.bank_url, "ca_file": self.house.bank_settings()["ca_file"], "key_id": "settled", "secret": "env:CONNECTOR_KEY", "banks": [self.target["bank"]]}).ok()
        self.kofi.approve("connector/api").ok()
        self.house.account(5_000, kind="vostro", bank="ABIDCIAB")
        eventually(lambda: self.awa.post("settlements", obligation_id="OB-1", from_bank="ABIDCIAB", to_bank=self.target["bank"], amount="900",
                                         currency="XOF", insufficient_funds="queue").status == 202)
        for _ in range(2):
            self.awa.post("jobs/treasury/run").ok()
        (refill,) = self.awa.get("own-transfers?account=" + self.target["id"])["data"]
        self.assertEqual((refill["type"], refill["state"], refill["amount"]), ("refill", "awaits_approval", "900"))
        self.assertIsNotNone(refill["needed_by"])
        (outlook,) = (one for one in self.treasurer.get("liquidity?limit=200")["data"] if one["account"]["id"] == self.target["id"])
        self.assertEqual((outlook["refill"], outlook["incoming"], outlook["recommended"]), ("900", "900", "0"))
        self.assertIn(refill["id"], [one["id"] for one in self.treasurer.get("work?mine=true&owner=treasurer")["data"]])
        self.sign(refill | {"action": self.treasurer.post(f"own-transfers/{refill['id']}/decide", verdict="release", reason="due").ok(201)})
        eventually(lambda: self.state(refill) == "in_transit")


unittest.main()
