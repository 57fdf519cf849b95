"""pawaPay, PI-SPI and the calls of a Mojaloop SDK, at the sandbox."""
import base64
import datetime
import json
import unittest
import uuid

from house import eventually
from rail_house import RailCase, call

COMMITTED, ABORTED, UNKNOWN_TO_HUB = "cccccccc", "aaaaaaaa", "00000000"


class Rails(RailCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.connect("pawapay", url=cls.sandbox + "/pawapay", token="env:CONNECTOR_KEY")
        cls.connect_pi_spi(cls.sandbox + "/pi-spi")
        cls.connect("mojaloop_sdk", url=cls.sandbox + "/sdk", inbound_token="env:CONNECTOR_INBOUND", expiry_s=1)
        cls.floats = {code: cls.house.account(10**9, kind="nostro", bank=code) for code in ("PAWA-SN", "PISPI-WA", "MOJA-CI")}
        cls.shop = cls.house.merchant("shop", 0)
        cls.house.agree("wallet_limits/XOF-0", balance_max="200000000")
        cls.awa.call("POST", "screening-lists/own", "name,reason\nIgor Zorbatov,listed\n").ok(200)

    def setUp(self):
        self.wallet = self.house.wallet(1000, owner="shop", name="Awa Diop")

    def has(self, amount):
        self.assertEqual(self.house.balance(self.wallet), amount)

    def transfer(self, ends=COMMITTED, **changed):
        return {"transferId": ends + str(uuid.uuid4())[8:], "amount": "300", "currency": "XOF", "from": {"idType": "MSISDN", "idValue": "2250512345678"},
                "to": {"idType": "MSISDN", "idValue": self.wallet["msisdn"][1:]}} | changed

    def offered(self, transfer):
        """Our id, or the code of our refusal."""
        answer = call("POST", self.backend + "/transfers", transfer)[1]
        return answer.get("homeTransactionId") or answer["statusCode"]

    def test_both_rails_pass_their_certification(self):
        self.connect("pawa_test", "pawapay", url=self.sandbox + "/pawapay", token="env:CONNECTOR_KEY", banks=["PAWA-SN"], status="testing")
        self.connect_pi_spi(self.sandbox + "/pi-spi", "pi_test", status="testing")
        for name in ("pawa_test", "pi_test"):
            report = json.loads(self.awa.ctl("--json", "connector", "certify", name))
            self.assertEqual([case["executions"] for case in report["cases"]], [1, 0, 1, 1, 1, 1])

    def test_pawapay_pays_a_senegalese_number_once_when_its_answer_is_lost(self):
        self.fault("drop_answer")
        self.assertEqual(self.pay("disburse", self.wallet, 400, payee_msisdn="+221773456789")["legs"][0]["attempts"], 1)
        self.pay("collect", self.wallet, 150, payer_msisdn="+221763456789")
        self.has(750)

    def test_pawapay_refuses_under_http_200_and_an_unknown_error_calls_people(self):
        self.assertEqual(self.pay("disburse", self.wallet, 400, payee_msisdn="+221773499300")["failure"]["decline"], "limit")
        doubt = self.begin("disburse", self.wallet, 400, payee_msisdn="+221773499201").ok()["id"]
        self.assertIn("UNKNOWN_ERROR", self.break_of(doubt, "contradiction")["detail"])
        self.assertEqual(self.kofi.get("accounts/" + self.wallet["id"])["held"], "400")

    def test_pi_spi_confirms_only_the_named_holder_within_its_limits(self):
        self.assertIn("another person", self.pay("disburse", self.wallet, 100, payee_alias="a-777", recipient_name="Fatou Sall")["failure"]["detail"])
        self.pay("disburse", self.wallet, 100, payee_alias="a-777", recipient_name="Kone Ali")
        self.has(900)
        rich = self.house.wallet(150_000_000, owner="shop")
        self.assertEqual(self.pay("disburse", rich, 10_000_001, payee_alias="a-person")["failure"]["decline"], "limit")
        self.refused(self.begin("disburse", rich, 100_000_001, payee_alias="a-firm"), 422, "PISPI-WA: amount")

    def test_pi_spi_cancels_what_a_lost_confirmation_has_left_open(self):
        self.fault("drop_before")
        self.assertIn("ANNULE", self.pay("disburse", self.wallet, 100, payee_alias="b")["failure"]["detail"])
        self.fault("drop_answer")
        self.pay("disburse", self.wallet, 200, payee_alias="b")
        self.has(800)

    def test_a_paid_request_is_credited_once_although_the_feed_lists_it(self):
        self.pay("collect", self.wallet, 250, payer_alias="c", description=self.wallet["msisdn"])
        self.comes_in(7, self.wallet["id"])
        self.restart()
        self.comes_in(3, self.wallet["msisdn"])
        self.has(1260)

    def test_a_recall_brings_the_money_back_or_opens_a_break(self):
        granted, refused = (self.pay("disburse", self.wallet, amount, payee_alias="d") for amount in (100, 200))
        self.recall(granted, "FRAD")
        self.recall(refused, "CUST")
        self.assertIn("CUST", self.break_of(refused["id"], "bank_notice")["detail"])
        eventually(lambda: self.house.balance(self.wallet) == 800)

    def test_money_in_suspense_goes_to_a_wallet_or_back_but_never_both(self):
        kept, returned = (self.comes_in(amount, "loyer") for amount in (40, 50))
        first, second = (self.break_of(one["id"], "not_credited")["id"] for one in (kept, returned))
        self.refused(self.awa.post(f"accounts/{self.wallet['id']}/fund", amount="40", currency="XOF", reference=kept["reference"]), 409, kept["id"])
        for one in (first, second):
            self.awa.post(f"breaks/{one}/close", book_to=self.wallet["id"], reason="the payer has called").ok(202)
        self.kofi.approve("break_closing/" + first).ok()
        self.refused(self.awa.post("refunds", payment=kept["id"]), 409, "is closed")
        refund = self.awa.post("refunds", payment=returned["id"]).ok()["id"]
        self.refused(self.kofi.approve("break_closing/" + second), 409, "under way")
        self.house.release(refund)
        self.assertEqual(self.ended(refund)["status"], "CONFIRMED")
        self.assertNotIn(second, [one["id"] for one in self.house.open_breaks()])
        self.has(1040)

    def test_only_a_price_for_incoming_money_applies_to_it(self):
        self.house.merchant("priced", 0)
        self.wallet = self.house.wallet(owner="priced")
        self.house.agree("fee_schedule/XOF-collect@priced", paid_by="receiver", bands=[{"percent": "5"}])
        self.comes_in(1000, self.wallet["id"])
        self.has(1000)
        self.house.agree("fee_schedule/XOF-receive@priced", paid_by="receiver", bands=[{"percent": "2", "min": "10"}])
        sale = self.comes_in(4000, self.wallet["id"])
        self.comes_in(7, self.wallet["id"])
        self.ended(self.offered(self.transfer()))
        self.has(1000 + 3920 + 7 + 290)
        self.assertEqual(self.awa.get("payments/" + sale["id"])["fee"], "80")

    def test_money_of_a_listed_payer_is_held_unseen_by_the_merchant(self):
        held = self.comes_in(60, self.wallet["id"], payeurNom="Igor Zorbatov")["id"]
        self.refused(self.awa.post(f"breaks/{self.break_of(held, 'not_credited')['id']}/close", book_to=self.wallet["id"], reason="x"), 422, "Zorbatov")
        self.refused(self.awa.post("refunds", payment=held), 422, "blocked_party")
        self.shop.call("GET", "payments/" + held).ok(404)
        self.has(1000)

    def test_a_return_at_the_portal_leaves_the_wallet_once(self):
        received = self.comes_in(70, self.wallet["id"])
        self.assertIn("70", self.awa.ctl("payment", "show", received["id"]))
        token = call("POST", self.sandbox + "/pi-spi/token", None, {"Authorization": "Basic " + base64.b64encode(b"sandbox:key-of-the-bank").decode()})[1]
        call("PUT", f"{self.sandbox}/pi-spi/paiements/{received['reference']}/retours", None, {"Authorization": "Bearer " + token["access_token"]})
        self.break_of(received["id"], "bank_notice")
        eventually(lambda: self.house.balance(self.wallet) == 1000)

    def test_what_people_have_funded_is_not_booked_again_unless_its_amount_differs(self):
        for reference in ("ESNB001same", "ESNB001other"):
            self.house.fund(self.wallet, 55, reference)
        call("POST", self.sandbox + "/pi-spi/sandbox/receive", {"payeAlias": "house", "montant": 55, "motif": "loyer", "end2endId": "ESNB001same"})
        self.break_of(self.comes_in(5500, self.wallet["id"], end2endId="ESNB001other")["id"], "not_credited")
        self.assertEqual(self.kofi.get("payments?reference=ESNB001same")["data"], [])

    def test_a_second_payment_of_a_request_goes_to_suspense(self):
        asked = self.kofi.get("settlements/" + self.pay("collect", self.wallet, 90, payer_alias="e")["id"])
        self.break_of(self.comes_in(90, self.wallet["id"], categorie="521", refDocNumero=asked["reference"])["id"], "not_credited")
        self.has(1090)

    def test_a_control_character_neither_stops_the_feed_nor_hides_a_name(self):
        self.assertIn("Zorbatov", str(self.comes_in(1, self.wallet["id"] + "\0", payeurNom="Igor\tZorbatov")["metadata"]))

    def test_the_holder_of_an_alias_is_screened(self):
        self.awa.call("POST", "screening-lists/holders", "name,reason\nAli Kone,listed\n").ok(200)
        self.assertEqual(self.pay("disburse", self.wallet, 100, payee_alias="a-777")["status"], "FAILED")
        self.assertEqual(self.pay("collect", self.wallet, 100, payer_alias="a-777")["status"], "FAILED")

    def test_the_sdk_finds_a_wallet_only_with_its_token(self):
        path = "/parties/MSISDN/" + self.wallet["msisdn"][1:]
        self.assertEqual(call("GET", self.backend + path)[1]["displayName"], "Awa Diop")
        self.assertEqual(call("GET", self.backend + "0" + path)[1]["statusCode"], "3002")
        self.assertEqual(call("GET", self.backend + "/parties/MSISDN/221779999999")[1]["statusCode"], "3204")

    def test_a_transfer_that_comes_twice_is_credited_once(self):
        transfer = self.transfer()
        first = self.offered(transfer)
        self.assertEqual(self.ended(first)["type"], "receive")
        self.assertEqual(self.offered(transfer | {"transferId": transfer["transferId"].upper()}), first)
        self.assertEqual(self.offered(transfer | {"amount": "301"}), "3106")
        self.has(1300)

    def test_a_false_notice_credits_nothing(self):
        for transfer in (self.transfer(ABORTED), self.transfer(UNKNOWN_TO_HUB)):
            payment = self.offered(transfer)
            call("PUT", f"{self.backend}/transfers/{transfer['transferId']}", {"finalNotification": {"transferState": "COMMITTED"}})
            self.assertEqual(self.ended(payment)["status"], "FAILED")
            self.assertEqual(self.offered(transfer), "3303")
        self.has(1000)

    def test_expiry_ceilings_lists_and_freezes_decide_before_our_yes(self):
        self.assertEqual(self.offered(self.transfer(quote={"expiration": "2026-01-01T00:00:00.000Z"})), "3302")
        self.assertEqual(self.offered(self.transfer(amount="0.5")), "3100")
        self.assertEqual(self.offered(self.transfer(amount="200000000")), "5200")
        self.assertEqual(self.offered(self.transfer(note="from Igor Zorbatov")), "5100")
        self.awa.post("freezes", account=self.wallet["id"], direction="both", reason="order 3").ok(201)
        self.assertEqual(self.offered(self.transfer()), "5100")

    def test_each_balance_reaches_the_cover(self):
        floats = [self.floats[code]["id"] for code in ("PAWA-SN", "PISPI-WA")]
        for account in floats:
            self.house.agree("own_account/" + account, safeguarding=True)
        self.awa.post("jobs/treasury/run").ok()
        eventually(lambda: int(self.kofi.get(f"cover?date={utc_today()}")["data"][0]["held"] or 0) > 1_990_000_000)

    def test_verify_accepts_all_of_it(self):
        self.awa.ctl("verify", "--sandbox", "none")


def utc_today():
    return datetime.datetime.now(datetime.timezone.utc).date()


unittest.main()
