// How much may have been paid? How old is it? Which customers must not send again?
import { useSignal } from "@preact/signals";
import { useState } from "preact/hooks";
import { type Action, type Page, paymentsOf, post, query, Refusal, type Unknown } from "../api";
import { MoneyInDoubt } from "../kit/charts";
import { count, grouped, listed, sums } from "../format";
import { Answer, Dialog, Field, Money, Parties, PaymentLink, Section, Since, Total, Trouble, usePayerNames } from "../kit/parts";
import { filter, go, Link, place, to } from "../route";
import { banks, may, recentSamples, useAsked, useList } from "../store";
import { Table } from "../kit/table";
import { t } from "../text";
import { Payers } from "./payers";

export function Doubt() {
  const nameOf = usePayerNames();
  const connector = place.value.filters.get("connector") ?? "";
  const list = useList<Unknown>(`/api/v1/unknowns${query({ connector })}`, 5);
  const selected = useSignal(new Map<string, Unknown>());
  const [deciding, setDeciding] = useState(false);
  const of = (banks.value ?? []).filter((bank) => bank.in_doubt.count && (!connector || bank.name === connector));
  const all = of.flatMap((bank) => bank.in_doubt.amounts);
  const total = sums(all);
  const number = banks.value ? of.reduce((sum, bank) => sum + bank.in_doubt.count, 0) : list.rows.length;
  const anyBefore = recentSamples.value.some((sample) => Object.values(sample.of).some((each) => Object.keys(each.doubt ?? {}).length));
  const unsigned = new Set(useAsked<Page<Action>>("/api/v1/actions?limit=200", 0, ["action."]).data?.data.flatMap(paymentsOf));
  const chosen = [...selected.value.values()];
  return (
    <>
      <Answer tone={number ? "doubt" : undefined} note={number ? t("doubt_note", { count: number }) : t("doubt_none_note")}>
        {number ? t("doubt_answer", { sum: listed(total.length ? total : sums(list.rows)) }) : t("doubt_none")}
      </Answer>
      {(of.length > 0 || anyBefore) && (
        <div class="two charts">
          <Section title={t("by_bank")}>
            <table class="plain">
              <thead>
                <tr>
                  <th>{t("bank")}</th>
                  <th class="right">{t("payments_head")}</th>
                  <th class="right">{t("amount")}</th>
                  <th class="right">{t("oldest")}</th>
                </tr>
              </thead>
              <tbody>
                {of.map((bank) => (
                  <tr key={bank.name}>
                    <td>
                      <Link href={to("doubt", "", connector ? {} : { connector: bank.name })}>{bank.name}</Link>
                    </td>
                    <td class="right">{count(bank.in_doubt.count)}</td>
                    <td class="right">
                      <Total sums={bank.in_doubt} />
                    </td>
                    <td class="right">
                      <Since when={bank.in_doubt.oldest_at} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </Section>
          <Payers title={t("must_not_resend")} payments={list.rows} more={list.more} />
          <Section title={t("money_in_doubt")}>
            <MoneyInDoubt connector={connector} />
          </Section>
        </div>
      )}
      <Trouble refusal={list.refusal} />
      <div class="actions">
        {connector && (
          <button type="button" onClick={() => filter("connector", "")}>
            {t("only", { what: connector })} ×
          </button>
        )}
        <button type="button" class="primary" disabled={!chosen.length || !may("operations:write")} onClick={() => setDeciding(true)}>
          {t("record_answer", { count: Math.max(1, chosen.length) })}…
        </button>
        <span>{chosen.length ? listed(sums(chosen)) : t("select_hint")}</span>
      </div>
      <Table
        label={t("payments_in_doubt")}
        list={list}
        id={(row) => row.settlement}
        href={(row) => to("activity", row.settlement)}
        selected={selected}
        empty={t("doubt_empty")}
        columns={[
          { head: t("amount"), width: "minmax(9rem, 12rem)", right: true, phone: "a", cell: (row) => <Money {...row} /> },
          { head: t("in_doubt_for"), width: "6.5rem", right: true, phone: "b", cell: (row) => <Since when={row.since} /> },
          {
            head: t("payer_payee"),
            width: "minmax(12rem, 1fr)",
            phone: "c",
            cell: (row) => <Parties of={row} />,
          },
          { head: t("payer_name"), width: "minmax(6rem, 1.5fr)", cell: (row) => nameOf(row.from_bank) },
          { head: t("view_signatures"), width: "minmax(6rem, 10rem)", cell: (row) => unsigned.has(row.settlement) && t("doubt_asked_for") },
          { head: t("bank"), width: "7rem", phone: "d", cell: (row) => row.owner },
          {
            head: t("obligation"),
            width: "minmax(8rem, 1fr)",
            cell: (row) => <PaymentLink id={row.settlement}>{row.obligation_id || row.settlement}</PaymentLink>,
          },
        ]}
      />
      {deciding && <Resolve payments={chosen} close={() => setDeciding(false)} done={() => (selected.value = new Map())} />}
    </>
  );
}

interface Doubtful {
  settlement: string;
  amount: string;
  currency: string;
}
/** Asks a second person to record what the bank has said about exactly these payments. */
export function Resolve({ payments, close, done }: { payments: Doubtful[]; close: () => void; done?: () => void }) {
  // The list is fixed now: what comes meanwhile is not in it.
  const [fixed] = useState(payments);
  const [outcome, setOutcome] = useState<"" | "executed" | "not_executed">("");
  const [reason, setReason] = useState("");
  const sum = listed(sums(fixed));
  const number = fixed.length;
  const ids = new Set(fixed.map((each) => each.settlement));
  const replaced = useAsked<Page<Action>>("/api/v1/actions?limit=200", 0, ["action."]).data?.data.filter((action) =>
    paymentsOf(action).some((id) => ids.has(id)),
  );
  const ask = async () => {
    let action: Action;
    try {
      action = await post<Action>("/api/v1/actions", {
        operation: "resolve",
        outcome,
        settlements: fixed.map((each) => each.settlement),
        reason: reason.trim(),
      });
    } catch (error) {
      if (!(error instanceof Refusal && error.notOffered && number === 1)) throw error;
      action = await post<Action>(`/api/v1/unknowns/${fixed[0]!.settlement}/resolve`, { verdict: outcome, reason: reason.trim() });
    }
    done?.();
    go(to("signatures", action.id));
  };
  return (
    <Dialog
      title={t("resolve_title", { count: number })}
      verb={t("resolve_verb", { count: number })}
      act={ask}
      close={close}
      missing={!outcome ? t("outcome_missing") : reason.trim() ? undefined : t("reason_missing")}
    >
      <p class="sum">
        {t("payments", { count: number })} <b>{sum}</b>
      </p>
      <fieldset>
        <legend>{t("what_bank_said")}</legend>
        {(["executed", "not_executed"] as const).map((each) => (
          <label key={each}>
            <input type="radio" name="outcome" checked={outcome === each} onChange={() => setOutcome(each)} />
            <span>
              <b>{t(`outcome_${each}`)}</b>
              <small>{t(`outcome_${each}_effect`, { count: number, sum })}</small>
            </span>
          </label>
        ))}
      </fieldset>
      <Field label={t("proof")} value={reason} change={setReason} hint={t("proof_hint")} />
      {replaced?.map((action) => (
        <p class="trouble" key={action.id}>
          {t("replaces_request", { by: action.requested_by, text: action.reason })}
        </p>
      ))}
      <p class="hint">{t("second_person")}</p>
      <details>
        <summary>{t("list_fixed", { count: number })}</summary>
        <ul class="fixed">
          {fixed.slice(0, 1_000).map((each) => (
            <li key={each.settlement}>
              <code>{each.settlement}</code>{" "}
              <span>
                {grouped(each.amount)} {each.currency}
              </span>
            </li>
          ))}
        </ul>
      </details>
    </Dialog>
  );
}
