"""A merchant's payroll is its own draft, and tells nothing about its neighbours."""
import json
import unittest

from house import eventually
from merchant_case import MerchantCase, names


class Neighbours(MerchantCase):
    def upload(self, client, *rows, query=""):
        file = "msisdn,amount,name\n" + "".join(f"{wallet['msisdn']},{amount},Awa Diop\n" for wallet, amount in rows)
        return client.call("POST", f"bulk?account={self.shop.wallet['id']}{query}", file, Content_Type="text/csv").ok()

    def person(self, role):
        return self.house.enrol(f"{self.name}-{role}", role, self.name, person=True)

    def pay(self, client, job):
        return client.post(f"bulk/{job['id']}/approve", digest=job["digest"])

    def test_nobody_can_approve_a_draft_before_its_uploader_has_submitted_it(self):
        self.sell(10_000)
        clerk, worker, neighbour = self.person("admin"), self.house.wallet(), self.house.merchant(next(names), 0)
        first = self.upload(clerk, (worker, 7_000), query="&draft=true")
        self.refused(self.pay(self.awa, first), 409, "still a draft")
        self.assertNotIn(first["id"], [one["id"] for one in self.awa.get("bulk")["data"]])
        change = {"rows": [{"row": 2, "amount": "700"}]}
        neighbour.post(f"bulk/{first['id']}/correct", **change).ok(404)
        draft = clerk.post(f"bulk/{first['id']}/correct", **change).ok()
        self.assertEqual([one["state"] for one in clerk.get("bulk")["data"]], ["DRAFT", "STOPPED"])
        self.refused(self.awa.post(f"bulk/{draft['id']}/submit"), 403, "who has uploaded")
        clerk.ctl("bulk", "submit", draft["id"])
        self.pay(self.awa, draft).ok()
        eventually(lambda: self.house.balance(worker) == 700)

    def test_a_merchants_check_does_not_depend_on_the_wallet_of_another_owner(self):
        self.house.agree("wallet_limits/XOF-0", balance_max="4000000")
        self.addCleanup(self.house.agree, "wallet_limits/XOF-0")
        full, frozen = self.house.merchant(next(names), 1_234_567).wallet, self.house.wallet()
        self.awa.post("freezes", account=frozen["id"], direction="both", reason="order 18").ok(201)
        rows = [(full, 2 ** power) for power in range(21, -1, -1)] + [(frozen, 1)]
        self.assertEqual([self.upload(client, *rows)["needed"] for client in (self.shop, self.awa)], [str(2 ** 22), "2765433"])

    def test_the_approver_reads_that_a_salary_goes_to_the_wallet_of_another_participant(self):
        neighbour = next(names)
        self.house.merchant(neighbour, 0)
        job = self.upload(self.shop, (self.house.wallet(owner=neighbour, name="Awa Diop"), 300))
        checked = self.awa.get("bulk/" + job["id"])["names"]
        self.assertEqual((checked["same"], checked["other_rows"]), (0, [{"row": 2}]))
        self.assertIn("participant " + neighbour, json.dumps(checked["words"]))
        self.assertNotIn(neighbour, json.dumps(job))

    def test_a_merchants_daily_limit_covers_all_its_currencies_and_its_older_drafts(self):
        self.sell(10_000)
        admin, approver, worker = self.person("admin"), self.person("approver"), self.house.wallet()
        older = self.upload(admin, (worker, 5_000))
        admin.put("second_person/" + self.name, daily_max={"GHS": "1000"}).ok(200)
        self.shop.transfer(self.shop.wallet, worker, 1).ok(202)
        admin.put("second_person/" + self.name, daily_max={"GHS": "1000", "XOF": "9000"}).ok(202)
        self.refused(self.pay(self.awa, older), 409, "signs this file first")
        self.pay(admin, older).ok(403)
        for person in (approver, self.awa):
            self.pay(person, older).ok()
        eventually(lambda: self.house.balance(worker) == 5_000)

    def test_the_reason_for_a_freeze_reaches_only_roles_that_may_read_freezes(self):
        after = self.awa.get("audit?limit=1")["data"][0]["id"]
        self.awa.post("freezes", account=self.shop.wallet["id"], reason="order of the prosecutor").ok(201)
        for client, may_read in ((self.house.enrol("clerk", "payroll"), False), (self.awa, True)):
            for text in (client.download("audit").decode(), client.download("audit/export").decode(), self.event_about_a_freeze(client, after)):
                self.assertEqual(("freeze" in text, "prosecutor" in text), (True, may_read))

    def event_about_a_freeze(self, client, after):
        line = self.house.line()
        line.request("GET", f"/api/v1/events?kind=record.&after={after}", headers={"X-API-Key": client.key})
        found = next(one for one in line.getresponse() if b'"freeze"' in one)
        line.close()
        return found.decode()


unittest.main()
