// Whom do we call? What can be sent again?
import { useSignal } from "@preact/signals";
import { useState } from "preact/hooks";
import { type Incident, type Page, query, type Settlement, type Shown } from "../api";
import { at, count, listed, sums } from "../format";
import { Answer, Money, Parties, Section, StageWord, Trouble, When } from "../kit/parts";
import { filter, Link, place, to } from "../route";
import { may, useAsked, useList } from "../store";
import { Table } from "../kit/table";
import { known, t } from "../text";
import { Payers } from "./payers";
import { Retry } from "./payment";
import { tasks } from "./today/tasks";
import { TaskList } from "./today/todo";

type Summary = Shown<"StatusSums">;
const ago = (hours: number) => new Date(Math.floor(Date.now() / 600_000) * 600_000 - hours * 3_600_000).toISOString();

export function Failed() {
  const set = place.value.filters;
  const outages = useAsked<Page<Incident>>("/api/v1/incidents?state=all&limit=200", 60, ["incident."]).data?.data ?? [];
  const outage = outages.find(({ id }) => id === set.get("outage"));
  const code = set.get("failure_code") ?? "";
  const hours = Number(set.get("hours") ?? 12);
  const period = outage
    ? { connector: outage.connector, finalized_from: outage.opened_at, finalized_to: outage.closed_at }
    : { finalized_from: ago(hours) };
  const filters = query({ still_owed: true, failure_code: code, ...period });
  const summary = useAsked<Summary>(`/api/v1/settlements/summary${filters}`, 10);
  const list = useList<Settlement>(`/api/v1/settlements${filters}`, 10);
  // We booked these, the bank denied them, and their money went back. Only the payer can order them again.
  const denied = list.rows.filter((row) => row.compensated_by);
  const back = tasks.value.all.filter(({ kind, topic }) => kind === "payout" && topic?.endsWith("returned"));
  const selected = useSignal(new Map<string, Settlement>());
  const [sending, setSending] = useState(false);
  const [said, setSaid] = useState("");
  const sent = (payments: Settlement[]) => {
    setSaid(t("retry_done", { count: payments.length, sum: listed(sums(payments)) }));
    selected.value = new Map();
    list.again();
    summary.again();
  };
  const all = summary.data?.data ?? [];
  const number = all.reduce((sum, row) => sum + row.count, 0);
  const chosen = [...selected.value.values()];
  const codes = [...new Set(list.rows.map((row) => row.failure?.code ?? ""))].filter(Boolean);
  return (
    <>
      <Answer counted={summary} note={number ? t("failed_note", { sum: listed(sums(all)) }) : undefined}>
        {!summary.data
          ? t("view_failed")
          : outage
            ? t("failed_in_outage", { count: number, name: outage.connector })
            : back.length && !number
              ? t("payouts_back", { count: back.length })
              : t(number ? "failed_answer" : "failed_none", { count: number, hours })}
      </Answer>
      <Trouble refusal={summary.refusal} />
      <Payers title={t("whom_to_call")} payments={list.rows} more={list.more} />
      {back.length > 0 && (
        <Section title={t("payouts_came_back")}>
          <TaskList some={back} />
        </Section>
      )}
      {denied.length > 0 && (
        <Section title={t("must_order_again")}>
          <ul class="checks">
            {denied.map((each) => (
              <li key={each.id}>
                <Link href={to("activity", each.id)}>
                  <Money {...each} />
                </Link>{" "}
                <Parties of={each} /> {each.obligation_id} <StageWord stage={each.stage} />
              </li>
            ))}
          </ul>
        </Section>
      )}
      <div class="actions">
        <label class="field">
          <span>{t("during_outage")}</span>
          <select value={outage?.id ?? ""} onChange={(event) => filter("outage", event.currentTarget.value)}>
            <option value="">–</option>
            {outages.map((each) => (
              <option key={each.id} value={each.id}>
                {each.connector}, {at(each.opened_at)}
              </option>
            ))}
          </select>
        </label>
        <label class="field short">
          <span>{t("of_the_last")}</span>
          <select value={String(hours)} disabled={!!outage} onChange={(event) => filter("hours", event.currentTarget.value)}>
            {[1, 4, 12, 24, 72].map((each) => (
              <option key={each} value={String(each)}>
                {each} h
              </option>
            ))}
          </select>
        </label>
        <label class="field">
          <span>{t("why")}</span>
          <select value={code} onChange={(event) => filter("failure_code", event.currentTarget.value)}>
            <option value="">{t("all_reasons")}</option>
            {[...new Set([...codes, ...(code ? [code] : [])])].map((each) => (
              <option key={each} value={each}>
                {known(`failure_${each}`, each)} ({count(list.rows.filter((row) => row.failure?.code === each).length)})
              </option>
            ))}
          </select>
        </label>
        <button type="button" class="primary" disabled={!chosen.length || !may("settlements:write")} onClick={() => setSending(true)}>
          {t("retry_verb", { count: Math.max(1, chosen.length) })}…
        </button>
        <span role="status">{chosen.length ? listed(sums(chosen)) : said || t("select_hint")}</span>
      </div>
      <Trouble refusal={summary.refusal ? undefined : list.refusal} />
      <Table
        label={t("view_failed")}
        list={{ ...list, rows: list.rows.filter((row) => !row.compensated_by) }}
        id={(row) => row.id}
        href={(row) => to("activity", row.id)}
        selected={selected}
        empty={t("failed_empty")}
        columns={[
          { head: t("amount"), width: "minmax(9rem, 11rem)", right: true, phone: "a", cell: (row) => <Money {...row} /> },
          {
            head: t("payer_payee"),
            width: "minmax(12.5rem, 1fr)",
            phone: "c",
            cell: (row) => <Parties of={row} />,
          },
          {
            head: t("why"),
            width: "minmax(10rem, 3fr)",
            phone: "e",
            cell: (row) => (
              <span title={row.failure?.detail}>
                {row.failure?.code === "bank_refused" || row.failure?.code === "cancelled"
                  ? row.failure.detail
                  : known(`failure_${row.failure?.code}`, row.failure?.detail ?? "")}
              </span>
            ),
          },
          { head: t("obligation"), width: "minmax(6rem, 8rem)", cell: (row) => row.obligation_id },
          { head: t("ended"), width: "7.5rem", right: true, phone: "d", cell: (row) => <When when={row.finalized_at} /> },
        ]}
      />
      {sending && <Retry payments={chosen} close={() => setSending(false)} done={sent} />}
    </>
  );
}
