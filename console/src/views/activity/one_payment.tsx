// One address for a payment, whatever its kind.
import { post, type Shown, type Timeline } from "../../api";
import { add, isZero, money, negated } from "../../format";
import { amountField, bodyOf, type Spec } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Opens } from "../../kit/page";
import { Answer, Copied, Facts, Section, StageWord, Trouble, When } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, ofTheHouse, useAsked } from "../../store";
import { t } from "../../text";
import { Payment } from "../payment";
import { OnePayout } from "../payouts/payout";
import { OneWalletPayment } from "../wallet_payment";
import { Story } from "../story";

function OneTransfer({ transfer }: { transfer: Shown<"Transfer"> }) {
  const { id, amount, currency, sender_msisdn: from, receiver_msisdn: payee } = transfer;
  const path = `/api/v1/transfers/${id}`;
  const timeline = useAsked<Timeline>(`${path}/timeline?limit=200`, 10);
  const reason: Spec = { name: "reason", label: "reason" };
  const cancel = t("cancel_verb", { count: 1 });
  return (
    <>
      <Answer note={transfer.failure?.detail ?? transfer.purpose}>
        {t("payment_title", { sum: money(amount, currency), from, to: payee })}
      </Answer>
      <div class="actions">
        <StageWord stage={transfer.stage} />
        {transfer.actions?.includes("refund") && may("transfers:write") && (
          <Opens label={`${t("refund_verb")}…`}>
            {(close) => (
              <FormPanel
                keyed={`refund ${id}`}
                title={t("refund_title", { phone: from })}
                verb={t("refund_verb")}
                close={close}
                specs={[amountField, reason]}
                start={{ amount: add(amount, negated(transfer.refunded)) }}
                act={(values, once) => post("/api/v1/refunds", { payment: id, ...bodyOf([amountField, reason], values) }, once)}
              />
            )}
          </Opens>
        )}
        {transfer.actions?.includes("cancel") && may("transfers:write") && (
          <Opens label={`${cancel}…`}>
            {(close) => (
              <FormPanel
                title={t("cancel_payment_title")}
                verb={cancel}
                close={close}
                specs={[reason]}
                act={(values) => post(`${path}/cancel`, bodyOf([reason], values))}
              />
            )}
          </Opens>
        )}
      </div>
      <Section title={t("what_happened")}>
        <Story events={timeline.data?.data ?? []} />
        <Trouble refusal={timeline.refusal} />
        {may("operations:read") && <Payment id={id} asLeg />}
      </Section>
      <Section title={t("references")}>
        <Facts
          rows={[
            [t("payment"), <Copied text={id} />],
            transfer.refund_of && [t("refund_of"), <Link href={to("activity", transfer.refund_of)}>{transfer.refund_of}</Link>],
            [t("fee"), money(transfer.fee, currency)],
            !isZero(transfer.refunded) && [t("given_back"), money(transfer.refunded, currency)],
            [t("came"), <When when={transfer.created_at} seconds />],
          ]}
        />
      </Section>
    </>
  );
}

/** The id of a settlement does not tell its kind. Each resource knows only its own. */
function OfAnyKind({ id }: { id: string }) {
  const payment = useAsked<unknown>(`/api/v1/payments/${id}`, 60);
  const transfer = useAsked<Shown<"Transfer">>(payment.refusal?.status === 404 ? `/api/v1/transfers/${id}` : null, 15);
  // A participant sees a slice only as a part of its payout.
  const mayBeSlice = transfer.refusal?.status === 404 && !ofTheHouse();
  const payout = useAsked<unknown>(mayBeSlice ? `/api/v1/payouts/${id}` : null, 0);
  if (payout.data) return <OnePayout id={id} />;
  if (payment.data) return <OneWalletPayment id={id} />;
  if (transfer.data) return <OneTransfer transfer={transfer.data} />;
  if (transfer.refusal?.status === 404 && (!mayBeSlice || payout.refusal)) return <Payment id={id} />;
  return (
    <Answer note={<Trouble refusal={[payment.refusal, transfer.refusal].find((one) => one && one.status !== 404)} />}>{t("asking")}</Answer>
  );
}

export const OnePayment = ({ id }: { id: string }) =>
  !id.startsWith("set_") ? (
    <OnePayout id={id} />
  ) : may("transfers:read") ? (
    <OfAnyKind id={encodeURIComponent(id)} />
  ) : (
    <Payment id={encodeURIComponent(id)} />
  );
