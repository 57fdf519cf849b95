// The end of each request for a second person: the text that is signed, and the ways to approve or to reject it.
import { useState } from "preact/hooks";
import { post, session } from "../api";
import { grouped, listed, ungrouped, withoutCurrency } from "../format";
import { Opens } from "../kit/page";
import { Dialog, Field, Section } from "../kit/parts";
import { may } from "../store";
import { t } from "../text";
import { tasks } from "./today/tasks";

export const codeOf = (digest: string): string => `${digest.slice(0, 4)} ${digest.slice(4, 8)}`;

/** What the server says the request is about, with the names behind its ids. */
export const InWords = ({ words }: { words?: string[] }) =>
  words?.length ? (
    <div class="in-words">
      {words.map((sentence, place) => (
        <p key={place}>{sentence}</p>
      ))}
    </div>
  ) : null;

/** `folded`: the page has said the same in words. */
export function SignedText({ shown, digest, folded }: { shown: string; digest: string; folded?: boolean }) {
  return (
    <Section
      title={t("exactly_this")}
      aside={
        <span class="seal" title={digest}>
          {t("seal")} <b>{codeOf(digest)}</b>
        </span>
      }
    >
      <details open={!folded}>
        <summary>{t("signed_text")}</summary>
        <pre tabIndex={0} lang="en">
          {shown}
        </pre>
      </details>
    </Section>
  );
}

interface Props<T> {
  /** Of the request, as the work queue has it. */
  id: string;
  title: string;
  /** Without "/approve" and "/reject". */
  path: string;
  digest: string;
  requester: string;
  /** The second person types it. Without a sum, that person types the code. */
  sum?: { amount: string; currency: string };
  /** The approver types the code that an invited person reads out, and the server checks it. */
  spokenCode?: boolean;
  /** With the server's answer, if the request was approved. */
  done: (approved?: T) => void;
}
export function Decide<T>({ id, title, path, digest, requester, sum, spokenCode, done }: Props<T>) {
  const [typed, setTyped] = useState("");
  const [said, setSaid] = useState("");
  const [busy, setBusy] = useState(false);

  const own = requester === session.value?.client;
  // The server knows who counts as one person with the requester.
  const isBarred = tasks.value.all.some((task) => task.id === id && task.requested_by === requester && !task.mine);
  const whyNot = own ? t("own_request") : !may("approve") ? t("may_not", { scope: "approve" }) : isBarred ? t("not_a_second_person") : "";
  const touches = !!session.value?.passkey;

  const approve = async (event: Event) => {
    event.preventDefault();
    if (busy) return;
    const given = (sum ? ungrouped(withoutCurrency(typed)).replace(",", ".") : typed.toLowerCase()).replace(/\s/g, "");
    if (!touches && !spokenCode && given !== (sum?.amount ?? digest.slice(0, 8)))
      return setSaid(t("amount_differs", { amount: sum ? grouped(sum.amount) : codeOf(digest) }));
    setBusy(true);
    try {
      done(await post<T>(`${path}/approve`, { digest, code: (spokenCode && given) || undefined }));
    } catch (error) {
      setSaid((error as Error).message || t("no_answer_to_change"));
    }
    setBusy(false);
  };
  const toType = sum ? t("type_amount", { sum: listed([sum]) }) : t("type_code", { code: codeOf(digest) });
  const label = spokenCode ? t("passkey_code") : toType;
  return (
    <>
      <form class="approve" onSubmit={(event) => void approve(event)}>
        {whyNot ? (
          <p class="hint field">{whyNot}</p>
        ) : (
          <>
            {(spokenCode || !touches) && <Field label={label} value={typed} change={setTyped} />}
            <button type="submit" class="primary" disabled={busy}>
              {t(touches ? "passkey_approve" : "approve_verb")}
            </button>
          </>
        )}

        <p class="trouble" role="alert">
          {said}
        </p>
      </form>
      <div class="actions">
        <Reject title={title} path={path} requester={requester} done={done} />
      </div>
    </>
  );
}

/** The one who has asked withdraws; another rejects. */
export function Reject({ title, path, requester, done }: { title: string; path: string; requester: string; done?: () => void }) {
  const [reason, setReason] = useState("");
  const own = requester === session.value?.client;
  // Who has ordered a payment cancels it on its own page.
  if ((!own || path.startsWith("/api/v1/approvals/")) && !may("approve")) return null;
  const verb = t(own ? "withdraw_request" : "reject_request");
  const route = own && path.startsWith("/api/v1/records/") ? "withdraw" : "reject";
  return (
    <Opens label={`${verb}…`}>
      {(close) => (
        <Dialog
          title={verb}
          verb={verb}
          close={close}
          missing={reason.trim() ? undefined : t("reason_missing")}
          effects={[t("request_ends", { what: title, by: requester }), t("request_changes_nothing")]}
          act={() => post(`${path}/${route}`, { reason: reason.trim() }).then(() => done?.())}
        >
          <Field label={t("reason")} value={reason} change={setReason} focus hint={t("reason_hint")} />
        </Dialog>
      )}
    </Opens>
  );
}
