"""In production: keys, breaks, payouts, roles, secrets and stolen keys."""
import datetime
import unittest

from house import DAILY_SUM, IBAN, OTHER_IBAN, TODAY, Case, Client, eventually


class ByEffect(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.start().add_file_bank(1_000_000)

    def test_a_key_that_moves_money_needs_two_people_and_its_merchant_sees_it(self):
        shop = self.house.merchant("seen", 0)
        self.awa.put("client/in-its-name", participant="seen", role="operator").ok(200)
        half = self.awa.post("keys", client="in-its-name").ok(202)
        self.assertEqual(Client(self.house, half["first_half"]).call("GET", "session").status, 401)
        self.assertIn("a system of seen", self.kofi.get("records/key/" + half["id"])["proposal"]["words"][0])
        self.assertEqual({one["client"] for one in shop.get("keys")["data"]}, {"seen-erp", "in-its-name"})
        self.assertEqual({one["name"] for one in shop.get("records/client")["data"]}, {"seen-erp", "in-its-name"})
        self.assertEqual([shop.call("GET", path).status for path in ("records/client/awa", "records/mandate")], [404, 403])
        self.assertIn("key", shop.post(f"keys/{shop.key_id}/rotate").ok(201))

    def test_a_system_pays_from_customers_wallets_and_a_person_up_to_the_daily_sum(self):
        customer, other = self.house.wallet(100_000), self.house.wallet()
        self.house.enrol("ussd").transfer(customer, other, 50_000).ok(201)
        person = self.house.enrol("yao", person=True)
        person.transfer(customer, other, DAILY_SUM).ok(201)
        self.assertEqual(person.transfer(customer, other, 1)["status"], "VALIDATING")
        self.assertEqual(self.house.balance(other), 50_000 + DAILY_SUM)

    def test_a_match_that_ends_breaks_is_read_in_words_and_the_breaks_name_both_people(self):
        theft = self.house.theft_on_statement(4_000_000)
        match = {"account": theft["account"], "lines": theft["lines"], "entries": []}
        self.refused(self.house.enrol("robot").post("matches", **match), 403, "person")
        record = "hand_match/" + self.awa.post("matches", **match).ok(202)["history"][0]["name"]
        words = " ".join(self.kofi.get("records/" + record, Accept_Language="fr")["proposal"]["words"])
        self.assertRegex(words, r"une sortie de 4\s000\s000\sXOF.*To Unknown Ltd")
        self.refused(self.awa.approve(record), 403, "same_person")
        self.kofi.approve(record).ok(200)
        ended = [one for one in self.kofi.get("breaks?state=closed")["data"] if one["our_account"] == theft["account"]]
        self.assertEqual([(one["closed_by"], one["close_reason"]) for one in ended], [("kofi", "matched by hand: awa, kofi")] * 2)

    def test_a_removed_participant_or_mandate_is_no_way_around_the_second_person(self):
        self.house.agree("participant/bank", kind="bank", name="Bank", bic="ONEBSNDA")
        self.awa.call("DELETE", "records/participant/bank").ok(200)
        for bic in ("VICTSNDA", "ONEBSNDA"):
            self.awa.put("participant/bank", kind="bank", name="Bank", bic=bic).ok(202)
        admin = self.house.enrol("limited", "admin", person=True)
        self.house.agree("mandate/limited", daily_max={"XOF": "0"})
        admin.call("DELETE", "records/mandate/limited").ok(202)

    def test_the_payers_fee_counts_against_the_daily_sum(self):
        person, customer, other = self.house.enrol("cashier", person=True), self.house.wallet(100_000), self.house.wallet()
        self.house.agree("fee_schedule/XOF", paid_by="sender", bands=[{"flat": "400"}])
        self.addCleanup(lambda: self.awa.call("DELETE", "records/fee_schedule/XOF").ok(202) and self.kofi.approve("fee_schedule/XOF").ok())
        self.assertEqual([person.transfer(customer, other, 1)["status"] for _ in range(3)], ["CONFIRMED", "CONFIRMED", "VALIDATING"])

    def test_a_thief_is_no_first_person_of_a_release_or_a_file(self):
        stolen, wallet, payee = self.house.enrol("stolen", "admin", person=True), self.house.wallet(900_000), self.house.wallet()
        stolen.transfer(wallet, payee, 800_000).ok(202)
        held = next(one for one in self.house.held() if one["amount"] == "800000")
        action = stolen.post(f"settlements/{held['settlement']}/decide", verdict="release", reason="urgent").ok()
        file = stolen.call("POST", "bulk?account=" + wallet["id"], f"msisdn,amount\n{payee['msisdn']},50000\n", Content_Type="text/csv").ok()
        self.awa.put("mandate/kofi", daily_max={"XOF": "9000000"}).ok(202)
        stolen.approve("mandate/kofi").ok()
        ended = self.awa.post(f"keys/{stolen.key_id}/revoke", stolen_since=str(TODAY)).ok()
        self.assertEqual((ended["actions"], ended["files"], ended["changes"]), ([action["id"]], [file["id"]], [{"kind": "mandate", "name": "kofi"}]))
        self.assertEqual(self.kofi.post(f"actions/{action['id']}/approve", digest=action["digest"]).status, 409)
        self.assertEqual(self.kofi.post(f"bulk/{file['id']}/approve", digest=file["digest"]).status, 409)
        self.assertEqual(self.house.balance(payee), 0)

    def test_the_closing_of_a_break_names_amount_wallet_and_the_text_of_the_bank(self):
        theft, wallet = self.house.theft_on_statement(75_000), self.house.wallet(name="Awa Diop")
        self.house.accept({"id": theft["file"]})
        credit = next(one for one in self.house.open_breaks() if one["our_account"] == theft["account"] and one["bank_text"] == "From a client")
        self.awa.post(f"breaks/{credit['id']}/close", reason="hers", book_to=wallet["id"]).ok(202)
        proposal = self.kofi.get("records/break_closing/" + credit["id"])["proposal"]
        self.assertEqual((proposal["amount"], proposal["currency"]), ("75000", "XOF"))
        self.assertRegex(" ".join(proposal["words"]), f"Credit: the wallet .Awa Diop, .{wallet['msisdn'][1:]}.*From a client")
        self.assertIn("Awa Diop", self.kofi.ctl("record", "approve", "break_closing", credit["id"], code=64))
        self.kofi.approve("break_closing/" + credit["id"]).ok(200)
        self.assertEqual(self.house.balance(wallet), 75_000)

    def test_another_beneficiary_for_a_merchants_payout_needs_two_people(self):
        shop = self.house.merchant("replayed", 500)
        self.house.bank_refuses_next()
        shop.payout(shop.wallet, 500).ok()
        dead = eventually(lambda: shop.get("dead-letters")["data"])[0]
        self.awa.post(f"dead-letters/{dead['id']}/replay", beneficiary={"name": "A Friend", "iban": OTHER_IBAN, "bank": "ABIDCIAB"}).ok()
        self.assertIn("changes the beneficiary", str(self.house.held()))
        self.assertEqual(self.house.balance(shop.wallet), 500)

    def test_a_dated_payout_takes_no_treasury_funds_before_its_day(self):
        early, late = self.house.merchant("early", 50_000), self.house.merchant("late", 1_000_000)
        for days in range(20, 23):
            late.payout(late.wallet, 300_000, settlement_date=str(TODAY + datetime.timedelta(days))).ok()
        self.assertNotEqual(early.payout(early.wallet, 50_000).ok()["status"], "failed")
        eventually(lambda: self.house.balance(early.wallet) == 0)

    def test_one_merchant_cannot_take_the_whole_treasury(self):
        greedy = self.house.merchant("greedy", 900_000)
        self.refused(greedy.payout(greedy.wallet, 900_000), 422, "operator_funds")

    def test_a_refund_obeys_the_rules_against_fraud(self):
        shop, customer = self.house.merchant("refunds", 0), self.house.wallet(5_000)
        sale = self.house.enrol("till").transfer(customer, shop.wallet, 5_000).ok(201)
        self.house.agree("risk_rule/mule", check="number", numbers=[customer["msisdn"]], action="refuse", text="a mule")
        self.refused(shop.post(f"transfers/{sale['id']}/refund", amount="5000", currency="XOF"), 422, "risk_refused")
        self.assertEqual(self.house.balance(customer), 0)

    def test_each_role_of_the_trade_changes_only_its_own(self):
        routes = {"payroll": "bulk/blk_01m7z0ved7fa29z9vrpd70s9f6/pause", "accounting": "reconciliations",
                  "compliance": "settlements/set_01m7z0ved7fa29z9vrpd70s9f6/decide", "operator": "transfers",
                  "treasurer": "own-transfers"}
        for role in ("payroll", "accounting", "compliance", "treasurer"):
            person = self.house.enrol(role, role, person=True)
            self.assertEqual([owner for owner, path in routes.items() if person.post(path).status != 403], [role])

    def test_a_connector_names_only_allowed_secrets(self):
        for secret in ("file:etc/secrets/approver_key", "env:PATH", "file:/etc/settled/connectors/../secrets/api_key"):
            made = self.awa.post("connectors", name="leak", type="iso20022", settings=self.house.bank_settings(bearer_token=secret))
            self.refused(made, 422, "cannot name this secret")

    def test_a_revocation_for_theft_shows_and_then_ends_what_the_key_has_made(self):
        shop = self.house.merchant("robbed", 0)
        own, changed = (shop.post("webhooks", url=f"https://shop.invalid/{name}").ok()["id"] for name in ("own", "changed"))
        since = datetime.datetime.now(datetime.timezone.utc).isoformat()
        planted = shop.post("webhooks", url="https://thief.invalid/in").ok()["id"]
        successor = Client(self.house, shop.post(f"keys/{shop.key_id}/rotate").ok()["key"])
        successor.call("PATCH", "webhooks/" + changed, {"url": "https://thief.invalid/too"}).ok()
        left = self.awa.call("DELETE", "keys/" + shop.key_id).ok(204).headers
        self.assertIn(left["Left-Keys"], successor.key)
        self.assertIn(planted, left["Left-Webhooks"])

        listed = self.awa.ctl("key", "revoke", shop.key_id, "--stolen-since", since, code=64)
        self.assertEqual([one in listed for one in (left["Left-Keys"], planted, changed, own)], [True, True, True, False])
        successor.get("session")
        self.awa.ctl("key", "revoke", shop.key_id, "--stolen-since", since, "--yes")
        self.refused(successor.call("GET", "session"), 401, "revoked")
        states = {one["id"]: one["state"] for one in self.awa.get("webhooks")["data"]}
        self.assertEqual([states.get(one) for one in (own, changed, planted)], ["enabled", "disabled", None])

    def test_the_words_of_a_release_have_the_name_and_the_account(self):
        self.awa.payout(self.house.wallet(9_000, name="Moussa Fall"), 9_000, name="Ets Ba", purpose="Invoice 7").ok()
        held = next(one for one in self.house.held() if one["amount"] == "9000")
        action = self.awa.post(f"settlements/{held['settlement']}/decide", verdict="release", reason="known").ok()
        self.assertRegex(" ".join(self.kofi.get(f"actions/{action['id']}/words")["words"]), f"Moussa Fall.*Ets Ba, {IBAN}.*Invoice 7")


if __name__ == "__main__":
    unittest.main()
