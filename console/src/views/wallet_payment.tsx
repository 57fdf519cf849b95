// One payment over operators: where its money went, why that way, and what happened.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { type Account, type Leg, post, type Timeline, type WalletPayment, type WayChoice, wayTerms } from "../api";
import { add, at, grouped, money } from "../format";
import { Grid } from "../kit/grid";
import { Answer, Copied, Dialog, Facts, Field, Mark, Money, Section, StageWord, stageOf, Trouble } from "../kit/parts";
import { go, Link, to } from "../route";
import { accountName } from "../kit/fields";
import { may, ofTheHouse, useAsked } from "../store";
import { known, t } from "../text";
import { ExchangesOfPayment } from "./connectors/exchanges";
import { Payment } from "./payment";
import { Story } from "./story";

const payerOf = (payment: WalletPayment): string => payment.payer_msisdn ?? payment.account ?? t("our_ledger");
const payeeOf = (payment: WalletPayment): string => payment.payee_msisdn ?? payment.payee_id ?? payment.account ?? t("our_ledger");

export function OneWalletPayment({ id }: { id: string }) {
  const asked = useAsked<WalletPayment>(`/api/v1/payments/${id}`, 3);
  const timeline = useAsked<Timeline>(`/api/v1/payments/${id}/timeline?limit=200`, 3);
  const routing = useAsked<{ data: WayChoice[] }>(ofTheHouse() ? `/api/v1/payments/${id}/routing` : null, 10);
  const [open, setOpen] = useState<"cancel" | "refund" | "retry" | null>(null);
  const account = useAsked<Account>(asked.data?.account ? `/api/v1/accounts/${asked.data.account}` : null, 0).data;
  // All sentences call the account by its name.
  const payment = asked.data && { ...withOwnLegs(asked.data), account: account ? accountName(account) : asked.data.account };
  if (!payment) return <Answer note={<Trouble refusal={asked.refusal} />}>{asked.refusal ? t("no_such_payment") : t("asking")}</Answer>;
  const close = () => setOpen(null);
  const again = () => {
    asked.again();
    timeline.again();
  };
  const events = timeline.data?.data ?? [];
  const verbs = { cancel: t("cancel_verb", { count: 1 }), retry: t("retry_verb", { count: 1 }), refund: t("refund_verb") };
  return (
    <>
      <Answer tone={payment.in_doubt ? "doubt" : undefined} note={payment.failure?.detail ?? payment.waiting ?? payment.description}>
        {t("payment_title", { sum: money(payment.amount, payment.currency), from: payerOf(payment), to: payeeOf(payment) })}
      </Answer>
      <div class="actions">
        <StageWord stage={payment.stage} />
        {may("transfers:write") &&
          payment.actions?.map((action) => (
            <button type="button" key={action} onClick={() => setOpen(action)}>
              {verbs[action]}…
            </button>
          ))}
      </div>
      <Section title={t("way_of_money")}>
        <Way payment={payment} />
      </Section>
      {routing.data?.data.map((each) => (
        <Section key={each.settlement} title={t("why_this_way")} aside={<span>{t("why_this_way_note")}</span>}>
          <Choice choice={each.choice} />
        </Section>
      ))}
      {payment.legs.map((leg) => (
        <Section key={leg.id} title={`${t("what_happened")} · ${nameOf(leg)}${leg.operator ? `, ${leg.operator}` : ""}`}>
          <Story events={events.filter((event) => event.subject === leg.id)} />
          {may("operations:read") && <Payment id={leg.id} asLeg />}
        </Section>
      ))}
      <Trouble refusal={timeline.refusal} />
      <ExchangesOfPayment exchanges={timeline.data?.exchanges} />
      <Section title={t("references")}>
        <Facts
          rows={[
            [t("payment"), <Copied text={payment.id} />],
            payment.refund_of && [t("refund_of"), <Link href={to("activity", payment.refund_of)}>{payment.refund_of}</Link>],
            payment.reference && [t("your_reference"), <Copied text={payment.reference} />],
            account && [t("account"), <Link href={to("accounts", account.id)}>{payment.account}</Link>],
            ...payment.legs.map((leg): [string, ComponentChildren] => [
              `${nameOf(leg)} ${leg.operator ?? ""}`,
              <Copied text={leg.operator_reference ?? leg.reference} />,
            ]),
            payment.payer_provider && [t("f_payer_provider"), payment.payer_provider],
            payment.payee_provider && [t("f_payee_provider"), payment.payee_provider],
            ...payment.legs.flatMap(({ provider_reference: id }): [string, ComponentChildren][] =>
              id ? [[t("provider_reference"), <Copied text={id} />]] : [],
            ),
            [t("fee"), money(payment.fee, payment.currency)],
            !payment.refund_of && Number(payment.refunded) > 0 && [t("given_back"), money(payment.refunded, payment.currency)],
            [t("came"), at(payment.created_at, true)],
            payment.ended_at && [t("ended"), at(payment.ended_at, true)],
          ]}
        />
      </Section>
      {open === "cancel" && <Cancel payment={payment} close={close} done={again} />}
      {open === "retry" && <OrderAgain payment={payment} close={close} done={again} />}
      {open === "refund" && <Refund payment={payment} close={close} done={again} />}
    </>
  );
}

/** A refund comes with all the legs of its payment. */
function withOwnLegs(payment: WalletPayment): WalletPayment {
  if (!payment.refund_of) return payment;
  const legs: Leg[] = [];
  for (const leg of payment.legs) if (leg.id === payment.id || legs.some(({ id }) => id === leg.follows)) legs.push(leg);
  return { ...payment, legs };
}
const beginsRefund = (leg: Leg): boolean => leg.kind === "repayment" || leg.flow === "refund_collection";
/** Between our ledger and the payee of a transfer that is refunded. */
const atPayee = (leg: Leg): boolean => leg.flow === "refund_collection" || leg.flow === "refund_reversal";
const goesBack = (leg: Leg): boolean => leg.kind === "reversal" || beginsRefund(leg);
const nameOf = (leg: Leg): string => t(leg.flow === "refund_collection" ? "leg_taken_back" : `leg_${leg.kind}`);
const arrowOf = (leg: Leg): string =>
  leg.flow === "refund_reversal" ? "payout" : atPayee(leg) ? "back payout" : goesBack(leg) ? "back" : leg.kind;

/** Payer, our ledger, payee. Each leg is an arrow between two of them, over its operator. */
function Way({ payment }: { payment: WalletPayment }) {
  return (
    <div class="way">
      <p>
        <span>{payment.refund_of ? payment.payee_msisdn : payment.payer_msisdn}</span>
        <span>{payment.account ?? t("the_house")}</span>
        <span>{payment.refund_of ? payment.payer_msisdn : (payment.payee_msisdn ?? payment.payee_id)}</span>
      </p>
      <ol>
        {payment.legs.map((leg) => (
          <li key={leg.id} class={`${arrowOf(leg)}${leg.status === "CONFIRMED" || leg.status === "REFUNDED" ? "" : " open"}`}>
            <div>
              <b>{leg.operator}</b> <Money amount={leg.amount} currency={leg.currency} /> <small>{nameOf(leg)}</small>{" "}
              <StageWord stage={leg.in_doubt ? "in_doubt" : stageOf(leg.status)} />
            </div>
          </li>
        ))}
      </ol>
    </div>
  );
}

/** A bar for each term of each operator. */
function Choice({ choice }: { choice: WayChoice["choice"] }) {
  return (
    <Grid
      label={t("operator")}
      heads={[t("operator"), ...wayTerms.map((term) => `${t(`term_${term}`)} (${choice.weights[term]})`), t("score")]}
      numbersFrom={wayTerms.length + 1}
      rows={choice.ways.map((way) => {
        const chosen = way.connector === choice.connector && way.operator === choice.operator;
        const key = `${way.connector} ${way.operator}`;
        const name = (
          <>
            <Mark tone={chosen ? "good" : way.working && !way.excluded ? "quiet" : "act"} /> {chosen ? <b>{way.operator}</b> : way.operator}{" "}
            <small>{way.connector}</small>
            {way.excluded && <p>{known(`excluded_${way.excluded}`, way.excluded)}</p>}
          </>
        );
        if (way.excluded) return [key, name];
        const bars = wayTerms.map((term) => (
          <span
            class={chosen ? "term chosen" : "term"}
            role="img"
            aria-label={t("term_in_words", { name: t(`term_${term}`), value: String(way.terms[term]) })}
          >
            <i style={{ width: `${way.terms[term] / 10}%` }} />
          </span>
        ));
        return [key, name, ...bars, way.score];
      })}
    />
  );
}

interface ChangeProps {
  payment: WalletPayment;
  close: () => void;
  done: () => void;
}
function Cancel({ payment, close, done }: ChangeProps) {
  const [reason, setReason] = useState("");
  return (
    <Dialog
      title={t("cancel_payment_title")}
      verb={t("cancel_verb", { count: 1 })}
      danger
      close={close}
      effects={[t("cancel_payment_effect")]}
      missing={reason.trim() ? undefined : t("reason_missing")}
      act={async () => {
        await post(`/api/v1/payments/${payment.id}/cancel`, { reason: reason.trim() }).finally(done);
      }}
    >
      <Field label={t("reason")} value={reason} change={setReason} focus />
    </Dialog>
  );
}

function OrderAgain({ payment, close }: ChangeProps) {
  return (
    <Dialog
      title={t("retry_title", { count: 1 })}
      verb={t("retry_verb", { count: 1 })}
      close={close}
      effects={[t("retry_new", { count: 1, sum: money(payment.amount, payment.currency) }), t("retry_once")]}
      act={async () => go(to("activity", (await post<WalletPayment>(`/api/v1/payments/${payment.id}/retry`, {})).id))}
    />
  );
}

function Refund({ payment, close, done }: ChangeProps) {
  const ofTransfer = payment.type === "transfer";
  const left = add(ofTransfer ? add(payment.amount, `-${payment.fee}`) : payment.amount, `-${payment.refunded}`);
  const [amount, setAmount] = useState(left);
  // The same key however often it is pressed, and another one for the next refund.
  const [key] = useState(`refund-${payment.id}-${payment.legs.filter(beginsRefund).length}`);
  return (
    <Dialog
      title={t("refund_title", { phone: payment.payer_msisdn ?? "" })}
      verb={t("refund_verb")}
      close={close}
      effects={[
        ofTransfer
          ? t("refund_of_transfer", { phone: payment.payee_msisdn ?? "" })
          : t("refund_effect", { account: payment.account ?? "" }),
      ]}
      missing={amount.trim() ? undefined : t("refund_missing")}
      act={async () => {
        const digits = amount.replace(/[\s\u202f]/g, "").replace(",", ".");
        await post(
          `/api/v1/payments/${payment.id}/refund`,
          { amount: digits, currency: payment.currency },
          { "Idempotency-Key": key },
        ).finally(done);
      }}
    >
      <Field label={t("refund_part", { most: `${grouped(left)} ${payment.currency}` })} value={amount} change={setAmount} focus />
    </Dialog>
  );
}
