"""A netting beside orders, and against the daily sum."""
import copy
import datetime
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

from house import TODAY, Case, Client


def owed(name, amount=50_000, payer="ABIDCIAB", payee="DAKRSNDA"):
    return {"obligation_id": name, "from_bank": payer, "to_bank": payee, "amount": str(amount), "currency": "XOF"}


class Nettings(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.start().add_file_bank(0)
        cls.awa.post("connectors", name="own", type="on_us", settings={"banks": ["DAKRSNDA"]}).ok()
        cls.kofi.approve("connector/own").ok()
        cls.payer, _ = (cls.house.account(1_000_000, kind="vostro", bank=bank) for bank in ("ABIDCIAB", "DAKRSNDA"))
        cls.core = cls.house.enrol("core")

    def test_an_obligation_is_paid_by_a_netting_or_by_an_order(self):
        self.core.post("nettings", obligations=[owed("NETTED")]).ok()
        self.core.post("settlements", **owed("ORDERED")).ok()
        for _ in range(2):
            self.refused(self.core.post("settlements", **owed("NETTED")), 409, "was netted by")
            self.refused(self.core.post("nettings", obligations=[owed("ORDERED")]), 409, "is paid by the order")
            self.house.start()
        self.core.post("settlements", **owed("NETTED"), allow_repeat=True).ok()

    def test_of_two_nettings_at_once_in_two_spellings_one_is_booked(self):
        def net(number):
            house = copy.copy(self.house)
            house.kept_line = None
            with closing(house.line()):
                return Client(house, self.core.key).post("nettings", obligations=[owed(f"RACE-{number // 2}", 10, "ABIDCIAB" + "XXX" * (number % 2))]).status

        with ThreadPoolExecutor(8) as clients:
            self.assertEqual(sorted(clients.map(net, range(80))), [201] * 40 + [409] * 40)

    def test_a_recalled_obligation_is_not_netted(self):
        thief = self.house.enrol("thief")
        order = thief.post("settlements", **owed("STOLEN"), settlement_date=str(TODAY + datetime.timedelta(9))).ok()
        self.awa.post(f"keys/{thief.key_id}/revoke", stolen_since=str(TODAY)).ok()
        self.refused(self.core.post("nettings", obligations=[owed("STOLEN")]), 409, order["id"])

    def test_a_person_neither_offsets_a_debt_nor_pays_an_order_early(self):
        self.refused(self.awa.post("nettings", obligations=[owed("REAL"), owed("INVENTED", payer="DAKRSNDA", payee="ABIDCIAB")]), 403, "mandate")
        order = self.core.post("settlements", **owed("LATER"), settlement_date=str(TODAY + datetime.timedelta(20))).ok()
        window = {"currency": "XOF", "value_date": order["value_date"]}
        self.refused(self.awa.post("nettings", window=window), 403, "mandate")
        self.core.post("nettings", window=window).ok()


if __name__ == "__main__":
    unittest.main()
