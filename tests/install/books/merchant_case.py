"""A house with a bank, an operator and a merchant. A sale costs 2 %, and 18 % of tax on that."""
import datetime
import itertools
from pathlib import Path

from books import BooksCase
from house import IBAN, TODAY, eventually

names = (f"shop-{number}" for number in itertools.count())


def slice_of(payout):
    return payout.replace("out_", "set_")


class MerchantCase(BooksCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.add_file_bank(10_000_000)
        cls.operator = cls.house.account(1_000_000, kind="nostro", bank="PAWA-SN", external_id="PAWA1")
        cls.awa.post("connectors", name="pawapay", type="pawapay", settings={
            "url": cls.house.bank_url + "/pawapay", "token": "env:CONNECTOR_KEY", "ca_file": str(Path("bank/certificate.pem").resolve()),
            "not_found_final_after_ms": 2000}).ok()
        cls.kofi.approve("connector/pawapay").ok()
        cls.house.agree("fee_schedule/XOF-collect", paid_by="receiver", bands=[{"percent": "2"}])
        cls.house.agree("fee_tax/XOF", percent="18")

    def setUp(self):
        self.name = next(names)
        self.shop = self.house.merchant(self.name, 0)
        self.record = "merchant_plan/" + self.shop.wallet["id"]

    def terms(self, iban=IBAN, bank="DAKRSNDA", **terms):
        """Its weekday is another one, so that the job leaves it alone."""
        return {"merchant": self.name, "currency": "XOF", "bank_account": {"name": "Librairie", "account_number": iban, "bank": bank},
                "delay_days": 0, "weekdays": [(TODAY - datetime.timedelta(1)).isoweekday()]} | terms

    def plan(self, **terms):
        self.house.agree(self.record, **self.terms(**terms))

    def ended(self, path):
        return eventually(lambda: (found := self.awa.get(path))["outcome"] != "pending" and found)

    def sell(self, amount):
        sale = self.shop.post("payments/initiate", type="collect", account=self.shop.wallet["id"], payer_msisdn="+221773000001",
                              amount=str(amount), currency="XOF").ok()
        return self.ended("payments/" + sale["id"])

    def settle(self):
        return self.awa.post(f"merchants/{self.name}/settle").ok()

    def in_review(self):
        self.house.agree("risk_rule/" + self.name, check="amount", above="5000", currency="XOF", action="hold", text="large")
        made = slice_of(self.settle()["settlements"][0])
        self.awa.call("DELETE", "records/risk_rule/" + self.name).ok()
        self.kofi.approve("risk_rule/" + self.name).ok()
        return made

    def settled(self):
        (made,) = self.settle()["settlements"]
        self.ended("payouts/" + made)
        return self.shop.get("merchant-settlements/" + made)

    def tax_owed(self):
        return sum(int(one["balance"]) for one in self.awa.get("accounts?kind=tax")["data"])

    def reviewed(self, words):
        """Settles, and returns the slice that two people must review."""
        (made,) = self.settle()["settlements"]
        (held,) = (one for one in self.house.held() if one["settlement"] == slice_of(made))
        self.assertIn(words, held["why"])
        return held

    def two_people(self, path, **terms):
        action = self.awa.post(path, reason="by phone", **terms).ok()
        self.kofi.post(f"actions/{action['id']}/approve", digest=action["digest"]).ok()
