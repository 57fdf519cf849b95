// A week or a month: its figures, their course, and who had which share. Only pictures and percentages use floating point.
import { query, type Shown } from "../../api";
import { bankName } from "../../bank_names";
import { add, compact, count, dayOf, hour, percent, rounded } from "../../format";
import { Times } from "../../kit/charts";
import { Grid } from "../../kit/grid";
import { Card, Empty, FigureCard } from "../../kit/page";
import { Money, Trouble } from "../../kit/parts";
import { banks, may, useAsked } from "../../store";
import { t } from "../../text";
import { useParticipants } from "../settings/kinds";

export type Volume = Shown<"Volume">;
/** So many days, of which `date` is the last. */
interface Span {
  date: string;
  days: number;
}
const sharesShown = 12;

export const useVolumes = (span: Span | null, by: string) =>
  useAsked<Shown<"Volumes">>(span && may("transfers:read") ? `/api/v1/volumes${query({ ...span, by })}` : null, 120);

function successOf(rows: Volume[]): string {
  const sum = (of: "succeeded" | "failed") => rows.reduce((all, one) => all + one[of], 0);
  const ended = sum("succeeded") + sum("failed");
  return ended ? percent(sum("succeeded") / ended) : "–";
}

export function PeriodFigures({ span, rows, currency }: { span: Span; rows: Volume[]; currency: string }) {
  const total = (of: "amount" | "fees") => <Money amount={rows.reduce((all, one) => add(all, one[of]), "0")} currency={currency} />;
  const days = Array.from({ length: span.days }, (_, index) => dayOf(Date.parse(span.date) - (span.days - 1 - index) * 24 * hour));
  const values = days.map((day) => Number(rows.find(({ of }) => of === day)?.amount ?? 0));
  return (
    <>
      <div class="figures">
        <FigureCard label={t("figure_volume")}>{total("amount")}</FigureCard>
        <FigureCard label={t("figure_success")}>{successOf(rows)}</FigureCard>
        <FigureCard label={t("figure_fees")}>{total("fees")}</FigureCard>
        <FigureCard label={t("part_completed")}>{count(rows.reduce((all, one) => all + one.succeeded, 0))}</FigureCard>
      </div>
      <Card title={t("volume_by_day")}>
        <Times
          label={t("volume_by_day")}
          height={190}
          course="from zero"
          days={span.days <= 7}
          times={days.map((day) => Date.parse(`${day}T00:00`) / 1_000)}
          show={(value) => rounded(value, currency)}
          short={compact}
          lines={[{ label: t("figure_volume"), colour: "accent", fill: true, values }]}
        />
      </Card>
    </>
  );
}

function Share({
  span,
  currency,
  by,
  nameOf,
}: {
  span: Span;
  currency: string;
  by: "bank" | "participant";
  nameOf: (of: string) => string;
}) {
  const asked = useVolumes(span, by);
  const rows = asked.data?.data.filter((one) => one.currency === currency && one.succeeded + one.failed > 0) ?? [];
  return (
    <Card title={t(`volume_by_${by}`)} aside={rows.length > sharesShown && <small>{t("only_first", { count: sharesShown })}</small>}>
      <Trouble refusal={asked.refusal} />
      {asked.data && !rows.length && <Empty>{t("period_empty")}</Empty>}
      {rows.length > 0 && (
        <Grid
          label={t(`volume_by_${by}`)}
          heads={[t("f_name"), t("figure_volume"), t("part_completed"), t("figure_success")]}
          numbersFrom={1}
          rows={rows
            .slice(0, sharesShown)
            .map((one) => [one.of, nameOf(one.of), <Money {...one} />, count(one.succeeded), successOf([one])])}
        />
      )}
    </Card>
  );
}

function railName(of: string): string {
  if (of === "house") return t("between_wallets");
  return banks.value?.some(({ name }) => name === of) ? t("over_connector", { name: of }) : bankName(of) || t("not_routed");
}

export function Shares(props: { span: Span; currency: string }) {
  const participants = new Map(useParticipants());
  return (
    <div class="cards">
      <Share {...props} by="participant" nameOf={(of) => participants.get(of) ?? of} />
      <Share {...props} by="bank" nameOf={railName} />
    </div>
  );
}
