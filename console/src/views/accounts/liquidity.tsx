// Will our money at each bank and operator last? How much must be added, and by when?
import { Droplets } from "lucide";
import { type Page, query, type Shown } from "../../api";
import { Times } from "../../kit/charts";
import { at, compact, isZero, money, rounded } from "../../format";
import { accountName } from "../../kit/fields";
import { Card, Empty, filtersHere, Named, Opens, PageHead, StateLabel } from "../../kit/page";
import { Trouble } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useAsked } from "../../store";
import { t } from "../../text";
import { NewTransfer } from "../house/new_transfer";

export type Outlook = Shown<"Liquidity">;
const tones = { enough: "good", short: "wait", urgent: "act" } as const;
export const OutlookLabel = ({ outlook }: { outlook: Outlook }) => (
  <StateLabel tone={tones[outlook.state]}>{t(`outlook_${outlook.state}`)}</StateLabel>
);

/** The account runs short, or would on a busy day. */
export const needsMoney = ({ runs_dry_at, refill }: Outlook): boolean => !!runs_dry_at || !isZero(refill);

export function advice(outlook: Outlook): string {
  const { runs_dry_at, recommended, recommended_by, incoming, account, expected } = outlook;
  if (!needsMoney(outlook)) return t("outlook_lasts", { until: at(expected.at(-1)?.at) });
  const why = runs_dry_at ? t("advice_dry", { dry: at(runs_dry_at) }) : t("advice_busy_day");
  const coming = { sum: money(incoming, account.currency) };
  if (isZero(recommended)) return `${why} ${t("advice_incoming_is_enough", coming)}`;
  const send = t(recommended_by === expected[0]?.at ? "advice_send_now" : "advice_send_by", {
    sum: money(recommended, account.currency),
    by: at(recommended_by),
  });
  return [why, send, !isZero(incoming) && t("advice_counts_incoming", coming)].filter(Boolean).join(" ");
}

export function TopUp({ outlook: { account, recommended, incoming }, from }: { outlook: Outlook; from?: unknown }) {
  if (isZero(recommended) || !may("treasury:write")) return null;
  // An account has one refill under way at most, so a further sum is an ordinary transfer.
  const start = { type: isZero(incoming) ? "refill" : "transfer", from, to: account.id, amount: recommended };
  const label = t("refill_with", { sum: money(recommended, account.currency) });
  return (
    <Opens label={label} of={accountName(account)}>
      {(close) => <NewTransfer start={start} close={close} />}
    </Opens>
  );
}

function OneOutlook({ outlook }: { outlook: Outlook }) {
  const { account, expected } = outlook;
  const sum = (amount: string | null) => money(amount ?? "0", account.currency);
  return (
    <Card
      title={
        <Link href={to("accounts", account.id)}>
          <Named name={account.name} code={account.bank} />
        </Link>
      }
      aside={<OutlookLabel outlook={outlook} />}
    >
      <p class="advice">{advice(outlook)}</p>
      <TopUp outlook={outlook} />
      <Times
        label={accountName(account)}
        course="from zero"
        height={130}
        times={expected.map((point) => Date.parse(point.at) / 1_000)}
        show={(value) => rounded(value, account.currency)}
        short={compact}
        lines={[
          {
            label: t("outlook_expected"),
            colour: outlook.runs_dry_at ? tones[outlook.state] : "accent",
            fill: true,
            values: expected.map(({ balance }) => Number(balance)),
          },
        ]}
      />
      <dl class="pairs">
        {[
          [t("figure_available"), sum(account.available)],
          [t("outlook_incoming"), sum(outlook.incoming)],
          [t("outlook_queued"), sum(outlook.queued)],
          [t("outlook_scheduled"), sum(outlook.scheduled)],
          [t("f_cut_off"), at(outlook.next_cut_off)],
        ].map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <small>{t(outlook.weeks_known ? "outlook_weeks" : "outlook_no_weeks", { count: outlook.weeks_known })}</small>
    </Card>
  );
}

export function Liquidity() {
  const { data, refusal } = useAsked<Page<Outlook>>(`/api/v1/liquidity${query({ limit: 12, cursor: filtersHere().cursor })}`, 60, [
    "account.funded",
  ]);
  return (
    <>
      <PageHead title={t("view_liquidity")} note={t("liquidity_note")} />
      <Trouble refusal={refusal} />
      {data?.data.length === 0 && (
        <div class="card">
          <Empty icon={Droplets}>{t("liquidity_empty")}</Empty>
        </div>
      )}
      <div class="cards">
        {data?.data.map((one) => (
          <OneOutlook key={one.account.id} outlook={one} />
        ))}
      </div>
      {data?.next_cursor && (
        <div class="actions">
          <Link class="button" href={to("liquidity", "", { cursor: data.next_cursor })}>
            {t("next_page")}
          </Link>
        </div>
      )}
    </>
  );
}
