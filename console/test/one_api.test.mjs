// What all kinds of payment have in common, and what a merchant does without the house.
import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { assertRefused, Door, freePort } from "./door.mjs";
import { until } from "./night.mjs";

const door = new Door(await freePort());
const house = door.first;
const settings = { TRANSACTION_TIMEOUT_SECONDS: "4" };
const [ama, kwame, tillNumber, bookNumber] = ["+233241234567", "+233201234567", "+233551110001", "+233551110002"];
const waiting = { Prefer: "wait=60" };
let shop, rival, till;

const get = (path, key = shop.key) => door.ask(key, "GET", path);
const pay = (order) => door.ask(shop.key, "POST", "payments/initiate", { amount: "100", currency: "GHS", ...order }, waiting);
const collect = (payer_msisdn = ama) => pay({ type: "collect", payer_msisdn, account: till });
const transfer = (payee_msisdn = kwame) => pay({ type: "transfer", payer_msisdn: ama, payee_msisdn });
const refund = (payment, more, headers = waiting) => door.call(shop.key, "POST", "refunds", { payment: payment.id, ...more }, headers);
const balance = async (kind) => Number((await get(`accounts?kind=${kind}&currency=GHS`, house)).data[0]?.balance ?? 0);
const becomes = (path, holds) => until(path, async () => holds(await get(path)));
const fault = (script) => door.sandbox("/sandbox/faults", { count: 1, ...script });
const eventsOf = async ({ id }) =>
  (await get("webhook-events?cursor=0&limit=200")).data.filter(({ data }) => data.id === id).map(({ type }) => type);

async function merchant(name) {
  await door.record(`participant/${name}`, { kind: "merchant", name });
  await door.record(`client/${name}`, { participant: name, role: "operator" });
  return door.ask(house, "POST", "keys", { client: name });
}

async function allOf(list, filter) {
  const items = [];
  for (let cursor = ""; cursor !== null;) {
    const page = await get(`${list}limit=3&cursor=${cursor}&${filter}`, house);
    items.push(...page.data);
    cursor = page.next_cursor;
  }
  return items;
}

before(async () => {
  await door.start(settings);
  await door.settlectl("demo");
  [shop, rival] = [await merchant("shop"), await merchant("rival")];
  till = await door.openAccount({ kind: "wallet", msisdn: tillNumber, currency: "GHS", owner: "shop" }, "1000");
  await door.openAccount({ kind: "wallet", msisdn: bookNumber, currency: "GHS", owner: "shop" }, "1");
  await door.record("fee_schedule/GHS-transfer", { paid_by: "receiver", bands: [{ percent: "2" }] });
  await door.record("fee_schedule/GHS-collect", { paid_by: "receiver", bands: [{ percent: "1" }] });
});
after(() => door.end());

describe("a transfer over operators", () => {
  it("costs what its quote says, and the payee gets the rest", async () => {
    const quote = (type) => door.ask(shop.key, "POST", "fees/quote", { type, amount: "100", currency: "GHS" });
    assert.deepEqual([(await quote("collect")).fee, (await quote("disburse")).fee, (await quote()).fee], ["1.00", "0.00", "0.00"]);
    const { fee, receiver_gets } = await quote("transfer");
    const paid = await transfer();
    assert.deepEqual([fee, receiver_gets], ["2.00", "98.00"]);
    assert.deepEqual([paid.outcome, paid.fee, paid.fee_paid_by, paid.legs[1].amount], ["succeeded", fee, "receiver", receiver_gets]);
    assert.equal(await balance("fee"), 2);
  });

  it("goes back whole if the payee cannot be paid", async () => {
    const back = await transfer("+233201299300");
    assert.deepEqual([back.outcome, back.fee, back.refunded, back.legs.at(-1).amount], ["reversed", "0.00", "100.00", "100.00"]);
    assert.deepEqual([await balance("fee"), await balance("transit")], [2, 0]);
    assertRefused(await refund(back), 409, /nothing to give back/);
  });

  it("is refunded by its payee, in parts, up to what has arrived", async () => {
    const paid = await transfer();
    const { body: first } = await refund(paid, { amount: "40" });
    assert.deepEqual([first.outcome, first.type, first.payee_msisdn, first.refund_of], ["succeeded", "transfer", ama, paid.id]);
    assert.deepEqual(await eventsOf(first), ["refund.succeeded"]);
    assertRefused(await refund(paid, { amount: "60" }), 422, /58/);
    assertRefused(await refund(first), 409, /nothing to give back/);
    assertRefused(await door.call(house, "POST", `settlements/${paid.legs[1].id}/compensate`, { reason: "twice" }), 409, /./);
    assert.equal((await refund(paid)).body.amount, "58.00");
    const now = await get(`payments/${paid.id}`);
    assert.deepEqual([now.status, now.refunded, now.fee, now.payer_operator], ["REFUNDED", "98.00", "2.00", "MTN-GH"]);
    assert.deepEqual(await eventsOf(paid), ["payment.succeeded"]);
  });

  it("stays paid if the payee refuses the refund", async () => {
    const paid = await transfer();
    await fault({ kind: "refuse", bank: "TELECEL-GH" });
    const { body: refused } = await refund(paid);
    assert.deepEqual([refused.outcome, await eventsOf(refused)], ["failed", ["refund.failed"]]);
    assert.equal((await get(`payments/${paid.id}`)).outcome, "succeeded");
    assert.equal((await refund(paid)).body.outcome, "succeeded");
  });

  it("brings a refund to the payer over a refusal and a crash", async () => {
    const paid = await transfer();
    await fault({ kind: "refuse", bank: "MTN-GH" });
    const { id } = (await refund(paid, {}, {})).body;
    await becomes(`payments/${paid.id}`, ({ legs }) => legs.length === 5);
    await door.stop("SIGKILL");
    await door.start(settings);
    assertRefused(await refund(paid), 409, /in full/);
    await becomes(`refunds/${id}`, ({ outcome }) => outcome === "succeeded");
    assert.equal(await balance("transit"), 0);
  });

  it("gives the payee a refund back that was approved too late", async () => {
    const paid = await transfer("+233201299007");
    const { body: late } = await refund(paid);
    assert.equal(late.status, "EXPIRED");
    await becomes(`payments/${paid.id}`, async ({ legs }) => {
      await door.ask(house, "POST", "jobs/retry/run");
      return legs[3]?.status === "CONFIRMED";
    });
    const now = await get(`payments/${paid.id}`);
    assert.deepEqual([now.outcome, now.refunded, now.legs[3].operator], ["succeeded", "0.00", "TELECEL-GH"]);
    assert.deepEqual([(await get(`refunds/${late.id}`)).outcome, await eventsOf(late)], ["failed", ["refund.failed"]]);
  });

  it("is refunded and found with settlectl", async () => {
    const { id } = await transfer();
    assert.match(await door.settlectl("payment", "refund", id, "--wait"), /98.00 GHS {2}\+233201234567 → \+233241234567 {2}paid/);
    assert.ok((await door.settlectl("payment", "list", "--outcome", "reversed", "--type", "transfer")).startsWith(id));
  });

  it("keeps its fee if the schedule changes while the payer is asked", async () => {
    const schedule = (percent) => door.record("fee_schedule/GHS-transfer", { paid_by: "receiver", bands: [{ percent }] });
    const slow = { type: "transfer", payer_msisdn: "+233241299001", payee_msisdn: kwame, amount: "100", currency: "GHS" };
    const { id } = await door.ask(shop.key, "POST", "payments/initiate", slow);
    await schedule("5");
    await becomes(`payments/${id}`, ({ outcome }) => outcome === "succeeded");
    assert.equal((await get(`payments/${id}`)).fee, "2.00");
    await schedule("2");
  });

  it("leaves books that verify", () => door.settlectl("verify"));
});

describe("a refund", () => {
  it("has the same members for each kind, and one key is one refund over both routes", async () => {
    const between = { sender_msisdn: tillNumber, receiver_msisdn: bookNumber, amount: "100", currency: "GHS" };
    const members = [];
    for (const [family, paid] of [
      ["payments", await collect()],
      ["transfers", await door.ask(shop.key, "POST", "transfers", between)],
    ]) {
      const key = { "Idempotency-Key": family, ...waiting };
      const { body: made } = await refund(paid, { amount: 100 }, key);
      const again = await door.ask(shop.key, "POST", `${family}/${paid.id}/refund`, { amount: "100.00", currency: "GHS" }, key);
      assert.deepEqual([again.id, made.outcome], [made.id, "succeeded"]);
      assert.deepEqual((await get(`refunds?payment=${paid.id}`)).data, [made]);
      assert.equal((await get(`${family}/${paid.id}`)).outcome, "reversed");
      assertRefused(await door.call(rival.key, "GET", `refunds/${made.id}`), 404, /no refund/);
      members.push(Object.keys(made));
    }
    assert.deepEqual(...members);
    assert.deepEqual((await get("refunds", rival.key)).data, []);
  });

  it("does not take an amount that is empty or null for all of the payment", async () => {
    const paid = await collect();
    for (const amount of ["", null, "0", "1.001"]) assertRefused(await refund(paid, { amount }), 422, /^amount/);
  });
});

describe("each list of payments", () => {
  const lists = ["settlements?", "transfers?", "payments?", "refunds?", "payouts?", "bulk?", "hub-settlements?state=all&"];
  const ids = (items) => items.map(({ id }) => id);
  before(async () => {
    await collect("+233241299100");
    await fault({ kind: "hide", ms: 600_000 });
    const order = { obligation_id: "hidden", from_bank: "ABIDCIAB", to_bank: "DAKRSNDA", amount: "100", currency: "XOF" };
    const { id } = await door.ask(house, "POST", "settlements", order);
    await until("it is in doubt", async () => (await get(`settlements/${id}`, house)).payment_outcome === "in_doubt");
    const transfers = [{ from: "mtn-ci", to: "wave-sn", amount: "50000", currency: "XOF" }];
    await get(`hub-settlements/${JSON.parse(await door.sandbox("/hub/sandbox/settlements", { transfers })).id}`, house);
  });

  it("is divided by outcome exactly as its items say", async () => {
    for (const list of lists) {
      const all = await allOf(list, "");
      let found = 0;
      for (const outcome of ["pending", "in_doubt", "succeeded", "partial", "failed", "reversed"]) {
        const wanted = all.filter((one) => (one.payment_outcome ?? one.outcome) === outcome);
        assert.deepEqual(ids(await allOf(list, `outcome=${outcome}`)), ids(wanted), list + outcome);
        found += wanted.length;
      }
      assert.ok(found > 0 && found === all.length, list);
    }
    const [file] = await allOf("bulk?", "");
    assert.equal(file.outcome, (await get(`bulk/${file.id}`, house)).outcome);
  });

  it("is divided by type and by date, and names the types that it has", async () => {
    const now = new Date().toISOString();
    for (const list of lists) {
      const all = ids(await allOf(list, ""));
      const types = (await door.call(house, "GET", `${list}type=cheque`)).body.errors[0].allowed.split(", ");
      const parts = await Promise.all(types.map((type) => allOf(list, `type=${type}`)));
      assert.deepEqual(ids(parts.flat()).sort(), [...all].sort(), list);
      assert.deepEqual([ids(await allOf(list, `created_to=${now}`)), await allOf(list, `created_from=${now}`)], [all, []], list);
    }
  });
});

it("gives each list of settings once, as data with next_cursor", async () => {
  for (const path of ["keys", "windows", "calendars", "banks", "jobs", "actors", "records/client"]) {
    const list = await get(path, house);
    assert.deepEqual(list, { data: list.data, next_cursor: null });
  }
});

it("pages the lists of settings if they are given a limit", async () => {
  for (const path of ["keys", "windows", "calendars", "banks", "jobs", "actors", "connectors", "records/client", "merchants"]) {
    const names = (items) => items.map(({ id, name, bic }) => id ?? name ?? bic);
    assert.deepEqual(names(await allOf(`${path}?`, "")), names((await get(path, house)).data), path);
  }
  assert.equal((await get("keys?limit=1", house)).data.length, 1);
});

it("lists all merchants for the institution, and only itself for a merchant", async () => {
  const ids = (await get("merchants", house)).data.map(({ id }) => id);
  assert.ok(ids.includes("shop") && ids.includes("rival"));
  assert.deepEqual((await get("merchants")).data, [{ id: "shop", name: "shop" }]);
});

it("says what may be done with a payment", async () => {
  const paid = await collect();
  assert.deepEqual((await get(`payments/${paid.id}`)).actions, ["refund"]);
  await refund(paid);
  assert.deepEqual((await get(`payments/${paid.id}`)).actions, []);
});

it("creates a thing once for one key and body, also after a restart, and repeats no secret", async () => {
  await door.record("client/once", { participant: "house", role: "viewer" });
  const rotated = await door.ask(house, "POST", "keys", { client: "once" });
  const requests = [
    ["keys", { client: "once" }, "key"],
    [`keys/${rotated.id}/rotate`, {}, "key"],
    ["webhooks", { url: "http://127.0.0.1:9/once", enabled: false }, "secret"],
    ["accounts", { kind: "treasury", bank: "DAKRSNDA", currency: "XOF", name: "Once" }],
    ["accounts", { kind: "wallet", msisdn: "+233551110009", currency: "GHS" }],
    ["customers", { reference: "once", name: "Esi Owusu" }],
  ];
  const send = (path, body, key = "once") => door.call(house, "POST", path, body, { "Idempotency-Key": key });
  const first = [];
  for (const [path, body] of requests) first.push(await send(path, body));
  await door.stop("SIGKILL");
  await door.start(settings);
  for (const [n, [path, body, secret]] of requests.entries()) {
    const again = await send(path, body);
    assert.deepEqual([first[n].status, again.status, again.body.id], [201, 201, first[n].body.id], path);
    assert.deepEqual([first[n].headers.get("Idempotent-Replayed"), again.headers.get("Idempotent-Replayed")], [null, "true"], path);
    if (secret) assert.ok(first[n].body[secret] && !again.body[secret], path);
  }
  await get("accounts", first[0].body.key);
  assert.notEqual((await send("keys", { client: "once" }, "another")).body.id, first[0].body.id);
  assert.notEqual((await send("keys", { client: "once", expires_in_days: 9 })).body.id, first[0].body.id);
});

describe("a merchant's key", () => {
  const rotate = (by, { id }) => door.call(by.key, "POST", `keys/${id}/rotate`, {});

  it("says that it is a test key, and sees no key of another client", async () => {
    assert.ok(shop.test && shop.key.startsWith("sk_test_"));
    const { data } = await get("keys");
    assert.deepEqual([data.length, data[0].begins_with], [1, shop.key.slice(0, 16)]);
    assertRefused(await rotate(shop, rival), 404, /no key/);
    assertRefused(await door.call(shop.key, "DELETE", `keys/${rival.id}`), 404, /no key/);
    assertRefused(await door.call(shop.key, "POST", "keys", { client: "shop" }), 403, /clients:write/);
  });

  it("is rotated by the merchant, and the old one can then change no key", async () => {
    const { body: fresh } = await rotate(shop, shop);
    await get("payments");
    assertRefused(await rotate(shop, fresh), 403, /was replaced/);
    assertRefused(await door.call(shop.key, "DELETE", `keys/${fresh.id}`), 403, /was replaced/);
    assertRefused(await rotate(fresh, shop), 409, /has been replaced/);
    await door.ask(fresh.key, "DELETE", `keys/${shop.id}`);
    assertRefused(await door.call(shop.key, "GET", "payments"), 401, /revoked/);
  });

  it("gets one successor that ends when it does, however many rotations come at once", async () => {
    const brief = await door.ask(house, "POST", "keys", { client: "shop", expires_in_days: 7 });
    const made = (await Promise.all([1, 2, 3, 4, 5].map(() => rotate(brief, brief)))).filter(({ status }) => status === 201);
    assert.deepEqual([made.length, made[0].body.expires_at], [1, brief.expires_at]);
    const { data } = await get("keys", house);
    assert.equal(data.filter(({ replaces, state }) => replaces === brief.id && state === "valid").length, 1);
  });

  it("is rotated at most ten times a day", async () => {
    for (let i = 0; i < 10; ++i) rival = (await rotate(rival, rival)).body;
    assertRefused(await rotate(rival, rival), 403, /10 keys in one day/);
  });
});
