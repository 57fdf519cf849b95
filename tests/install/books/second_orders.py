"""Disbursements and rows of payrolls that are ordered a second time."""
import datetime
import json
import re
import unittest
import uuid

from house import IBAN, eventually
from merchant_case import MerchantCase, slice_of


def soon():
    return (datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=10)).strftime("&pay_at=%Y-%m-%dT%H:%M:%SZ")


class OrderCase(MerchantCase):
    def disburse(self, amount, number="+221773000002", **terms):
        return self.shop.post("payments/initiate", type="disburse", account=self.shop.wallet["id"], payee_msisdn=number,
                              amount=str(amount), currency="XOF", **terms).ok()

    def unpaid(self, amount, **terms):
        self.house.fund(self.shop.wallet, 100_000, uuid.uuid4().hex)
        self.house.bank_does_next("refuse", op="SEND", bank="PAWA-SN")
        payment = self.ended("payments/" + self.disburse(amount, **terms)["id"])
        self.assertEqual(payment["outcome"], "failed")
        return payment

    def why_held(self, payment):
        (held,) = (one for one in self.house.held() if one["settlement"] == payment["id"])
        return held["why"]

    def payout(self, amount, reference):
        return self.shop.post("payouts", account=self.shop.wallet["id"], amount=str(amount), currency="XOF", reference=reference,
                              beneficiary={"name": "Aminata Sow", "iban": IBAN, "bank": "DAKRSNDA"}).ok()

    def draft(self, rows, titles="msisdn,amount", query=""):
        return self.shop.call("POST", "bulk?account=" + self.shop.wallet["id"] + query, f"{titles}\n{rows}\n", Content_Type="text/csv").ok()

    def approve(self, job, **terms):
        """Returns the answer to the last signature that the file needs, or the first refusal."""
        first = self.awa.post(f"bulk/{job['id']}/approve", digest=job["digest"], **terms)
        return self.kofi.post(f"bulk/{job['id']}/approve", digest=job["digest"], **terms) if first.status == 200 else first

    def payroll(self, rows, titles="msisdn,amount", query=""):
        job = self.draft(rows, titles, query)
        self.approve(job).ok()
        return job


class Disbursements(OrderCase):
    def test_it_is_a_new_payment_that_names_the_old_one_and_is_paid_once(self):
        old = self.unpaid(7_001)
        self.assertIn("retry", self.awa.get("settlements/" + old["id"])["actions"])
        new = self.shop.post(f"payments/{old['id']}/retry").ok(202)
        self.assertEqual((self.ended("payments/" + new["id"])["outcome"], new["retry_of"]), ("succeeded", old["id"]))
        self.assertEqual(self.shop.post(f"payments/{old['id']}/retry")["id"], new["id"])
        self.refused(self.awa.post(f"settlements/{old['id']}/retry"), 409, new["id"])
        self.refused(self.shop.post(f"payments/{new['id']}/retry"), 409, "ended unpaid")
        self.assertEqual((self.shop.get("payments/" + old["id"])["outcome"], self.house.balance(self.shop.wallet)), ("failed", 100_000 - 7_001))
        self.assertNotIn(old["id"], json.dumps(self.awa.get("settlements?still_owed=true")))

    def test_it_is_reviewed_if_its_sender_has_ordered_an_payment_of_debt(self):
        old = self.unpaid(7_002)
        equal = self.ended("payments/" + self.disburse(7_002)["id"])
        self.assertIn(equal["id"], self.why_held(self.awa.post(f"settlements/{old['id']}/retry").ok()))

    def test_it_is_reviewed_if_its_sender_has_made_an_equal_transfer_since(self):
        old = self.unpaid(7_005)
        payee = self.awa.post("accounts", kind="wallet", currency="XOF", msisdn=old["payee_msisdn"]).ok()
        equal = self.shop.transfer(self.shop.wallet, payee, 7_005).ok()
        self.assertIn(equal["id"], self.why_held(self.shop.post(f"payments/{old['id']}/retry").ok()))

    def test_an_equal_order_of_its_sender_is_reviewed_after_the_house_has_ordered_it_again(self):
        old = self.unpaid(706)
        new = self.ended("payments/" + self.awa.post(f"payments/{old['id']}/retry").ok()["id"])
        self.assertIn(new["id"], self.why_held(self.disburse(706)))
        self.assertEqual(self.ended("payments/" + self.disburse(707)["id"])["outcome"], "succeeded")

    def test_it_is_reviewed_if_its_sender_has_paid_its_reference_to_a_bank_account_since(self):
        old = self.unpaid(7_006, reference="INV-6")
        equal = self.payout(7_006, "INV-6")
        self.assertIn(equal["id"], self.why_held(self.awa.post(f"payments/{old['id']}/retry").ok()))

    def test_it_is_reviewed_if_its_sender_has_paid_its_reference_to_another_number_since(self):
        old = self.unpaid(7_007, reference="INV-7")
        equal = self.disburse(7_007, "+221773000003", reference="INV-7")
        self.assertIn(equal["id"], self.why_held(self.awa.post(f"payments/{old['id']}/retry").ok()))

    def test_it_is_reviewed_if_its_sender_had_paid_its_reference_to_a_bank_account_before(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        equal = self.payout(731, "INV-31")
        old = self.unpaid(731, reference="INV-31")
        self.assertIn(equal["id"], self.why_held(self.shop.post(f"payments/{old['id']}/retry").ok()))

    def test_it_is_reviewed_if_its_sender_had_paid_its_reference_to_its_payee_before(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        equal = self.ended("payments/" + self.disburse(732, reference="INV-32")["id"])
        old = self.unpaid(732, reference="INV-32")
        self.assertIn(equal["id"], self.why_held(self.shop.post(f"payments/{old['id']}/retry").ok()))

    def test_it_is_paid_if_an_earlier_payment_to_its_payee_had_another_reference(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        self.ended("payments/" + self.disburse(733, reference="May")["id"])
        old = self.unpaid(733, reference="June")
        self.assertEqual(self.ended("payments/" + self.shop.post(f"payments/{old['id']}/retry").ok()["id"])["outcome"], "succeeded")

    def test_a_reference_of_four_payees_names_no_debt_but_each_payee_still_does(self):
        failed = [self.unpaid(735, number=f"+22177300010{i}", reference="Bonus") for i in range(4)]
        equal = self.ended("payments/" + self.disburse(735, "+221773000103", reference="Bonus")["id"])
        for old in failed[:3]:
            self.assertEqual(self.ended("payments/" + self.shop.post(f"payments/{old['id']}/retry").ok()["id"])["outcome"], "succeeded")
        self.assertEqual(self.ended("payments/" + self.disburse(735, "+221773000104", reference="Bonus")["id"])["outcome"], "succeeded")
        self.assertIn(equal["id"], self.why_held(self.shop.post(f"payments/{failed[3]['id']}/retry").ok()))
        self.assertIn("already ordered again", self.why_held(self.disburse(735, "+221773000100", reference="Bonus")))

    def test_it_is_reviewed_if_a_payroll_has_paid_its_payee_since(self):
        old = self.unpaid(7_008)
        self.payroll(old["payee_msisdn"] + ",7008")
        (row,) = eventually(lambda: self.awa.get("settlements?status=COMPLETED&amount=7008&currency=XOF")["data"])
        self.assertIn(row["id"], self.why_held(self.shop.post(f"payments/{old['id']}/retry").ok()))

    def test_it_is_paid_if_the_same_amount_went_to_somebody_else_since(self):
        old = self.unpaid(7_009, reference="INV-9")
        self.payout(7_009, "INV-10")
        self.disburse(7_009, "+221773000003", reference="INV-11")
        self.assertEqual(self.ended("payments/" + self.shop.post(f"payments/{old['id']}/retry").ok()["id"])["outcome"], "succeeded")

    def test_equal_payments_of_each_kind_are_reviewed_after_a_retry_also_after_a_restart(self):
        old = self.unpaid(710, number="+221773000010", reference="INV-12")
        new = self.ended("payments/" + self.shop.post(f"payments/{old['id']}/retry").ok()["id"])
        self.house.start()
        self.assertIn(new["id"], self.why_held({"id": slice_of(self.payout(710, "INV-12")["id"])}))
        job = self.draft("+221773000010,710")
        self.refused(self.approve(job), 409, new["id"])
        self.approve(job, allow_matches_up_to=job["last_matching_payment"]).ok()
        eventually(lambda: sum(new["id"] in one["why"] for one in self.house.held()) == 2)
        payee = self.awa.post("accounts", kind="wallet", currency="XOF", msisdn=old["payee_msisdn"]).ok()
        self.assertIn(new["id"], self.why_held(self.shop.transfer(self.shop.wallet, payee, 710).ok()))

    def failed_payout(self, amount, reference):
        self.house.fund(self.shop.wallet, 100_000, uuid.uuid4().hex)
        self.house.bank_refuses_next()
        payout = self.ended("payouts/" + self.payout(amount, reference)["id"])
        self.assertEqual(payout["outcome"], "failed")
        return slice_of(payout["id"])

    def is_reviewed_for(self, payment):
        return any(payment["id"] in one["why"] for one in self.house.held())

    def test_a_replay_is_reviewed_if_its_sender_has_paid_by_mobile_money_since(self):
        dead = self.failed_payout(721, "INV-21")
        paid = self.ended("payments/" + self.disburse(721, reference="INV-21")["id"])
        self.shop.post(f"dead-letters/{dead}/replay").ok()
        self.assertTrue(self.is_reviewed_for(paid))

    def test_a_replay_is_reviewed_if_its_sender_had_paid_by_mobile_money_before(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        paid = self.ended("payments/" + self.disburse(734, reference="INV-34")["id"])
        self.shop.post(f"dead-letters/{self.failed_payout(734, 'INV-34')}/replay").ok()
        self.assertTrue(self.is_reviewed_for(paid))

    def test_a_replay_is_reviewed_after_the_retry_of_an_equal_disbursement(self):
        old = self.unpaid(722, reference="INV-22")
        dead = self.failed_payout(722, "INV-22")
        paid = self.ended("payments/" + self.shop.post(f"payments/{old['id']}/retry").ok()["id"])
        self.shop.post(f"dead-letters/{dead}/replay").ok()
        self.assertTrue(self.is_reviewed_for(paid))

    def test_an_equal_disbursement_is_reviewed_after_a_replay_also_after_a_restart(self):
        for amount, restarts in ((723, False), (724, True)):
            dead = self.failed_payout(amount, f"INV-{amount}")
            self.shop.post(f"dead-letters/{dead}/replay").ok()
            eventually(lambda dead=dead: self.awa.get("payouts/" + dead.replace("set_", "out_"))["outcome"] == "succeeded")
            if restarts:
                self.house.start()
            self.assertIn("already ordered again", self.why_held(self.disburse(amount, reference=f"INV-{amount}")))

    def test_equal_payments_that_were_open_together_are_all_retried_without_a_review(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        self.awa.post("connectors/pawapay/hold", reason="an outage").ok()
        waiting = [self.disburse(712, reference="Bonus") for _ in range(3)]
        for one in waiting:
            self.shop.post(f"payments/{one['id']}/cancel").ok()
        self.awa.post("connectors/pawapay/release", reason="it is back").ok()
        for one in waiting:
            self.assertEqual(self.ended("payments/" + self.shop.post(f"payments/{one['id']}/retry").ok()["id"])["outcome"], "succeeded")

    def test_the_second_retry_is_reviewed_if_its_sender_had_ordered_an_unpaid_payment_anew(self):
        for amount, order in ((713, 1), (714, -1)):
            first, second = [self.unpaid(amount), self.unpaid(amount)][::order]
            paid = self.ended("payments/" + self.shop.post(f"payments/{first['id']}/retry").ok()["id"])
            self.assertIn(paid["id"], self.why_held(self.shop.post(f"payments/{second['id']}/retry").ok()))

    def test_an_equal_order_needs_no_review_after_a_retry_that_has_failed_too(self):
        old = self.unpaid(711)
        self.house.bank_does_next("refuse", op="SEND", bank="PAWA-SN")
        self.assertEqual(self.ended("payments/" + self.shop.post(f"payments/{old['id']}/retry").ok()["id"])["outcome"], "failed")
        self.assertEqual(self.ended("payments/" + self.disburse(711)["id"])["outcome"], "succeeded")

    def test_another_merchant_cannot_order_it_again(self):
        old, other = self.unpaid(7_003), self.house.merchant(self.name + "-other", 0)
        for route in ("payments", "settlements"):
            self.assertEqual(other.post(f"{route}/{old['id']}/retry").status, 404)

    def test_a_row_of_a_payroll_goes_only_by_a_rerun(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        self.house.bank_does_next("refuse", op="SEND", bank="PAWA-SN")
        self.payroll("+221773000011,7004")
        (row,) = eventually(lambda: self.awa.get("settlements?status=ROLLED_BACK&amount=7004&currency=XOF")["data"])
        self.refused(self.awa.post(f"settlements/{row['id']}/retry"), 409, "re-run")

    def test_a_replay_without_a_reference_is_reviewed_after_any_equal_payout_to_its_beneficiary(self):
        dead = self.failed_payout(746, None)
        equal = self.payout(746, "INV-49")
        self.shop.post(f"dead-letters/{dead}/replay").ok()
        self.assertTrue(self.is_reviewed_for(equal))


class Payrolls(OrderCase):
    def failed_payroll(self, rows, query=""):
        """Each row is a number, an amount and a reference."""
        for _ in rows:
            self.house.bank_does_next("refuse", op="SEND", bank="PAWA-SN")
        job = self.payroll("\n".join(rows), "msisdn,amount,reference", query)
        eventually(lambda: self.awa.get("bulk/" + job["id"])["failed"] == len(rows))
        if self.awa.get("bulk/" + job["id"])["policy"] != "continue":
            eventually(lambda: self.awa.get("bulk/" + job["id"])["state"] == "PAUSED")
            self.awa.post(f"bulk/{job['id']}/stop").ok()
        eventually(lambda: self.awa.get("bulk/" + job["id"])["ended_at"])
        return job

    def rerun(self, job):
        rerun = self.awa.post(f"bulk/{job['id']}/rerun").ok()
        self.kofi.post(f"bulk/{rerun['id']}/approve", digest=rerun["digest"]).ok()
        eventually(lambda: self.awa.get("bulk/" + rerun["id"])["state"] == "DONE")
        return rerun

    def test_a_rerun_leaves_out_the_rows_that_their_sender_has_paid_since(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        # The fourth row is paid by nobody else, although its amount and its shared reference are.
        job = self.failed_payroll([f"+22177300020{i},741,{one}" for i, one in enumerate(["Pay", "Pay", "Pay", "Pay", "INV-44"])])
        rerun = self.awa.post(f"bulk/{job['id']}/rerun").ok()
        payee = self.awa.post("accounts", kind="wallet", currency="XOF", msisdn="+221773000201").ok()
        singles = [self.ended("payments/" + self.disburse(741, "+221773000200", reference="Pay")["id"])["id"],
                   self.shop.transfer(self.shop.wallet, payee, 741).ok()["id"],
                   self.disburse(741, "+221773000202")["id"],
                   slice_of(self.payout(741, "INV-44")["id"])]
        self.kofi.post(f"bulk/{rerun['id']}/approve", digest=rerun["digest"]).ok()
        eventually(lambda: self.awa.get("bulk/" + rerun["id"])["state"] == "DONE")
        rows = sorted(self.awa.get(f"bulk/{rerun['id']}/rows")["data"], key=lambda row: row["row"])
        self.assertEqual(rows.pop(3)["status"], "COMPLETED")
        for row, single in zip(rows, singles, strict=True):
            self.assertIn(single, row["errors"][0]["reason"])
        eventually(lambda: self.house.balance(self.shop.wallet) == 100_000 - 5 * 741)

    def test_a_rerun_neither_needs_money_nor_pauses_for_a_row_that_it_leaves_out(self):
        self.house.fund(self.shop.wallet, 3 * 743, self.name)
        job = self.failed_payroll([f"+22177300030{i},743,January" for i in range(3)], "&policy=stop_on_error")
        self.ended("payments/" + self.disburse(743, "+221773000300", reference="January")["id"])
        self.assertEqual((self.awa.get("bulk/" + self.rerun(job)["id"])["paid"], self.house.balance(self.shop.wallet)), (2, 0))

    def test_a_payroll_and_its_result_file_tell_the_merchant_of_its_rerun(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        job = self.failed_payroll(["+221773000310,744,INV-47"])
        rerun = self.rerun(job)
        self.assertIn(rerun["id"], self.shop.get("bulk/" + job["id"])["remarks"][0]["message"])
        self.assertIn(rerun["id"], self.shop.download(f"bulk/{job['id']}/result").decode())

    def test_it_is_reviewed_if_a_rerun_has_paid_its_payee_since(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        job = self.failed_payroll(["+221773000320,745,INV-48"])
        old = self.unpaid(745, number="+221773000320")
        (row,) = self.awa.get(f"bulk/{self.rerun(job)['id']}/rows")["data"]
        self.assertIn(row["transfer_id"], self.why_held(self.shop.post(f"payments/{old['id']}/retry").ok()))

    def test_a_payroll_of_all_or_nothing_pays_a_row_to_a_bank(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        job = self.payroll(f"{IBAN},DAKRSNDA,Aminata Sow,747", "iban,bic,name,amount", "&policy=all_or_nothing")
        eventually(lambda: self.awa.get("bulk/" + job["id"])["paid"] == 1)

    def test_a_payroll_of_all_or_nothing_needs_the_treasurys_money_for_all_its_rows_to_banks(self):
        part = self.house.balance(self.house.treasury) // 100
        self.house.fund(self.shop.wallet, 102 * part, self.name)
        rows = "".join(f"{IBAN},DAKRSNDA,Aminata Sow,{part},R{i}\n" for i in range(102))
        job = self.shop.call("POST", "bulk?policy=all_or_nothing&account=" + self.shop.wallet["id"], "iban,bic,name,amount,reference\n" + rows,
                             Content_Type="text/csv").ok()
        self.refused(self.awa.post(f"bulk/{job['id']}/approve", digest=job["digest"]), 422, "treasury accounts have")

    def done(self, job):
        return eventually(lambda: (found := self.awa.get("bulk/" + job["id"]))["state"] == "DONE" and found)

    def test_its_approver_decides_about_rows_that_single_payments_may_have_paid(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        singles = [slice_of(self.payout(742, None)["id"]), self.ended("payments/" + self.disburse(742, "+221773000330")["id"])["id"]]
        job = self.draft(f",{IBAN},DAKRSNDA,Aminata Sow,742\n+221773000330,,,,742\n+221773000330,,,,743\n+221773000331,,,,742",
                         "msisdn,iban,bic,name,amount")
        self.assertEqual([re.search(r"Row (\d+) .* (set_\w+)", one["message"]).groups() for one in job["remarks"]],
                         [("2", singles[0]), ("3", singles[1])])
        self.refused(self.approve(job), 409, singles[0])
        self.approve(job, allow_matches_up_to=job["last_matching_payment"]).ok()
        self.assertEqual((self.done(job)["paid"], self.done(job)["matched_rows"]), (4, 2))

    def test_a_single_payment_that_failed_does_not_stop_its_approval(self):
        old = self.unpaid(748)
        self.assertEqual(self.done(self.payroll(old["payee_msisdn"] + ",748"))["paid"], 1)

    def test_a_row_that_a_rerun_left_out_is_not_approved_again_in_a_new_file(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        job = self.failed_payroll(["+221773000340,749,INV-50"])
        single = self.ended("payments/" + self.disburse(749, "+221773000340")["id"])
        result = self.awa.download(f"bulk/{self.rerun(job)['id']}/result").decode("utf-8-sig")
        again = self.shop.call("POST", "bulk?account=" + self.shop.wallet["id"], result, Content_Type="text/csv").ok()
        self.refused(self.approve(again), 409, single["id"])

    def test_it_leaves_out_a_row_that_was_paid_singly_while_it_waited_for_its_day(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        job = self.payroll("+221773000350,750\n+221773000351,750", query=soon())
        self.awa.post(f"bulk/{job['id']}/pause").ok()
        self.disburse(750, "+221773000350")
        self.awa.post(f"bulk/{job['id']}/resume").ok()
        self.assertEqual((self.done(job)["paid"], self.done(job)["failed"]), (1, 1))

    def test_after_a_pause_it_leaves_out_only_the_rows_that_it_has_not_sent(self):
        self.house.fund(self.shop.wallet, 200_000, self.name)
        self.house.bank_does_next("refuse", op="SEND", bank="PAWA-SN")
        job = self.payroll("\n".join(f"+221773001{i:03},751" for i in range(102)), query="&policy=stop_on_error")
        eventually(lambda: (found := self.awa.get("bulk/" + job["id"]))["state"] == "PAUSED" and found["paid"] == 99)
        for number in ("+221773001050", "+221773001100"):
            self.disburse(751, number)
        self.awa.post(f"bulk/{job['id']}/resume").ok()
        self.assertEqual((self.done(job)["paid"], self.done(job)["failed"]), (100, 2))

    def test_a_single_payment_is_reviewed_after_a_rerun_has_paid_its_row_also_after_a_restart(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        self.rerun(self.failed_payroll([f"+22177300036{i},752,January" for i in range(5)]))
        self.assertIn("has already paid", self.why_held(self.disburse(752, "+221773000360")))
        self.house.start()
        self.assertIn("has already paid", self.why_held(self.disburse(752, "+221773000361", reference="January")))
        self.assertEqual(self.ended("payments/" + self.disburse(752, "+221773000369", reference="January")["id"])["outcome"], "succeeded")

    def test_a_single_payout_is_reviewed_after_a_rerun_has_paid_a_row_that_a_stop_left_unsent(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        job = self.payroll(f"{IBAN},DAKRSNDA,Aminata Sow,753", "iban,bic,name,amount", soon())
        self.awa.post(f"bulk/{job['id']}/stop").ok()
        self.rerun(job)
        self.assertIn("has already paid", self.why_held({"id": slice_of(self.payout(753, None)["id"])}))

    def test_a_single_payment_is_reviewed_after_a_file_that_its_merchant_cannot_see_also_after_a_restart(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        payees = [self.awa.post("accounts", kind="wallet", currency="XOF", msisdn=f"+22177300037{i}").ok() for i in range(3)]
        self.done(self.payroll("+221773000372,754"))
        job = self.awa.call("POST", "bulk?account=" + self.shop.wallet["id"], "msisdn,amount\n+221773000370,754\n+221773000371,754\n",
                            Content_Type="text/csv").ok()
        self.kofi.post(f"bulk/{job['id']}/approve", digest=job["digest"]).ok()
        self.done(job)
        self.assertIn("has already paid", self.why_held(self.shop.transfer(self.shop.wallet, payees[0], 754).ok()))
        self.house.start()
        self.assertIn("has already paid", self.why_held(self.shop.transfer(self.shop.wallet, payees[1], 754).ok()))
        self.shop.transfer(self.shop.wallet, payees[2], 754).ok()
        self.assertEqual(self.house.balance(payees[2]), 2 * 754)

    def test_a_row_that_waits_for_its_operator_is_not_paid_by_hand_as_well(self):
        """The first hundred rows have their payments, and the job has not sent the last two."""
        self.house.fund(self.shop.wallet, 200_000, self.name)
        self.awa.post("connectors/pawapay/hold", reason="an outage").ok()
        try:
            job = self.payroll("\n".join(f"+221773002{i:03},755" for i in range(102)), query="&policy=stop_on_error")
            eventually(lambda: self.awa.get("bulk/" + job["id"])["in_progress"] == 100)
            self.assertIn("still on its way", self.why_held(self.disburse(755, "+221773002000")))
            self.house.start()
            self.assertIn("still on its way", self.why_held(self.disburse(755, "+221773002001")))
            self.disburse(755, "+221773002101")
        finally:
            self.awa.post("connectors/pawapay/release", reason="it is back").ok()
        self.assertEqual((self.done(job)["paid"], self.done(job)["failed"]), (101, 1))
        self.assertEqual(self.ended("payments/" + self.disburse(755, "+221773002002")["id"])["outcome"], "succeeded")

    def test_a_single_payment_is_reviewed_if_it_has_the_reference_of_a_row_that_a_rerun_paid_to_one_of_our_wallets(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        rows = [f"+22177300040{i},759,{reference}" for i, reference in enumerate(["INV-70", "INV-71", "Pay", "Pay"])]
        for row in rows:
            self.awa.post("accounts", kind="wallet", currency="XOF", msisdn=row.split(",")[0]).ok()
        job = self.payroll("\n".join(rows), "msisdn,amount,reference", soon())
        self.awa.post(f"bulk/{job['id']}/stop").ok()
        self.rerun(job)
        self.assertIn("has already paid", self.why_held(self.disburse(759, reference="INV-70")))
        self.house.start()
        self.assertIn("has already paid", self.why_held(self.disburse(759, reference="INV-71")))
        self.assertEqual(self.ended("payments/" + self.disburse(759, reference="Pay")["id"])["outcome"], "succeeded")

    def test_it_leaves_out_a_row_whose_single_payment_was_not_committed_yet_at_its_approval(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        job = self.payroll("+221773000410,760\n+221773000411,760", query=soon())
        self.awa.post(f"bulk/{job['id']}/pause").ok()
        self.disburse(760, "+221773000410")
        self.house.in_books(f"update bulk_jobs set approved_at = now() where type_id('blk', id) = '{job['id']}'")
        self.awa.post(f"bulk/{job['id']}/resume").ok()
        self.assertEqual((self.done(job)["paid"], self.done(job)["failed"]), (1, 1))

    def test_a_late_correction_hides_neither_a_single_payment_nor_an_earlier_file(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        earlier, single = self.done(self.payroll("+221773000420,761")), self.disburse(762, "+221773000421")
        job = self.draft("+221773000420,761\n+221773000421,762\n+221773000422,763")
        for amount in ("764", "765"):
            job = self.shop.post(f"bulk/{job['id']}/correct", rows=[{"row": 4, "amount": amount}]).ok()
            self.house.in_books(f"update bulk_jobs set uploaded_at = now() + interval '11 days' where type_id('blk', id) = '{job['id']}'")
        self.refused(self.approve(job), 409, single["id"])
        self.refused(self.approve(job, allow_matches_up_to=single["id"]), 409, earlier["id"])

    def test_one_single_payment_pays_one_row_and_none_if_it_was_refunded(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        payee = self.awa.post("accounts", kind="wallet", currency="XOF", msisdn="+221773000381").ok()
        refunded = self.shop.transfer(self.shop.wallet, payee, 756).ok()
        self.awa.post("refunds", payment=refunded["id"]).ok()
        self.disburse(756, "+221773000380", reference="INV-62")
        job = self.draft("".join(f"+221773000380,756,INV-6{i}\n" for i in (1, 2, 3)) + "+221773000381,756,", "msisdn,amount,reference")
        self.assertEqual(re.findall(r"Row (\d+) may be paid", json.dumps(job["remarks"])), ["3"])

    def test_the_permission_to_repeat_files_does_not_cover_single_payments(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        earlier, single = self.done(self.payroll("+221773000390,757")), self.disburse(758, "+221773000391")
        job = self.draft("+221773000390,757\n+221773000391,758")
        self.refused(self.approve(job, allow_repeat=True), 409, single["id"])
        self.refused(self.approve(job, allow_matches_up_to=single["id"]), 409, earlier["id"])
        self.approve(job, allow_repeat=True, repeat_of=[earlier["id"]], allow_matches_up_to=single["id"]).ok()

    def test_its_approver_allows_only_the_single_payments_that_were_shown(self):
        self.house.fund(self.shop.wallet, 100_000, self.name)
        job = self.draft("".join(f"+22177300043{i},766,INV-8{i}\n" for i in range(3)), "msisdn,amount,reference", soon())
        seen = self.disburse(766, "+221773000439", reference="inv-81")["id"]
        for _ in range(2):  # The second payment is for the same row as the first.
            newer = self.disburse(766, "+221773000430")["id"]
            self.refused(self.approve(job, allow_matches_up_to=seen), 409, "Rows like this: 2")
            seen = self.awa.get("bulk/" + job["id"])["last_matching_payment"]
            self.assertEqual(seen, newer)
        self.approve(job, allow_matches_up_to=seen).ok()
        self.disburse(766, "+221773000432")
        self.assertEqual((self.done(job)["paid"], self.done(job)["failed"]), (2, 1))


unittest.main()
