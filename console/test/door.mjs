// A settled with the settings of one test, for what comes in from outside: tokens and pages of other sites.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { copyPreparedData, until } from "./night.mjs";

export const newSecret = () => randomBytes(32).toString("hex");

export async function freePort() {
  return Number((await promisify(execFile)("python3", ["-IS", join(process.env.SETTLED_SOURCE, "tests/free_port.py")])).stdout);
}

export class Door {
  folder = mkdtempSync(join(tmpdir(), "settled-door-"));
  first = newSecret();
  second = newSecret();
  secret = newSecret();
  #child;

  constructor(port) {
    this.port = port;
    this.url = `http://127.0.0.1:${port}`;
  }

  log = () => readFileSync(join(this.folder, "settled.log"), "utf8");

  endpoint = () => JSON.parse(readFileSync(join(this.folder, "data/endpoint.json"), "utf8"));

  async start(settings) {
    const { ASAN_OPTIONS, LSAN_OPTIONS, SETTLED_BIN } = process.env;
    const log = openSync(join(this.folder, "settled.log"), "a");
    const endpoint = join(this.folder, "data/endpoint.json");
    copyPreparedData(join(this.folder, "data"));
    rmSync(endpoint, { force: true });
    const keys = { API_KEY: this.first, SECRET_KEY: this.secret, SECOND: this.second, SETTLED_SECURITY_APPROVER_KEY: "env:SECOND" };
    this.#child = spawn(join(SETTLED_BIN, "settled"), ["--data-dir", join(this.folder, "data"), "--http-port", this.port], {
      stdio: ["ignore", log, log],
      env: { PATH: "/usr/sbin:/usr/bin:/bin", ASAN_OPTIONS, LSAN_OPTIONS, GRPC_PORT: "0", ...keys, ...settings },
    });
    await until("settled starts", () => existsSync(endpoint) || this.#child.exitCode !== null, 120);
    assert.equal(this.#child.exitCode, null, this.log());
  }

  /** Returns the exit code. */
  async stop(signal) {
    if (this.#child.kill(signal)) await once(this.#child, "exit");
    return this.#child.exitCode;
  }

  async end() {
    const code = await this.stop("SIGTERM");
    const log = this.log();
    rmSync(this.folder, { recursive: true, force: true });
    assert.equal(code, 0, log);
  }

  async call(key, method, path, body, headers = {}) {
    const answer = await fetch(`${this.url}/api/v1/${path}`, {
      method,
      headers: {
        Authorization: `Bearer ${key}`,
        "Content-Type": "application/json",
        "Idempotency-Key": newSecret(),
        Connection: "close",
        ...headers,
      },
      body: body && JSON.stringify(body),
    });
    return { status: answer.status, headers: answer.headers, body: JSON.parse((await answer.text()) || "{}") };
  }

  /** The same for a call that must succeed. Returns the body. */
  async ask(...request) {
    const { status, body } = await this.call(...request);
    assert.ok(status < 300, `${request[2]}: ${JSON.stringify(body)}`);
    return body;
  }

  /** Returns what it prints. It must succeed. */
  async settlectl(...words) {
    const { ASAN_OPTIONS, LSAN_OPTIONS, SETTLED_BIN } = process.env;
    const options = { cwd: this.folder, env: { LANG: "C.UTF-8", ASAN_OPTIONS, LSAN_OPTIONS } };
    return (await promisify(execFile)(join(SETTLED_BIN, "settlectl"), ["--data-dir", "data", ...words], options)).stdout;
  }

  /** Returns the text of the sandbox's answer. */
  async sandbox(path, body) {
    const request = body && { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
    const answer = await fetch(this.endpoint().sandbox + path, request);
    assert.ok(answer.ok, await answer.clone().text());
    return answer.text();
  }

  /** Returns its id. */
  async openAccount(account, amount) {
    const { id } = await this.ask(this.first, "POST", "accounts", account);
    await this.ask(this.first, "POST", `accounts/${id}/fund`, { amount, currency: account.currency });
    return id;
  }

  /** Enrols a person of the institution. Returns the key, for which both admins have given their half. */
  async enrol(id, value) {
    await this.record(`client/${id}`, { participant: "house", person: true, ...value });
    const { key, first_half, approval } = await this.ask(this.first, "POST", "keys", { client: id });
    if (!approval) return key;
    const { digest } = await this.ask(this.second, "GET", `approval-requests/${approval}`);
    return first_half + (await this.ask(this.second, "POST", `approval-requests/${approval}/approve`, { digest })).second_half;
  }

  /** With the second person, if the change needs one. */
  async record(path, value) {
    const { proposal } = await this.ask(this.first, "PUT", `records/${path}`, { value });
    if (proposal) await this.ask(this.second, "POST", `records/${path}/approve`, { digest: proposal.digest });
  }
}

export function assertRefused({ status, body }, wanted, why) {
  assert.equal(status, wanted, JSON.stringify(body));
  assert.match(body.detail, why);
}
