// A night for the console: a settled of its own with a few banks, of which Dakar can be made silent.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { chromium } from "playwright-core";

const bin = process.env.SETTLED_BIN;
if (!bin) throw new Error("SETTLED_BIN names the folder of the programs");
const secret = "the key of Dakar's own bank";

/** Gives a new data folder the database that the test `prepare` has made. */
export function copyPreparedData(data) {
  if (!process.env.SETTLED_PREPARED || existsSync(data)) return;
  mkdirSync(data);
  execFileSync("cp", ["-a", join(process.env.SETTLED_PREPARED, "postgres"), data]);
}

export async function until(what, holds, seconds = 60) {
  for (const end = Date.now() + seconds * 1_000; Date.now() < end; await sleep(100)) {
    const found = await holds();
    if (found) return found;
  }
  throw new Error(`${what}: not within ${seconds} s`);
}
const json = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, "utf8") || "null") : null);

export const launchBrowser = () =>
  chromium.launch({ executablePath: "/usr/bin/chromium-headless-shell", args: process.getuid() === 0 ? ["--no-sandbox"] : [] });

export class Night {
  static async begin() {
    const night = new Night();
    await night.#start();
    return night;
  }

  #folder = mkdtempSync(join(tmpdir(), "settled-console-"));
  #children = [];

  #spawn(program, args, env = {}) {
    const log = openSync(join(this.#folder, `${program}.log`), "a");
    const child = spawn(join(bin, program), args, {
      stdio: ["ignore", log, log],
      env: {
        PATH: "/usr/sbin:/usr/bin:/bin",
        TZ: "UTC",
        ASAN_OPTIONS: "quarantine_size_mb=8",
        LSAN_OPTIONS: process.env.LSAN_OPTIONS ?? "",
        ...env,
      },
    });
    this.#children.push(child);
    return child;
  }

  async #start() {
    const bank = join(this.#folder, "dakar"),
      data = join(this.#folder, "data"),
      config = join(this.#folder, "settled.toml");
    this.#spawn("settled-sandbox", ["--port", "0", "--data-dir", bank, "--name", "DAKAR", "--key-id", "settled"], {
      SETTLED_SANDBOX_KEY: secret,
    });
    const { url } = await until("the bank in Dakar", () => json(join(bank, "sandbox.json")));
    this.dakar = url;
    writeFileSync(
      config,
      `
[breaker]
failure_threshold = 3
timeout_ms = 3000
[[connector]]
name = "DAKAR"
url = "${this.dakar}"
key_id = "settled"
secret = "env:DAKAR_KEY"
banks = ["DAKRSNDA"]
send_timeout_ms = 500
inquiry_timeout_ms = 500
not_found_final_after_ms = 2000
`,
    );
    copyPreparedData(data);
    this.settled = this.#spawn("settled", ["--config", config, "--data-dir", data, "--http-port", "0", "--grpc-port", "0"], {
      DAKAR_KEY: secret,
    });
    this.endpoint = await until(
      "settled starts",
      () => {
        if (this.settled.exitCode !== null) throw new Error(readFileSync(join(this.#folder, "settled.log"), "utf8"));
        return json(join(data, "endpoint.json"));
      },
      120,
    );
    this.url = this.endpoint.http;
    this.keys = { first: this.endpoint.api_key, second: readFileSync(join(data, "approver_key"), "utf8").trim() };
    await this.ask("PUT", "/api/v1/banks/DAKRSNDA", { status: "active", name: "Banque de Dakar" });
    for (const [kind, bic, name] of [
      ["vostro", "ABIDCIAB", "Banque Lagune, Abidjan"],
      ["vostro", "COTOBJBJ", "Banque du Littoral, Cotonou"],
      ["vostro", "LOMETGTG", "Caisse du Golfe, Lomé"],
      ["nostro", "DAKRSNDA", "our francs in Dakar"],
    ]) {
      const account = await this.ask("POST", "/api/v1/accounts", { kind, bank: bic, currency: "XOF", name });
      await this.ask("POST", `/api/v1/accounts/${account.id}/fund`, {
        amount: kind === "nostro" ? "900000000" : "250000000",
        currency: "XOF",
      });
    }
  }

  async ask(method, path, body, headers = {}) {
    const answer = await fetch(this.url + path, {
      method,
      headers: {
        "X-API-Key": this.keys.first,
        "Content-Type": "application/json",
        "Idempotency-Key": `${Date.now()}-${Math.random()}`,
        ...headers,
      },
      body: body && JSON.stringify(body),
    });
    const text = await answer.text();
    if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${text}`);
    return text && JSON.parse(text);
  }

  #orders = 0;
  pay(amount, { to = "DAKRSNDA", from = "ABIDCIAB", wait = 0 } = {}) {
    const order = { obligation_id: `N-${++this.#orders}`, from_bank: from, to_bank: to, amount: String(amount), currency: "XOF" };
    return this.ask("POST", "/api/v1/settlements", order, wait ? { Prefer: `wait=${wait}` } : {});
  }

  /** Only while Dakar takes no payments: else it is too late. */
  async payAndCancel(amount, from) {
    const { id } = await this.pay(amount, { from });
    await until("the payment waits", async () => (await this.ask("GET", `/api/v1/settlements/${id}`)).status === "FUNDS_LOCKED");
    await this.ask("POST", `/api/v1/settlements/${id}/cancel`, { reason: "The payer takes another way" });
  }

  /** Our accounts at operators of wallets, a shop, and payments of its customers. The last one is over two operators. */
  async shop() {
    const fund = (account, amount) => this.ask("POST", `/api/v1/accounts/${account.id}/fund`, { amount, currency: "GHS" });
    for (const bank of ["MTN-GH", "TELECEL-GH", "AT-GH"])
      await fund(await this.ask("POST", "/api/v1/accounts", { kind: "nostro", bank, currency: "GHS" }), "20000");
    const { id: account } = await this.ask("POST", "/api/v1/accounts", { kind: "wallet", msisdn: "+233551112223", currency: "GHS" });
    await fund({ id: account }, "1000");
    const pay = (order) => this.ask("POST", "/api/v1/payments/initiate", { currency: "GHS", ...order }, { Prefer: "wait=10" });
    // The sandbox's second customer has no money.
    for (const [index, payer_msisdn] of ["+233241234567", "+233241299100", "+233201234567"].entries())
      await pay({ type: "collect", amount: String(50 + index * 25), payer_msisdn, account, reference: `invoice ${index + 1}` });
    await pay({ type: "disburse", amount: "40", payee_msisdn: "+233271234567", account });
    return pay({ type: "transfer", amount: "30", payer_msisdn: "+233241234567", payee_msisdn: "+233201234567" });
  }

  /** A rule against fraud, and a payment that it holds. */
  async suspect() {
    const rule = "/api/v1/records/risk_rule/large";
    const { proposal } = await this.ask("PUT", rule, {
      value: { check: "amount", currency: "GHS", above: "500", action: "hold", text: "Few people send so much" },
    });
    await this.ask("POST", `${rule}/approve`, { digest: proposal.digest }, { "X-API-Key": this.keys.second });
    return this.ask("POST", "/api/v1/payments/initiate", {
      type: "transfer",
      amount: "900",
      currency: "GHS",
      payer_msisdn: "+233241234567",
      payee_msisdn: "+233201234567",
    });
  }

  /** A file of salaries with one good row and one wrong row. Two of its columns can be the amount. */
  async salaries() {
    await this.ask("POST", "/api/v1/accounts", { kind: "wallet", msisdn: "+221771234567", currency: "XOF" });
    return {
      name: "salaires.csv",
      mimeType: "text/csv",
      buffer: Buffer.from("Nom;Téléphone;Salaire;Net à payer\nAwa Sy;+221 77 123 45 67;1 800;1 500\nMoussa Ba;77 12;1 000;900\n"),
    };
  }

  /** A settlement at the hub that waits for wave-sn. mtn-ci has sent two amounts, which opens a break. */
  async hub() {
    const transfers = [{ from: "mtn-ci", to: "wave-sn", amount: "50000", currency: "XOF" }];
    const made = await fetch(`${this.endpoint.sandbox}/hub/sandbox/settlements`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ transfers }),
    });
    const { id } = await made.json();
    const notify = (amount) =>
      this.ask("POST", `/external-settlement/${id}`, { participantId: "mtn-ci", amount, currency: "XOF", reference: "RTGS-1" });
    await notify(50_000);
    await assert.rejects(notify(40_000), /409/);
    return id;
  }

  fault = (script) => fetch(`${this.dakar}/sandbox/faults`, { method: "POST", body: JSON.stringify(script) });
  /** Dakar takes requests, and does not answer any more. */
  async silence() {
    await this.fault({ kind: "hang", op: "ANY", rate: 1, ms: 60_000 });
  }
  async answer() {
    await fetch(`${this.dakar}/sandbox/faults`, { method: "DELETE" });
  }
  bank = async (name) => (await this.ask("GET", "/api/v1/connectors")).data.find((bank) => bank.name === name);

  async browser() {
    this.#browser ??= await launchBrowser();
    return this.#browser;
  }
  #browser;

  async end() {
    await this.#browser?.close();
    for (const child of this.#children.reverse()) {
      const ended = new Promise((resolve) => child.once("exit", resolve));
      child.kill("SIGCONT");
      child.kill("SIGTERM");
      await Promise.race([ended, sleep(20_000).then(() => child.kill("SIGKILL"))]);
    }
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
