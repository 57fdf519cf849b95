"""Journal entries, suspense, the chart and closings."""
import unittest

from books import YESTERDAY, BooksCase
from house import TODAY, eventually


class Entries(BooksCase):
    def in_suspense(self, amount):
        account = self.bank_account()
        self.bank_shows(account, (amount, "From somebody"))
        (found,) = self.breaks_of(account)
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

    def test_floors_and_ceilings_hold_at_the_approval(self):
        wallet = self.house.wallet(500)
        debit, credit = self.entry(wallet, "income", 500), self.entry("cost", wallet, 5_000)
        self.awa.transfer(wallet, self.house.wallet(), 1).ok()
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
