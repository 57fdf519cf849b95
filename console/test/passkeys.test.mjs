// Invitations and passkeys at the API, under the rules of production. The tests build on each other.
// setup.test.mjs has them in a browser.
import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { Device } from "./device.mjs";
import { assertRefused, Door, freePort } from "./door.mjs";
import { until } from "./night.mjs";

const door = new Door(await freePort());
const invite = (key, person) => door.ask(key, "POST", "invitations", person);
const refusals = async () => (await door.ask(door.first, "GET", "audit?kind=sign_in.&limit=200")).data.map(({ payload }) => payload);
let awa;
let kofi;

/** Returns a device whose passkey is registered, and its code. */
async function registered(inviter, person, type) {
  const device = new Device(door, type);
  const { status, body } = await device.register(await invite(inviter, person));
  assert.equal(status, 200, JSON.stringify(body));
  return Object.assign(device, { code: body.code, request: `invitation:${device.id}` });
}

/** The two keys of the configuration enrol it. */
async function firstAdmin(name, type) {
  const device = await registered(door.first, { name, role: "admin" }, type);
  assertRefused(await device.signIn(), 403, /no rights until an approver has entered your code/);
  const { digest, words } = await door.ask(door.second, "GET", `approval-requests/${device.request}`);
  assert.match(words.join(" "), /Never take it from default/);
  await door.ask(door.second, "POST", `approval-requests/${device.request}/approve`, { digest, code: device.code.toLowerCase() });
  assert.equal((await device.signIn()).status, 204);
  return device;
}

async function newPrice(device, percent) {
  return (await door.ask(device.session, "PUT", "records/fee_tax/XOF", { value: { percent } })).approval;
}

describe("passkeys", () => {
  before(async () => {
    await door.start({ ENVIRONMENT: "staging" });
    awa = await firstAdmin("Awa Diop", "ec");
    kofi = await firstAdmin("Kofi Mensah", "rsa");
  });
  after(() => door.end());

  it("take the place of the configuration's keys once two people have one", async () => {
    const { client, person, passkey } = await door.ask(awa.session, "GET", "session");
    assert.deepEqual([client, person, !!passkey], ["awa-diop", true, true]);
    assertRefused(await door.call(door.first, "POST", "invitations", { name: "Ghost", role: "admin" }), 403, /person/);
  });

  it("sign the digest of each approval, and only once", async () => {
    const request = await newPrice(awa, "18");
    const { digest } = await door.ask(kofi.session, "GET", `approval-requests/${request}`);
    const approve = (assertion, path = `approval-requests/${request}`) =>
      door.call(kofi.session, "POST", `${path}/approve`, { digest }, assertion && { "Passkey-Assertion": assertion });
    assertRefused(await approve(), 403, /needs its signature/);
    assertRefused(await approve(undefined, "records/fee_tax/XOF"), 403, /needs its signature/);
    assertRefused(await approve(await kofi.assertion("0".repeat(64))), 403, /signed something else/);
    assertRefused(await approve(await kofi.assertion()), 403, /signed something else/);
    assertRefused(await approve(await awa.assertion(digest)), 403, /signature of this passkey is wrong/);
    const assertion = await kofi.assertion(digest);
    assertRefused(await kofi.signIn(assertion), 403, /signed something else/);
    assert.equal((await approve(assertion)).status, 200);
    assertRefused(await approve(assertion), 403, /used already/);
  });

  it("do not let one admin approve their own request, however many they register", async () => {
    const request = await newPrice(awa, "19");
    const further = await registered(awa.session, { client: "awa-diop" }, "ed25519");
    const others = [
      await registered(awa.session, { name: "Ghost", role: "admin" }),
      await registered(awa.session, { client: "kofi-mensah" }),
    ];
    for (const device of [further, ...others]) {
      assert.equal((await awa.approve(device.request, { code: device.code })).body.code, "same_person");
      assert.equal((await device.signIn()).status, 403);
    }
    const { words } = await door.ask(kofi.session, "GET", `approval-requests/${further.request}`);
    assert.match(words.at(-1), /^awa-diop has made this invitation for themselves/);
    assert.equal((await kofi.approve(further.request, { code: further.code })).status, 200);
    assert.equal((await further.signIn()).status, 204);
    assert.equal((await further.approve(request)).body.code, "same_person");
  });

  it("make no key alone, so that a stolen session cannot approve without the device", async () => {
    const { status, body } = await door.call(kofi.session, "POST", "keys", { client: "kofi-mensah" });
    assert.deepEqual([status, body.state, body.key], [202, "proposed", undefined]);
    assert.equal((await door.call(body.first_half, "GET", "session")).status, 401);
    assert.equal((await kofi.approve(body.approval)).body.code, "same_person");
  });

  it("are refused by name, and audited, if they answer wrongly", async () => {
    const earlier = (await refusals()).length;
    const used = await awa.assertion();
    assert.equal((await awa.signIn(used)).status, 204);
    const wrong = [
      [used, /used already/],
      [await awa.assertion("", { origin: "https://pay.example.net" }), /answered the page https:\/\/pay.example.net/],
      [await awa.assertion("", { site: "example.net" }), /another site/],
      [await awa.assertion("", { verified: false }), /has not checked a fingerprint/],
      [await awa.assertion("", { challenge: `${Date.now()}000.00.00` }), /too old/],
      ["..", /signature of this passkey is wrong/],
    ];
    for (const [assertion, why] of wrong) assertRefused(await awa.signIn(assertion), 403, why);
    await until("the audit log has each", async () => (await refusals()).length >= earlier + wrong.length);
  });

  it("are registered only with a whole link, a sound key and the right page, and only once", async () => {
    const invitation = await invite(awa.session, { name: "Ama", role: "viewer" });
    const device = new Device(door);
    assertRefused(await device.register({ link: `${invitation.link.slice(0, -4)}0000` }), 403, /no invitation with this link/);
    assertRefused(await device.register(invitation, { origin: "https://pay.example.net" }), 403, /answered the page/);
    assertRefused(await device.register(invitation, { verified: false }), 403, /has not checked/);
    assertRefused(await new Device(door, "rsa", { modulusLength: 1024 }).register(invitation), 403, /no public key for/);
    const both = await Promise.all([device.register(invitation), new Device(door).register(invitation)]);
    assert.deepEqual(both.map(({ body }) => body.code === "invitation_invalid").sort(), [false, true]);
    await door.ask(kofi.session, "DELETE", `invitations/${invitation.id}`);
    assertRefused(await device.register(invitation), 403, /cancelled/);
    assertRefused(await device.signIn(), 403, /cancelled/);
  });

  it("make one invitation of a form that is sent twice", async () => {
    const send = () => door.call(awa.session, "POST", "invitations", { name: "Yao", role: "viewer" }, { "Idempotency-Key": "form" });
    assert.equal((await send()).status, 201);
    assert.equal((await send()).body.code, "sent_twice");
    assert.equal((await door.ask(awa.session, "GET", "invitations")).data.filter(({ name }) => name === "Yao").length, 1);
    await until("it is audited", async () => (await refusals()).some(({ code, client }) => code === "sent_twice" && client === "awa-diop"));
  });

  it("count as one person if a merchant's admin has enrolled them alone", async () => {
    const bank_account = { name: "Bakery", account_number: "SN08SN0100152000048500003035", bank: "DAKRSNDA" };
    const merchant = { name: "Bakery", msisdn: "+221770009201", currency: "XOF", plan: { bank_account }, admin: { name: "Fatou" } };
    const requested = await door.ask(awa.session, "POST", "merchants", merchant);
    const fatou = new Device(door);
    assert.equal((await fatou.register(requested)).status, 403);
    assert.equal((await kofi.approve(requested.approval)).status, 200);
    const { code } = (await fatou.register(requested)).body;
    assert.equal((await kofi.approve(`invitation:${fatou.id}`, { code })).status, 200);
    await fatou.signIn();

    for (const other of [{ name: "Ghost", role: "admin", participant: "house" }, { client: "awa-diop" }])
      assert.ok((await door.call(fatou.session, "POST", "invitations", other)).status >= 403);
    const puppet = await registered(fatou.session, { name: "Moussa", role: "admin" });
    assert.equal(puppet.code, null);
    assert.equal((await puppet.signIn()).status, 204);
    const colleague = await registered(awa.session, { name: "Ibou", role: "admin", participant: "bakery" });
    assert.equal((await kofi.approve(colleague.request, { code: colleague.code })).status, 200);
    const inHisName = await registered(fatou.session, { client: "ibou@bakery" });
    assert.equal((await inHisName.signIn()).status, 204);
    await door.ask(fatou.session, "PUT", "records/second_person/bakery", { value: { daily_max: { XOF: "1000" } } });
    const third = await registered(fatou.session, { name: "Binta", role: "approver" });
    for (const device of [puppet, inHisName])
      assert.equal((await device.approve(third.request, { code: third.code })).body.code, "same_person");
    assert.deepEqual(
      (await door.ask(fatou.session, "GET", "invitations")).data.map(({ name }) => name),
      ["Binta"],
    );
    assert.equal((await awa.approve(third.request, { code: third.code })).status, 200);
    const fourth = await registered(inHisName.session, { name: "Daouda", role: "approver" });
    assert.equal((await fatou.approve(fourth.request, { code: fourth.code })).body.code, "same_person");
  });

  it("count their failures against the limit for failed sign-ins, which locks nobody out", async () => {
    await door.ask(awa.session, "PUT", "records/rate_limit/@failed-sign-ins", { value: { requests: 2, seconds: 3600 } });
    const invited = await registered(awa.session, { name: "Esi", role: "viewer" });
    assertRefused(await kofi.approve(invited.request, { code: "0000 0000" }), 422, /left: 4/);
    assert.equal((await awa.signIn("..")).status, 403);
    assert.equal((await door.call("", "POST", "session/invitation", { token: "guessed" })).status, 429);
    assert.equal((await awa.signIn()).status, 204);
    assert.equal((await kofi.approve(invited.request, { code: invited.code })).status, 200);
    await door.ask(awa.session, "PUT", "records/rate_limit/@failed-sign-ins", { value: { requests: 600, seconds: 60 } });
  });

  it("are revoked by one admin at once, with their sessions, and the configuration's keys then stand in", async () => {
    assertRefused(await door.call(awa.session, "POST", `keys/${kofi.id}/rotate`, {}), 409, /cannot be rotated/);
    await door.ask(awa.session, "DELETE", `keys/${kofi.id}`);
    assert.equal((await door.call(kofi.session, "GET", "accounts")).status, 401);
    assertRefused(await kofi.signIn(), 403, /revoked/);
    const replacement = await registered(awa.session, { client: "kofi-mensah" });
    const { digest } = await door.ask(door.second, "GET", `approval-requests/${replacement.request}`);
    await door.settlectl("--api-key", door.second, "work", "approve", replacement.request, "--digest", digest, "--code", replacement.code);
    assert.equal((await replacement.signIn()).status, 204);
  });
});
