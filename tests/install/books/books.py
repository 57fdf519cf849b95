"""What the cases of the house's own books share."""
import datetime
import uuid

from house import TODAY, Case, eventually

YESTERDAY = TODAY - datetime.timedelta(days=1)


def new_reference():
    return "VIR-" + uuid.uuid4().hex[:12].upper()


class BooksCase(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.start()

    def tearDown(self):
        self.assertEqual(self.awa.post("jobs/check_invariants/run").ok()["last_ok"], True, self.awa.get("invariants"))

    @classmethod
    def tearDownClass(cls):
        cls.awa.ctl("verify", "--sandbox", "none")

    def bank_account(self, amount=0):
        account = self.house.nostro()
        account.stated = 0
        if amount:
            reference = new_reference()
            self.house.fund(account, amount, reference)
            self.bank_shows(account, (amount, reference))
        return account

    def bank_shows(self, account, *lines, accepted=True, **more):
        """The account's next statement."""
        file = self.house.upload(account, account.stated, lines, prefix=uuid.uuid4().hex[:8], **more)
        account.stated += sum(amount for amount, _ in lines)
        if accepted:
            self.house.accept(file)
        return file

    def order(self, source, target, amount, **more):
        return self.awa.post("own-transfers", **{"from": source["id"], "to": target["id"], "amount": str(amount), "currency": "XOF",
                                                 "outside": True, "reference": new_reference()} | more)

    def sign(self, transfer):
        self.kofi.post(f"actions/{transfer['action']['id']}/approve", digest=transfer["action"]["digest"]).ok()
        eventually(lambda: self.state(transfer) != "sending")

    def move(self, source, target, amount, **more):
        transfer = self.order(source, target, amount, **more).ok()
        if "action" in transfer:
            self.sign(transfer)
        return transfer

    def state(self, transfer):
        return self.awa.get("own-transfers/" + transfer["id"])["state"]

    def entry(self, debit, credit, amount, path="journal-entries", **more):
        lines = [{"account": one if isinstance(one, str) else one["id"], side: str(amount)} for one, side in ((debit, "debit"), (credit, "credit"))]
        return self.awa.post(path, **{"reason": "by the voucher", "currency": "XOF", "lines": lines} | more)

    def approve(self, entry):
        return self.kofi.approve("journal_entry/" + entry.ok()["id"])

    def breaks_of(self, account):
        return [one for one in self.house.open_breaks() if one.get("our_account") == account["id"]]

    def close(self, found, **more):
        self.awa.post(f"breaks/{found['id']}/close", reason="asked the bank", **more).ok()
        self.kofi.approve("break_closing/" + found["id"]).ok()
        self.awa.post("reconciliations").ok()
