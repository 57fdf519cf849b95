"""The float at pawaPay follows its statements, which are fetched from the sandbox on a later day."""
import datetime
import unittest

from house import eventually
from rail_house import RailCase

TODAY = datetime.datetime.now(datetime.timezone.utc).date()


class Statements(RailCase):
    def test_a_fetched_statement_books_the_fees_and_ends_no_doubt(self):
        self.connect("pawapay", url=self.sandbox + "/pawapay", token="env:CONNECTOR_KEY")
        self.house.agree("connector_price/pawapay", prices=[{"currency": "XOF", "for": "collect", "percent": "2"}, {"currency": "XOF", "percent": "1"}])
        float_account = self.house.account(10**9, kind="nostro", bank="PAWA-SN")
        self.shop = self.house.merchant("shop", 0)
        wallet = self.house.wallet(10_000, owner="shop")
        for amount in (1_234, 777, 5_050):
            self.pay("collect", wallet, amount, payer_msisdn="+221773456789")
            self.pay("disburse", wallet, amount - 100, payee_msisdn="+221763456789", payee_provider="wave")
        doubt = self.begin("disburse", wallet, 400, payee_msisdn="+221773499201").ok()["id"]
        self.break_of(doubt, "contradiction")
        self.assertIn("an hour after", self.awa.ctl("statement", "fetch", float_account["id"], "--date", str(TODAY), code=75))

        self.house.with_movable_clock()
        self.restart()
        self.house.move_clock(2 * 86_400)
        self.awa.ctl("statement", "fetch", float_account["id"], "--date", str(TODAY))
        at_pawapay = 10**9 + 300 - 209  # The fees are 141.22 and 67.61.
        eventually(lambda: self.house.balance(float_account) == at_pawapay)
        self.assertEqual([one["kind"] for one in self.house.open_breaks() if one.get("settlement") != doubt], [])

        leg = self.kofi.get("payments/" + doubt)["legs"][0]
        journal = ("Creation date,MSISDN,Transaction ID,Amount,MNO,Type,Balance,Reason,Metadata\n"
                   f"{TODAY + datetime.timedelta(1)} 10:00:00,221773499201,{leg['operator_reference']},-400,ORANGE_SEN,Payout,{at_pawapay - 400},,{leg['reference']}\n")
        self.house.accept(self.awa.call("POST", "bank-statements?account=" + float_account["id"], journal).ok())
        self.awa.post("reconciliations").ok()
        self.assertEqual(self.kofi.get("settlements/" + doubt)["status"], "CONFIRMING")


unittest.main()
