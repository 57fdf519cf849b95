// A default and a merchant's settlement at the console.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, before, test } from "node:test";
import { Door, freePort } from "./door.mjs";
import { launchBrowser, until } from "./night.mjs";
import { barriers, handsOn, openPage } from "./people.mjs";

const door = new Door(await freePort());
let browser, page;
const get = (path) => door.ask(door.first, "GET", path);
const post = (path, body) => door.ask(door.first, "POST", path, body);
const { visit, sees, press, field } = handsOn(door, () => page);
const submit = () => page.locator("dialog[open] button[type=submit]").click();
const approve = async (record) =>
  door.ask(door.second, "POST", `records/${record}/approve`, { digest: (await get(`records/${record}`)).proposal.digest });

before(async () => {
  await door.start();
  browser = await launchBrowser();
  page = await openPage(browser, door.url, door.first);
});
after(() => Promise.all([browser?.close(), door.end()]));

test("an operator sees who holds a netting up, and two people settle what can be settled", async () => {
  const banks = ["ABIDCIAB", "BAMKMLBA", "COTOBJBJ"];
  for (const bank of banks) await door.openAccount({ kind: "vostro", bank, currency: "XOF" }, "10");
  const obligations = ["90", "85", "80", "50"].map((amount, n) => ({
    obligation_id: `G-${n}`,
    from_bank: banks[n % 3],
    to_bank: banks[(n + 1) % 3],
    amount,
    currency: "XOF",
  }));
  const { id } = await post("nettings", { obligations, on_default: "decide" });
  await visit("netting");
  await page.locator(`a[href$="${id}"]`).click();
  await sees("short by 50");
  await sees("Leave out ABIDCIAB");
  assert.deepEqual(await barriers(page), []);
  await press("Propose Settle what can be settled");
  await field("Reason").fill("the cut-off is near");
  await submit();
  await sees(/ABIDCIAB pays 10/);
  await approve(`netting_decision/${id}`);
  assert.equal((await get(`netting-runs/${id}`)).settled, "255");
});

test("two people replay a lost transfer and sign off the recovery", async () => {
  const [payer, payee] = [
    ["+221775550201", "700"],
    ["+221775550202", "1"],
  ];
  const ids = [];
  for (const [msisdn, funds] of [payer, payee]) ids.push(await door.openAccount({ kind: "wallet", msisdn, currency: "XOF" }, funds));
  // What a restore in production leads to: the hold, and a transfer that only the data folder has kept.
  await door.ask(door.first, "PUT", "records/merchant_hold/restore-1", { value: {} });
  const account = (id) => `(select id from accounts where type_id('acc', id) = '${id}')`;
  const none = "'00000000-0000-0000-0000-000000000000'";
  const kept = `insert into lost_payments values ('transfer', gen_random_uuid(), 1, 0, 0, ${none}, 0, '', 'LOST', '', 'till', 'lost', '',
    ${account(ids[0])}, ${account(ids[1])}, '+221*****0201', '+221*****0202', 300, 'XOF', 1, 1)`;
  execFileSync("psql", [door.endpoint().database_url, "-qc", kept]);

  await visit("breaks");
  await sees(/300.XOF went from/);
  await press(/^Replay and book/);
  await field("Reason").fill("the restore of Monday");
  assert.deepEqual(await barriers(page), []);
  await submit();
  await sees(/These lost transfers are made again/);
  await approve(`recovery_decision/${(await get("proposals")).data.find(({ kind }) => kind === "recovery_decision").name}`);
  assert.equal((await get(`accounts/${ids[1]}`)).balance, "301");

  await visit("breaks");
  await press(/^Sign off the recovery/);
  await submit();
  await sees(/The recovery ends/);
  await approve("merchant_hold/restore-1");
  assert.equal((await get("lost-payments")).hold, null);
});

test("the house gives a merchant a plan and settles it, and the merchant reads that", async () => {
  await door.ask(door.first, "PUT", "records/participant/shop", { value: { kind: "merchant", name: "Librairie" } });
  await door.ask(door.first, "PUT", "records/client/till", { value: { participant: "shop", role: "operator" } });
  await door.openAccount({ kind: "treasury", bank: "SANDSNDA", currency: "XOF", external_id: "SBX-SANDSNDA-XOF" }, "9000");
  const wallet = await door.openAccount({ kind: "wallet", msisdn: "+221775550101", currency: "XOF", owner: "shop" }, "900");
  await visit("merchants");
  await page.getByRole("link", { name: "Librairie" }).click();
  await press(/^Settlement plan/);
  const typed = {
    Beneficiary: "Librairie",
    "IBAN or account number": "SN08SN0100152000048500003035",
    BIC: "DAKRSNDA",
    "Delay in days": "0",
    Reserve: "150",
    Reason: "contract",
  };
  for (const [label, text] of Object.entries(typed)) await field(label).fill(text);
  await submit();
  await sees(/is paid automatically to Librairie/);
  await approve(`merchant_plan/${wallet}`);
  await visit("merchants/shop");
  await press("Settle now");
  await submit();
  await sees("Statement 1");
  page = await openPage(browser, door.url, (await post("keys", { client: "till" })).key);
  await visit("merchants");
  await sees(/750.XOF/);
  await sees(/paid out every day at 06:00 UTC, to Librairie, account SN08.*A reserve of 150.XOF stays in the wallet\./);
  assert.deepEqual(await barriers(page), []);
  await visit("files");
  await sees("Drop a file of salaries here");
});

test("a merchant sees its next settlement, corrects its payroll, and then submits it", async () => {
  const [wallet] = (await get("merchants/shop")).wallets;
  await post(`accounts/${wallet.id}/fund`, { amount: "500", currency: "XOF", reference: "takings" });
  await visit("");
  await page.locator(".figures > *", { hasText: "Next settlement" }).getByText(/500/).waitFor();
  assert.deepEqual(await barriers(page), []);

  await page.getByRole("link", { name: "Pay salaries" }).click();
  await until("its only wallet is chosen", async () => (await page.getByLabel("Paid from").inputValue()) === wallet.id);
  await page
    .locator("[type=file]")
    .setInputFiles({ name: "pay.csv", mimeType: "text/csv", buffer: Buffer.from("msisdn,amount\n+221775550202,1k\n") });
  await press(/^Correct Row 2/);
  await field("Amount").fill("100");
  await submit();
  await sees(/check them, and then submit/);
  assert.deepEqual((await get("bulk?outcome=pending")).data, []);
  await press("Submit for approval");
  await sees("The institution gives the last approval");
  assert.equal((await get("bulk?outcome=pending")).data[0].state, "CHECKED");
});
