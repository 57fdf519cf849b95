// How does the day go, what waits for me, and what comes next? An outage takes the top of the page.
import { ChartLine, Clock } from "lucide";
import type { Page, Shown } from "../../api";
import { at, dayOf, fullDay, hour, lasting } from "../../format";
import { accountName, Control } from "../../kit/fields";
import { Card, Empty, filtersHere, Named, PageHead } from "../../kit/page";
import { Money, StageWord, Trouble } from "../../kit/parts";
import { filter, Link, to } from "../../route";
import { banks, may, now, ofTheHouse, troubled, useAsked } from "../../store";
import { t } from "../../text";
import { advice, type Outlook, OutlookLabel } from "../accounts/liquidity";
import { addressOf, type Item } from "../activity/activity";
import { NewPayment } from "../activity/new_payment";
import { Disputes, Situation } from "../banks";
import { type Day, Figures } from "./figures";
import { MerchantDay } from "./merchant_day";
import { PeriodFigures, Shares, useVolumes } from "./period";
import { tasks } from "./tasks";
import { TaskList } from "./todo";

function CutOff({ currency }: { currency: string }) {
  const next = useAsked<Shown<"NextWindow">>(`/api/v1/windows/next?currency=${currency}`, 60, ["rules."]).data;
  if (!next?.next_cut_off) return null;
  return (
    <li>
      <div>
        {t("cut_off_of", { currency, at: at(next.next_cut_off) })}
        {next.state !== "open" && <small>{t("opens_at", { at: at(next.opens_at) })}</small>}
      </div>
      <small>{t("in_time", { time: lasting(Date.parse(next.next_cut_off) - now.value) })}</small>
    </li>
  );
}

function Ahead({ currencies }: { currencies: string[] }) {
  const foresees = ofTheHouse() && may("accounts:read");
  const short = useAsked<Page<Outlook>>(foresees ? "/api/v1/liquidity?limit=3" : null, 120).data?.data.filter((one) => one.runs_dry_at);
  return (
    <Card title={t("next_cut_offs")} aside={foresees && <Link href={to("liquidity")}>{t("view_liquidity")}</Link>}>
      <ul class="lines">
        {short?.map((one) => (
          <li key={one.account.id}>
            <div>
              <Link href={to("liquidity")}>{accountName(one.account)}</Link>
              <small>{advice(one)}</small>
            </div>
            <OutlookLabel outlook={one} />
          </li>
        ))}
        {currencies.map((currency) => (
          <CutOff key={currency} currency={currency} />
        ))}
      </ul>
      {!currencies.length && <Empty icon={Clock}>{t("no_cut_offs")}</Empty>}
    </Card>
  );
}

/** A merchant knows its own name, so it sees who has paid it. */
const otherParty = (one: Item) => (!ofTheHouse() && one.type === "collect" ? one.payer : one.payee);

function Latest() {
  const some = useAsked<Page<Item>>("/api/v1/activity?limit=5", 15).data?.data;
  if (!some?.length) return null;
  return (
    <Card title={t("latest_payments")} aside={<Link href={to("activity")}>{t("view_activity")}</Link>}>
      <ul class="lines">
        {some.map((one) => (
          <li key={one.id}>
            <div>
              <Link href={addressOf(one)}>
                <Named name={otherParty(one).name ?? otherParty(one).id} />
              </Link>
              <small>
                {t(`pay_${one.type}`)} · {at(one.created_at)}
              </small>
            </div>
            <StageWord stage={one.stage} />
            <Money {...one} />
          </li>
        ))}
      </ul>
    </Card>
  );
}

const periods = [1, 7, 30] as const;

export function Today() {
  const { date: chosen = "", currency: wanted, days: period } = filtersHere();
  const date = dayOf(Date.parse(chosen) || Date.now());
  const midnight = Date.parse(date);
  const path = (day: string) => (may("transfers:read") ? `/api/v1/overview?date=${day}` : null);
  const asked = useAsked<Page<Day>>(path(date), 15);
  const before = useAsked<Page<Day>>(path(dayOf(midnight - 7 * 24 * hour)), 0).data?.data;
  const days = asked.data?.data.toSorted((a, b) => b.succeeded - a.succeeded) ?? [];
  const span = { date, days: periods.find((one) => one === Number(period)) ?? 1 };
  const isDay = span.days === 1;
  const volumes = useVolumes(isDay ? null : span, "day");
  const rows = volumes.data?.data.toSorted((a, b) => b.succeeded - a.succeeded) ?? [];
  const currencies = [...new Set([...(isDay ? [] : rows), ...days].map((one) => one.currency))];
  const currency = currencies.find((one) => one === wanted) ?? currencies[0];
  const day = days.find((one) => one.currency === currency);
  const dayTitle = date === dayOf(Date.now()) ? t("group_today") : fullDay(date);
  const outage = troubled.value.length > 0;
  return (
    <>
      {outage && (
        <div class="card outage-top">
          <Situation all={banks.value ?? []} shown={troubled.value} />
        </div>
      )}
      {!outage && may("operations:read") && <Disputes />}
      <PageHead
        below={outage}
        title={isDay ? dayTitle : t("period_title", { count: span.days, day: fullDay(date) })}
        note={t(isDay ? "today_note" : "period_note")}
      >
        <div class="segments">
          {periods.map((one) => (
            <button key={one} type="button" aria-pressed={one === span.days} onClick={() => filter("days", String(one))}>
              {t(`period_${one}`)}
            </button>
          ))}
        </div>
        {currencies.length > 1 && (
          <div class="segments">
            {currencies.map((one) => (
              <button key={one} type="button" aria-pressed={one === currency} onClick={() => filter("currency", one)}>
                {one}
              </button>
            ))}
          </div>
        )}
        <Control spec={{ name: "date", label: "day", kind: "date" }} value={date} change={(value) => filter("date", String(value))} lazy />
        <NewPayment />
      </PageHead>
      <Trouble refusal={asked.refusal ?? volumes.refusal} />
      {!isDay && volumes.data && currency && (
        <PeriodFigures span={span} currency={currency} rows={rows.filter((one) => one.currency === currency)} />
      )}
      {isDay && !ofTheHouse() && <MerchantDay day={day} currency={currency} />}
      {isDay && day && <Figures day={day} weekBefore={before?.find((one) => one.currency === day.currency)} midnight={midnight} />}
      {!isDay && currency && ofTheHouse() && <Shares span={span} currency={currency} />}
      {asked.data && !currency && (
        <div class="card">
          <Empty icon={ChartLine}>
            {t("today_empty")}
            <Link href={to("accounts")}>{t("view_accounts")}</Link>
          </Empty>
        </div>
      )}
      <div class="cards">
        <Card title={t("todo_mine")} aside={<Link href={to("todo")}>{t("view_todo")}</Link>}>
          <TaskList some={tasks.value.all.filter(({ mine }) => mine).slice(0, 4)} brief />
        </Card>
        {may("windows:read") && <Ahead currencies={days.slice(0, 5).map((one) => one.currency)} />}
      </div>
      {may("transfers:read") && <Latest />}
    </>
  );
}
