// The operators of wallets: what moved today, and our money there.
import { type Account, type Connector, type DailyReport, type Page, query } from "../api";
import { Balance, Times } from "../kit/charts";
import { compact, grouped, listed, type Sum, sums } from "../format";
import { Answer, Mark, Money, Section, toneOfBank, Trouble } from "../kit/parts";
import { Link, to } from "../route";
import { banks, useAsked } from "../store";
import { lang, t } from "../text";
import { connectorState, isOperator } from "../bank_names";

const dayBefore = (days: number): string =>
  new Date(Date.now() - days * 86_400_000 - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);

export function Wallets() {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone || "UTC";
  const path = `/api/v1/reports/daily/${dayBefore(0)}`;
  const report = useAsked<DailyReport>(path + query({ zone, format: "json" }), 30);
  const accounts = useAsked<Page<Account>>("/api/v1/accounts?kind=nostro&limit=200", 10, ["account."]);
  const moved = report.data?.accounts.filter((one) => isOperator(one.operator) && Number(one.came_in) + Number(one.went_out) > 0) ?? [];
  const total = (which: "came_in" | "went_out"): Sum[] => sums(moved.map((one) => ({ currency: one.currency, amount: one[which] })));

  const there = accounts.data?.data.filter((account) => isOperator(account.bank) && account.status === "open") ?? [];
  return (
    <>
      <Answer counted={report} note={t("wallets_note")}>
        {moved.length
          ? t("wallets_answer", { came: listed(total("came_in")), went: listed(total("went_out")) })
          : report.data
            ? t("wallets_none")
            : t("view_wallets")}
      </Answer>
      <Trouble refusal={report.refusal} />
      <Section
        title={t("operators")}
        aside={
          <span>
            {t("day_report")} <a href={path + query({ zone, format: "html", lang: lang.value })}>{t("print")}</a>
            {" · "}
            <a href={path + query({ zone, format: "csv", lang: lang.value })}>CSV</a>
          </span>
        }
      >
        {there.length ? <Operators accounts={there} report={report.data} /> : accounts.data && <p class="empty">{t("no_operator")}</p>}
      </Section>
      {there.length > 0 && <Week accounts={there} report={report.data} />}
    </>
  );
}

/** Of the payments that ended on the day over this operator, how many per cent were paid. */
function success(report: DailyReport | undefined, account: Account): number | null {
  const count = (...states: string[]) =>
    report?.payments
      .filter((row) => row.operator === account.bank && row.currency === account.currency && states.includes(row.state))
      .reduce((sum, row) => sum + row.count, 0) ?? 0;
  const all = count("CONFIRMED", "FAILED", "EXPIRED");
  return all ? Math.floor((count("CONFIRMED") * 100) / all) : null;
}

const percent = (share: number | null): string => (share === null ? "–" : `${Math.round(share)} %`);

/** The last seven days. Those that have ended are asked for once, one after the other, and in UTC as the server keeps them. */
function Week({ accounts, report }: { accounts: Account[]; report?: DailyReport }) {
  const days = [6, 5, 4, 3, 2, 1].map(dayBefore);
  const reports: (DailyReport | undefined)[] = [];
  for (const day of days)
    reports.push(useAsked<DailyReport>(reports.every(Boolean) ? `/api/v1/reports/daily/${day}?format=json` : null, 0).data);
  reports.push(report);
  const times = [...days, dayBefore(0)].map((day) => Date.parse(`${day}T00:00`) / 1_000);
  const lines = (value: (day: DailyReport | undefined, account: Account) => number | null) =>
    accounts.map((account, index) => ({
      label: `${account.bank} ${account.currency}`,
      colour: ["held", "doubt", "good", "ink-3"][index % 4]!,
      values: reports.map((day) => value(day, account)),
    }));
  const money = (day: DailyReport | undefined, { bank, currency }: Account) =>
    day ? Number(day.accounts.find((one) => one.operator === bank && one.currency === currency)?.closing_balance ?? 0) : null;
  return (
    <div class="two">
      {[...new Set(accounts.map(({ currency }) => currency))].map((currency) => (
        <Section key={currency} title={`${t("week_of_money")} · ${currency}`}>
          <Times
            label={`${t("week_of_money")} · ${currency}`}
            times={times}
            lines={lines(money).filter((_, index) => accounts[index]?.currency === currency)}
            show={(amount) => grouped(String(Math.round(amount)))}
            short={compact}
            height={110}
            days
          />
        </Section>
      ))}
      <Section title={t("week_of_success")}>
        <Times label={t("week_of_success")} times={times} lines={lines(success)} show={percent} height={110} days />
      </Section>
    </div>
  );
}

function Operators({ accounts, report }: { accounts: Account[]; report?: DailyReport }) {
  const most = Math.max(...accounts.map((account) => Number(account.balance)), 1);
  const over = ({ bank }: Account): Connector | undefined => {
    const found = banks.value?.find((one) => one.banks.includes(bank ?? ""));
    const onlyOthersFail = found?.state === "not_paying" && found.unpaid_banks.length > 0 && !found.unpaid_banks.includes(bank ?? "");
    return onlyOthersFail ? { ...found, state: "working" } : found;
  };
  return (
    <table class="plain accounts">
      <thead>
        <tr>
          <th>{t("operator")}</th>
          <th class="right">{t("available")}</th>
          <th class="picture">{t("beside_largest")}</th>
          <th class="right">{t("came_went")}</th>
          <th class="right">{t("succeeded")}</th>
        </tr>
      </thead>
      <tbody>
        {accounts.map((account) => {
          const connector = over(account);
          const day = report?.accounts.find((one) => one.operator === account.bank && one.currency === account.currency);
          return (
            <tr key={account.id}>
              <td>
                <Mark tone={connector ? toneOfBank[connector.state] : "quiet"} />{" "}
                <Link href={to("activity", "", { bank: account.bank ?? "" })}>{account.bank}</Link>{" "}
                {connector && <Link href={to("banks", connector.name)}>{connectorState(connector)}</Link>}
              </td>
              <td class="right">
                <Money amount={account.available ?? account.balance} currency={account.currency} />
              </td>
              <td class="picture">
                <Balance account={account} most={most} />
              </td>
              <td class="right money">{day ? `+${grouped(day.came_in)} −${grouped(day.went_out)}` : "–"}</td>
              <td class="right">{percent(success(report, account))}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
