"""Sheets of banks and employers, from the upload to the books."""
import unittest

from house import TODAY, Case, eventually


class Sheets(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.start()

    def upload(self, text, query=""):
        return self.awa.call("POST", "bank-statements" + query, text)

    def test_a_bank_keeps_a_mapping_for_each_layout_and_none_says_which_way_a_file_goes(self):
        nostro = self.house.nostro()
        own = "?account=" + nostro["id"]
        for titles, amount, answers in (("Quand;Combien", -5, "&date_column=A&amount_column=B"), ("Date;Montant", 7, "&all_rows=in")):
            file = self.upload(f"{titles}\n{TODAY};{amount}\n", own + answers).ok()
            self.house.agree("statement_mapping/" + nostro["bank"], **file["mapping"])
        self.assertEqual(self.upload(f"Quand;Combien\n{TODAY};-9\n", own).ok()["statements"][0]["debits"], "9")
        payouts = f"Date;Montant\n{TODAY};11\n"
        self.refused(self.upload(payouts, own), 422, "With all_rows out, money in adds up to 0 and money out to 11.")
        self.assertEqual(self.upload(payouts, own + "&all_rows=out").ok()["statements"][0]["debits"], "11")

    def test_a_mapping_without_titles_turns_no_payout_into_a_credit(self):
        nostro = self.house.nostro()
        self.house.agree("statement_mapping/" + nostro["bank"], debits="negative")
        payouts, own = f"Date;Libellé;Montant\n{TODAY};Retrait;50000\n", "?account=" + nostro["id"]
        for answer in ("", "&debits=negative", "&debits=positive"):
            self.refused(self.upload(payouts, own + answer), 422, "all_rows")
        self.assertEqual(self.upload(payouts, own + "&all_rows=out").ok()["statements"][0]["debits"], "50000")

    def test_a_faulty_section_does_not_void_the_others(self):
        faulty, sound = self.house.nostro(), self.house.nostro()
        file = self.upload(f"Compte;Date;Credit;Debit;Solde\n{faulty['external_id']};{TODAY};87.5;;87.5\n{sound['external_id']};{TODAY};400;;400\n").ok()
        self.assertEqual((file["standing"], file["errors"], file["warnings"]), ("unconfirmed", 1, 0))
        self.assertEqual(self.awa.get(f"accounts/{sound['id']}/proof")["bank_balance"], "400")
        self.awa.call("GET", f"accounts/{faulty['id']}/proof").ok(404)

    def test_a_row_that_names_its_bank_by_a_sort_code_is_paid_there(self):
        self.house.add_file_bank(1_000_000)
        self.house.agree("bank_directory/SN", banks=[{"code": "SN040", "bic": "DAKRSNDA", "name": "Banque Exemple"}])
        rows = "Name;Sort Code;Account Number;Amount\nAwa Sy;SN040;1011000000001;500\nAli Sy;SN999;1011000000002;600\n"
        job = self.awa.call("POST", "bulk?account=" + self.house.wallet(9_000)["id"], rows, Content_Type="text/csv").ok()
        self.kofi.post(f"bulk/{job['id']}/approve", digest=job["digest"]).ok()
        eventually(lambda: self.awa.get("bulk/" + job["id"])["state"] == "DONE")
        paid, wrong = sorted(self.awa.get(f"bulk/{job['id']}/rows")["data"], key=lambda row: row["row"])
        self.assertEqual((paid["status"], paid["operator"]), ("COMPLETED", "DAKRSNDA"))
        self.assertIn("the directory of SN has no bank", str(wrong["errors"]))


unittest.main()
