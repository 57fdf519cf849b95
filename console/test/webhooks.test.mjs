// Webhooks, checked by the package of the specification's authors. WEBHOOK_EVENTS sets the size of the test with kills.
import assert from "node:assert/strict";
import { fork, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { after, afterEach, before, describe, it } from "node:test";
import { Webhook } from "standardwebhooks";
import { assertRefused, Door, freePort, newSecret } from "./door.mjs";
import { until } from "./night.mjs";

const door = new Door(await freePort());
const house = door.first;
const keys = {};
const wallets = {};
const endings = [];

/** A server that keeps each call. Its `answer` can be replaced. */
async function newReceiver(answer = (to) => to.end()) {
  const receiver = { calls: [], connections: 0, answer };
  const server = createServer(async (request, to) => {
    const body = await text(request).catch(() => "{}");
    receiver.calls.push([body, request.headers]);
    receiver.answer(to, JSON.parse(body));
  });
  await once(server.on("connection", () => ++receiver.connections).listen(0, "127.0.0.1"), "listening");
  endings.push(() => server.close().closeAllConnections());
  return Object.assign(receiver, { port: server.address().port });
}

async function newWebhook(key, answer, more = {}) {
  const receiver = await newReceiver(answer);
  const { id, secret } = await door.ask(key, "POST", "webhooks", { url: `http://127.0.0.1:${receiver.port}/events`, ...more });
  const path = `webhooks/${id}`;
  const events = () => receiver.calls.map((call) => new Webhook(secret).verify(...call));
  const deliveries = async (state = "all") => (await door.ask(key, "GET", `${path}/deliveries?limit=200&state=${state}`)).data;
  const hasGot = (count) => until(`${count} deliveries`, async () => (await deliveries("delivered")).length === count);
  return Object.assign(receiver, { id, path, secret, events, deliveries, hasGot });
}

const waited = { Prefer: "wait=60" };
const pay = (order) => door.ask(keys.shop, "POST", "payments/initiate", { amount: "10", currency: "GHS", ...order }, waited);
const collect = (payer_msisdn = "+233241234567") => pay({ type: "collect", payer_msisdn, account: wallets.shop.id });
const transfer = (purpose = "Lunch") =>
  door.ask(keys.shop, "POST", "transfers", {
    sender_msisdn: wallets.shop.msisdn,
    receiver_msisdn: wallets.cafe.msisdn,
    amount: "1",
    currency: "GHS",
    purpose,
  });

async function open(account, amount) {
  const made = await door.ask(house, "POST", "accounts", account);
  await door.ask(house, "POST", `accounts/${made.id}/fund`, { amount, currency: account.currency });
  return made;
}

function settlectl(key, ...words) {
  const { SETTLED_BIN, LSAN_OPTIONS } = process.env;
  const child = spawn(join(SETTLED_BIN, "settlectl"), words, { env: { SETTLED_URL: door.url, SETTLED_API_KEY: key, LSAN_OPTIONS } });
  endings.push(() => child.kill());
  return child;
}
const printed = (...command) => text(settlectl(...command).stdout);

describe("webhooks", () => {
  before(async () => {
    await door.start();
    const participants = {
      shop: { kind: "merchant" },
      cafe: { kind: "merchant" },
      abidjan: { kind: "bank", bic: "ABIDCIAB", dfsp: "mtn-ci" },
      lome: { kind: "bank", bic: "LOMETGTG" },
    };
    for (const [name, facts] of Object.entries(participants)) {
      await door.record(`participant/${name}`, { name, ...facts });
      await door.record(`client/${name}`, { participant: name, role: "operator" });
      keys[name] = (await door.ask(house, "POST", "keys", { client: name })).key;
      if (facts.bic) await open({ kind: "vostro", bank: facts.bic, currency: "XOF" }, "100000000");
    }
    await open({ kind: "nostro", bank: "DAKRSNDA", currency: "XOF" }, "200000000");
    for (const bank of ["MTN-GH", "TELECEL-GH"]) await open({ kind: "nostro", bank, currency: "GHS" }, "10000");
    for (const [place, owner] of ["shop", "cafe"].entries())
      wallets[owner] = await open({ kind: "wallet", msisdn: `+23355111222${place}`, currency: "GHS", owner }, "1000");
  });
  afterEach(async () => {
    for (const { id } of (await door.ask(house, "GET", "webhooks")).data) await door.ask(house, "DELETE", `webhooks/${id}`);
    for (const end of endings.splice(0)) end();
  });
  after(() => door.end());

  it("tells each outcome once, with the object of its GET, and only to whom it belongs", async () => {
    const [shop, cafe, failures] = [
      await newWebhook(keys.shop),
      await newWebhook(keys.cafe),
      await newWebhook(house, undefined, { types: ["payment.failed"] }),
    ];
    const told = async (type, kind, { id }) => {
      const event = await until(type, () => shop.events().find((one) => one.data.id === id));
      assert.deepEqual([event.type, event.data], [type, await door.ask(keys.shop, "GET", `${kind}/${id}`)]);
      return id;
    };
    const paid = await told("payment.succeeded", "payments", await collect());
    await told("payment.failed", "payments", await collect("+233241299100"));
    await told("refund.succeeded", "payments", await door.ask(keys.shop, "POST", `payments/${paid}/refund`, {}, waited));
    await told(
      "payment.succeeded",
      "payments",
      await pay({ type: "transfer", payer_msisdn: "+233241234567", payee_msisdn: "+233201234567" }),
    );
    await told("transfer.succeeded", "transfers", await transfer());
    await Promise.all([shop.hasGot(5), cafe.hasGot(1), failures.hasGot(1)]);
    assert.deepEqual(
      [...cafe.events(), ...failures.events()].map((one) => one.type),
      ["transfer.succeeded", "payment.failed"],
    );
    assert.deepEqual((await door.ask(keys.cafe, "GET", "webhook-events?cursor=0")).data, cafe.events());
  });

  it("tells a settlement of the hub to those who take part", async () => {
    const bank = await newWebhook(keys.abidjan, undefined, { types: ["hub_settlement.settled"] });
    const { sandbox } = JSON.parse(readFileSync(join(door.folder, "data/endpoint.json")));
    const transfers = [{ from: "mtn-ci", to: "wave-sn", amount: "500", currency: "XOF" }];
    const { id } = await (
      await fetch(`${sandbox}/hub/sandbox/settlements`, { method: "POST", body: JSON.stringify({ transfers }) })
    ).json();
    for (const participantId of ["mtn-ci", "wave-sn"])
      await door.ask(house, "POST", `../../external-settlement/${id}`, {
        participantId,
        amount: "500",
        currency: "XOF",
        reference: "RTGS-1",
      });
    await bank.hasGot(1);
    assert.deepEqual(bank.events()[0].data, await door.ask(keys.abidjan, "GET", `../../external-settlement/${id}/status`));
    assert.deepEqual((await door.ask(keys.lome, "GET", "webhook-events?cursor=0")).data, []);
  });

  it("is not there for another participant, and a viewer cannot change it", async () => {
    const { path } = await newWebhook(keys.shop);
    for (const [method, rest, body] of [
      ["GET", ""],
      ["GET", "/deliveries"],
      ["DELETE", ""],
      ["PATCH", "", {}],
      ["POST", "/rotate", {}],
      ["POST", "/test", {}],
      ["POST", "/resend", {}],
    ])
      assertRefused(await door.call(keys.cafe, method, path + rest, body), 404, /no such webhook/);
    assert.deepEqual((await door.ask(keys.cafe, "GET", "webhooks")).data, []);
    await door.record("client/clerk", { participant: "shop", role: "viewer" });
    const { key } = await door.ask(house, "POST", "keys", { client: "clerk" });
    assert.doesNotMatch(JSON.stringify(await door.ask(key, "GET", path)), /whsec_|\/events/);
    assertRefused(await door.call(key, "POST", `${path}/rotate`, {}), 403, /transfers:write/);
    assertRefused(await door.call(keys.shop, "PATCH", path, { types: ["payment.succeded"] }), 422, /payment.succeded/);
  });

  it("signs with both secrets while one rotates, and resends under the same id", async () => {
    const hook = await newWebhook(keys.shop);
    const { secret } = await door.ask(keys.shop, "POST", `${hook.path}/rotate`, {});
    const { number, event } = await door.ask(keys.shop, "POST", `${hook.path}/test`, {});
    await hook.hasGot(1);
    for (const one of [secret, hook.secret]) assert.equal(new Webhook(one).verify(...hook.calls[0]).id, event);
    const [newest] = (await printed(keys.shop, "webhook", "rotate", hook.id, "--overlap-hours", "0")).match(/whsec_\S+/);
    await printed(keys.shop, "webhook", "resend", hook.id, number);
    await until("the second call", () => hook.calls[1]);
    assert.equal(new Webhook(newest).verify(...hook.calls[1]).id, event);
    assert.throws(() => new Webhook(secret).verify(...hook.calls[1]), /No matching signature/);
  });

  it("keeps its secret when the house replaces SECRET_KEY", async () => {
    const hook = await newWebhook(keys.shop);
    await door.stop("SIGTERM");
    const FORMER = door.secret;
    door.secret = newSecret();
    await door.start({ FORMER, SETTLED_SECURITY_FORMER_SECRET_KEY: "env:FORMER" });
    const { event } = await door.ask(keys.shop, "POST", `${hook.path}/test`, {});
    await hook.hasGot(1);
    assert.equal(hook.events()[0].id, event);
  });

  it("follows no redirect, and survives a receiver that is silent or never ends", async () => {
    const elsewhere = await newReceiver();
    const moved = await newWebhook(keys.shop, (to) => to.writeHead(307, { Location: `http://127.0.0.1:${elsewhere.port}/` }).end());
    const silent = await newWebhook(keys.shop, () => {});
    const endless = await newWebhook(keys.shop, (to) => to.on("drain", () => to.write(Buffer.alloc(1 << 20))).write(Buffer.alloc(1 << 20)));
    await transfer();
    await endless.hasGot(1);
    await until("the time-out", async () => (await silent.deliveries())[0]?.error === "timeout");
    assert.match(await printed(keys.shop, "webhook", "deliveries", moved.id), /pending .* redirect/);
    assert.equal(elsewhere.connections, 0);
  });

  it("brings all to a receiver that was down, and goes on past events that one refuses", async () => {
    const down = await newWebhook(keys.shop, (to) => to.writeHead(503).end());
    const choosy = await newWebhook(keys.shop, (to, { data }) => to.writeHead(data.purpose === "Poison" ? 500 : 200).end());
    for (let i = 0; i < 30; ++i) await transfer(i < 6 ? "Poison" : "Lunch");
    await choosy.hasGot(24);
    assert.ok((await door.ask(keys.shop, "GET", down.path)).failing_since);
    assert.ok(down.calls.length < 20, "a receiver that is down is only probed");
    down.answer = (to) => to.end();
    await down.hasGot(30);
    assert.equal(new Set(down.events().map((one) => one.id)).size, 30);
  });

  it("is switched off by 410, and has lost nothing when it is switched on", async () => {
    const hook = await newWebhook(keys.shop, (to) => to.writeHead(410).end());
    await transfer();
    await until("it is gone", async () => (await door.ask(keys.shop, "GET", hook.path)).state === "gone");
    await transfer();
    hook.answer = (to) => to.end();
    assert.match(await printed(keys.shop, "webhook", "set", hook.id, "--enabled", "true"), /enabled/);
    await hook.hasGot(2);
    assert.match(await printed(keys.shop, "webhook", "test", hook.id), /webhook.test .* delivered/);
  });

  it("pauses when its maker is removed, and has lost nothing when it is resumed", async () => {
    await door.record("client/developer", { participant: "shop", role: "operator" });
    const hook = await newWebhook((await door.ask(house, "POST", "keys", { client: "developer" })).key);
    const witness = await newWebhook(keys.shop);
    await door.ask(house, "DELETE", "records/client/developer");
    await transfer();
    await witness.hasGot(1);
    assert.equal(hook.calls.length, 0);
    assert.match(await printed(keys.shop, "webhook", "list"), /paused +developer/);
    await door.ask(keys.shop, "PATCH", hook.path, { enabled: true });
    await until("the event has come", () => hook.calls.length === 1);
    assert.equal(hook.events()[0].id, witness.events()[0].id);
  });

  it("is forwarded to a local port by settlectl webhook listen", async () => {
    const local = await newReceiver();
    const child = settlectl(keys.shop, "webhook", "listen", `${local.port}/events`, "--types", "payment.*", "--count", "1");
    const output = text(child.stdout);
    const [secret] = String(await once(child.stderr, "data")).match(/whsec_\S+/);
    await transfer();
    const { id } = await collect();
    assert.match(await output, /payment.succeeded .* → 200/);
    assert.equal(new Webhook(secret).verify(...local.calls[0]).data.id, id);
  });

  it("loses no event and changes no id when settled and the receiver are killed", async (test) => {
    const count = Number(process.env.WEBHOOK_EVENTS ?? 1_200);
    const [port, file] = [await freePort(), join(door.folder, "received")];
    const secrets = [];
    for (const key of [keys.abidjan, keys.lome])
      secrets.push((await door.ask(key, "POST", "webhooks", { url: `http://127.0.0.1:${port}/${secrets.length}` })).secret);
    writeFileSync(file, "");
    // Only a kill shall fail a delivery. After two failures its retry takes a minute, and after three, five.
    const startReceiver = async () => {
      const child = fork(new URL("webhook_receiver.mjs", import.meta.url), [port, file, ...secrets], { execArgv: [] });
      await once(child, "message");
      return child;
    };
    let receiver = await startReceiver();
    endings.push(() => receiver.kill());
    const lines = () => readFileSync(file, "utf8").split("\n").slice(0, -1);

    const orderOf = (n) => ({
      obligation_id: `${n}`,
      from_bank: n % 2 ? "LOMETGTG" : "ABIDCIAB",
      to_bank: "DAKRSNDA",
      amount: "100",
      currency: "XOF",
    });
    const parts = count > 10_000 ? 20 : 4;
    for (let sent = 0, part = 1; part <= parts; ++part) {
      const earlier = sent;
      for (; sent < (count * part) / parts; sent += 100) {
        const batch = Array.from({ length: 100 }, (_, i) => orderOf(sent + i));
        assert.equal((await door.ask(house, "POST", "settlements/batch", batch)).accepted, 100);
      }
      await until("deliveries are under way", () => lines().length > earlier, 180);
      if (part % 2) {
        receiver.kill("SIGKILL");
        await once(receiver, "exit");
        receiver = await startReceiver();
      } else {
        await door.stop("SIGKILL");
        await door.start();
      }
    }
    await until("each has arrived", () => new Set(lines().map((line) => line.split(" ")[1])).size === count, 300);
    assert.equal(new Set(lines()).size, count);
    assert.deepEqual(
      lines().filter((line) => Number(line[0]) !== line.split(" ")[1] % 2),
      [],
    );
    test.diagnostic(`${count} events, ${parts} kills, ${lines().length - count} repeats`);
  });

  it("reaches no address of this machine under the rules of production, also if it was saved before", async () => {
    const local = await newReceiver();
    const url = `https://localhost:${local.port}/`;
    const { id } = await door.ask(door.first, "POST", "webhooks", { url });
    await door.stop("SIGTERM");
    await door.start({ ENVIRONMENT: "staging" });
    assertRefused(await door.call(door.first, "POST", "webhooks", { url }), 422, /localhost is not on the public internet/);
    assert.match(await printed(door.first, "webhook", "test", id), /address_refused/);
    assert.equal(local.connections, 0);
  });
});
