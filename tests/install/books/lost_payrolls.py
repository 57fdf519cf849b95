"""A payroll that a backup has lost comes again. Its rows keep their money, and none is paid twice."""
import datetime
import unittest

from house import IBAN, TODAY, eventually
from restore_case import RestoreCase


class Payroll(RestoreCase):
    def draft(self, file, policy="continue", more=""):
        return self.shop.call("POST", f"bulk?account={self.shop.wallet['id']}&policy={policy}{more}", file, Content_Type="text/csv").ok()

    def approve(self, rows, policy="continue"):
        file = "msisdn,amount\n" + "".join(f"{wallet['msisdn']},{amount}\n" for wallet, amount in rows)
        return self.sign(self.draft(file, policy), self.awa, self.kofi)

    def sign(self, job, *people, checked_unpaid=True):
        for person in people:
            person.post(f"bulk/{job['id']}/approve", digest=job["digest"], checked_unpaid=checked_unpaid).ok()
        return job["id"]

    def is_refused(self, job, person):
        self.refused(person.post(f"bulk/{job['id']}/approve", digest=job["digest"], allow_repeat=True), 409, "may have lost payments")

    def wait_for(self, job, **counts):
        eventually(lambda: counts.items() <= self.awa.get("bulk/" + job).items())


class LongPayroll(Payroll):
    def test_rows_beyond_its_first_portion_keep_their_money(self):
        worker = self.house.wallet()
        rows = [(worker, 100)] * 250
        self.house.fund(self.shop.wallet, 25_000, "takings")
        self.house.back_up()
        self.wait_for(self.approve(rows, "all_or_nothing"), state="DONE")
        self.house.restore_and_lift_quarantine()
        outward, again = self.disburse(self.shop.wallet, 5_000, self.shop), self.approve(rows, "all_or_nothing")
        self.import_later_statement()
        self.operator_shows()
        eventually(lambda: self.house.end_hold("merchant_hold").status == 200)
        self.wait_for(again, state="DONE", paid=250)
        self.assertEqual((self.house.balance(worker), self.end_of(outward)), (25_000, "insufficient_funds"))


class PausedPayroll(Payroll):
    def test_it_keeps_the_hold_while_it_has_rows_to_send(self):
        self.house.fund(self.shop.wallet, 25_000, "takings")
        self.house.agree("risk_rule/large", check="amount", above="100", currency="XOF", action="hold", text="large")
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine()
        worker = self.house.wallet()
        job = self.approve([(worker, 101)] + [(worker, 100)] * 149, "stop_on_error")
        eventually(lambda: len(self.in_review()) == 100)
        self.awa.post(f"bulk/{job}/pause").ok()
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands(f"The payroll {job}")
        for signer in (self.awa, self.kofi):
            self.refused(signer.post(f"settlements/{max(self.in_review())}/cancel", reason="stuck"), 409, "two people can reject it")
        self.awa.post(f"bulk/{job}/stop").ok()
        self.wait_for(job, failed=100)
        self.house.end_hold("merchant_hold").ok()
        self.assertEqual(self.house.balance(worker), 0)


class CheckedPayroll(Payroll):
    def test_no_ceiling_or_fraud_rule_drops_a_row_that_may_be_lost(self):
        full, other = self.house.merchant("worker", 4_000).wallet, self.house.wallet()
        self.house.fund(self.shop.wallet, 7_000, "takings")
        self.house.agree("wallet_limits/XOF-0", balance_max="5000")
        self.house.agree("risk_rule/large", check="amount", above="3500", currency="XOF", action="refuse", text="large")
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine()
        self.approve([(full, 3_000), (other, 4_000)], "all_or_nothing")
        eventually(lambda: len(self.in_review()) == 2)
        self.import_later_statement()
        self.operator_shows()
        self.hold_stands("The first of 2")


class ApprovedAgain(Payroll):
    """A draft of the backup was paid. Now the other person signs last, so its rows get other references."""
    file, debit = "msisdn,amount\n+221773000001,4000\n", 4_040  # with the operator's charge
    reason = "has other references"

    def again(self, draft):
        return draft

    def statements_show(self, reference):
        self.import_later_statement()
        self.operator_shows((-self.debit, reference))
        return self.operator

    def test_a_row_that_a_booked_debit_may_have_paid_needs_two_people(self):
        wallet = self.shop.wallet
        self.house.fund(wallet, 20_000, "takings")
        draft = self.draft(self.file)
        self.house.back_up()
        self.wait_for(self.sign(draft, self.awa, self.kofi), state="DONE", paid=1)
        reference = self.in_books("select reference from settlement_transactions where job is not null")
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        self.house.end_hold("netting_hold").ok()
        self.sign(self.again(draft), self.kofi, self.awa)
        eventually(lambda: "has other references" in str(self.house.held()))
        (found,) = self.breaks_of(self.statements_show(reference))
        self.close(found, book_to=wallet["id"])
        self.awaits_two_people()
        self.assertEqual(self.house.balance(wallet), 20_000 - self.debit)

    def awaits_two_people(self):
        self.house.end_hold("merchant_hold").ok()
        eventually(lambda: self.reason in (held := str(self.house.held())) and "goes on by itself" not in held)


class UploadedAgain(ApprovedAgain):
    debit, reason = 4_000, "a debit of 4 000 XOF"

    def again(self, _):
        return self.draft(self.file)

    def statements_show(self, _):
        return super().statements_show("a salary")


class WithAWalletSince(ApprovedAgain):
    def again(self, _):
        self.house.account(0, kind="wallet", msisdn="+221773000001")
        return self.draft(self.file)

    def awaits_two_people(self):
        self.hold_stands(self.reason)


class AfterTheHold(Payroll):
    def test_each_approver_of_a_later_file_says_that_no_lost_debit_has_paid_it(self):
        wallet, other = self.shop.wallet, self.house.wallet(5_000)
        self.house.fund(wallet, 20_000, "takings")
        draft = self.draft(ApprovedAgain.file)
        of_other = self.awa.call("POST", "bulk?account=" + other["id"], ApprovedAgain.file, Content_Type="text/csv").ok()
        self.house.back_up()
        self.wait_for(self.sign(draft, self.awa, self.kofi), state="DONE", paid=1)
        reference = self.in_books("select reference from settlement_transactions where job is not null")
        self.house.restore_and_lift_quarantine(with_new_folder=True)
        self.house.end_hold("netting_hold").ok()
        self.import_later_statement()
        self.operator_shows((-4_000, reference))
        (found,) = self.breaks_of(self.operator)
        self.close(found, book_to=wallet["id"])
        self.house.end_hold("merchant_hold").ok()
        self.is_refused(of_other, self.kofi)  # a later statement may show its debit
        self.days_pass(32)
        self.in_books("alter table records disable trigger append_only; update records set at = at - interval '32 days' where kind = 'merchant_hold';"
                      "alter table records enable trigger append_only")
        self.sign(of_other, self.kofi, checked_unpaid=False)

        self.is_refused(self.house.enrol("payroll-system").post(f"bulk/{draft['id']}/correct", rows=[{"row": 2, "amount": "3999"}]).ok(), self.awa)
        job = self.draft(ApprovedAgain.file)
        self.is_refused(job, self.awa)
        self.sign(job, self.awa)
        self.is_refused(job, self.kofi)
        self.kofi.ctl("bulk", "approve", job["id"], "--checked-unpaid", "--no-wait", code=2)
        self.assertEqual(self.awa.get("bulk/" + job["id"])["approved_by"], "kofi")


class WithoutItsDebit(Payroll):
    """The hold ends, and no statement has shown a lost payment."""

    def setUp(self):
        super().setUp()
        self.house.fund(self.shop.wallet, 20_000, "takings")

    def restore_and_end_the_holds(self):
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine()
        self.house.end_hold("netting_hold").ok()
        self.import_later_statement()
        self.operator_shows()
        self.house.end_hold("merchant_hold").ok()

    def paused_job(self):
        soon = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=10)
        job = self.sign(self.draft(ApprovedAgain.file, more=f"&pay_at={soon:%FT%TZ}"), self.awa, self.kofi)
        self.awa.post(f"bulk/{job}/pause").ok()
        return job


class DebitAfterTheApproval(WithoutItsDebit):
    def test_rows_wait_until_it_proves_to_be_that_of_another_account(self):
        other = self.house.wallet(5_000)
        self.restore_and_end_the_holds()
        job = self.paused_job()
        self.bank_shows(self.operator, (-4_000, "a salary"))
        (found,) = self.breaks_of(self.operator)
        self.awa.post(f"bulk/{job}/resume").ok()
        eventually(lambda: found["id"] in str(self.house.held()))
        self.close(found, book_to=other["id"])
        self.wait_for(job, state="DONE", paid=1)


class BeforeAnyDebit(WithoutItsDebit):
    def test_no_file_is_approved_and_no_older_job_resumed_without_the_word_that_it_is_unpaid(self):
        job = self.paused_job()
        self.restore_and_end_the_holds()
        self.house.agree("bulk_limits/XOF", one_person_max="500")
        small = self.draft("msisdn,amount\n+221773000002,100\n")
        self.is_refused(small, self.awa)
        self.assertEqual(self.awa.get("bulk/" + self.sign(small, self.awa))["state"], "CHECKED")
        self.refused(self.awa.call("POST", f"bulk/{job}/resume", "{}", Content_Type="text/plain"), 409, "may have lost payments")
        self.refused(self.house.enrol("scheduler").post(f"bulk/{job}/resume", checked_unpaid=True), 403, "person")
        self.assertEqual(self.awa.get("bulk/" + job)["state"], "PAUSED")
        self.assertIn("a second person must say so", self.awa.ctl("bulk", "resume", job, "--checked-unpaid", code=2))
        self.refused(self.awa.post(f"bulk/{job}/resume", checked_unpaid=True), 403, "person")
        self.assertEqual(self.awa.get("bulk/" + job)["state"], "PAUSED")
        self.kofi.ctl("bulk", "resume", job, "--checked-unpaid", code=2)
        self.wait_for(job, state="DONE", paid=1)
        self.assertIn('"checked_unpaid":true', self.in_books("select payload from events where kind = 'bulk.resumed'"))


class InReviewAtTheBackup(WithoutItsDebit):
    def test_its_release_after_the_hold_must_know_of_the_restore(self):
        self.house.agree("risk_rule/large", check="amount", above="3000", currency="XOF", action="hold", text="large")
        job = self.sign(self.draft(ApprovedAgain.file), self.awa, self.kofi)
        (row,) = eventually(self.in_review)
        self.restore_and_end_the_holds()
        self.house.release(row)
        eventually(lambda: "a backup was restored" in str(self.house.held()))
        self.assertEqual(self.house.balance(self.shop.wallet), 20_000)
        self.house.release(row)
        self.wait_for(job, paid=1)


class AfterTwoRestores(WithoutItsDebit):
    def test_a_release_under_the_older_hold_does_not_cover_the_newer_one(self):
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine()
        self.house.open_on(range(1, 8))
        self.shop.payout(self.shop.wallet, 4_000).ok()
        (order,) = eventually(self.in_review)
        self.house.open_on([(TODAY + datetime.timedelta(3)).isoweekday()])
        self.house.release(order)
        self.restore_and_end_the_holds()
        newer = self.in_books("select max(name) from records where kind = 'merchant_hold'")
        self.house.open_on(range(1, 8))
        eventually(lambda: newer in str(self.house.held()))
        self.assertEqual(self.house.balance(self.shop.wallet), 20_000)


class StoppedUnderTheHold(WithoutItsDebit):
    def test_no_row_leaves_although_only_a_statement_can_end_it(self):
        self.house.back_up()
        self.house.wallet(1)
        self.house.restore_and_lift_quarantine()
        job = self.sign(self.draft(ApprovedAgain.file + "+221773000002,100\n"), self.awa, self.kofi)
        eventually(lambda: len(self.in_review()) == 2)
        self.awa.post(f"bulk/{job}/stop").ok()
        self.house.release(min(self.in_review()))
        self.import_later_statement()
        self.operator_shows()
        self.house.end_hold("merchant_hold").ok()
        self.wait_for(job, state="STOPPED", failed=2, paid=0)


class PaidAndThenStopped(WithoutItsDebit):
    def test_a_replaced_draft_warns_too(self):
        draft = self.draft(ApprovedAgain.file)["id"]
        self.restore_and_end_the_holds()
        newer = self.draft(ApprovedAgain.file, more="&replaces=" + draft)["id"]
        self.assertRegex(self.awa.get("bulk/" + draft)["note"], f"{newer}.*may have been paid")
        self.assertIn("may have been paid", self.awa.download(f"bulk/{draft}/result").decode())

    def test_its_result_warns_of_each_row_and_a_new_upload_is_a_repeat(self):
        worker = self.house.wallet()
        self.house.open_on([(TODAY + datetime.timedelta(3)).isoweekday()])
        self.house.agree("risk_rule/large", check="amount", above="3500", currency="XOF", action="hold", text="large")
        file = f"name,msisdn,iban,bic,amount\nAissatou Ndiaye,,{IBAN},DAKRSNDA,3000\nAli Kone,{worker['msisdn']},,,4000\n"
        job = self.sign(self.draft(file), self.awa, self.kofi)
        self.wait_for(job, in_progress=2)
        self.house.back_up()
        self.house.open_on(range(1, 8))
        self.wait_for(job, paid=1)
        self.house.restore()
        eventually(lambda: len(self.in_review()) == 2)
        self.house.lift_quarantine()
        self.awa.post(f"bulk/{job}/stop").ok()
        self.wait_for(job, failed=1)
        self.house.open_on(range(1, 8))  # while the row is in review
        self.import_later_statement()
        self.house.release(*self.in_review())
        self.wait_for(job, failed=2)
        self.awa.post("reconciliations").ok()
        (found,) = self.house.open_breaks()
        self.close(found, book_to=self.shop.wallet["id"])
        self.assertIn("may have been paid", self.awa.get("bulk/" + job)["note"])
        self.assertEqual(self.awa.download(f"bulk/{job}/result").decode().count("may have been paid"), 2)
        self.assertEqual([twin["job"] for twin in self.awa.get("bulk/" + self.draft(file)["id"])["pays_again"]], [job])


unittest.main()
