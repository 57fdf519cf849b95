// The trial balance of a month or a day, and its files.
import { Download } from "lucide";
import { download, query, type Shown } from "../../api";
import { dayOf, grouped, isZero } from "../../format";
import { optionsOf, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Downloads, Empty, Filters, filtersHere, Opens, PageHead } from "../../kit/page";
import { Trouble } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useAsked } from "../../store";
import { lang, t } from "../../text";
import { ChartForm } from "./chart";

type Balance = Shown<"TrialBalance">;

/** This month and the 35 before it, such as "2027-03". */
export function monthsBack(): string[] {
  const now = new Date();
  return Array.from({ length: 36 }, (_, back) => dayOf(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - back)).slice(0, 7));
}
export const monthName = (month: string): string =>
  new Date(month).toLocaleDateString(lang.value, { month: "long", year: "numeric", timeZone: "UTC" });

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
          { name: "month", label: "f_month", options: monthsBack().map((month, back) => [back ? month : "", monthName(month)]) },
          { name: "day", label: "or_one_day", kind: "date" },
        ]}
      />
      <div class="actions">
        <Downloads path={`/api/v1/income-statement${query(toPrint)}`}>{t("income_statement")}</Downloads>
        <Downloads path={`/api/v1/margins${query(toPrint)}`}>{t("margin_by_operator")}</Downloads>
        <Downloads path={`/api/v1/margins${query({ ...toPrint, by: "merchant" })}`}>{t("margin_by_merchant")}</Downloads>
        {data && data.to < today && (
          <Link href={to("closing", "", filtersHere())}>{t(data.closed ? "period_is_closed" : "view_closing")}</Link>
        )}
      </div>
      <Trouble refusal={refusal} />
      {!!data?.chart_gaps.length && <p class="trouble">{t("chart_gaps", { accounts: data.chart_gaps.join(", ") })}</p>}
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
