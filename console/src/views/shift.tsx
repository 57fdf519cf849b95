// What happened since the shift began, and what is still open? What does the accountant get?
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import {
  type Account,
  type Action,
  type Break,
  type Incident,
  type Page,
  post,
  query,
  type Settlement,
  type TimelineEvent,
  type Shown,
} from "../api";
import { at, count, grouped, listed, longDay, money, sums } from "../format";
import { accountName } from "../kit/fields";
import { Grid } from "../kit/grid";
import { Named } from "../kit/page";
import { Answer, Dialog, Field, Loaded, Mark, Section, type Tone, Trouble } from "../kit/parts";
import { filter, Link, place, to } from "../route";
import { may, useAsked } from "../store";
import { known, lang, t } from "../text";
import { Outage } from "./banks";
import { recordId, recordTitle, useProposals } from "./proposal";
import { amounts } from "./signatures";

type Part = Shown<"CountAndAmount">;
const parts = ["completed", "failed", "expired", "cancelled", "in_doubt", "waiting"] as const;
type Report = Shown<"ShiftReport">;

/** Shifts change at 8 and at 20. */
function shiftBegan(): string {
  const start = new Date();
  const hour = start.getHours();
  start.setHours(hour >= 20 ? 20 : hour >= 8 ? 8 : -4, 0, 0, 0);
  return start.toISOString();
}
const local = (iso: string) => {
  const date = new Date(iso);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
};

export function Shift() {
  const set = place.value.filters;
  const [start] = useState(shiftBegan);
  const [noting, setNoting] = useState(false);
  const since = set.get("since") ?? start;
  const until = set.get("until") ?? "";
  const proposals = useProposals();
  const report = useAsked<Report>(`/api/v1/report${query({ since, until })}`, 30, ["action.", "incident.", "record."]);
  const unsigned = useAsked<Page<Action>>("/api/v1/actions?limit=200", 30, ["action."]).data?.data.length ?? 0;
  const outages = useAsked<Page<Incident>>("/api/v1/incidents?state=open", 60, ["incident."]);
  const owed = useAsked<Page<Part>>(
    `/api/v1/settlements/summary${query({ still_owed: true, finalized_from: since, finalized_to: until })}`,
    30,
  ).data?.data;
  const found = report.data;
  const sum = (...of: (typeof parts)[number][]) =>
    found?.payments.reduce((all, row) => all + of.reduce((own, part) => own + row[part].count, 0), 0) ?? 0;
  const numbers = [
    ["banks", outages.data?.data.length ?? 0],
    ["doubt", sum("in_doubt")],
    ["waiting", sum("waiting")],
    ["signatures", unsigned + (until ? 0 : proposals.open.length)],
    ["failed", owed?.reduce((all, row) => all + row.count, 0) ?? 0],
    ["breaks", found?.open_breaks.reduce((all, row) => all + row.count, 0) ?? 0],
  ] as const;
  const open = numbers
    .filter(([, number]) => number > 0)
    .map(([view, number], index) => (
      <span key={view}>
        {index > 0 && ", "}
        <Link href={to(view)}>{t(`shift_${view}`, { count: number })}</Link>
      </span>
    ));
  const change = (name: string) => (event: Event) => {
    const { value } = event.currentTarget as HTMLInputElement;
    filter(name, value && new Date(value).toISOString());
  };
  return (
    <>
      <Answer
        counted={report}
        note={
          found &&
          (open.length ? (
            <>
              {t("shift_open")} {open}.
            </>
          ) : (
            t("shift_nothing_open")
          ))
        }
      >
        {found
          ? t("shift_answer", { since: at(since), paid: sum("completed"), failed: sum("failed", "expired", "cancelled") })
          : t("view_shift")}
      </Answer>
      <div class="actions">
        <label class="field">
          <span>{t("since")}</span>
          <input type="datetime-local" value={local(since)} onChange={change("since")} />
        </label>
        <label class="field">
          <span>{t("until")}</span>
          <input type="datetime-local" value={until && local(until)} onChange={change("until")} />
        </label>
        <button type="button" onClick={() => print()}>
          {t("print")}
        </button>
        <button type="button" disabled={!may("operations:write")} onClick={() => setNoting(true)}>
          {t("add_note")}…
        </button>
      </div>
      <Trouble refusal={report.refusal} />
      {found && <Told report={found} since={since} until={until} />}
      {outages.data?.data.map((incident) => (
        <Outage key={incident.id} incident={incident} again={outages.again} />
      ))}
      <Day />
      {noting && <Note close={() => setNoting(false)} done={report.again} />}
    </>
  );
}

function Note({ close, done }: { close: () => void; done: () => void }) {
  const [text, setText] = useState("");
  return (
    <Dialog
      title={t("note_for_next_shift")}
      verb={t("add_note")}
      close={close}
      missing={text.trim() ? undefined : t("reason_missing")}
      act={() => post("/api/v1/report/notes", { text: text.trim() }).then(done)}
    >
      <Field label={t("note")} value={text} change={setText} focus />
    </Dialog>
  );
}

const tones: Record<string, Tone> = {
  "incident.opened": "act",
  "incident.closed": "good",
  "connector.held": "held",
  "connector.released": "good",
  "action.requested": "wait",
  "action.approved": "held",
  "break.opened": "act",
};
/** An event of the log in a sentence. */
function told(event: TimelineEvent): string {
  const { kind, payload } = event;
  const text = (...names: string[]) => {
    const found = names.map((name) => payload[name]).find((value) => typeof value === "string" && value);
    return typeof found === "string" ? found : "";
  };
  const decision = `action_${text("kind")}${text("verdict") && "_" + text("verdict")}`;
  const words = text("why", "text", "reason", "owner", "detail", "cause");
  const values = {
    name: text("connector", "name", "bank"),
    by: text("rejected_by", "approved_by", "by", "requested_by", "caller", "client"),
    first: text("requested_by"),
    // The event has the cause in English alone. The incident has it in each language.
    text: kind === "incident.opened" && lang.value !== "en" ? "" : words,
    job: known(`job_${text("job")}`, text("job")),
    record: recordTitle(recordId(event)),
    what: known(decision, "")
      ? t(decision as "action_compensate", { count: Number(payload.settlements ?? 1) })
      : known(`break_${text("kind")}`, text("kind")),
  };
  const id = kind === "incident.noted" && !text("text") ? "log_incident_owned" : `log_${kind.replace(".", "_")}`;
  return known(id, "") ? t(id as "log_incident_opened", values) : [kind, values.name, values.text, values.by].filter(Boolean).join(" · ");
}

/** The ledger records a routine arrival and a journal entry with the same event as a difference. Its cause tells them apart. */
function Adjustment({ event }: { event: TimelineEvent }) {
  const { amount, currency, booking } = event.payload;
  const cause = String(event.payload.for);
  const transfer = /(set_\w+) arriving$/.exec(cause)?.[1];
  if (!transfer && !cause.startsWith("ent_"))
    return (
      <span>
        {told(event)} <small>{String(booking)}</small>
      </span>
    );
  return (
    <span>
      <Link href={transfer ? to("activity", transfer) : to("entries")}>{t(transfer ? "log_transfer_arrived" : "log_entry_booked")}</Link>{" "}
      <b>{money(String(amount), String(currency))}</b>
    </span>
  );
}

function Line({ event, actions, breaks }: { event: TimelineEvent; actions: Action[]; breaks: Break[] }) {
  const about = breaks.find(({ id }) => id === event.payload.break);
  if (about)
    return (
      <span>
        <Link href={to("breaks", about.id)}>{told(event)}</Link> <b>{about.amount && money(about.amount, about.currency ?? "")}</b>
      </span>
    );
  const action = actions.find(({ id }) => id === event.payload.action);
  if (action)
    return (
      <span>
        <Link href={to("signatures", action.id)}>{told(event)}</Link> <b>{listed(amounts(action.shown))}</b>
      </span>
    );
  const { job, amount, currency } = event.payload;
  if (event.kind.startsWith("bulk."))
    return (
      <span>
        <Link href={to("files", String(job))}>{told(event)}</Link> <b>{money(String(amount), String(currency))}</b>
      </span>
    );
  if (event.kind === "account.adjusted") return <Adjustment event={event} />;
  return event.kind === "record.proposed" ? (
    <Link href={to("signatures", recordId(event))}>{told(event)}</Link>
  ) : (
    <span>{told(event)}</span>
  );
}

interface Entry {
  id: string;
  at: string;
  tone: Tone;
  line: ComponentChildren;
}
/** What people did with many payments at once: one entry for each minute. `field` says when it was done. */
function useDeeds(
  text: "log_cancelled" | "log_sent_again",
  filters: Record<string, string>,
  field: "created" | "finalized",
  since: string,
  until: string,
) {
  const between = (from: string, end: string) => ({ ...filters, [`${field}_from`]: from, [`${field}_to`]: end });
  const page = useAsked<Page<Settlement>>(`/api/v1/settlements${query({ ...between(since, until), limit: 200 })}`, 30).data;
  const timeOf = (payment: Settlement) => payment[`${field}_at`] ?? "";
  const minutes = new Set(page?.data.map((payment) => timeOf(payment).slice(0, 16)));
  const entries = [...minutes].map((minute): Entry => {
    const payments = page!.data.filter((payment) => timeOf(payment).startsWith(minute));
    const made = payments.map(({ created_at }) => created_at!.slice(0, 16)).sort();
    const period = { created_from: `${made[0]}:00Z`, created_to: `${made.at(-1)}:59.999999Z` };
    const address =
      payments.length === 1
        ? to("activity", payments[0]!.id)
        : to("activity", "", { ...period, outcome: field === "finalized" ? "failed" : "" });
    const reasons = new Set(field === "finalized" ? payments.map(({ failure }) => failure?.detail) : []);
    return {
      id: text + minute,
      at: timeOf(payments.at(-1)!),
      tone: "held",
      line: (
        <span>
          <Link href={address}>{t(text, { count: payments.length })}</Link> <small>{[...reasons].join("; ")}</small>{" "}
          <b>{listed(sums(payments))}</b>
        </span>
      ),
    };
  });
  return { entries, more: !!page?.next_cursor };
}

function Told({ report, since, until }: { report: Report; since: string; until: string }) {
  const breaks = useAsked<Page<Break>>("/api/v1/breaks?state=all&limit=200", 0, ["break."]).data?.data ?? [];
  const deeds = [
    useDeeds("log_cancelled", { failure_code: "cancelled" }, "finalized", since, until),
    useDeeds("log_sent_again", { is_retry: "true" }, "created", since, until),
  ];
  const actions = useAsked<Page<Action>>("/api/v1/actions?state=all&limit=200", 0, ["action."]).data?.data ?? [];
  const approved = new Set(report.decisions.filter(({ kind }) => kind === "action.approved").map(({ payload }) => payload.action));
  const givenBack = actions.filter(({ id, kind }) => kind === "compensate" && approved.has(id)).flatMap(({ shown }) => amounts(shown));
  const notes = report.notes.filter(({ kind }) => kind === "shift.noted");
  const others = report.others.filter(({ kind, payload }) =>
    kind === "break.opened"
      ? known(`advice_${String(payload.kind)}`, "")
      : kind.startsWith("bulk.") || kind === "job.run" || kind === "account.adjusted",
  );
  // "connector.changed" says once more what the outage says.
  const log = [...report.incidents.filter((event) => event.kind !== "connector.changed"), ...report.decisions, ...report.notes, ...others]
    .map(
      (event): Entry => ({
        id: event.id,
        at: event.at,
        tone: tones[event.kind] ?? "quiet",
        line: <Line event={event} actions={actions} breaks={breaks} />,
      }),
    )
    .concat(deeds.flatMap(({ entries }) => entries))
    .sort((a, b) => a.at.localeCompare(b.at) || a.id.localeCompare(b.id));
  return (
    <>
      {notes.length > 0 && (
        <Section title={t("note_for_next_shift")}>
          <ol class="notes">
            {notes.map((note) => (
              <li key={note.id}>
                <small>{at(note.at)}</small>
                {told(note)}
              </li>
            ))}
          </ol>
        </Section>
      )}
      {report.payments.length > 0 && (
        <Section title={t("by_bank")}>
          <Grid
            label={t("by_bank")}
            heads={[t("bank"), ...parts.map((part) => t(`part_${part}`))]}
            numbersFrom={1}
            rows={report.payments.map((row) => [
              row.connector + row.currency,
              <Named name={row.connector === "house" ? t("between_wallets") : row.connector || "–"} code={row.currency} />,
              ...parts.map((part) =>
                row[part].count ? (
                  <>
                    {count(row[part].count)} <small class="money">({grouped(row[part].amount)})</small>
                  </>
                ) : (
                  <span class="none">–</span>
                ),
              ),
            ])}
          />
          {givenBack.length > 0 && <p>{t("shift_given_back", { sum: listed(sums(givenBack)) })}</p>}
        </Section>
      )}
      {report.open_breaks.length > 0 && (
        <Section title={t("open_breaks")}>
          <ul class="checks">
            {report.open_breaks.map((row) => (
              <li key={row.kind + row.connector + row.currency}>
                <Link href={to("breaks")}>{known(`break_${row.kind}`, row.kind)}</Link>{" "}
                <span>
                  {row.connector && `${row.connector}, `}
                  {t("payments", { count: row.count })}, {money(row.amount, row.currency)}
                </span>
              </li>
            ))}
          </ul>
        </Section>
      )}
      <Section title={t("log")}>
        {log.length ? (
          <ol class="log">
            {log.map((entry) => (
              <li key={entry.id}>
                <time dateTime={entry.at}>{at(entry.at)}</time> <Mark tone={entry.tone} /> {entry.line}
              </li>
            ))}
          </ol>
        ) : (
          <p class="empty">{t("log_empty")}</p>
        )}
        {(report.more || deeds.some(({ more }) => more)) && <p class="hint">{t("log_more")}</p>}
      </Section>
    </>
  );
}

/** The statements of a day, for the accountant. */
function Day() {
  const today = local(new Date().toISOString()).slice(0, 10);
  const day = place.value.filters.get("day") ?? today;
  const accounts = useAsked<Page<Account>>("/api/v1/accounts?limit=200", 0);
  return (
    <Section
      title={t("statements", { day: longDay(Date.parse(day + "T12:00:00")) })}
      aside={
        <input type="date" aria-label={t("day")} value={day} max={today} onChange={(event) => filter("day", event.currentTarget.value)} />
      }
    >
      {day === today && <p class="hint">{t("day_not_over")}</p>}
      <Loaded asked={accounts}>
        {(page) => (
          <ul class="files">
            {page.data
              .filter((account) => ["nostro", "vostro", "treasury"].includes(account.kind))
              .map((account) => (
                <li key={account.id}>
                  <a
                    href={`/api/v1/accounts/${account.id}/statement?date=${day}&format=csv`}
                    download={`${account.bank ?? account.kind}-${account.currency}-${day}.csv`}
                  >
                    {accountName(account)} {account.currency}
                  </a>{" "}
                  <small>{known(`kind_${account.kind}`, account.kind)}, CSV</small>
                </li>
              ))}
          </ul>
        )}
      </Loaded>
    </Section>
  );
}
