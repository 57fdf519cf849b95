"""Each kind of request goes through Prism. The document's own examples break its schemas, so only requests are judged."""
import re
import subprocess
import sys
import unittest

from house import PROGRAM, eventually
from rail_house import SOURCE, RailCase

DOCUMENT, FOLDER = sys.argv.pop(), PROGRAM.parent.parent / "prism"


class Shapes(RailCase):
    def test_no_request_violates_the_document(self):
        prism = subprocess.Popen([SOURCE / "tests/peers/pi_spi/prism", FOLDER, DOCUMENT, self.sandbox + "/pi-spi"], stdout=subprocess.PIPE, text=True)
        self.house.children.append(prism)
        self.connect_pi_spi(prism.stdout.readline().strip())
        self.house.agree("own_account/" + self.house.account(10**6, kind="nostro", bank="PISPI-WA")["id"], safeguarding=True)
        self.awa.post("jobs/treasury/run").ok()
        self.shop = self.house.merchant("shop", 1000)
        wallet = self.shop.wallet
        self.recall(self.pay("disburse", wallet, 100, payee_alias="a-99001", description="é" * 140), "AC03")
        self.pay("collect", wallet, 200, payer_alias="b-99001")
        self.fault("error")
        self.pay("disburse", wallet, 100, payee_alias="c")
        self.ended(self.shop.post("refunds", payment=self.comes_in(300, wallet["id"])["id"]).ok()["id"])
        eventually(lambda: self.house.balance(wallet) == 1200 and "/comptes/" in (FOLDER / "prism.log").read_text())

        log = (FOLDER / "prism.log").read_text()
        self.assertEqual(re.findall(r"Violation: request.*|.*NO_PATH_MATCHED.*|.*UNPROCESSABLE.*", log), [])
        self.assertEqual({re.sub(r"/[A-Z0-9]\w*", "/*", one) for one in re.findall(r"HTTP SERVER\] (\w+ \S+)", log)}, {
            "post /paiements", "get /paiements", "get /paiements/*", "put /paiements/*/confirmations", "post /paiements/*/annulations",
            "put /paiements/*/retours", "post /demandes-paiements", "get /demandes-paiements/*", "put /demandes-paiements/*/confirmations", "get /comptes/*"})


unittest.main()
