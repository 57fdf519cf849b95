// What fails if nobody does anything, and when?
import { useSignal } from "@preact/signals";
import { useState } from "preact/hooks";
import { type FundLock, post, query, Refusal } from "../api";
import { count, countdown, listed, sums } from "../format";
import { Answer, Dialog, Field, Mark, Money, Parties, PaymentLink, Total, Trouble, WhyItWaits } from "../kit/parts";
import { filter, Link, place, to } from "../route";
import { banks, lookAgain, may, now, useList } from "../store";
import { Table } from "../kit/table";
import { t } from "../text";

const left = (when: string | null) => (when ? Date.parse(when) - now.value : Infinity);

export function Waiting() {
  const connector = place.value.filters.get("connector") ?? "";
  const list = useList<FundLock>(`/api/v1/fund-locks${query({ connector })}`, 5);
  const selected = useSignal(new Map<string, FundLock>());
  const [cancelling, setCancelling] = useState(false);
  const of = (banks.value ?? []).filter((bank) => bank.waiting.count && (!connector || bank.name === connector));
  // A hold without an end belongs to a payment that may have left.
  const unsent = list.rows.filter((lock) => lock.expires_at || lock.status === "FUNDS_LOCKED");
  const held = new Set(of.filter((bank) => bank.hold).map((bank) => bank.name));
  const waiting = { ...list, rows: unsent.map((lock) => (held.has(lock.connector) ? { ...lock, expires_at: null } : lock)) };
  const number = banks.value ? of.reduce((sum, bank) => sum + bank.waiting.count, 0) : waiting.rows.length;
  const first = Math.min(
    ...of.filter((bank) => !bank.hold).map((bank) => left(bank.waiting.first_fails_at)),
    ...waiting.rows.map((lock) => left(lock.expires_at)),
  );
  const why = ({ connector: name, ...hold }: FundLock) =>
    held.has(name) ? (
      t("held_nothing_fails")
    ) : of.some((bank) => bank.name === name && bank.state === "silent") ? (
      t("bank_silent", { name })
    ) : (
      <WhyItWaits {...hold} />
    );
  const chosen = [...selected.value.values()];
  return (
    <>
      <Answer
        tone={number && first < 600_000 ? "act" : number ? "wait" : undefined}
        note={number ? first < Infinity && t("waiting_note") : t("waiting_none_note")}
      >
        {number
          ? first === Infinity
            ? t("waiting_safe", { count: number })
            : t("waiting_answer", { count: number, time: countdown(first) })
          : t("waiting_none")}
      </Answer>
      {of.length > 0 && (
        <ul class="queue">
          {of.map((bank) => {
            const time = left(bank.waiting.first_fails_at);
            return (
              <li key={bank.name}>
                <Link href={to("banks", bank.name)}>{bank.name}</Link>
                <span>{t("payments", { count: bank.waiting.count })}</span>
                <Total sums={bank.waiting} />
                <span class={time < 600_000 ? "act" : ""}>
                  {bank.hold ? (
                    <>
                      <Mark tone="held" /> {t("held_nothing_fails")}
                    </>
                  ) : time === Infinity ? (
                    t("no_cut_off")
                  ) : (
                    t("first_fails_in", { time: countdown(time) })
                  )}
                </span>
                {!bank.hold && (
                  <Link class="button" href={to("banks", bank.name)}>
                    {t("hold", { name: bank.name })}…
                  </Link>
                )}
              </li>
            );
          })}
        </ul>
      )}
      <Trouble refusal={list.refusal} />
      <div class="actions">
        {connector && (
          <button type="button" onClick={() => filter("connector", "")}>
            {t("only", { what: connector })} ×
          </button>
        )}
        <button type="button" disabled={!chosen.length || !may("settlements:write")} onClick={() => setCancelling(true)}>
          {t("cancel_verb", { count: Math.max(1, chosen.length) })}…
        </button>
        <span>{chosen.length ? listed(sums(chosen)) : t("select_hint")}</span>
      </div>
      <Table
        label={t("view_waiting")}
        list={waiting}
        id={(row) => row.settlement}
        href={(row) => to("activity", row.settlement)}
        selected={selected}
        empty={t("waiting_empty")}
        columns={[
          {
            head: t("fails_in"),
            width: "6.5rem",
            right: true,
            phone: "b",
            cell: (row) =>
              row.expires_at ? (
                <span class={`clock${left(row.expires_at) < 600_000 ? " act" : ""}`}>{countdown(left(row.expires_at))}</span>
              ) : (
                "–"
              ),
          },
          { head: t("amount"), width: "minmax(9rem, 12rem)", right: true, phone: "a", cell: (row) => <Money {...row} /> },
          {
            head: t("payer_payee"),
            width: "minmax(12.5rem, 1fr)",
            phone: "c",
            cell: (row) => <Parties of={row} />,
          },
          { head: t("why"), width: "minmax(10rem, 1.6fr)", cell: (row) => <small class="why">{why(row)}</small> },
          {
            head: t("obligation"),
            width: "minmax(8rem, 1fr)",
            cell: (row) => <PaymentLink id={row.settlement}>{row.obligation_id || row.settlement}</PaymentLink>,
          },
        ]}
      />
      {cancelling && (
        <Cancel
          payments={chosen}
          close={() => setCancelling(false)}
          done={() => {
            selected.value = new Map();
            list.again();
            lookAgain();
          }}
        />
      )}
    </>
  );
}

interface Payment {
  settlement: string;
  amount: string;
  currency: string;
}
/** One after the other. What cannot be cancelled any more is named, the others are done. */
export async function each(payments: Payment[], act: (id: string) => Promise<unknown>, told: (done: number) => void): Promise<void> {
  const refused: string[] = [];
  for (const [index, { settlement }] of payments.entries()) {
    try {
      await act(settlement);
    } catch (error) {
      const refusal = error as Refusal;
      if (refusal.status === 0 || refusal.status === 401) throw refusal;
      refused.push(`${settlement}: ${refusal.message}`);
    }
    told(index + 1);
  }
  if (refused.length)
    throw new Refusal(
      409,
      "some_refused",
      `${t("some_refused", { done: payments.length - refused.length, count: refused.length })}\n${refused.slice(0, 5).join("\n")}`,
    );
}

export function Cancel({ payments, close, done }: { payments: Payment[]; close: () => void; done: () => void }) {
  const [fixed] = useState(payments);
  const [reason, setReason] = useState("");
  const [ended, setEnded] = useState(0);
  const sum = listed(sums(fixed));
  return (
    <Dialog
      title={t("cancel_title", { count: fixed.length })}
      verb={ended ? `${count(ended)} / ${count(fixed.length)}` : t("cancel_verb", { count: fixed.length })}
      danger
      close={close}
      missing={reason.trim() ? undefined : t("reason_missing")}
      effects={[t("cancel_not_paid", { count: fixed.length, sum }), t("cancel_money"), t("cancel_sent")]}
      act={async () => {
        await each(fixed, (id) => post(`/api/v1/settlements/${id}/cancel`, { reason: reason.trim() }), setEnded).finally(done);
      }}
    >
      <Field label={t("reason")} value={reason} change={setReason} focus />
    </Dialog>
  );
}
