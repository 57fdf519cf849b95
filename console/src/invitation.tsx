// The page behind the link of an invitation. The person has no session yet.
import { useEffect, useState } from "preact/hooks";
import { type Refusal, type Shown, tryOut } from "./api";
import { passkeysWorkHere, registerPasskey, signInWithPasskey } from "./passkey";
import { lang, speak, t } from "./text";

const token = location.hash.slice(1);
/** The server tells the code only once, so it outlives a reload here. An empty one says that none is needed. */
const codePlace = `invitation ${token.slice(0, 8)}`;
// A second link in the same tab differs only behind the #, which loads no page.
addEventListener("hashchange", () => location.pathname === "/console/invitation" && location.reload());

export function Invitation() {
  const [invitee, setInvitee] = useState<Shown<"Invitee">>();
  const [code, setCode] = useState(localStorage.getItem(codePlace));
  const [trouble, setTrouble] = useState("");
  const attempt = async (step: () => Promise<void>) => {
    setTrouble("");
    try {
      await step();
    } catch (error) {
      setTrouble((error as Refusal).message || t("no_answer"));
    }
  };
  useEffect(() => {
    document.title = `${t("invitation_title")} · settled`;
    if (code === null) void attempt(async () => setInvitee(await tryOut("/api/v1/session/invitation", { token: token || "-" })));
  }, [lang.value]);
  const register = async () => {
    const spoken = (await registerPasskey(token, invitee!)) ?? "";
    localStorage.setItem(codePlace, spoken);
    setCode(spoken);
  };
  const enter = async () => {
    await signInWithPasskey();
    localStorage.removeItem(codePlace);
    location.replace("/console");
  };
  return (
    <main class="invitation card">
      <h1>{invitee ? t("invitation_welcome", { name: invitee.name }) : t("invitation_title")}</h1>
      {code === null && invitee && <p>{t(passkeysWorkHere() ? "invitation_about" : "passkeys_not_here")}</p>}
      {code === null && invitee && passkeysWorkHere() && (
        <button type="button" class="primary" onClick={() => void attempt(register)}>
          {t("invitation_register")}
        </button>
      )}
      <div role="status">
        {code && <p class="spoken-code">{code}</p>}
        {code !== null && <p>{t(code ? "invitation_read_code" : "invitation_ready")}</p>}
      </div>
      {code !== null && (
        <button type="button" class="primary" onClick={() => void attempt(enter)}>
          {t("sign_in")}
        </button>
      )}
      <p class="trouble" role="alert">
        {trouble}
      </p>
      <button type="button" class="link" lang={lang.value === "fr" ? "en" : "fr"} onClick={() => speak(lang.value === "fr" ? "en" : "fr")}>
        {lang.value === "fr" ? "English" : "Français"}
      </button>
    </main>
  );
}
