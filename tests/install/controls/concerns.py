"""The list of concerns in production, and those who read it."""
import unittest

from house import Case, eventually


class Concerns(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.start().add_file_bank(1_000_000)

    def listed(self, kind, **headers):
        return [one for one in self.kofi.get("concerns", **headers)["data"] if one["kind"] == kind]

    def test_a_large_break_pages_until_it_is_booked_and_then_its_money_is_a_notice(self):
        nostro = self.house.nostro()
        self.house.accept(self.house.upload(nostro, 0, [(4_000_000, "From nobody")]))
        self.assertEqual([(one["severity"], one["sums"]) for one in self.listed("grave_break")], [("page", [{"amount": "4000000", "currency": "XOF"}])])
        for command in ("status", "doctor"):
            self.assertIn("A large or old break", self.kofi.ctl(command, code=1))
        self.assertIn("concern:grave_break", str(self.kofi.get("health/detailed")["items"]))
        self.kofi.get("health/ready")
        closed = self.house.open_breaks()[0]["id"]
        self.awa.post(f"breaks/{closed}/close", reason="unknown").ok()
        self.assertEqual(self.listed("signatures")[0]["count"], 1)
        self.kofi.approve("break_closing/" + closed).ok()
        self.assertRegex(self.kofi.ctl("status"), r"NOTHING IS URGENT.*Money is in suspense \(4 000 000 XOF")

    def book_line(self, amount, book_to, nostro=None, opening=0):
        self.house.accept(self.house.upload(nostro or self.house.nostro(), opening, [(amount, "No name")]))
        closed = self.house.open_breaks()[0]["id"]
        self.awa.post(f"breaks/{closed}/close", reason="asked the bank", book_to=book_to).ok(202)
        self.kofi.approve("break_closing/" + closed).ok()

    def test_no_credit_in_suspense_hides_a_loss_there(self):
        nostro = self.house.nostro()
        self.house.fund(nostro, 50_000_000, "OPENING")
        self.book_line(50_000_000, "suspense")
        self.book_line(-50_000_000, "suspense", nostro, 50_000_000)
        self.assertEqual(self.listed("suspense")[0]["sums"][0]["amount"], "50000000")

    def test_money_that_is_funded_by_hand_is_missed_until_a_bank_account_has_it(self):
        def missed():
            return [one["sums"][0]["amount"] for one in self.listed("funded_by_hand")]

        capital, wallet = self.house.nostro(), self.house.wallet()
        self.house.fund(capital, 9_000_000, "CAPITAL")
        self.book_line(900_000, "clearing")
        self.house.fund(wallet, 70_000, "SLIP-1")
        self.house.fund(wallet, 5_000, "SLIP-2")
        self.assertEqual(missed(), ["75000"])
        self.house.fund(capital, 5_000, "SLIP-2")
        self.assertEqual(missed(), ["70000"])
        self.book_line(70_000, "clearing")
        self.assertEqual(missed(), [])

    def test_only_an_accepted_statement_is_news_of_an_account(self):
        nostro = self.house.nostro()
        self.house.fund(nostro, 500, "FIRST")
        file = self.house.upload(nostro, 500, [])
        self.assertRegex(str([one["cause"] for one in self.listed("no_statement", Accept_Language="fr") if one["subject"] == nostro["id"]]), "jamais")
        self.house.accept(file)
        self.assertNotIn(nostro["id"], str(self.listed("no_statement")))

    def test_a_backup_is_missed_until_one_is_made(self):
        self.assertEqual(len(self.listed("no_backup")), 1)
        self.kofi.ctl("server", "backup", "books.dump")
        self.assertEqual(self.listed("no_backup"), [])

    def test_one_copy_that_the_operator_has_accepted_raises_no_alert(self):
        self.assertEqual(self.listed("one_copy"), [])

    def test_a_dead_letter_is_listed_for_the_house_alone(self):
        shop = self.house.merchant("bakery", 700)
        self.house.bank_refuses_next()
        shop.payout(shop.wallet, 700).ok()
        self.assertEqual(eventually(lambda: self.listed("dead_letters"))[0]["sums"][0]["amount"], "700")
        self.assertEqual(shop.call("GET", "concerns").status, 403)


if __name__ == "__main__":
    unittest.main()
