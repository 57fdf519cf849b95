// Four days' work in the console, by keyboard and without a terminal; and what can go wrong in a form.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { after, before, test } from "node:test";
import { Door, freePort } from "./door.mjs";
import { launchBrowser, until } from "./night.mjs";
import { barriers, foreign, heading, openPage, reach, tabTo, verdict } from "./people.mjs";
import { cutOff } from "./pictures.mjs";
import { rowsIn, workbookOf } from "./workbook.mjs";

const door = new Door(await freePort());
const received = [];
const receiver = createServer(async (request, response) => {
  received.push(JSON.parse(Buffer.concat(await request.toArray())));
  response.end();
});
const shop = "<b>Épicerie</b> du Port";
let browser, admin, second, merchant, merchantKey;

const get = (path) => door.ask(door.first, "GET", path);
const visit = (page, view) => page.goto(`${door.url}/console/${view}`);
const sees = (page, text) => page.getByText(text).first().waitFor();
const top = async (page) => ((await page.locator("dialog[open]").count()) ? page.locator("dialog[open]").last() : page);
async function person(key, locale) {
  const page = await openPage(browser, door.url, key, locale);
  await visit(page, "");
  return page;
}

async function press(page, name, role = "button") {
  const control = (await top(page)).getByRole(role, { name }).first();
  await reach(control);
  await control.press("Enter");
}
async function follow(page, ...names) {
  for (const name of names) await press(page, name, "link");
}
/** A choice is made by typing its beginning. */
async function type(page, fields, within = page.locator("dialog[open]").last()) {
  for (const [label, text] of Object.entries(fields)) {
    const field = within.getByLabel(label, { exact: true });
    await reach(field);
    if (await field.evaluate((element) => element.tagName === "SELECT")) {
      await field.locator("option", { hasText: text }).first().waitFor({ state: "attached" });
      await field.pressSequentially(text);
    } else await field.fill(text);
  }
}
async function review(page) {
  await press(page, "Review");
  await page.locator(".reviewed").waitFor();
  await page.waitForTimeout(500); // a press before this counts as a double click
  return page.locator(".reviewed").innerText();
}
async function finish(page, verb) {
  await press(page, verb);
  await page.locator("dialog[open]").waitFor({ state: "detached" });
}
async function add(view, fields) {
  await follow(admin, "Settings", view);
  await press(admin, view === "Fees" ? "Add Fee schedule" : "Add");
  await type(admin, fields);
  await review(admin);
  assert.deepEqual(await barriers(admin), []);
  await finish(admin, "Save");
}
async function makeKey(name) {
  await follow(admin, "Developers");
  await press(admin, "New key");
  await type(admin, { "Person or system": name });
  await finish(admin, "Make the key");
  return admin.locator(".secret code").textContent();
}
async function openAccount(fields, funds) {
  await follow(admin, "Accounts");
  await press(admin, "Open an account");
  await type(admin, { ...fields, Currency: "xof" });
  await finish(admin, "Open an account");
  await press(admin, "Add funds");
  await type(admin, { Amount: funds });
  await review(admin);
  await finish(admin, "Add funds");
}
async function downloaded(page, name, role) {
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, name, role)]);
  return readFileSync(await file.path());
}
async function draftPayment(page, reference) {
  await press(page, "New payment");
  await type(page, { Account: "<b>", "Payee's number": "+225 05 55 50 77 01", Amount: "1 000", Reference: reference });
  await review(page);
}

before(async () => {
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  await door.start();
  browser = await launchBrowser();
  admin = await person(door.first);
});
after(async () => {
  await browser?.close();
  receiver.close();
  await door.end();
});

test("an admin sets up a second person, a merchant and fees", async () => {
  await add("People", { Identifier: "controle", Name: "Contrôle interne", Role: "Approver" });
  await admin.getByRole("row", { name: /Contrôle interne.*Our institution.*Approver/ }).waitFor();
  await add("Participants", { Identifier: "port", Name: shop });
  await add("People", { Identifier: "caisse", Name: "Caisse", "Works for": "<b>" });
  merchantKey = await makeKey("Caisse");
  await openAccount({ Type: "Nostro", Name: "MTN", "Bank or operator": "MTN-CI" }, "5 000 000");
  await openAccount({ Name: shop, "Phone number": "+225 07 55 50 10 01", Owner: "<b>" }, "900 000");
  await heading(admin, shop);
  await add("Fees", { Currency: "XOF", Percent: "1,5" });
  await sees(admin, "Another person must approve it");

  second = await person(door.second);
  await follow(second, "To do", "Fee schedule: XOF-collect");
  await second.getByRole("row", { name: /^Bands – The fee is 1\.5\s%\.$/ }).waitFor();
  await tabTo(second, "type the code");
  await second.keyboard.type(`${await second.locator(".seal b").textContent()}\n`);
  await sees(second, "Approved by");
  assert.deepEqual((await get("records/fee_schedule/XOF-collect")).current.value, { paid_by: "receiver", bands: [{ percent: "1.5" }] });
});

test("a clerk corrects a faulty French workbook in place, and files its result", async () => {
  const clerk = await person(door.first, "fr-CI");
  await follow(clerk, "Paiements", /^Paie$/);
  await clerk.locator("option", { hasText: shop }).waitFor({ state: "attached" });
  await clerk.locator("main select").first().pressSequentially("<b>");
  await clerk.getByLabel("Indicatif des numéros").fill("225");
  const buffer = workbookOf([
    ["Nom", "Téléphone", "Net à payer"],
    ["Équipe A", "05 55 50 01 01", 185000],
    ["Équipe B", "05 55 50", 90000],
    ["Équipe C", "05 55 50 01 03", "à voir"],
  ]);
  await clerk.locator("[type=file]").setInputFiles({ name: "paie.xlsx", mimeType: "application/octet-stream", buffer });
  await press(clerk, "Corriger Ligne 3 · Équipe B");
  await type(clerk, { "Numéro de téléphone": "05 55 50 01 02" });
  await finish(clerk, "Enregistrer");
  await press(clerk, "Retirer Ligne 4 · Équipe C");
  await finish(clerk, "Retirer");
  await sees(clerk, "Retirée");
  assert.deepEqual(await barriers(clerk), []);
  await press(clerk, "Soumettre pour approbation");

  await follow(second, "To do");
  await follow(second, /paie.xlsx · 275\s000/);
  await press(second, /^Pay /);
  await sees(second, "2 rows were corrected or left out");
  await finish(second, /^Pay /);
  await verdict(second, "Done: 2 paid, 0 not paid");
  assert.match(String(await downloaded(clerk, /résultat/i, "link")), /225 0555500102;90000;XOF;;Équipe B;payé/);
});

test("an accountant reconciles a day, and prints the proof", async () => {
  await openAccount({ Type: "Nostro", Name: "Bamako", "Bank or operator": "BAMKMLBA", "Number at the bank": "ML77" }, "750 000");
  await press(admin, "Statement");
  assert.match(String(await downloaded(admin, "Download")), /funding.*750000/);
  const day = new Date().toISOString().slice(2, 10).replaceAll("-", "");
  const file = [
    ":20:1",
    ":25:ML77",
    ":28C:1",
    `:60F:C${day}XOF0,`,
    `:61:${day}C750000,NTRFNONREF//A`,
    `:62F:C${day}XOF750000,`,
    "-",
    "",
  ].join("\n");
  await follow(admin, "Reconciliation");
  await admin.getByLabel("The bank's file").setInputFiles({ name: "bamako.sta", mimeType: "text/plain", buffer: Buffer.from(file) });
  await heading(admin, "bamako.sta");
  await follow(admin, "ML77");
  const [proof] = await Promise.all([admin.context().waitForEvent("page"), follow(admin, /print/i)]);
  await sees(proof, /750\s000/);
  assert.match(String(await proof.pdf()), /^%PDF/);
  await proof.close();
  assert.equal((await get(`matches?state=matched&account=${admin.url().split("/").at(-1)}`)).data.length, 1);
});

test("a merchant collects, refunds, resends the webhook and exports, and is refused nothing", async () => {
  merchant = await openPage(browser, door.url, merchantKey);
  const refused = [];
  merchant.on("response", (answer) => answer.status() === 403 && refused.push(answer.url()));
  await visit(merchant, "");
  await follow(merchant, "Developers", "Webhooks");
  assert.deepEqual(await merchant.locator(".menu span").allTextContents(), [
    "Today",
    "Payments",
    "Accounts",
    "To do",
    "Developers",
    "Settings",
  ]);
  await press(merchant, "New webhook");
  await type(merchant, { Address: `http://127.0.0.1:${receiver.address().port}/`, Events: "refund.*" });
  await finish(merchant, "Save");

  await follow(merchant, "Payments");
  await press(merchant, "New payment");
  await type(merchant, { "What to do": "Collect", Account: "<b>", "Payer's number": "+225 05 55 50 12 34", Amount: "20 000" });
  assert.match(await review(merchant), /Fee\s+300\sXOF.*19\s700.*MTN-CI/s);
  await finish(merchant, "Send the payment");
  await sees(merchant, "Paid, and booked.");
  assert.equal(await merchant.getByText("Two people").count(), 0);
  await press(merchant, /^Refund|^Give/);
  await finish(merchant, /^Refund|^Give/);
  await until("the refund is told", () => received.length === 1);
  await follow(merchant, "Developers", "Webhooks", "127.0.0.1");
  await press(merchant, "Resend refund.succeeded");
  await until("it is told again", () => received.length === 2);
  assert.equal(received[1].id, received[0].id);
  assert.deepEqual(await barriers(merchant), []);

  await follow(merchant, "Payments");
  await type(merchant, { Type: "Refund" }, merchant);
  await press(merchant, "Save this view");
  await type(merchant, { Name: "Returns" });
  await finish(merchant, "Save");
  await follow(merchant, "Accounts", "Payments", "Returns");
  assert.match(String(await downloaded(merchant, "CSV", "link")), /^[^\n]*\n[^\n]*Refund,Paid,20000[^\n]*\n$/);
  assert.equal(rowsIn(await downloaded(merchant, "Excel")), 2);
  assert.deepEqual(refused, []);
});

test("the month shows each merchant and operator", async () => {
  await follow(admin, "Today");
  await press(admin, "Month");
  await heading(admin, "30 days to");
  await admin
    .getByRole("table", { name: "By merchant" })
    .getByRole("row", { name: /du Port/ })
    .waitFor();
  await admin
    .getByRole("table", { name: "By operator" })
    .getByRole("row", { name: /MTN 295\s000/ })
    .waitFor();
});

test("a payment whose answer was lost is sent again, and paid once", async () => {
  await draftPayment(merchant, "lost");
  await merchant.route(
    "**/initiate",
    async (route) => {
      await route.fetch();
      await route.abort();
    },
    { times: 1 },
  );
  await press(merchant, "Send the payment");
  await sees(merchant, /did not answer/);
  await merchant.getByRole("button", { name: "Send the payment" }).dblclick();
  await merchant.waitForURL("**/activity/set_*");
  assert.equal((await get("activity?reference=lost")).data.length, 1);
});

test("a form outlives its session", async () => {
  await follow(merchant, "Today");
  await draftPayment(merchant, "later");
  // As in production, where nobody is signed in without a key.
  await merchant.route("**/api/v1/session", (route) =>
    route.request().method() === "GET" ? route.fulfill({ status: 401, json: {} }) : route.continue(),
  );
  await merchant.context().clearCookies();
  await merchant.keyboard.press("Enter");
  await merchant.locator("[type=password]").fill(merchantKey);
  await merchant.keyboard.press("Enter");
  await merchant.locator(".sign-in").waitFor({ state: "detached" });
  await merchant.unroute("**/api/v1/session");
  await finish(merchant, "Send the payment");
  assert.equal((await get("activity?reference=later")).data.length, 1);
});

test("a name that is too long and a colleague's change are told, and what was typed stays", async () => {
  await follow(admin, "Settings");
  await press(admin, "Edit port");
  await type(admin, { Name: "W".repeat(200) });
  await review(admin);
  await press(admin, "Save");
  await admin.locator(".field:has([aria-invalid=true])", { hasText: "140" }).waitFor();
  await type(admin, { Name: "Mine" });
  await review(admin);
  await door.record("participant/port", { kind: "merchant", name: "Theirs" });
  await press(admin, "Save");
  await sees(admin, "has changed this record meanwhile");
  assert.equal((await get("records/participant/port")).current.value.name, "Theirs");
  assert.match(await review(admin), /since you opened it.*Theirs\s+Mine/s);
  await finish(admin, "Save");
});

test("the other settings are proposed by their forms, and one is withdrawn in the inbox", async () => {
  await add("Fraud rules", {
    Name: "often",
    "Looks at": "The number",
    Above: "5",
    "Counted for each": "Payer",
    "Within (seconds)": "60",
    Explanation: "Too often",
  });
  await add("Limits", { Currency: "GHS", "KYC tier": "0", "Largest payment": "2 000,50" });
  await add("Routing", {});
  await add("Windows", { Name: "Lomé", Currency: "XOF" });
  assert.equal((await get("records/wallet_limits/GHS-0")).history[0].value.transfer_max, "2000.50");
  assert.equal((await get("records/window/Lom%C3%A9")).history[0].value.sessions[0].cut_off, "15:00");
  await follow(admin, "To do");
  await admin.locator("li", { hasText: "often" }).getByRole("button", { name: "Withdraw" }).press("Enter");
  await admin.getByLabel("Reason").fill("Not yet");
  await finish(admin, "Withdraw");
  assert.equal((await get("records/risk_rule/often")).history[0].state, "rejected");
});

test("a payout, a transfer and an order between banks are sent from the same form", async () => {
  for (const account of [
    { kind: "treasury", bank: "SANDSNDA", external_id: "SBX-1-XOF" },
    { kind: "vostro", bank: "ABIDCIAB", name: "Lagune" },
    { kind: "wallet", msisdn: "+2250755501002" },
  ])
    await door.openAccount({ ...account, currency: "XOF" }, "500000");
  for (const [fields, route] of [
    [
      { "What to do": "Pay a bank", Beneficiary: "Pêcheries", "IBAN or account number": "SN08SN0100152000048500003035", BIC: "DAKRSNDA" },
      /SANDSNDA/,
    ],
    [{ "What to do": "Transfer between two w", "Payee's number": "+2250755501002" }, /Inside this ledger/],
    [{ "What to do": "Settle", Account: "Lagune", "BIC of the bank that is paid": "BAMKMLBA", Reference: "OB-1" }, /Local clearing/],
  ]) {
    await follow(admin, "Payments");
    await press(admin, "New payment");
    await type(admin, { Account: "<b>", Amount: "25 000", ...fields });
    assert.match(await review(admin), route);
    await finish(admin, "Send the payment");
    await heading(admin, /25\s000\sXOF/);
  }
  await until("all are paid", async () => (await get("activity?amount=25000&outcome=succeeded")).data.length === 3);
});

test("a treasurer pays a foreign IBAN, and the next time chooses its beneficiary", async () => {
  const iban = "FR1420041010050500013M02606";
  const typed = {
    Beneficiary: "Câbles du Rhône",
    "IBAN or account number": iban,
    BIC: "PSSTFRPP",
    Town: "Lyon",
    "Country, two letters": "fr",
  };
  for (const beneficiary of [typed, { "Earlier beneficiaries": "C" }]) {
    await follow(admin, "Payments");
    await press(admin, "New payment");
    await type(admin, { "What to do": "Pay a bank", Account: "Lagune", ...beneficiary, Amount: "5 000" });
    await review(admin);
    await finish(admin, "Send the payment");
    await heading(admin, "Câbles du Rhône");
    await until("it is paid", async () => (await get("payouts")).data[0].stage === "paid");
  }
  const wanted = { name: "Câbles du Rhône", iban, bank: "PSSTFRPP", town: "Lyon", country: "FR" };
  assert.deepEqual(
    (await get("payouts?limit=2")).data.map((one) => one.beneficiary),
    [wanted, wanted],
  );
});

test("an order that has paid nothing neither adds nor removes a beneficiary", async () => {
  const [{ account, beneficiary }] = (await get("payouts")).data;
  const known = async () => (await get(`accounts/${account}/beneficiaries?name=cables`)).data.map((one) => one.beneficiary);
  const settlement_date = new Date(Date.now() + 5 * 86_400_000).toISOString().slice(0, 10);
  for (const iban of ["FR7630006000011234567890189", beneficiary.iban]) {
    const order = { account, amount: "500", currency: "XOF", settlement_date, beneficiary: { ...beneficiary, iban } };
    const { id } = await door.ask(door.first, "POST", "payouts", order);
    assert.deepEqual(await known(), [beneficiary]);
    await door.ask(door.first, "POST", `payouts/${id}/cancel`, {});
  }
  assert.deepEqual(await known(), [beneficiary]);
});

test("an account gets a credit line and is closed, and a calendar gets a holiday", async () => {
  const { id } = await door.ask(door.first, "POST", "accounts", { kind: "vostro", bank: "LOMETGTG", currency: "XOF" });
  await visit(admin, `accounts/${id}`);
  await press(admin, "Limits");
  await type(admin, { "Lowest balance": "-5 000" });
  await review(admin);
  await finish(admin, "Save");
  await press(admin, "Close account");
  await finish(admin, "Close account");
  const { floor, status } = await get(`accounts/${id}`);
  assert.deepEqual([floor, status], ["-5000", "closed"]);
  await follow(admin, "Settings", "Holidays");
  await press(admin, "Add a holiday UEMOA");
  await type(admin, { Name: "Jour chômé", Date: `${new Date().getFullYear() + 1}-02-17` });
  await finish(admin, "Save");
  assert.ok((await get("records/calendar/UEMOA")).history[0].value.rules.some(({ name }) => name === "Jour chômé"));
});

test("an operator withdraws a proposal of their own, and none of a colleague", async () => {
  await door.record("client/guichet", { participant: "house", role: "operator", person: true });
  const { key } = await door.ask(door.first, "POST", "keys", { client: "guichet" });
  await door.ask(key, "PUT", "records/fee_schedule/GHS-payout", { value: { paid_by: "sender", bands: [{ percent: "2" }] } });
  const operator = await person(key);
  await follow(operator, "To do");
  await press(operator, "Withdraw");
  await operator.getByLabel("Reason").fill("Wrong rate");
  await finish(operator, "Withdraw");
  assert.equal((await get("records/fee_schedule/GHS-payout")).history[0].state, "rejected");
  assert.equal(await operator.getByRole("button", { name: /Reject/ }).count(), 0);
  assert.equal((await door.call(key, "POST", "records/wallet_limits/GHS-0/withdraw", { reason: "Not mine" })).status, 403);
  assert.ok((await get("records/wallet_limits/GHS-0")).proposal);
  await door.settlectl("record", "withdraw", "wallet_limits", "GHS-0", "--reason", "Too low");
  assert.equal((await get("records/wallet_limits/GHS-0")).proposal, null);
});

test("a key is replaced, and the old one works for the hours that were given", async () => {
  await follow(admin, "Developers");
  await press(admin, "Rotate caisse");
  await finish(admin, "Rotate");
  const next = await admin.locator(".secret code").textContent();
  assert.notEqual(next, merchantKey);
  for (const key of [merchantKey, next]) assert.equal((await door.call(key, "GET", "accounts")).status, 200);
});

test("a payroll gets a date in its form", async () => {
  await follow(admin, "Payments", /^Payroll/);
  await admin.locator("option", { hasText: shop }).waitFor({ state: "attached" });
  await admin.locator("main select").first().pressSequentially("<b>");
  await admin
    .locator("[type=file]")
    .setInputFiles({ name: "prime.csv", mimeType: "text/csv", buffer: Buffer.from("msisdn,amount\n+2250555500109,700\n") });
  await press(admin, "Date of payment");
  const when = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 16);
  await admin.locator("dialog[open] input").fill(when);
  await finish(admin, "Save");
  assert.equal(Date.parse((await get(`bulk/${admin.url().split("/").at(-1)}`)).pay_at), Date.parse(when));
});

test("orders that wait for their day are netted after a look at the positions", async () => {
  const settlement_date = new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10);
  for (const bank of ["ABIDCIAB", "DAKRSNDA"])
    for (const kind of ["vostro", "nostro"]) await door.openAccount({ kind, bank, currency: "NGN" }, "1000");
  for (const [from_bank, to_bank, amount] of [
    ["ABIDCIAB", "DAKRSNDA", "900"],
    ["DAKRSNDA", "ABIDCIAB", "700"],
  ])
    await door.ask(door.first, "POST", "settlements", {
      obligation_id: `N-${amount}`,
      from_bank,
      to_bank,
      amount,
      currency: "NGN",
      settlement_date,
    });
  await follow(admin, "Payments", "Netting");
  await press(admin, /^Net /);
  await type(admin, { Currency: "NGN", "Value date": settlement_date });
  assert.match(await review(admin), /1\s600\.00\sNGN.*200\.00\sNGN/);
  await finish(admin, /^Book/);
  assert.deepEqual(
    (await get("nettings")).data.map(({ obligations }) => obligations.length),
    [2],
  );
});

test("the longest name is shown whole in a list, also on a phone", async () => {
  const name = "Coopérative des pêcheurs et mareyeuses ".repeat(4).slice(0, 140);
  await door.ask(door.first, "POST", "accounts", { kind: "wallet", msisdn: "+2250755501003", currency: "XOF", name });
  await visit(second, "accounts");
  await sees(second, name);
  assert.deepEqual(await cutOff(second), []);
  await second.setViewportSize({ width: 390, height: 844 });
  assert.deepEqual(await cutOff(second), []);
});

test("a French page has the recorded holidays and results of jobs in French", async () => {
  const clerk = await person(door.first, "fr-CI");
  await visit(clerk, "holidays");
  await sees(clerk, "Vendredi saint");
  assert.doesNotMatch(await clerk.locator("main").innerText(), /Day|day\b/);
  await visit(clerk, "books");
  await sees(clerk, "les comptes sont justes");
  assert.doesNotMatch(await clerk.locator("main").innerText(), /archived|kept|opened|seals|taken up|compared|set up/);
});

test("signing out leaves nothing in any tab", async () => {
  const other = await admin.context().newPage();
  await visit(other, "accounts");
  await sees(other, "Bamako");
  await admin.evaluate(() => localStorage.setItem("paying_account", "acc_1"));
  await press(admin, /^default$/);
  await press(admin, "Sign out");
  for (const page of [admin, other]) {
    await page.locator(".sign-in").waitFor();
    assert.equal(await page.locator("main, nav").count(), 0);
  }
  assert.deepEqual(await admin.context().storageState(), { cookies: [], origins: [] });
});

test("the script is sent compressed to those who take that", async () => {
  const [packed, plain] = await Promise.all(
    ["gzip, br", "identity"].map((way) => fetch(`${door.url}/console/assets/main.js`, { headers: { "Accept-Encoding": way } })),
  );
  assert.deepEqual(
    [packed, plain].map(({ headers }) => headers.get("Content-Encoding")),
    ["gzip", null],
  );
  assert.equal(await packed.text(), await plain.text());
});

test("no request leaves the machine", () => assert.deepEqual(foreign, []));
