"""A merchant's house whose backup is restored."""
import subprocess

from house import TODAY, eventually
from merchant_case import MerchantCase


class RestoreCase(MerchantCase):
    def entry(self, *lines, **more):
        return super().entry(*lines, **{"no_transfer": True} | more)

    def a_day_passes(self):
        self.days_pass(1)

    def days_pass(self, days):
        self.in_books(f"update restored_accounts set since = since - interval '{days} days'")

    def in_books(self, statement_in_sql):
        return subprocess.run(["psql", self.house.endpoint["database_url"], "-qAtc", statement_in_sql], check=True, capture_output=True, text=True).stdout.strip()

    def sheet(self, account, row):
        return self.awa.call("POST", "bank-statements?account=" + account["id"], f"Date;Debit;Credit;Balance\n{TODAY};{row}\n", Content_Type="text/csv").ok()

    def import_later_statement(self):
        self.a_day_passes()
        shown = self.house.ask_bank("GET", "/sandbox/statements?account=SBX-FILASNDA-XOF&format=camt.053")
        self.house.accept(self.awa.call("POST", "bank-statements?account=" + self.house.treasury["id"], shown).ok())

    def operator_shows(self, *lines):
        """Its first statement, which opens with its funding."""
        self.operator.stated = 1_000_000
        self.bank_shows(self.operator, *lines)

    def hold_stands(self, words):
        self.refused(self.house.end_hold("merchant_hold"), 409, words)

    def disburse(self, wallet, amount, client=None):
        return (client or self.awa).post("payments/initiate", type="disburse", account=wallet["id"], payee_msisdn="+221773000001",
                                         amount=str(amount), currency="XOF").ok()["id"]

    def end_of(self, order):
        found = eventually(lambda: (now := self.awa.get("settlements/" + order))["status"] in ("COMPLETED", "FAILED") and now)
        return found["failure"]["code"] if found["status"] == "FAILED" else found["status"]

    def in_review(self):
        return {one["settlement"] for one in self.house.held()}
