// The small things of which the views are made.
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Account, Page, Connector, Refusal, Settlement, Sums } from "../api";
import { at, grouped, lasting } from "../format";
import { Link, place, to } from "../route";
import { type Asked, now, useAsked } from "../store";
import { known, lang, t } from "../text";

/** A state is a shape, a colour and a word. */
export type Tone = "good" | "act" | "doubt" | "wait" | "held" | "quiet";
const shapes: Record<Tone, string> = {
  good: "M6 1.5a4.5 4.5 0 1 0 0 9a4.5 4.5 0 1 0 0-9z",
  act: "M1.5 1.5h9v9h-9z",
  doubt: "M6 .5 11.5 6 6 11.5.5 6z",
  wait: "M6 1 11.5 10.5H.5z",
  held: "M2 1.5h3v9h-3zM7 1.5h3v9h-3z",
  quiet: "M2 5h8v2h-8z",
};
export function Mark({ tone }: { tone: Tone }) {
  return (
    <svg class={`mark ${tone}`} viewBox="0 0 12 12" aria-hidden="true">
      <path d={shapes[tone]} />
    </svg>
  );
}

export const toneOfBank: Record<Connector["state"], Tone> = {
  working: "good",
  silent: "act",
  not_paying: "act",
  locked_out: "act",
  recovering: "wait",
  held: "held",
};

/** The server gives each payment its stage. Where an answer has only a status, this says which stage it is. */
type Stage = Settlement["stage"];
const stages: Record<Stage, [Tone, ...statuses: string[]]> = {
  waiting: ["wait", "PENDING", "FUNDS_LOCKED"],
  in_review: ["wait", "VALIDATING"],
  in_progress: ["held", "EXECUTING", "CONFIRMING", "PROCESSING"],
  in_doubt: ["doubt"],
  paid: ["good", "COMPLETED", "CONFIRMED"],
  partly_paid: ["wait"],
  partly_returned: ["wait"],
  failed: ["act", "FAILED", "ROLLED_BACK"],
  expired: ["quiet", "EXPIRED"],
  cancelled: ["quiet", "CANCELLED"],
  returned: ["quiet"],
  refunded: ["quiet", "REFUNDED"],
};
export const stageOf = (status: string): Stage | undefined =>
  (Object.keys(stages) as Stage[]).find((one) => stages[one].includes(status, 1));
export const toneOf = (stage?: Stage): Tone => (stage ? stages[stage][0] : "quiet");
export const StageWord = ({ stage }: { stage?: Stage }) => (
  <span class="state">
    {stage && <Mark tone={toneOf(stage)} />}
    {stage && t(`stage_${stage}`)}
  </span>
);

export function Money({ amount, currency }: { amount: string; currency: string }) {
  return (
    <span class="money">
      {grouped(amount)} <small>{currency}</small>
    </span>
  );
}
/** Each currency on its own line. */
export function Total({ sums }: { sums: Pick<Sums, "amounts" | "more"> }) {
  if (!sums.amounts.length) return <span class="none">–</span>;
  return (
    <span class="total">
      {sums.amounts.map((sum) => (
        <Money key={sum.currency} {...sum} />
      ))}
    </span>
  );
}

interface Sides {
  from_bank: string;
  to_bank: string;
  debit_account?: string | null;
  credit_account?: string | null;
}
/** Returns the names of the payer and the payee. A side without a bank is a customer, and has the name of its wallet. */
export function useParties(payment: Sides | undefined): { from: string; to: string } {
  const useName = (bank: string | undefined, id: string | null | undefined): string => {
    const { data, refusal } = useAsked<Account>(!bank && id ? `/api/v1/accounts/${id}` : null, 0);
    if (bank) return bank;
    if (id && !data && !refusal) return "…";
    return (data?.kind === "wallet" && (data.name || data.msisdn)) || t("our_ledger");
  };
  return { from: useName(payment?.from_bank, payment?.debit_account), to: useName(payment?.to_bank, payment?.credit_account) };
}
/** A row that does not name its accounts names its `settlement`, which does. */
export function Parties({ of }: { of: Sides & { settlement?: string } }) {
  const lacksAccounts = !(of.from_bank && of.to_bank) && !of.debit_account && of.settlement;
  const whole = useAsked<Settlement>(lacksAccounts ? `/api/v1/settlements/${of.settlement}` : null, 0).data;
  const { from, to: payee } = useParties(whole ?? of);
  return (
    <span class="parties">
      {from} <span aria-label={t("pays")}>→</span> {payee}
    </span>
  );
}
/** The name of the bank that holds a vostro, by its BIC: whom to call. */
export function usePayerNames(): (bic: string) => string {
  const accounts = useAsked<Page<Account>>("/api/v1/accounts?kind=vostro&limit=200", 0).data?.data;
  return (bic) => accounts?.find((account) => account.bank === bic)?.name ?? "";
}
/** The work lists have the reason as it was recorded, in English. The payment itself has it in each language. */
export function WhyItWaits({ settlement, why }: { settlement: string; why: string }) {
  const { data, refusal } = useAsked<Settlement>(lang.value === "en" ? null : `/api/v1/settlements/${settlement}`, 0);
  return <>{lang.value === "en" || refusal ? why : data && (data.waiting?.detail || t(`stage_${data.stage}`))}</>;
}
export function PaymentLink({ id, children }: { id: string; children?: ComponentChildren }) {
  return (
    <Link class="id" href={to("activity", id)} tabIndex={-1}>
      {children ?? id}
    </Link>
  );
}
/** "12 min", with the exact time behind it. */
export function Since({ when }: { when: string | null }) {
  if (!when) return <span class="none">–</span>;
  return (
    <time dateTime={when} title={`${at(when, true)}\n${when}`}>
      {lasting(now.value - Date.parse(when))}
    </time>
  );
}
export function When({ when, seconds = false }: { when: string | null; seconds?: boolean }) {
  if (!when) return <span class="none">–</span>;
  return (
    <time dateTime={when} title={when}>
      {at(when, seconds)}
    </time>
  );
}

/** Sums that are costly for the server are asked for seldom. Then the view says how old they are. */
function Counted({ asked }: { asked: Asked<unknown> }) {
  if (!asked.at || now.value - asked.at < 15_000) return null;
  return (
    <>
      {" "}
      {t("counted_at", { at: at(asked.at, true) })}{" "}
      <button type="button" class="small again" onClick={asked.again}>
        {t("count_again")}
      </button>
    </>
  );
}

/**
 * A view begins with its title, and then with its answer, which are the children. Without `title`, a list has the name of its
 * view, and the page of one thing has the children as its title.
 */
export function Answer({
  title = place.value.id ? "" : known(`view_${place.value.view}`, ""),
  children,
  note,
  tone,
  counted,
}: {
  title?: string;
  children: ComponentChildren;
  note?: ComponentChildren;
  tone?: Tone;
  counted?: Asked<unknown>;
}) {
  return (
    <header class="answer">
      <h1 tabIndex={-1}>{title || children}</h1>
      {title && children !== title && <p class={`verdict ${tone ?? ""}`}>{children}</p>}
      {(note || counted) && (
        <p class={title ? undefined : tone}>
          {note}
          {counted && <Counted asked={counted} />}
        </p>
      )}
    </header>
  );
}

export function Section({ title, children, aside }: { title: string; children: ComponentChildren; aside?: ComponentChildren }) {
  return (
    <section>
      <div class="title">
        <h2>{title}</h2>
        {aside}
      </div>
      {children}
    </section>
  );
}

/** What a request could not get, in words. */
export function Trouble({ refusal }: { refusal?: Refusal }) {
  if (!refusal || refusal.status === 401) return null;
  if (refusal.notOffered) return <p class="trouble">{t("not_offered")}</p>;
  if (refusal.status === 0) return <p class="trouble">{t("no_answer")}</p>;
  const { message, allowed } = refusal;
  return (
    <p class="trouble">
      {message.replace(/^\?\w+\s?: /, "")} {allowed && !message.includes(allowed) && t("file_needed", { allowed })}
    </p>
  );
}
/** The children, once there is something to show. An older answer stays until the next one. */
export function Loaded<T>({ asked, children }: { asked: Asked<T>; children: (data: T) => ComponentChildren }) {
  return (
    <>
      <Trouble refusal={asked.refusal} />
      {asked.data !== undefined && children(asked.data)}
    </>
  );
}

export function Facts({ rows }: { rows: ([string, ComponentChildren] | false | null | undefined | "")[] }) {
  return (
    <dl class="facts">
      {rows.map(
        (row) =>
          row && (
            <div key={row[0]}>
              <dt>{row[0]}</dt>
              <dd>{row[1]}</dd>
            </div>
          ),
      )}
    </dl>
  );
}

/** For references that people send to a bank. */
export function Copied({ text }: { text: string }) {
  const [done, setDone] = useState(false);
  return (
    <span class="copied">
      <code>{text}</code>
      <button
        type="button"
        class="small"
        aria-label={`${t("copy")} ${text}`}
        onClick={() => void navigator.clipboard.writeText(text).then(() => setDone(true))}
      >
        {done ? t("was_copied") : t("copy")}
      </button>
    </span>
  );
}

export const intoView = (element: HTMLElement | null) => element?.scrollIntoView({ block: "center" });

interface DialogProps {
  title: string;
  /** What will happen, one fact each. */
  effects?: ComponentChildren[];
  children?: ComponentChildren;
  /** A verb with its number: "Hold DAKAR". */
  verb: string;
  danger?: boolean;
  /** Why it cannot be done yet. */
  missing?: string;
  /** At the side of the page. */
  panel?: boolean;
  /** The dialog closes afterwards, unless this returns "stay". */
  act: () => Promise<unknown>;
  close: () => void;
}
/** Says what will be done before it is done. A refusal stays in it, and so does what was typed. */
export function Dialog({ title, effects = [], children, verb, danger, missing, panel, act, close }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [refusal, setRefusal] = useState<string>();
  const [busy, setBusy] = useState(false);
  // A second press may come before the page is drawn again.
  const acting = useRef(false);
  const [before] = useState(document.activeElement as HTMLElement | null);
  // Before the next key arrives: without an open dialog, a letter changes the view.
  useLayoutEffect(() => dialog.current!.showModal(), []);
  useEffect(() => () => before?.focus(), []);
  const submit = async (event: Event) => {
    event.preventDefault();
    if (acting.current) return;
    if (missing) return setRefusal(missing);
    acting.current = true;
    setBusy(true);
    setRefusal(undefined);
    try {
      if ((await act()) !== "stay") close();
    } catch (error) {
      const { status, message } = error as Refusal;
      setRefusal(status === 0 ? t("no_answer_to_change") : status === 401 ? t("signed_out_in_form") : message);
    }
    acting.current = false;
    setBusy(false);
  };
  return (
    <dialog
      ref={dialog}
      class={panel ? "panel" : undefined}
      onCancel={(event) => acting.current && event.preventDefault()}
      onClose={close}
      aria-labelledby="dialog-title"
    >
      <form onSubmit={(event) => void submit(event)}>
        <h2 id="dialog-title">{title}</h2>
        {effects.length > 0 && (
          <ul class="effects">
            {effects.map((effect, index) => (
              <li key={index}>{effect}</li>
            ))}
          </ul>
        )}
        {children}
        {refusal && (
          <p class="trouble" role="alert" ref={intoView}>
            {refusal}
          </p>
        )}
        <footer>
          <button type="button" disabled={busy} onClick={() => dialog.current!.close()}>
            {t(verb.startsWith(t("leave_it")) ? "go_back" : "leave_it")}
          </button>
          <button type="submit" class={danger ? "danger" : "primary"} aria-disabled={busy}>
            {verb}
          </button>
        </footer>
      </form>
    </dialog>
  );
}

interface FieldProps {
  label: string;
  value: string;
  change: (value: string) => void;
  hint?: ComponentChildren;
  type?: "text" | "password";
  focus?: boolean;
  lines?: number;
  autocomplete?: string;
}
export function Field({ label, value, change, hint, type = "text", focus, lines, autocomplete = "off" }: FieldProps) {
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  useEffect(() => {
    if (focus) field.current?.focus();
  }, []);
  const shared = {
    ref: field,
    value,
    autocomplete,
    onInput: (event: Event) => change((event.target as HTMLInputElement).value),
  };
  return (
    <label class="field">
      <span>{label}</span>
      {lines ? (
        <textarea rows={lines} {...shared} />
      ) : type === "password" ? (
        <input type="password" {...shared} />
      ) : (
        <input type="text" {...shared} />
      )}
      {hint && <small>{hint}</small>}
    </label>
  );
}
