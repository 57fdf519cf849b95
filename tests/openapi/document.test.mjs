// /openapi.json, as other people's programs read it.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { createClient } from "@hey-api/openapi-ts";
import { dereference, validate } from "@readme/openapi-parser";

test("the document is valid", async () => {
  const { valid, errors } = await validate("openapi.json");
  assert.ok(valid, JSON.stringify(errors));
});

test("it has the country of a payroll, and the signed request of a webhook", async () => {
  const { paths, webhooks } = await dereference("openapi.json");
  assert.equal(paths["/api/v1/bulk"].post.parameters.find(({ name }) => name === "country").in, "query");
  assert.ok(webhooks.event.post.parameters.some(({ name }) => name === "webhook-signature"));
});

test("a generated client compiles with strict types", async () => {
  await createClient({ input: "./openapi.json", output: "client", logs: { level: "silent" } });
  const flags = "--strict --noEmit --target es2022 --module esnext --moduleResolution bundler".split(" ");
  const { status, stdout } = spawnSync("node_modules/typescript-7/bin/tsc", [...flags, "client/index.ts"], { encoding: "utf8" });
  assert.equal(status, 0, stdout);
});
