"""What a release covers, and a merchant's own people."""
import datetime
import unittest
from pathlib import Path

from house import OTHER_IBAN, TODAY, Case, eventually


class Approvals(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.start().add_file_bank(10_000_000)

    def team_of(self, name, daily_sum):
        """Its system, its admin and its approver. The house enrols the two people."""
        shop = self.house.merchant(name, 100_000)
        admin, approver = (self.house.enrol(f"{name}-{role}", role, name, person=True) for role in ("admin", "approver"))
        admin.put("second_person/" + name, daily_max={"XOF": str(daily_sum)}).ok(200)
        return shop, admin, approver

    def test_a_release_for_the_daily_sum_does_not_cover_a_name_that_was_listed_later(self):
        wallet = self.house.wallet(250_000)
        self.awa.payout(wallet, 250_000, name="Viktor Listed").ok()
        held = self.house.held()[0]["settlement"]
        Path("blocked.txt").write_text("Viktor Listed; sanctions; a list\n")
        self.house.start(compliance_blocked_list=Path("blocked.txt").resolve())
        # The first person quotes the hit, which is no reason that the second one reads as ours.
        self.awa.payout(self.house.wallet(7), 7, name="Viktor Listed").ok()
        self.house.release(held, reason=next(one["why"] for one in self.house.held() if one["amount"] == "7"))
        eventually(lambda: "Viktor Listed" in str([one["why"] for one in self.house.held() if one["settlement"] == held]))
        self.assertEqual(self.house.balance(wallet), 250_000)
        self.house.release(held)
        eventually(lambda: self.house.balance(wallet) == 0)

    def test_a_proposal_whose_subject_has_changed_is_refused(self):
        self.awa.put("mandate/awa", daily_max={"XOF": "2000"}).ok(202)
        read = self.kofi.get("records/mandate/awa")["proposal"]
        self.awa.put("mandate/awa", daily_max={"XOF": "2000000"}).ok(202)
        self.refused(self.kofi.post("records/mandate/awa/approve", digest=read["digest"]), 409, "digest_mismatch")

    def test_a_payment_above_the_merchants_sum_waits_for_its_own_second_person(self):
        (shop, admin, approver), payee = self.team_of("bakery", 5_000), self.house.wallet()
        shop.transfer(shop.wallet, payee, 5_000).ok(201)
        admin.transfer(shop.wallet, payee, 1).ok(202)
        shop.payout(shop.wallet, 20_000, name="Moulins du Sahel").ok()
        self.house.start()
        small, large = approver.get("approvals")["data"]
        rest = approver.get("approvals?limit=1&cursor=" + approver.get("approvals?limit=1")["next_cursor"])
        self.assertEqual((rest["data"], rest["next_cursor"]), ([large], None))
        self.assertNotIn(small["id"], str(self.house.held()))
        self.assertIn("Moulins du Sahel", approver.ctl("participant", "approval", "list"))
        stranger = self.team_of("butcher", 1)[2]
        self.assertEqual(stranger.get("approvals")["data"], [])
        for client, status in ((admin, 403), (shop, 403), (self.kofi, 403), (stranger, 409)):
            self.assertEqual(client.post(f"approvals/{small['id']}/approve", digest=small["digest"]).status, status)
        self.refused(approver.post(f"approvals/{large['id']}/approve", digest=small["digest"]), 409, "digest_mismatch")
        approver.ctl("participant", "approval", "reject", small["id"], "--reason", "not ours")
        approver.ctl("participant", "approval", "approve", large["id"], "--digest", large["digest"])
        eventually(lambda: self.house.balance(shop.wallet) == 75_000)
        self.kofi.ctl("verify")

    def test_the_waiting_orders_of_a_stolen_key_end_and_those_of_its_owner_go_on(self):
        shop, admin, approver = self.team_of("robbed", 5_000)
        dated = shop.payout(shop.wallet, 4_000, settlement_date=str(TODAY + datetime.timedelta(9))).ok()
        shop.transfer(shop.wallet, self.house.wallet(), 90_000).ok(202)
        admin.call("DELETE", "keys/" + shop.key_id).ok(204)
        self.house.key_for("robbed-erp").transfer(shop.wallet, self.house.wallet(), 6_000).ok(202)
        thiefs, owners = approver.get("approvals")["data"]
        admin.post(f"keys/{shop.key_id}/revoke", stolen_since=str(TODAY)).ok()
        self.refused(approver.post(f"approvals/{thiefs['id']}/approve", digest=thiefs["digest"]), 409, "already_resolved")
        self.assertEqual((admin.get("payouts/" + dated["id"])["outcome"], admin.get("dead-letters")["data"]), ("failed", []))
        approver.post(f"approvals/{owners['id']}/approve", digest=owners["digest"]).ok()
        eventually(lambda: self.house.balance(shop.wallet) == 94_000)
        self.kofi.ctl("verify")

    def test_what_a_stolen_key_has_queued_replayed_or_approved_is_not_paid(self):
        shop, _, approver = self.team_of("looted", 5_000)
        thief = self.house.enrol("looted-till", participant="looted")
        for count, client in enumerate((thief, shop), 1):
            self.house.bank_refuses_next()
            client.payout(shop.wallet, 100 * count).ok()
            eventually(lambda: len(shop.get("dead-letters")["data"]) == count)
        owners, thiefs = shop.get("dead-letters")["data"]
        self.set_gathering(600_000)
        self.addCleanup(self.set_gathering, 100)
        thief.post(f"dead-letters/{owners['id']}/replay", beneficiary={"name": "A Friend", "iban": OTHER_IBAN, "bank": "ABIDCIAB"}).ok()
        payouts = [thief.payout(shop.wallet, 300).ok()["id"], shop.payout(shop.wallet, 9_000).ok()["id"], owners["payout"]]
        waiting = approver.get("approvals")["data"][0]
        approver.post(f"approvals/{waiting['id']}/approve", digest=waiting["digest"]).ok()
        eventually(lambda: all(shop.get("payouts/" + one)["slices"][-1]["status"] == "queued" for one in payouts))
        for stolen in (thief, approver):
            self.awa.post(f"keys/{stolen.key_id}/revoke", stolen_since=str(TODAY)).ok()
        eventually(lambda: all(shop.get("payouts/" + one)["outcome"] == "failed" for one in payouts))
        self.refused(shop.post(f"dead-letters/{thiefs['id']}/replay"), 409, "was recalled")
        self.assertEqual(shop.get("accounts/" + shop.wallet["id"])["available"], "100000")
        self.kofi.ctl("verify")

    def test_the_dead_letter_of_a_stolen_key_is_not_replayed(self):
        shop, admin, _ = self.team_of("burgled", 5_000)
        self.house.bank_refuses_next()
        shop.payout(shop.wallet, 100).ok()
        dead = eventually(lambda: admin.get("dead-letters")["data"])[0]
        admin.post(f"keys/{shop.key_id}/revoke", stolen_since=str(TODAY)).ok()
        self.refused(self.awa.post(f"dead-letters/{dead['id']}/replay"), 409, "was recalled")
        self.kofi.ctl("verify")

    def set_gathering(self, milliseconds):
        self.awa.ctl("connector", "set", "files", f"gather_ms={milliseconds}")
        self.kofi.approve("connector/files").ok()
        self.house.start()

    def test_no_file_of_a_stolen_key_is_left_to_approve(self):
        stolen, wallet, payee = self.house.enrol("clerk", person=True), self.house.wallet(900_000), self.house.wallet()

        def upload(client, rows, **headers):
            text = "msisdn,amount\n" + f"{payee['msisdn']},5\n" * rows
            return client.call("POST", "bulk?account=" + wallet["id"], text, Content_Type="text/csv", **headers).ok()["id"]

        oldest = upload(stolen, 1)
        others = [upload(self.awa, 1) for _ in range(201)]
        being_checked = upload(stolen, 20_000, Prefer="respond-async")
        self.awa.post(f"keys/{stolen.key_id}/revoke", stolen_since=str(TODAY)).ok()
        eventually(lambda: self.kofi.get("bulk/" + being_checked)["state"] != "CHECKING")
        self.assertEqual([self.kofi.get("bulk/" + one)["status"] for one in (oldest, being_checked, others[0])], ["FAILED", "FAILED", "PENDING"])

    def test_whoever_has_made_a_key_stays_its_holder_until_the_payment_ends_with_its_client(self):
        shop = self.house.merchant("kiosk", 100_000)
        admin = self.house.enrol("kiosk-admin", "admin", "kiosk", person=True)
        admin.put("client/till@kiosk", participant="kiosk", role="operator").ok(200)
        till = self.house.key_for("till@kiosk", admin)
        admin.put("second_person/kiosk", daily_max={"XOF": "5000"}).ok(200)
        till.transfer(shop.wallet, self.house.wallet(), 90_000).ok(202)
        admin.call("DELETE", "keys/" + till.key_id).ok(204)
        waiting = admin.get("approvals")["data"][0]
        self.refused(admin.post(f"approvals/{waiting['id']}/approve", digest=waiting["digest"]), 403, "same_person")
        admin.call("DELETE", "records/client/till@kiosk").ok(200)
        self.refused(admin.post(f"approvals/{waiting['id']}/approve", digest=waiting["digest"]), 409, "already_resolved")
        self.assertEqual((admin.get("approvals")["data"], self.house.balance(shop.wallet)), ([], 100_000))

    def test_a_merchants_admin_enrols_its_people_but_cannot_become_the_second_one(self):
        shop, admin, approver = self.team_of("tailor", 5_000)
        for record, value in (("client/fatou", {"participant": "tailor"}), ("client/fatou@tailor", {"participant": "house"}),
                              ("client/awa", {"participant": "tailor"})):
            self.assertEqual(admin.put(record, role="admin", **value).status, 403)
        self.assertEqual([admin.post("keys", client=other).status for other in ("kofi", "default")], [403, 403])
        self.assertEqual(admin.put("mandate/tailor-admin", daily_max={"XOF": "1"}).status, 403)
        admin.put("client/fatou@tailor", participant="tailor", role="approver", person=True).ok(202)
        self.refused(admin.approve("client/fatou@tailor"), 403, "same_person")
        approver.approve("client/fatou@tailor").ok(200)
        self.assertEqual(self.house.key_for("fatou@tailor", admin, approver).get("session")["participant"], "tailor")
        admin.call("DELETE", "records/second_person/tailor").ok(202)
        self.assertEqual([one["kind"] for one in approver.get("proposals")["data"]], ["second_person"])
        shop.transfer(shop.wallet, self.house.wallet(), 5_001).ok(202)
        admin.call("DELETE", "keys/" + shop.key_id).ok(204)

    def test_the_queue_offers_no_closing_of_a_break_until_its_statement_is_accepted(self):
        account = self.awa.post("accounts", kind="nostro", bank="UPLDSNDA", currency="XOF").ok()
        file = self.awa.call("POST", "bank-statements?account=" + account["id"], f"Date,Debit,Credit,Description\n{TODAY},,4321,Stranger\n").ok()

        def its_break():
            return next((one for one in self.awa.get("work?kind=break")["data"] if "4321" in str(one["sums"])), None)

        waiting = eventually(its_break)
        self.assertEqual((waiting["actions"], waiting["page"]), ([], "/console/statements/" + file["id"]))
        self.house.accept(file)
        self.assertEqual(its_break()["actions"], ["close"])


if __name__ == "__main__":
    unittest.main()
