// Two admins set up an empty installation from its checklist. The tests build on each other.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import {
  answer,
  approveStep,
  beginStep,
  collect,
  describeBank,
  describeOperator,
  FirstDay,
  isDone,
  loadSanctionsList,
  placeSecrets,
  requestConnection,
  requestMerchant,
  settle,
  stepOf,
  submit,
} from "./first_day.mjs";
import { barriers, heading } from "./people.mjs";
import { acceptInvitation, enterCode, giveDevice, shownLink, signInAfterInvitation } from "./with_passkeys.mjs";

const day = new FirstDay();
before(() => day.begin());
after(() => day.end());

const get = (path) => day.ask(day.awa, "GET", path);
const alert = (text) => day.awa.getByRole("alert").getByText(text).waitFor();
const bankLog = () => readFileSync(join(day.folder, "bank/bank.jsonl"), "utf8").split("\n").filter(Boolean).map(JSON.parse);

let linkOfMerchant;
let signaturesOfKofi;
let fatou;

test("the first page of an admin is the checklist, which names no command and no id", async () => {
  const { awa } = day;
  await awa.goto(`${day.url}/console`);
  await heading(awa, "Set-up");
  await isDone(awa, "Invite your colleagues");
  await awa.getByText("8 steps are left").waitFor();
  assert.doesNotMatch(await awa.locator("main").innerText(), /settlectl|[a-z]_[a-z]|[{}]/);
  assert.deepEqual(await barriers(awa), []);
});

test("an operator begins with their own work, and the checklist offers them nothing that needs an admin", async () => {
  const agree = async (id) => {
    const { digest } = await day.ask(day.kofi, "GET", `approval-requests/${id}`);
    return day.ask(day.kofi, "POST", `approval-requests/${id}/approve`, { digest });
  };
  await day.ask(day.awa, "PUT", "records/client/yao", { value: { participant: "house", person: true, role: "operator" } });
  await agree("client:yao");
  const { first_half, approval } = await day.ask(day.awa, "POST", "keys", { client: "yao" });
  const yao = await day.openPage(first_half + (await agree(approval)).second_half);
  await yao.goto(`${day.url}/console`);
  await yao.getByText("Waiting for me").first().waitFor();
  await yao.goto(`${day.url}/console/setup`);
  await stepOf(yao, "merchant").first().waitFor();
  assert.equal(await yao.getByRole("link", { name: /Add a merchant|Invite a person/ }).count(), 0);
  await yao.context().close();
});

test("an admin is warned before removing the only other admin", async () => {
  const { awa } = day;
  await awa.goto(`${day.url}/console/people`);
  await awa.getByRole("button", { name: "Remove kofi" }).click();
  await awa.getByText("you have fewer than two admins or approvers").waitFor();
});

test("an admin is warned before taking the role of the only other admin", async () => {
  const { awa } = day;
  await awa.goto(`${day.url}/console/people`);
  await awa.getByRole("button", { name: "Edit kofi" }).click();
  await awa.getByRole("dialog").getByLabel("Role").selectOption("viewer");
  await awa.getByRole("dialog").locator("button[type=submit]").click();
  await awa.getByText("you have fewer than two admins or approvers").waitFor();
});

test("each admin gets a passkey with one form and one approval, and signs in with it", async () => {
  for (const [own, other, name] of [
    [day.awa, day.kofi, "Awa Diop"],
    [day.kofi, day.awa, "Kofi Mensah"],
  ]) {
    signaturesOfKofi = await giveDevice(own);
    await beginStep(day, own, "Invite your colleagues");
    await answer(own, { "Who is invited": name });
    assert.deepEqual(await barriers(own), []);
    await submit(own, "Make the link");
    const code = await acceptInvitation(own, await shownLink(own));
    assert.ok((await enterCode(other, day.url, name, code, "has made this invitation for themselves")).ok());
    await signInAfterInvitation(own);
    assert.ok((await day.ask(own, "GET", "session")).passkey);
  }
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
  assert.deepEqual((await get("proposals")).data, []);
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
  assert.deepEqual((await get("proposals")).data, []);
});

test("a month from before the installation has no open point, although an account is safeguarded now", async () => {
  await day.awa.goto(`${day.url}/console/closing?month=2026-01`);
  await day.awa.getByText("Nothing was booked in this period. No open points.").waitFor();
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

  linkOfMerchant = await requestMerchant(day);
  const signatures = await signaturesOfKofi();
  const words = await approveStep(day, "Add a merchant");
  assert.equal(await signaturesOfKofi(), signatures + 1);
  for (const fact of [/1.5 % plus/, /SN08SN0100152000048500003035/, /06:00.* every day/, /Fatou Sow is invited/]) assert.match(words, fact);

  await collect(day, "2 000");
  await settle(day);
  assert.equal((await get("accounts?kind=treasury")).data[0].balance, "498030");
});

test("the merchant's admin accepts her invitation in French on a phone, and finds her settlement", async () => {
  fatou = await day.openPage(undefined, "fr-FR");
  await fatou.setViewportSize({ width: 390, height: 844 });
  await giveDevice(fatou);
  const code = await acceptInvitation(fatou, linkOfMerchant);
  await fatou.reload();
  await fatou.getByText(code).waitFor();
  await fatou.getByRole("button", { name: "Se connecter" }).click();
  await fatou.getByRole("alert").getByText("aucun droit").waitFor();
  assert.equal((await enterCode(day.kofi, day.url, "Fatou Sow", "0000 0000")).status(), 422);
  await day.kofi.getByRole("alert").getByText("Attempts that are left: 4").waitFor();
  assert.ok((await enterCode(day.kofi, day.url, "Fatou Sow", code)).ok());
  await signInAfterInvitation(fatou);
  await fatou.getByText("Prochain reversement").first().waitFor();
  assert.equal(await fatou.evaluate(() => document.documentElement.scrollWidth), 390);

  await fatou.goto(`${day.url}/console/merchants`);
  const newestFees = await fatou
    .getByRole("link", { name: /^\d{4}-\d\d$/ })
    .first()
    .boundingBox();
  assert.ok(newestFees.x >= 0, "the newest month of fees is on the screen");
});

test("a merchant's admin is offered no approval for a request of a colleague whom she has enrolled alone", async () => {
  const participant = "librairie-du-plateau";
  const admin = { value: { participant, role: "admin", person: true } };
  await day.ask(fatou, "PUT", `records/client/ali@${participant}`, admin);
  const ali = await day.openPage((await day.ask(fatou, "POST", "keys", { client: `ali@${participant}` })).key);
  await day.ask(fatou, "PUT", `records/second_person/${participant}`, { value: { daily_max: { XOF: "1000" } } });
  const { approval } = await day.ask(ali, "PUT", `records/client/binta@${participant}`, admin);
  await fatou.goto(`${day.url}/console/signatures/${encodeURIComponent(approval)}`);
  await fatou.getByText("Vous comptez pour une seule personne avec son auteur").waitFor();
  assert.equal(await fatou.locator("form.approve button").count(), 0);
});

test("a revoked passkey no longer signs in", async () => {
  await day.ask(fatou, "GET", "merchants/librairie-du-plateau");
  await day.awa.goto(`${day.url}/console/people`);
  await day.awa.getByRole("button", { name: "Revoke Fatou Sow" }).click();
  await submit(day.awa, "Revoke");
  await day.awa.locator("dialog[open]").waitFor({ state: "detached" });
  await fatou.reload();
  await fatou.getByRole("button", { name: "Utiliser une clé d'accès" }).click();
  await fatou.getByRole("alert").getByText("révoquée").waitFor();
  assert.deepEqual(await barriers(fatou), []);
  await day.awa.goto(`${day.url}/console/setup`);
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
