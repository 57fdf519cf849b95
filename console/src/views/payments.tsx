// Where are the payments of today? And of one payment: has it left, what does it wait for, what comes next?
import { useEffect } from "preact/hooks";
import { type Settlement, type Status, query, type Shown } from "../api";
import { Flow, type Stage } from "../kit/charts";
import { add, count, ungrouped } from "../format";
import { Answer, Money, Parties, StageWord, stageOf, Trouble, When } from "../kit/parts";
import { filter, Link, place, to } from "../route";
import { useAsked, useList } from "../store";
import { Table } from "../kit/table";
import { known, t } from "../text";
import { Payment } from "./payment";

type Summary = Shown<"StatusSums">;
const stages: Record<Stage["id"], Status[]> = {
  waiting: ["PENDING", "VALIDATING", "FUNDS_LOCKED"],
  at_bank: ["EXECUTING", "CONFIRMING"],
  in_doubt: [],
  unpaid: ["FAILED", "ROLLED_BACK"],
  paid: ["COMPLETED"],
};
const midnight = (): string => new Date(new Date().setHours(0, 0, 0, 0)).toISOString();

export function Payments() {
  return place.value.id ? <Payment id={place.value.id} /> : <Day />;
}

function Day() {
  const set = place.value.filters;
  const since = set.get("created_from") ?? midnight();
  const summary = useAsked<Summary>(`/api/v1/settlements/summary${query({ created_from: since, created_to: set.get("created_to") })}`, 10);
  const doubt = useAsked<Summary>(
    `/api/v1/settlements/summary${query({ created_from: since, created_to: set.get("created_to"), in_doubt: true })}`,
    0,
  );
  // One is subtracted from the other, so they are counted together.
  useEffect(() => {
    if (summary.at) doubt.again();
  }, [summary.at]);
  const list = useList<Settlement>(`/api/v1/settlements${set.size ? "?" + set.toString() : ""}`, 10);
  const found = (wanted: Status[], from: Summary["data"]) => from.filter((row) => wanted.includes(row.status));
  const unclear = doubt.data?.data ?? [];
  const flow: Stage[] = Object.entries(stages).map(([name, statuses]) => {
    const id = name as Stage["id"];
    const rows = id === "in_doubt" ? unclear : found(statuses, summary.data?.data ?? []);
    // A payment in doubt is at its bank, too. It is drawn once.
    const twice = id === "at_bank" ? unclear : [];
    const amounts = new Map<string, { currency: string; amount: string; count: number }>();
    for (const row of [...rows, ...twice.map((each) => ({ ...each, count: -each.count, amount: `-${each.amount}` }))]) {
      const sum = amounts.get(row.currency) ?? { currency: row.currency, amount: "0", count: 0 };
      amounts.set(row.currency, { currency: row.currency, amount: add(sum.amount, row.amount), count: sum.count + row.count });
    }
    const all = [...amounts.values()].filter((sum) => sum.count > 0).sort((a, b) => b.count - a.count);
    return {
      id,
      amounts: all,
      count: all.reduce((sum, each) => sum + each.count, 0),
      filters: (id === "in_doubt" ? { in_doubt: "true" } : { status: statuses.join(",") }) as Record<string, string>,
    };
  });
  const total = flow.reduce((sum, stage) => sum + stage.count, 0);
  const of = (id: Stage["id"]) => flow.find((stage) => stage.id === id)!.count;
  return (
    <>
      <Answer
        counted={summary}
        note={
          total ? t("day_note", { waiting: of("waiting"), bank: of("at_bank"), doubt: of("in_doubt"), unpaid: of("unpaid") }) : undefined
        }
      >
        {summary.data ? t(summary.data.more ? "day_answer_more" : "day_answer", { paid: of("paid"), count: total }) : t("view_payments")}
      </Answer>
      <Trouble refusal={summary.refusal} />
      {total > 0 && <Flow stages={flow} label={t("flow")} />}
      {of("unpaid") > 0 && (
        <p class="hint">
          {t("day_counts_orders")} <Link href={to("failed")}>{t("what_is_owed")}</Link>
        </p>
      )}
      <Filters />
      <Trouble refusal={list.refusal} />
      <SettlementTable list={list} empty={set.size ? t("no_match") : t("payments_empty")} />
    </>
  );
}

export function SettlementTable({
  list,
  empty,
  selected,
}: {
  list: ReturnType<typeof useList<Settlement>>;
  empty: string;
  selected?: Parameters<typeof Table<Settlement>>[0]["selected"];
}) {
  return (
    <Table
      label={t("view_payments")}
      list={list}
      id={(row) => row.id}
      href={(row) => to("payments", row.id)}
      empty={empty}
      selected={selected}
      columns={[
        { head: t("amount"), width: "minmax(9rem, 11rem)", right: true, phone: "a", cell: (row) => <Money {...row} /> },
        {
          head: t("payer_payee"),
          width: "minmax(12.5rem, 1fr)",
          phone: "c",
          cell: (row) => <Parties from={row.from_bank} to={row.to_bank} />,
        },
        { head: t("state"), width: "minmax(9rem, 12rem)", phone: "b", cell: (row) => <StageWord stage={row.stage} /> },
        { head: t("why"), width: "minmax(8rem, 1.4fr)", cell: (row) => row.failure?.detail ?? row.waiting?.detail },
        {
          head: t("obligation"),
          width: "minmax(6rem, 10rem)",
          cell: (row) => (
            <a class="id" tabIndex={-1} href={to("payments", row.id)}>
              {row.obligation_id || row.id}
            </a>
          ),
        },
        { head: t("came"), width: "8.75rem", right: true, phone: "d", cell: (row) => <When when={row.created_at} seconds /> },
      ]}
    />
  );
}

const fields = ["bank", "amount", "currency", "bank_reference"] as const;
function Filters() {
  const set = place.value.filters;
  const state = set.get("in_doubt") ? "in_doubt" : (set.get("status") ?? "");
  const choose = (value: string) => {
    const next = Object.fromEntries(set);
    delete next.status;
    delete next.in_doubt;
    if (value === "in_doubt") next.in_doubt = "true";
    else if (value) next.status = value;
    history.replaceState(null, "", to("payments", "", next));
    dispatchEvent(new PopStateEvent("popstate"));
  };
  const groups = Object.entries(stages).filter(([, all]) => all.length > 0);
  return (
    <form class="filters" role="search" aria-label={t("filters")} onSubmit={(event) => event.preventDefault()}>
      <label class="field">
        <span>{t("state")}</span>
        <select value={state} onChange={(event) => choose(event.currentTarget.value)}>
          <option value="">{t("all")}</option>
          <option value="in_doubt">{t("in_doubt")}</option>
          {groups.map(([id, all]) => (
            <option key={id} value={all.join(",")}>
              {t(`flow_${id as Stage["id"]}`)}
            </option>
          ))}
          {state && state !== "in_doubt" && !groups.some(([, all]) => all.join(",") === state) && (
            <option value={state}>{known(`stage_${stageOf(state)}`, state)}</option>
          )}
        </select>
      </label>
      {fields.map((name) => (
        <label class={`field ${name}`} key={name}>
          <span>{t(`filter_${name}`)}</span>
          <input
            value={set.get(name) ?? ""}
            autocomplete="off"
            spellcheck={false}
            onChange={(event) => {
              const value = event.currentTarget.value.trim();
              filter(
                name,
                name === "amount"
                  ? ungrouped(value).replace(/[\s ]/g, "").replace(",", ".")
                  : name === "bank_reference"
                    ? value
                    : value.toUpperCase(),
              );
            }}
          />
        </label>
      ))}
      {set.size > 0 && (
        <button
          type="button"
          onClick={() =>
            [...set.keys()].forEach((name) => {
              filter(name, "");
            })
          }
        >
          {t("all_payments", { count: count(0) })}
        </button>
      )}
    </form>
  );
}
