"""A payment that a backup has lost counts once, whether people book it or its client sends it again."""
import datetime
import unittest

from house import IBAN, TODAY, eventually, statement
from merchant_case import slice_of
from restore_case import RestoreCase


class ResendCase(RestoreCase):
    releases = False

    def order(self, key, amount):
        """A collection or, below zero, a disbursement."""
        terms = {"type": "collect", "payer_msisdn": "+221773000001"} if amount > 0 else {"type": "disburse", "payee_msisdn": "+221773000001"}
        terms |= {"account": self.shop.wallet["id"], "amount": str(abs(amount)), "currency": "XOF"}
        return self.released(self.shop.call("POST", "payments/initiate", terms, Idempotency_Key=key).ok()["id"])

    def released(self, payment):
        if self.releases and any(one["settlement"] == payment and "goes on by itself" in one["why"] for one in self.house.held()):
            self.house.release(payment)
        return payment

    def paid(self, payment):
        self.assertEqual(self.ended("payments/" + payment)["outcome"], "succeeded")
        return self.awa.get("settlements/" + payment)

    def moved(self, transfer):
        path = "settlements/" + self.released(transfer.ok()["id"])
        return eventually(lambda: (now := self.awa.get(path))["status"] in ("COMPLETED", "FAILED") and now)

    def send(self, key, amount):
        return self.paid(self.order(key, amount))

    def waiting(self, payment):
        eventually(lambda: "lost_payment " + payment in str(self.house.open_breaks()))
        return payment

    def asks_people(self, payment):
        return "say_booked" in eventually(lambda: (now := self.awa.get("settlements/" + payment))["outcome"] == "completed" and now)["actions"]

    def answer(self, payment, amount_booked, fee_booked=False):
        self.house.agree("lost_payment/" + self.waiting(payment), amount_booked=amount_booked, fee_booked=fee_booked)
        self.paid(payment)

    def break_of(self, amount):
        (found,) = (one for one in self.breaks_of(self.operator) if int(one["amount"]) == abs(amount))
        return found

    @classmethod
    def restore_under_hold(cls):
        """Two people then release each order that only the hold keeps."""
        cls.house.restore_and_lift_quarantine()
        cls.house.end_hold("netting_hold").ok()
        cls.releases = True


class WithoutReference(ResendCase):
    def test_a_lost_payment_waits_until_people_say_what_they_have_booked(self):
        wallet = self.shop.wallet
        self.house.fund(wallet, 100_000, "takings")
        self.house.agree("reconciliation_rule/" + self.operator["id"], due_days=0)
        self.operator_shows()
        self.house.back_up()
        lost = {"line": 7_000, "entry": -3_000, "fee": 5_000, "gap": 11_000, "unbooked": 13_000, "net": 20_000}
        references = {key: self.send(key, amount)["reference"] for key, amount in lost.items()}
        before = [self.house.balance(one) for one in (wallet, self.operator)]
        self.restore_under_hold()
        self.bank_shows(self.operator, (7_000, "a sale"), (-3_000, "a wage"), (5_000, references["fee"]), (13_000, references["unbooked"]),
                        (20_000, references["net"]))
        self.operator.stated += 11_000
        self.bank_shows(self.operator)
        for amount in (7_000, 5_000, 11_000):
            self.close(self.break_of(amount), book_to=wallet["id"])
        self.approve(self.entry(wallet, self.operator, 3_000)).ok()
        self.approve(self.entry(wallet, "income", 118)).ok()
        self.house.fund(wallet, 19_528, references["net"])

        booked = self.house.balance(wallet)
        again = {key: self.waiting(self.order(key, amount)) for key, amount in lost.items()}
        self.house.start()
        self.refused(self.awa.post(f"unknowns/{again['line']}/resolve", verdict="executed", bank_reference="X", reason="paid"), 409, "lost_payment")
        self.refused(self.awa.put("lost_payment/" + again["line"], amount_booked=True), 422, "fee_booked")
        self.assertEqual(self.house.balance(wallet), booked)
        for key, payment in again.items():
            self.answer(payment, amount_booked=key != "unbooked", fee_booked=key in ("fee", "net"))
        self.assertEqual([self.house.balance(one) for one in (wallet, self.operator)], before)
        self.awa.post("reconciliations").ok()
        by_hand = self.awa.get(f"accounts/{self.operator['id']}/proof")
        self.assertEqual([[one["amount"] for one in by_hand[side]] for side in ("lines", "entries")], [["-3000"], ["-3000"]])
        self.assertEqual(self.awa.get("suspense")["data"], [])

        new = self.send("new", 7_000)
        self.assertEqual((new["attempts"], self.house.balance(wallet)), (1, before[0] + 6_835))
        self.awa.put("lost_payment/" + new["id"], amount_booked=True, fee_booked=True).ok()
        self.refused(self.kofi.approve("lost_payment/" + new["id"]), 409, "no payment that waits")


class AroundBookings(ResendCase):
    def test_neither_a_later_gap_nor_an_empty_wallet_nor_a_new_refund_counts_twice(self):
        wallet = self.shop.wallet

        def refund():
            return self.shop.post("refunds", payment=old["id"], amount="900").ok()["id"]

        old = self.send("old", 1_000)
        self.operator_shows((1_000, old["reference"]))
        self.house.back_up()
        early, funded = self.send("early", 7_000), self.send("funded", 500)
        refunded = self.ended("settlements/" + refund())
        self.restore_under_hold()

        self.send("early", 7_000)
        self.house.accept(self.house.upload(self.operator, 1_007_600, [], day=TODAY + datetime.timedelta(1)))
        self.refused(self.awa.post(f"breaks/{self.break_of(6_600)['id']}/close", reason="lost", book_to=wallet["id"]), 409, "may count it twice")
        self.bank_shows(self.operator, (7_000, early["reference"]), (500, funded["reference"]), (-900, refunded["reference"]))
        self.close(self.break_of(900), book_to=wallet["id"])
        refund()
        self.assertIn("may contain this very payment", self.house.held()[0]["why"])

        self.house.fund(wallet, 500, "by phone")
        self.moved(self.shop.transfer(wallet, self.house.wallet(), self.house.balance(wallet)))
        waits = self.waiting(self.order("funded", 500))
        self.house.agree("lost_payment/" + waits, amount_booked=True, fee_booked=False)
        (question,) = (one for one in self.house.open_breaks() if one["settlement"] == waits)
        self.refused(self.awa.post(f"breaks/{question['id']}/close", reason="seen"), 409, "can pay the fee")
        self.house.fund(wallet, 12, "for the fee")
        self.paid(waits)
        self.awa.post("reconciliations").ok()
        self.assertEqual((self.house.balance(wallet), self.house.balance(self.operator), self.house.open_breaks()), (0, 1_007_600, []))
        self.refused(self.awa.post(f"accounts/{wallet['id']}/fund", amount="500", currency="XOF", reference=funded["reference"]), 409, "has booked this amount")


class BeforeTheStatement(ResendCase):
    def test_no_client_is_told_that_a_lost_order_is_unpaid(self):
        wallet, customer = self.shop.wallet, self.house.wallet()

        def refund(key):
            return self.shop.call("POST", "refunds", {"payment": sale["id"], "amount": "5000"}, Idempotency_Key=key).ok()["id"]

        def cash_out():
            terms = {"type": "disburse", "account": customer["id"], "payee_msisdn": "+221773000001", "amount": "900", "currency": "XOF"}
            return self.awa.call("POST", "payments/initiate", terms, Idempotency_Key="cash")

        sale = self.send("sale", 15_000)
        self.operator_shows((15_000, sale["reference"]))
        self.house.back_up()
        self.house.fund(customer, 900, "by the till")
        lost = [self.paid(one) for one in (refund("refund"), cash_out().ok()["id"])]
        self.house.restore_and_lift_quarantine()

        again = refund("refund")
        self.refused(self.shop.post(f"payments/{again}/cancel", reason="slow"), 409, "next statement")
        self.house.release(cash_out().ok()["id"])
        self.refused(self.awa.post(f"payments/{cash_out()['id']}/cancel", reason="short"), 409, "next statement")
        self.house.fund(customer, 900, "by the till")
        self.house.release(again)
        for payment, first in zip((again, cash_out().ok()["id"]), lost):
            self.assertEqual((self.paid(payment)["attempts"], self.paid(payment)["reference"]), (0, first["reference"]))
        self.assertEqual((self.house.balance(wallet), self.house.balance(customer)), (9_764, 0))

        short = self.order("short", -20_000)
        self.house.release(short)
        self.refused(self.shop.post(f"payments/{short}/cancel", reason="slow"), 409, "next statement")
        self.a_day_passes()
        self.bank_shows(self.operator, *((-int(one["amount"]), one["reference"]) for one in lost))
        self.ended("payments/" + short)
        self.assertEqual(self.awa.get("settlements/" + short)["failure"]["code"], "insufficient_funds")


class EndsBeforeTheStatement(ResendCase):
    def test_no_limit_revocation_or_rejection_hides_a_lost_payment(self):
        admin = self.house.enrol(self.name + "-admin", "admin", self.name, person=True)
        self.house.fund(self.shop.wallet, 50_000, "takings")
        self.house.agree("wallet_limits/XOF-0", transfer_max="20000")
        self.operator_shows()
        self.house.back_up()
        self.house.agree("wallet_limits/XOF-0", transfer_max="50000")
        lost = {key: (amount, self.send(key, amount)["reference"]) for key, amount in (("large", -30_000), ("wage", -1_600), ("sale", 1_400))}
        self.house.restore_and_lift_quarantine()
        self.house.agree("risk_rule/look", check="number", numbers=["+221773000001"], action="hold", text="look")

        large = {"type": "disburse", "account": self.shop.wallet["id"], "payee_msisdn": "+221773000001", "amount": "30000", "currency": "XOF"}
        self.refused(self.shop.call("POST", "payments/initiate", large, Idempotency_Key="large"), 409, "amount_above_max")
        wage, sale = self.order("wage", -1_600), self.order("sale", 1_400)
        admin.post(f"keys/{self.shop.key_id}/revoke", stolen_since=str(TODAY)).ok()
        self.assertEqual(self.awa.get("settlements/" + wage)["status"], "VALIDATING")
        self.bank_shows(self.operator, *lost.values())
        self.import_later_statement()
        self.bank_shows(self.operator)
        self.close(self.break_of(30_000), book_to=self.shop.wallet["id"])
        self.awa.post("reconciliations").ok()
        self.hold_stands(f"shows {wage} as paid")
        for payment in (wage, sale):
            self.two_people(f"settlements/{payment}/decide", verdict="reject")
            self.assertEqual(self.awa.get("settlements/" + payment)["failure"]["code"], "already_resolved")
        self.hold_stands("is not booked")


class LongHold(ResendCase):
    def test_bookings_count_for_a_month_after_its_end(self):
        wallet = self.shop.wallet
        self.house.back_up()
        self.send("lost", 700)
        before = self.house.balance(wallet)
        self.restore_under_hold()
        self.days_pass(40)
        self.house.end_merchant_holds(self.operator, self.house.treasury)
        self.house.start()
        self.house.fund(wallet, 700, "by phone")
        again = self.order("lost", 700)
        self.assertTrue(self.asks_people(again))
        self.answer(again, amount_booked=True)
        self.assertEqual(self.house.balance(wallet), before)


class BookedAfterwards(ResendCase):
    def test_no_reference_of_a_payment_that_has_come_again_books_it_a_second_time(self):
        wallet = self.shop.wallet
        self.house.fund(wallet, 10_000, "takings")
        self.house.back_up()
        for amount in (700, -900):
            self.send(f"lost{amount}", amount)
        self.restore_under_hold()
        sale, wage = (self.send(f"lost{amount}", amount) for amount in (700, -900))
        new = self.send("new", 700)

        def spellings(payment):
            of_rail = payment["bank_reference"]
            return {payment["reference"], payment["reference"][:16].lower(), of_rail[:35], of_rail.replace("-", "").upper()}

        def fund(reference, amount=700):
            return self.awa.post(f"accounts/{wallet['id']}/fund", amount=str(amount), currency="XOF", reference=reference)

        for is_sealed in (False, True):
            if is_sealed:
                self.house.start(history_seal_every_s=1)
                eventually(lambda: self.in_books("select count(*) > 0 from search_blocks where last_id >= (select id from settlement_transactions order by id desc limit 1)") == "t")
            for reference in spellings(sale):
                self.refused(fund(reference), 409, sale["id"])
                self.refused(fund(reference, 684), 409, sale["id"])
            for reference in spellings(wage):
                self.refused(self.approve(self.entry(wallet, self.operator, 900, reference=reference)), 409, wage["id"])
        self.approve(self.entry(wallet, self.operator, 10, reference=wage["reference"])).ok()
        fund(new["reference"]).ok()


class OddBookings(ResendCase):
    def test_a_sum_a_wrong_wallet_the_operators_account_and_a_transfer_count_once(self):
        shops = [self.house.merchant(f"odd-{n}", 20_000) for n in range(5)]
        stranger, friends = self.house.wallet(), [self.house.wallet(), self.house.wallet()]
        self.house.back_up()

        def send(shop, amount):
            self.shop = shops[shop]
            return self.send(f"lost{amount}", amount)["reference"]

        def again(shop, amount):
            self.shop = shops[shop]
            return self.order(f"lost{amount}", amount)

        def transfer(n):
            terms = {"sender_msisdn": shops[4].wallet["msisdn"], "receiver_msisdn": friends[n]["msisdn"], "amount": "500", "currency": "XOF"}
            return self.moved(shops[4].call("POST", "transfers", terms, Idempotency_Key=f"to-{n}"))["id"]

        lost = {amount: send(shop, amount) for shop, amount in ((0, 7_000), (0, 5_000), (1, -7_000), (1, -5_000), (2, 7_100), (2, 300), (3, 7_200))}
        named, _ = (self.awa.get("settlements/" + transfer(n))["reference"] for n in (0, 1))
        accounts = [*(shop.wallet for shop in shops), stranger, *friends, self.operator]
        before = [self.house.balance(one) for one in accounts]
        self.restore_under_hold()

        self.house.fund(shops[0].wallet, 12_000, lost[7_000])
        for amount in (5_000, 7_000):
            self.answer(again(0, amount), amount_booked=True)

        for amount in (300, 7_100):
            for account in (shops[2].wallet, self.operator):
                self.house.fund(account, amount, lost[amount])
            send(2, amount)
        for account in (shops[2].wallet, self.operator):
            self.refused(self.awa.post(f"accounts/{account['id']}/fund", amount="300", currency="XOF", reference="TEST-" + lost[300]), 409, "has booked this amount")

        self.house.fund(stranger, 7_200, lost[7_200])
        waits = self.waiting(again(3, 7_200))
        self.approve(self.entry(stranger, shops[3].wallet, 7_200)).ok()
        self.answer(waits, amount_booked=True)

        self.approve(self.entry(shops[1].wallet, self.operator, 12_000, reference=lost[-7_000])).ok()
        for amount in (-5_000, -7_000):
            self.answer(again(1, amount), amount_booked=True)

        self.approve(self.entry(shops[4].wallet, friends[0], 500, reference=named)).ok()
        transfer(0)
        transfer(1)
        self.assertEqual([self.house.balance(one) for one in accounts], before)
        self.assertEqual(self.awa.get("suspense")["data"], [])


class LostTransfers(ResendCase):
    """Each case has the wallets 0 to 3 of its own. A transfer is its sender, its receiver and its amount."""

    def lose(self, *transfers):
        self.shops = [self.house.merchant(f"{self.name}-{n}", 20_000) for n in range(4)]
        self.wallets = [shop.wallet for shop in self.shops]
        self.house.back_up()
        references = [self.transfer(*one)["reference"] for one in transfers]
        self.before = self.balances()
        self.restore_under_hold()
        return references[0]

    def balances(self):
        return [self.house.balance(one) for one in self.wallets]

    def transfer(self, sender, receiver, amount):
        terms = {"sender_msisdn": self.wallets[sender]["msisdn"], "receiver_msisdn": self.wallets[receiver]["msisdn"], "amount": str(amount), "currency": "XOF"}
        return self.moved(self.shops[sender].call("POST", "transfers", terms, Idempotency_Key=f"of-{amount}"))

    def propose(self, changes, **more):
        lines = [{"account": wallet["id"], "credit" if change > 0 else "debit": str(abs(change))} for wallet, change in zip(self.wallets, changes) if change]
        return self.awa.post("journal-entries", reason="lost", currency="XOF", lines=lines, **more)

    def book(self, changes, **more):
        entry = self.propose(changes, no_transfer=True, **more)
        self.approve(entry).ok()
        return entry

    def completes(self, *transfer):
        self.assertEqual(self.transfer(*transfer)["status"], "COMPLETED")

    def tearDown(self):
        self.assertEqual((self.balances(), self.awa.get("suspense")["data"]), (self.before, []))

    def is_not_booked(self, entry):
        self.refused(entry, 422, "is not booked by hand")

    def test_they_are_sent_again_and_not_netted_in_an_entry(self):
        chain = (0, 1, 700), (1, 2, 700), (0, 3, 300)
        reference = self.lose(*chain)
        self.is_not_booked(self.propose([-1_000, 0, 700, 300]))
        self.is_not_booked(self.propose([-700, 700], reference=reference))
        for transfer in chain:
            self.completes(*transfer)

    def test_neither_one_side_nor_the_fee_is_booked(self):
        self.costs_118(up_from=700)
        self.lose((0, 1, 700))
        for account, amount in (("clearing", 700), ("income", 118)):
            self.is_not_booked(self.entry(self.wallets[0], account, amount, no_transfer=False))
        self.completes(0, 1, 700)

    def test_another_entry_holds_up_no_transfer_and_its_second_person_reads_the_claim(self):
        self.lose((0, 1, 700))
        earlier = set(self.house.proposed("journal_entry"))
        lines = "--debit", self.wallets[0]["id"] + "=700", "--credit", self.wallets[1]["id"] + "=700"
        self.awa.ctl("books", "add", "XOF", *lines, "--reason", "a wrong wallet", "--no-transfer")
        (entry,) = set(self.house.proposed("journal_entry")) - earlier
        self.assertIn("contains no transfer", str(self.kofi.get("records/journal_entry/" + entry)))
        self.kofi.approve("journal_entry/" + entry).ok()
        self.completes(0, 1, 700)
        self.before[:2] = 18_600, 21_400

    def test_a_sum_with_its_reference_gives_back_its_own_part(self):
        self.book([-1_200, 1_200], reference=self.lose((0, 1, 700), (0, 1, 500)))
        self.completes(0, 1, 700)

    def test_a_reversed_entry_is_not_taken_back(self):
        entry = self.book([-700, 700], reference=self.lose((0, 1, 700)))
        self.approve(self.awa.post(f"journal-entries/{entry['id']}/reverse", reason="it will come again")).ok()
        self.completes(0, 1, 700)

    def test_an_entry_that_was_taken_back_is_not_reversed(self):
        entry = self.book([-700, 700], reference=self.lose((0, 1, 700)))
        self.completes(0, 1, 700)
        self.refused(self.approve(self.awa.post(f"journal-entries/{entry['id']}/reverse", reason="it has come again")), 409, "undo it twice")

    def costs_118(self, up_from):
        bands = [{"up_to": str(up_from - 1), "flat": "0"}, {"flat": "100"}]
        self.house.agree("fee_schedule/XOF", paid_by="sender", bands=bands)
        self.addCleanup(self.house.agree, "fee_schedule/XOF", paid_by="sender", bands=[{"flat": "0"}])


class EntryBeforeLine(ResendCase):
    order_comes_again = True

    def test_the_line_is_matched_with_the_entry_and_not_booked_again(self):
        wallet = self.shop.wallet
        self.house.fund(wallet, 10_000, "takings")
        self.operator_shows()
        self.house.back_up()
        reference = self.send("wage", -3_600)["reference"]
        self.restore_under_hold()
        self.bank_shows(self.operator, (-3_600, reference))
        entry = self.entry(wallet, self.operator, 3_600)
        self.approve(entry).ok()
        if self.order_comes_again:
            self.answer(self.order("wage", -3_600), amount_booked=True)
        self.awa.post("reconciliations").ok()
        closing = self.awa.post(f"breaks/{self.break_of(3_600)['id']}/close", reason="lost", book_to=wallet["id"])
        for words in ("has no line yet", entry["id"]):
            self.refused(closing, 409, words)
        left = self.awa.get(f"accounts/{self.operator['id']}/proof")
        self.awa.post("matches", account=self.operator["id"], **{side: [one["id"] for one in left[side]] for side in ("lines", "entries")}).ok()
        self.kofi.approve("hand_match/" + self.house.proposed("hand_match")[0]).ok()
        self.awa.post("reconciliations").ok()
        self.assertEqual((self.house.balance(wallet), self.house.open_breaks()), (6_400, []))


class EntryWithoutOrder(EntryBeforeLine):
    order_comes_again = False


class WrongEntry(ResendCase):
    def setUp(self):
        super().setUp()
        self.wallet = self.shop.wallet
        self.house.fund(self.wallet, 10_000, "takings")
        self.operator_shows()
        self.house.back_up()
        reference = self.send("bonus", -2_700)["reference"]
        self.restore_under_hold()
        self.bank_shows(self.operator, (-2_700, reference))

    def closing(self, amount, **how):
        return self.awa.post(f"breaks/{self.break_of(amount)['id']}/close", reason="lost", **how)

    def becomes_a_break(self, entry):
        self.approve(entry).ok()
        self.awa.post("reconciliations").ok()
        self.refused(self.closing(2_700, book_to=self.wallet["id"]), 409, entry["id"])
        self.house.agree("reconciliation_rule/" + self.operator["id"], due_days=0)
        self.awa.post("reconciliations").ok()
        for elsewhere in ("suspense", "income", self.house.wallet()["id"]):
            self.refused(self.closing(2_900, book_to=elsewhere), 409, "reverse " + entry["id"])

    def line_is_booked_once(self):
        self.close(self.break_of(2_700), book_to=self.wallet["id"])
        self.assertEqual((self.house.balance(self.wallet), self.house.open_breaks(), self.awa.get("suspense")["data"]), (7_300, [], []))


class EntryThatItsBreakUndoes(WrongEntry):
    def test_the_line_is_booked_once_the_break_of_the_entry_is_closed_as_proposed(self):
        entry = self.entry(self.wallet, self.operator, 2_900)
        self.becomes_a_break(entry)
        self.awa.post(f"journal-entries/{entry['id']}/reverse", reason="wrong").ok()
        (reversal,) = self.house.proposed("journal_entry")
        self.close(self.break_of(2_900))
        self.refused(self.kofi.approve("journal_entry/" + reversal), 422, "from outside")
        self.line_is_booked_once()


class EntryOfTwoWallets(WrongEntry):
    def test_the_line_is_booked_once_the_entry_is_reversed(self):
        other = self.house.wallet(900)
        lines = [{"account": self.wallet["id"], "debit": "2000"}, {"account": other["id"], "debit": "900"}, {"account": self.operator["id"], "credit": "2900"}]
        entry = self.awa.post("journal-entries", reason="lost", currency="XOF", lines=lines, no_transfer=True)
        self.becomes_a_break(entry)
        self.refused(self.closing(2_900, book_to=self.wallet["id"]), 409, "reverse " + entry["id"])
        self.approve(self.awa.post(f"journal-entries/{entry['id']}/reverse", reason="wrong")).ok()
        self.awa.post("reconciliations").ok()
        self.line_is_booked_once()
        self.assertEqual(self.house.balance(other), 900)


class ReversedEntry(WrongEntry):
    def test_its_break_does_not_undo_it_a_second_time(self):
        entry = self.entry(self.wallet, self.operator, 2_900)
        self.becomes_a_break(entry)
        stale = self.break_of(2_900)["id"]
        self.closing(2_900).ok()
        self.approve(self.awa.post(f"journal-entries/{entry['id']}/reverse", reason="wrong")).ok()
        self.kofi.approve("break_closing/" + stale).ok(409)
        self.awa.post("reconciliations").ok()
        self.line_is_booked_once()


class EntryOfLostWage(ResendCase):
    def setUp(self):
        super().setUp()
        self.house.fund(self.shop.wallet, 10_000, "takings")
        self.operator_shows()
        self.house.back_up()
        self.send("wage", -3_000)
        self.restore_under_hold()
        self.booked = self.entry(self.shop.wallet, self.operator, 3_000)
        self.approve(self.booked).ok()
        self.operator_shows()
        self.wage = self.order("wage", -3_000)

    def reverse(self):
        return self.approve(self.awa.post(f"journal-entries/{self.booked['id']}/reverse", reason="no line"))


class AnsweredEntry(EntryOfLostWage):
    def test_it_is_not_reversed_once_its_order_counts_on_it_also_after_another_restore(self):
        self.answer(self.wage, amount_booked=True)
        self.refused(self.reverse(), 409, "undo it twice")
        self.house.back_up()
        self.house.wallet(1)
        self.restore_under_hold()
        self.refused(self.kofi.approve("journal_entry/" + self.house.proposed("journal_entry")[0]), 409, "undo it twice")


class AnsweredBreak(EntryOfLostWage):
    def test_its_break_does_not_undo_an_entry_that_an_order_counts_on(self):
        self.house.agree("reconciliation_rule/" + self.operator["id"], due_days=0)
        self.operator_shows()
        early = self.break_of(3_000)["id"]
        self.waiting(self.wage)
        self.awa.post(f"breaks/{early}/close", reason="no line").ok()
        self.answer(self.wage, amount_booked=True)
        self.refused(self.kofi.approve("break_closing/" + early), 409, "undo it twice")
        self.bank_shows(self.operator, (-3_000, self.paid(self.wage)["reference"]))
        self.assertEqual(self.house.balance(self.shop.wallet), 7_000)


class ProposedBookings(ResendCase):
    def test_no_booking_passes_the_order_that_it_was_meant_for(self):
        wallet, stranger = self.shop.wallet, self.house.wallet(9_000)
        self.house.fund(wallet, 10_000, "takings")
        self.operator_shows()
        self.house.back_up()
        lost = {"wage": -3_000, "sale": 5_000, "second": 5_000, "moved": -2_000}
        for key, amount in lost.items():
            self.send(key, amount)
        before = self.house.balance(wallet), self.tax_owed()
        self.restore_under_hold()

        late = self.entry(wallet, self.operator, 3_000)
        self.send("wage", -3_000)
        self.refused(self.approve(late), 409, "since this was proposed")

        self.approve(self.entry(wallet, "income", 77)).ok()
        self.house.fund(wallet, 77, "VIR-CHARGE")
        self.house.fund(wallet, 9_764, "VIR-NET")
        for key in ("sale", "second"):
            self.answer(self.order(key, 5_000), amount_booked=True, fee_booked=True)

        wrong = self.entry(stranger, self.operator, 2_000)
        self.approve(wrong).ok()
        self.approve(self.entry(wallet, stranger, 2_000)).ok()
        self.answer(self.order("moved", -2_000), amount_booked=True)
        reversal = self.awa.post(f"journal-entries/{wrong['id']}/reverse", reason="wrong wallet")
        self.refused(self.approve(reversal), 409, "undo it twice")
        self.assertEqual((self.house.balance(wallet), self.tax_owed(), self.house.balance(stranger)), (*before, 9_000))

        for answer in self.awa.get("records/lost_payment")["records"]:
            self.awa.call("DELETE", "records/lost_payment/" + answer["name"]).ok(202)
            self.kofi.approve("lost_payment/" + answer["name"]).ok()
        self.kofi.approve("journal_entry/" + reversal["id"]).ok()


class StaleAnswer(EntryOfLostWage):
    def test_it_is_given_again_after_a_reversal(self):
        record = "lost_payment/" + self.waiting(self.wage)
        self.awa.put(record, amount_booked=True, fee_booked=False).ok(202)
        self.reverse().ok()
        self.refused(self.kofi.approve(record), 409, "since this answer")
        self.answer(self.wage, amount_booked=False)
        self.assertEqual(self.house.balance(self.shop.wallet), 7_000)


class UndoneEntry(ResendCase):
    def test_its_order_asks_people_and_takes_nothing_back(self):
        wallet = self.shop.wallet
        self.house.fund(wallet, 10_000, "takings")
        self.house.agree("reconciliation_rule/" + self.operator["id"], due_days=0)
        self.house.back_up()
        reference = self.send("wage", -3_000)["reference"]
        self.restore_under_hold()
        self.approve(self.entry(wallet, self.operator, 3_000, reference=reference)).ok()
        self.operator_shows()
        self.close(self.break_of(3_000), book_to=wallet["id"])
        self.bank_shows(self.operator, (-3_000, reference))
        self.answer(self.order("wage", -3_000), amount_booked=False)
        self.awa.post("reconciliations").ok()
        self.assertEqual((self.house.balance(wallet), self.house.open_breaks()), (7_000, []))


class LateLines(ResendCase):
    def test_neither_a_line_of_two_payments_nor_the_lines_of_a_gap_change_the_wallet(self):
        wallet = self.shop.wallet
        self.house.fund(wallet, 50_000, "takings")
        self.operator_shows()
        self.house.back_up()
        lost = {amount: self.send(f"lost{amount}", amount)["reference"] for amount in (7_000, -2_000, -3_000, -1_000)}
        before = self.house.balance(wallet)
        self.restore_under_hold()
        self.bank_shows(self.operator, (-4_000, f"{lost[-3_000]} {lost[-1_000]}"))
        self.house.accept(self.house.upload(self.operator, 1_001_000, [], day=TODAY + datetime.timedelta(1)))
        for found in self.breaks_of(self.operator):
            self.close(found, book_to=wallet["id"])
        for amount in lost:
            self.answer(self.order(f"lost{amount}", amount), amount_booked=True)
        self.bank_shows(self.operator, *((amount, lost[amount]) for amount in (7_000, -2_000)))
        for amount in (5_000, 7_000, 2_000):
            self.close(self.break_of(amount))
        self.assertEqual((self.house.balance(wallet), self.house.open_breaks()), (before, []))


class NewOrders(ResendCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.back_up()
        cls.house.wallet(1)
        cls.restore_under_hold()

    def test_no_order_ends_before_its_rail_has_answered(self):
        self.house.fund(self.shop.wallet, 700, "takings-of-" + self.name)
        self.house.bank_does_next("error", op="INQUIRY", status=500, count=1_000)
        order = self.order("unanswered", -700)
        eventually(lambda: "has not answered yet" in str(self.shop.post(f"payments/{order}/cancel", reason="slow").ok(409)))
        self.house.ask_bank("DELETE", "/sandbox/faults")
        self.assertEqual(self.paid(order)["attempts"], 1)

    def test_no_send_of_two_steps_is_asked_about_between_them(self):
        self.house.account(1_000_000, kind="nostro", bank="PISPI-WA")
        self.house.fund(self.shop.wallet, 700, "takings-of-" + self.name)
        url = self.house.bank_url + "/pi-spi"
        self.awa.post("connectors", name="pi", type="pi_spi", settings={
            "url": url, "token_url": url + "/token", "ca_file": self.house.bank_settings()["ca_file"], "client_id": "settled",
            "client_secret": "env:CONNECTOR_KEY", "alias": "house", "account": "1", "not_found_final_after_ms": 2000}).ok()
        self.kofi.approve("connector/pi").ok()
        eventually(lambda: self.awa.call("GET", "connectors/pi").status == 200)
        order = self.shop.post("payments/initiate", type="disburse", account=self.shop.wallet["id"], payee_alias="b0200", amount="700", currency="XOF")
        self.paid(self.released(order.ok()["id"]))

    def test_a_payout_that_a_files_total_may_contain_is_reviewed(self):
        self.house.fund(self.shop.wallet, 10_000, "takings-of-" + self.name)
        self.a_day_passes()
        self.house.accept(self.house.upload(self.house.treasury, 10_000_000, [(-5_000, "file total")]))
        early = slice_of(self.shop.payout(self.shop.wallet, 2_000).ok()["id"])
        eventually(lambda: early in str(self.house.held()))
        self.close(*self.breaks_of(self.house.treasury), book_to=self.shop.wallet["id"])
        self.awa.post("reconciliations").ok()
        self.house.end_merchant_holds(self.operator)
        late = slice_of(self.shop.payout(self.shop.wallet, 3_000).ok()["id"])
        eventually(lambda: {one["settlement"] for one in self.house.held() if "may contain this very" in one["why"]} == {early, late})
        self.house.release(late)
        eventually(lambda: self.awa.get("settlements/" + late)["status"] == "COMPLETED")


class SentAgain(ResendCase):
    def test_a_lost_payment_counts_once_however_people_have_booked_it(self):
        wallet, other = self.shop.wallet, self.house.wallet(50_000)
        self.house.fund(wallet, 100_000, "takings")
        self.house.agree("reconciliation_rule/" + self.operator["id"], due_days=0)
        self.house.back_up()
        ways = [(sign, name, way) for sign in (1, -1) for name in ("reference", "bank_reference") for way in ("wallet", "suspense", "by hand", "late", "corrected")]
        cases = [(f"lost-{n}", sign * (1_000 + 50 * n), name, way) for n, (sign, name, way) in enumerate(ways)]
        references = {key: self.send(key, amount)[name] for key, amount, name, _ in cases}
        before = [self.house.balance(one) for one in (wallet, other, self.operator)]
        self.restore_under_hold()
        self.operator_shows(*((amount, references[key]) for key, amount, *_ in cases))
        is_corrected = False
        for key, amount, _, way in cases:
            lost = self.break_of(amount)
            if way == "by hand" and amount > 0:
                self.house.fund(wallet, amount, references[key][:35])
            elif way == "by hand":
                self.approve(self.entry(wallet, self.operator, -amount, reference=references[key][:35])).ok()
            elif way == "corrected":
                self.close(lost, book_to=other["id"])
                self.approve(self.entry(*((other, wallet) if amount > 0 else (wallet, other)), abs(amount))).ok()
            elif way != "late":
                self.close(lost, book_to=wallet["id"] if way == "wallet" else way)
            again = self.order(key, amount)
            # A correction names no payment. From then on it may also have moved a booking that is not on the wallet.
            is_corrected = is_corrected or way == "corrected"
            asks = is_corrected and way not in ("wallet", "by hand")
            self.assertEqual(self.asks_people(again), asks, key)
            if asks:
                self.answer(again, amount_booked=way not in ("suspense", "late"))
            if way == "late":
                self.refused(self.awa.post(f"breaks/{lost['id']}/close", reason="lost", book_to=wallet["id"]), 409, "has booked this line")
            self.awa.post("reconciliations", account=self.operator["id"]).ok()
        self.assertEqual([self.house.balance(one) for one in (wallet, other, self.operator)], before)
        self.assertEqual((self.house.open_breaks(), self.awa.get("suspense")["data"]), ([], []))


class LaterNews(ResendCase):
    def test_a_return_or_a_retraction_takes_no_booking_back_again(self):
        wallet, treasury = self.shop.wallet, self.house.treasury
        terms = {"account": wallet["id"], "amount": "3000", "currency": "XOF", "beneficiary": {"name": "Librairie", "iban": IBAN, "bank": "DAKRSNDA"}}

        def pay():
            return self.released(slice_of(self.shop.call("POST", "payouts", terms, Idempotency_Key="payout").ok()["id"]))

        self.house.fund(wallet, 10_000, "takings")
        self.house.agree("reconciliation_rule/" + self.operator["id"], due_days=0)
        self.house.back_up()
        sales = [(amount, self.send(f"sale-{amount}", amount)["reference"]) for amount in (5_000, 7_000)]
        balance = self.house.balance(wallet)
        reference = self.ended("settlements/" + pay())["reference"]
        self.restore_under_hold()
        self.a_day_passes()
        file = self.house.upload(self.operator, 1_000_000, sales)
        self.house.accept(file)
        self.house.accept(self.house.upload(treasury, 10_000_000, [(-3_000, reference)]))
        for lost in self.house.open_breaks():
            self.close(lost, book_to=wallet["id"])

        again = "settlements/" + pay()
        self.assertEqual(eventually(lambda: self.awa.get(again)["failure"])["code"], "already_resolved")
        back = statement(treasury["external_id"], 9_997_000, [(3_000, reference)], prefix="RET")
        back = back.replace("</TxDtls>", "<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf></TxDtls>")
        self.house.accept(self.awa.call("POST", "bank-statements?account=" + treasury["id"], back).ok())
        (returned,) = self.breaks_of(treasury)
        self.close(returned, book_to=wallet["id"])
        self.assertEqual(self.house.balance(wallet), 22_000)

        self.send("sale-5000", 5_000)
        self.awa.post("reconciliations").ok()
        self.awa.post(f"bank-statements/{file['id']}/retract", reason="misread").ok()
        self.kofi.approve("statement_retraction/" + file["id"]).ok()
        self.operator_shows(*sales)
        (stale,) = (one for one in self.breaks_of(self.operator) if one["kind"] == "not_at_bank")
        self.send("sale-7000", 7_000)
        self.refused(self.awa.post(f"breaks/{stale['id']}/close", reason="as proposed"), 409, "has booked this line")
        self.awa.post("reconciliations").ok()
        self.assertEqual((self.house.balance(wallet), self.house.open_breaks()), (balance, []))


unittest.main()
