// How does the day go, what waits for me, and what comes next? An outage takes the top of the page.
import { ChartLine, Clock } from "lucide";
import type { Page, Shown } from "../../api";
import { at, dayOf, fullDay, hour, lasting } from "../../format";
import { accountName, Control } from "../../kit/fields";
import { Card, Empty, filtersHere, Named, PageHead } from "../../kit/page";
import { Money, Trouble } from "../../kit/parts";
import { filter, Link, to } from "../../route";
import { banks, may, now, ofTheHouse, troubled, useAsked } from "../../store";
import { t } from "../../text";
import { advice, type Outlook, OutlookLabel } from "../accounts/liquidity";
import { addressOf, type Item, OutcomeLabel } from "../activity/activity";
import { NewPayment } from "../activity/new_payment";
import { Disputes, Situation } from "../banks";
import { type Day, Figures } from "./figures";
import { isForMe, tasks } from "./tasks";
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
                <Named name={one.payee.name ?? one.payee.id} />
              </Link>
              <small>
                {t(`pay_${one.type}`)} · {at(one.created_at)}
              </small>
            </div>
            <OutcomeLabel outcome={one.outcome} />
            <Money {...one} />
          </li>
        ))}
      </ul>
    </Card>
  );
}

export function Today() {
  const { date: chosen = "", currency } = filtersHere();
  const date = dayOf(Date.parse(chosen) || Date.now());
  const midnight = Date.parse(date);
  const path = (day: string) => (may("transfers:read") ? `/api/v1/overview?date=${day}` : null);
  const asked = useAsked<Page<Day>>(path(date), 15);
  const before = useAsked<Page<Day>>(path(dayOf(midnight - 7 * 24 * hour)), 0).data?.data;
  const days = asked.data?.data.toSorted((a, b) => b.succeeded - a.succeeded) ?? [];
  const day = days.find((one) => one.currency === currency) ?? days[0];
  const outage = troubled.value.length > 0;
  return (
    <>
      {outage && (
        <div class="card outage-top">
          <Situation all={banks.value ?? []} shown={troubled.value} />
        </div>
      )}
      {!outage && may("operations:read") && <Disputes />}
      <PageHead below={outage} title={date === dayOf(Date.now()) ? t("group_today") : fullDay(date)} note={t("today_note")}>
        {days.length > 1 && (
          <div class="segments">
            {days.map((one) => (
              <button key={one.currency} type="button" aria-pressed={one === day} onClick={() => filter("currency", one.currency)}>
                {one.currency}
              </button>
            ))}
          </div>
        )}
        <Control spec={{ name: "date", label: "day", kind: "date" }} value={date} change={(value) => filter("date", String(value))} lazy />
        <NewPayment />
      </PageHead>
      <Trouble refusal={asked.refusal} />
      {day && <Figures day={day} weekBefore={before?.find((one) => one.currency === day.currency)} midnight={midnight} />}
      {asked.data && !day && (
        <div class="card">
          <Empty icon={ChartLine}>
            {t("today_empty")}
            <Link href={to("accounts")}>{t("view_accounts")}</Link>
          </Empty>
        </div>
      )}
      <div class="cards">
        <Card title={t("todo_mine")} aside={<Link href={to("todo")}>{t("view_todo")}</Link>}>
          <TaskList some={tasks.value.all.filter(isForMe).slice(0, 4)} brief />
        </Card>
        {may("windows:read") && <Ahead currencies={days.slice(0, 5).map((one) => one.currency)} />}
      </div>
      {may("transfers:read") && <Latest />}
    </>
  );
}
