// Two admins set up an empty production installation from its checklist. The tests build on each other.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import {
  answer,
  approveStep,
  collect,
  describeBank,
  describeOperator,
  FirstDay,
  isDone,
  loadSanctionsList,
  placeSecrets,
  requestConnection,
  settle,
  stepOf,
  submit,
} from "./first_day.mjs";
import { barriers, heading } from "./people.mjs";

const day = new FirstDay();
before(() => day.begin());
after(() => day.end());

const get = (path) => day.ask(day.awa, "GET", path);
const alert = (text) => day.awa.getByRole("alert").getByText(text).waitFor();
const bankLog = () => readFileSync(join(day.folder, "bank/bank.jsonl"), "utf8").split("\n").filter(Boolean).map(JSON.parse);

async function record(path, value) {
  const { proposal } = await day.ask(day.awa, "PUT", `records/${path}`, { value });
  if (proposal) await day.ask(day.kofi, "POST", `records/${path}/approve`, { digest: proposal.digest });
}

test("the first page of an admin is the checklist, which names no command and no id", async () => {
  const { awa } = day;
  await awa.goto(`${day.url}/console`);
  await heading(awa, "Set-up");
  await isDone(awa, "Invite your colleagues");
  await awa.getByText("8 steps are left").waitFor();
  assert.doesNotMatch(await awa.locator("main").innerText(), /settlectl|[a-z]_[a-z]|[{}]/);
  assert.deepEqual(await barriers(awa), []);
});

test("a bank needs its time for “not found”, and its test finds a wrong secret without moving money", async () => {
  const { awa } = day;
  await describeBank(day);
  await answer(awa, { "“not found” final": "" });
  await submit(awa, "Test the connection");
  await alert(/Fill in.*“not found” final/);
  await answer(awa, { "“not found” final": "120" });
  await placeSecrets(awa, "another key than that of the bank");
  await submit(awa, "Test the connection");
  await alert(/does not work yet.*401/);
  assert.deepEqual((await get("proposals")).records, []);
  await requestConnection(day);
  assert.deepEqual(
    bankLog().filter(({ effect }) => effect),
    [],
  );
});

test("one approval connects the bank, and opens the safeguarding account with its number and its balance", async () => {
  assert.deepEqual((await get("accounts?kind=treasury")).data, []);
  const words = await approveStep(day, "Connect a bank");
  assert.match(words, /"not found" 2 min after a payment/);
  assert.match(words, /no answer within 15 s is in doubt. This is the default./);
  assert.match(words, /balance of 500.000.XOF/);
  await isDone(day.awa, "Connect a bank");
  await isDone(day.awa, "Choose the safeguarding account");
  const [{ external_id, balance }] = (await get("accounts?kind=treasury")).data;
  assert.deepEqual([external_id, balance], ["SBX-DAKRSNDA-XOF", "500000"]);
  assert.deepEqual((await get("proposals")).records, []);
});

test("one admin cannot have the bank's secret sent to another host", async () => {
  const { settings } = await get("connectors/banque-de-dakar");
  const tried = (url) => day.ask(day.awa, "POST", "connector-tests", { name: "other", type: "rest_bank", settings: { ...settings, url } });
  assert.equal((await tried(day.sandbox)).outcome, "works");
  assert.equal((await tried(day.sandbox.replace("127.0.0.1", "localhost"))).outcome, "untested");
});

test("doctor names the steps that are left", () => {
  const said = day.doctor();
  assert.match(said, /set-up +Connect a mobile money operator/);
  assert.doesNotMatch(said, /Connect a bank/);
});

test("the checklist leads to a merchant's first collection and to its settlement", async () => {
  await describeOperator(day);
  await requestConnection(day);
  await approveStep(day, "Connect a mobile money operator");
  await loadSanctionsList(day);

  await record("participant/shop", { kind: "merchant", name: "Librairie" });
  const wallet = await day.ask(day.awa, "POST", "accounts", { kind: "wallet", msisdn: "+2250505007101", currency: "XOF", owner: "shop" });
  const bank_account = { name: "Librairie", account_number: "SN08SN0100152000048500003035", bank: "DAKRSNDA" };
  await record(`merchant_plan/${wallet.id}`, { merchant: "shop", currency: "XOF", delay_days: 0, bank_account });

  await collect(day, "2 000");
  await settle(day);
  assert.equal((await get("accounts?kind=treasury")).data[0].balance, "498000");
});

test("when the last step is skipped, each admin's first page is Today", async () => {
  const { awa, kofi } = day;
  await stepOf(awa, "second copy").getByRole("button", { name: "Skip" }).click();
  await awa.getByText("Each step is done or skipped").waitFor();
  await kofi.goto(`${day.url}/console`);
  await heading(kofi, "Today");
  await stepOf(awa, "second copy").getByRole("button", { name: "Resume" }).click();
  await awa.getByText("1 step is left").waitFor();
});
