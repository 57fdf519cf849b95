"""A client that leaves takes its rights along, also through a restore. No event has the type of these webhooks."""
import json
import unittest

from house import Case, eventually


class Leavers(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.start()

    def add_webhook(self, client):
        return "webhooks/" + client.post("webhooks", url="https://shop.invalid/events", types=["netting.changed"]).ok()["id"]

    def upload(self, client, wallet):
        rows = f"msisdn,amount\n{self.house.wallet()['msisdn']},5\n"
        return client.call("POST", "bulk?account=" + wallet["id"], rows, Content_Type="text/csv").ok()

    def requesters(self):
        return [one["requested_by"] for one in self.kofi.get("approval-requests?limit=200")["data"]]

    def alerts(self, kind):
        return [one for one in self.kofi.get("concerns")["data"] if one["kind"] == kind]

    def test_no_request_of_a_removed_admin_is_left_to_approve(self):
        ama, wallet = self.house.enrol("ama", "admin", person=True), self.house.wallet(900_000)
        ama.post(f"accounts/{wallet['id']}/fund", amount="5000000", currency="XOF", reference="BP-1").ok(202)
        in_review = self.awa.transfer(wallet, self.house.wallet(), 50_000).ok(202)
        action = ama.post(f"settlements/{in_review['id']}/decide", verdict="release", reason="checked").ok()
        ama.post("merchants", name="Bakery", msisdn="+221770009201", currency="XOF", admin={"name": "Fatou"},
                 plan={"bank_account": {"name": "Bakery", "bank": "DAKRSNDA", "account_number": "SN08SN0100152000048500003035"}}).ok(202)
        payroll = self.upload(ama, wallet)
        self.assertEqual(self.requesters().count("ama"), 4)

        self.awa.call("DELETE", "records/client/ama").ok(200)
        self.assertNotIn("ama", self.requesters())
        self.refused(self.kofi.post(f"actions/{action['id']}/approve", digest=action["digest"]), 409, "already_resolved")
        self.assertEqual(self.kofi.post(f"bulk/{payroll['id']}/approve", digest=payroll["digest"]).status, 409)
        eventually(lambda: self.kofi.get("bulk/" + payroll["id"])["state"] == "STOPPED")
        self.assertIn("ama was removed", json.dumps(self.kofi.get("bulk/" + payroll["id"])))
        self.assertEqual(self.house.balance(wallet), 900_000)
        self.kofi.ctl("verify")

    def test_a_removal_shows_and_ends_the_keys_and_webhooks_that_a_teams_admin_has_made(self):
        self.house.merchant("kiosk", 0)
        leaver, successor = (self.house.enrol(name + "@kiosk", "admin", "kiosk", person=True) for name in ("fatou", "moussa"))
        leaver.put("client/till@kiosk", participant="kiosk", role="operator").ok(200)
        seen, kept = (self.house.key_for("till@kiosk", leaver) for _ in range(2))
        webhook = self.add_webhook(leaver)

        shown = successor.ctl("client", "remove", "fatou@kiosk", "--dry-run", "--keep-key", kept.key_id)
        for words in (f"{seen.key_id} of till@kiosk is revoked", f"{kept.key_id} of till@kiosk is kept", "https://shop.invalid pauses"):
            self.assertIn(words, shown)
        self.refused(successor.post("clients/fatou@kiosk/remove", keep_keys=["mistyped"]), 422, "/keep_keys")
        self.refused(leaver.post("clients/fatou@kiosk/remove", keep_keys=[kept.key_id]), 403, "same_person")
        self.refused(successor.post("clients/awa/remove", dry_run=True), 404, "not_found")
        self.assertEqual((seen.call("GET", "session").status, successor.get(webhook)["state"]), (200, "enabled"))

        successor.ctl("client", "remove", "fatou@kiosk", "--keep-key", kept.key_id)
        self.assertEqual([one.call("GET", "session").status for one in (leaver, seen, kept)], [401, 401, 200])
        self.assertEqual(successor.call("PATCH", webhook, {"description": "checked"}).ok()["paused_by"], "fatou@kiosk")
        self.assertIn("fatou@kiosk", str(eventually(lambda: self.alerts("webhook_paused"))))
        self.assertEqual(successor.call("PATCH", webhook, {"enabled": True}).ok()["state"], "enabled")
        eventually(lambda: not self.alerts("webhook_paused"))

    def test_the_servers_own_name_is_no_name_of_a_client(self):
        self.refused(self.awa.put("client/settled", participant="house", role="operator"), 422, "path:name")


class AfterARestore(Case):
    add_webhook = Leavers.add_webhook

    def test_what_was_ended_after_the_backup_does_not_come_back(self):
        self.house.start()
        ama = self.house.enrol("ama", "admin", person=True)
        self.house.agree("client/reader", participant="house", role="viewer")
        seen, kept = (self.house.key_for("reader", ama) for _ in range(2))
        ama.put("mandate/awa", daily_max={"XOF": "2000000"}).ok(202)
        self.house.agree("client/payer", participant="house", role="operator")
        rejected, _ = (one.post("keys", client="payer").ok()["id"] for one in (self.awa, ama))
        hers = self.add_webhook(ama)
        removed, moved, untouched = (self.add_webhook(self.awa) for _ in range(3))
        self.house.back_up()

        self.kofi.post(f"records/key/{rejected}/reject", reason="not needed").ok()
        self.awa.call("DELETE", removed).ok(204)
        self.awa.call("PATCH", moved, {"url": "https://new.invalid/events"}).ok()
        self.awa.post("clients/ama/remove", keep_keys=[kept.key_id]).ok()
        self.house.restore()
        self.assertEqual(self.awa.call("GET", removed).status, 404)
        self.assertEqual([self.awa.get(one)["state"] for one in (moved, hers, untouched)], ["disabled", "paused", "enabled"])
        self.assertEqual([one.call("GET", "session").status for one in (ama, seen, kept)], [401, 401, 200])
        self.assertEqual(self.house.proposed("mandate") + self.house.proposed("key"), [])

        self.awa.call("PATCH", moved, {"url": "https://new.invalid/events", "enabled": True}).ok()
        self.house.start()
        self.assertEqual(self.awa.get(moved)["state"], "enabled")


if __name__ == "__main__":
    unittest.main()
