"""pawaPay, PI-SPI and the calls of a Mojaloop SDK, at the sandbox."""
import datetime
import json
import unittest
import urllib.request
import uuid

from house import PROGRAM, eventually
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
        failure = self.pay("disburse", self.wallet, 100, payee_alias="a-777", recipient_name="Fatou Sall")["failure"]
        self.assertIn("another person", failure["detail"])
        self.assertNotRegex(str(failure), "OTHER_NAME|bank.refused")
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
        login = b"grant_type=client_credentials&client_id=sandbox&client_secret=key-of-the-bank"
        token = json.load(urllib.request.build_opener(urllib.request.ProxyHandler({})).open(self.sandbox + "/pi-spi/token", login))["access_token"]
        call("PUT", f"{self.sandbox}/pi-spi/paiements/{received['reference']}/retours", None, {"Authorization": "Bearer " + token, "X-API-Key": "key-of-the-bank"})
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

    def in_review(self, payment):
        return eventually(lambda: [leg["id"] for leg in self.kofi.get("payments/" + payment)["legs"] if leg["status"] == "VALIDATING"])[0]

    def clear(self, hit, **among):
        self.awa.post("namesakes", hit=hit["id"], reason="born in another year", **among).ok()
        self.kofi.approve("namesake/" + hit["id"]).ok()

    def test_the_listed_holder_of_an_alias_goes_to_review_and_is_paid_when_cleared(self):
        self.awa.call("POST", "screening-lists/holders", "name,reason\nAli Kone,listed\n").ok(200)
        payment = self.begin("disburse", self.wallet, 100, payee_alias="listed-777").ok()["id"]
        self.in_review(payment)
        self.assertEqual([self.kofi.get("accounts/" + self.wallet["id"])[name] for name in ("balance", "held")], ["1000", "0"])
        self.restart()
        (hit,) = self.awa.post("screenings", settlement=payment).ok()["hits"]
        self.assertEqual(hit["name"], "Ali Kone")
        self.clear(hit, settlement=payment)
        self.house.release(payment)
        self.assertEqual(self.ended(payment)["status"], "CONFIRMED")
        self.assertEqual(len(self.pay("disburse", self.wallet, 200, payee_alias="listed-777")["legs"]), 1)

        named = self.begin("disburse", self.wallet, 300, payee_alias="other-777", recipient_name="KONE Ali").ok()["id"]
        self.house.release(self.in_review(named))
        self.assertEqual([leg["status"] for leg in self.ended(named)["legs"]], ["CONFIRMED"])
        asked = self.begin("collect", self.wallet, 50, payer_alias="payer-777").ok()["id"]
        self.house.release(self.in_review(asked))
        self.assertEqual(self.ended(asked)["status"], "CONFIRMED")
        self.has(450)

    def test_the_listed_payee_that_a_mojaloop_scheme_finds_goes_to_review(self):
        self.awa.call("POST", "screening-lists/payees", "name,reason\nAli Kone,listed\n").ok(200)
        self.in_review(self.begin("disburse", self.wallet, 100, payee_msisdn="+2250512345777", payee_operator="MOJA-CI").ok()["id"])
        self.has(1000)

    def test_the_payer_of_a_refused_transfer_can_be_seen_dismissed_and_cleared(self):
        def matches():
            return [one for one in self.awa.get("screening-hits")["data"] if one["name"] == "Zorbatov Igor"]
        payer = {"from": {"idType": "MSISDN", "idValue": "2250512340000", "displayName": "Zorbatov Igor"}}
        self.assertEqual(self.offered(self.transfer(**payer)), "5100")
        (hit,) = eventually(matches)
        self.awa.ctl("compliance", "dismiss", hit["id"])
        self.assertEqual(matches(), [])
        self.assertEqual(self.offered(self.transfer(**payer)), "5100")
        self.clear(eventually(matches)[0])
        self.assertEqual(matches(), [])
        self.ended(self.offered(self.transfer(**payer)))
        self.has(1300)

    def test_pi_spi_pays_an_iban_whose_bank_takes_part(self):
        self.assertEqual(self.pay("disburse", self.wallet, 100, payee_iban="SN08 SN01 0015 2000 0485 0000 3035", description="x")["status"], "CONFIRMED")
        self.assertIn("list of participants", self.pay("disburse", self.wallet, 100, payee_iban="DE89370400440532013000")["failure"]["detail"])
        self.has(900)

    def test_many_pages_of_incoming_payments_are_credited_once_across_a_crash(self):
        self.house.stop()
        for _ in range(150):
            call("POST", self.sandbox + "/pi-spi/sandbox/receive", {"payeAlias": "house", "montant": 2, "motif": self.wallet["id"]})
        crashing = self.house.run([PROGRAM, *self.house.flags], GRPC_PORT="0", CONNECTOR_KEY="key-of-the-bank", SETTLED_ENVIRONMENT="development",
                                           SETTLED_SANDBOX_ENABLED="false", FAILPOINT="between_feed_pages:kill@3")
        self.assertEqual(crashing.wait(60), -9)
        self.restart()
        self.comes_in(5, self.wallet["id"])
        eventually(lambda: self.house.balance(self.wallet) == 1305)
        self.restart()
        self.comes_in(1, self.wallet["id"])
        self.has(1306)

    def test_a_certification_names_the_settings_that_the_participant_takes(self):
        self.connect_pi_spi(self.sandbox + "/pi-spi", "pi_guess", status="testing", scope_prefix="", request_form="online_with_date")
        said = self.awa.ctl("connector", "certify", "pi_guess", code=1)
        for words in ('token_login = "body" is right', 'Set it to "piz/"', '"online_with_date" is refused. Set it to "on_site"'):
            self.assertIn(words, said)

    def told_provider(self, payment):
        leg = payment["legs"][-1]
        data = call("GET", f"{self.sandbox}/pawapay/v2/payouts/{leg['operator_reference']}", None, {"Authorization": "Bearer key-of-the-bank"})[1]["data"]
        self.assertEqual(leg["provider_reference"], data["providerTransactionId"])
        return data["recipient"]["accountDetails"]["provider"]

    def test_an_order_is_paid_at_the_provider_that_it_names_and_found_by_that_providers_id(self):
        payment = self.pay("disburse", self.wallet, 100, payee_msisdn="+221773456789", payee_provider="wave")
        self.assertEqual(self.told_provider(payment), "WAVE_SEN")
        self.assertIn(payment["id"], self.awa.ctl("find", payment["legs"][0]["provider_reference"]))
        self.refused(self.begin("collect", self.wallet, 100, payer_msisdn="+221773456789", payer_provider="wave"), 422, "this Wave wallet")
        self.refused(self.begin("disburse", self.wallet, 100, payee_msisdn="+221773456789", payee_provider="wizall"), 422, "the Wizall wallet")
        self.refused(self.begin("disburse", self.wallet, 100, payee_msisdn="+221773456789", payee_provider="wafe"), 422, "wave, orange")

    def test_a_payroll_pays_each_row_at_its_provider(self):
        rows = {"+221771230001": ("Wave", "WAVE_SEN"), "+221701230002": ("Wave", "WAVE_SEN"), "+221771230003": ("Orange Money", "ORANGE_SEN"),
                "+221761230004": ("Orange Money", "ORANGE_SEN"), "+221761230005": ("", "FREE_SEN")}
        file = "Telephone,Montant,Mode de paiement\n" + "".join(f"{phone},100,{named}\n" for phone, (named, _) in rows.items())
        job = self.awa.call("POST", "bulk?account=" + self.wallet["id"], file, Content_Type="text/csv").ok()
        self.kofi.post(f"bulk/{job['id']}/approve", digest=job["digest"]).ok()
        eventually(lambda: self.house.balance(self.wallet) == 500)
        paid = [self.kofi.get("payments/" + one["id"]) for one in self.kofi.get("payments?account=" + self.wallet["id"])["data"]]
        self.assertEqual({one["payee_msisdn"]: self.told_provider(one) for one in paid}, {phone: told for phone, (_, told) in rows.items()})
        for language in ("en", "fr"):
            result = self.awa.download(f"bulk/{job['id']}/result?lang={language}").decode("latin-1")  # call() sends it so, byte for byte
            again = self.awa.call("POST", "bulk?account=" + self.house.wallet(500, owner="shop")["id"], result, Content_Type="text/csv").ok()
            read = self.awa.get(f"bulk/{again['id']}/rows")["data"]
            self.assertEqual(sorted(row["provider"] or "" for row in read), sorted(named for named, _ in rows.values()))

    def test_a_closed_provider_stops_only_its_own_payments_and_is_named(self):
        self.house.account(10**6, kind="nostro", bank="PAWA-BJ")
        for n in range(12):
            self.assertIn("PAYOUTS_NOT_ALLOWED", self.pay("disburse", self.wallet, 10 + n, payee_msisdn="+2290195345678")["failure"]["detail"])
        self.assertEqual(self.pay("disburse", self.wallet, 100, payee_msisdn="+2290151345678")["status"], "CONFIRMED")
        eventually(lambda: "payouts at MOOV_BEN" in json.dumps(self.kofi.get("concerns")))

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
