// An empty staging installation with two admins and one copy of its ledger, a sandbox that plays its bank and its operator, and the steps of its set-up.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { chromium } from "playwright-core";
import { freePort, newSecret } from "./door.mjs";
import { until } from "./night.mjs";
import { barriers, openPage } from "./people.mjs";
import { pressApprove, shownLink } from "./with_passkeys.mjs";

export class FirstDay {
  folder = mkdtempSync(join(tmpdir(), "settled-first-day-"));
  /** The sandbox takes it for each of its secrets. */
  secret = newSecret();
  #children = [];
  #browser;

  #options(env) {
    const { ASAN_OPTIONS, LSAN_OPTIONS } = process.env;
    return { cwd: this.folder, env: { PATH: "/usr/sbin:/usr/bin:/bin", LANG: "C.UTF-8", ASAN_OPTIONS, LSAN_OPTIONS, ...env } };
  }

  /** Returns the content of the file that the program writes when it is up. */
  async #serve(program, words, env, file) {
    const log = join(this.folder, `${program}.log`);
    const output = openSync(log, "a");
    const child = spawn(join(process.env.SETTLED_BIN, program), words, { ...this.#options(env), stdio: ["ignore", output, output] });
    this.#children.unshift(child);
    await until(`${program} starts`, () => existsSync(join(this.folder, file)) || child.exitCode !== null, 120);
    assert.equal(child.exitCode, null, readFileSync(log, "utf8"));
    return JSON.parse(readFileSync(join(this.folder, file), "utf8"));
  }

  /** Afterwards `awa` and `kofi` are the pages of the two admins, who are signed in. */
  async begin() {
    const port = String(await freePort());
    const config = ["--config", "etc/settled.toml"];
    const people = ["--person", "awa=Awa Diop", "--person", "kofi=Kofi Mensah"];
    const place = ["--name", "localhost", "--host", "127.0.0.1", "--http-port", port];
    const init = ["init", ...config, ...people, ...place, "--daily-max", "XOF=1000000", "--environment", "staging"];
    execFileSync(join(process.env.SETTLED_BIN, "settled"), init, { ...this.#options(), stdio: "pipe" });
    const bank = ["--tls", "--port", "0", "--data-dir", "bank", "--key-id", "settled"];
    this.sandbox = (await this.#serve("settled-sandbox", bank, { SETTLED_SANDBOX_KEY: this.secret }, "bank/sandbox.json")).url;
    await this.#serve("settled", config, { SETTLED_SETTLEMENT_WINDOWS: "always_open", GRPC_PORT: "0" }, "etc/data/endpoint.json");
    this.url = `https://localhost:${port}`;
    // The certificate of `init` is self-signed.
    const args = ["--ignore-certificate-errors", ...(process.getuid() === 0 ? ["--no-sandbox"] : [])];
    this.#browser = await chromium.launch({ executablePath: "/usr/bin/chromium-headless-shell", args });
    this.awa = await this.openPage(this.keyOf("awa"));
    this.kofi = await this.openPage(this.keyOf("kofi"));
  }

  keyOf = (person) => readFileSync(join(this.folder, `${person}.key`), "utf8").trim();

  openPage(key, locale) {
    return openPage({ newContext: (options) => this.#browser.newContext({ ...options, ignoreHTTPSErrors: true }) }, this.url, key, locale);
  }

  /** Calls the API with the session of this page. It must succeed. */
  async ask(page, method, path, data) {
    const headers = { Origin: this.url, "Idempotency-Key": newSecret() };
    const answer = await page.request.fetch(`${this.url}/api/v1/${path}`, { method, data, headers });
    assert.ok(answer.ok(), `${path}: ${await answer.text()}`);
    return answer.json();
  }

  /** Returns what `settlectl doctor` prints. It must find no failure. */
  doctor() {
    const words = ["--config", "etc/settled.toml", "--api-key", "@awa.key", "doctor"];
    return execFileSync(join(process.env.SETTLED_BIN, "settlectl"), words, { ...this.#options(), encoding: "utf8" });
  }

  async end() {
    await this.#browser?.close();
    for (const child of this.#children) if (child.kill("SIGTERM")) await once(child, "exit");
    rmSync(this.folder, { recursive: true, force: true });
  }
}

export const stepOf = (page, title) => page.locator(".setup li", { has: page.getByRole("heading", { name: title }) });
export const isDone = (page, title) => stepOf(page, title).getByText("Done", { exact: true }).waitFor();
export const submit = (page, verb) => page.locator("dialog[open]").getByRole("button", { name: verb, exact: true }).click();

/** Opens the checklist, and presses the button of a step. */
export async function beginStep(day, page, title) {
  await page.goto(`${day.url}/console/setup`);
  await stepOf(page, title).locator(".step-buttons > :first-child:not(.link)").click();
}

/** Answers the questions of the open form. Each key is a part of a question. */
export async function answer(page, answers) {
  for (const [question, value] of Object.entries(answers)) {
    const field = page.locator("dialog[open]").getByLabel(question);
    if (typeof value === "boolean") await field.setChecked(value);
    else if (await field.evaluate(({ tagName }) => tagName === "SELECT")) await field.selectOption({ label: value });
    else await field.fill(value);
  }
}

/** Does what the commands of the open form do on the server. */
export async function placeSecrets(page, secret) {
  const commands = await page.locator(".secret-places code").allTextContents();
  assert.notEqual(commands.length, 0);
  for (const command of commands) {
    const file = command.split(" ").at(-1);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${secret}\n`, { mode: 0o600 });
  }
}

/** Kofi follows the step to its request, and approves it with his passkey. Returns the sentences that he has read. */
export async function approveStep(day, title) {
  const { kofi } = day;
  await kofi.goto(`${day.url}/console/setup`);
  await stepOf(kofi, title).getByRole("link", { name: "Read the request" }).click();
  const words = await kofi.locator(".in-words").innerText();
  assert.deepEqual(await barriers(kofi), []);
  const decided = await pressApprove(kofi);
  assert.ok(decided.ok(), await decided.text());
  return words;
}

const atTheSandbox = (day) => ({
  "live system": "Live: it gets real payments",
  "“not found” final": "120",
  "needs a certificate": true,
  "private certificate authority": join(day.folder, "bank/certificate.pem"),
});

export async function describeBank(day) {
  await beginStep(day, day.awa, "Connect a bank");
  await answer(day.awa, {
    "want to connect": "A bank with a payment API",
    "its name": "Banque de Dakar",
    "its BIC": "DAKRSNDA",
    "address of its API": day.sandbox,
    "know our key": "settled",
    "can it pay": "Accounts at any bank",
    ...atTheSandbox(day),
    "which currency": "XOF",
    "number of our account": "SBX-DAKRSNDA-XOF",
    "How much": "500 000",
    "Which statement": "2027-001",
    "safeguarding account": true,
  });
}

export async function describeOperator(day) {
  await beginStep(day, day.awa, "Connect a mobile money operator");
  await answer(day.awa, {
    "want to connect": "MTN MoMo",
    "its name": "MTN Côte d'Ivoire",
    "which country": "Côte d’Ivoire",
    "address of its API": `${day.sandbox}/mtn`,
    "user for collections": "settled",
    ...atTheSandbox(day),
  });
}

/** The form ignores a press that comes as soon after its test as the second half of a double click. */
export async function askForApproval(page) {
  await page.locator("dialog[open]").getByRole("button", { name: "Ask for approval" }).click({ delay: 600 });
  await page.locator("dialog[open]").waitFor({ state: "detached" });
}

/** Places the secrets, tests the connection of the open form, and asks for approval. */
export async function requestConnection(day) {
  const { awa } = day;
  await placeSecrets(awa, day.secret);
  await submit(awa, "Test the connection");
  assert.match(await awa.locator("dialog[open] :is(.test-result, [role=alert])").innerText(), /The connection works/);
  assert.deepEqual(await barriers(awa), []);
  await askForApproval(awa);
}

export async function loadSanctionsList(day) {
  const { awa } = day;
  await beginStep(day, awa, "Load a sanctions list");
  await answer(awa, { "Name of the list": "own" });
  await awa.locator("dialog[open] input[type=file]").setInputFiles(join(process.env.SETTLED_SOURCE, "examples/sanctions.csv"));
  await submit(awa, "Load a list");
  await isDone(awa, "Load a sanctions list");
}

/** Returns the link for its first admin. Its plan pays sales on the day on which they are made. */
export async function requestMerchant(day) {
  const { awa } = day;
  await beginStep(day, awa, "Add a merchant");
  await answer(awa, {
    "merchant's name": "Librairie du Plateau",
    "number of its wallet": "+225 05 05 00 71 01",
    Percent: "1,5",
    Beneficiary: "Librairie du Plateau",
    IBAN: "SN08 SN01 0015 2000 0485 0000 3035",
    BIC: "DAKRSNDA",
    Delay: "0",
    "person's name": "Fatou Sow",
  });
  assert.deepEqual(await barriers(awa), []);
  await askForApproval(awa);
  return shownLink(awa);
}

export async function collect(day, amount) {
  const { awa } = day;
  await beginStep(day, awa, "Collect a first payment");
  await answer(awa, { Payer: "+2250505007199", Amount: amount });
  await submit(awa, "Ask for a payment");
  await awa.waitForURL("**/activity/*");
  await awa.locator("main").getByText("Paid", { exact: true }).first().waitFor();
}

/** REQUIRES: the merchant's plan pays sales on the day on which they are made. */
export async function settle(day) {
  await beginStep(day, day.awa, "Pay the merchant");
  await submit(day.awa, "Settle now");
  await isDone(day.awa, "Pay the merchant");
}
