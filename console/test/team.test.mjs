// A merchant's own people in the console. The tests build on each other.
import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { Door, freePort } from "./door.mjs";
import { launchBrowser, until } from "./night.mjs";
import { barriers, openPage } from "./people.mjs";

const door = new Door(await freePort());
const keys = {};
let browser;

async function pageOf(role, view, locale) {
  const page = await openPage(browser, door.url, keys[role].key, locale);
  await page.goto(`${door.url}/console/${view}`);
  return page;
}

describe("a merchant's team", () => {
  before(async () => {
    await door.start();
    await door.record("participant/bakery", { kind: "merchant", name: "Bakery" });
    await door.openAccount({ kind: "wallet", msisdn: "+221775550777", currency: "XOF", owner: "bakery", name: "Bakery" }, "100000");
    await door.openAccount({ kind: "wallet", msisdn: "+221785550202", currency: "XOF" }, "1");
    for (const role of ["admin", "operator", "approver"]) {
      await door.record(`client/${role}@bakery`, { participant: "bakery", role, person: true });
      keys[role] = await door.ask(door.first, "POST", "keys", { client: `${role}@bakery` });
    }
    browser = await launchBrowser();
  });
  after(async () => {
    await browser?.close();
    await door.end();
  });

  it("sets its daily sum, and its second person approves a larger payment in French", async () => {
    const admin = await pageOf("admin", "team");
    await admin.getByRole("button", { name: "Edit Daily limit without dual approval" }).click();
    await admin.getByLabel("Currency").fill("XOF");
    await admin.getByLabel("Amount").fill("5 000");
    await admin.getByRole("button", { name: "Save" }).click();
    await admin.getByText("in a day, payments need dual approval").waitFor();

    const order = { sender_msisdn: "+221775550777", receiver_msisdn: "+221785550202", amount: "30000", currency: "XOF", purpose: "Farine" };
    const { id, status } = await door.ask(keys.operator.key, "POST", "transfers", order);
    assert.equal(status, "VALIDATING");
    const approver = await pageOf("approver", "team", "fr-FR");
    await approver.getByText("Son motif : Farine").waitFor();
    assert.deepEqual(await barriers(approver), []);
    await approver.locator("form.approve input").fill("30 000");
    await approver.locator("form.approve button").click();
    await until("it is paid", async () => (await door.ask(door.first, "GET", `transfers/${id}`)).status === "CONFIRMED");
  });

  it("is told that a payroll lacks funds, and is offered Pay only until one of its people has signed", async () => {
    const [wallet] = (await door.ask(keys.operator.key, "GET", "accounts")).data;
    const file = { method: "POST", headers: { "X-API-Key": keys.operator.key }, body: "msisdn,amount\n+221785550202,700000\n" };
    const { id, digest } = await (await fetch(`${door.url}/api/v1/bulk?account=${wallet.id}`, file)).json();
    const admin = await pageOf("admin", `files/${id}`);
    const pay = admin.getByRole("button", { name: /^Pay / });
    await pay.waitFor();
    await admin.getByText(/This payroll needs 700.000.XOF, and its account has 70.000.XOF/).waitFor();
    await door.ask(keys.approver.key, "POST", `bulk/${id}/approve`, { digest });
    await pay.waitFor({ state: "detached" });
    await admin.getByText("The institution gives the last approval").waitFor();
  });

  it("reads what a leaver has made, and keeps one of those keys", async () => {
    await door.record("client/leaver@bakery", { participant: "bakery", role: "admin", person: true });
    const { key } = await door.ask(door.first, "POST", "keys", { client: "leaver@bakery" });
    await door.record("client/reports@bakery", { participant: "bakery", role: "viewer" });
    const make = () => door.ask(key, "POST", "keys", { client: "reports@bakery" });
    const [kept, revoked] = [await make(), await make()];
    const page = await pageOf("admin", "team");
    await page.getByRole("button", { name: "Remove leaver@bakery" }).click();
    await page.getByLabel(`Keep: Key ${kept.id} of reports@bakery`).check();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole("dialog").getByRole("button", { name: "Remove" }).click();
    await until("the key is revoked", async () => (await door.call(revoked.key, "GET", "accounts")).status === 401);
    await door.ask(kept.key, "GET", "accounts");
  });

  it("reads what a stolen key has made, and then ends it", async () => {
    const successor = await door.ask(keys.operator.key, "POST", `keys/${keys.operator.id}/rotate`, {});
    const admin = await pageOf("admin", "keys");
    await admin.getByRole("row", { name: keys.operator.id }).getByRole("button", { name: "Stolen" }).click();
    await admin.getByLabel("Stolen since").fill("2026-01-01T00:00");
    const dialog = admin.getByRole("dialog");
    await dialog.locator("[type=submit]").click();
    await dialog.getByText(`Key ${successor.id} of operator@bakery`).waitFor();
    assert.equal((await door.call(successor.key, "GET", "accounts")).status, 200);
    await until("the successor has ended", async () => {
      if (await dialog.isVisible())
        await dialog
          .locator("[type=submit]")
          .click({ timeout: 1_000 })
          .catch(() => {});
      return (await door.call(successor.key, "GET", "accounts")).status === 401;
    });
  });
});
