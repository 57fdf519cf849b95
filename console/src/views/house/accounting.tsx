// The trial balance of a month or a day, its closing, and its files.
import { Download } from "lucide";
import { download, post, query, type Shown } from "../../api";
import { at, dayOf, grouped, isZero } from "../../format";
import { type Option, optionsOf, reasonField, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Downloads, Empty, Filters, filtersHere, Opens, PageHead, StateLabel } from "../../kit/page";
import { Trouble } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useAsked } from "../../store";
import { lang, t } from "../../text";
import { followProposal } from "../settings/record_form";
import { ChartForm } from "./chart";

type Balance = Shown<"TrialBalance">;
const tones = { open: "wait", proposed: "held", closed: "good" } as const;
const viewOfOpen: Record<string, string> = {
  suspense: "entries",
  fundings: "cover",
  short_days: "cover",
  unproved_days: "cover",
  own_transfers: "treasury",
};

/** This month is the empty choice. */
function months(): Option[] {
  const now = new Date();
  return Array.from({ length: 36 }, (_, back) => {
    const first = Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - back);
    return [
      back ? dayOf(first).slice(0, 7) : "",
      new Date(first).toLocaleDateString(lang.value, { month: "long", year: "numeric", timeZone: "UTC" }),
    ];
  });
}

function Closing({ period }: { period: string }) {
  const path = `/api/v1/closings/${encodeURIComponent(period)}`;
  const { data, refusal } = useAsked<Shown<"Closing">>(path, 0, ["record."]);
  if (!data) return <Trouble refusal={refusal} />;
  const { state, open, requested_by, approved_by, closed_at } = data;
  const title = t("close_period", { period });
  return (
    <Card title={t("record_closing")} aside={<StateLabel tone={tones[state]}>{t(`period_is_${state}`)}</StateLabel>}>
      {state === "closed" && <p>{t("closed_by_two", { first: requested_by ?? "", second: approved_by ?? "", at: at(closed_at) })}</p>}
      <p>{t(open.length ? "not_finished" : "all_finished")}</p>
      <ul class="lines">
        {open.map(({ kind, sentence }) => (
          <li key={kind}>
            <Link href={to(viewOfOpen[kind] ?? kind)}>{sentence}</Link>
          </li>
        ))}
      </ul>
      {state === "proposed" && <Link href={to("signatures", `closing:${period}`)}>{t("waits_for_signature")}</Link>}
      {state === "open" && may("reconciliation:write") && (
        <Opens label={title}>
          {(close) => (
            <FormPanel
              title={title}
              verb={t("ask_second_person")}
              specs={[reasonField]}
              act={(values) => post(path, values).then(followProposal)}
              close={close}
            >
              <p>{t("closing_effect")}</p>
            </FormPanel>
          )}
        </Opens>
      )}
    </Card>
  );
}

function Export({ from, to: last, close }: { from: string; to: string; close: () => void }) {
  const specs: Spec[] = [
    { name: "by", label: "file", needed: true, options: optionsOf("export_by", ["entry", "day", "balance"]) },
    {
      name: "format",
      label: "export_format",
      needed: true,
      options: [
        ["csv", "CSV"],
        ["xlsx", "Excel"],
        ["hledger", "hledger"],
      ],
    },
    { name: "from", label: "f_from_day", kind: "date", needed: true },
    { name: "to", label: "f_to_day", kind: "date", needed: true },
  ];
  const fetchFile = (values: Values) => {
    const { by, ...asked } = { ...values, lang: lang.value } as Record<string, string>;
    return download(by === "balance" ? `/api/v1/trial-balance${query(asked)}` : `/api/v1/journal${query({ ...asked, by })}`);
  };
  return (
    <FormPanel
      title={t("export_books")}
      verb={t("statement_download")}
      specs={specs}
      start={{ by: "entry", format: "csv", from, to: last }}
      act={fetchFile}
      close={close}
    />
  );
}

const withSide = (balance: string): string =>
  isZero(balance) ? grouped(balance) : `${grouped(balance.replace("-", ""))} ${balance.startsWith("-") ? "C" : "D"}`;
const figuresOf = ({ opening, debits, credits, closing }: Balance["totals"][number]) =>
  [withSide(opening), grouped(debits), grouped(credits), withSide(closing)].map((figure) => <span class="money">{figure}</span>);

function OneCurrency({ accounts, total }: { accounts: Balance["accounts"]; total: Balance["totals"][number] }) {
  const title = `${t("export_by_balance")} · ${total.currency}`;
  const rows = accounts.filter(({ currency }) => currency === total.currency);
  return (
    <Card title={title}>
      <Grid
        label={title}
        heads={[t("account"), t("opening_head"), t("debit_head"), t("credit_head"), t("closing_head")]}
        numbersFrom={1}
        rows={[...rows, { ...total, path: "", number: null, account: null, name: "Total" }].map((row) => [
          row.path,
          <>
            {row.number} {row.account ? <Link href={to("accounts", row.account)}>{row.name}</Link> : row.name}
          </>,
          ...figuresOf(row),
        ])}
      />
    </Card>
  );
}

export function Accounting() {
  const today = dayOf(Date.now());
  const period = filtersHere().day || filtersHere().month || today.slice(0, 7);
  const { data, refusal } = useAsked<Balance>(`/api/v1/trial-balance${query({ period, lang: lang.value })}`, 60, ["record."]);
  const toPrint = { period, format: "html", lang: lang.value };
  return (
    <>
      <PageHead title={t("view_accounting")} note={t("accounting_note")}>
        {may("reconciliation:write") && <Opens label={t("record_chart")}>{(close) => <ChartForm close={close} />}</Opens>}
        {data && (
          <Opens label={t("export_books")} icon={Download} look="primary">
            {(close) => <Export from={data.from} to={data.to} close={close} />}
          </Opens>
        )}
      </PageHead>
      <Filters
        specs={[
          { name: "month", label: "f_month", options: months() },
          { name: "day", label: "or_one_day", kind: "date" },
        ]}
      />
      <div class="actions">
        <Downloads path={`/api/v1/income-statement${query(toPrint)}`}>{t("income_statement")}</Downloads>
        <Downloads path={`/api/v1/margins${query(toPrint)}`}>{t("margin_by_operator")}</Downloads>
        <Downloads path={`/api/v1/margins${query({ ...toPrint, by: "merchant" })}`}>{t("margin_by_merchant")}</Downloads>
      </div>
      <Trouble refusal={refusal} />
      {!!data?.chart_gaps.length && <p class="trouble">{t("chart_gaps", { accounts: data.chart_gaps.join(", ") })}</p>}
      {data && data.to < today && <Closing period={period} />}
      {data?.totals.length === 0 && (
        <div class="card">
          <Empty>{t("no_entries_yet")}</Empty>
        </div>
      )}
      {data?.totals.map((total) => (
        <OneCurrency key={total.currency} accounts={data.accounts} total={total} />
      ))}
    </>
  );
}
