// The end of each request for a second person: the text that is signed, and the ways to approve or to reject it.
import { useState } from "preact/hooks";
import { post, session } from "../api";
import { grouped, listed, ungrouped, withoutCurrency } from "../format";
import { Dialog, Field, Section } from "../parts";
import { may } from "../store";
import { t } from "../text";

const codeOf = (digest: string): string => `${digest.slice(0, 4)} ${digest.slice(4, 8)}`;

export function SignedText({ shown, digest }: { shown: string; digest: string }) {
  return (
    <Section title={t("exactly_this")} aside={<span class="seal" title={digest}>{t("seal")} <b>{codeOf(digest)}</b></span>}>
      <pre tabIndex={0}>{shown}</pre>
    </Section>
  );
}

interface Props<T> {
  title: string;
  /** Without "/approve" and "/reject". */
  path: string;
  digest: string;
  requester: string;
  /** The second person types it. Without a sum, that person types the code. */
  sum?: { amount: string; currency: string };
  mayReject: boolean;
  /** With the server's answer, if the request was approved. */
  done: (approved?: T) => void;
}
export function Decide<T>({ title, path, digest, requester, sum, mayReject, done }: Props<T>) {
  const [typed, setTyped] = useState("");
  const [said, setSaid] = useState("");
  const [busy, setBusy] = useState(false);
  const [rejecting, setRejecting] = useState(false);
  const [reason, setReason] = useState("");
  const own = requester === session.value?.client;
  const verb = t(own ? "withdraw_request" : "reject_request");
  const approve = async (event: Event) => {
    event.preventDefault();
    if (busy) return;
    const given = (sum ? ungrouped(withoutCurrency(typed)).replace(",", ".") : typed.toLowerCase()).replace(/\s/g, "");
    if (given !== (sum?.amount ?? digest.slice(0, 8))) return setSaid(t("amount_differs", { amount: sum ? grouped(sum.amount) : codeOf(digest) }));
    setBusy(true);
    try {
      done(await post<T>(`${path}/approve`, { digest }));
    } catch (error) {
      setSaid((error as Error).message || t("no_answer_to_change"));
    }
    setBusy(false);
  };
  return (
    <>
      <form class="approve" onSubmit={(event) => void approve(event)}>
        {own || !may("approve") ? (
          <p class="hint field">{own ? t("own_request") : t("may_not", { scope: "approve" })}</p>
        ) : (
          <>
            <Field label={sum ? t("type_amount", { sum: listed([sum]) }) : t("type_code", { code: codeOf(digest) })} value={typed} change={setTyped} />
            <button type="submit" class="primary" disabled={busy}>{t("approve_verb")}</button>
          </>
        )}
        {mayReject && <button type="button" onClick={() => setRejecting(true)}>{verb}…</button>}
        <p class="trouble" role="alert">{said}</p>
      </form>
      {rejecting && (
        <Dialog
          title={verb} verb={verb} close={() => setRejecting(false)} missing={reason.trim() ? undefined : t("reason_missing")}
          effects={[t("request_ends", { what: title, by: requester }), t("request_changes_nothing")]}
          act={async () => {
            await post(`${path}/reject`, { reason: reason.trim() });
            done();
          }}
        >
          <Field label={t("reason")} value={reason} change={setReason} focus hint={t("reason_hint")} />
        </Dialog>
      )}
    </>
  );
}
