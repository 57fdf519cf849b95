// Payouts that were refused, that came back or that repeat another one, and money whose owner is found late.
import assert from "node:assert/strict";
import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Door, freePort } from "./door.mjs";
import { launchBrowser, until } from "./night.mjs";
import { barriers, heading, openPage, verdict } from "./people.mjs";

const door = new Door(await freePort());
const iban = "SN08SN0100152000048500003035";
let browser, page, payer;

const get = (path) => door.ask(door.first, "GET", path);
const post = (path, body, headers) => door.ask(door.first, "POST", path, body, headers);
const visit = (view) => page.goto(`${door.url}/console/${view}`);
const sees = (text) => page.getByText(text).first().waitFor();
const button = (name) => page.getByRole("button", { name, exact: true });
const closed = () => page.locator("dialog[open]").waitFor({ state: "detached" });
const task = (name) => page.getByRole("listitem").filter({ hasText: name });

function payOut(name, amount, reference) {
  const order = { account: payer, amount, currency: "XOF", reference, beneficiary: { name, iban, bank: "DAKRSNDA" } };
  return post("payouts", order, { Prefer: "wait=60" });
}

let messages = 0;
function bankSends(document) {
  const name = `message-${++messages}.xml`;
  writeFileSync(join(door.folder, name), `<Document>${document}</Document>`);
  renameSync(join(door.folder, name), join(door.folder, "data/sandbox/files/inbox", name));
}

async function bankReturns({ id, slices }, amount) {
  bankSends(`<PmtRtr><GrpHdr><MsgId>R${messages}</MsgId></GrpHdr><TxInf><RtrId>R${messages}</RtrId>
    <OrgnlEndToEndId>${slices[0].end_to_end_id}</OrgnlEndToEndId><RtrdIntrBkSttlmAmt Ccy="XOF">${amount}</RtrdIntrBkSttlmAmt>
    <RtrRsnInf><Rsn><Cd>AC04</Cd></Rsn></RtrRsnInf></TxInf></PmtRtr>`);
  await until("the return is booked", async () => (await get(`payouts/${id}`)).returned === amount);
}

async function dismiss(reason) {
  await button("Dismiss…").click();
  await page.getByLabel("Reason").fill(reason);
  await button("Dismiss").click();
  await sees("Somebody has dismissed it.");
}

before(async () => {
  await door.start();
  await door.openAccount({ kind: "treasury", bank: "SANDSNDA", currency: "XOF", external_id: "SBX-1-XOF" }, "5000000");
  payer = await door.openAccount({ kind: "vostro", bank: "ABIDCIAB", name: "Lagune", currency: "XOF" }, "5000000");
  browser = await launchBrowser();
  page = await openPage(browser, door.url, door.first);
});
after(async () => {
  await browser?.close();
  await door.end();
});

test("a dead letter is dismissed with a reason, and cannot be sent again afterwards", async () => {
  await door.sandbox("/sandbox/faults", { kind: "refuse", op: "FILE", count: 1 });
  const { slices } = await payOut("Awa Diop", "12000");
  await visit("todo");
  await task("Awa Diop").filter({ hasText: "Failed payout" }).getByRole("link").click();
  await button("Dismiss…").click();
  await button("Dismiss").click();
  await page.getByRole("alert").getByText("Write a reason.").waitFor();
  assert.deepEqual(await barriers(page), []);
  await page.keyboard.press("Escape");
  await dismiss("Paid in cash");
  assert.equal(await page.getByRole("button", { name: /send again|Dismiss/ }).count(), 0);
  assert.deepEqual((await get("dead-letters")).data, []);
  await visit(`activity/${slices[0].id}`);
  await sees("Dismissed. Paid in cash");
});

test("a payout that came back is a task until it is sent again, and then names who was paid", async () => {
  await bankReturns(await payOut("Moussa Ba", "64000"), "64000");
  await visit("payouts");
  await verdict(page, /^1 payment was returned$/);
  await visit("failed");
  await page.locator("section", { hasText: /Payouts that came back.*Moussa Ba/ }).waitFor();
  await visit("todo");
  await task("Moussa Ba")
    .filter({ has: page.getByText("Returned", { exact: true }) })
    .getByRole("link")
    .click();
  await button("Correct and send again…").click();
  await page.getByLabel("Beneficiary").fill("Ba et Fils");
  await page.keyboard.press("Enter");
  await page.locator("section", { hasText: /Payment 2.*Paid/ }).waitFor();
  await heading(page, /64\s000\sXOF to Ba et Fils/);
  assert.deepEqual((await get("dead-letters")).data, []);
});

test("a part that came back is shown as a part: it is not sent again, and the rest can be recalled", async () => {
  const payout = await payOut("Fatou Sy", "20000");
  await bankReturns(payout, "5000");
  await visit(`activity/${payout.slices[0].id}`);
  await sees(/The bank has sent 5\s000\sXOF back/);
  await page.locator(".state", { hasText: "Partly returned" }).waitFor();
  await visit("todo");
  await task(/Fatou Sy · 5\s000\sXOF.*Partly returned/)
    .getByRole("link")
    .click();
  await page.locator("section", { hasText: /Partly returned.*Has not come back\s*15\s000\sXOF/ }).waitFor();
  assert.equal(await button("Correct and send again…").count(), 0);
  await dismiss("The supplier has given a discount");
  await button("Recall the rest…").click();
  await sees(/asked to send 15\s000\sXOF back/);
  await page.getByLabel("Reason").fill("The rest is not owed either");
  await page.keyboard.press("Enter");
  await page.waitForURL(/signatures/);
  assert.deepEqual(
    (await get("actions")).data.map(({ kind, settlement }) => [kind, settlement]),
    [["recall", payout.slices[0].id]],
  );
});

test("an equal payout is paid only when its sender says so, and then leads to the first", async () => {
  const first = await payOut("Pêcheries", "30000", "F-301");
  const send = async () => {
    await button("Review").click();
    await page.locator(".reviewed").waitFor();
    await page.waitForTimeout(500); // a press before this counts as a double click
    await button("Send the payment").click();
  };
  await visit(`accounts/${payer}`);
  await button("New payment").click();
  const field = (label) => page.locator("dialog[open]").getByLabel(label, { exact: true });
  await field("What to do").selectOption("payout");
  const terms = { Beneficiary: "Pêcheries", "IBAN or account number": iban, BIC: "DAKRSNDA", Amount: "30000", Reference: "F-301" };
  for (const [label, text] of Object.entries(terms)) await field(label).fill(text);
  const again = page.getByRole("checkbox", { name: "Pay it again" });
  assert.equal(await again.count(), 0);
  await send();
  await page.getByRole("alert").getByText(first.id).waitFor();
  await again.check();
  await field("Reference").fill("F-302");
  await again.waitFor({ state: "detached" });
  await field("Reference").fill("F-301");
  await send();
  await closed();
  await page.getByRole("link", { name: first.id }).click();
  await page.waitForURL(`**/activity/${first.id}`);
});

test("money of a closed break leaves suspense for its owner when a second person agrees", async () => {
  const approve = async (id) => {
    const { proposal } = await get(`records/break_closing/${id}`);
    await door.ask(door.second, "POST", `records/break_closing/${id}/approve`, { digest: proposal.digest });
  };
  await door.sandbox("/sandbox/statement-lines", { id: "stranger", account: "SBX-1-XOF", amount: "7000" });
  await door.sandbox("/sandbox/files/statements?account=SBX-1-XOF", {});
  const { id } = await until("the credit is a break", async () =>
    (await get("breaks")).data.find(({ kind, amount }) => kind === "unknown_to_us" && amount === "7000"),
  );
  await post(`breaks/${id}/close`, { reason: "Nobody knows it", book_to: "suspense" });
  await approve(id);
  for (const view of ["todo", "statements"]) {
    await visit(view);
    await sees(/Money is in suspense · 7.000/);
  }
  const owner = await post("accounts", { kind: "vostro", bank: "LOMETGTG", name: "Golfe", currency: "XOF" });
  await visit(`breaks/${id}?state=closed`);
  await button("Book to its owner…").click();
  await page.getByLabel("Account", { exact: true }).selectOption(owner.id);
  await page.getByLabel("Reason").fill("Its owner has called");
  await page.keyboard.press("Enter");
  await page.waitForURL(/signatures/);
  assert.equal((await get(`accounts/${owner.id}`)).balance, "0");
  await approve(id);
  assert.equal((await get(`accounts/${owner.id}`)).balance, "7000");
  await visit(`breaks/${id}?state=closed`);
  await sees("Nobody knows it");
  assert.equal(await button("Book to its owner…").count(), 0);
});
