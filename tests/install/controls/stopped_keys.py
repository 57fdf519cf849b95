"""What the alerts and `doctor` say about keys that cannot do their client's work."""
import unittest

from house import Case, Client, eventually


class StoppedKeys(Case):
    def alerts(self):
        return [one for one in self.awa.get("concerns")["data"] if one["kind"] == "stopped_keys"]

    def test_a_key_of_one_person_only_reads_and_pages_until_it_is_revoked(self):
        house = self.house.start()
        erp, customer, other = house.enrol("erp", role="viewer"), house.wallet(70_000), house.wallet(500)
        self.assertEqual(self.alerts(), [])
        house.agree("client/erp", participant="house", role="operator", person=False)
        self.refused(erp.transfer(customer, other, 1), 403, "can only read, because awa has made it without dual approval")
        erp.get("accounts")
        self.assertEqual([one["severity"] for one in eventually(self.alerts)], ["page"])
        said = self.awa.ctl("doctor", code=None)
        self.assertIn(f"the key {erp.key_id} of erp was made by awa alone", said)
        self.assertNotIn("fewer than two people", said)

        half = self.awa.post(f"keys/{erp.key_id}/rotate", two_people=True).ok(202)
        renewed = Client(house, half["first_half"] + self.kofi.approve("key/" + half["id"]).ok()["second_half"])
        renewed.transfer(customer, other, 5_000).ok(201)
        eventually(lambda: "is replaced" in str(self.alerts()))
        self.awa.ctl("key", "revoke", erp.key_id)
        eventually(lambda: not self.alerts())

        self.assertNotIn("fewer than two people", self.awa.ctl("client", "set", "erp", "--participant", "house", "--role", "viewer"))
        kofis = next(one["id"] for one in self.awa.get("keys?client=kofi")["data"])
        self.awa.call("DELETE", "keys/" + kofis).ok(204)
        self.assertIn("fewer than two people", self.awa.ctl("doctor", code=None))


class LastAdmin(Case):
    def test_the_terminal_warns_when_the_last_second_admin_loses_the_role(self):
        self.house.start()
        self.assertIn("fewer than two people", self.awa.ctl("client", "set", "kofi", "--participant", "house", "--role", "viewer", "--person"))


if __name__ == "__main__":
    unittest.main()
