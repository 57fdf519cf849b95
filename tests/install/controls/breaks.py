"""In production, one client hides no difference, and two people book none twice."""
import datetime
import unittest

from house import TODAY, Case, eventually


class Breaks(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.start()

    def breaks_of(self, account):
        return sorted((one["kind"], one["amount"]) for one in self.house.open_breaks() if one["our_account"] == account["id"])

    def test_an_upload_ends_no_break_until_two_people_accept_it(self):
        for shown, missing, kind in (([], 4_000_000, "not_at_bank"), ([(100, "a part")], 3_999_900, "amount_differs")):
            nostro = self.house.nostro()
            self.house.agree("reconciliation_rule/" + nostro["id"], due_days=0)
            self.house.fund(nostro, 4_000_000, f"E2E-{nostro['external_id']}-0")
            self.house.accept(self.house.upload(nostro, 0, shown))
            before = self.breaks_of(nostro)
            self.assertEqual([one[0] for one in before], [kind])
            nearly = self.house.upload(nostro, None, [(missing - 1, "nearly")])
            self.assertEqual(self.breaks_of(nostro), before)
            self.awa.post(f"bank-statements/{nearly['id']}/withdraw").ok()
            whole = self.house.upload(nostro, None, [(missing, "the rest")])
            self.assertEqual(self.breaks_of(nostro), before)
            self.house.accept(whole)
            self.assertEqual(self.breaks_of(nostro), [])

    def test_the_balances_of_an_upload_do_not_replace_those_of_evidence(self):
        nostro = self.house.nostro()
        self.house.agree("reconciliation_rule/" + nostro["id"], due_days=0)
        self.house.fund(nostro, 4_000_000, "NEVER-CAME")
        self.house.accept(self.house.upload(nostro, 0, []))
        for days in (-3, 300):
            self.house.upload(nostro, 4_000_000, [], day=TODAY + datetime.timedelta(days))
        self.assertEqual(self.breaks_of(nostro), [("not_at_bank", "4000000")])

        other = self.house.nostro()
        self.house.upload(other, 0, [], day=TODAY + datetime.timedelta(300))
        self.house.accept(self.house.upload(other, 0, [], day=TODAY - datetime.timedelta(5)))
        self.house.accept(self.house.upload(other, 4_000_000, []))
        self.assertEqual(self.breaks_of(other), [("unexplained", "4000000")])

    def break_of(self, account, kind):
        return next(one["id"] for one in self.house.open_breaks() if (one["our_account"], one["kind"]) == (account["id"], kind))

    def book(self, account, kind, **more):
        return self.awa.post(f"breaks/{self.break_of(account, kind)}/close", reason="as proposed", **more)

    def test_a_gap_and_the_uploaded_line_that_fills_it_are_booked_once(self):
        nostro = self.house.nostro()
        self.house.accept(self.house.upload(nostro, 0, [], day=TODAY - datetime.timedelta(2)))
        self.house.accept(self.house.upload(nostro, 70_000, []))
        self.book(nostro, "unexplained").ok(202)
        missing = self.house.upload(nostro, 0, [(70_000, "From a client")], day=TODAY - datetime.timedelta(1))
        self.refused(self.kofi.approve("break_closing/" + self.break_of(nostro, "unexplained")), 409, missing["id"])
        for kind in ("unexplained", "unknown_to_us"):
            self.refused(self.book(nostro, kind), 409, missing["id"])
        self.house.accept(missing)
        self.book(nostro, "unknown_to_us").ok(202)
        self.kofi.approve("break_closing/" + self.break_of(nostro, "unknown_to_us")).ok(200)
        self.awa.post("reconciliations", account=nostro["id"]).ok()
        self.assertEqual((self.house.balance(nostro), self.breaks_of(nostro)), (70_000, []))

    def test_an_approval_compares_its_own_account_and_no_other(self):
        def comparisons(account):
            return int(self.house.in_books(f"select count(*) from reconciliation_reports where type_id('acc', account_id) = '{account['id']}'"))

        nostro, other = self.house.nostro(), self.house.nostro()
        self.house.upload(other, 0, [])
        before = comparisons(other)
        file = self.house.upload(nostro, 0, [(70_000, "From a client")])
        self.awa.post(f"bank-statements/{file['id']}/accept", reason="from the portal").ok()
        uploaded = comparisons(nostro)
        self.kofi.approve("statement_acceptance/" + file["id"]).ok()
        eventually(lambda: comparisons(nostro) > uploaded)
        self.book(nostro, "unknown_to_us").ok(202)
        self.kofi.approve("break_closing/" + self.break_of(nostro, "unknown_to_us")).ok(200)
        eventually(lambda: not self.kofi.get(f"accounts/{nostro['id']}/proof")["lines"])
        self.awa.post("reconciliations", account=nostro["id"]).ok()
        self.assertEqual(comparisons(other), before)

    def test_an_upload_gives_a_wallet_no_money(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        forged = self.house.upload(nostro, 0, [(80_000, "For " + wallet["msisdn"])])
        self.refused(self.book(nostro, "unknown_to_us"), 409, "statement accept " + forged["id"])
        self.house.accept(self.house.upload(nostro, 0, [(80_000, "For " + wallet["msisdn"])]))
        self.book(nostro, "unknown_to_us").ok(202)

    def test_a_break_is_not_booked_while_a_suggestion_has_its_money(self):
        nostro = self.house.nostro()
        self.house.accept(self.house.upload(nostro, 0, [(60_000, "From a client")]))
        for part in (25_000, 35_000, 7_000):
            self.house.fund(nostro, part, f"PART-{part}")
        self.awa.post("reconciliations", account=nostro["id"]).ok()
        suggestion = self.awa.get("matches?state=suggested&account=" + nostro["id"])["data"][0]
        self.refused(self.book(nostro, "unknown_to_us"), 409, f"match accept {suggestion['id']}")
        self.awa.ctl("statement", "match", "undo", str(suggestion["id"]))
        self.book(nostro, "unknown_to_us").ok(202)

    def test_an_upload_does_not_hide_a_line_in_a_total(self):
        nostro = self.house.nostro()
        self.house.fund(nostro, 5_000_000, "NOT-SHOWN-YET")
        real = self.house.upload(nostro, 0, [(4_000_000, "From Unknown Ltd")])
        before = self.breaks_of(nostro)
        self.assertIn("4000000", str(before))
        self.house.upload(nostro, None, [(1_000_000, "the rest")], prefix="OTHER")
        self.assertLessEqual(set(before), set(self.breaks_of(nostro)))
        self.refused(self.awa.post(f"bank-statements/{real['id']}/withdraw"), 409, "has opened breaks")

    def evidence(self, account, opening, lines, days=0):
        file = self.house.upload(account, opening, lines, day=TODAY + datetime.timedelta(days), prefix=f"DAY{days}")
        self.house.accept(file)
        return file

    def book_or_set_aside(self, account, kind):
        asked = self.break_of(account, kind)
        is_proposed = next(one["booking"] for one in self.house.open_breaks() if one["id"] == asked)
        self.book(account, kind, **({} if is_proposed else {"book_to": "suspense"})).ok(202)

    def follow_proposal(self, account, kind):
        closed = self.break_of(account, kind)
        self.book_or_set_aside(account, kind)
        self.kofi.approve("break_closing/" + closed).ok()
        self.awa.post("reconciliations", account=account["id"]).ok()
        return closed

    def fund_on_advice(self, account, wallet, days=-6):
        """Two people can, while the account has no balance. Then the statement of the day before comes."""
        self.evidence(account, None, [(9_000, "For " + wallet["msisdn"])], days)
        self.follow_proposal(account, "unknown_to_us")
        self.evidence(account, 0, [], days - 1)

    def matches(self, account, state):
        return self.awa.get(f"matches?state={state}&account={account['id']}")["data"]

    def test_the_booking_of_a_break_is_not_freed_for_another_line(self):
        nostro = self.house.nostro()
        self.evidence(nostro, 0, [(9_000, "From a client")])
        self.follow_proposal(nostro, "unknown_to_us")
        self.refused(self.awa.post(f"matches/{self.matches(nostro, 'matched')[0]['id']}/undo"), 409, "posted for it")

    def test_a_suggestion_needs_two_people_and_hides_no_entry_that_is_due(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        self.house.fund(nostro, 9_000, "NEVER-CAME")
        self.evidence(nostro, 0, [(9_000, "For " + wallet["msisdn"])])
        record = self.awa.post(f"matches/{self.matches(nostro, 'suggested')[0]['id']}/accept").ok(202)["history"][0]["name"]
        self.evidence(nostro, 9_000, [], 5)
        self.assertEqual(self.breaks_of(nostro), [("not_at_bank", "9000")])
        self.kofi.approve("hand_match/" + record).ok()
        self.assertEqual(self.breaks_of(nostro), [])

    def test_a_late_credit_funds_no_wallet_that_has_it_from_a_slip_or_an_advice(self):
        for by_slip in (True, False):
            nostro, wallet = self.house.nostro(), self.house.wallet(9_000 if by_slip else 0)
            credit = [(9_000, "For " + wallet["msisdn"])]
            self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="50000")
            if by_slip:
                self.evidence(nostro, 0, [], -1)
            else:
                self.fund_on_advice(nostro, wallet, 0)
            self.evidence(nostro, 0, credit, 6)
            self.follow_proposal(nostro, "unknown_to_us")
            self.assertEqual(self.house.balance(wallet), 9_000)

    def test_the_booking_of_a_gap_lets_no_credit_fund_a_wallet_again(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="50000")
        self.fund_on_advice(nostro, wallet)
        self.evidence(nostro, 0, [(9_000, "For " + wallet["msisdn"])], -2)
        for kind in ("unexplained", "unknown_to_us"):
            self.follow_proposal(nostro, kind)
        self.assertEqual((self.house.balance(wallet), self.house.balance(nostro), self.breaks_of(nostro)), (9_000, 9_000, []))

    def test_the_half_of_a_doubled_credit_that_was_not_booked_is_a_break_again(self):
        for booked, left in (("unexplained", "unknown_to_us"), ("unknown_to_us", "unexplained")):
            nostro, wallet = self.house.nostro(), self.house.wallet()
            self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="50000")
            self.fund_on_advice(nostro, wallet)
            self.evidence(nostro, 0, [(9_000, "For " + wallet["msisdn"])], -2)
            self.book(nostro, left, book_to="nothing").ok(202)
            self.kofi.approve("break_closing/" + self.break_of(nostro, left)).ok()
            self.follow_proposal(nostro, booked)
            self.book_or_set_aside(nostro, left)
            self.assertIn("until this is booked too", str(self.kofi.get("records/break_closing/" + self.break_of(nostro, left))))
            self.follow_proposal(nostro, left)
            self.assertEqual((self.house.balance(wallet), self.house.balance(nostro), self.breaks_of(nostro)), (9_000, 9_000, []))

    def test_two_breaks_of_one_credit_that_are_approved_at_once_fund_its_wallet_once(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        self.evidence(nostro, 0, [], -7)
        for opening, days in ((None, -6), (0, -2)):
            self.evidence(nostro, opening, [(9_000, "For " + wallet["msisdn"])], days)
        both = [one["id"] for one in self.house.open_breaks() if (one["our_account"], one["kind"]) == (nostro["id"], "unknown_to_us")]
        for one in both:
            self.awa.post(f"breaks/{one}/close", reason="hers").ok(202)
        digests = [self.kofi.get("records/break_closing/" + one)["proposal"]["digest"] for one in both]
        answers = [self.kofi.post(f"records/break_closing/{one}/approve", digest=digest).status for one, digest in zip(both, digests)]
        self.assertEqual((answers, self.house.balance(wallet)), ([200, 409], 9_000))

    def test_the_second_person_reads_that_another_break_gives_a_wallet_the_same_amount(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        for opening, days in ((0, -6), (9_000, -2)):
            self.evidence(nostro, opening, [(9_000, "No name")], days)
        warned = []
        for _ in range(2):
            self.book(nostro, "unknown_to_us", book_to=wallet["id"]).ok(202)
            closing = "break_closing/" + self.break_of(nostro, "unknown_to_us")
            warned.append("confirms two payments" in str(self.kofi.get("records/" + closing)))
            self.kofi.approve(closing).ok()
        self.assertEqual(warned, [False, True])

    def test_a_credit_that_two_files_tell_is_given_once_also_through_suspense(self):
        for has_earlier_statement, gap in ((True, "unexplained"), (False, "opening_differs")):
            nostro, wallet, other = self.house.nostro(), self.house.wallet(), self.house.wallet()
            if has_earlier_statement:
                self.evidence(nostro, 0, [], -7)
            for opening, days in ((None, -6), (0, -2)):
                self.evidence(nostro, opening, [(9_000, "No name")], days)
            self.book(nostro, "unknown_to_us", book_to=wallet["id"]).ok(202)
            self.kofi.approve("break_closing/" + self.break_of(nostro, "unknown_to_us")).ok()
            self.awa.post("reconciliations", account=nostro["id"]).ok()
            for owner in (wallet, other):
                self.refused(self.book(nostro, "unknown_to_us", book_to=owner["id"]), 409, self.break_of(nostro, gap))
            in_suspense = self.follow_proposal(nostro, "unknown_to_us")
            self.follow_proposal(nostro, gap)
            self.refused(self.awa.post(f"breaks/{in_suspense}/close", reason="hers", book_to=wallet["id"]), 409, "two files")

            self.evidence(nostro, 9_000, [(9_000, "No name, and paid again")])
            self.book(nostro, "unknown_to_us", book_to=wallet["id"]).ok(202)

    def test_no_rule_funds_the_net_copy_of_a_gross_advice_also_after_its_gap_is_booked(self):
        nostro, wallet, other = self.house.nostro(), self.house.wallet(), self.house.wallet()
        self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="50000")
        self.fund_on_advice(nostro, wallet)
        self.evidence(nostro, 0, [(8_500, "For " + wallet["msisdn"])], -2)
        self.follow_proposal(nostro, "unexplained")
        for owner in (wallet, other):
            self.refused(self.book(nostro, "unknown_to_us", book_to=owner["id"]), 409, "two files")
        self.assertEqual(self.house.balance(wallet), 9_000)

    def test_an_advice_that_repeats_an_amount_funds_its_wallet_when_a_balance_shows_both(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="50000")
        credit, balances = [(9_000, "For " + wallet["msisdn"])], []
        for opening, days in ((0, -6), (None, -2), (9_000, -2)):
            self.evidence(nostro, opening, credit, days)
            balances.append(self.house.balance(wallet))
        self.assertEqual(balances, [9_000, 9_000, 18_000])

    def test_neither_the_rule_nor_people_give_a_wallet_the_late_copy_of_a_credit(self):
        for copy in ([9_000], [12_000], [4_000, 4_500]):
            nostro, wallet = self.house.nostro(), self.house.wallet()
            self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="50000")
            self.evidence(nostro, 0, [(8_500, "For " + wallet["msisdn"])], -6)
            self.evidence(nostro, None, [(part, "For " + wallet["msisdn"]) for part in copy], -2)
            self.refused(self.book(nostro, "unknown_to_us", book_to=wallet["id"]), 409, "no statement's balance includes")
            self.evidence(nostro, 8_500, [], -1)
            self.refused(self.book(nostro, "unknown_to_us", book_to=wallet["id"]), 409, "two files")
            self.assertEqual(self.house.balance(wallet), 8_500)

    def test_a_credit_of_any_amount_waits_for_people_after_a_funding_that_no_balance_has(self):
        for way, parts in (("slip", [8_500]), ("slip", [5_000, 4_000]), ("proposed", [9_000]), ("advice", [8_500])):
            nostro, wallet = self.house.nostro(), self.house.wallet(9_000 if way == "slip" else 0)
            self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="50000")
            if way == "proposed":
                waiting = self.awa.post(f"accounts/{wallet['id']}/fund", amount="9000", currency="XOF", reference="SLIP").ok(202)
            if way == "advice":
                self.evidence(nostro, None, [(9_000, "For " + wallet["msisdn"])], -6)
                self.follow_proposal(nostro, "unknown_to_us")
            self.evidence(nostro, 1_000_000, [(part, "For " + wallet["msisdn"]) for part in parts])
            if way == "proposed":
                self.kofi.approve("funding/" + waiting["record"]).ok()
                self.awa.post("reconciliations", account=nostro["id"]).ok()
            closed = self.follow_proposal(nostro, "unknown_to_us")
            self.assertEqual(self.house.balance(wallet), 9_000, way)
            self.awa.post(f"breaks/{closed}/close", reason="hers", book_to=wallet["id"]).ok(202)
            self.assertIn("this account got a deposit of", str(self.kofi.get("records/break_closing/" + closed)))

    def test_a_credit_that_the_bank_corrects_or_books_again_funds_nothing_by_rule(self):
        for opening, amounts in ((0, [40_000]), (30_000, [9_000]), (9_000, [-9_000, 7_000]), (9_000, [-4_000, -5_000, 8_000])):
            nostro, wallet = self.house.nostro(), self.house.wallet()
            self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="50000")
            self.evidence(nostro, 0, [(9_000, "For " + wallet["msisdn"])], -6)
            self.evidence(nostro, opening, [(one, "For " + wallet["msisdn"] if one > 0 else "FRAIS DE SCOLARITE") for one in amounts])
            while left := self.breaks_of(nostro):
                self.follow_proposal(nostro, left[0][0])
            self.assertEqual(self.house.balance(wallet), 9_000, amounts)

    def test_the_reversal_of_a_credit_names_its_wallet_and_people_charge_it(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="50000")
        self.evidence(nostro, 0, [(9_000, "For " + wallet["msisdn"])], -6)
        self.house.accept(self.house.upload(nostro, 9_000, [(-9_000, "For " + wallet["msisdn"])], reversal=True))
        closing = "break_closing/" + self.break_of(nostro, "returned")
        self.book(nostro, "returned", book_to=wallet["id"]).ok(202)
        self.assertIn("which was funded with this amount", str(self.kofi.get("records/" + closing)))
        self.kofi.approve(closing).ok()
        self.awa.post("reconciliations", account=nostro["id"]).ok()
        self.assertEqual((self.house.balance(wallet), self.breaks_of(nostro)), (0, []))

    def test_people_must_name_who_bears_a_credit_that_the_bank_has_taken_back(self):
        for amount, kind in ((310_000, "returned"), (420_000, "unknown_to_us"), (530_000, "unexplained")):
            nostro, wallet = self.house.nostro(), self.house.wallet()
            self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="900000")
            self.evidence(nostro, 0, [(amount, "For " + wallet["msisdn"])], -6)
            opening, lines = (0, []) if kind == "unexplained" else (amount, [(-amount, "Correction")])
            self.house.accept(self.house.upload(nostro, opening, lines, reversal=kind == "returned"))
            closing = "break_closing/" + self.break_of(nostro, kind)
            self.refused(self.book(nostro, kind), 422, "Say which account bears")
            for bearer, is_warned in (("suspense", True), ("nothing", True), (wallet["id"], False)):
                self.book(nostro, kind, book_to=bearer).ok(202)
                self.assertEqual("the account keeps the money" in str(self.kofi.get("records/" + closing)), is_warned)
            self.kofi.approve(closing).ok()
            self.assertEqual((self.house.balance(wallet), self.house.balance(nostro)), (0, 0))

    def test_a_copy_in_suspense_frees_the_credits_of_later_statements(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        self.evidence(nostro, 0, [], -7)
        self.evidence(nostro, None, [(9_000, "A copy")], -6)
        self.evidence(nostro, 0, [], -5)
        self.follow_proposal(nostro, "unknown_to_us")
        self.evidence(nostro, 0, [(3_000, "For " + wallet["msisdn"])])
        self.follow_proposal(nostro, "unknown_to_us")
        self.assertEqual(self.house.balance(wallet), 3_000)

    def test_no_rule_funds_from_an_account_that_has_no_balance(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        self.house.agree("reconciliation_rule/" + nostro["id"], fund_max="50000")
        self.evidence(nostro, None, [(9_000, "For " + wallet["msisdn"])])
        self.assertEqual((self.house.balance(wallet), self.breaks_of(nostro)), (0, [("unknown_to_us", "9000")]))

    def test_people_give_an_advised_credit_to_its_owner_when_a_later_balance_has_it(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        self.evidence(nostro, 0, [], -6)
        self.evidence(nostro, None, [(9_000, "For " + wallet["msisdn"])], -4)
        self.evidence(nostro, 9_000, [], -2)
        self.follow_proposal(nostro, "unknown_to_us")
        self.assertEqual((self.house.balance(wallet), self.breaks_of(nostro)), (9_000, []))

    def test_an_old_credit_funds_no_wallet_that_has_it_from_a_later_slip(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        self.evidence(nostro, 0, [(9_000, "For " + wallet["msisdn"])], -6)
        self.house.fund(wallet, 9_000, "LATE-SLIP")
        self.awa.post("reconciliations", account=nostro["id"]).ok()
        self.follow_proposal(nostro, "unknown_to_us")
        self.assertEqual(self.house.balance(wallet), 9_000)

    def test_a_funding_by_hand_is_compared_before_a_break_of_its_amount_is_booked(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        self.evidence(nostro, 0, [(9_000, "For " + wallet["msisdn"])])
        self.house.fund(wallet, 9_000, "SLIP")
        self.refused(self.book(nostro, "unknown_to_us"), 409, "settlectl statement reconcile")
        self.awa.post("reconciliations", account=nostro["id"]).ok()
        self.follow_proposal(nostro, "unknown_to_us")
        self.assertEqual(self.house.balance(wallet), 9_000)

    def test_money_that_was_taken_back_out_of_suspense_is_given_to_no_owner(self):
        nostro, wallet = self.house.nostro(), self.house.wallet()
        file = self.evidence(nostro, 0, [(9_000, "Misread")])
        closed = self.follow_proposal(nostro, "unknown_to_us")
        self.awa.post(f"bank-statements/{file['id']}/retract", reason="misread").ok()
        self.kofi.approve("statement_retraction/" + file["id"]).ok()
        self.awa.post("reconciliations", account=nostro["id"]).ok()
        self.follow_proposal(nostro, "not_at_bank")
        self.refused(self.awa.post(f"breaks/{closed}/close", reason="hers", book_to=wallet["id"]), 409, "already_resolved")

    def test_an_upload_makes_no_entry_due_and_no_gap_to_book(self):
        nostro = self.house.nostro()
        self.evidence(nostro, 0, [], -2)
        self.house.fund(nostro, 9_000, "ON-ITS-WAY")
        self.house.upload(nostro, 0, [], day=TODAY + datetime.timedelta(20))
        self.assertEqual(self.breaks_of(nostro), [])
        advice = self.house.upload(nostro, None, [(500, "Invented")], day=TODAY - datetime.timedelta(1))
        self.evidence(nostro, 0, [])
        self.refused(self.book(nostro, "unexplained"), 409, advice["id"])


if __name__ == "__main__":
    unittest.main()
