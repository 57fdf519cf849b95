"""With ENABLE_TEST_FEATURES, the real SDK mixes up the hub's answers."""
import json
import os
import unittest

from house import eventually
from rail_house import RailCase, call

SDK = os.environ.pop("MOJALOOP_SDK_URL")  # settled would take it for its own


class SdkCheck(RailCase):
    def test_only_an_sdk_without_test_features_gets_a_payment(self):
        self.connect("mojaloop_sdk", url=SDK, cache_url="env:CONNECTOR_PAYER_CACHE")
        self.house.account(1000, kind="nostro", bank="MOJA-CI")
        wallet = self.house.wallet(1000)
        sent = self.awa.post("payments/initiate", type="disburse", account=wallet["id"], amount="500", currency="XOF",
                             payee_msisdn="+2250512345678").ok()
        has_test_features = os.environ["PAYER_TEST_FEATURES"] == "true"
        if has_test_features:
            eventually(lambda: "ENABLE_TEST_FEATURES" in json.dumps(self.kofi.get("connectors")))
        else:
            self.assertEqual(self.ended(sent["id"])["status"], "CONFIRMED")
        self.assertEqual(len(call("GET", os.environ["MOJALOOP_JOURNAL_URL"])[1]), 0 if has_test_features else 1)

    def test_production_needs_the_cache_of_the_sdk(self):
        self.house.start()
        self.refused(self.awa.post("connectors", name="blind", type="mojaloop_sdk", settings={"url": "https://127.0.0.1:9"}), 422, "needs cache_url")


unittest.main()
