// The bridge to NATS, against the real server.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { assertRefused, Door, freePort } from "./door.mjs";
import { Nats } from "./nats.mjs";
import { until } from "./night.mjs";

const door = new Door(await freePort());
const nats = new Nats(await freePort());
const house = door.first;
const numbersOf = (messages) => messages.map(({ event }) => Number(event.id.slice(2)));
const from = (first, count) => Array.from({ length: count }, (_, i) => first + i);
const health = async () => (await door.ask(house, "GET", "health/detailed")).items.find(({ name }) => name === "events:nats") ?? {};
const healthSays = (words) => until(`health says ${words}`, async () => (await health()).detail?.match(words), 180);
const metrics = async () => (await fetch(`${door.url}/metrics`)).text();
let orders = 0;

async function pay(count) {
  const order = () => ({ obligation_id: `${++orders}`, from_bank: "ABIDCIAB", to_bank: "DAKRSNDA", amount: "100", currency: "XOF" });
  for (let sent = 0; sent < count; sent += 50)
    assert.equal((await door.ask(house, "POST", "settlements/batch", Array.from({ length: 50 }, order))).accepted, 50);
}

/** Returns the number of the last event. */
async function caughtUp() {
  await until("all are settled", async () => (await door.ask(house, "GET", "fund-locks?limit=1")).data.length === 0, 180);
  return Number((await healthSays(/^lag 0, at event (\d+)$/))[1]);
}

async function assertEachOnceAndInOrder() {
  const last = await caughtUp();
  assert.deepEqual(numbersOf(await nats.messages()), from(1, last));
  return last;
}

async function restartWith(settings) {
  await door.stop("SIGKILL");
  await door.start({ NATS_URL: nats.url, ...settings });
}

describe("the event log in NATS", () => {
  before(async () => {
    await door.start({ NATS_URL: nats.url });
    await door.openAccount({ kind: "vostro", bank: "ABIDCIAB", currency: "XOF" }, "900000000");
    await door.openAccount({ kind: "nostro", bank: "DAKRSNDA", currency: "XOF" }, "900000000");
  });
  after(() => Promise.all([door.end(), nats.end()]));

  it("waits while NATS is away, delays no payment, and shows its lag", async () => {
    await pay(50);
    await healthSays(/^lag 1\d\d, at event 0; no connection to NATS_URL/);
    assert.equal((await door.call(house, "GET", "health/ready")).status, 200);
    assert.match(await metrics(), /settled_event_reader_lag{reader="nats"} 1\d\d\n.*settled_nats_failing 1/s);
    await nats.start();
    await assertEachOnceAndInOrder();
    const { subject, id, event } = (await nats.messages()).at(-1);
    assert.equal(subject, "settled.events.settlement.completed");
    assert.ok(id.startsWith(`${event.id}.`));
    const { sentence, ...recorded } = (await door.ask(house, "GET", `settlements/${event.subject}/timeline`)).data.at(-1);
    assert.deepEqual(event, recorded);
    assert.match(sentence, /^Paid, and booked/);
  });

  it("has each event in order when settled and NATS are killed", async (test) => {
    const events = Number(process.env.NATS_EVENTS ?? 2_000);
    const parts = events > 10_000 ? 20 : 4;
    for (let part = 0; part < parts; ++part) {
      await pay(events / 2 / parts);
      if (part % 2) await restartWith();
      else await nats.stop().then(() => nats.start());
    }
    test.diagnostic(`${await assertEachOnceAndInOrder()} events, ${parts} kills`);
  });

  it("goes on after a server that was frozen", async () => {
    nats.signal("SIGSTOP");
    await pay(50);
    await healthSays(/Timeout/);
    nats.signal("SIGCONT");
    await assertEachOnceAndInOrder();
  });

  it("sends again what NATS had acknowledged and has lost", async () => {
    await nats.stop("SIGINT");
    cpSync(nats.folder, `${nats.folder}.old`, { recursive: true });
    await nats.start();
    await pay(100);
    await caughtUp();
    await nats.stop();
    await healthSays(/no connection/);
    rmSync(nats.folder, { recursive: true });
    renameSync(`${nats.folder}.old`, nats.folder);
    await nats.start();
    await assertEachOnceAndInOrder();
  });

  it("leaves no gap when the stream is full, and names the cause", async () => {
    const last = await caughtUp();
    await nats.with((_, streams) => streams.update("SETTLED", { discard: "new", max_msgs: last + 7 }));
    await pay(50);
    await healthSays(/maximum messages exceeded/);
    await nats.with((_, streams) => streams.update("SETTLED", { max_msgs: -1 }));
    await assertEachOnceAndInOrder();
  });

  it("is sent again from any number", async () => {
    const last = await caughtUp();
    assertRefused(await door.call(house, "POST", "nats/resend", { from: last + 50 }), 422, /was never sent/);
    assert.match(await door.settlectl("server", "nats", "resend", `0-${last - 9}`), /again: 10\./);
    await caughtUp();
    const again = (await nats.messages()).slice(last);
    assert.deepEqual(numbersOf(again), from(last - 9, 11));
    assert.equal(again.at(-1).event.kind, "nats.resent");
  });

  it("is not held up by an event that is larger than the stream takes", async () => {
    await nats.with((_, streams) => streams.update("SETTLED", { max_msg_size: 900 }));
    await door.ask(house, "POST", "report/notes", { text: "é".repeat(450) });
    await caughtUp();
    assert.deepEqual((await nats.messages()).at(-1).event.payload, { too_large: true });
  });

  it("checks the server's certificate and name, and shows no password", async () => {
    const [certificate, key] = ["nats.pem", "nats.key"].map((name) => join(door.folder, name));
    const request = "req -x509 -newkey rsa:2048 -nodes -subj /CN=nats -addext subjectAltName=DNS:localhost".split(" ");
    execFileSync("openssl", [...request, "-keyout", key, "-out", certificate], { stdio: "ignore" });
    await nats.stop();
    await nats.start("--tls", "--tlscert", certificate, "--tlskey", key, "--user", "house", "--pass", "open-sesame");
    const at = (host, password = "open-sesame") => `tls://house:${password}@${host}:${nats.port}`;
    for (const [NATS_URL, SETTLED_NATS_CA_FILE, words] of [
      [at("localhost"), undefined, /SSL/],
      [at("127.0.0.1"), certificate, /SSL/],
      [at("localhost", "open-barley"), certificate, /Auth/],
      [at("localhost"), certificate, /^lag 0, at event \d+$/],
    ]) {
      await restartWith({ NATS_URL, SETTLED_NATS_CA_FILE });
      await healthSays(words);
    }
    assert.doesNotMatch(door.log(), /open-sesame|open-barley/);
  });
});
