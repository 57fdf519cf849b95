// The positions of a netting as a picture, its options side by side, and what is left over.
import type { ComponentChildren } from "preact";
import type { Shown } from "../../api";
import { grouped, isZero, money } from "../../format";
import { Grid } from "../../kit/grid";
import { Card, Named } from "../../kit/page";
import { Parties, Since, usePayerNames } from "../../kit/parts";
import { t } from "../../text";

type Outlook = Shown<"NettingOptions">;
export type NettingOption = Outlook["options"][number];
const rows_max = 200;

export function Positions({ of: { positions, options, currency } }: { of: Outlook }) {
  const bankName = usePayerNames();
  const largest = Math.max(...positions.map(({ net }) => Math.abs(Number(net)))) || 1;
  return (
    <Card title={t("run_positions")}>
      <ul class="positions">
        {positions
          .toSorted((a, b) => Number(a.net) - Number(b.net))
          .map(({ bank, net }) => {
            const short = options[0]?.positions.find((one) => one.bank === bank && !isZero(one.short_by));
            const width = (50 * Math.abs(Number(net))) / largest;
            const pays = net.startsWith("-");
            return (
              <li key={bank} class={short ? "lacks" : pays ? "owes" : undefined}>
                <span>
                  <Named name={bankName(bank)} code={bank} />
                </span>
                <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
                  <rect x={pays ? 50 - width : 50} y="2" width={width} height="6" />
                  <path d="M50 0v10" />
                </svg>
                <b>
                  {money(net, currency)}
                  {short && <small>{t("run_short", { sum: grouped(short.short_by) })}</small>}
                </b>
              </li>
            );
          })}
      </ul>
    </Card>
  );
}

export const titleOf = ({ option, without }: NettingOption): string => `${t(`run_option_${option}`)} ${without.join(", ")}`.trim();

export function BeforeAndAfter({ of, currency }: { of: NettingOption; currency: string }) {
  return (
    <>
      <p>{t("run_outlook", { settles: money(of.settles, currency), left: money(of.left, currency) })}</p>
      <Grid
        label={titleOf(of)}
        heads={[t("bank"), t("setting_before"), t("takings_net"), t("setting_after")]}
        numbersFrom={1}
        rows={of.positions.map(({ bank, before, net, after, short_by }) => [
          bank,
          bank,
          before ? grouped(before) : "–",
          grouped(net),
          <span class={isZero(short_by) ? undefined : "lacks"}>{after ? grouped(after) : "–"}</span>,
        ])}
      />
    </>
  );
}

export function Options({ of, verb }: { of: Outlook; verb?: (option: NettingOption) => ComponentChildren }) {
  const helps = ({ option, without }: NettingOption): boolean =>
    option === "without" ? without.length > 0 : (of.options[0]!.feasible ? ["all"] : ["wait", "partial"]).includes(option);
  return (
    <div class="netting-options">
      {of.options.filter(helps).map((one) => (
        <Card key={one.option} title={titleOf(one)} aside={verb?.(one)}>
          <BeforeAndAfter of={one} currency={of.currency} />
        </Card>
      ))}
    </div>
  );
}

export function LeftOver({ of: { left_over, currency } }: { of: Outlook }) {
  if (!left_over.length) return null;
  return (
    <Card title={t("run_owed")}>
      <Grid
        label={t("run_owed")}
        heads={[t("f_reference"), t("payer_payee"), t("run_held_up_by"), t("run_age"), t("amount")]}
        numbersFrom={4}
        rows={left_over
          .slice(0, rows_max)
          .map((one) => [
            one.obligation_id,
            one.obligation_id,
            <Parties of={one} />,
            one.held_up_by ?? "–",
            <Since when={one.owed_since} />,
            money(one.amount, currency),
          ])}
      />
      {left_over.length > rows_max && <small>{t("only_first", { count: rows_max })}</small>}
    </Card>
  );
}
