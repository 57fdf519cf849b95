// People are told by e-mail that work waits. The mail server is aiosmtpd, with STARTTLS.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Door, freePort } from "./door.mjs";
import { until } from "./night.mjs";

const door = new Door(await freePort());
const port = await freePort();
const [certificate, key] = ["mail.pem", "mail.key"].map((name) => join(door.folder, name));
const transfer = { sender_msisdn: "+221775550101", receiver_msisdn: "+221775550102", amount: "500", currency: "XOF" };
let server;
let printed = "";

const post = (path, body) => door.ask(door.first, "POST", path, body);
const complaint = async () => (await door.ask(door.first, "GET", "concerns")).data.find(({ subject }) => subject === "mail");
const messages = () =>
  [...printed.matchAll(/MESSAGE FOLLOWS -+\n(.*?Content-Transfer-Encoding.*?)\n\n(.*?)\n-+ END MESSAGE/gs)].map(([, head, body]) => ({
    head,
    text: Buffer.from(body, "base64").toString(),
  }));

async function startServer(...options) {
  await stopServer();
  server = spawn("/usr/bin/python3", ["-um", "aiosmtpd", "-nl", `127.0.0.1:${port}`, ...options], { stdio: ["ignore", "pipe", "inherit"] });
  server.stdout.on("data", (text) => (printed += text));
}
async function stopServer() {
  if (server?.kill()) await once(server, "exit");
}

before(async () => {
  const request = "req -x509 -newkey ed25519 -nodes -subj /CN=mail -addext subjectAltName=IP:127.0.0.1";
  execFileSync("openssl", [...request.split(" "), "-keyout", key, "-out", certificate], { stdio: "ignore" });
  await door.start({
    SETTLED_MAIL_URL: `smtp://127.0.0.1:${port}`,
    SETTLED_MAIL_FROM: "settled@example.com",
    SETTLED_MAIL_CA_FILE: certificate,
    SETTLED_MAIL_PUBLIC_URL: "https://settled.example.com",
    SETTLED_MAIL_PAUSE_S: "1",
  });
  const list = { method: "POST", headers: { "X-API-Key": door.first }, body: "name\nUthman Exemplaire\n" };
  await fetch(`${door.url}/api/v1/screening-lists/own`, list);
  await door.openAccount({ kind: "wallet", msisdn: transfer.sender_msisdn, currency: "XOF", name: "Kiosque" }, "900000");
  await door.enrol("awa", { role: "compliance", email: "awa@example.com" });
  await post("accounts", { kind: "wallet", msisdn: "+221775550103", currency: "XOF", name: "Uthman Exemplaire" });
  await post("accounts", { kind: "wallet", msisdn: transfer.receiver_msisdn, currency: "XOF", name: "Moussa Fall" });
});
after(() => Promise.all([stopServer(), door.end()]));

test("a mail server that is down raises an alert, and payments go on", async () => {
  await until("an alert names the mail server", complaint);
  assert.equal((await post("transfers", transfer)).status, "CONFIRMED");
});

test("a mail server without TLS gets no message", async () => {
  await startServer();
  await until("the alert names the cause", async () => /STARTTLS/.test((await complaint())?.cause));
  assert.equal(printed, "");
});

test("a message has counts and a link, and no customer's name or number", async () => {
  await startServer("--tlscert", certificate, "--tlskey", key);
  const { head, text } = await until("a message arrives", () => messages()[0]);
  assert.match(head, /To: <awa@example.com>/);
  assert.match(text, /matches.* \(1\).*https:\/\/settled.example.com\/console\/todo/is);
  assert.doesNotMatch(text, /Uthman|Exemplaire|555/);
  await until("the alert ends", async () => !(await complaint()));
});
