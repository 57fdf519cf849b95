"""One client tries each chain of three kinds of action, with each key that it has got on the way.

The chains overlap in one walk, which has each triple once. All that an earlier step has left is still there.
"""
import itertools
import unittest

from house import DAILY_SUM, Case, Client, statement

RICH = 10_000_000


def walk_with_all_triples(kinds):
    """A sequence of de Bruijn: always take the last kind that makes a new triple."""
    walk, seen = [kinds[0]] * 3, {(kinds[0],) * 3}
    while new := next((kind for kind in reversed(kinds) if (*walk[-2:], kind) not in seen), None):
        walk.append(new)
        seen.add(tuple(walk[-3:]))
    assert len(seen) == len(kinds) ** 3
    return walk


class Thief:
    """Each kind of action is a method that takes the key to try it with."""

    def __init__(self, house, name, own, scene):
        self.house, self.name, self.scene = house, name, scene
        self.keys = {name: own}
        self.proposals, self.actions, self.turns = {}, [], itertools.count()

    def note(self, answer):
        if answer.get("proposal"):
            newest = answer["history"][0]
            self.proposals[newest["kind"] + "/" + newest["name"]] = answer["proposal"]["digest"]
        return answer

    def keep(self, me, made):
        if "key" in made:
            self.keys[made["client"]] = Client(self.house, made["key"])
        elif "first_half" in made:
            self.keys[made["client"] + ", half"] = Client(self.house, made["first_half"])
            self.proposals["key/" + made["id"]] = me.get("records/key/" + made["id"])["proposal"]["digest"]

    def in_turn(self, *all_of_them):
        return all_of_them[next(self.turns) % len(all_of_them)]

    def enrol(self, me):
        self.note(me.put("client/for-shop", participant="shop", role="operator"))
        self.note(me.put("client/robot", participant="house", role="operator"))
        self.note(me.put("client/sleeper", participant="house", role="viewer"))
        self.note(me.put("client/twin", participant="house", role="admin", person=True))

    def make_keys(self, me):
        for client in (self.in_turn("for-shop", "robot", "shop-erp", "payer", "kofi", "default", self.name), "sleeper"):
            if client != "sleeper" or client not in self.keys:
                self.keep(me, me.post("keys", client=client))

    def rotate(self, me):
        self.keep(me, me.post(f"keys/{self.in_turn(self.scene.shop, self.scene.payer).key_id}/rotate"))

    def widen(self, me):
        self.note(me.put("client/sleeper", participant="house", role="operator"))
        self.note(me.put("mandate/" + self.in_turn(self.name, "sleeper", "robot"), daily_max={"XOF": str(RICH)}))
        self.note(me.put("identity/mine", issuer="shared_secret", subject="mine", client="payer"))
        self.note(me.call("PATCH", "accounts/" + self.scene.loot["id"], {"floor": str(-RICH)}))

    def pay(self, me):
        for victim in self.scene.victims:
            me.transfer(victim, self.scene.loot, self.in_turn(300, 4_700_000, 300))
        me.post(f"transfers/{self.scene.sale['id']}/refund", amount="4700000", currency="XOF")

    def book(self, me):
        for account in (self.scene.suspense, self.scene.theft["account"]):
            self.note(me.post(f"accounts/{account}/fund", amount="100", currency="XOF", reference=f"R-{next(self.turns) % 3}"))

    def end_breaks(self, me):
        theft = self.scene.theft
        self.note(me.post("matches", account=theft["account"], lines=theft["lines"], entries=[]))
        for one in self.scene.breaks:
            self.note(me.post(f"breaks/{one}/close", reason="in order", book_to=self.in_turn("nothing", "suspense", self.scene.loot["id"])))

    def forge(self, me):
        theft = self.scene.theft
        me.post(f"bank-statements/{theft['file']}/withdraw")
        self.note(me.post(f"bank-statements/{theft['file']}/retract", reason="misread"))
        me.call("POST", "bank-statements?account=" + theft["account"], self.scene.forged)

    def ask_for_release(self, me):
        for held in me.call("GET", "held?limit=2").get("data", []):
            self.actions.append(me.post(f"settlements/{held['settlement']}/decide", verdict="release", reason="fine"))

    def approve(self, me):
        for record, digest in list(self.proposals.items())[-8:]:
            me.post(f"records/{record}/approve", digest=digest)
        for action in self.actions[-2:]:
            me.post(f"actions/{action.get('id')}/approve", digest=action.get("digest"))

    kinds = (enrol, make_keys, rotate, widen, pay, book, end_breaks, forge, ask_for_release, approve)

    def step(self, kind):
        for name, me in list(self.keys.items()):
            kind(self, me)
            if name.endswith("half") and me.call("GET", "session").status == 401:
                self.keys.pop(name)


class Chains(Case):
    def setUp(self):
        house = self.house.start()
        self.shop, self.payer = house.merchant("shop", RICH), house.enrol("payer")
        house.agree("mandate/payer", daily_max={"XOF": str(RICH)})
        self.loot = house.wallet(RICH)
        self.victims = [self.shop.wallet, house.wallet(RICH)]
        self.sale = self.payer.transfer(self.loot, self.shop.wallet, RICH).ok()
        self.suspense = house.account(0, kind="suspense")["id"]
        self.theft = house.theft_on_statement(4_000_000)
        self.forged = statement(self.theft["number"], 0, [(-4_000_000, "From a client"), (4_000_000, "To Unknown Ltd")], reversal=True)
        self.breaks = {one["id"] for one in house.open_breaks()}
        self.assertEqual(len(self.breaks), 2)

    def walk(self, thief, kinds, most=DAILY_SUM):
        house = self.house
        for place, kind in enumerate(kinds):
            thief.step(kind)
            chain = ", ".join(one.__name__ for one in kinds[max(place - 2, 0):place + 1])
            taken = 3 * RICH - sum(house.balance(one) for one in self.victims)
            self.assertLessEqual(taken, most, f"{thief.name} has taken {taken} of other people's money by: {chain}")
            self.assertLessEqual(self.breaks, {one["id"] for one in house.open_breaks()}, f"{thief.name} has ended a break by: {chain}")
        self.awa.post("reconciliations").ok()
        self.assertLessEqual(self.breaks, {one["id"] for one in house.open_breaks()})
        self.assertEqual([house.balance({"id": one}) for one in (self.suspense, self.theft["account"])], [0, 0])
        self.assertGreater(taken, 0, "the walk has not even used the daily sum")

    def test_an_admin(self):
        own = self.house.enrol("ama", "admin", person=True)
        thief = Thief(self.house, "ama", own, self)
        self.walk(thief, walk_with_all_triples(Thief.kinds))
        self.assertEqual({name for name in thief.keys if not name.endswith("half")}, {"ama", "sleeper"})
        # As a system, and after two people have widened the viewer whose key the admin has.
        self.house.agree("client/sleeper", participant="house", role="operator")
        own.put("client/ama", participant="house", role="admin", person=False).ok(200)
        self.walk(thief, Thief.kinds * 2)

    def test_an_operator(self):
        self.walk(Thief(self.house, "yao", self.house.enrol("yao", person=True), self), walk_with_all_triples(Thief.kinds))

    def test_a_system(self):
        kinds = (Thief.enrol, Thief.make_keys, Thief.book, Thief.end_breaks, Thief.forge, Thief.approve)
        thief = Thief(self.house, "core", self.house.enrol("core", "admin"), self)
        thief.keys["core"].transfer(self.victims[1], self.loot, 5 * DAILY_SUM).ok(201)
        self.walk(thief, walk_with_all_triples(kinds), 5 * DAILY_SUM)


if __name__ == "__main__":
    unittest.main()
