// A merchant's page on another site: CORS, payment tokens and rate limits.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { after, before, describe, it } from "node:test";
import { assertRefused, Door, freePort } from "./door.mjs";
import { launchBrowser, until } from "./night.mjs";

const door = new Door(await freePort());
const sites = [];
let browser;
let settings;
let shop;
let account;
let key;

async function pageOfNewSite() {
  const site = createServer((_, answer) => answer.end("<!doctype html><title>Shop</title>")).listen(0, "127.0.0.1");
  sites.push(site);
  await once(site, "listening");
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${site.address().port}`);
  return page;
}

const fetchIn = (page, path, options) =>
  page.evaluate(
    async (request) => {
      const answer = await fetch(...request);
      return { status: answer.status, headers: Object.fromEntries(answer.headers), body: await answer.json() };
    },
    [`${door.url}/api/v1/${path}`, options],
  );

const checkout = (token, body = { payer_msisdn: "024 123 4567" }, page = shop) =>
  fetchIn(page, "checkout", {
    method: "POST",
    headers: { Authorization: `Bearer ${token}`, "Content-Type": "application/json", Prefer: "wait=60" },
    body: JSON.stringify(body),
  });
const newToken = async (terms = {}, by = key) =>
  (await door.ask(by, "POST", "payment-tokens", { amount: "25.50", currency: "GHS", account, ...terms })).token;
const newKey = () => door.ask(door.first, "POST", "keys", { client: "shop-web" });

describe("a page of another site", () => {
  before(async () => {
    browser = await launchBrowser();
    shop = await pageOfNewSite();
    settings = { CORS_ALLOWED_ORIGINS: shop.url(), SETTLED_SERVER_TRUSTED_PROXIES: "127.0.0.1" };
    await door.start(settings);
    await door.record("participant/shop", { kind: "merchant", name: "The Shop" });
    await door.record("client/shop-web", { participant: "shop", role: "operator" });
    ({ key } = await newKey());
    await door.ask(door.first, "POST", "accounts", { kind: "nostro", bank: "MTN-GH", currency: "GHS" });
    account = (await door.ask(door.first, "POST", "accounts", { kind: "wallet", msisdn: "+233551112223", currency: "GHS", owner: "shop" }))
      .id;
  });
  after(async () => {
    await browser.close();
    for (const site of sites) site.close();
    await door.end();
  });

  it("collects the payment of a token once, also over a crash", async () => {
    const token = await newToken({ reference: "ORDER-1" });
    const [one, two] = await Promise.all([checkout(token), checkout(token)]);
    assert.deepEqual(one.body, { id: two.body.id, status: "CONFIRMED", outcome: "succeeded", final: true, decline: null });
    await door.stop("SIGKILL");
    await door.start(settings);
    assert.deepEqual((await checkout(token)).body, one.body);
    assert.equal((await checkout(token, { payer_msisdn: "+233241234568" })).status, 409);
    assert.equal((await door.ask(key, "GET", `payments/${one.body.id}`)).reference, "ORDER-1");
    assert.equal((await door.ask(key, "GET", `accounts/${account}`)).balance, "25.50");
  });

  it("keeps its token after a typing error, and learns why the customer was declined", async () => {
    const token = await newToken();
    assertRefused(await checkout(token, { payer_msisdn: "024 123" }), 422, /payer_msisdn/);
    assertRefused(await checkout(token, { payer_msisdn: "+221771234567" }), 422, /^this payment cannot be collected/);
    const { body } = await checkout(token, { payer_msisdn: "+233241299100" });
    assert.deepEqual([body.status, body.decline], ["FAILED", "no_funds"]);
  });

  it("cannot change the terms of its token, or use it on any other route", async () => {
    const token = await newToken();
    assertRefused(await checkout(token, { payer_msisdn: "0241234567", amount: "1" }), 422, /amount/);
    const cheaper = (await newToken({ amount: "1" })).split(".")[1];
    assertRefused(await checkout(token.replace(/\..*\./, `.${cheaper}.`)), 401, /signature/);
    assert.equal((await door.call("", "POST", "session", { key: token })).headers.get("Set-Cookie"), null);
    const { paths } = await (await fetch(`${door.url}/openapi.json`)).json();
    let refused = 0;
    for (const [path, operations] of Object.entries(paths))
      for (const [method, { security }] of Object.entries(operations)) {
        if (security.length === 0 || path === "/api/v1/checkout" || path === "/metrics") continue;
        assertRefused(await door.call(token, method.toUpperCase(), `../..${path.replaceAll(/{\w+}/g, "x")}`), 403, /its one payment/);
        ++refused;
      }
    assert.ok(refused > 100);
  });

  it("loses its token with its time, or with the key that has made it", async () => {
    const brief = await newToken({ expires_in_s: 1 });
    await until("it expires", async () => /has expired/.test((await checkout(brief, {})).body.detail));
    const other = await newKey();
    const token = await newToken({}, other.key);
    await door.ask(door.first, "DELETE", `keys/${other.id}`);
    assertRefused(await checkout(token), 401, /no longer valid/);
  });

  it("gets nowhere unless its origin is listed, and never with a cookie", async () => {
    await assert.rejects(checkout(await newToken({ reference: "FOREIGN" }), undefined, await pageOfNewSite()), /Failed to fetch/);
    assert.deepEqual((await door.ask(key, "GET", "payments?reference=FOREIGN")).data, []);
    await assert.rejects(fetchIn(shop, "session", { credentials: "include" }), /Failed to fetch/);
  });

  it("reads the limit of its client, which touches no other client and no checkout", async () => {
    const token = await newToken();
    const list = () => fetchIn(shop, "accounts", { headers: { "X-API-Key": key } });
    await door.record("rate_limit/shop-web", { requests: 2, seconds: 7_200 });
    assert.equal((await list()).headers.ratelimit, '"client";r=1;t=3600');
    assert.equal((await list()).headers["ratelimit-policy"], '"client";q=2;w=7200');
    const third = await list();
    assertRefused(third, 429, /shop-web .* 2 in 7200 s/);
    assert.equal(third.headers.ratelimit, `"client";r=0;t=${third.headers["retry-after"]}`);
    assert.equal((await door.call((await newKey()).key, "GET", "accounts")).status, 429);
    assert.equal((await checkout(token)).status, 200);
    await door.ask(door.first, "DELETE", "records/rate_limit/shop-web");
    assert.equal((await list()).status, 200);
  });

  it("lets an admin take back a limit that has stopped everybody", async () => {
    await door.record("rate_limit/@clients", { requests: 1, seconds: 86_400 });
    await door.ask(door.first, "GET", "accounts");
    assertRefused(await door.call(door.first, "POST", "accounts", {}), 429, /Nothing was recorded/);
    await door.ask(door.first, "DELETE", "records/rate_limit/@clients");
    assert.equal((await door.call(door.first, "GET", "accounts")).status, 200);
  });

  it("limits failed sign-ins by the address that the proxy has seen, and lets a valid key in", async () => {
    await door.record("rate_limit/@failed-sign-ins", { requests: 2, seconds: 7_200 });
    const from = async (address, shown) => (await door.call(shown, "GET", "accounts", undefined, { "X-Forwarded-For": address })).status;
    assert.deepEqual(
      [await from("192.0.2.1", "wrong"), await from("192.0.2.1", "wrong"), await from("192.0.2.9, 192.0.2.1", "wrong")],
      [401, 401, 429],
    );
    assertRefused(await door.call("", "POST", "session", { key: "wrong" }, { "X-Forwarded-For": "192.0.2.1" }), 429, /from 192\.0\.2\.1/);
    assert.deepEqual([await from("192.0.2.1", key), await from("192.0.2.2", "wrong")], [200, 401]);
  });
});
