// The four figures of a day, and the course of the chosen one against the week before. Only pictures and percentages use floating point.
import { useState } from "preact/hooks";
import type { Shown } from "../../api";
import { Times } from "../../kit/charts";
import { compact, hour, percent, rounded } from "../../format";
import { Card, FigureCard } from "../../kit/page";
import { Money } from "../../kit/parts";
import { ofTheHouse } from "../../store";
import { t } from "../../text";

export type Day = Shown<"OverviewDay">;
const figures = ["volume", "success", "fees", "balance"] as const;
type Figure = (typeof figures)[number];

/** So many hours after midnight. A part of an hour counts with its share. */
function valueAt(figure: Figure, day: Day | undefined, hours: number): number | null {
  if (!day) return null;
  const sum = (of: "amount" | "fees" | "succeeded" | "failed") =>
    day.hours.reduce((all, one) => all + Number(one[of]) * Math.max(0, Math.min(1, hours - new Date(one.at).getUTCHours())), 0);
  if (figure === "balance") return day.balances.length > 2 ? Number(day.balances[Math.round(hours)]?.balance) : null;
  if (figure !== "success") return sum(figure === "fees" ? "fees" : "amount");
  const ended = sum("succeeded") + sum("failed");
  return ended ? sum("succeeded") / ended : null;
}

export function Figures({ day, weekBefore, midnight }: { day: Day; weekBefore?: Day; midnight: number }) {
  const [chosen, choose] = useState<Figure>("volume");
  const gone = Math.max(0, Math.min(24, (Date.now() - midnight) / hour));
  const label = (figure: Figure) => t(figure === "balance" && ofTheHouse() ? "figure_at_banks" : `figure_${figure}`);
  const against = (figure: Figure) => {
    const [is, was] = [valueAt(figure, day, 24), valueAt(figure, weekBefore, gone)];
    if (!was || is === null) return t("no_week_before");
    return figure === "success"
      ? t("week_before_was", { value: percent(was) })
      : t("against_week_before", { change: percent((is - was) / Math.abs(was), true) });
  };
  const rate = valueAt("success", day, 24);
  const sum = (amount?: string) => (amount ? <Money amount={amount} currency={day.currency} /> : "–");
  const shown = {
    volume: sum(day.amount),
    success: rate === null ? "–" : percent(rate),
    fees: sum(day.fees),
    balance: sum(day.balances.at(-1)?.balance),
  };
  const hours = Array.from({ length: 25 }, (_, index) => index);
  return (
    <>
      <div class="figures">
        {figures.map((figure) => (
          <FigureCard key={figure} label={label(figure)} note={against(figure)} chosen={figure === chosen} choose={() => choose(figure)}>
            {shown[figure]}
          </FigureCard>
        ))}
      </div>
      <Card
        title={t("over_the_day", { figure: label(chosen) })}
        aside={<small>{t("day_counts", { paid: day.succeeded, failed: day.failed, open: day.open })}</small>}
      >
        <Times
          key={chosen}
          label={label(chosen)}
          height={190}
          course={chosen === "volume" || chosen === "fees" ? "from zero" : "close"}
          times={hours.map((at) => (midnight + at * hour) / 1_000)}
          show={(value) => (chosen === "success" ? percent(value) : rounded(value, day.currency))}
          short={chosen === "success" ? (value) => percent(value) : compact}
          lines={[
            {
              label: t("this_day"),
              colour: "accent",
              fill: true,
              values: hours.map((at) => (at < gone + 1 ? valueAt(chosen, day, at) : null)),
            },
            { label: t("week_before"), colour: "ink-3", dashed: true, values: hours.map((at) => valueAt(chosen, weekBefore, at)) },
          ]}
        />
      </Card>
    </>
  );
}
