// Passkeys: what the console asks of the browser's WebAuthn, and what it sends to the server.
import { Refusal, type Shown, tryOut } from "./api";
import { t } from "./text";

/** Browsers offer passkeys only on a secure page whose address is a name. */
export const passkeysWorkHere = (): boolean =>
  isSecureContext && "PublicKeyCredential" in window && !/^[\d.]+$|^\[/.test(location.hostname);

const utf8 = (text: string) => new TextEncoder().encode(text);
const base64url = (bytes: ArrayBuffer): string =>
  btoa(String.fromCharCode(...new Uint8Array(bytes)))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
const bytesOf = (text: string) => Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));

/** The browser's own errors are in English, and do not say what to do. */
async function fromDevice(ask: () => Promise<Credential | null>): Promise<PublicKeyCredential> {
  const credential = passkeysWorkHere() ? await ask().catch(() => null) : null;
  if (credential) return credential as PublicKeyCredential;
  throw new Refusal(403, "no_passkey", t(passkeysWorkHere() ? "passkey_no_answer" : "passkeys_not_here"));
}

/** Returns the code for the approver, or null if the passkey can be used at once. */
export async function registerPasskey(token: string, { id, client, name }: Shown<"Invitee">): Promise<string | null> {
  const [es256, edDsa, rs256] = [-7, -8, -257];
  const credential = await fromDevice(() =>
    navigator.credentials.create({
      publicKey: {
        challenge: utf8(token),
        rp: { name: location.hostname },
        user: { id: utf8(id), name: client, displayName: name },
        pubKeyCredParams: [es256, edDsa, rs256].map((alg) => ({ type: "public-key", alg })),
        authenticatorSelection: { residentKey: "required", userVerification: "required" },
      },
    }),
  );
  const made = credential.response as AuthenticatorAttestationResponse;
  const { code } = await tryOut<Shown<"PasskeyRegistered">>("/api/v1/session/registration", {
    token,
    credential: credential.id,
    public_key: base64url(made.getPublicKey() ?? new ArrayBuffer(1)),
    answer: [made.getAuthenticatorData(), made.clientDataJSON].map(base64url).join("."),
  });
  return code;
}

/** Has a passkey sign a new challenge and this digest. Without `credential`, the person chooses the passkey. */
export async function signWithPasskey(digest = "", credential?: string): Promise<{ id: string; assertion: string }> {
  const { challenge } = await tryOut<Shown<"PasskeyChallenge">>("/api/v1/session/challenge", {});
  const { response } = await fromDevice(() =>
    navigator.credentials.get({
      publicKey: {
        challenge: utf8(`${challenge}:${digest}`),
        userVerification: "required",
        allowCredentials: credential ? [{ type: "public-key", id: bytesOf(credential) }] : [],
      },
    }),
  );
  const { userHandle, authenticatorData, clientDataJSON, signature } = response as AuthenticatorAssertionResponse;
  return {
    id: new TextDecoder().decode(userHandle ?? undefined),
    assertion: [authenticatorData, clientDataJSON, signature].map(base64url).join("."),
  };
}

export async function signInWithPasskey(): Promise<void> {
  await tryOut("/api/v1/session/passkey", await signWithPasskey());
}
