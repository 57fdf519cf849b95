// The work queue: many items decided at once, and one signature for many requests.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Door, freePort } from "./door.mjs";
import { launchBrowser, until } from "./night.mjs";
import { barriers, openPage } from "./people.mjs";

const door = new Door(await freePort());
const listed = "Uthman Exemplaire";
const payer = "+221775550101";
const roles = ["viewer", "operator", "approver", "admin", "payroll", "accounting", "compliance", "treasurer"];
const keys = {};
let browser;
let wallets = 0;

const get = (path, key = door.first) => door.ask(key, "GET", path);
const post = (path, body, key = door.first) => door.ask(key, "POST", path, body);
const queue = async (kind, key) => (await get(`work?limit=1000&kind=${kind}`, key)).data;
const signatureOf = ({ items, sums, digest }) => ({ items: items.map(({ id, digest }) => ({ id, digest })), sums, digest });
const preview = (ids, key = keys.approver) => post("approval-requests/preview", { ids }, key);
const approve = (batch, key = keys.approver) => post("approval-requests/approve", signatureOf(batch), key);

/** Opens a wallet whose name is on the list. Returns its number and its item of the queue. */
async function newMatch(name = listed) {
  const msisdn = `+22177666${1000 + ++wallets}`;
  const { id } = await post("accounts", { kind: "wallet", msisdn, currency: "XOF", name });
  const item = await until("the wallet matches", async () => (await queue("match")).find(({ subject }) => subject === id));
  return { msisdn, item };
}
async function requestClearing({ item }, key = keys.compliance) {
  const { results } = await post("work/decide", { decision: "clear", ids: [item.id], reason: "Born in another year" }, key);
  assert.equal(results[0].outcome, "requested", results[0].detail);
  return results[0].approval;
}
const pay = ({ msisdn }, amount) => post("transfers", { sender_msisdn: payer, receiver_msisdn: msisdn, amount, currency: "XOF" });

/** Selects all items of a kind in the inbox, fills in the one field of the dialog, and sends it. Returns the number of actions. */
async function decideAll(key, select, button, label, text) {
  const page = await openPage(browser, door.url, key);
  await page.goto(`${door.url}/console/`);
  const dialog = page.locator("dialog[open]");
  const actions = [
    () => page.getByRole("link", { name: /^To do/ }).click(),
    () => page.getByRole("button", { name: select }).click(),
    () => page.getByRole("button", { name: button }).click(),
    async () => dialog.getByLabel(label).fill(text ?? (await dialog.locator(".seal b").textContent())),
    () => dialog.locator("button[type=submit]").click(),
  ];
  for (const action of actions.slice(0, -1)) await action();
  assert.deepEqual(await barriers(page), []);
  await actions.at(-1)();
  await dialog.waitFor({ state: "detached", timeout: 120_000 });
  await page.context().close();
  return actions.length;
}

before(async () => {
  await door.start();
  await door.openAccount({ kind: "wallet", msisdn: payer, currency: "XOF", name: "Kiosque" }, "900000");
  await door.openAccount({ kind: "treasury", bank: "SANDSNDA", currency: "XOF", external_id: "SBX-1-XOF" }, "5000000");
  for (const role of roles) keys[role] = await door.enrol(`our-${role}`, { role });
  await fetch(`${door.url}/api/v1/screening-lists/own`, {
    method: "POST",
    headers: { "X-API-Key": door.first },
    body: `name\n${listed}\n`,
  });
  browser = await launchBrowser();
});
after(() => Promise.all([browser?.close(), door.end()]));

test("two people clear 30 matches with at most 12 actions, and the audit page names each person", async () => {
  for (let count = 0; count < 30; ++count) await newMatch();
  const actions =
    (await decideAll(keys.compliance, "Select all 30: Sanctions match", "Decide 30…", "Reason", "Born in another year")) +
    (await decideAll(keys.approver, "Select all 30 requests", "Approve 30…", /type the code/));
  assert.ok(actions <= 12);
  assert.equal((await get("namesakes")).data.length, 30);
  await until("no match is left", async () => !(await queue("match")).length);
  const page = await openPage(browser, door.url, door.first);
  await page.goto(`${door.url}/console/audit`);
  await page
    .locator("summary", { hasText: new RegExp(`${listed}.*approved`) })
    .nth(29)
    .waitFor();
  const events = (await get("audit?limit=200")).data;
  assert.doesNotMatch(JSON.stringify(events.map(({ payload }) => payload)), /Exemplaire/);
});

test("two signatures close 200 breaks of one kind", async () => {
  for (let line = 0; line < 200; ++line)
    await door.sandbox("/sandbox/statement-lines", { id: `stranger-${line}`, account: "SBX-1-XOF", amount: `${7000 + line}` });
  await door.sandbox("/sandbox/files/statements?account=SBX-1-XOF", {});
  const strangers = async () => (await get("work?limit=1000&kind=break&topic=unknown_to_us")).data.map(({ id }) => id);
  await until("each credit is a break", async () => (await strangers()).length === 200);
  const closing = { decision: "close", ids: await strangers(), reason: "Nobody knows them", book_to: "suspense" };
  assert.equal((await post("work/decide", closing, keys.accounting)).requested, 200);
  await decideAll(keys.approver, "Select all 200 requests", "Approve 200…", /type the code/);
  assert.deepEqual(await strangers(), []);
  assert.deepEqual(await queue("approval"), []);
});

test("the list of approvals names the person of a false positive", async () => {
  const id = await requestClearing(await newMatch());
  const page = await openPage(browser, door.url, keys.approver);
  await page.goto(`${door.url}/console/signatures`);
  await page.locator(".letters").getByText(new RegExp(listed)).waitFor();
  await page.context().close();
  await approve(await preview([id]));
});

test("each role has only the tasks that it can act on", async () => {
  await newMatch();
  await requestClearing(await newMatch());
  const kindsOf = async (role) => new Set((await get("work?mine=true", keys[role])).data.map(({ kind }) => kind));
  for (const role of roles) {
    const kinds = await kindsOf(role);
    assert.equal(kinds.has("match"), (await get("session", keys[role])).scopes.includes("compliance:write"), role);
    assert.equal(kinds.has("approval"), ["approver", "admin"].includes(role), role);
  }
  assert.equal((await kindsOf("viewer")).size, 0);
  const page = await openPage(browser, door.url, keys.compliance);
  await page.goto(`${door.url}/console/`);
  await page.locator("section", { hasText: "Waiting for me" }).getByText(new RegExp(listed)).first().waitFor();
});

test("a false positive releases the payments that its approver was shown, and the old route releases none", async () => {
  const [shown, other] = [await newMatch(), await newMatch()];
  const [first, second] = [await pay(shown, "501"), await pay(other, "502")];
  const id = await requestClearing(shown);
  const stale = await preview([id]);
  assert.deepEqual(stale.items[0].releases, [first.id]);
  const later = await pay(shown, "503");
  assert.equal((await approve(stale)).results[0].code, "digest_mismatch");
  assert.deepEqual((await approve(await preview([id]))).results[0].released, [first.id, later.id]);
  await until("it is paid", async () => (await get(`transfers/${later.id}`)).status === "CONFIRMED");

  const record = `records/${(await requestClearing(other)).replace(":", "/")}`;
  await post(`${record}/approve`, { digest: (await get(record)).proposal.digest }, keys.approver);
  assert.ok((await queue("review")).some(({ id }) => id === second.id));
});

test("a request that is approved by the old and the new route at once is approved once", async () => {
  const id = await requestClearing(await newMatch());
  const record = `records/${id.replace(":", "/")}`;
  const answers = await Promise.all([
    door.call(keys.approver, "POST", `${record}/approve`, { digest: (await get(record)).proposal.digest }),
    door.call(door.second, "POST", `approval-requests/${id}/approve`, { digest: (await get(`approval-requests/${id}`)).digest }),
  ]);
  assert.ok(answers.some(({ status }) => status === 200));
  assert.equal((await get(record)).history.filter(({ state }) => state === "in_force").length, 1);
});

test("a batch skips the request of the person who signs it", async () => {
  const [own, foreign] = [await requestClearing(await newMatch(), keys.admin), await requestClearing(await newMatch())];
  const { results } = await approve(await preview([own, foreign]), keys.admin);
  assert.deepEqual(
    results.map(({ outcome }) => outcome),
    ["skipped", "done"],
  );
  assert.equal((await get(`approval-requests/${own}`)).state, "pending");
});

test("the next item opens after a decision, and a name with HTML stays text", async () => {
  const page = await openPage(browser, door.url, keys.compliance);
  await newMatch(`<b>${listed}`);
  await newMatch(`<b>${listed}`);
  await page.goto(`${door.url}/console/todo?kind=match`);
  await page
    .getByRole("link", { name: `<b>${listed}` })
    .first()
    .waitFor();
  const before = (await queue("match")).length;
  await page.getByRole("button", { name: "Decide…" }).first().press("Enter");
  await page.getByLabel("Reason").fill("Another person");
  await page.keyboard.press("Enter");
  await page.getByText("Sent to a second person for approval: 1.").waitFor();
  assert.equal(await page.locator("dialog[open]").getByLabel("Reason").inputValue(), "");
  await until("one match has left", async () => (await queue("match")).length === before - 1);
});

test("a payout in review is decided on its own page", async () => {
  const [{ id: account }] = (await get(`accounts?msisdn=${encodeURIComponent(payer)}`)).data;
  const beneficiary = { name: listed, account_number: "00123456", bank: "KAOLSNDA" };
  const { id } = await post("payouts", { account, amount: "2600", currency: "XOF", beneficiary });
  const page = await openPage(browser, door.url, keys.compliance);
  await page.goto(`${door.url}/console/activity/${id}`);
  await page.getByRole("button", { name: "Release" }).waitFor();
  await page.getByRole("button", { name: "Mark as a false positive" }).waitFor();
});

test("the request of a corrected payroll names its corrections, and has a button in the inbox", async () => {
  const [{ id: account }] = (await get(`accounts?msisdn=${encodeURIComponent(payer)}`)).data;
  await post("accounts", { kind: "wallet", msisdn: "+221775550107", currency: "XOF", name: "Awa Ba" });
  const file = {
    method: "POST",
    headers: { "X-API-Key": door.first, "Content-Type": "text/csv" },
    body: "phone,amount\n+221775550107,100\n",
  };
  const draft = await (await fetch(`${door.url}/api/v1/bulk?account=${account}`, file)).json();
  const { id } = await post(`bulk/${draft.id}/correct`, { rows: [{ row: 2, amount: "900" }] });
  await until("it waits", async () => (await queue("approval")).some((one) => one.id === id));
  assert.ok((await get(`approval-requests/${id}`)).words.includes("Row 2 is corrected: amount = 900"));
  const page = await openPage(browser, door.url, keys.approver);
  await page.goto(`${door.url}/console/todo?kind=approval&topic=payroll`);
  await page.getByRole("link", { name: "Approve…" }).click();
  await page.waitForURL(`**/files/${id}`);
});

test("settlectl has the same queue", async () => {
  assert.match(await door.settlectl("work", "--kind", "match"), new RegExp(listed));
});
