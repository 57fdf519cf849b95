"""The last release begins work of each kind in production, and today's program finishes it.

Each piece of work is a generator. The release runs it up to its `yield`, and today's program runs the rest.
"""
import shutil
import unittest

import release
from device import Device
from house import TODAY, eventually
from merchant_case import MerchantCase, slice_of
from month_world import BankAccount

GONE = (404, "there is no request")  # The request of a payroll, or of a team's payment, is not kept after its approval.


class UnfinishedWork(MerchantCase):
    def around(self, change_the_program):
        work = [self.passkey(), self.debt_and_agreed_fees(), self.payroll_draft(), self.waiting_action(), self.waiting_payroll(),
                self.waiting_payment_of_a_team(), self.waiting_record()]  # It is last, because House.fund approves any deposit that waits.
        for piece in work:
            next(piece)
        change_the_program()
        for piece in work:
            with self.subTest(piece.__name__):
                next(piece, None)

    def shown(self, approver, request):
        return approver.get("approval-requests/" + request)

    def approve_once(self, approver, shown, then=(409, "already_resolved")):
        """Signs the digest that the release has shown. `then` is the answer to a second signature."""
        self.assertIn(shown["id"], [one["id"] for one in approver.get("approval-requests")["data"]])
        path = f"approval-requests/{shown['id']}/approve"
        self.assertEqual(approver.post(path, digest=shown["digest"]).ok()["state"], "approved")
        self.refused(approver.post(path, digest=shown["digest"]), *then)

    def passkey(self):
        device = Device(self.house, self.awa.post("invitations", name="Ama Owusu", role="approver").ok()["link"])
        invitation = self.shown(self.kofi, "invitation:" + device.id)
        self.kofi.post(f"approval-requests/{invitation['id']}/approve", digest=invitation["digest"], code=device.code).ok()
        device.sign_in()
        yield
        ama = device.sign_in()
        self.assertEqual(ama.get("session")["client"], "ama-owusu")
        shown = self.shown(ama, self.awa.put("fee_tax/EUR", percent="20").ok(202)["approval"])
        ama.call("POST", f"approval-requests/{shown['id']}/approve", {"digest": shown["digest"]},
                 Passkey_Assertion=device.assertion(shown["digest"])).ok(200)

    def debt_and_agreed_fees(self):
        """The operator takes 1 % of each sale, and reverses a sale whose money the merchant has spent."""
        books = BankAccount(self.operator)
        books.book(TODAY.replace(year=2000), 1_000_000, "")

        def sell(amount):
            reference = self.awa.get("settlements/" + self.sell(amount)["id"])["reference"]
            books.book(TODAY, amount - amount // 100, reference, fee=amount // 100)
            return reference

        def accept_the_statement():
            self.house.accept(self.awa.call("POST", "bank-statements", books.statement(TODAY)).ok())
            for line in books.lines:  # The next statement begins where this one ends.
                line.day = TODAY.replace(year=2000)

        def debt_and_costs():
            return (self.shop.get("merchants/" + self.name)["wallets"][0]["debt"],
                    sum(int(one["balance"]) for one in self.awa.get("accounts?kind=cost")["data"]))

        self.house.agree("connector_price/pawapay", prices=[{"currency": "XOF", "for": "collect", "percent": "1"}])
        reversed_sale = sell(70_000)
        self.shop.transfer(self.shop.wallet, self.house.wallet(), 68_348).ok(201)
        books.book(TODAY, -70_000, reversed_sale, is_reversal=True)
        accept_the_statement()
        self.assertEqual(debt_and_costs(), ("68348", 700))
        yield
        self.awa.post("reconciliations").ok()
        self.assertEqual(debt_and_costs(), ("68348", 700))
        sell(50_000)
        accept_the_statement()
        self.assertEqual((debt_and_costs(), self.breaks_of(self.operator)), (("19528", 1_200), []))

    def payroll(self, merchant, query=""):
        """Returns the merchant's system, the file, and the wallet that it pays 4,000 into."""
        shop, payee = self.house.merchant(merchant, 10_000), self.house.wallet()
        return shop, shop.call("POST", f"bulk?account={shop.wallet['id']}{query}", f"msisdn,amount\n{payee['msisdn']},4000\n",
                               Content_Type="text/csv").ok(), payee

    def sign_first(self, job):
        """Returns what the second approver is shown."""
        shown = self.shown(self.awa, self.awa.get("bulk/" + job["id"])["approval"])
        self.assertEqual(self.awa.post(f"approval-requests/{shown['id']}/approve", digest=shown["digest"]).ok()["state"], "pending")
        return self.shown(self.kofi, shown["id"])

    def is_paid_once(self, shop, job, payee):
        eventually(lambda: shop.get("bulk/" + job["id"])["state"] == "DONE")
        self.assertEqual((self.house.balance(shop.wallet), self.house.balance(payee)), (6_000, 4_000))

    def payroll_draft(self):
        shop, job, payee = self.payroll("drafter", "&draft=true")
        yield
        self.assertEqual(shop.get("bulk/" + job["id"])["state"], "DRAFT")
        shop.post(f"bulk/{job['id']}/submit").ok()
        self.approve_once(self.kofi, self.sign_first(job), then=GONE)
        self.is_paid_once(shop, job, payee)

    def waiting_payroll(self):
        shop, job, payee = self.payroll("employer")
        shown = self.sign_first(job)
        yield
        self.approve_once(self.kofi, shown, then=GONE)
        self.is_paid_once(shop, job, payee)

    def waiting_action(self):
        wallet = self.house.wallet(5_000)
        payout = self.awa.payout(wallet, 5_000).ok()  # It is above her daily limit.
        shown = self.shown(self.kofi, self.awa.post(f"settlements/{slice_of(payout['id'])}/decide", verdict="release", reason="asked").ok()["id"])
        yield
        self.assertEqual(self.house.balance(wallet), 5_000)
        self.approve_once(self.kofi, shown)
        self.assertEqual((self.ended("payouts/" + payout["id"])["outcome"], self.house.balance(wallet)), ("succeeded", 0))

    def waiting_record(self):
        wallet = self.house.wallet()
        shown = self.shown(self.kofi, self.awa.post(f"accounts/{wallet['id']}/fund", amount="9000", currency="XOF", reference="VIR-9").ok(202)["approval"])
        yield
        self.assertEqual(self.house.balance(wallet), 0)
        self.approve_once(self.kofi, shown)
        self.assertEqual(self.house.balance(wallet), 9_000)

    def waiting_payment_of_a_team(self):
        shop, payee = self.house.merchant("bakery", 10_000), self.house.wallet()
        admin, approver = (self.house.enrol(f"bakery-{role}", role, "bakery", person=True) for role in ("admin", "approver"))
        admin.put("second_person/bakery", daily_max={"XOF": "100"}).ok(200)
        shop.transfer(shop.wallet, payee, 3_000).ok(202)
        (shown,) = approver.get("approval-requests")["data"]
        yield
        self.assertEqual(self.house.balance(payee), 0)
        self.approve_once(approver, shown, then=GONE)
        eventually(lambda: (self.house.balance(shop.wallet), self.house.balance(payee)) == (7_000, 3_000))


class Upgraded(UnfinishedWork):
    def test_the_work_goes_on_after_a_kill_and_the_upgrade(self):
        def upgrade():
            self.house.crash()
            release.upgrade(self.house).start()

        self.around(upgrade)


class Restored(UnfinishedWork):
    def test_the_work_goes_on_from_the_backup_of_the_release(self):
        def restore():
            self.house.stop()
            self.awa.ctl("server", "backup", "books.dump")
            shutil.rmtree(self.house.data)
            release.upgrade(self.house)
            self.awa.ctl("server", "restore", "books.dump", "--nothing-lost")
            self.house.start()

        self.around(restore)


unittest.main()
