// Tokens under the rules of production, with a real OpenID provider behind TLS. The tests build on each other.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { importJWK, SignJWT, UnsecuredJWT } from "jose";
import Provider from "oidc-provider";
import { assertRefused, Door, freePort, newSecret } from "./door.mjs";
import { launchBrowser, until } from "./night.mjs";

const newKey = (kid, alg, ...type) => ({ ...generateKeyPairSync(...type).privateKey.export({ format: "jwk" }), kid, alg, use: "sig" });
const keys = [
  newKey("rsa", "RS256", "rsa", { modulusLength: 2048 }),
  newKey("ec", "ES256", "ec", { namedCurve: "P-256" }),
  newKey("ed", "EdDSA", "ed25519"),
];
const shared = newSecret();
const clientSecret = `${newSecret()} +:%`;
const door = new Door(await freePort());
const issuer = `https://127.0.0.1:${await freePort()}`;
let browser;
let server;
let settings;
let provider = (_, answer) => answer.writeHead(503).end();

function publish(published) {
  const forTheApi = (_, resource) => ({
    scope: "pay",
    audience: "settled",
    accessTokenFormat: "jwt",
    jwt: { sign: { alg: resource.slice(4) } },
  });
  provider = new Provider(issuer, {
    jwks: { keys: published },
    cookies: { keys: [newSecret()] },
    pkce: { required: () => true },
    features: { clientCredentials: { enabled: true }, resourceIndicators: { enabled: true, getResourceServerInfo: forTheApi } },
    clients: [
      { client_id: "console", client_secret: clientSecret, redirect_uris: [`${door.url}/console`] },
      {
        client_id: "erp",
        client_secret: clientSecret,
        token_endpoint_auth_method: "client_secret_post",
        grant_types: ["client_credentials"],
        response_types: [],
      },
    ],
  }).callback();
}

const inSeconds = (seconds) => Math.floor(Date.now() / 1_000) + seconds;
const claimsWith = (changes) => ({ iss: issuer, sub: "erp", aud: "settled", exp: inSeconds(600), ...changes });
const signed = async (changes, key = keys[0]) =>
  new SignJWT(claimsWith(changes)).setProtectedHeader({ alg: key.alg, kid: key.kid }).sign(await importJWK(key));
const bySecret = (changes, secret = shared) =>
  new SignJWT(claimsWith(changes)).setProtectedHeader({ alg: "HS256" }).sign(Buffer.from(secret));
const accounts = async (token) => door.call(await token, "GET", "accounts");

async function newPage() {
  const page = await browser.newPage({ ignoreHTTPSErrors: true, locale: "en-GB" });
  await page.route(
    (url) => url.hostname !== "127.0.0.1",
    (route) => route.abort(),
  );
  return page;
}

async function signInAs(page, login) {
  await page.getByRole("button", { name: "Continue with 127.0.0.1" }).click();
  await page.locator("[name=login]").fill(login);
  await page.locator("[name=password]").fill("any");
  await page.getByRole("button", { name: "Sign-in" }).click();
  await page.getByRole("button", { name: "Continue" }).click();
}

describe("tokens", () => {
  before(async () => {
    const pem = join(door.folder, "provider.pem");
    const request = "req -x509 -newkey rsa:2048 -nodes -subj /CN=provider -addext subjectAltName=IP:127.0.0.1";
    execFileSync("openssl", [...request.split(" "), "-keyout", `${pem}.key`, "-out", pem], { stdio: "ignore" });
    server = createServer({ cert: readFileSync(pem), key: readFileSync(`${pem}.key`) }, (...call) => provider(...call));
    await once(server.listen(new URL(issuer).port, "127.0.0.1"), "listening");
    settings = {
      ENVIRONMENT: "staging",
      JWT_SECRET_KEY: shared,
      SETTLED_JWT_ENABLED: "true",
      SETTLED_OIDC_ISSUER: issuer,
      SETTLED_OIDC_CA_FILE: pem,
      SETTLED_OIDC_APPLICATIONS: "back-office",
      SETTLED_OIDC_CLIENT_ID: "console",
      SETTLED_OIDC_CLIENT_SECRET: "env:OF_CONSOLE",
      OF_CONSOLE: clientSecret,
      SETTLED_OIDC_REDIRECT_URI: `${door.url}/console`,
    };
    await door.start(settings);
    await door.record("client/erp", { participant: "house", role: "viewer" });
    for (const name of ["awa", "kofi"]) await door.record(`client/${name}`, { participant: "house", role: "admin", person: true });
    browser = await launchBrowser();
  });
  after(async () => {
    await browser?.close();
    server.close().closeAllConnections();
    await door.end();
  });

  it("starts while the provider is away, and finds it later", async () => {
    assertRefused(await accounts(signed()), 502, /provider cannot be used now/);
    await until("the log says why", () => /identity_provider_failed.*HTTP 503/.test(door.log()));
    publish(keys);
    await until("the keys are read", async () => (await accounts(signed())).status === 401);
  });

  it("knows an identity only when two people have given it a client", async () => {
    const value = { issuer, subject: "erp", client: "erp" };
    const { proposal } = await door.ask(door.first, "PUT", "records/identity/erp", { value });
    assertRefused(await accounts(signed()), 401, /no client has the identity "erp"/);
    await door.ask(door.second, "POST", "records/identity/erp/approve", { digest: proposal.digest });
    assert.equal((await accounts(signed({ aud: ["other", "settled"] }))).status, 200);
    assertRefused(await door.call(door.first, "PUT", "records/identity/twin", { value: { ...value, client: "awa" } }), 422, /already/);
  });

  it("takes the provider's three algorithms, with the role of the client", async () => {
    const { request } = await newPage();
    for (const { alg } of keys) {
      const form = { grant_type: "client_credentials", client_id: "erp", client_secret: clientSecret, resource: `urn:${alg}` };
      const { access_token: token } = await (await request.post(`${issuer}/token`, { form })).json();
      assert.equal((await door.ask(token, "GET", "session")).client, "erp");
      assertRefused(await door.call(token, "POST", "accounts", {}), 403, /accounts:write/);
      const [header, , signature] = token.split(".");
      assertRefused(await accounts([header, (await signed()).split(".")[1], signature].join(".")), 401, /signature .* is wrong/);
    }
  });

  it("refuses a wrong token by name", async () => {
    for (const [token, why] of [
      [new UnsecuredJWT(claimsWith()).encode(), /algorithm "none"/],
      [signed({ aud: "console" }), /claim aud/],
      [signed({ aud: undefined }), /claim aud/],
      [signed({ iss: `${issuer}/other` }), /claim iss/],
      [signed({ exp: inSeconds(-60) }), /has expired/],
      [signed({ exp: undefined }), /claim exp/],
      [signed({ exp: Date.now() }), /claim exp/],
      [signed({ nbf: inSeconds(600) }), /not valid before/],
      [signed({}, newKey("foreign", "EdDSA", "ed25519")), /no key "foreign"/],
      [signed({}, { ...keys[1], kid: "rsa" }), /no key "rsa" for ES256/],
      [bySecret({}, keys[0].n), /signature/],
      [bySecret(), /identity "erp" of the issuer shared_secret/],
      [`pt_${await bySecret()}`, /signature/],
      [(await signed()).slice(0, 80), /cut short/],
    ])
      assertRefused(await accounts(token), 401, why);
  });

  it("learns a new key of the provider and forgets a withdrawn one", async () => {
    const fresh = newKey("fresh", "EdDSA", "ed25519");
    publish([keys[0], fresh]);
    await until("the new key holds", async () => (await accounts(signed({}, fresh))).status === 200);
    assertRefused(await accounts(signed({}, keys[2])), 401, /no key "ed"/);
  });

  it("ends a stream with its token", async () => {
    // Half a minute is allowed for the issuer's clock.
    const headers = { Authorization: `Bearer ${await signed({ exp: inSeconds(-20) })}` };
    const stream = await fetch(`${door.url}/api/v1/events?after=0-0`, { headers, signal: AbortSignal.timeout(90_000) });
    assert.match(await stream.text(), /record\.approved/);
  });

  it("lets the shared secret stand for a system and never for a person", async () => {
    const value = { issuer: "shared_secret", subject: "batch", client: "batch" };
    assertRefused(await door.call(door.first, "PUT", "records/identity/batch", { value: { ...value, client: "awa" } }), 422, /is a person/);
    await door.record("client/batch", { participant: "house", role: "viewer" });
    await door.record("identity/batch", value);
    assert.equal((await accounts(bySecret({ sub: "batch" }))).status, 200);
    await door.record("client/batch", { participant: "house", role: "viewer", person: true });
    assertRefused(await accounts(bySecret({ sub: "batch" })), 401, /no client has/);
  });

  it("tells a stranger who signs in which identity is missing", async () => {
    const page = await newPage();
    await page.goto(`${door.url}/console`);
    await signInAs(page, "u-404");
    await page.getByText('no client has the identity "u-404"').waitFor();
    await page.goto(`${door.url}/console?code=of-another-browser&state=theirs`);
    await page.getByText("has not begun this sign-in").waitFor();
    await page.close();
  });

  it("signs a person in at the view that was asked for, until the identity is made anew", async () => {
    await door.record("identity/awa", { issuer, subject: "u-17", client: "awa" });
    const page = await newPage();
    await page.goto(`${door.url}/console/breaks`);
    await signInAs(page, "u-17");
    await page.getByRole("button", { name: "awa", exact: true }).waitFor();
    assert.equal(page.url(), `${door.url}/console/breaks`);
    await door.ask(door.first, "DELETE", "records/identity/awa");
    await door.record("identity/awa", { issuer, subject: "u-17", client: "awa" });
    await page.reload();
    await page.getByRole("heading", { name: "Sign in" }).waitFor();
    await page.close();
  });

  it("limits the codes that one address brings to the provider", async () => {
    await door.record("rate_limit/@failed-sign-ins", { requests: 1, seconds: 3_600 });
    const { body, headers } = await door.call("", "POST", "session/provider");
    const junk = { code: "junk", state: new URL(body.url).searchParams.get("state") };
    const bring = () => door.call("", "POST", "session/code", junk, { Cookie: headers.get("Set-Cookie").split(";")[0] });
    assertRefused(await bring(), 401, /invalid_grant/);
    assertRefused(await bring(), 429, /too many sign-ins/);
  });

  it("counts two identities as two people, and the configured keys no more", async () => {
    for (const client of ["awa", "kofi"]) await door.record(`identity/${client}`, { issuer, subject: client, client });
    const [awa, kofi] = await Promise.all(["awa", "kofi"].map((sub) => signed({ sub, azp: "back-office" })));
    const { proposal } = await door.ask(awa, "PUT", "records/client/erp", { value: { participant: "house", role: "operator" } });
    const approve = async (token) => (await door.call(token, "POST", "records/client/erp/approve", { digest: proposal.digest })).status;
    assert.deepEqual([await approve(awa), await approve(door.second), await approve(kofi)], [403, 403, 200]);
  });

  it("takes only a plain token of a named application for a person", async () => {
    await door.ask(door.first, "DELETE", "records/rate_limit/@failed-sign-ins");
    await door.stop("SIGTERM");
    await door.start(settings);
    await until("a system's token holds", async () => (await accounts(signed())).status === 200);
    const ofAwa = (claims) => accounts(signed({ sub: "awa", azp: "back-office", ...claims }));
    assert.equal((await ofAwa()).status, 200);
    assert.equal((await ofAwa({ azp: undefined, client_id: "back-office" })).status, 200);
    for (const azp of ["dashboard", undefined]) assertRefused(await ofAwa({ azp }), 401, /do not stand for a person/);
    for (const claims of [{ nonce: "n" }, { cnf: { jkt: "k" } }, { exp: inSeconds(2 * 86_400) }])
      assertRefused(await ofAwa(claims), 401, /plain access token/);
  });

  it("does not sign the next person at the desk in as the last one", async () => {
    const page = await newPage();
    await page.goto(`${door.url}/console`);
    await signInAs(page, "kofi");
    await page.getByRole("button", { name: "kofi", exact: true }).waitFor();
    const headers = { Origin: door.url };
    await page.request.delete(`${door.url}/api/v1/session`, { headers });
    for (const removed of [["prompt", "max_age"], ["prompt"]]) {
      const begun = await page.request.post(`${door.url}/api/v1/session/provider`, { headers });
      const address = new URL((await begun.json()).url);
      address.searchParams.set("max_age", "86400");
      for (const name of removed) address.searchParams.delete(name);
      await page.goto(address.href);
      await page.getByText("has not asked for a new login").waitFor();
    }
    await page.close();
  });
});
