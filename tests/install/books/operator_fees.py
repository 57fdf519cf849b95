"""What an operator charges."""
import unittest

from house import TODAY, eventually
from merchant_case import MerchantCase
from month_world import BankAccount


class Fees(MerchantCase):
    """The operator may take 1 % of a sale."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.house.agree("connector_price/pawapay", prices=[{"currency": "XOF", "for": "collect", "percent": "1"},
                                                           {"currency": "XOF", "for": "pay", "percent": "2"}])
        cls.stated = 1_000_000

    def reference_of(self, payment):
        return self.awa.get("settlements/" + payment["id"])["reference"]

    def statement(self, *lines, accepted=True):
        """Each line is its amount, its reference, and more terms of a Line."""
        books = BankAccount(self.operator)
        books.book(TODAY.replace(year=2000), Fees.stated, "")
        for amount, reference, more in lines:
            books.book(TODAY, amount, reference, **more)
        Fees.stated = books.balance(TODAY)
        file = self.awa.call("POST", "bank-statements", books.statement(TODAY)).ok()
        if accepted:
            self.house.accept(file)
        return file

    def sales(self, count, fee):
        return [(10_000 - fee, self.reference_of(self.sell(10_000)), {"fee": fee}) for _ in range(count)]

    def costs(self):
        return sum(int(one["balance"]) for one in self.awa.get("accounts?kind=cost")["data"])

    def proof(self):
        return self.awa.get(f"accounts/{self.operator['id']}/proof")

    def test_agreed_fees_are_booked_as_one_cost_once_their_statement_is_accepted(self):
        before, sale = self.costs(), self.reference_of(self.sell(10_000))
        file = self.statement(*self.sales(5, 100), (10_000, sale, {}), (-100, sale, {"is_fee": True}), accepted=False)
        self.assertEqual((self.breaks_of(self.operator), self.costs(), self.proof()["fees_not_in_books"], self.proof()["unexplained"]), ([], before, "-600", "0"))
        self.house.accept(file)
        self.house.start()
        self.awa.post("reconciliations").ok()
        self.assertEqual((self.breaks_of(self.operator), self.costs() - before, self.house.balance(self.operator)), ([], 600, Fees.stated))
        self.assertEqual([self.proof()[name] for name in ("not_in_books", "unexplained")], ["0", "0"])
        (own,) = (one for one in self.awa.get("margins?by=merchant")["rows"] if one["of"] == self.name)
        self.assertEqual([own[name] for name in ("earned", "paid", "margin")], ["1200", "600", "600"])
        self.assertIn("PAWA-SN", self.awa.ctl("books", "margin"))

    def test_other_fees_are_one_proposal_for_their_statement(self):
        before, twice = self.costs(), self.sales(1, 100)
        self.statement(*self.sales(3, 101), *twice, (-100, twice[0][1], {"is_fee": True}), (-2_500, "ABONNEMENT", {"is_fee": True}))
        (found,) = self.breaks_of(self.operator)
        self.assertEqual((found["kind"], found["amount"], self.costs() - before), ("bank_charge", "2903", 100))
        self.close(found)
        self.assertEqual((self.breaks_of(self.operator), self.costs() - before, self.house.balance(self.operator)), ([], 3_003, Fees.stated))

    def retract(self, file):
        self.awa.post(f"bank-statements/{file['id']}/retract", reason="misread").ok()
        self.kofi.approve("statement_retraction/" + file["id"]).ok()

    def test_fees_that_people_have_booked_are_not_proposed_again_after_a_retraction(self):
        before, opening, lines = self.costs(), Fees.stated, self.sales(2, 300)
        file = self.statement(*lines)
        self.close(*self.breaks_of(self.operator))
        self.retract(file)
        eventually(lambda: self.awa.post("reconciliations").ok() and self.breaks_of(self.operator))
        Fees.stated = opening
        self.statement(*lines)
        self.assertEqual((self.breaks_of(self.operator), self.costs() - before, self.proof()["unexplained"]), ([], 600, "0"))

    def test_fees_count_once_if_one_file_has_them_in_a_column_and_another_as_lines(self):
        before, sales = self.costs(), [self.reference_of(self.sell(10_000)) for _ in range(3)]
        rows = "".join(f"{TODAY};{sale};10000;100;{Fees.stated + 9_900 * n}\n" for n, sale in enumerate(sales, 1))
        self.house.accept(self.awa.call("POST", "bank-statements?account=" + self.operator["id"], "Date;Reference;Amount;Fee;Balance\n" + rows).ok())
        self.statement(*(line for sale in sales for line in ((10_000, sale, {}), (-100, sale, {"is_fee": True}))))
        self.assertEqual((self.breaks_of(self.operator), self.costs() - before, self.house.balance(self.operator)), ([], 300, Fees.stated))

    def test_the_fees_of_a_retracted_statement_are_taken_back_and_booked_once_more(self):
        before, opening, lines = self.costs(), Fees.stated, self.sales(2, 100)
        self.retract(self.statement(*lines))
        eventually(lambda: self.awa.post("reconciliations").ok() and self.costs() == before)
        Fees.stated = opening
        self.statement(*lines)
        self.assertEqual((self.breaks_of(self.operator), self.costs() - before, self.house.balance(self.operator)), ([], 200, Fees.stated))

    def test_a_payroll_must_leave_room_for_the_operators_fees(self):
        self.house.fund(self.shop.wallet, 9_000_000, self.name)
        half = self.house.balance(self.operator) // 2 - 1_000
        for more, policy in enumerate(("all_or_nothing", "continue")):
            job = self.shop.call("POST", f"bulk?policy={policy}&account={self.shop.wallet['id']}",
                                 f"msisdn,amount\n+221773000011,{half}\n+221773000012,{half + more}\n", Content_Type="text/csv").ok()
            first = self.awa.post(f"bulk/{job['id']}/approve", digest=job["digest"])
            self.refused(self.kofi.post(f"bulk/{job['id']}/approve", digest=job["digest"]) if first.status == 200 else first, 422, "of the operator's fees")

    def test_a_price_needs_its_connector_and_dual_approval(self):
        self.refused(self.awa.put("connector_price/pawapai", prices=[{"currency": "XOF", "flat": "5"}]), 404, "no connector pawapai")
        self.refused(self.awa.put("connector_price/files", prices=[{"currency": "XOF", "for": "sale"}]), 422, "collect, pay")
        self.assertEqual(self.awa.put("connector_price/files", prices=[{"currency": "XOF", "flat": "5"}]).status, 202)


unittest.main()
