// Runs the example of each operation of /api/docs, as its reader would: in bash, after `settlectl demo`.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { copyFileSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, it } from "node:test";
import { promisify } from "node:util";
import { Door, freePort } from "./door.mjs";
import { Nats } from "./nats.mjs";
import { until } from "./night.mjs";

const run = promisify(execFile);
const source = process.env.SETTLED_SOURCE;
const door = new Door(await freePort());
const nats = new Nats(await freePort());
// They need an identity provider and a browser: browsers.test.mjs has both.
const testedElsewhere = [
  "DELETE /api/v1/screening-hits/$HIT", // It needs a rail that offers payments: tests/install/rails.
  "POST /api/v1/session/provider",
  "POST /api/v1/session/code",
];
// They need a passkey: passkeys.test.mjs has one.
testedElsewhere.push("POST /api/v1/session/registration", "POST /api/v1/session/passkey");
// It needs a cluster: tests/install/deployment/cluster_test.sh has one.
testedElsewhere.push("POST /api/v1/cluster/handover");

const get = (path) => door.ask(door.first, "GET", path);
const post = (path, body, wait) => door.ask(door.first, "POST", path, body, wait && { Prefer: "wait=60" });
const firstOf = (path) => until(path, async () => (await get(path)).data[0]);
const idOf = async (answer) => (await answer).id;
const once = (make, made) => () => (made ??= make());
let digest;
let serial = 0;

const xof = (amount) => ({ amount, currency: "XOF" });
const [usual, suspect] = [xof("5000"), xof("400000")];
const order = (more, wait) =>
  post("settlements", { obligation_id: `E-${++serial}`, from_bank: "ABIDCIAB", to_bank: "DAKRSNDA", ...usual, ...more }, wait);
const tooMuch = { from_bank: "LOMETGTG", amount: "900000000" };
const transfer = (money) => post("transfers", { sender_msisdn: "+2250755500909", receiver_msisdn: "+221785550202", ...money });
const collect = async (money, wait) =>
  post("payments/initiate", { type: "collect", payer_msisdn: "+2250555501234", account: await values.WALLET(), ...money }, wait);
const beneficiary = { name: "Pêcheries de Mbour", iban: "SN08SN0100152000048500003035", bank: "DAKRSNDA" };
const payOut = async (money, wait) => post("payouts", { account: await values.WALLET(), beneficiary, ...money }, wait);
const paidOut = once(() => payOut(usual, true));
const openItems = async () => get(`accounts/${await values.NOSTRO()}/proof`);

async function upload(path, body) {
  const answer = await fetch(`${door.url}/api/v1/${path}`, { method: "POST", headers: { "X-API-Key": door.first }, body });
  assert.ok(answer.ok, await answer.clone().text());
  return answer.json();
}

async function statementWith(amount) {
  const account = "SBX-ACCRGHAC-GHS";
  await door.sandbox("/sandbox/statement-lines", { id: `line-${++serial}`, account, amount });
  return door.sandbox(`/sandbox/statements?account=${account}&format=camt.053`);
}

async function payroll() {
  const file = await upload(`bulk?account=${await values.WALLET()}`, `msisdn,amount\n+2250555501234,${1_000 + ++serial}\n`);
  digest = file.digest;
  return file.id;
}

const bakery = once(async () => {
  await door.record("participant/bakery", { kind: "merchant", name: "Bakery" });
  await door.record("second_person/bakery", { daily_max: { XOF: "1000" } });
  await door.openAccount({ kind: "wallet", msisdn: "+221775550777", currency: "XOF", owner: "bakery" }, "100000");
  const keys = {};
  for (const role of ["operator", "approver"]) {
    await door.record(`client/${role}@bakery`, { participant: "bakery", role, person: true });
    keys[role] = (await post("keys", { client: `${role}@bakery` })).key;
  }
  return keys;
});

const net = (terms) =>
  idOf(
    post("nettings", { obligations: [{ obligation_id: `R-${++serial}`, from_bank: "ZINDNENI", to_bank: "KARATGTG", ...usual }], ...terms }),
  );

/** What the page says of each variable. */
const values = {
  URL: () => door.url,
  KEY: () => door.first,
  SECOND_KEY: () => door.second,
  TODAY: () => new Date().toISOString().slice(0, 10),
  DIGEST: () => digest,
  SANDBOX: () => door.endpoint().sandbox,
  SANDBOX_KEY_FILE: () => join(door.folder, "sandbox.key"),
  RECEIVER: () => `${door.url}/nowhere`,
  WALLET: () => idOf(firstOf("accounts?msisdn=%2B2250755500909")),
  NOSTRO: () => idOf(firstOf("accounts/nostro?bank=ACCRGHAC")),
  FLOAT: () => idOf(firstOf("accounts/nostro?bank=MTN-GH")),
  LISTED_WALLET: once(() =>
    idOf(post("accounts", { kind: "wallet", msisdn: "+221775550888", currency: "XOF", name: "Uthman Exemplaire" })),
  ),
  HIT: () => idOf(firstOf("screening-hits")),
  async NAMESAKE() {
    const id = await values.HIT();
    await door.ask(door.second, "POST", `records/namesake/${id}/approve`, { digest });
    return id;
  },
  RUN: once(async () => {
    const id = await net({ partial: true });
    await post(`accounts/${await idOf(firstOf("accounts?bank=ZINDNENI"))}/fund`, usual);
    return id;
  }),
  async SHEET_RUN() {
    const id = await net({ settlement_bank: { message: "sheet", bank: "BCAOSNDA" } });
    const { proposal } = await post(`netting-runs/${id}/decide`, { option: "all", reason: "Agreed" });
    await door.ask(door.second, "POST", `records/netting_decision/${id}/approve`, { digest: proposal.digest });
    return id;
  },
  MERCHANT_SETTLEMENT: () => idOf(firstOf("merchants/fournil/settlements")),
  CUSTOMER: () => idOf(firstOf("customers")),
  FREEZE: () => idOf(firstOf("freezes")),
  OWN_TRANSFER: once(() => idOf(firstOf("own-transfers"))),
  async HELD_OWN_TRANSFER() {
    const way = { from: await values.NOSTRO(), to: await values.FLOAT(), outside: true, reference: "TRF-20482" };
    return idOf(post("own-transfers", { ...way, amount: "15000.00", currency: "GHS" }));
  },
  JOURNAL_ENTRY: once(async () => {
    const { id, proposal } = await firstOf("journal-entries");
    await door.ask(door.second, "POST", `records/journal_entry/${id}/approve`, { digest: proposal.digest });
    return id;
  }),
  SETTLEMENT: () => idOf(order({}, true)),
  FAILED: () => idOf(order(tooMuch)),
  WAITING: () => idOf(order({ ...tooMuch, insufficient_funds: "queue" })),
  TRANSFER: () => idOf(transfer(usual)),
  PAYMENT: () => idOf(collect(usual, true)),
  REFERENCE: async () => (await firstOf("payments")).legs[0].reference,
  REFUND: () => idOf(firstOf("refunds")),
  TOKEN: async () => (await post("payment-tokens", { ...usual, account: await values.WALLET() })).token,
  PAYOUT: () => idOf(paidOut()),
  SLICE: async () => (await paidOut()).slices[0].id,
  HELD_TRANSFER: () => idOf(transfer(suspect)),
  HELD_PAYMENT: () => idOf(collect(suspect)),
  async UNPAID() {
    const id = await idOf(
      post("payments/initiate", { type: "disburse", account: await values.WALLET(), payee_msisdn: "+2250555501234", ...suspect }),
    );
    await post(`payments/${id}/cancel`, { reason: "Not today" });
    return id;
  },
  HELD_PAYOUT: () => idOf(payOut(suspect)),
  BANK_FILE: () => idOf(firstOf("bank-files")),
  BREAK: () => idOf(firstOf("breaks")),
  INVITATION: () => idOf(firstOf("invitations")),
  LINK_TOKEN: async () => (await post("invitations", { name: "Kofi Mensah", role: "viewer" })).link.split("#")[1],
  CLIENT: async () => {
    await door.ask(door.first, "PUT", "records/client/leaver", { value: { participant: "house", role: "viewer" } });
    return "leaver";
  },
  KEY_ID: () => idOf(post("keys", { client: "default" })),
  WEBHOOK: () => idOf(post("webhooks", { url: values.RECEIVER(), types: ["bulk.paused"] })),
  FILE: payroll,
  STATEMENT: async () => idOf(upload("bank-statements", await statementWith("12.00"))),
  MATCH: async () => idOf(firstOf(`matches?state=matched&account=${await values.NOSTRO()}`)),
  LINE: async () => (await openItems()).lines.find(({ amount }) => amount === "77.00").id,
  ENTRY: async () => (await openItems()).entries.find(({ amount }) => amount === "77.00").id,
  async SUGGESTION() {
    const account = await values.NOSTRO();
    await post(`accounts/${account}/fund`, { amount: "77.00", currency: "GHS" });
    await statementWith("77.00");
    await statementWith("77.00");
    await post("bank-statements/fetch", { account, date: values.TODAY() });
    return idOf(firstOf(`matches?account=${account}`));
  },
  async ACTION() {
    const action = await post(`settlements/${await values.SETTLEMENT()}/compensate`, { reason: "Sent back" });
    digest = action.digest;
    return action.id;
  },
  REQUEST: () => values.ACTION(),
  REVIEW: () => values.HELD_TRANSFER(),
  RELEASE: async () => idOf(post(`settlements/${await values.REVIEW()}/decide`, { verdict: "release", reason: "Known" })),
  async SIGNATURE() {
    const { items, sums, digest } = await door.ask(door.second, "POST", "approval-requests/preview", { ids: [await values.RELEASE()] });
    return JSON.stringify({ items: items.map(({ id, digest }) => ({ id, digest })), sums, digest });
  },
  MERCHANTS_APPROVER: async () => (await bakery()).approver,
  async OWN_APPROVAL() {
    const parties = { sender_msisdn: "+221775550777", receiver_msisdn: "+221785550202" };
    await door.ask((await bakery()).operator, "POST", "transfers", { ...parties, ...usual });
    const waiting = await firstOf("approvals");
    digest = waiting.digest;
    return waiting.id;
  },
  async DEAD_LETTER() {
    await door.sandbox("/sandbox/faults", { kind: "refuse", op: "FILE", count: 1 });
    await payOut(usual, true);
    return idOf(firstOf("dead-letters"));
  },
  IN_DOUBT: once(async () => {
    await until("nothing is on its way", async () => (await get("fund-locks")).data.length === 0);
    await door.sandbox("/sandbox/faults", { kind: "hide", count: 1, bank: "DAKRSNDA", ms: 600_000 });
    await order();
    return idOf(firstOf("settlements?outcome=in_doubt"));
  }),
  RUNNING_FILE: once(async () => {
    await post("connectors/mtn_momo/hold", { reason: "So that the file takes its time" });
    const id = await payroll();
    await door.ask(door.second, "POST", `bulk/${id}/approve`, { digest });
    await until("it runs", async () => (await get(`bulk/${id}`)).in_progress > 0);
    return id;
  }),
  async STOPPED_FILE() {
    const id = await values.RUNNING_FILE();
    await until("it has ended", async () => (await get(`bulk/${id}`)).ended_at);
    return id;
  },
  HUB_SETTLEMENT: once(async () => {
    const transfers = [{ from: "mtn-ci", to: "wave-sn", ...xof("50000") }];
    return JSON.parse(await door.sandbox("/hub/sandbox/settlements", { transfers })).id;
  }),
  async OPEN_AT_HUB() {
    await door.sandbox("/hub/sandbox/settlements", { transfers: [{ from: "mtn-ci", to: "wave-sn", ...usual }] });
    return idOf(firstOf("hub-settlements"));
  },
  CONNECTOR: once(async () => {
    await door.ask(door.second, "POST", "records/connector/niamey/approve", { digest });
    await until("it runs", async () => (await door.call(door.first, "GET", "connectors/niamey")).status === 200);
    return "niamey";
  }),
  INCIDENT: once(async () => {
    await door.sandbox("/sandbox/faults", { kind: "error", op: "ANY", rate: 1 });
    for (let i = 0; i < 10; ++i) await order();
    return idOf(firstOf("incidents?connector=sandbox"));
  }),
  async PARKED() {
    await post("actors/nats/kill");
    await until("it is parked", async () => (await get("actors")).data.some(({ state }) => state === "parked"));
    return "nats";
  },
};

before(async () => {
  await nats.start();
  await door.start({ NATS_URL: nats.url, SETTLED_SUPERVISION_NATS_RESTARTS_MAX: "0", SETTLED_LIMITS_OWN_TRANSFER_MAX: "GHS=30000.00" });
  await door.settlectl("demo");
  await door.record("risk_rule/large", { check: "amount", currency: "XOF", above: "300000", action: "hold", text: "Large" });
  symlinkSync(join(source, "examples"), join(door.folder, "examples"));
  copyFileSync(join(door.folder, "data/sandbox/hmac_key"), values.SANDBOX_KEY_FILE());
  writeFileSync(join(door.folder, "day.xml"), await statementWith("11.00"));
});
after(() => Promise.all([door.end(), nats.end()]));

async function answerTo(command) {
  const env = { PATH: "/usr/bin:/bin" };
  for (const [, name] of command.matchAll(/\$([A-Z_]+)/g)) if (name !== "RANDOM") env[name] ??= String(await values[name]());
  const script = `curl() { command curl -s -w '%{http_code}' "$@" || true; }\n${command}`;
  const { stdout } = await run("bash", ["-c", script], { env, cwd: door.folder, maxBuffer: 1 << 24 });
  // A waiting invitation has the digest of its link in its value, and nobody signs that.
  digest = stdout.match(/"digest":"(\w+)"(?!,"made_with")/)?.[1] ?? digest;
  return { status: stdout.slice(-3), body: stdout.slice(0, -3) };
}

it("has a sentence and an example for each operation, and each example works in the sandbox", async () => {
  const { paths } = await (await fetch(`${door.url}/openapi.json`)).json();
  const file = readFileSync(join(source, "http/openapi/examples.txt"), "utf8").split("\n");
  // The operations for the kinds of record are one route, which has its example.
  const routes = Object.entries(paths).filter(([, methods]) => !methods.put?.["x-record-kind"]);
  const examples = routes.flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, { description, responses }]) => {
      const [, command, target] =
        description.match(/\.\n\n```sh\n(.*?\$URL(.*?)".*)```/s) ?? assert.fail(`${method} ${path} has no example`);
      const name = `${method.toUpperCase()} ${target}`;
      return { name, command, responses, line: file.findIndex((line) => `${line} `.startsWith(`${name} `)) };
    }),
  );
  assert.ok(examples.length > 150);
  const wrong = [];
  for (const { name, command, responses } of examples.sort((a, b) => a.line - b.line)) {
    if (testedElsewhere.includes(name)) continue;
    const { status, body } = await answerTo(command).catch((why) => ({ status: "", body: why.message }));
    if (status[0] !== "2" || !responses[status]) wrong.push(`${name}: ${status} ${body.slice(0, 350)}`);
    if (body.startsWith('{"data":[') && !name.includes("/summary") && !body.includes('"next_cursor":')) wrong.push(`${name}: no cursor`);
  }
  assert.deepEqual(wrong, []);
});
