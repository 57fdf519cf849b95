// The package against a real settled, over a line that loses answers.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, request } from "node:http";
import { text } from "node:stream/consumers";
import { it } from "node:test";
import { bodyOf, connect, each, NoAnswer, Refused } from "settled-client";
import { collect, paidIn } from "./readme.js";

const { SETTLED_URL: url, SETTLED_API_KEY: key } = process.env;
const api = connect({ url, key });
const open = async (body) => (await bodyOf(api.POST("/api/v1/accounts", { body: { currency: "GHS", ...body } }))).id;
await open({ kind: "nostro", bank: "MTN-GH" });
const account = await open({ kind: "wallet", msisdn: "+233551110001" });

async function listen(test, answer) {
  const server = createServer(answer).listen(0, "127.0.0.1");
  test.after(() => server.close().closeAllConnections());
  await once(server, "listening");
  return { server, url: `http://127.0.0.1:${server.address().port}` };
}

/** Each request reaches settled. The first answers meet these fates. */
async function badLine(test, ...fates) {
  const line = await listen(test, (asked, back) => {
    const fate = fates[line.calls++] ?? ((to, answer) => answer.pipe(to.writeHead(answer.statusCode, answer.headers)));
    asked.pipe(request(url + asked.url, { method: asked.method, headers: asked.headers }, (answer) => fate(back, answer.resume())));
  });
  return Object.assign(line, { calls: 0 });
}
const lost = (to) => to.destroy();
const cutShort = (to, answer) => to.writeHead(200, answer.headers).write("{", () => to.destroy());
const badGateway = (to) => to.writeHead(502).end();

async function all(path, query) {
  const items = [];
  for await (const one of each((cursor) => api.GET(path, { params: { query: { ...query, ...(cursor && { cursor }) } } }))) items.push(one);
  return items;
}

it("pays once although answers are lost, and verifies the webhook of that payment", async (test) => {
  const receiver = await listen(test);
  const delivered = once(receiver.server, "request");
  const { secret } = await bodyOf(api.POST("/api/v1/webhooks", { body: { url: receiver.url } }));
  const id = await collect((await badLine(test, lost, cutShort, badGateway)).url, key, account);
  assert.equal((await all("/api/v1/payments")).length, 1);

  const [delivery] = await delivered;
  const body = await text(delivery);
  assert.equal(paidIn(secret, body, delivery.headers), id);
  assert.equal(paidIn(secret, body, new Headers(delivery.headers)), id);
  assert.throws(() => paidIn(secret, body.replace("50.00", "500.00"), delivery.headers), /signature/);
});

it("does not repeat a change that has no key", async (test) => {
  const line = await badLine(test, () => {});
  const impatient = connect({ url: line.url, key, timeoutMs: 1_000 });
  await assert.rejects(impatient.POST("/api/v1/report/notes", { body: { text: "once" } }), NoAnswer);
  assert.equal(line.calls, 1);
});

it("keeps its doubt if the next try is not let in", async (test) => {
  const line = await badLine(test, lost, (to) => to.writeHead(401).end());
  await assert.rejects(collect(line.url, key, account), NoAnswer);
});

it("reads all pages, also of the events, and throws a refusal with its problem", async () => {
  assert.deepEqual(await all("/api/v1/accounts", { limit: 1 }), await all("/api/v1/accounts"));
  assert.equal((await all("/api/v1/webhook-events", { cursor: "0" })).length, 1);
  assert.equal((await all("/api/v1/settlements", { status: ["FAILED", "COMPLETED"] })).length, 1);
  await assert.rejects(all("/api/v1/payments", { outcome: "won" }), (why) => why instanceof Refused && why.problem.status === 422);
});

it("waits out a rate limit, and does not call a doubt a refusal", async (test) => {
  const limit = (seconds) => bodyOf(api.PUT("/api/v1/records/rate_limit/default", { body: { value: { requests: 1, seconds } } }));
  await limit(1);
  for (let i = 0; i < 3; ++i) await bodyOf(api.GET("/api/v1/accounts"));
  await limit(3_600);
  await assert.rejects(collect((await badLine(test, lost)).url, key, account), NoAnswer);
  await assert.rejects(collect(url, key, account), Refused);
});
