// Did the bank pay what we gave up, or the reverse? Who looks after it?
import { useState } from "preact/hooks";
import { answers, type Break, type Jobs, type Page, post } from "../api";
import { at, lasting, money } from "../format";
import { Answer, Dialog, Facts, Field, Money, PaymentLink, Section, Since, Trouble, When } from "../parts";
import { filter, Link, place, to } from "../route";
import { may, troubled, useAsked, useList } from "../store";
import { Table } from "../table";
import { known, t } from "../text";

export function Breaks() {
  const state = place.value.filters.get("state") ?? "open";
  const list = useList<Break>(`/api/v1/breaks?state=${state}`, 15, ["break."]);
  const inList = list.rows.find((row) => row.id === place.value.id);
  // An address stays valid when its break has been closed.
  const newest = useAsked<Page<Break>>(place.value.id && list.loaded && !inList ? "/api/v1/breaks?state=all&limit=200" : null, 0, ["break."]);
  const one = inList ?? newest.data?.data.find((row) => row.id === place.value.id);
  const [open, setOpen] = useState<"close" | "note" | null>(null);
  const urgent = list.rows.filter((row) => row.kind !== "unknown_outcome" && row.kind !== "failure_ahead").length;
  const passing = list.rows.length - urgent;
  const names = troubled.value.filter((bank) => !answers(bank)).map((bank) => bank.name).join(", ");
  const note = [urgent && t("breaks_note", { count: urgent }), passing && t("breaks_passing", { count: passing }), names && t("breaks_unheard", { names })];
  const advice = one && !one.closed_at && known(`advice_${one.kind}`, "");
  return (
    <>
      <Answer tone={state === "open" && urgent ? "act" : undefined} note={state === "open" ? note.filter(Boolean).join(" ") : undefined}>
        {state !== "open" ? t("breaks_closed") : !list.loaded ? t("view_breaks") : t(list.rows.length ? "breaks_answer" : "breaks_none", { count: list.rows.length })}
      </Answer>
      <Trouble refusal={list.refusal} />
      {one && (
        <Section title={known(`break_${one.kind}`, one.kind)}>
          <Facts
            rows={[
              [t("what_it_is"), one.detail],
              one.amount && one.currency && [t("amount"), <Money amount={one.amount} currency={one.currency} />],
              !!advice && [t("what_to_do"), advice],
              !!one.settlement && [t("payment"), <PaymentLink id={one.settlement} />],
              one.reference && [t("your_reference"), one.reference],
              [t("opened"), <When when={one.opened_at} seconds />],
              [t("break_owner"), one.owner ?? t("break_no_owner")],
              one.note && [t("note"), one.note],
              one.closed_at && [t("break_closed_by"), `${one.closed_by}, ${at(one.closed_at)}: ${one.close_reason}`],
            ]}
          />
          {!one.closed_at && (
            <div class="actions">
              {one.settlement && <Link class="button" href={to("payments", one.settlement)}>{t("the_payment")}</Link>}
              <button type="button" disabled={!may("operations:write")} onClick={() => setOpen("note")}>{t("take_break")}…</button>
              <button type="button" disabled={!may("operations:write")} onClick={() => setOpen("close")}>{t("close_break")}…</button>
            </div>
          )}
        </Section>
      )}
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
        label={t("view_breaks")} list={list} id={(row) => row.id} href={(row) => to("breaks", row.id, { state: state === "open" ? "" : state })} empty={t("breaks_empty")}
        columns={[
          { head: t("what_it_is"), width: "minmax(14rem, 1fr)", phone: "a", cell: (row) => known(`break_${row.kind}`, row.kind) },
          { head: t("amount"), width: "8rem", right: true, phone: "d", cell: ({ amount, currency }) => amount && currency && <Money amount={amount} currency={currency} /> },
          { head: t("break_owner"), width: "9rem", phone: "c", cell: (row) => row.owner ?? t("break_no_owner") },
          { head: t("detail"), width: "minmax(8rem, 1fr)", cell: (row) => row.detail },
          { head: t("payment"), width: "8rem", cell: (row) => row.settlement && <PaymentLink id={row.settlement} /> },
          { head: t(state === "open" ? "open_for" : "ended"), width: "6.5rem", right: true, phone: "b", cell: (row) => (row.closed_at ? <When when={row.closed_at} /> : <Since when={row.opened_at} />) },
        ]}
      />
      {one && open && <Change row={one} kind={open} close={() => setOpen(null)} done={list.again} />}
    </>
  );
}

/** A disagreement about a payment that has ended shows only when its bank is asked again. The job `retry` does that. */
function AskAgain() {
  const job = useAsked<Jobs>("/api/v1/jobs", 0).data?.jobs.find(({ name }) => name === "retry");
  const [said, setSaid] = useState("");
  const ask = () => post("/api/v1/jobs/retry/run").then(() => setSaid(t("ended_asked")), (error: Error) => setSaid(error.message || t("no_answer")));
  return (
    <>
      <button type="button" disabled={!may("operations:write")} onClick={() => void ask()}>{t("ask_banks_now")}</button>
      <span role="status">{said || (job && t("ended_asked_every", { time: lasting(job.every_seconds * 1_000) }))}</span>
    </>
  );
}

function Change({ row, kind, close, done }: { row: Break; kind: "close" | "note"; close: () => void; done: () => void }) {
  const [text, setText] = useState("");
  const dispute = (row.kind === "late_refusal" || row.kind === "late_success") && row.kind;
  const warning = dispute ? [<span class="act">{t(`close_${dispute}`, { sum: money(row.amount ?? "", row.currency ?? "") })}</span>] : [];
  return (
    <Dialog
      title={t(kind === "close" ? "close_break_title" : "add_note")} verb={t(kind === "close" ? "close_break" : "add_note")} close={close}
      effects={kind === "close" ? [...warning, t("close_break_effect"), t("close_break_money")] : [t("break_note_effect")]} missing={text.trim() ? undefined : t("reason_missing")}
      act={async () => {
        await post(`/api/v1/breaks/${row.id}/${kind === "close" ? "close" : "notes"}`, kind === "close" ? { reason: text.trim() } : { text: text.trim() });
        done();
      }}
    >
      <Field label={t(kind === "close" ? "reason" : "note")} value={text} change={setText} focus />
    </Dialog>
  );
}
