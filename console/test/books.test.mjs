// An accountant and a treasurer at the console.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { Door, freePort } from "./door.mjs";
import { launchBrowser, until } from "./night.mjs";
import { barriers, handsOn, heading, openPage } from "./people.mjs";
import { cutOff } from "./pictures.mjs";

const door = new Door(await freePort());
const today = new Date().toISOString().slice(0, 10);
const monthEnd = new Date(new Date().setUTCDate(0)).toISOString().slice(0, 10);
const month = monthEnd.slice(0, 7);
let browser, page, bank, wallet;

const get = (path) => door.ask(door.first, "GET", path);
const post = (path, body) => door.ask(door.first, "POST", path, body);
const { visit, sees, press, field } = handsOn(door, () => page);

async function approveRecord() {
  const { kind, name } = await until("a request waits", async () => (await get("proposals")).data[0]);
  const { digest } = (await get(`records/${kind}/${name}`)).proposal;
  await door.ask(door.second, "POST", `records/${kind}/${name}/approve`, { digest });
}

async function reviewAndSend(words) {
  const submit = page.locator("dialog[open] button[type=submit]");
  await submit.click();
  await page.locator(".reviewed").getByText(words).first().waitFor();
  assert.deepEqual(await barriers(page), []);
  await page.waitForTimeout(500); // an earlier click is taken for a double one
  await submit.click();
}

before(async () => {
  await door.start({ SETTLED_LIMITS_OWN_TRANSFER_MAX: "XOF=1000" });
  bank = await door.openAccount(
    { kind: "nostro", bank: "DAKRSNDA", currency: "XOF", name: "Teranga", external_id: "SBX-DAKRSNDA-XOF" },
    "900000",
  );
  wallet = (await post("accounts", { kind: "wallet", msisdn: "+221775550101", currency: "XOF", name: "Kiosque" })).id;
  for (const amount of ["900000", "45000"])
    await door.sandbox("/sandbox/statement-lines", { id: amount, account: "SBX-DAKRSNDA-XOF", amount });
  await post("bank-statements/fetch", { account: bank, date: today });
  const found = await until("the credit is a break", async () => (await get("breaks")).data.find(({ amount }) => amount === "45000"));
  await post(`breaks/${found.id}/close`, { reason: "owner unknown", book_to: "suspense" });
  await approveRecord();
  await door.record("client/accountant", { participant: "house", role: "accounting", person: true });
  browser = await launchBrowser();
});
after(() => Promise.all([browser?.close(), door.end()]));

test("an accountant clears suspense, closes a month and exports it", async () => {
  page = await openPage(browser, door.url, (await post("keys", { client: "accountant" })).key);
  await visit("entries");
  await press(/^Clear 45/);
  await field("Account").selectOption(wallet);
  await field("Reason").fill("Deposit slip 4471");
  await field("Booking date").fill(monthEnd);
  await reviewAndSend("Kiosque");
  await approveRecord();
  await visit("entries");
  await sees("Nothing is in suspense.");
  assert.equal((await get(`accounts/${wallet}`)).balance, "45000");

  await visit("");
  await heading(page, "Closing");
  await sees("No item is in suspense.");
  await press(`Close ${month}`);
  await field("Reason").fill("Month end");
  await press(/^Request approval/);
  await approveRecord();
  await visit(`closing?month=${month}`);
  await sees("Closed by accountant and");
  await page.getByRole("link", { name: "Trial balance" }).click();
  await page.getByRole("table", { name: /^Trial balance/ }).waitFor();
  assert.deepEqual(await barriers(page), []);
  await press("Export");
  const [file] = await Promise.all([page.waitForEvent("download"), press("Download")]);
  const [, ...lines] = readFileSync(await file.path(), "utf8")
    .trim()
    .split("\n");
  assert.equal(lines.length, 2);
  for (const line of lines) for (const part of [monthEnd, "45000", "Deposit slip 4471"]) assert.ok(line.includes(part), line);
});

test("an open point of the closing list leads to its page, where a treasury account takes a sheet", async () => {
  const account = await door.openAccount({ kind: "treasury", bank: "COTOBJBJ", currency: "GHS", name: "Littoral" }, "70.00");
  await visit(`closing?day=${today}`);
  await sees("This period has not ended yet.");
  assert.equal(await page.getByRole("button", { name: /^Close / }).count(), 0);
  assert.deepEqual(await barriers(page), []);
  await page.getByRole("link", { name: /^Accounts whose accepted statements end earlier/ }).click();
  await page.locator("section", { hasText: "Never compared" }).getByRole("link", { name: "Littoral" }).waitFor();
  await page.getByLabel("Account").last().selectOption({ label: "Littoral · GHS" });
  const buffer = Buffer.from(`Date;Reference;Debit;Credit;Balance\n${today};IN-70;;70.00;70.00\n`);
  await page.getByLabel("The bank's file").setInputFiles({ name: "littoral.csv", mimeType: "text/csv", buffer });
  await heading(page, "littoral.csv");
  assert.equal((await get(`bank-statements/${page.url().split("/").at(-1)}`)).statements[0].our_account, account);
});

test("an accountant books a cost, and a chart with a gap says which account it lacks", async () => {
  await visit("entries");
  await press("New entry");
  await field("Currency").fill("xof");
  for (const [row, account, side] of [
    [0, "cost", "Debit"],
    [1, "tax", "Credit"],
  ]) {
    await page.locator(".form-row select").nth(row).selectOption(account);
    await field(side).nth(row).fill("2 500");
  }
  await field("Reason").fill("Stamp duty");
  await reviewAndSend("Taxes");
  await approveRecord();
  await visit("accounting");
  await press("Chart of accounts");
  await field("Number").first().fill("4731");
  await press("Save");
  await sees(/until the chart has a number for:.*tax/);
});

test("in French, an admin marks an account, and a treasurer tops one up with the recommended sum", async () => {
  page = await openPage(browser, door.url, door.first, "fr-FR");
  await visit("treasury");
  await press("Modifier Teranga");
  await page.getByLabel("il détient les fonds des clients").check();
  await page.locator("dialog[open] button[type=submit]").click();
  await approveRecord();
  await visit("cover");
  await page.locator(".card", { hasText: "XOF" }).getByText("Couvert", { exact: true }).waitFor();
  assert.deepEqual(await barriers(page), []);

  const empty = await post("accounts", { kind: "nostro", bank: "BAMKMLBA", currency: "XOF", name: "Djoliba" });
  await door.openAccount({ kind: "vostro", bank: "ABIDCIAB", currency: "XOF" }, "400000");
  const order = { obligation_id: "OB-1", from_bank: "ABIDCIAB", to_bank: "BAMKMLBA", amount: "400000", currency: "XOF" };
  await post("settlements", { ...order, insufficient_funds: "queue" });
  page = await openPage(browser, door.url, await door.enrol("mariam", { role: "treasurer" }), "fr-FR");
  await visit("");
  await heading(page, "Trésorerie");
  await press(/^Recharger de 400\s000\sXOF Djoliba/);
  await field("Depuis le compte").selectOption(bank);
  await field("Montant").fill("300 000");
  await page.getByLabel("Il a été fait à la banque").check();
  await field("Référence").fill("VIR-20481");
  await reviewAndSend("ont quitté Teranga pour Djoliba");
  const { id, digest } = await until("it waits", async () => (await get("actions")).data[0]);
  await door.ask(door.second, "POST", `actions/${id}/approve`, { digest });
  await page.getByRole("link", { name: "settled", exact: true }).click();
  await sees(/Envoyez 100\s000\sXOF.*Cela s'ajoute à 300\s000\sXOF en route/);
  assert.deepEqual(await barriers(page), []);
  await press("Confirmer l'arrivée");
  await field("Motif").fill("Vu sur le portail");
  await press("Confirmer l'arrivée");
  await sees("arrivée confirmée");
  assert.equal((await get(`accounts/${empty.id}`)).balance, "300000");
  await visit("shift");
  await sees("Un virement de trésorerie est arrivé.");
});

test("prices and limits are sentences, and on a phone each page has its title and each group its label", async () => {
  const bands = [
    { up_to: "50000", flat: "250" },
    { up_to: "900000", percent: "0.5", max: "2500" },
  ];
  await door.record("fee_schedule/XOF-payout", { paid_by: "sender", bands });
  await door.record("wallet_limits/XOF-1", { day_max: "200000" });
  page = await openPage(browser, door.url, door.first);
  await page.setViewportSize({ width: 390, height: 844 });
  const cell = async (start) => (await page.getByRole("cell", { name: start }).textContent()).replace(/\s/g, " ");
  await visit("fees");
  assert.equal(
    await cell(/Up to/),
    "Up to 50 000 XOF, the fee is 250 XOF. Above 50 000 XOF and up to 900 000 XOF, the fee is 0.5 %, at most 2 500 XOF. " +
      "Above 900 000 XOF, there is no fee. The payer pays it.",
  );
  await visit("limits");
  assert.equal(await cell(/At most/), "At most 200 000 XOF can be sent in a day.");
  await visit("doubt");
  await heading(page, /^In doubt$/);
  const widths = await page.locator(".menu span").evaluateAll((labels) => labels.map((label) => label.offsetWidth));
  assert.ok(widths.length >= 10 && widths.every((width) => width > 20), String(widths));
  assert.deepEqual(await cutOff(page), []);
});
