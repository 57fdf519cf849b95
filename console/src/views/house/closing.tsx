// The accountant's home: what is still open at the end of a period, where each point is put right, and the closing.
import { post, query, type Shown } from "../../api";
import { at, dayOf, fullDay, hour, isZero } from "../../format";
import { reasonField } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Card, Downloads, Filters, filtersHere, Opens, PageHead, StateLabel } from "../../kit/page";
import { Trouble } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useAsked } from "../../store";
import { known, lang, t } from "../../text";
import { followProposal } from "../settings/record_form";
import { tasks } from "../today/tasks";
import { TaskList } from "../today/todo";
import { monthName, monthsBack } from "./accounting";

type OneClosing = Shown<"Closing">;
type OpenPoint = OneClosing["open"][number];
const tones = { open: "wait", proposed: "held", closed: "good" } as const;

/** The points in the order in which they are worked, each with the address at which it is put right. */
const pointsUntil = (lastDay: string): Record<string, string> => ({
  statements: to("statements"),
  breaks: to("breaks"),
  suspense: to("entries"),
  fundings: to("cover"),
  own_transfers: to("treasury"),
  payments: to("activity", "", { outcome: "pending", created_to: lastDay }),
  entries: to("entries"),
  unproved_days: to("statements"),
  short_days: to("cover", "", { date: lastDay }),
  cover: to("cover", "", { date: lastDay }),
});

const isDay = (period: string): boolean => period.length > 7;
function lastDayOf(period: string): string {
  const [year = 0, month = 0] = period.split("-").map(Number);
  return isDay(period) ? period : dayOf(Date.UTC(year, month, 0));
}

const pathOf = (period: string): string => `/api/v1/closings/${encodeURIComponent(period)}`;
const useClosing = (period: string | undefined) =>
  useAsked<OneClosing>(period ? pathOf(period) : null, 0, ["record.", "statement.", "break."]);

function Point({ point: { kind, count, days, sentence }, address }: { point: OpenPoint; address: string }) {
  return (
    <li>
      <div>
        <Link href={address}>{known(`point_${kind}`, sentence, { count })}</Link>
        {days && (
          <small class="chips">
            {days.map((one) => (
              <Link key={one} href={to("cover", "", { date: one.slice(0, 10) })}>
                {one}
              </Link>
            ))}
          </small>
        )}
      </div>
      <StateLabel tone="wait">{t("point_open")}</StateLabel>
    </li>
  );
}

function AskToClose({ period }: { period: string }) {
  const title = t("close_period", { period });
  return (
    <Opens label={title} look="primary">
      {(close) => (
        <FormPanel
          title={title}
          verb={t("ask_second_person")}
          specs={[reasonField]}
          act={(values) => post(pathOf(period), values).then(followProposal)}
          close={close}
        >
          <p>{t("closing_effect")}</p>
        </FormPanel>
      )}
    </Opens>
  );
}

const isEmpty = ({ turnover, open }: OneClosing): boolean => !open.length && turnover.every(({ amount }) => isZero(amount));

function ClosingList({ closing }: { closing: OneClosing }) {
  const { period, state, open, requested_by, approved_by, closed_at } = closing;
  const lastDay = lastDayOf(period);
  const points = pointsUntil(lastDay);
  const order = Object.keys(points);
  const hasEnded = lastDay < dayOf(Date.now());
  return (
    <Card
      title={isDay(period) ? fullDay(period) : monthName(period)}
      aside={<StateLabel tone={tones[state]}>{t(`period_is_${state}`)}</StateLabel>}
    >
      <p class="advice">
        {state === "closed" && `${t("closed_by_two", { first: requested_by ?? "", second: approved_by ?? "", at: at(closed_at) })} `}
        {!hasEnded && `${t("period_not_over")} `}
        {isEmpty(closing) && `${t("period_is_empty")} `}
        {open.length ? t("points_open", { count: open.length }) : t("all_finished")}
      </p>
      <ul class="lines">
        {open
          .toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind))
          .map((point) => (
            <Point key={point.kind} point={point} address={points[point.kind] ?? to("todo")} />
          ))}
        {order
          .filter((kind) => !open.some((point) => point.kind === kind))
          .map((kind) => (
            <li key={kind}>
              <div>{known(`done_${kind}`, kind)}</div>
              <StateLabel tone="good">{t("point_done")}</StateLabel>
            </li>
          ))}
      </ul>
      <div class="actions">
        {state === "proposed" && <Link href={to("signatures", `closing:${period}`)}>{t("waits_for_signature")}</Link>}
        {state === "open" && hasEnded && may("reconciliation:write") && <AskToClose period={period} />}
        <Link class="button" href={to("accounting", "", { [isDay(period) ? "day" : "month"]: period })}>
          {t("export_by_balance")}
        </Link>
        <Downloads path={`/api/v1/income-statement${query({ period, format: "html", lang: lang.value })}`}>
          {t("income_statement")}
        </Downloads>
      </div>
    </Card>
  );
}

export function Closing() {
  const months = monthsBack().slice(1);
  const chosen = filtersHere().day || filtersHere().month;
  const first = useClosing(chosen || months[0]);
  // If the last month is closed or has no bookings, the work is on the days of this one.
  const yesterday = dayOf(Date.now() - 24 * hour);
  const month = chosen ? undefined : first.data;
  const goesOn = !!month && (month.state === "closed" || isEmpty(month)) && yesterday > lastDayOf(month.period);
  const second = useClosing(goesOn ? yesterday : undefined);
  const { data, refusal } = goesOn ? second : first;
  return (
    <>
      <PageHead title={t("view_closing")} note={t("closing_note")} />
      <Filters
        specs={[
          {
            name: "month",
            label: "f_month",
            options: ["", ...months].map((month) => [month, month ? monthName(month) : t("next_to_close")]),
          },
          { name: "day", label: "or_one_day", kind: "date" },
        ]}
      />
      <Trouble refusal={refusal} />
      <div class="cards">
        {data && <ClosingList closing={data} />}
        {!data && !refusal && (
          <p class="card" role="status">
            {t("closing_checks")}
          </p>
        )}
        <Card title={t("todo_mine")} aside={<Link href={to("todo")}>{t("view_todo")}</Link>}>
          <TaskList some={tasks.value.all.filter(({ mine }) => mine).slice(0, 5)} />
        </Card>
      </div>
    </>
  );
}
