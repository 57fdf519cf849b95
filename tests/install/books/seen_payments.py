"""The data folder has outlasted the database, and tells it which payments it has lost."""
import datetime
import json
import os
import re
import shutil
import unittest
import uuid

from books import BooksCase
from house import IBAN, eventually
from restore_case import RestoreCase

SALARIES = "msisdn,amount\n+221773000001,4000\n+221773000002,3000\n"


class Seen(RestoreCase):
    def setUp(self):
        super().setUp()
        self.wallet = self.shop.wallet
        self.house.fund(self.wallet, 20_000, "takings")

    def draft(self, file, more=""):
        return self.shop.call("POST", f"bulk?account={self.wallet['id']}{more}", file, Content_Type="text/csv").ok()

    def approve(self, job, *people, **more):
        for person in people or (self.awa, self.kofi):
            answer = person.post(f"bulk/{job['id']}/approve", digest=job["digest"], checked_unpaid=True, **more)
            if answer.status != 200:
                break
        return answer

    def pay(self, file, **more):
        job = self.approve(self.draft(file), **more).ok()
        eventually(lambda: self.awa.get("bulk/" + job["id"])["state"] == "DONE")
        return job["id"]

    def transfer(self, to, amount, key, **more):
        body = {"sender_msisdn": self.wallet["msisdn"], "receiver_msisdn": to["msisdn"], "amount": str(amount), "currency": "XOF"}
        return self.shop.call("POST", "transfers", body | more, Idempotency_Key=key).ok()["id"]

    def lost(self, *fields):
        return [tuple(one[field] for field in fields) for one in self.awa.get("lost-payments")["data"]]

    def concern(self):
        return [(one["count"], one["sums"][0]["amount"]) for one in self.awa.get("concerns")["data"] if one["kind"] == "lost_transfers"]

    def import_statements(self):
        self.import_later_statement()
        self.operator_shows()


class LostPayroll(Seen):
    def test_no_word_that_it_is_unpaid_sends_its_rows_again(self):
        self.house.back_up()
        lost = self.pay(SALARIES)
        self.house.restore_and_lift_quarantine()
        self.assertEqual(self.lost("state", "job", "row", "amount"), [("left", lost, 2, "4000"), ("left", lost, 3, "3000")])

        self.refused(self.approve(self.draft(SALARIES)), 409, lost + " was lost in a restore")
        saved_anew = self.draft("amount;msisdn\n100;+221773000003\n3000;+221773000002\n")
        self.assertEqual(self.awa.get("bulk/" + saved_anew["id"])["pays_again"], [{"job": lost, "rows": 1, "lost": True}])
        self.refused(self.approve(saved_anew), 409, "was lost in a restore")
        self.refused(self.approve(saved_anew, allow_repeat=True, repeat_of=[]), 409, "was lost in a restore")
        self.approve(self.draft("msisdn,amount\n+221773000003,200\n")).ok()
        self.approve(saved_anew, allow_repeat=True, repeat_of=[lost]).ok()

        self.in_books("update lost_payments set resumed_at = resumed_at - 11 * 86400e6")
        self.assertEqual(self.awa.get("bulk/" + self.draft("amount,msisdn\n4000,+221773000001\n")["id"])["pays_again"], [])
        self.assertIn({"job": lost, "rows": 2, "lost": True}, self.awa.get("bulk/" + self.draft(SALARIES)["id"])["pays_again"])


class LostPayrollAtLevel1(LostPayroll):
    init_flags = ("--controls", "1")


class OlderJobsAtLevel1(Seen):
    init_flags = ("--controls", "1")

    def test_a_job_of_the_backup_pays_no_row_that_a_lost_one_has_sent(self):
        soon = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=10)
        paused = self.approve(self.draft(SALARIES, f"&pay_at={soon:%FT%TZ}")).ok()["id"]
        self.awa.post(f"bulk/{paused}/pause").ok()
        self.house.back_up()
        self.awa.post(f"bulk/{paused}/stop").ok()
        lost = self.pay("msisdn,amount\n+221773000001,4000\n")
        self.house.restore_and_lift_quarantine()
        self.awa.post(f"bulk/{paused}/resume").ok()
        eventually(lambda: self.awa.get("bulk/" + paused)["paid"] == 1)
        self.assertIn(f"row 2 of {lost}", str(self.house.held()))
        self.assertEqual(self.house.balance(self.wallet), 17_000)


class OtherPayerAtLevel1(Seen):
    init_flags = ("--controls", "1")

    def test_a_row_that_the_backup_has_in_flight_does_not_repeat_a_lost_one_with_its_reference(self):
        file, other = "msisdn,amount,reference\n+221773000001,4000,EMP1\n", self.house.wallet(5_000, owner=self.name)
        self.awa.post("connectors/pawapay/hold", reason="outage").ok()
        stopped = self.approve(self.draft(file)).ok()["id"]
        eventually(lambda: self.awa.get("bulk/" + stopped)["in_progress"] == 1)
        self.house.back_up()
        self.awa.post(f"bulk/{stopped}/stop").ok()
        self.release_operator()
        self.wallet, payer = other, self.wallet
        self.pay(file)
        self.house.restore_and_lift_quarantine()
        self.release_operator()
        eventually(lambda: self.awa.get("bulk/" + stopped)["failed"] == 1)
        self.assertEqual(self.house.balance(payer), 20_000)

    def release_operator(self):
        if self.awa.post("connectors/pawapay/release", reason="it works").ok().status == 202:
            self.kofi.approve("connector_hold/pawapay").ok()


class LostPayerAtLevel1(Seen):
    init_flags = ("--controls", "1")

    def test_a_job_of_the_backup_pays_no_row_that_a_lost_account_has_paid(self):
        draft = self.draft(SALARIES)
        self.approve(draft, self.awa).ok()
        self.house.back_up()
        self.wallet = self.house.wallet(7_000, owner=self.name)
        self.pay(SALARIES)
        self.house.restore_and_lift_quarantine()
        self.approve(draft, self.kofi, allow_repeat=True).ok()
        eventually(lambda: len(self.in_review()) == 2)


class LateNodeAtLevel1(Seen):
    init_flags = ("--controls", "1")

    def test_its_files_count_for_a_payroll_that_is_approved_already_and_after_the_next_restore(self):
        folder = self.house.data / "payments_seen"
        self.house.back_up()
        self.pay(SALARIES)
        self.house.stop()
        folder.rename("late")
        self.house.restore()
        again = self.approve(self.draft(SALARIES)).ok()["id"]
        self.house.back_up()
        self.house.stop()
        shutil.copytree("late", folder / "late")
        self.house.restore_and_lift_quarantine()
        self.assertEqual(self.lost("state"), [("left",)] * 2)
        self.awa.post(f"bulk/{again}/resume").ok()
        eventually(lambda: self.awa.get("bulk/" + again)["failed"] + len(self.in_review()) == 2)
        self.assertEqual(self.house.balance(self.wallet), 20_000)


class NeverSent(Seen):
    def test_a_row_that_has_ended_before_it_reached_its_rail_is_no_lost_one(self):
        self.house.back_up()
        self.awa.post("connectors/pawapay/hold", reason="outage").ok()
        job = self.approve(self.draft(SALARIES)).ok()["id"]
        eventually(lambda: self.awa.get("bulk/" + job)["in_progress"] == 2)
        self.awa.post(f"bulk/{job}/stop").ok()
        eventually(lambda: self.awa.get("bulk/" + job)["failed"] == 2)
        self.house.restore_and_lift_quarantine()
        self.assertEqual(self.lost("id"), [])


class OtherBankAtLevel1(Seen):
    init_flags = ("--controls", "1")

    def test_a_row_with_its_old_reference_does_not_go_to_another_bank(self):
        treasury = self.house.account(0, kind="treasury", bank="DAKRSNDA", external_id="SBX-DAKRSNDA-XOF")
        self.house.at_another_bank().add_api_bank(banks=["*"], paying_bank="DAKRSNDA")
        draft = self.draft(f"name,iban,bic,amount\nAissatou Ndiaye,{IBAN},DAKRSNDA,3000\n")
        self.house.back_up()
        self.house.fund(treasury, 50_000_000, "top-up")
        self.approve(draft).ok()
        eventually(lambda: self.awa.get("bulk/" + draft["id"])["paid"] == 1)
        self.house.restore_and_lift_quarantine()
        self.import_later_statement()
        self.approve(draft).ok()
        eventually(lambda: "a restore has lost it" in str(self.house.held()))


class SignedBefore(Seen):
    def test_a_signature_from_before_the_restore_does_not_say_that_it_is_unpaid(self):
        draft = self.draft(SALARIES)
        self.approve(draft, self.awa).ok()
        self.house.back_up()
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        self.assertEqual(self.approve(draft, self.kofi).ok()["state"], "CHECKED")
        self.refused(self.approve(draft, self.kofi), 403, "person")
        self.assertEqual(self.approve(draft, self.awa).ok()["approved_by"], "awa")


class StolenWord(Seen):
    def test_the_revocation_stops_each_job_that_the_key_has_signed(self):
        eve, boss = self.house.enrol("eve", "admin", person=True), self.house.enrol("boss", "approver", self.name, person=True)
        soon = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=1)
        older = self.approve(self.draft(SALARIES, f"&pay_at={soon:%FT%TZ}")).ok()["id"]
        self.house.back_up()
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        draft = self.draft("msisdn,amount\n+221773000003,100\n")
        self.approve(draft, boss, self.awa).ok()
        for person in (self.awa, self.kofi):
            person.post(f"bulk/{older}/resume", checked_unpaid=True).ok()
        self.awa.post(f"bulk/{older}/pause").ok()
        self.assertEqual(eve.post(f"bulk/{older}/resume", checked_unpaid=True).ok()["state"], "PAUSED")
        for thief, job in ((eve, older), (boss, draft["id"])):
            self.awa.ctl("key", "revoke", thief.key_id, "--stolen-since", "2020-01-01T00:00:00Z", "--yes", code=None)
            self.assertEqual(self.awa.get("bulk/" + job)["state"], "STOPPED")


class WithoutAnyBank(BooksCase):
    def test_a_backup_without_an_account_at_a_bank_needs_the_word_too(self):
        payer, worker = self.house.wallet(500), self.house.wallet()
        self.house.back_up()
        self.house.restore(with_new_folder=True)
        job = self.awa.call("POST", "bulk?account=" + payer["id"], f"msisdn,amount\n{worker['msisdn']},100\n", Content_Type="text/csv").ok()
        self.refused(self.kofi.post(f"bulk/{job['id']}/approve", digest=job["digest"]), 409, "may have lost payments")
        self.house.start(settlement_lift_quarantine=re.search(r"--lift-quarantine (\d+)", str(self.awa.get("concerns")))[1])


class OtherSignerAtLevel1(Seen):
    init_flags = ("--controls", "1")

    def test_a_draft_of_the_backup_pays_no_row_again_under_other_references(self):
        draft = self.draft(f"name,msisdn,iban,bic,amount\nAissatou Ndiaye,,{IBAN},DAKRSNDA,3000\nAli Kone,+221773000001,,,4000\n")
        self.house.back_up()
        self.approve(draft).ok()
        eventually(lambda: self.awa.get("bulk/" + draft["id"])["paid"] == 2)
        self.house.restore_and_lift_quarantine()
        self.import_later_statement()
        self.approve(draft, self.kofi, self.awa).ok()
        eventually(lambda: len([one for one in self.house.held() if "approved by kofi" in str(one)]) == 2)
        self.assertEqual(self.house.balance(self.wallet), 20_000)


class LostTransfers(Seen):
    def test_the_hold_stands_until_each_has_come_again_or_two_people_waive_it(self):
        customer = self.house.wallet()
        self.transfer(customer, 50, "in-the-backup")
        self.house.back_up()
        name = str(uuid.uuid4())
        by_key, by_name, anew = self.transfer(customer, 100, "one"), self.transfer(customer, 200, "two", transfer_id=name), self.transfer(customer, 300, "three")
        self.assertIn("three", "".join(file.read_text() for file in (self.house.data / "payments_seen").iterdir()))  # before its answer
        self.house.restore_and_lift_quarantine()
        self.import_statements()
        self.assertEqual(self.lost("id", "state", "idempotency_key"), [(by_key, "missing", "one"), (by_name, "missing", "two"), (anew, "missing", "three")])
        self.assertEqual(self.concern(), [(3, "600")])
        self.assertIn(anew, self.awa.ctl("server", "lost", code=2))
        self.hold_stands("have not come again: 3")

        self.transfer(customer, 100, "one")
        self.transfer(customer, 200, "another", transfer_id=name)
        equal = self.transfer(customer, 300, "a-new-key")
        self.assertEqual(self.lost("id", "state"), [(anew, "missing"), (by_key, "waiting"), (by_name, "waiting")])
        self.assertEqual(self.lost("again")[0], (equal,))
        self.refused(self.awa.put("lost_transfers/anew", ids=["T3"]), 422, "T3")
        self.awa.put("lost_transfers/anew", ids=[anew]).ok(202)
        self.hold_stands("have not come again: 1")
        self.assertIn("its payee loses it", json.dumps(self.kofi.get("records/lost_transfers/anew")))
        self.kofi.approve("lost_transfers/anew").ok()
        self.house.end_hold("merchant_hold").ok()
        self.assertEqual((self.house.balance(customer), self.concern()), (650, []))
        self.awa.ctl("server", "lost")


class StoppedPayroll(Seen):
    def test_one_person_cannot_drop_the_rows_that_it_had_paid(self):
        file = f"msisdn,amount\n{self.house.wallet()['msisdn']},700\n"
        self.house.back_up()
        self.pay(file)
        self.house.restore_and_lift_quarantine()
        self.import_statements()
        again = self.approve(self.draft(file)).ok()["id"]
        eventually(lambda: self.lost("state") == [("waiting",)])
        self.awa.post(f"bulk/{again}/stop").ok()
        self.hold_stands("have not come again: 1")
        self.approve(self.draft(file), allow_repeat=True).ok()
        eventually(lambda: self.house.end_hold("merchant_hold").status == 200)
        self.assertEqual(self.lost("state"), [("made_again",)])


class OtherPayrolls(Seen):
    def test_no_row_of_another_employer_or_of_an_older_job_stands_for_a_lost_one(self):
        file = f"msisdn,amount\n{self.house.wallet()['msisdn']},700\n"
        soon = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=10)
        due_anyway = self.approve(self.draft(file, f"&pay_at={soon:%FT%TZ}")).ok()["id"]
        self.awa.post(f"bulk/{due_anyway}/pause").ok()
        other = self.house.wallet(5_000, owner=self.name)
        self.house.back_up()
        self.pay(file, allow_repeat=True)
        self.house.restore_and_lift_quarantine()
        for person in (self.awa, self.kofi):
            person.post(f"bulk/{due_anyway}/resume", checked_unpaid=True).ok()
        self.wallet = other
        self.approve(self.draft(file)).ok()
        eventually(lambda: len(self.in_review()) == 2)
        self.assertEqual(self.lost("state"), [("missing",)])


class LostNetting(Seen):
    def test_each_of_its_obligations_is_missing_until_it_is_netted_again(self):
        for bank in ("NETACIAB", "NETBSNDA"):
            self.house.account(900, kind="vostro", bank=bank)
        system = self.house.enrol("system")
        owed = [{"obligation_id": name, "from_bank": payer, "to_bank": payee, "amount": amount, "currency": "XOF"}
                for name, payer, payee, amount in (("one", "NETACIAB", "NETBSNDA", "800"), ("two", "NETBSNDA", "NETACIAB", "50"))]
        self.house.back_up()
        system.post("nettings", obligations=owed).ok(201)
        self.house.restore_and_lift_quarantine()
        self.house.end_hold("netting_hold").ok()
        self.import_statements()
        self.hold_stands("have not come again: 2")
        code = re.search(r"code: (\S+?)\. ", system.call("POST", "nettings", {"obligations": owed[:1]}, Idempotency_Key="again")["detail"])[1]
        self.house.agree("lost_request/" + code)
        system.call("POST", "nettings", {"obligations": owed[:1]}, Idempotency_Key="again").ok(201)
        self.assertEqual(self.lost("kind", "name", "state"), [("netted", "two", "missing"), ("netted", "one", "made_again")])


class LostStepOfARun(Seen):
    def test_an_obligation_that_its_run_still_owes_is_missing(self):
        for bank, funds in (("NETACIAB", 900), ("NETBSNDA", 0), ("NETCSNDA", 0)):
            self.house.account(funds, kind="vostro", bank=bank)
        owed = [{"obligation_id": payer, "from_bank": payer, "to_bank": "NETBSNDA", "amount": "900", "currency": "XOF"} for payer in ("NETACIAB", "NETCSNDA")]
        run = self.house.enrol("system").post("nettings", obligations=owed, on_default="decide").ok()["id"]
        self.house.back_up()
        self.awa.post(f"netting-runs/{run}/decide", option="partial", reason="cut-off").ok(202)
        self.kofi.approve("netting_decision/" + run).ok()
        self.house.restore_and_lift_quarantine()
        self.assertEqual(self.lost("name", "state"), [("NETACIAB", "missing")])


class DamagedFile(Seen):
    def test_two_people_must_waive_what_cannot_be_read(self):
        self.house.back_up()
        self.transfer(self.house.wallet(), 100, "one")
        self.house.stop()
        (file,) = (self.house.data / "payments_seen").iterdir()
        file.write_bytes(file.read_bytes().replace(b"one", b"\xff\0e"))
        self.house.restore_and_lift_quarantine()
        self.import_statements()
        self.hold_stands("unknown transfers may be missing")
        self.assertIn(file.stem + ":1", self.awa.ctl("server", "lost", code=2))
        self.house.agree("lost_transfers/asked", ids=[self.lost("id")[0][0]])
        self.house.end_hold("merchant_hold").ok()


class OtherKeysAtLevel1(Seen):
    init_flags = ("--controls", "1")

    def test_a_second_restore_neither_doubles_nor_hides_a_transfer(self):
        customer, name = self.house.wallet(), str(uuid.uuid4())
        self.house.back_up()
        waived = self.transfer(customer, 5_000, "old")
        self.transfer(customer, 200, "named", transfer_id=name)
        reused = self.transfer(self.house.wallet(), 100, "reused")
        self.house.restore_and_lift_quarantine()
        anew = [self.transfer(customer, 5_000, "anew"), self.transfer(customer, 200, "renamed", transfer_id=name), self.transfer(customer, 100, "reused")]
        self.house.agree("lost_transfers/anew", ids=[waived])
        self.assertEqual(self.concern(), [(1, "100")])
        self.house.restore_and_lift_quarantine()
        self.assertEqual(self.lost("id", "state"), [(one, "missing") for one in (reused, *anew)] + [(waived, "waived")])


class LostWallet(Seen):
    def test_a_transfer_comes_again_to_the_wallet_that_is_opened_again(self):
        self.house.back_up()
        customer = self.house.wallet()
        self.transfer(customer, 100, "one")
        self.house.restore_and_lift_quarantine()
        self.house.account(0, kind="wallet", msisdn=customer["msisdn"])
        self.transfer(customer, 100, "one")
        self.assertEqual(self.lost("state"), [("waiting",)])


class KeyOfAnotherPayer(Seen):
    def test_it_does_not_stand_for_the_lost_transfer(self):
        customer, other = self.house.wallet(), self.house.wallet(100, owner=self.name)
        self.house.back_up()
        self.transfer(customer, 100, "17")
        self.house.restore_and_lift_quarantine()
        self.wallet = other
        self.transfer(customer, 100, "17")
        self.assertEqual(self.lost("state"), [("missing",)])


class OlderBackupFirstAtLevel1(Seen):
    init_flags = ("--controls", "1")

    def test_what_came_again_after_too_old_a_backup_is_not_missing_in_the_newer_one(self):
        customer, name = self.house.wallet(), str(uuid.uuid4())

        def pay_both(key):
            self.transfer(customer, 200, key, transfer_id=name)
            self.pay(f"msisdn,amount\n{customer['msisdn']},700\n")

        self.house.back_up()
        os.rename("backup", "older")
        pay_both("first")
        self.house.back_up()
        os.rename("backup", "newer")
        os.rename("older", "backup")
        self.house.restore_and_lift_quarantine()
        pay_both("second")
        shutil.rmtree("backup")
        os.rename("newer", "backup")
        self.house.restore_and_lift_quarantine()
        self.assertEqual((self.lost("state"), self.house.balance(customer)), ([("made_again",)] * 2, 900))


class TwiceLostAtLevel1(Seen):
    init_flags = ("--controls", "1")

    def test_what_has_come_again_and_is_lost_again_is_missing_once(self):
        customer = self.house.wallet()
        self.house.back_up()
        for _ in range(2):
            self.transfer(customer, 100, "one")
            self.pay(f"msisdn,amount\n{customer['msisdn']},700\n")
            self.assertEqual(self.concern(), [])
            self.house.restore_and_lift_quarantine()
            self.assertEqual(self.concern(), [(2, "800")])


class KilledAfterItsCommit(Seen):
    def test_the_next_start_keeps_a_transfer_that_its_process_could_not(self):
        customer = self.house.wallet()
        self.house.back_up()
        made = self.transfer(customer, 100, "one")
        self.house.stop()
        for file in (self.house.data / "payments_seen").iterdir():
            file.write_text("")
        self.house.start()
        self.house.restore_and_lift_quarantine()
        self.assertEqual(self.lost("id", "idempotency_key"), [(made, "one")])


unittest.main()
