// A passkey without a browser, so that a test can make it answer wrongly.
import { createHash, generateKeyPairSync, sign } from "node:crypto";

const sha256 = (bytes) => createHash("sha256").update(bytes).digest();
const joined = (...parts) => parts.map((part) => Buffer.from(part).toString("base64url")).join(".");
const keyOptions = { ec: { namedCurve: "P-256" }, rsa: { modulusLength: 2048 } };

export class Device {
  /** `type` is ec, ed25519 or rsa. */
  constructor(door, type = "ec", options = keyOptions[type]) {
    this.door = door;
    this.keys = generateKeyPairSync(type, options);
  }

  #answer(type, challenge, { origin = this.door.url.replace("http:", "https:"), site = "127.0.0.1", verified = true } = {}) {
    const client = JSON.stringify({ type, challenge: Buffer.from(challenge).toString("base64url"), origin });
    return [Buffer.concat([sha256(site), Buffer.from([verified ? 5 : 1, 0, 0, 0, 0])]), client];
  }

  /** Returns the server's answer. */
  register({ link }, faults) {
    const token = link.split("#")[1];
    this.id = token.slice(0, 8);
    return this.door.call("", "POST", "session/registration", {
      token,
      credential: joined(this.id),
      public_key: joined(this.keys.publicKey.export({ type: "spki", format: "der" })),
      answer: joined(...this.#answer("webauthn.create", token, faults)),
    });
  }

  async assertion(digest = "", faults = undefined) {
    const { challenge } = await this.door.ask("", "POST", "session/challenge", {});
    const [authenticator, client] = this.#answer("webauthn.get", `${faults?.challenge ?? challenge}:${digest}`, faults);
    const hash = this.keys.privateKey.asymmetricKeyType === "ed25519" ? null : "sha256";
    return joined(authenticator, client, sign(hash, Buffer.concat([authenticator, sha256(client)]), this.keys.privateKey));
  }

  /** Returns the server's answer, and keeps the session's text, which the server takes as it does a key. */
  async signIn(assertion) {
    const answer = await this.door.call("", "POST", "session/passkey", { id: this.id, assertion: assertion ?? (await this.assertion()) });
    this.session = answer.headers.get("Set-Cookie")?.match(/=(\w+);/)[1] ?? this.session;
    return answer;
  }

  async approve(request, more = {}) {
    const { digest } = await this.door.ask(this.session, "GET", `approval-requests/${request}`);
    const headers = { "Passkey-Assertion": await this.assertion(digest) };
    return this.door.call(this.session, "POST", `approval-requests/${request}/approve`, { digest, ...more }, headers);
  }
}
