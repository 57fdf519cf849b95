"""A compliance officer's day."""
import json
import subprocess
import unittest
from pathlib import Path

from house import Case, eventually


class Compliance(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        Path("blocked.txt").write_text("")
        cls.restart()
        cls.at_first = str(cls.kofi.get("concerns"))
        cls.officer = cls.house.enrol("officer", "compliance", person=True)
        cls.shop = cls.house.merchant("shop", 1_000_000)

    @classmethod
    def restart(cls):
        cls.house.start(compliance_blocked_list=Path("blocked.txt").resolve())

    def load(self, name, *rows, by=None):
        return (by or self.officer).call("POST", "screening-lists/" + name, "name,birth date\n" + "".join(row + "\n" for row in rows))

    def held(self, name):
        return self.officer.post("screenings", name=name).ok()["held"]

    def pay(self, wallet, amount=100):
        return self.shop.transfer(self.shop.wallet, wallet, amount)

    def test_no_list_and_an_old_list_are_concerns(self):
        self.assertIn("No sanctions list", self.at_first)
        self.officer.call("POST", "screening-lists/old", '<CONSOLIDATED_LIST dateGenerated="2020-01-02"><ENTITIES><ENTITY>'
                          "<FIRST_NAME>Korvatz Lines</FIRST_NAME></ENTITY></ENTITIES></CONSOLIDATED_LIST>").ok(200)
        eventually(lambda: "is that of 2020-01-02" in str(self.kofi.get("concerns")))

    def test_additions_hold_at_once_and_removals_after_two_people(self):
        self.load("a", "Uthman Talmoudi,").ok(200)
        self.refused(self.load("a"), 422, "empty")
        self.assertIn("A person must load it", str(self.load("a", "Muhammad Bargouzi,", by=self.house.enrol("cron")).ok(200)))
        self.assertEqual(self.load("a", "Muhammad Bargouzi,").ok(202)["proposed"]["removed"]["first"], ["Uthman Talmoudi"])
        self.restart()
        self.assertEqual([self.held("Ousmane Talmoudi"), self.held("Mamadou Bargouzi")], [True, True])
        self.assertIn("Removed (1): Uthman Talmoudi", str(self.kofi.get("records/screening_list/a")["proposal"]))
        self.kofi.approve("screening_list/a").ok()
        self.assertEqual([self.held("Ousmane Talmoudi"), self.held("Mamadou Bargouzi")], [False, True])

    def test_additions_that_hold_many_wallets_wait_and_then_all_wallets_are_screened(self):
        wallet = self.house.wallet(name="Fanta Zerbougui")
        Path("many.csv").write_text("Nom\nFanta Zerbougui\n")
        self.assertIn("more than 1 %", self.officer.ctl("compliance", "load", "many", "many.csv", code=2))
        self.pay(wallet).ok(201)
        self.kofi.approve("screening_list/many").ok()
        self.assertIn(wallet["id"], self.officer.ctl("compliance", "hits"))
        self.refused(self.awa.post(f"accounts/{wallet['id']}/fund", amount="1", currency="XOF", reference="x"), 422, "blocked_party")

    def test_a_namesake_is_cleared_for_one_party_until_the_entry_changes(self):
        self.load("b", "Issa Ouangrawa,1960").ok(200)
        namesake, other = (self.house.wallet(name="Issa Ouangrawa") for _ in range(2))
        payment = self.pay(namesake).ok(202)
        for seen in (payment, self.shop.get("transfers"), self.shop.get(f"transfers/{payment['id']}/timeline")):
            self.assertNotRegex(json.dumps(seen), "Ouangrawa|screening|score")
        found = self.officer.post("screenings", settlement=payment["id"]).ok()
        self.assertIn(namesake["msisdn"], found["payee"])
        hit = found["hits"][0]["id"]
        said = self.officer.ctl("compliance", "clear", hit, "--of", payment["id"], "--reason", "born in 1994")
        self.assertIn("settlectl work approve namesake:" + hit, said)
        self.pay(namesake).ok(202)
        self.kofi.approve("namesake/" + hit).ok()
        self.assertEqual([self.pay(namesake).status, self.pay(other).status], [201, 202])
        self.load("b", "Issa Ouangrawa,1994").ok()
        self.pay(namesake).ok(202)

    def test_a_merchant_cannot_tell_a_confirmed_hit_from_a_fraud_rule(self):
        self.load("f", "Boris Zlatoustov,").ok(200)
        payment = self.pay(self.house.wallet(name="Boris Zlatoustov")).ok(202)["id"]
        action = self.awa.post(f"settlements/{payment}/decide", verdict="reject", reason="he is listed").ok()
        self.kofi.post(f"actions/{action['id']}/approve", digest=action["digest"]).ok()
        self.assertIn("he is listed", str(self.kofi.get("transfers/" + payment)))
        for seen in (self.shop.get("transfers/" + payment), self.shop.get(f"transfers/{payment}/timeline")):
            self.assertIn("risk_refused", str(seen))
            self.assertNotRegex(str(seen), "blocked|listed|Zlatoustov")

    def test_a_name_that_is_added_to_the_blocked_list_holds_without_a_restart(self):
        Path("blocked.txt").write_text("Viktor Blokhine; sanctions; a list\n")
        eventually(lambda: self.held("Victor Blokhin"))
        Path("blocked.txt").write_text("half a li")
        eventually(lambda: "line 1" in str(self.kofi.get("concerns")))
        self.assertTrue(self.held("Viktor Blokhine"))
        Path("blocked.txt").write_text("")

    def test_ceilings_and_freezes_count_over_all_wallets_and_survive_a_restart(self):
        self.house.agree("wallet_limits/XOF-3", day_max="500")
        one, two = (self.house.wallet(900, owner="shop") for _ in range(2))
        customer = self.officer.post("customers", reference="K-1", name="Awa Diop", tier=3, wallets=[one["id"], two["id"]]).ok(202)["id"]
        self.kofi.approve("customer_terms/" + customer).ok()
        self.shop.transfer(one, self.shop.wallet, 300).ok(201)
        freeze = self.officer.post("freezes", customer=customer, direction="both", reason="order 14").ok(201)["id"]
        self.officer.ctl("compliance", "lift", freeze, "--reason", "withdrawn")
        self.restart()
        for answer in (self.pay(two), self.shop.transfer(two, self.shop.wallet, 1)):
            self.refused(answer, 409, "account_unavailable")
            self.assertNotRegex(str(answer), "froz|freez|order 14")
        self.kofi.approve("freeze/" + freeze).ok()
        self.refused(self.shop.transfer(two, self.shop.wallet, 201), 422, "in a day")
        self.shop.transfer(two, self.shop.wallet, 200).ok(201)
        self.assertIn("sent today 500 / 500", self.officer.ctl("customer", "show", customer))

    def test_the_check_of_a_payroll_adds_up_the_wallets_of_one_customer(self):
        self.house.agree("wallet_limits/XOF-4", balance_max="1000")
        one, two = (self.house.wallet(100, owner="shop") for _ in range(2))
        customer = self.officer.post("customers", reference="K-40", name="Awa Sy", tier=4, wallets=[one["id"], two["id"]]).ok(202)["id"]
        self.kofi.approve("customer_terms/" + customer).ok()
        for second, wrong in ((400, 0), (401, 1)):
            file = f"msisdn,amount\n{one['msisdn']},400\n{two['msisdn']},{second}\n"
            self.assertEqual(self.shop.call("POST", "bulk?draft=true&account=" + self.shop.wallet["id"], file).ok()["wrong"], wrong)

    def test_an_anonymous_customer_leaves_no_name_and_frees_its_number(self):
        wallet = self.house.wallet(name="Binta Oubliee")
        customer = self.officer.post("customers", reference="K-2", name="Binta Oubliee", wallets=[wallet["id"]]).ok(201)["id"]
        self.officer.call("PATCH", "customers/" + customer, {"name": "Bintou Oubliee"}).ok()
        self.awa.call("PATCH", "accounts/" + wallet["id"], {"status": "closed"}).ok()
        self.assertIn("must be kept until", self.officer.ctl("customer", "set", customer, "--anonymous", code=None))
        subprocess.run(["psql", self.house.endpoint["database_url"], "-qc", "update customers set changed_at = now() - interval '11 years'"], check=True)
        self.restart()
        self.officer.ctl("customer", "set", customer, "--anonymous")
        self.kofi.approve("customer_terms/" + customer).ok()
        self.assertNotRegex(subprocess.check_output(["pg_dump", self.house.endpoint["database_url"]], text=True), "Oubliee|" + wallet["msisdn"][1:])
        self.house.account(0, kind="wallet", msisdn=wallet["msisdn"])
        self.restart()
        self.assertEqual(self.kofi.get("accounts/" + wallet["id"])["status"], "closed")
        self.kofi.ctl("verify")

    def test_a_list_may_be_larger_than_other_requests(self):
        rows = "".join(f"Qorvath {n + 10},{'x' * 400}\n" for n in range(3000))
        self.officer.call("POST", "screening-lists/large", "name,reason\n" + rows).ok(200)
        self.assertTrue(self.held("Qorvath 3009"))

    def test_a_sheet_holds_each_form_of_what_it_lists(self):
        rows = ["Surname,Other names", "Zorbatov,Igor", "Karl Vexler alias Ivan Dragov dit Tom Quix,", "SN0100152000048500003035,", "00221770009199,"]
        self.officer.call("POST", "screening-lists/forms", "\n".join(rows)).ok(200)
        for name in ("Igor Zorbatov", "Ivan Dragov", "SN08SN0100152000048500003035", "+221770009199"):
            self.assertTrue(self.held(name), name)

    def test_a_birth_date_ends_no_hit_while_the_rest_of_its_change_waits(self):
        self.load("c", "Oleg Brashnikov,1960").ok(200)
        wallets = [self.house.wallet(name="Oleg Brashnikow")["id"]]
        customer = self.officer.post("customers", reference="K-3", name="Oleg Brashnikow", wallets=wallets).ok(201)["id"]
        self.refused(self.officer.call("PATCH", "customers/" + customer, {"birth_date": "1990-01-01", "remove_wallets": wallets}), 422, "remove a sanctions match")

    def test_no_correction_gets_ahead_of_a_list_that_waits(self):
        wallet = self.house.wallet()
        path = "customers/" + self.officer.post("customers", reference="K-5", name='Pavel "Drozdenkow"', wallets=[wallet["id"]]).ok(201)["id"]
        self.load("e", "Pavel Drozdenkov,1960").ok(202)
        self.refused(self.officer.call("PATCH", path, {"birth_date": "1990-01-01"}), 422, "remove a sanctions match")
        self.officer.call("PATCH", path, {"name": "Paul Diop"}).ok(200)
        self.kofi.approve("screening_list/e").ok()
        self.restart()
        self.assertEqual(self.officer.get(path)["former_names"], ['Pavel "Drozdenkow"'])
        self.pay(wallet).ok(202)

    def test_the_lines_of_an_entry_count_together_against_a_frozen_sum(self):
        wallets = [self.house.wallet(1000)["id"] for _ in range(2)]
        customer = self.officer.post("customers", reference="K-4", name="Coumba Sy", wallets=wallets).ok(201)["id"]
        self.officer.post("freezes", customer=customer, amount="1000", currency="XOF", reason="order 15").ok(201)
        lines = [*({"account": one, "debit": "1000"} for one in wallets), {"account": "income", "credit": "2000"}]
        self.refused(self.awa.post("journal-entries", currency="XOF", lines=lines, reason="a fee"), 409, "account_unavailable")

    def test_one_person_frees_no_frozen_sum_with_the_wallet_of_another(self):
        own, other = (self.house.wallet(1000, owner="shop") for _ in range(2))
        customer = self.officer.post("customers", reference="K-6", name="Modou Sy", wallets=[own["id"]]).ok(201)["id"]
        self.officer.post("freezes", customer=customer, amount="1000", currency="XOF", reason="order 17").ok(201)
        self.officer.call("PATCH", "customers/" + customer, {"add_wallets": [other["id"]]}).ok(202)
        self.refused(self.shop.transfer(own, self.shop.wallet, 1), 409, "account_unavailable")

    def test_a_birth_date_ends_no_hit_of_a_customer_without_wallets(self):
        self.load("g", "Anton Grebnevsky,1960").ok(200)
        customer = self.officer.post("customers", reference="K-7", name="Anton Grebnewsky").ok(201)["id"]
        self.refused(self.officer.call("PATCH", "customers/" + customer, {"birth_date": "1990-01-01"}), 422, "remove a sanctions match")

    def test_the_same_list_again_leaves_a_proposal_waiting(self):
        self.load("d", "Zoran Kvetnik,", "Yuri Plazmov,").ok(200)
        self.load("d", "Zoran Kvetnik,").ok(202)
        self.load("d", "Zoran Kvetnik,", "Yuri Plazmov,").ok(202)

    def test_screen_prints_one_object_for_each_line(self):
        Path("list.csv").write_text("name\nUthman Talmoudi\n")
        Path("names.txt").write_text("Ousmane Talmoudi\r\n\r\nAwa Diop")
        said = self.officer.ctl("screen", "names.txt", "--list", "list.csv", "--json")
        self.assertEqual([one["held"] for one in json.loads("[" + said.replace("} {", "},{") + "]")], [True, False, False])

    def test_a_payroll_is_screened_by_its_names_and_the_reviewer_reads_its_birth_date(self):
        self.load("payroll", "Anatole Vorbitski,1960", "Bonuz,").ok(200)
        near, other = self.house.wallet(), self.house.wallet()
        rows = f"Name;Phone;Amount;Purpose;Date of birth\nAnatole Vorbitsky;{near['msisdn']};5;Mars;17/05/1994\nAwa Sy;{other['msisdn']};5;Bonus;\n"
        job = self.awa.call("POST", "bulk?account=" + self.shop.wallet["id"], rows, Content_Type="text/csv").ok()
        self.kofi.post(f"bulk/{job['id']}/approve", digest=job["digest"]).ok()
        eventually(lambda: self.house.balance(other) == 5)
        payment = min(self.awa.get(f"bulk/{job['id']}/rows")["data"], key=lambda row: row["row"])["transfer_id"]
        (hit,) = self.officer.post("screenings", settlement=payment).ok()["hits"]
        self.assertEqual((hit["holds"], hit["stated_birth_date"], self.house.balance(near)), (True, "1994-05-17", 0))

    def test_screen_stops_another_spelling_of_a_listed_name(self):
        Path("list.csv").write_text("name\nUthman Talmoudi\n")
        Path("names.txt").write_text("Ousmane Talmoudi\nUthman Talmoudi\nAwa Diop\n")
        said = self.officer.ctl("screen", "names.txt", "--list", "list.csv", "--json")
        self.assertEqual([one["held"] for one in json.loads("[" + said.replace("} {", "},{") + "]")], [True, True, False])


unittest.main()
