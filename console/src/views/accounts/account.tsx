// One account: its balance over time, its holds and its entries.
import { useState } from "preact/hooks";
import type { Account, FundLock, Page, Shown } from "../../api";
import { isLow, Times } from "../../kit/charts";
import { compact, grouped, isZero, rounded } from "../../format";
import { accountName } from "../../kit/fields";
import { Grid } from "../../kit/grid";
import { Card, Empty, FigureCard, Named, PageHead, StateLabel } from "../../kit/page";
import { Copied, Facts, Money, Section, Trouble, When } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useAsked, useList } from "../../store";
import { Table } from "../../kit/table";
import { t } from "../../text";
import { FreezeIt, FreezesOf } from "../compliance/freezes";
import { NewPayment } from "../activity/new_payment";
import { useParticipants } from "../settings/kinds";
import { AccountChanges, Statement } from "./changes";

export function AccountState({ account }: { account: Account }) {
  if (account.status === "closed") return <StateLabel tone="quiet">{t("account_closed")}</StateLabel>;
  return isLow(account) ? (
    <StateLabel tone="wait">{t("account_low")}</StateLabel>
  ) : (
    <StateLabel tone="good">{t("account_open")}</StateLabel>
  );
}

function Course({ account }: { account: Account }) {
  const [days, setDays] = useState(30);
  const { data, refusal } = useAsked<Shown<"Balances">>(`/api/v1/accounts/${account.id}/balances?days=${days}`, 60);
  const periods = (
    <div class="segments">
      {[1, 7, 30, 90].map((count) => (
        <button key={count} type="button" aria-pressed={count === days} onClick={() => setDays(count)}>
          {t("some_days", { count })}
        </button>
      ))}
    </div>
  );
  return (
    <Card title={t("balance_over_time")} aside={periods}>
      <Trouble refusal={refusal} />
      {data && (
        <Times
          label={t("balance_over_time")}
          course="from zero"
          height={180}
          times={data.data.map(({ at }) => Date.parse(at) / 1_000)}
          show={(value) => rounded(value, account.currency)}
          short={compact}
          lines={[{ label: t("figure_balance"), colour: "accent", fill: true, values: data.data.map(({ balance }) => Number(balance)) }]}
        />
      )}
    </Card>
  );
}

function Holds({ account }: { account: Account }) {
  const holds = useAsked<Page<FundLock>>(`/api/v1/fund-locks?account=${account.id}&limit=20`, 10).data;
  return (
    <Card title={t("holds")} aside={holds?.next_cursor && <small>{t("only_first", { count: 20 })}</small>}>
      <Grid
        label={t("holds")}
        heads={[t("payment"), t("amount"), t("since")]}
        rows={(holds?.data ?? []).map((one) => [
          one.settlement,
          <Link href={to("activity", one.settlement)}>{one.obligation_id || one.settlement}</Link>,
          <Money {...one} />,
          <When when={one.placed_at} />,
        ])}
      />
    </Card>
  );
}

function Entries({ account }: { account: Account }) {
  const list = useList<Shown<"Entry">>(`/api/v1/accounts/${account.id}/entries`, 15);
  const rises = ["nostro", "treasury", "clearing", "debt", "own_transit", "cost"].includes(account.kind) ? "debit" : "credit";
  const isPayment = (journal: string) => journal.startsWith("set_");
  return (
    <Section title={t("entries")}>
      <Trouble refusal={list.refusal} />
      <Table
        label={t("entries")}
        list={list}
        id={(one) => String(one.version)}
        href={({ journal }) => (isPayment(journal) ? to("activity", journal) : to("accounts", account.id))}
        empty={<Empty>{t("entries_empty")}</Empty>}
        columns={[
          { head: t("f_date"), width: "8rem", phone: "c", cell: (one) => <When when={one.at} /> },
          {
            head: t("f_type"),
            width: "12rem",
            cell: (one) =>
              t(
                !isPayment(one.journal)
                  ? one.counterparty
                    ? "entry_back"
                    : "entry_other"
                  : one.direction === rises
                    ? "entry_in"
                    : "entry_out",
              ),
          },
          {
            head: t("counterparty"),
            width: "minmax(0, 1fr)",
            phone: "a",
            cell: (one) => <Named name={one.counterparty ?? "–"} code={one.reference} />,
          },
          {
            head: t("amount"),
            width: "9rem",
            right: true,
            phone: "b",
            cell: (one) => (
              <b class={one.direction === rises ? "came-in" : ""}>
                {one.direction === rises ? "+" : "−"}
                {grouped(one.amount.replace("-", ""))}
              </b>
            ),
          },
          {
            head: t("figure_balance"),
            width: "11rem",
            right: true,
            phone: "d",
            cell: (one) => <Money amount={one.balance_after} currency={one.currency} />,
          },
        ]}
      />
    </Section>
  );
}

export function OneAccount({ id }: { id: string }) {
  const { data: account, refusal } = useAsked<Account>(`/api/v1/accounts/${encodeURIComponent(id)}`, 10, ["account."]);
  const participants = useParticipants();
  if (!account) return <PageHead title={t("account")} note={<Trouble refusal={refusal} />} />;
  const sum = (amount: string | null) => (amount === null ? "–" : <Money amount={amount} currency={account.currency} />);
  const owner = account.kind === "vostro" ? account.bank : account.owner || "house";
  return (
    <>
      <PageHead
        title={accountName(account)}
        note={
          <>
            {[t(`kind_${account.kind}`), account.msisdn ?? account.bank].filter(Boolean).join(" · ")} <AccountState account={account} />
          </>
        }
      >
        <Statement account={account} />
        {["wallet", "vostro"].includes(account.kind) && (
          <FreezeIt subject={{ account: account.id }} name={accountName(account)} currency={account.currency} />
        )}
        {may("accounts:write") && <AccountChanges account={account} />}
        {["wallet", "vostro"].includes(account.kind) && account.status === "open" && <NewPayment account={account} />}
      </PageHead>
      <Trouble refusal={refusal} />
      <FreezesOf account={account.id} />
      <div class="figures">
        <FigureCard label={t("figure_balance")}>{sum(account.balance)}</FigureCard>
        <FigureCard label={t("figure_held")}>{sum(account.held)}</FigureCard>
        <FigureCard label={t("figure_available")}>{sum(account.available)}</FigureCard>
      </div>
      <div class="cards">
        <Course account={account} />
        <Card title={t("account_details")}>
          <Facts
            rows={[
              [t("f_owner"), participants.find(([name]) => name === owner)?.[1] ?? owner],
              account.kind === "wallet" && [t("f_tier"), String(account.tier)],
              account.external_id && [t("f_external_id"), <Link href={to("statements", account.id)}>{account.external_id}</Link>],
              [t("f_floor"), sum(account.floor)],
              [t("f_low"), sum(account.low_threshold)],
              [t("f_high"), sum(account.high_threshold)],
              [t("f_id"), <Copied text={account.id} />],
            ]}
          />
        </Card>
      </div>
      {!isZero(account.held) && may("operations:read") && <Holds account={account} />}
      <Entries account={account} />
    </>
  );
}
