// Did the bank pay what we gave up, or the reverse? Who looks after it?
import { useState } from "preact/hooks";
import { type Account, type Action, answers, type Break, type Jobs, type Page, post, type RecordStory, session } from "../api";
import { at, grouped, isZero, lasting, money, shortId } from "../format";
import { AccountChoice } from "../kit/fields";
import { FormPanel } from "../kit/form";
import { Answer, Dialog, Facts, Field, Money, PaymentLink, Section, Since, Trouble, When } from "../kit/parts";
import { filter, go, Link, place, to } from "../route";
import { may, troubled, useAsked, useList } from "../store";
import { Table } from "../kit/table";
import { known, lang, t } from "../text";
import { useProposals } from "./proposal";
import { Recovery } from "./recovery";

const closingOf = (row: Break): string => `break_closing:${row.id}`;
const inSuspense = ({ in_suspense, currency }: Break): string =>
  in_suspense && currency && !isZero(in_suspense) ? money(in_suspense, currency) : "";

/** Of "35.00 GHS: debit suspense, credit nostro …". */
const bookingInWords = (booking: string): string =>
  booking
    .replace(/^[\d ]*\d\.\d+/, (sum) => grouped(sum.replaceAll(" ", "")))
    .replace(
      /\b(debit|credit) ([a-z_]+)\b/g,
      (_, side: "debit" | "credit", kind: string) => `${t(side)} ${known(`kind_${kind}`, kind).toLowerCase()}`,
    );

export function Breaks() {
  const state = place.value.filters.get("state") ?? "open";
  const list = useList<Break>(`/api/v1/breaks?state=${state}`, 15, ["break."]);
  const inList = list.rows.find((row) => row.id === place.value.id);
  // An address stays valid when its break has been closed.
  const newest = useAsked<Page<Break>>(place.value.id && list.loaded && !inList ? "/api/v1/breaks?state=all&limit=200" : null, 0, [
    "break.",
  ]);
  const one = inList ?? newest.data?.data.find((row) => row.id === place.value.id);
  const [open, setOpen] = useState<"close" | "note" | "give" | null>(null);
  const urgent = list.rows.filter((row) => row.kind !== "unknown_outcome" && row.kind !== "failure_ahead").length;
  const passing = list.rows.length - urgent;
  const names = troubled.value
    .filter((bank) => !answers(bank))
    .map((bank) => bank.name)
    .join(", ");
  const note = [
    urgent && t("breaks_note", { count: urgent }),
    passing && t("breaks_passing", { count: passing }),
    names && t("breaks_unheard", { names }),
  ];
  const closing = useProposals().open.find(({ id }) => one && id === closingOf(one));
  const advice = one && !one.closed_at && known(`advice_${one.kind}`, "");
  return (
    <>
      <Answer
        title={t("view_breaks")}
        tone={state === "open" && urgent ? "act" : undefined}
        note={state === "open" ? note.filter(Boolean).join(" ") : undefined}
      >
        {state !== "open"
          ? t("breaks_closed")
          : !list.loaded
            ? t("view_breaks")
            : t(list.rows.length ? "breaks_answer" : "breaks_none", { count: list.rows.length })}
      </Answer>
      <Trouble refusal={list.refusal} />
      {one && (
        <Section title={known(`break_${one.kind}`, one.kind)}>
          <Facts
            rows={[
              [
                t("what_it_is"),
                lang.value === "en" ? (
                  one.detail
                ) : (
                  <details>
                    <summary>{t("recorded_text")}</summary>
                    <span lang="en">{one.detail}</span>
                  </details>
                ),
              ],
              one.amount && one.currency && [t("amount"), <Money amount={one.amount} currency={one.currency} />],
              one.counterparty && [t("counterparty_at_bank"), one.counterparty],
              one.bank_text && [t("text_of_bank"), one.bank_text],
              !one.closed_at && one.booking && [t("proposed_booking"), bookingInWords(one.booking)],
              one.our_account && [t("account"), <Link href={to("statements", one.our_account)}>{one.bank || one.our_account}</Link>],
              !!advice && [t("what_to_do"), advice],
              !!one.settlement && [t("payment"), <PaymentLink id={one.settlement} />],
              one.reference &&
                (one.subject === "bank_file"
                  ? [t("bank_file"), <Link href={to("payouts", one.reference)}>{one.reference}</Link>]
                  : [t("your_reference"), one.reference]),
              [t("opened"), <When when={one.opened_at} seconds />],
              [t("break_owner"), one.owner ?? t("break_no_owner")],
              one.note && [t("note"), one.note],
              one.closed_at && [t("break_closed_by"), `${one.closed_by}, ${at(one.closed_at)}: ${one.close_reason}`],
              !!inSuspense(one) && [t("in_suspense"), inSuspense(one)],
            ]}
          />
          {!one.closed_at && (
            <div class="actions">
              {one.settlement && (
                <Link class="button" href={to("activity", one.settlement)}>
                  {t("the_payment")}
                </Link>
              )}
              <button type="button" disabled={!may("reconciliation:write")} onClick={() => setOpen("note")}>
                {t("take_break")}…
              </button>
              {closing && (
                <Link class="button" href={to("signatures", closing.id)}>
                  {t("waits_for_signature")}
                </Link>
              )}
              <button type="button" disabled={!may("reconciliation:write")} onClick={() => setOpen("close")}>
                {t("close_break")}…
              </button>
            </div>
          )}
          {inSuspense(one) && (
            <div class="actions">
              {closing && (
                <Link class="button" href={to("signatures", closing.id)}>
                  {t("waits_for_signature")}
                </Link>
              )}
              <button type="button" disabled={!may("reconciliation:write")} onClick={() => setOpen("give")}>
                {t("give_to_owner")}…
              </button>
            </div>
          )}
        </Section>
      )}
      {may("operations:read") && <Recovery />}
      <div class="actions">
        <label class="field short">
          <span>{t("state")}</span>
          <select value={state} onChange={(event) => filter("state", event.currentTarget.value)}>
            <option value="open">{t("state_open")}</option>
            <option value="closed">{t("state_closed")}</option>
          </select>
        </label>
        <AskAgain />
      </div>
      <Table
        label={t("view_breaks")}
        list={list}
        id={(row) => row.id}
        href={(row) => to("breaks", row.id, { state: state === "open" ? "" : state })}
        empty={t("breaks_empty")}
        columns={[
          {
            head: t("what_it_is"),
            width: "minmax(14rem, 1fr)",
            phone: "a",
            cell: (row) => known(`break_${row.kind}`, row.kind) + (inSuspense(row) && ` · ${t("in_suspense")}`),
          },
          {
            head: t("amount"),
            width: "10rem",
            right: true,
            phone: "d",
            cell: ({ amount, currency }) => amount && currency && <Money amount={amount} currency={currency} />,
          },
          { head: t("break_owner"), width: "9rem", phone: "c", cell: (row) => row.owner ?? t("break_no_owner") },
          { head: t("bank"), width: "8rem", cell: (row) => row.bank ?? row.connector },
          {
            head: t("payment"),
            width: "8rem",
            cell: (row) => row.settlement && <PaymentLink id={row.settlement}>{shortId(row.settlement)}</PaymentLink>,
          },
          {
            head: t(state === "open" ? "open_for" : "ended"),
            width: "6.5rem",
            right: true,
            phone: "b",
            cell: (row) => (row.closed_at ? <When when={row.closed_at} /> : <Since when={row.opened_at} />),
          },
        ]}
      />
      {one && open === "note" && <Note row={one} close={() => setOpen(null)} done={list.again} />}
      {one && open === "give" && <GiveToOwner row={one} close={() => setOpen(null)} />}
      {one && open === "close" && <Close row={one} close={() => setOpen(null)} done={list.again} />}
    </>
  );
}

/** A disagreement about a payment that has ended shows only when its bank is asked again. The job `retry` does that. */
function AskAgain() {
  const job = useAsked<Jobs>("/api/v1/jobs", 0).data?.data.find(({ name }) => name === "retry");
  const [said, setSaid] = useState("");
  const ask = () =>
    post("/api/v1/jobs/retry/run").then(
      () => setSaid(t("ended_asked")),
      (error: Error) => setSaid(error.message || t("no_answer")),
    );
  return (
    <>
      <button type="button" disabled={!may("operations:write")} onClick={() => void ask()}>
        {t("ask_banks_now")}
      </button>
      <span role="status">{said || (job && t("ended_asked_every", { time: lasting(job.every_seconds * 1_000) }))}</span>
    </>
  );
}

interface ChangeProps {
  row: Break;
  close: () => void;
  done: () => void;
}
function Note({ row, close, done }: ChangeProps) {
  const [text, setText] = useState("");
  return (
    <Dialog
      title={t("add_note")}
      verb={t("add_note")}
      close={close}
      effects={[t("break_note_effect")]}
      missing={text.trim() ? undefined : t("reason_missing")}
      act={() => post(`/api/v1/breaks/${row.id}/notes`, { text: text.trim() }).then(done)}
    >
      <Field label={t("note")} value={text} change={setText} focus />
    </Dialog>
  );
}

/** Below zero the item is a loss, which its owner bears. */
function GiveToOwner({ row, close }: { row: Break; close: () => void }) {
  const sum = inSuspense({ ...row, in_suspense: row.in_suspense!.replace("-", "") });
  return (
    <FormPanel
      title={t("give_to_owner")}
      verb={t("ask_second_person")}
      close={close}
      specs={[
        { name: "book_to", label: "account", kind: "account", needed: true },
        { name: "reason", label: "reason", needed: true },
      ]}
      act={async ({ book_to, reason }) => {
        await post(`/api/v1/breaks/${row.id}/close`, { book_to: (book_to as Account).id, reason: String(reason).trim() });
        go(to("signatures", closingOf(row)));
      }}
    >
      <p>
        {t(row.in_suspense!.startsWith("-") ? "owner_bears" : "owner_gets", { sum })} {t("second_person")}
      </p>
    </FormPanel>
  );
}

type Place = "proposed" | "suspense" | "nothing" | "account";
/** The breaks about money, and where the difference of each can go. In production, two people close them. */
const places: Record<string, Place[]> = {
  late_success: ["suspense", "nothing"],
  late_refusal: ["suspense", "nothing"],
  stuck_in_transit: ["suspense", "account"],
  not_arrived: ["suspense"],
  not_credited: ["account"],
  no_verdict: [],
  payer_owes: [],
};

const placesOfStatement: Place[] = ["account", "suspense", "nothing"];

function placesFor({ subject, booking, kind }: Break): Place[] | undefined {
  if (booking) return ["proposed", ...placesOfStatement];
  return subject === "statement" ? placesOfStatement : places[kind];
}

function effectsOfClosing({ kind, amount, currency, booking, subject }: Break, where: Place) {
  const sum = money(amount ?? "", currency ?? "");
  if (booking || subject === "statement")
    return [
      ...(booking ? [] : [t("close_no_bearer")]),
      booking && where === "proposed" ? (
        <span class="act">{bookingInWords(booking)}</span>
      ) : (
        t(where === "nothing" ? "close_stays_open" : "close_other_booking", { sum })
      ),
    ];
  if (kind === "not_credited") return [<span class="act">{t("close_not_credited", { sum })}</span>];
  if (kind === "stuck_in_transit" || kind === "not_arrived")
    return [<span class="act">{t(where === "account" ? "close_transit_account" : "close_transit_suspense", { sum })}</span>];
  if ((kind === "late_refusal" || kind === "late_success") && where === "suspense")
    return [<span class="act">{t(`close_${kind}`, { sum })}</span>, t("close_break_suspense", { sum }), t("close_break_effect")];
  return [t(kind === "unknown_outcome" || kind === "contradiction" ? "close_break_doubt" : "close_break_effect"), t("close_break_money")];
}

function Close({ row, close, done }: ChangeProps) {
  const [reason, setReason] = useState("");
  const choices = placesFor(row);
  const [where, setWhere] = useState<Place>(choices?.[0] ?? "suspense");
  const [account, setAccount] = useState<Account>();
  const twoPeople = row.booking || row.kind === "not_credited" || row.subject === "statement" || (choices && session.value?.production);
  const bookTo = where === "account" ? account?.id : where;
  return (
    <Dialog
      title={t("close_break_title")}
      verb={t(twoPeople ? "ask_second_person" : "close_break")}
      close={close}
      effects={[...effectsOfClosing(row, where), ...(twoPeople ? [t("second_person")] : [])]}
      missing={!reason.trim() ? t("reason_missing") : bookTo ? undefined : t("book_to_missing")}
      act={async () => {
        const body = { reason: reason.trim(), book_to: where === "proposed" ? undefined : bookTo };
        const { proposal, digest, id } = await post<Partial<RecordStory & Action>>(`/api/v1/breaks/${row.id}/close`, body);
        if (proposal || digest) go(to("signatures", proposal ? closingOf(row) : id));
        else done();
      }}
    >
      <Field label={t("reason")} value={reason} change={setReason} focus />
      {!!choices?.length && (
        <label class="field">
          <span>{t("book_to")}</span>
          <select value={where} onChange={(event) => setWhere(event.currentTarget.value as Place)}>
            {choices.map((each) => (
              <option key={each} value={each}>
                {t(`book_to_${each}`)}
              </option>
            ))}
          </select>
        </label>
      )}
      {where === "account" && (
        <AccountChoice
          spec={{ name: "book_to", label: "account", needed: true }}
          value={account}
          change={(one) => setAccount(one as Account)}
        />
      )}
    </Dialog>
  );
}
