"""What the restore drill does not try: each case has a house of its own, whose backup is restored."""
import datetime
import re
import unittest

from house import IBAN, TODAY, eventually
from merchant_case import MerchantCase

SALARIES = "msisdn,amount\n+221773000001,4000\n+221773000002,3000\n"


class RecoveryCase(MerchantCase):
    def setUp(self):
        super().setUp()
        self.wallet, self.other = self.shop.wallet, self.house.wallet(owner=self.name)
        self.house.fund(self.wallet, 20_000, "takings")

    def transfer(self, amount, key, payer=None, payee=None):
        body = {"sender_msisdn": (payer or self.wallet)["msisdn"], "receiver_msisdn": (payee or self.other)["msisdn"], "amount": str(amount), "currency": "XOF"}
        return self.shop.call("POST", "transfers", body, Idempotency_Key=key)

    def payout(self, amount, key):
        body = {"account": self.wallet["id"], "amount": str(amount), "currency": "XOF", "beneficiary": {"name": "Awa Sy", "iban": IBAN, "bank": "DAKRSNDA"}}
        return self.shop.call("POST", "payouts", body, Idempotency_Key=key)

    def items(self, kind):
        return [one for one in self.awa.get("lost-payments")["items"] if one["kind"] == kind]

    def decide(self, *flags):
        name = re.search(r"record approve recovery_decision (\S+)", self.awa.ctl("server", "lost", "decide", *flags, "--reason", "restored"))[1]
        return self.kofi.approve("recovery_decision/" + name)

    def sign_off(self):
        return self.house.end_hold("merchant_hold")

    def balances(self):
        return self.house.balance(self.wallet), self.house.balance(self.other)

    def frozen(self):
        return {one["account"]: one.get("amount") for one in self.awa.get("freezes")["data"]}

    def import_treasury(self):
        shown = self.house.ask_bank("GET", "/sandbox/statements?account=SBX-FILASNDA-XOF&format=camt.053")
        self.house.accept(self.awa.call("POST", "bank-statements?account=" + self.house.treasury["id"], shown).ok())

    def draft(self, file, more=""):
        return self.shop.call("POST", "bulk?account=" + self.wallet["id"] + more, file, Content_Type="text/csv").ok()

    def approve_job(self, job, **more):
        for person in (self.awa, self.kofi):
            answer = person.post(f"bulk/{job['id']}/approve", digest=job["digest"], **more)
            if answer.status != 200:
                break
        return answer

    def pay(self, job):
        self.approve_job(job).ok()
        eventually(lambda: self.awa.get("bulk/" + job["id"])["state"] == "DONE")
        return job["id"]


class Replay(RecoveryCase):
    def test_it_keeps_the_old_order_and_keys_and_skips_what_may_have_come_again(self):
        self.house.back_up()
        new = self.house.wallet(owner=self.name)
        self.transfer(20_000, "all").ok()
        self.transfer(5_000, "back", self.other, self.wallet).ok()
        self.transfer(700, "replaced").ok()
        self.transfer(300, "to-new", payee=new).ok()
        self.house.restore_and_lift_quarantine()
        again = self.transfer(700, "under-a-new-key").ok(202)["id"]
        self.assertEqual(self.balances(), (20_000, 0))
        self.assertEqual([one["can_be_replayed"] for one in self.items("transfer")], [True, True, False, False])
        self.assertIn(again, self.items("transfer")[2]["what"])

        reopened = self.house.account(0, kind="wallet", msisdn=new["msisdn"], owner=self.name)
        self.decide().ok()
        self.assertEqual((*self.balances(), self.house.balance(reopened)), (4_700, 15_000, 300))
        self.assertEqual(self.transfer(20_000, "all").ok()["status"], "CONFIRMED")
        self.refused(self.transfer(19_000, "all"), 409, "idempotency_mismatch")
        (replaced,) = self.items("transfer")
        for kind in ("lost_transfers", "lost_payment"):
            self.refused(self.awa.call("PUT", f"records/{kind}/{replaced['id']}", {"value": {}}), 422, "recovery_decision")
        self.decide("--waive", replaced["id"]).ok()
        self.sign_off().ok()
        eventually(lambda: self.balances() == (4_000, 15_700))
        self.assertEqual(self.frozen(), {})


class StillOpen(RecoveryCase):
    def test_the_sign_off_freezes_it_or_puts_it_into_suspense(self):
        self.house.back_up()
        self.transfer(700, "lost").ok()
        self.ended("payouts/" + self.payout(4_000, "paid").ok()["id"])
        self.house.restore()
        self.refused(self.sign_off(), 409, "quarantine")
        self.house.lift_quarantine()
        self.assertEqual([one["amount"] for one in self.items("sent")], ["4000"])

        self.import_treasury()
        hold = self.house.hold("merchant_hold")
        self.refused(self.kofi.approve(hold), 409, "since the sign-off was requested")
        (line,) = self.items("line")
        self.assertEqual((line["account"], self.items("sent")), (self.wallet["id"], []))
        self.awa.call("DELETE", "records/" + hold).ok(202)
        self.refused(self.awa.approve(hold), 403, "same_person")
        self.assertIn("go to suspense", " ".join(self.kofi.get("records/" + hold)["proposal"]["words"]))
        self.kofi.approve(hold).ok()

        self.assertEqual((self.balances(), self.frozen()), ((20_000, 0), {self.wallet["id"]: "4700"}))
        self.assertIn(line["id"], [one["item"] for one in self.awa.get("suspense")["data"]])
        self.assertEqual(self.awa.get("records/netting_hold")["data"], [])
        for _ in ("before", "after a restart"):
            self.refused(self.payout(4_000, "paid"), 409, "it was paid before")
            self.house.start()
        self.refused(self.transfer(16_000, "too-much"), 409, "account_unavailable")


class TightWallet(RecoveryCase):
    def disburse(self, amount, key):
        body = {"type": "disburse", "account": self.wallet["id"], "payee_msisdn": "+221773000001", "amount": str(amount), "currency": "XOF"}
        return self.shop.call("POST", "payments/initiate", body, Idempotency_Key=key).ok()["id"]

    def test_a_new_order_does_not_take_the_money_of_a_lost_one(self):
        self.house.back_up()
        self.transfer(4_000, "kept").ok()
        self.ended("payments/" + self.disburse(15_000, "lost"))
        self.house.restore_and_lift_quarantine()
        new = self.disburse(19_000, "new")
        self.assertEqual(self.ended("payments/" + self.disburse(15_000, "lost"))["outcome"], "succeeded")
        self.decide().ok()
        self.sign_off().ok()
        self.assertEqual((self.ended("payments/" + new)["outcome"], self.balances(), self.frozen()), ("failed", (1_000, 4_000), {}))


class Controls(RecoveryCase):
    def test_a_lost_freeze_comes_first_and_is_entered_again_or_waived_by_name(self):
        self.house.back_up()
        self.transfer(700, "before-the-freeze").ok()
        for wallet in (self.wallet, self.other):
            self.awa.post("freezes", account=wallet["id"], reason="a court's order").ok(201)
        self.house.restore_and_lift_quarantine()
        self.assertEqual(len(self.items("control")), 2)
        self.refused(self.decide(), 409, "Enter it again first")
        self.refused(self.sign_off(), 409, "Enter it again first")

        self.awa.post("freezes", account=self.wallet["id"], reason="entered again").ok(201)
        (other,) = self.items("control")
        self.assertIn(self.other["id"], other["what"])
        self.decide("--waive", other["id"]).ok()
        self.assertIn("cannot make this payment", self.items("transfer")[0]["skipped_because"])
        self.assertEqual(self.balances(), (20_000, 0))

        # Programs of the release with schema 78 remove each hold by itself.
        self.house.end_hold("netting_hold").ok()
        for freeze in (one["id"] for one in self.awa.get("freezes")["data"] if "restore" in one["id"]):
            self.awa.ctl("compliance", "lift", freeze, "--reason", "the freezes are back")
            self.kofi.approve("freeze/" + freeze).ok()
        self.sign_off().ok()


class UnsentOrders(RecoveryCase):
    def test_it_is_sent_unless_its_sender_had_cancelled_it_or_two_people_do(self):
        self.awa.post("connectors/pawapay/hold", reason="its operator is down").ok()
        orders = [self.shop.post("payments/initiate", type="disburse", account=self.wallet["id"], payee_msisdn="+221773000001",
                                 amount=amount, currency="XOF").ok()["id"] for amount in ("400", "300", "200")]
        eventually(lambda: all(self.awa.get("settlements/" + one)["status"] == "FUNDS_LOCKED" for one in orders))
        self.house.back_up()
        self.shop.post(f"payments/{orders[2]}/cancel", reason="it is paid in cash").ok()
        self.house.restore_and_lift_quarantine()
        self.awa.post("connectors/pawapay/release", reason="it is back").ok()
        self.assertEqual([one["id"] for one in self.items("order")], orders)
        self.refused(self.shop.post(f"payments/{orders[0]}/cancel", reason="again"), 409, "sign-off")
        self.decide("--cancel", orders[0]).ok()
        self.sign_off().ok()
        self.assertEqual([self.ended("payments/" + one)["outcome"] for one in orders], ["failed", "succeeded", "failed"])
        self.assertEqual(self.house.balance(self.wallet), 19_700)


class FileBank(RecoveryCase):
    def test_nothing_leaves_until_a_later_statement_and_one_of_the_future_proves_nothing(self):
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine()
        self.sign_off().ok()
        self.assertEqual(self.transfer(1, "on-the-same-day").ok()["status"], "CONFIRMED")
        payout = self.payout(400, "new").ok()["id"]
        self.house.accept(self.house.upload(self.house.treasury, 10_000_000, [], day=TODAY + datetime.timedelta(1)))
        eventually(self.house.held)
        self.assertEqual(self.house.in_books(f"select shown from restored_accounts where type_id('acc', account_id) = '{self.house.treasury['id']}'"), "f")

        self.house.in_books("update restored_accounts set since = since - interval '1 day'")
        self.house.accept(self.house.upload(self.house.treasury, 10_000_000, []))
        self.assertEqual(self.ended("payouts/" + payout)["outcome"], "succeeded")


class Payroll(RecoveryCase):
    def test_a_lost_one_is_a_duplicate_whatever_its_approvers_say(self):
        draft = self.draft(f"msisdn,amount\n{self.other['msisdn']},900\n")
        self.house.back_up()
        lost = self.pay(self.draft(SALARIES))
        self.pay(draft)
        self.house.restore_and_lift_quarantine()
        if self.awa.get("lost-payments")["hold"]:
            self.refused(self.approve_job(self.draft("msisdn,amount\n+221773000003,100\n")), 409, "until the recovery has ended")
            self.decide("--waive", *(one["id"] for one in self.items("sent"))).ok()
            self.sign_off().ok()

        self.refused(self.approve_job(self.draft(SALARIES)), 409, lost + " was lost in a restore")
        self.refused(self.approve_job(draft), 409, "was lost in a restore")
        saved_anew = self.draft("amount;msisdn\n100;+221773000003\n3000;+221773000002\n")
        self.assertEqual(self.awa.get("bulk/" + saved_anew["id"])["pays_again"], [{"job": lost, "rows": 1, "lost": True}])
        self.refused(self.approve_job(saved_anew, allow_repeat=True, repeat_of=[]), 409, "was lost in a restore")
        self.approve_job(self.draft("msisdn,amount\n+221773000003,200\n")).ok()
        self.approve_job(saved_anew, allow_repeat=True, repeat_of=[lost]).ok()

        self.house.in_books("update lost_payments set resumed_at = resumed_at - 11 * 86400e6")
        self.assertEqual(self.awa.get("bulk/" + self.draft("amount,msisdn\n4000,+221773000001\n")["id"])["pays_again"], [])
        self.assertIn({"job": lost, "rows": 2, "lost": True}, self.awa.get("bulk/" + self.draft(SALARIES)["id"])["pays_again"])


class PayrollOfTheBackup(RecoveryCase):
    def test_its_own_rows_count_once_and_a_replaced_one_is_not_resumed(self):
        files = [f"msisdn,amount\n{self.other['msisdn']},{rows}\n" for rows in ("900\n+221773000001,100", "800")]
        due = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=1)
        jobs = [self.draft(file, "&pay_at=" + due.strftime("%Y-%m-%dT%H:%M:%SZ")) for file in files]
        for job in jobs:
            self.approve_job(job).ok()
        self.house.back_up()
        self.awa.post(f"bulk/{jobs[1]['id']}/stop").ok()
        self.house.with_movable_clock().start()
        self.house.move_clock(7200)
        eventually(lambda: self.awa.get("bulk/" + jobs[0]["id"])["state"] == "DONE")
        self.approve_job(replacement := self.draft(files[1]), allow_repeat=True).ok()
        eventually(lambda: self.awa.get("bulk/" + replacement["id"])["state"] == "DONE")

        self.house.restore_and_lift_quarantine()
        self.refused(self.awa.post(f"bulk/{jobs[0]['id']}/resume"), 409, "until the recovery has ended")
        self.operator.stated = 1_000_000
        self.bank_shows(self.operator, *((-100, one["reference"]) for one in self.awa.get("lost-payments")["data"] if one["kind"] == "row"))
        self.decide().ok()
        self.sign_off().ok()
        self.refused(self.awa.post(f"bulk/{jobs[1]['id']}/resume"), 409, replacement["id"] + " was lost in a restore")
        self.awa.post(f"bulk/{jobs[0]['id']}/resume").ok()
        eventually(lambda: self.awa.get("bulk/" + jobs[0]["id"])["state"] == "DONE")
        self.assertEqual((self.balances(), self.awa.get("bulk/" + jobs[0]["id"])["failed"]), ((18_200, 1_700), 0))


class Netting(RecoveryCase):
    def test_a_lost_one_is_listed_and_comes_again_by_two_peoples_word(self):
        payer, _ = (self.house.account(funds, kind="vostro", bank=bank) for funds, bank in ((500, "LOSTCIAB"), (0, "LOSTSNDA")))
        netting = {"obligations": [{"obligation_id": "O-1", "from_bank": "LOSTCIAB", "to_bank": "LOSTSNDA", "amount": "30", "currency": "XOF"}]}
        self.house.back_up()
        self.awa.call("POST", "nettings", netting, Idempotency_Key="lost").ok()
        self.house.restore_and_lift_quarantine()
        self.assertEqual([one["can_be_replayed"] for one in self.items("transfer")], [False])
        refusal = self.awa.call("POST", "nettings", netting, Idempotency_Key="lost").ok(409)
        self.house.agree("lost_request/" + re.search(r"code: ([\w-]+)", refusal["detail"])[1])
        self.awa.call("POST", "nettings", netting).ok(409)
        self.awa.call("POST", "nettings", netting, Idempotency_Key="lost").ok()
        self.assertEqual((self.items("transfer"), self.house.balance(payer)), ([], 470))


class DataFolder(RecoveryCase):
    def warnings(self):
        self.awa.call("DELETE", "records/" + self.house.hold("merchant_hold")).ok(202)
        return " ".join(self.kofi.get("records/" + self.house.hold("merchant_hold"))["proposal"]["words"])

    def test_the_signers_read_what_it_cannot_tell(self):
        self.pay(self.draft(SALARIES))
        self.house.back_up()
        for amount in (100, 200):
            self.transfer(amount, f"key-{amount}").ok()
        self.house.stop()
        newest = max((self.house.data / "payments_seen").glob("*.*"))
        newest.write_text(newest.read_text().replace("key-100", "key-101"))
        self.house.restore_and_lift_quarantine()
        self.assertIn("has lost lines", self.warnings())
        self.assertNotIn("not to upload", self.warnings())

        self.house.restore_and_lift_quarantine(with_new_folder=True)
        self.assertRegex(self.warnings(), "not to upload one again: " + self.wallet["id"])


if __name__ == "__main__":
    unittest.main()
