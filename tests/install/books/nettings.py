"""Nettings in steps. Most cases use the worked example of docs/guides/netting.md."""
import datetime
import os
import string
import subprocess
import unittest
from pathlib import Path

from books import BooksCase
from house import eventually

letters = iter(string.ascii_uppercase)
FUNDS = [10, 60, 10]
DEBTS = [(0, 1, 90), (1, 2, 85), (2, 0, 80), (0, 2, 50), (2, 1, 30)]


def in_an_hour():
    return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=1)).isoformat()


class NettingCase(BooksCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.add_file_bank(1000)

    def setUp(self):
        letter = next(letters)
        self.banks = [f"NE{letter}{one}SNDA" for one in "ABC"]
        self.vostros = [self.house.account(funds, kind="vostro", bank=bank) for bank, funds in zip(self.banks, FUNDS)]
        self.debts = [{"obligation_id": f"{letter}-{place}", "from_bank": self.banks[payer], "to_bank": self.banks[payee],
                       "amount": str(amount), "currency": "XOF"} for place, (payer, payee, amount) in enumerate(DEBTS)]

    def net(self, **terms):
        run = self.awa.post("nettings", **({} if "window" in terms else {"obligations": self.debts}), **terms).ok(202)
        self.path, self.record = "netting-runs/" + run["id"], "netting_decision/" + run["id"]
        return run

    def propose(self, option, **terms):
        return self.awa.post(self.path + "/decide", option=option, reason="the cut-off is near", **terms)

    def decide(self, option, **terms):
        self.propose(option, **terms).ok(202)
        self.kofi.approve(self.record).ok()
        return self.kofi.get(self.path)

    def once(self, state):
        return eventually(lambda: (run := self.kofi.get(self.path))["state"] == state and run)

    def balances(self):
        return [self.house.balance(one) for one in self.vostros]

    def pay_in(self):
        self.house.fund(self.vostros[0], 50, "late-" + self.banks[0])

    def files_at_bank(self):
        return [one for one in Path("bank/files/received").iterdir() if self.banks[0] in one.read_text()]

    def validates(self, message):
        schema = Path(os.environ.get("SETTLED_SHARED") or Path(__file__).parents[4] / "shared", f"specs/iso20022/{message}.xsd")
        if not schema.exists():
            self.skipTest(f"all else has passed, but there is no {schema}")
        subprocess.run(["xmllint", "--noout", "--schema", schema, *eventually(self.files_at_bank)], check=True)

    def add_connector(self):
        self.house.connect("here-" + self.banks[0].lower(), "on_us", {"banks": self.banks})

    def queue_orders(self):
        self.add_connector()
        return [self.awa.post("settlements", **one, method="LOCAL_ACH", insufficient_funds="queue").ok()["id"] for one in self.debts]


class Nettings(NettingCase):
    def test_each_option_has_the_positions_of_the_worked_example(self):
        options = {one["option"]: one for one in self.net(on_default="decide")["options"]}
        for name, settles, after in (("wait", 335, [-50, 95, 35]), ("partial", 255, [0, 65, 15]), ("without", 115, [10, 5, 65])):
            self.assertEqual([(int(one["before"]), int(one["after"])) for one in options[name]["positions"]], list(zip(FUNDS, after)))
            self.assertEqual(int(options[name]["settles"]), settles)
        self.refused(self.propose("all"), 422, "would be short by 50")
        self.propose("without").ok(202)
        self.awa.approve(self.record).ok(403)
        self.assertEqual(self.balances(), FUNDS)
        self.kofi.approve(self.record).ok()
        self.assertEqual(self.balances(), [10, 5, 65])
        self.assertIn("owed 220", self.awa.ctl("settlement", "netting", "show", self.path.split("/")[1]))
        self.assertIn("netting", [one["kind"] for one in self.awa.get("concerns")["data"]])

    def test_what_is_left_over_names_its_cause_and_settles_once_after_a_restart(self):
        run = self.net(partial=True)
        self.assertEqual([(one["amount"], one["held_up_by"]) for one in run["left_over"]], [("50", self.banks[0]), ("30", self.banks[0])])
        self.assertEqual(self.balances(), [0, 65, 15])
        self.house.start()
        self.pay_in()
        self.refused(self.awa.post("nettings", obligations=self.debts[3:]), 409, run["id"])
        for repeat in (False, True):
            self.refused(self.awa.post("settlements", **self.debts[3], method="LOCAL_ACH", allow_repeat=repeat), 409, run["id"])
        self.assertEqual(self.kofi.post(self.path + "/retry").ok()["state"], "ended")
        self.awa.post(self.path + "/retry").ok(409)
        self.assertEqual(self.balances(), [0, 95, 35])

    def test_a_bank_that_pays_in_before_the_signature_is_not_left_out(self):
        basis = self.net(on_default="decide")["options"][2]["basis"]
        self.propose("without").ok(202)
        self.pay_in()
        for answer in (self.kofi.approve(self.record), self.propose("partial", basis=basis)):
            self.refused(answer, 409, "have changed")

    def test_a_second_default_is_named(self):
        self.debts.pop()
        self.net(on_default="decide")
        self.refused(self.propose("without"), 422, self.banks[1] + " would be short by 25")

    def test_a_netting_that_waits_settles_when_the_money_comes(self):
        self.net(on_default="decide")
        self.assertEqual(self.decide("wait", until=in_an_hour())["state"], "waiting")
        self.pay_in()
        self.awa.post("jobs/nettings/run").ok()
        self.once("ended")
        self.assertEqual(self.balances(), [0, 95, 35])

    def test_a_release_frees_only_what_is_still_owed(self):
        self.net(partial=True)
        self.assertEqual(self.decide("release")["released"], "80")
        self.pay_in()
        self.awa.post("nettings", obligations=self.debts).ok(409)
        self.awa.post("nettings", obligations=self.debts[3:]).ok(201)

    def test_a_cancelled_order_voids_the_signature_and_the_window_resolves_the_rest(self):
        orders = self.queue_orders()
        self.net(window={"currency": "XOF"}, on_default="decide")
        self.propose("without").ok(202)
        self.awa.post(f"settlements/{orders[4]}/cancel", reason="withdrawn").ok()
        self.refused(self.kofi.approve(self.record), 409, "have changed")
        self.awa.call("PUT", "windows/always", self.awa.get("records/window/always")["current"]["value"] | {"resolves_gridlock": True}).ok(202)
        self.kofi.approve("window/always").ok()
        eventually(lambda: self.awa.post("jobs/nettings/run").ok() and self.balances() == [0, 65, 15])
        self.assertEqual(self.kofi.get(self.path)["owed"], "50")

    def test_a_pacs029_is_sent_again_only_after_its_refusal_and_touches_no_vostro(self):
        self.net(settlement_bank={"message": "pacs.029", "connector": "files"})
        self.house.bank_does_next("refuse", code="AM04")
        self.decide("all")
        self.assertIn("AM04", self.once("open")["instructions"][0]["note"])
        self.decide("partial", funds=[{"bank": self.banks[0], "amount": "10"}])
        self.assertEqual(self.once("open")["owed"], "50")
        self.decide("all")
        legs = [[int(leg["net"]) for leg in one["legs"]] for one in self.once("ended")["instructions"]]
        self.assertEqual(legs, [[-60, 35, 25], [-10, 35, -25], [-50, 50]])
        self.assertEqual(self.balances(), FUNDS)
        self.validates("pacs.029.001.02")

    def test_nobody_is_paid_and_nothing_is_netted_again_while_a_leg_has_no_verdict(self):
        self.net(settlement_bank={"message": "pacs.009", "connector": "files", "account": "CLEARING-1"})
        self.house.bank_does_next("silent")
        self.decide("all")
        eventually(self.files_at_bank)
        self.house.start()
        for option in ("all", "release"):
            self.refused(self.propose(option), 409, "its outcome is not known")
        sent = self.kofi.get(self.path)["instructions"]
        self.assertEqual([one["state"] for one in sent], ["sent", "waiting", "waiting"])
        self.decide("executed", instruction=sent[0]["id"], bank_reference="letter 7")
        self.assertEqual([one["state"] for one in self.once("ended")["instructions"]], ["executed"] * 3)
        self.validates("pacs.009.001.08")

    def test_a_bank_sees_its_own_obligations_and_nothing_of_the_others(self):
        self.house.agree("participant/" + self.banks[1].lower(), kind="bank", name="B", bic=self.banks[1])
        bank = self.house.enrol(self.banks[1].lower() + "-core", participant=self.banks[1].lower())
        run = self.kofi.post("nettings", obligations=self.debts, partial=True).ok(202)["id"]
        (own,) = bank.get("netting-positions")["data"]
        self.assertEqual((own["id"], own["positions"][0]["net"], own["positions"][0]["unsettled"]), (run, "35", "30"))
        self.assertEqual(sorted((one["amount"], one["state"]) for one in own["obligations"]), [("30", "owed"), ("85", "settled"), ("90", "settled")])
        self.assertEqual(self.awa.get(f"netting-positions/{run}?bank={self.banks[1]}"), own)
        bank.call("GET", f"netting-positions/{run}?bank={self.banks[0]}").ok(422)
        events = eventually(lambda: bank.get("webhook-events?cursor=0&types=netting.*")["data"])
        self.assertEqual({(one["type"], one["data"]["id"]) for one in events}, {("netting.booked", run), ("netting.changed", run)})
        self.assertIn("is 35, of which 30 is not settled", bank.ctl("settlement", "netting", "positions"))
        self.assertTrue(all(self.banks[1] in (one["from_bank"], one["to_bank"]) for event in events for one in event["data"]["obligations"]))
        shop = self.house.merchant(self.banks[0].lower(), 0)
        self.assertEqual((shop.get("netting-positions")["data"], shop.get("webhook-events?cursor=0&types=netting.*")["data"]), ([], []))

    def test_legs_that_have_gone_through_our_account_match_its_statement(self):
        account = self.bank_account()
        self.net(settlement_bank={"message": "pacs.009", "connector": "files", "account": account["external_id"]})
        self.decide("all")
        first, *others = ((-int(one["legs"][0]["net"]), one["id"]) for one in self.once("ended")["instructions"])
        self.assertEqual(self.awa.get(f"{self.path.replace('runs', 'positions')}?bank={self.banks[0]}")["positions"][0]["unsettled"], "0")
        for lines in ([first], others):
            self.bank_shows(account, *lines)
            self.assertEqual(self.breaks_of(account), [])
        self.assertEqual(self.awa.get(f"accounts/{account['id']}/proof")["lines"], [])
        self.bank_shows(account, others[0])
        self.assertEqual([one["kind"] for one in self.breaks_of(account)], ["unknown_to_us"])

    def test_a_sheet_exists_only_between_its_approval_and_the_banks_word(self):
        self.net(settlement_bank={"message": "sheet", "bank": "BCAOSNDA"})
        self.awa.call("GET", self.path + "/sheet").ok(409)
        sent = self.decide("all")["instructions"][0]["id"]
        self.assertEqual(self.awa.download(self.path + "/sheet").decode().splitlines()[1], f"{sent},{self.banks[0]},60,,XOF")
        self.assertEqual(self.decide("not_executed", instruction=sent, bank_reference="letter 8")["owed"], "335")
        self.awa.call("GET", self.path + "/sheet").ok(409)

    def test_obligations_are_released_only_after_the_executed_legs_are_paid_back(self):
        self.net(settlement_bank={"message": "pacs.009", "connector": "files", "account": "CLEARING-1"})
        self.house.bank_does_next("duplicate")
        self.house.bank_does_next("refuse", count=3)
        for option in ("all", "release", "release"):
            self.decide(option)
            self.assertEqual(self.once("open")["owed"], "335")
        run = self.decide("release")
        self.assertEqual((run["state"], run["released"]), ("ended", "335"))
        self.assertEqual([one["legs"][0]["net"] for one in run["instructions"] if one["state"] == "executed"], ["-60", "60"])

    def test_released_obligations_are_taken_again_while_the_bank_says_that_it_has_settled_them(self):
        self.add_connector()
        first = self.net(settlement_bank={"message": "sheet", "bank": "BCAOSNDA"})["id"]
        sent = self.decide("all")["instructions"][0]["id"]
        self.decide("not_executed", instruction=sent, bank_reference="letter 1")
        self.decide("release")
        taken = self.awa.post("nettings", obligations=self.debts[:2], settlement_bank={"message": "sheet", "bank": "BCAOSNDA"}).ok()
        self.decide("executed", instruction=sent, bank_reference="letter 2")
        self.house.start()
        self.refused(self.awa.post(f"netting-runs/{taken['id']}/decide", option="all", reason="now"), 409, first)
        self.refused(self.awa.post("nettings", obligations=self.debts[4:]), 409, first)
        self.refused(self.awa.post("settlements", **self.debts[4], method="LOCAL_ACH", allow_repeat=True), 409, first)
        self.assertEqual([one["unsettled"] for one in self.awa.get("netting-runs")["data"] if one["id"] == first], ["335"])
        back = self.decide("release")["instructions"][1]
        self.assertEqual([int(leg["net"]) for leg in back["legs"]], [60, -35, -25])
        self.assertEqual(self.decide("executed", instruction=back["id"], bank_reference="letter 3")["state"], "ended")
        self.awa.post(f"netting-runs/{taken['id']}/decide", option="all", reason="now").ok(202)

    def test_what_the_bank_has_not_executed_after_all_is_owed_again(self):
        self.net(settlement_bank={"message": "sheet", "bank": "BCAOSNDA"})
        sent = self.decide("all")["instructions"][0]["id"]
        self.decide("executed", instruction=sent, bank_reference="letter 1")
        run = self.decide("not_executed", instruction=sent, bank_reference="letter 2")
        self.assertEqual((run["settled"], run["owed"]), ("0", "335"))
        run = self.decide("release")
        self.assertEqual((run["state"], run["released"], len(run["instructions"])), ("ended", "335", 1))

    def test_a_netting_at_a_bank_waits_until_its_time(self):
        self.net(settlement_bank={"message": "sheet", "bank": "BCAOSNDA"})
        self.assertEqual(self.decide("wait", until=in_an_hour())["state"], "waiting")

    def test_a_freeze_ends_the_wait_and_is_named(self):
        self.net(on_default="decide")
        self.decide("wait", until=in_an_hour())
        self.awa.post("freezes", account=self.vostros[1]["id"], reason="order 16").ok(201)
        self.pay_in()
        self.once("open")
        self.refused(self.propose("all"), 409, self.banks[1])


class Reopened(NettingCase):
    """Two people have released the obligations. Then the bank says that it has settled them."""

    def setUp(self):
        super().setUp()
        self.net(settlement_bank={"message": "sheet", "bank": "BCAOSNDA"})
        self.sent = self.decide("all")["instructions"][0]["id"]
        self.decide("not_executed", instruction=self.sent, bank_reference="letter 1")
        self.decide("release")
        self.first = self.path, self.record

    def bank_corrects_itself(self):
        self.path, self.record = self.first
        self.decide("executed", instruction=self.sent, bank_reference="letter 2")

    def test_orders_from_the_time_in_between_wait_until_it_is_paid_back(self):
        orders = self.queue_orders()
        self.bank_corrects_itself()
        self.house.start()
        self.refused(self.awa.post("nettings", window={"currency": "XOF"}, partial=True), 422, "nothing_to_net")
        self.house.fund(self.vostros[0], 130, "late-" + self.banks[0])
        eventually(lambda: "may have settled" in str(self.awa.get("settlements/" + orders[0])))
        self.assertEqual(self.balances(), [140, 60, 10])
        back = self.decide("release")["instructions"][1]["id"]
        self.decide("executed", instruction=back, bank_reference="letter 3")
        eventually(lambda: self.balances() == [80, 95, 35])

    def test_the_terminal_says_that_it_must_be_paid_back(self):
        self.bank_corrects_itself()
        shown = self.awa.ctl("settlement", "netting", "show", self.path.split("/")[1])
        self.assertIn("release pays back", shown)
        self.assertNotIn("name a new --key", shown)

    def test_the_file_of_a_second_run_does_not_leave(self):
        self.awa.post("connectors/files/hold", reason="maintenance").ok()
        second = self.net(settlement_bank={"message": "pacs.029", "connector": "files"})["id"]
        self.decide("all")
        self.bank_corrects_itself()
        self.awa.post("connectors/files/release", reason="back").ok()
        eventually(lambda: {one["id"]: one["state"] for one in self.awa.get("netting-runs")["data"]}[second] == "in_doubt")
        self.assertEqual(list(Path("bank/files/received").glob("*")), [])

    def test_an_order_that_holds_its_funds_is_not_sent(self):
        self.house.add_api_bank(banks=self.banks)
        self.house.account(1_000, kind="nostro", bank=self.banks[1])
        self.awa.post("connectors/api/hold", reason="maintenance").ok()
        path = "settlements/" + self.awa.post("settlements", **self.debts[0] | {"amount": "10"}, method="LOCAL_ACH").ok()["id"]
        eventually(lambda: self.awa.get(path)["outcome"] == "not_sent")
        self.bank_corrects_itself()
        self.awa.post("connectors/api/release", reason="back").ok()
        eventually(lambda: self.awa.get(path)["status"] in ("COMPLETED", "FAILED", "ROLLED_BACK"))
        self.assertEqual(self.balances(), FUNDS)

    def test_only_a_release_pays_it_back(self):
        self.bank_corrects_itself()
        self.refused(self.propose("all"), 422, "No obligation would settle")


class Restored(NettingCase):
    def test_each_leg_needs_the_banks_word(self):
        self.net(settlement_bank={"message": "pacs.009", "connector": "files", "account": "CLEARING-1"})
        self.house.bank_does_next("silent")
        legs = [one["id"] for one in self.decide("all")["instructions"]]
        eventually(self.files_at_bank)
        self.house.back_up()
        self.decide("executed", instruction=legs[0], bank_reference="letter")
        self.once("ended")
        self.house.restore_and_lift_quarantine()
        for leg, word in zip(legs, ("executed", "executed", "not_executed")):
            self.refused(self.propose("all"), 409, "its outcome is not known")
            self.decide(word, instruction=leg, bank_reference="letter")
        self.refused(self.propose("release"), 422, "first ask the bank")
        self.propose("release", bank_reference="letter").ok(202)
        self.assertEqual(self.decide("all")["instructions"][-1]["state"], "stopped")


class Lost(NettingCase):
    def test_no_obligation_is_settled_until_two_people_have_asked_the_bank(self):
        at_bank = {"message": "pacs.029", "connector": "files"}
        orders = self.queue_orders()
        self.house.back_up()

        def net_at_the_bank():
            self.net(settlement_bank=at_bank)
            return self.decide("all")["instructions"][0]

        for order in orders:
            self.awa.post(f"settlements/{order}/cancel", reason="it is netted").ok()
        net_at_the_bank()
        self.once("ended")
        self.house.restore_and_lift_quarantine()
        self.pay_in()
        other = self.debts[0] | {"obligation_id": "perhaps-netted", "amount": "1"}
        for terms in ({"obligations": [other]}, {"obligations": [other], "partial": True}):
            self.refused(self.awa.post("nettings", **terms), 409, "netting_hold")
        self.refused(self.awa.post("nettings", window={"currency": "XOF"}), 409, "no orders are netted")
        self.refused(self.awa.post("settlements", **other, method="LOCAL_ACH"), 409, "netting_hold")
        self.refused(self.awa.post("nettings", obligations=self.debts, settlement_bank=at_bank), 409, orders[0])

        self.house.agree("recovery_decision/netted", cancel=orders)
        again = net_at_the_bank()
        self.assertEqual(again["state"], "stopped")
        self.decide("executed", instruction=again["id"], bank_reference="letter")
        lost, self.debts = self.debts, [other | {"obligation_id": "on-a-sheet"}]
        self.net(settlement_bank={"message": "sheet", "bank": "BCAOSNDA"})
        self.assertEqual(self.decide("all")["instructions"][0]["state"], "stopped")
        self.awa.call("GET", self.path + "/sheet").ok(409)
        hold = self.house.hold("netting_hold")
        self.awa.call("DELETE", "records/" + hold).ok(202)
        self.awa.approve(hold).ok(403)
        self.kofi.approve(hold).ok()
        self.house.start()
        self.refused(self.awa.post("nettings", obligations=lost), 409, "already")
        self.assertEqual((self.balances(), len(self.files_at_bank())), ([60, 60, 10], 1))
        self.house.end_hold("merchant_hold").ok()
        self.awa.post("nettings", obligations=[other]).ok(201)


class Inquiries(NettingCase):
    def test_the_hold_lets_a_quarantine_ask_about_an_order_that_waited(self):
        self.house.account(1000, kind="nostro", bank="DAKRSNDA", default=True)
        self.house.add_api_bank(banks=self.banks)
        path = "settlements/" + self.awa.post("settlements", **self.debts[3], method="LOCAL_ACH", insufficient_funds="queue").ok()["id"]
        self.house.back_up()
        self.pay_in()
        eventually(lambda: self.awa.get(path)["status"] == "COMPLETED")
        self.house.restore()
        self.house.hold("netting_hold")
        self.pay_in()
        eventually(lambda: self.awa.get(path)["status"] == "COMPLETED")
        self.house.lift_quarantine()


unittest.main()
