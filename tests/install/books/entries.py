"""Journal entries, suspense, the chart and closings."""
import unittest

from books import YESTERDAY, BooksCase
from house import TODAY, eventually


class Entries(BooksCase):
    def in_suspense(self, amount):
        self.account = self.bank_account()
        self.file = self.bank_shows(self.account, (amount, "From somebody"))
        (found,) = self.breaks_of(self.account)
        self.close(found, book_to="suspense")
        return found["id"]

    def test_an_entry_is_booked_by_its_second_person_and_reversed_once(self):
        wallet = self.house.wallet()
        self.assertEqual(self.entry("cost", wallet, 700, path="journal-entries/preview").ok()["lines"][1]["balance_after"], "700")
        entry = self.entry("cost", wallet, 700).ok()
        self.assertEqual((self.awa.approve("journal_entry/" + entry["id"]).status, self.house.balance(wallet)), (403, 0))
        self.approve(entry).ok()
        self.assertEqual(self.house.balance(wallet), 700)
        self.approve(self.awa.post(f"journal-entries/{entry['id']}/reverse", reason="wrong wallet")).ok()
        self.refused(self.awa.post(f"journal-entries/{entry['id']}/reverse", reason="again"), 409, "already_resolved")
        self.assertEqual(self.house.balance(wallet), 0)

    def test_the_same_key_makes_one_entry_of_many_lines(self):
        words = ["books", "add", "XOF", "--debit", "cost=100", "--debit", "tax=18", "--credit", "equity=118", "--reason", "stamps", "--key", "stamps-1"]
        (name,) = {self.awa.ctl(*words).split()[0] for _ in range(2)}
        self.kofi.approve("journal_entry/" + name).ok()
        self.assertIn(name + " posted", self.awa.ctl(*words))

    def test_wrong_lines_are_refused_by_name(self):
        cedis = self.awa.post("accounts", kind="vostro", bank="ACCRGHAC", currency="GHS").ok()
        self.refused(self.entry("", "", 0, lines=[{"account": "cost", "debit": "5"}, {"account": "tax", "credit": "4"}]), 422, "unbalanced")
        self.refused(self.entry("cost", cedis, 5), 422, "currency_mismatch")
        self.refused(self.entry(self.house.wallet(4), "income", 5), 422, "insufficient_funds")
        self.refused(self.entry("clearing", self.house.wallet(), 5), 422, "fund")
        self.refused(self.entry(self.bank_account(), self.bank_account(5), 5), 422, "own-transfers")
        self.refused(self.entry(self.bank_account(), "own_transit", 5), 422, "write-off")
        self.refused(self.entry("fee", "equity", 5), 422, "Only payments")

    def test_a_reversal_is_no_way_to_fund_a_customer(self):
        entry = self.entry(self.house.wallet(30), self.bank_account(30), 30)
        self.approve(entry).ok()
        self.refused(self.awa.post(f"journal-entries/{entry['id']}/reverse", reason="came back"), 422, "from outside")

    def test_a_credit_like_an_unpaid_payment_is_refused(self):
        wallet = self.house.wallet(5_000)
        held = self.awa.transfer(wallet, self.house.wallet(), 4_000).ok()["id"]
        self.refused(self.entry("cost", wallet, 4_000), 422, held)
        self.awa.post(f"settlements/{held}/cancel", reason="not wanted").ok()
        self.refused(self.entry("cost", wallet, 4_000), 422, held)

    def test_the_second_person_reads_the_banks_line_and_what_the_customer_has_got(self):
        item, wallet = self.in_suspense(5_300), self.house.wallet(5_300)
        first, second = (self.entry("suspense", wallet, 5_300, item=item).ok() for _ in range(2))
        words = " ".join(self.kofi.get("records/journal_entry/" + second["id"])["proposal"]["words"])
        for part in ("From somebody", "got a deposit of 5 300", first["id"]):
            self.assertIn(part, words)

    def test_a_credit_that_the_bank_has_reversed_goes_to_no_customer(self):
        item = self.in_suspense(7_000)
        self.bank_shows(self.account, (-7_000, "Error"), reversal=True)
        self.refused(self.entry("suspense", self.house.wallet(), 7_000, item=item), 409, "taken this credit back")
        self.approve(self.entry("suspense", "cost", 7_000, item=item)).ok()

    def test_a_cleared_credit_is_not_given_again_after_its_file_was_replaced(self):
        item, wallet = self.in_suspense(6_000), self.house.wallet()
        self.approve(self.entry("suspense", wallet, 6_000, item=item)).ok()
        self.awa.post(f"bank-statements/{self.file['id']}/retract", reason="misread").ok()
        self.kofi.approve("statement_retraction/" + self.file["id"]).ok()
        self.account.stated = 0
        self.bank_shows(self.account, (6_000, "From somebody"))
        (found,) = (one for one in self.breaks_of(self.account) if one["kind"] == "unknown_to_us")
        self.refused(self.awa.post(f"breaks/{found['id']}/close", reason="hers", book_to=wallet["id"]), 409, "has it already")

    def test_a_line_is_not_booked_by_its_break_just_after_an_entry(self):
        account = self.bank_account(9_000)
        self.bank_shows(account, (-300, "PIECE-30017"))
        (found,) = self.breaks_of(account)
        digest = self.awa.post(f"breaks/{found['id']}/close", reason="charge", book_to="cost").ok()["proposal"]["digest"]
        self.approve(self.entry("cost", account, 300, reference="PIECE-30017")).ok()
        self.assertEqual(self.kofi.post(f"records/break_closing/{found['id']}/approve", digest=digest).status, 409)
        self.assertEqual(self.house.balance(account), 8_700)

    def test_floors_and_ceilings_hold_at_the_approval(self):
        wallet = self.house.wallet(500)
        debit, credit = self.entry(wallet, "income", 500), self.entry("cost", wallet, 5_000)
        self.awa.transfer(wallet, self.house.wallet(), 1).ok()
        self.addCleanup(self.house.agree, f"wallet_limits/XOF-{wallet['tier']}", balance_max="1000000")
        self.house.agree(f"wallet_limits/XOF-{wallet['tier']}", balance_max="2000")
        self.assertEqual((self.approve(debit).status, self.approve(credit).status, self.house.balance(wallet)), (422, 422, 499))

    def test_an_item_leaves_suspense_once(self):
        item, wallets = self.in_suspense(1_234), [self.house.wallet(), self.house.wallet()]
        self.assertIn(item + " 0 1 234 XOF", self.awa.ctl("books", "suspense"))
        self.refused(self.entry("suspense", wallets[0], 1_234), 422, '"/item"')
        first, second = (self.entry("suspense", one, 1_234, item=item) for one in wallets)
        self.approve(first).ok()
        self.refused(self.approve(second), 409, "already_resolved")
        self.assertEqual([self.house.balance(one) for one in wallets], [1_234, 0])
        self.assertNotIn(item, self.awa.ctl("books", "suspense"))

    def test_money_of_a_payment_is_given_back_once(self):
        self.house.add_file_bank(10_000)
        wallet = self.house.wallet(900)
        payment = self.awa.get("payouts/" + self.awa.payout(wallet, 900).ok()["id"])["slices"][0]["id"]
        eventually(lambda: self.house.balance(wallet) == 0)
        self.refused(self.entry("cost", wallet, 900), 422, payment)
        first, second = (self.entry("cost", wallet, 900, payment=payment) for _ in range(2))
        self.approve(first).ok()
        self.assertEqual(self.approve(second).status, 409)
        self.assertEqual(self.awa.post(f"settlements/{payment}/compensate", reason="again").status, 409)
        self.assertIn("The institution has refunded 900", self.awa.ctl("settlement", "timeline", payment))
        recall = self.awa.post(f"settlements/{payment}/recall", verdict="CUST", reason="advanced").ok()
        self.kofi.post(f"actions/{recall['id']}/approve", digest=recall["digest"]).ok()
        eventually(lambda: self.house.balance(self.house.treasury) == 10_000)
        self.assertEqual(self.house.balance(wallet), 900)

    def test_a_closing_fixes_the_figures_that_were_shown_and_stops_no_payment(self):
        early, late = (self.entry("cost", "equity", amount, date=str(YESTERDAY)) for amount in (11, 12))
        self.refused(self.awa.post(f"closings/{TODAY}", reason="too early"), 409, "illegal_transition")
        self.awa.post(f"closings/{YESTERDAY}", reason="day end").ok()
        self.approve(early).ok()
        self.refused(self.kofi.approve(f"closing/{YESTERDAY}"), 409, "digest_mismatch")
        self.awa.ctl("books", "close", str(YESTERDAY), "--reason", "day end")
        self.kofi.approve(f"closing/{YESTERDAY}").ok()
        self.assertIn("entries", [one["kind"] for one in self.awa.get(f"closings/{YESTERDAY}")["open"]])
        self.refused(self.approve(late), 409, "period_closed")
        self.awa.transfer(self.house.wallet(5), self.house.wallet(), 5).ok()
        balance = self.awa.get(f"trial-balance?period={YESTERDAY}")
        self.assertEqual((balance["closed"], balance["totals"][0]["debits"]), (True, "11"))

    def test_a_chart_with_a_gap_gives_no_file_and_text_stays_text(self):
        self.approve(self.entry("cost", "tax", 3, reason="=1+1")).ok()
        self.house.agree("chart/default", accounts={"cost": "6318"})
        self.refused(self.awa.call("GET", "journal"), 409, "tax")
        self.house.agree("chart/default", accounts={one["kind"]: "47" for one in self.awa.get("trial-balance")["accounts"]})
        self.assertIn(b"'=1+1", self.awa.download("journal"))
        self.assertEqual(self.awa.download("journal?format=xlsx")[:2], b"PK")


unittest.main()
