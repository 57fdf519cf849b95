// A merchant's wallet, with its volume and the plan by which it is paid out.
import { call, type RecordStory, type Shown } from "../../api";
import { at, count, money } from "../../format";
import { bodyOf, reasonField, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Card, Opens } from "../../kit/page";
import { Dialog, Facts, Trouble } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, now, useAsked } from "../../store";
import { t } from "../../text";
import { beneficiaryFields } from "../activity/beneficiary";
import { recordPath } from "../proposal";
import { weekdays } from "../settings/kinds";
import { followProposal } from "../settings/record_form";
import { Replaces } from "../settings/records";
import { sayNextTime, sayPlan } from "../settings/sentences";
import { useRef } from "preact/hooks";

interface Props {
  merchant: string;
  wallet: Shown<"Merchant">["wallets"][number];
}
export const bankAccount = beneficiaryFields.filter(({ when }) => !when);
export const terms = (): Spec[] => [
  { name: "at", label: "plan_at", kind: "time" },
  { name: "weekdays", label: "f_weekdays", kind: "many", options: weekdays() },
  { name: "delay_days", label: "plan_delay", kind: "number" },
  { name: "minimum", label: "plan_minimum", kind: "amount" },
  { name: "reserve", label: "plan_reserve", kind: "amount" },
];

function PlanForm({ merchant, wallet: { id, currency }, close }: Props & { close: () => void }) {
  const path = recordPath("merchant_plan", id);
  const { data, refusal } = useAsked<RecordStory>(path, 0);
  const seen = useRef<number | undefined>(undefined);
  if (!data && refusal?.status !== 404) return <Trouble refusal={refusal} />;
  seen.current ??= data?.history[0]?.version ?? 0;
  const before: Values = data?.current?.value ?? { at: "06:00", delay_days: 1 };
  const save = (values: Values) =>
    call("PUT", path, {
      value: { merchant, currency, bank_account: bodyOf(bankAccount, values), ...bodyOf(terms(), values) },
      reason: values.reason,
      based_on: seen.current,
    }).then(followProposal);
  return (
    <FormPanel
      title={t("record_merchant_plan")}
      verb={t("run_propose")}
      specs={[...bankAccount, ...terms(), reasonField]}
      start={{ ...before, ...(before.bank_account as Values) }}
      act={save}
      close={close}
    >
      <Replaces id={`merchant_plan:${id}`} />
    </FormPanel>
  );
}

export function Wallet({ merchant, wallet }: Props) {
  const { id, name, plan, volume, currency, next_settlement: next } = wallet;
  const verbs = may("settings:write") && (
    <div class="verbs">
      <Opens label={t("record_merchant_plan")} of={name}>
        {(close) => <PlanForm merchant={merchant} wallet={wallet} close={close} />}
      </Opens>
      {plan && (
        <Opens label={t("plan_stop")} of={name} look="link">
          {(close) => (
            <Dialog
              title={t("plan_stop")}
              verb={t("plan_stop")}
              danger
              effects={[t("plan_stop_effect")]}
              act={() => call("DELETE", recordPath("merchant_plan", id)).then(followProposal)}
              close={close}
            />
          )}
        </Opens>
      )}
    </div>
  );
  return (
    <Card title={<Link href={to("accounts", id)}>{[name, currency].filter(Boolean).join(" · ")}</Link>} aside={verbs}>
      {plan?.pays_from && Date.parse(plan.pays_from) > now.value && <p class="trouble">{t("plan_waits", { at: at(plan.pays_from) })}</p>}
      {next?.overdue_because && <p class="trouble">{next.overdue_because}</p>}
      <Facts
        rows={[
          [t("figure_balance"), money(wallet.balance, currency)],
          wallet.debt_since && [t("merchant_debt", { at: at(wallet.debt_since) }), money(wallet.debt, currency)],
          next && [t("next_settlement"), `${money(next.amount, currency)} · ${sayNextTime(next.at)}`],
          [t("takings_since", { at: at(wallet.volume_since) }), `${money(volume.gross, currency)} (${count(volume.collections)})`],
        ]}
      />
      <p class="plan">{plan ? sayPlan(plan, currency).join(" ") : t("plan_none")}</p>
    </Card>
  );
}
