"""A ledger goes from a rehearsal to production, and then to level 2."""
import unittest

from house import Case, Client


class Levels(Case):
    init_flags = ("--controls", "1")

    def test_doctor_names_holes_keys_and_play_money_and_level_2_stops_those_keys(self):
        house = self.house.start(environment="staging")
        rehearsed, customer = house.enrol("rehearsed"), house.wallet(70_000)
        house.start()
        erp, other = house.enrol("erp"), house.wallet(500)
        for client in (erp, rehearsed, self.awa):
            client.transfer(customer, other, 5_000).ok(201)
        said = self.awa.ctl("doctor", code=None)
        for words in ("open at level 1: one key can close a break", f"the key {rehearsed.key_id} of rehearsed is a test key",
                      f"the key {erp.key_id} of erp was made by awa alone", "70000 XOF in 1 deposits"):
            self.assertIn(words, said)
        self.assertNotIn("fewer than two people", said)

        half = self.awa.post(f"keys/{erp.key_id}/rotate", two_people=True).ok(202)
        renewed = Client(house, half["first_half"] + self.kofi.approve("key/" + half["id"]).ok()["second_half"])
        house.start(security_controls=2)
        self.refused(rehearsed.call("GET", "accounts"), 401, "this is a test key")
        self.refused(erp.transfer(customer, other, 1), 403, "can only read, because awa has made it without dual approval")
        erp.get("accounts")
        renewed.transfer(customer, other, 5_000).ok(201)
        self.assertNotIn("open at level 1", self.awa.ctl("doctor", code=None))

        kofis = next(one["id"] for one in self.awa.get("keys?client=kofi")["data"])
        self.awa.call("DELETE", "keys/" + kofis).ok(204)
        self.assertIn("fewer than two people", self.awa.ctl("doctor", code=None))


if __name__ == "__main__":
    unittest.main()
