// A compliance officer at the console, and the names of a payroll against the sandbox's rails.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Door, freePort } from "./door.mjs";
import { launchBrowser, until } from "./night.mjs";
import { barriers, handsOn, openPage } from "./people.mjs";

const door = new Door(await freePort());
let browser, page, shop;

const get = (path) => door.ask(door.first, "GET", path);
const post = (path, body) => door.ask(door.first, "POST", path, body);
const { visit, sees, press, field } = handsOn(door, () => page);
const submit = () => page.locator("dialog[open] button[type=submit]").click();
const transfer = { sender_msisdn: "+221775550101", receiver_msisdn: "+221775550102", amount: "500", currency: "XOF" };

async function approveRecord() {
  const { kind, name } = await until("a request waits", async () => (await get("proposals")).data[0]);
  await door.ask(door.second, "POST", `records/${kind}/${name}/approve`, {
    digest: (await get(`records/${kind}/${name}`)).proposal.digest,
  });
}

before(async () => {
  await door.start();
  shop = await door.openAccount({ kind: "wallet", msisdn: transfer.sender_msisdn, currency: "XOF", name: "Kiosque" }, "900000");
  browser = await launchBrowser();
  page = await openPage(browser, door.url, door.first);
});
after(() => Promise.all([browser?.close(), door.end()]));

test("an officer loads a list, judges a hit and clears the namesake", async () => {
  await visit("screening");
  await press("Load a list");
  await field("Name of the list").fill("own");
  await page.locator("dialog[open] input[type=file]").setInputFiles(`${process.env.SETTLED_SOURCE}/examples/sanctions.csv`);
  await submit();
  await sees("Added (2)");
  await post("accounts", { kind: "wallet", msisdn: transfer.receiver_msisdn, currency: "XOF", name: "Ousmane Exemplaire" });
  await visit(`activity/${(await post("transfers", transfer)).id}`);
  await sees("Kiosque, +221775550101");
  await sees("1971-03-24");
  assert.deepEqual(await barriers(page), []);
  await press(/^Mark as a false positive/);
  await field("Reason").fill("born in 1994");
  await submit();
  await sees(/is not "Uthman Exemplaire"/);
  await approveRecord();
  assert.equal((await post("transfers", transfer)).status, "CONFIRMED");
});

test("an officer records a customer and freezes it, and two people lift the freeze", async () => {
  await visit("customers");
  await press("New customer");
  await field("Reference").fill("K-1");
  await field("Name").fill("Awa Diop");
  await field("Add a wallet").selectOption(shop);
  await submit();
  await press("Freeze Awa Diop");
  await field("Reason").fill("order 14");
  await submit();
  await sees("order 14");
  assert.deepEqual(await barriers(page), []);
  assert.equal((await door.call(door.first, "POST", "transfers", transfer)).status, 409);
  await visit(`accounts/${shop}`);
  await press("Lift order 14");
  await field("Reason").fill("withdrawn");
  await submit();
  await approveRecord();
  assert.equal((await post("transfers", transfer)).status, "CONFIRMED");
});

test("the person who approves a payroll reads whose wallets belong to somebody else, here, at MTN and over Mojaloop", async () => {
  await post("connectors", {
    name: "scheme",
    type: "mojaloop_sdk",
    settings: { url: `${door.endpoint().sandbox}/sdk`, banks: ["MOJA-CI"] },
  });
  await approveRecord();
  const rows = [
    "+221775550102,Moussa Fall",
    "+2250555501777,Aly Koné",
    "+2250555502777,Awa Sy",
    "+2250155500777,Awa Ba",
    "+2250555501234,Awa Ka",
  ];
  const body = `msisdn,name,amount\n${rows.map((row) => `${row},500\n`).join("")}`;
  const job = await (
    await fetch(`${door.url}/api/v1/bulk?account=${shop}`, { method: "POST", headers: { "X-API-Key": door.first }, body })
  ).json();
  assert.ok(
    job.operators.some(({ operator }) => operator === "MOJA-CI"),
    JSON.stringify(job),
  );
  assert.deepEqual([job.names.same, job.names.other, job.names.unchecked], [1, 3, 1]);
  await visit(`files/${job.id}`);
  await press(/^Pay /);
  await page.locator("dialog[open]").getByText("3 wallets belong to somebody else: rows 2, 4, 5.").waitFor();
});
