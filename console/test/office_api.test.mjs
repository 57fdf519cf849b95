// The routes of the back office, on books of some generated days.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { assertRefused, Door, freePort } from "./door.mjs";
import { until } from "./night.mjs";
import { rowsIn } from "./workbook.mjs";

const door = new Door(await freePort());
const get = (path, key = door.first) => door.ask(key, "GET", path);
const post = (path, body) => door.ask(door.first, "POST", path, body);
const file = (path) => fetch(`${door.url}/api/v1/${path}`, { headers: { "X-API-Key": door.first } });
const inHours = (hours) => new Date(Date.now() + hours * 3_600_000).toISOString();
const yesterday = inHours(-24).slice(0, 10);
const total = (items, of) => String(items.reduce((sum, one) => sum + BigInt(one[of]), 0n));
const start = () => door.start({ SECRET_KEY: readFileSync(join(door.folder, "data/secret_key"), "utf8").trim() });
let merchant, employer;

async function activity(filters, key, cursor = "") {
  const { data, next_cursor } = await get(`activity?limit=70&${filters}${cursor && `&cursor=${cursor}`}`, key);
  return next_cursor ? data.concat(await activity(filters, key, next_cursor)) : data;
}
async function draft(rows, ...flags) {
  writeFileSync(join(door.folder, "pay.csv"), ["msisdn,amount", ...rows, ""].join("\n"));
  return JSON.parse(await door.settlectl("--json", "bulk", "send", "pay.csv", "--account", employer, ...flags));
}
const approve = ({ id, digest }) => door.call(door.second, "POST", `bulk/${id}/approve`, { digest });

before(async () => {
  await door.settlectl("demo", "--days", "1");
  await start();
  merchant = (await post("keys", { client: "marche-cocody-till" })).key;
  employer = (await get("accounts?name=cacao")).data[0].id;
});
after(() => door.end());

test("the figures of a generated day are the sums of its list, for the house and for a merchant", async () => {
  for (const key of [door.first, merchant]) {
    const all = await activity(`currency=XOF&created_from=${yesterday}&created_to=${yesterday}`, key);
    const paid = all.filter(({ type, outcome }) => type !== "refund" && outcome !== "failed");
    const day = (await get(`overview?date=${yesterday}`, key)).data.find(({ currency }) => currency === "XOF");
    assert.ok(day.hours.length > 2);
    assert.deepEqual([day.succeeded, day.amount, day.fees], [paid.length, total(paid, "amount"), total(all, "fee")]);
    assert.equal(total(day.hours, "amount"), day.amount);
  }
});

test("the volumes by day, bank and participant are those of the overviews", async () => {
  const francs = async (path, key) => (await get(path, key)).data.filter(({ currency }) => currency === "XOF");
  const by = (group, key) => francs(`volumes?days=7&date=${yesterday}&by=${group}`, key);
  const [house] = await francs(`overview?date=${yesterday}`);
  const [own] = await francs(`overview?date=${yesterday}`, merchant);
  const figures = (rows) => ["amount", "fees", "succeeded", "failed"].map((name) => total(rows, name));
  for (const group of ["day", "bank"]) assert.deepEqual(figures(await by(group)), figures([house]));
  assert.deepEqual(figures(await by("day", merchant)), figures([own]));
  assert.deepEqual(figures((await by("participant")).filter(({ of }) => of === "marche-cocody")), figures([own]));
  assertRefused(await door.call(merchant, "GET", "volumes?by=participant"), 422, /participant/);
});

test("a merchant sees its own payments, and nothing of the house", async () => {
  const [wallet, ...others] = (await get("accounts?name=MARCHE%20de")).data;
  assert.deepEqual(others, []);
  const own = (await activity("")).filter(({ payer, payee }) => [payer.account, payee.account].includes(wallet.id));
  assert.deepEqual(await activity("", merchant), own);
  assert.deepEqual(await activity(`msisdn=${encodeURIComponent(wallet.msisdn)}`), own);
  assert.equal((await get(`accounts/${wallet.id}/balances`, merchant)).data.at(-1).balance, wallet.balance);
  for (const [path, status] of [
    ["liquidity", 403],
    ["audit", 403],
    [`accounts/${employer}/balances`, 404],
  ])
    assert.equal((await door.call(merchant, "GET", path)).status, status);
  const foreign = { type: "disburse", amount: "500", currency: "XOF", account: employer, payee_msisdn: "+2250555501234" };
  assert.equal((await door.call(merchant, "POST", "payments/preview", foreign)).body.code, "forbidden");
});

test("find knows the names of accounts and employees, and a number without its country", async () => {
  const titles = async (text) => (await get(`find?text=${encodeURIComponent(text)}`)).data.map(({ title }) => title).join("\n");
  writeFileSync(join(door.folder, "named.csv"), "msisdn,amount,name\n+2250555500771,900,N’Guessan Zoé\n+2250555500771,800,Yao Zadi\n");
  const said = await door.settlectl("bulk", "send", "named.csv", "--account", employer, "--approve");
  assert.match(said, /Rows 2, 3 pay the same number under different names/);
  assert.match(await titles("COCODY marche"), /^Marché de Cocody, wallet/);
  assert.match(await titles("zoe n'guessan"), /^900 XOF .* N’Guessan Zoé$/);
  assert.match(await titles("05 55 50 07 71"), /^800 XOF.*\n900 XOF/);
  assert.equal(await titles("%"), "");
  assert.match(await titles("nguessan zoe"), /Zoé/);
  assert.match(await titles("pecheries"), /Pêcheries de Mbour/);
  assert.equal((await door.call(merchant, "GET", `accounts/${employer}/beneficiaries`)).status, 404);
});

test("a transfer needs no currency while each number has one wallet, and is then still known by its id", async () => {
  const [shop] = (await get("accounts?name=MARCHE%20de")).data;
  const msisdn = "+2250755508888";
  await door.openAccount({ kind: "wallet", msisdn, currency: "XOF", name: "Adjoua" }, "9000");
  const order = { transfer_id: crypto.randomUUID(), sender_msisdn: msisdn, receiver_msisdn: shop.msisdn, amount: 700 };
  const send = (more, key = door.first) =>
    door.call(key, "POST", "transfers", { ...order, ...more }, { "Idempotency-Key": more.transfer_id ?? "bare" });
  assertRefused(await send({ amount: "7.5" }), 422, /amount/);
  assertRefused(await send({}, merchant), 422, /currency/);
  const { body: first } = await send({});
  assert.deepEqual([first.status, first.amount, first.currency], ["CONFIRMED", "700", "XOF"]);
  await door.openAccount({ kind: "wallet", msisdn, currency: "GHS" }, "9000");
  assert.equal((await send({ amount: "700" })).body.id, first.id);
  assertRefused(await send({ transfer_id: crypto.randomUUID() }), 422, /currency/);
});

test("entries and the audit log have names, but a merchant reads none of another's wallet", async () => {
  const [shop] = (await get("accounts?name=MARCHE%20de")).data;
  const other = async (key) => (await get(`accounts/${shop.id}/entries`, key)).data[0].counterparty;
  assert.deepEqual([await other(), await other(merchant)], ["Adjoua", "+2250755508888"]);
  const log = async (filter) => (await file(`audit/export?kind=account.&${filter}=${yesterday}`)).text();
  assert.match(await log("created_from"), /account.funded,acc_\w+,Adjoua,/);
  assert.doesNotMatch(await log("created_to"), /Adjoua/);
});

test("a payment of several legs is one row, with the outcome of the last", async () => {
  const { id } = await post("payments/initiate", {
    type: "transfer",
    amount: "30",
    currency: "GHS",
    payer_msisdn: "+233241234567",
    payee_msisdn: "+233201299400",
  });
  await until("it has gone back", async () => (await get(`payments/${id}`)).outcome === "reversed");
  const found = async (outcome) => (await activity(`msisdn=%2B233241234567&outcome=${outcome}`)).map((one) => one.id);
  assert.deepEqual([await found(""), await found("reversed"), await found("succeeded"), await found("failed")], [[id], [id], [], []]);
});

test("an export has each row of several pages once, and no formula", async () => {
  await door.openAccount({ kind: "wallet", msisdn: "+2250755509999", currency: "XOF", name: "=1+1" }, "1");
  const job = await draft(Array.from({ length: 2_100 }, (_, n) => `+2250755509999,${1_000 + n}`));
  await approve(job);
  await until("it is paid", async () => (await get(`bulk/${job.id}`)).state === "DONE", 120);
  const lines = (await door.settlectl("report", "activity", "--msisdn", "+2250755509999", "--format", "csv")).trim().split("\n");
  assert.deepEqual([lines.length, new Set(lines).size], [2_101, 2_101]);
  assert.match(lines[1], /'=1\+1/);
  assert.equal(rowsIn(Buffer.from(await (await file("activity/export?format=xlsx&msisdn=%2B2250755509999")).arrayBuffer())), 2_101);
});

test("a correction replaces the draft, and only its author makes one", async () => {
  const first = await draft(["+2250555500101,1000", "+2250555500102,x", "+2250555500103,3000"], "--set", "3", "amount", "2 000");
  const correct = (body, key = door.first) => door.call(key, "POST", `bulk/${first.id}/correct`, body);
  await door.record("client/colleague", { participant: "house", name: "Colleague", role: "operator", person: true });
  assertRefused(await correct({}, (await post("keys", { client: "colleague" })).key), 403, /only default/i);
  assertRefused(await correct({ rows: [{ row: 9, drop: true }] }), 422, /row 9/);
  assertRefused(await correct({ pay_at: yesterday }), 422, /pay_at/);
  const { body: next } = await correct({ rows: [{ row: 4, drop: true }] });
  assert.deepEqual(
    [next.operators[0].amount, next.edits],
    [
      "3000",
      [
        { row: 3, cells: { amount: "2 000" } },
        { row: 4, cells: null },
      ],
    ],
  );
  assertRefused(await approve(first), 409, /replaced/);
  assertRefused(await correct({}), 409, /replaced/);
});

test("a scheduled file waits through a resume and a crash, and the float that it will empty is reported", async () => {
  await post(`accounts/${employer}/fund`, { amount: "20000000", currency: "XOF" });
  const later = await draft(
    Array.from({ length: 9 }, (_, n) => `+225055550020${n},1000000`),
    "--pay-at",
    inHours(0.5),
  );
  const dated = await draft(["+2250555500301,700"], "--pay-at", inHours(8 / 3_600));
  const soon = await draft(["+2250555500301,7000"], "--replaces", dated.id);
  assert.equal(soon.pay_at, dated.pay_at);
  for (const job of [later, soon]) assert.equal((await approve(job)).status, 200);
  for (const step of ["pause", "resume"]) await post(`bulk/${later.id}/${step}`, {});
  await door.stop("SIGKILL");
  await start();
  await until("the first is paid", async () => (await get(`bulk/${soon.id}`)).paid === 1);
  assert.ok((await get(`bulk/${soon.id}`)).started_at >= soon.pay_at);
  assert.equal((await get(`bulk/${later.id}`)).not_sent, 9);

  const [{ account, state, queued, scheduled, to_add }] = (await get("liquidity")).data;
  assert.deepEqual([account.bank, state, queued, scheduled], ["MTN-CI", "urgent", "1850000", "9000000"]);
  assert.equal(Number(to_add), 10_850_000 - account.available);
  await assert.rejects(door.settlectl("account", "liquidity"), { code: 1, stdout: /MTN MoMo/ });
  await until(
    "the alert has its figure",
    async () => /liquidity_to_add.*MTN-CI.*\} [1-9]/.test(await (await fetch(`${door.url}/metrics`)).text()),
    90,
  );
});

test("a change that is sent twice is one version, and the audit log names its author", async () => {
  const put = (percent) => door.call(door.first, "PUT", "records/fee_schedule/GHS", { value: { bands: [{ percent }] }, based_on: 0 });
  await put("1");
  assert.equal((await put("1")).body.history.length, 1);
  assertRefused(await put("2"), 409, /meanwhile/);
  const { kind, payload } = JSON.parse(
    await door.settlectl("--json", "report", "audit", "--kind", "record.", "--client", "default", "--limit", "1"),
  );
  assert.deepEqual([kind, payload.name], ["record.proposed", "GHS"]);
  await door.settlectl("verify", "--all");
});
