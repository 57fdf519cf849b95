// Signing in: with a passkey, with a key, or through the institution's identity provider.
import { signal } from "@preact/signals";
import { useEffect, useRef, useState } from "preact/hooks";
import { call, get, post, type Refusal, type Session, type Shown, session, signedIn, signedOut, whoAmI } from "./api";
import { Field } from "./kit/parts";
import { passkeysWorkHere, signInWithPasskey } from "./passkey";
import { go } from "./route";
import { lookAgain } from "./store";
import { t } from "./text";

const trouble = signal("");
const placeBefore = "before-sign-in";

async function tried(step: () => Promise<void>): Promise<void> {
  try {
    await step();
    trouble.value = "";
  } catch (error) {
    const { message, allowed } = error as Refusal;
    trouble.value = message ? message + (allowed ? ` → ${allowed}` : "") : t("no_answer");
  }
}

async function toProvider(): Promise<void> {
  const { url } = await post<Shown<"SignInBegun">>("/api/v1/session/provider");
  sessionStorage.setItem(placeBefore, location.pathname + location.search);
  // A form may be open in this tab.
  if (session.value && open(url)) addEventListener("focus", () => signedOut.value && void whoAmI());
  else location.assign(url);
}

const afterSignOut = "/console?signed-out";
const otherTabs = new BroadcastChannel("signed out");
/** A new page has nothing of the old one in its memory. */
const leave = () => {
  sessionStorage.clear();
  session.value = null;
  location.replace(afterSignOut);
};
otherTabs.onmessage = leave;
// Nor does the way back show a page that the browser has kept.
addEventListener("pageshow", (event) => event.persisted && location.reload());

export async function signOut(): Promise<void> {
  try {
    await call("DELETE", "/api/v1/session");
  } catch {
    return alert(t("not_signed_out"));
  }
  for (const name of Object.keys(localStorage)) if (!/^(lang$|keys$|views )/.test(name)) localStorage.removeItem(name);
  otherTabs.postMessage("");
  leave();
}

/** Finds out who is here. A browser that comes back from the provider ends its sign-in first. */
export async function arrive(): Promise<void> {
  const sent = new URLSearchParams(location.search);
  // In development, the question alone would sign in again.
  if (sent.has("signed-out")) {
    signedOut.value = true;
    return go("/console", true);
  }
  const state = sent.get("state");
  const code = sent.get("code");
  if (location.pathname !== "/console" || !state || !(code || sent.has("error"))) return whoAmI();
  go(sessionStorage.getItem(placeBefore) ?? "/console", true);
  sessionStorage.removeItem(placeBefore);
  if (code) await tried(() => post("/api/v1/session/code", { code, state }));
  else trouble.value = t("provider_refused");
  if (trouble.value) signedOut.value = true;
  else await whoAmI();
}

export function SignIn() {
  const [key, setKey] = useState("");
  const [issuer, setIssuer] = useState<string | null>(null);
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    dialog.current?.showModal();
    get<Shown<"IdentityProvider">>("/api/v1/session/provider").then(
      (found) => setIssuer(found.issuer),
      () => setIssuer(null),
    );
  }, []);
  const enter = (event: Event) => {
    event.preventDefault();
    void tried(async () => {
      signedIn(await post<Session>("/api/v1/session", { key: key.trim() }));
      lookAgain();
    });
  };
  const enterWithPasskey = async () => {
    await signInWithPasskey();
    await whoAmI();
    lookAgain();
  };
  return (
    <dialog
      ref={dialog}
      class="sign-in"
      aria-labelledby="sign-in"
      onClose={() => dialog.current?.showModal()}
      onCancel={(event) => event.preventDefault()}
    >
      <form onSubmit={enter}>
        <h2 id="sign-in">{t("sign_in")}</h2>
        {passkeysWorkHere() ? (
          <p>
            <button type="button" class={issuer ? undefined : "primary"} onClick={() => void tried(enterWithPasskey)}>
              {t("passkey_use")}
            </button>
          </p>
        ) : (
          <p class="hint">{t("passkeys_not_here")}</p>
        )}
        {issuer && (
          <p>
            <button type="button" class="primary" onClick={() => void tried(toProvider)}>
              {t("continue_with", { provider: new URL(issuer).hostname })}
            </button>
          </p>
        )}
        <p class="hint">{t("sign_in_hint")}</p>
        <Field
          label={t("your_key")}
          type="password"
          autocomplete="current-password"
          value={key}
          change={setKey}
          focus={!passkeysWorkHere()}
        />
        <p class="trouble" role="alert">
          {trouble.value}
        </p>
        <footer>
          <button type="submit" class={issuer || passkeysWorkHere() ? undefined : "primary"}>
            {t("sign_in")}
          </button>
        </footer>
      </form>
    </dialog>
  );
}
