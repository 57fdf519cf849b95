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

test("two people say what they have booked of a lost payment, and it completes", async () => {
  await door.openAccount({ kind: "vostro", bank: "NIAMNENI", currency: "XOF" }, "700");
  await door.openAccount({ kind: "nostro", bank: "DAKRSNDA", currency: "XOF" }, "700");
  await door.sandbox("/sandbox/faults", { kind: "pending", ms: 600_000, count: 1 });
  const order = { obligation_id: "lost", from_bank: "NIAMNENI", to_bank: "DAKRSNDA", amount: "700", currency: "XOF" };
  const { id } = await post("settlements", order);
  const hasStatus = (status) => until(status, async () => (await get(`settlements/${id}`)).status === status);
  await hasStatus("CONFIRMING");
  // The row that a restore in production leads to.
  const asLost = "update settlement_transactions set last_outcome = 'completed' where obligation_id = 'lost'";
  execFileSync("psql", [door.endpoint().database_url, "-qc", asLost]);
  await door.stop("SIGTERM");
  await door.start();

  await visit(`payments/${id}`);
  await sees(/paid before a backup was restored/);
  await press(/^Say what is booked/);
  await field("Its amount").selectOption("Booked by hand already");
  await field("Its fee and tax").selectOption("Not booked yet");
  await field("Reason").fill("funded on Monday");
  assert.deepEqual(await barriers(page), []);
  await submit();
  await sees(/Its amount: booked by hand already.*Its fee and tax: to be booked now/);
  await approve(`lost_payment/${id}`);
  await hasStatus("COMPLETED");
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
  await sees(/is paid by itself to Librairie/);
  await approve(`merchant_plan/${wallet}`);
  await visit("merchants/shop");
  await press("Settle now");
  await submit();
  await sees("Statement 1");
  page = await openPage(browser, door.url, (await post("keys", { client: "till" })).key);
  await visit("merchants");
  await sees(/750.XOF/);
  assert.deepEqual(await barriers(page), []);
  await visit("files");
  await sees("Drop a file of salaries here");
});
