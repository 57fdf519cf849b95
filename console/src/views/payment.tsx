// One payment, told in sentences.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import {
  type Action,
  answers,
  type Break,
  type Connector,
  isDispute,
  type Page,
  type Payout,
  paymentsOf,
  post,
  type Settlement,
  type Timeline,
} from "../api";
import { at, listed, money, shortId, sums } from "../format";
import { Answer, Copied, Dialog, Facts, Field, Section, StageWord, Trouble, useParties } from "../kit/parts";
import { go, Link, to } from "../route";
import { banks, lookAgain, may, useAsked } from "../store";
import { known, t } from "../text";
import { HitsOf } from "./compliance/hits";
import { bankInWords, nextCheck } from "./banks";
import { ExchangesOfPayment } from "./connectors/exchanges";
import { Resolve } from "./doubt";
import { Cancel } from "./waiting";
import { Story } from "./story";

type Asking = "book" | "compensate" | "release" | "reject";

/** With `asLeg`, it is a part of another payment's page, and has only what the institution's staff decide. */
export function Payment({ id, asLeg = false }: { id: string; asLeg?: boolean }) {
  const asked = useAsked<Settlement>(`/api/v1/settlements/${id}`, 3, ["action."]);
  const story = asLeg ? null : `/api/v1/settlements/${id}/timeline?limit=200`;
  const timeline = useAsked<Timeline>(story, asked.data?.finalized_at ? 30 : 3, ["action."]);
  const actions = useAsked<Page<Action>>(may("operations:read") ? "/api/v1/actions?limit=200" : null, 60, ["action."]);
  const past = useAsked<Page<Action>>(asked.data?.status === "COMPLETED" ? "/api/v1/actions?state=all&limit=200" : null, 0, ["action."]);
  const [open, setOpen] = useState<Asking | "resolve" | "cancel" | "retry" | null>(null);
  const payment = asked.data;
  const parties = useParties(asLeg ? undefined : payment);
  const payout = useAsked<Payout>(!asLeg && payment?.payout && may("transfers:read") ? `/api/v1/payouts/${payment.payout}` : null, 0).data;
  const breaks = useAsked<Page<Break>>(`/api/v1/breaks?state=all&settlement=${id}`, 60, ["break."]).data?.data;
  const disputes = breaks?.filter(({ kind }) => isDispute(kind));
  const dispute = breaks?.find(({ kind, closed_at }) => !closed_at && known(`advice_${kind}`, ""));
  if (!payment && asLeg) return null;
  if (!payment) return <Answer note={<Trouble refusal={asked.refusal} />}>{asked.refusal ? t("no_such_payment") : t("asking")}</Answer>;
  const sum = money(payment.amount, payment.currency);
  const later = payment.replaced_by;
  const allows = (action: Settlement["actions"][number]) => payment.actions.includes(action);
  const row = { settlement: payment.id, amount: payment.amount, currency: payment.currency };
  const decision = actions.data?.data.find(
    (action) => action.settlement === id || (!payment.finalized_at && action.settlements?.includes(id)),
  );
  const bank = banks.value?.find((each) => each.name === payment.connector);
  const close = () => setOpen(null);
  const again = () => {
    asked.again();
    timeline.again();
    lookAgain();
  };
  const collects = (payment.kind as string) === "collection";
  const unpaid = payment.status === "FAILED" || payment.status === "ROLLED_BACK";
  const decided = past.data?.data.find(
    (action) => action.state === "approved" && action.verdict === "executed" && paymentsOf(action).includes(id),
  );
  // The books still say the opposite of the bank.
  const dismissed = disputes?.find(({ kind }) => (kind === "late_success" ? unpaid : !unpaid && !payment.compensated_by));
  const note =
    payment.compensated_by && !later
      ? t("next_compensated")
      : dispute
        ? known(`advice_${dispute.kind}`, dispute.detail)
        : dismissed
          ? t("next_dispute_closed", {
              what: known(`break_${dismissed.kind}`, dismissed.detail),
              by: dismissed.closed_by ?? "",
              text: dismissed.close_reason ?? "",
            })
          : later
            ? t("next_sent_again")
            : decided && !payment.returned
              ? t("next_decided", { first: decided.requested_by, second: decided.approved_by ?? "", text: decided.reason })
              : next(payment, bank);
  const buttons = (
    <>
      {allows("resolve") && (
        <button type="button" class="primary" onClick={() => setOpen("resolve")}>
          {t("record_answer", { count: 1 })}…
        </button>
      )}
      {decision && (
        <Link class="button" href={to("signatures", decision.id)}>
          {t("waits_for_signature")}
        </Link>
      )}
      {allows("decide") && !decision && (
        <>
          <button type="button" onClick={() => setOpen("release")}>
            {t("decide_release")}…
          </button>
          <button type="button" onClick={() => setOpen("reject")}>
            {t("decide_reject")}…
          </button>
        </>
      )}
      {allows("cancel") && !asLeg && (
        <button type="button" onClick={() => setOpen("cancel")}>
          {t("cancel_verb", { count: 1 })}…
        </button>
      )}
      {allows("compensate") && !decision && (
        <button type="button" onClick={() => setOpen("compensate")}>
          {t(collects ? "uncollect_verb" : "compensate_verb")}…
        </button>
      )}
      {later && (
        <Link class="button" href={to("activity", later)}>
          {t("the_new_order")}
        </Link>
      )}
      {dispute && (
        <Link class="button" href={to("breaks", dispute.id)}>
          {t("the_disagreement")}
        </Link>
      )}
      {allows("book") && !decision && (
        <button type="button" onClick={() => setOpen("book")}>
          {t("book_verb")}…
        </button>
      )}
      {allows("retry") && !asLeg && (
        <button type="button" onClick={() => setOpen("retry")}>
          {t("retry_verb", { count: 1 })}…
        </button>
      )}
      {open === "resolve" && <Resolve payments={[row]} close={close} />}
      {open === "cancel" && <Cancel payments={[row]} close={close} done={again} />}
      {(open === "book" || open === "compensate" || open === "release" || open === "reject") && (
        <Ask payment={payment} kind={open} collects={collects} close={close} />
      )}
      {open === "retry" && <Retry payments={[payment]} close={close} done={again} />}
    </>
  );
  const hits = payment.status === "VALIDATING" && <HitsOf subject={{ settlement: payment.id }} />;
  if (asLeg)
    return (
      <>
        {(dispute || dismissed || payment.unknown) && <p class="hint">{note}</p>}
        <div class="actions">{buttons}</div>
        {hits}
      </>
    );
  return (
    <>
      <Answer tone={dispute ? "act" : payment.unknown ? "doubt" : undefined} note={note}>
        {t("payment_title", { sum, from: parties.from, to: payout?.beneficiary.name ?? parties.to })}
      </Answer>
      <div class="actions">
        <StageWord stage={payment.stage} />
        {payment.payout && (
          <Link class="button" href={to("activity", payment.payout)}>
            {t("the_payout")}
          </Link>
        )}
        {buttons}
      </div>
      {hits}
      <Section title={t("what_happened")}>
        <Story events={timeline.data?.data ?? []} />
        <Trouble refusal={timeline.refusal} />
      </Section>
      <ExchangesOfPayment exchanges={timeline.data?.exchanges} />
      <Section title={t("references")}>
        <Facts
          rows={[
            payment.obligation_id && [t("obligation"), payment.obligation_id],
            [t("our_reference"), <Copied text={payment.reference} />],
            payment.bank_reference && [t("bank_reference"), <Copied text={payment.bank_reference} />],
            [t("payment"), <Copied text={payment.id} />],
            payment.connector && [t("over"), bank ? <Link href={to("banks", bank.name)}>{bank.name}</Link> : payment.connector],
            [t("value_date"), payment.value_date ?? "–"],
            [t("times_sent"), String(payment.attempts)],
            [t("trace"), <Copied text={payment.trace_id} />],
            ...Object.entries(payment.metadata).map(([name, value]): [string, ComponentChildren] => [
              name,
              typeof value === "string" ? value : JSON.stringify(value),
            ]),
          ]}
        />
      </Section>
    </>
  );
}

/** The words about a held bank say that nothing is sent. That is not true of a payment in doubt. */
function whenWeAsk(bank: Connector): string {
  if (!bank.hold) return bankInWords(bank);
  return bank.next_check_at ? `${t("next_check")} ${nextCheck(bank)}.` : "";
}

/** Has money moved, and what comes next? */
function next(payment: Settlement, bank?: Connector): string {
  if (payment.unknown) return `${t("next_doubt")} ${bank ? whenWeAsk(bank) : ""}`;
  if (payment.waiting) {
    const { for: cause, detail, release_at, until } = payment.waiting;
    if (cause === "bank" && bank?.hold) return `${t("next_not_sent")} ${t("next_bank_held", { name: bank.name })}`;
    const why =
      cause === "bank" && bank?.state === "silent"
        ? t("bank_silent", { name: bank.name })
        : detail.replace(/^./, (first) => first.toUpperCase());
    const when = release_at ? t("next_goes_at", { at: at(release_at) }) : until ? t("next_fails_at", { at: at(until) }) : "";
    return `${t("next_not_sent")} ${why.replace(/\.$/, "")}. ${when}`;
  }
  if (payment.returned) return t("next_returned", { sum: money(payment.returned, payment.currency), why: payment.return_reason ?? "" });
  if (payment.status === "COMPLETED") return t("next_paid", { at: at(payment.finalized_at, true) });
  if (payment.failure) return `${t("next_unpaid")} ${payment.failure.detail}`;
  return t(payment.status === "FUNDS_LOCKED" ? "next_not_sent" : "next_at_bank");
}

function Ask({ payment, kind, collects, close }: { payment: Settlement; kind: Asking; collects: boolean; close: () => void }) {
  const [reason, setReason] = useState("");
  const values = { sum: money(payment.amount, payment.currency), from: payment.from_bank, to: payment.to_bank };
  const deed = collects && kind === "compensate" ? "uncollect" : kind;
  const effect = t(collects && kind === "book" ? "book_collection_effect" : `${deed}_effect`, values);
  return (
    <Dialog
      title={t(`${deed}_payment_title`, values)}
      verb={t("ask_second_person")}
      close={close}
      effects={[effect, t("second_person")]}
      missing={reason.trim() ? undefined : t("reason_missing")}
      act={async () => {
        const path =
          kind === "book"
            ? `unknowns/${payment.id}/resolve`
            : `settlements/${payment.id}/${kind === "compensate" ? "compensate" : "decide"}`;
        const verdict = { book: "executed", compensate: undefined, release: "release", reject: "reject" }[kind];
        const action = await post<Action>(`/api/v1/${path}`, { verdict, reason: reason.trim() });
        go(to("signatures", action.id));
      }}
    >
      <Field label={t("reason")} value={reason} change={setReason} focus />
    </Dialog>
  );
}

export function Retry({ payments, close, done }: { payments: Settlement[]; close: () => void; done: (sent: Settlement[]) => void }) {
  const [fixed] = useState(payments);
  const [made, setMade] = useState<string[]>([]);
  const warning = (code: string, id: "retry_cancelled" | "retry_refused" | "retry_decided") => {
    const count = fixed.filter((payment) => payment.failure?.code === code).length;
    return count ? [<span class="act">{t(id, { count })}</span>] : [];
  };
  const unheard = (banks.value ?? []).filter(
    (bank) =>
      !answers(bank) && fixed.some(({ connector, failure }) => connector === bank.name && failure?.code === "resolved_not_executed"),
  );
  return (
    <Dialog
      title={t("retry_title", { count: fixed.length })}
      verb={t("retry_verb", { count: fixed.length })}
      close={close}
      effects={[
        t("retry_new", { count: fixed.length, sum: listed(sums(fixed)) }),
        ...warning("cancelled", "retry_cancelled"),
        ...warning("bank_refused", "retry_refused"),
        ...warning("resolved_not_executed", "retry_decided"),
        ...(unheard.length
          ? [<span class="act">{t("retry_unconfirmed", { names: unheard.map(({ name }) => name).join(", ") })}</span>]
          : []),
        t("retry_once"),
      ]}
      act={async () => {
        for (const payment of fixed.slice(made.length)) {
          // The same key whenever and by whom it is sent again: it is never paid twice.
          const order = await post<Settlement>(`/api/v1/settlements/${payment.id}/retry`, {}, { "Idempotency-Key": `retry-${payment.id}` });
          setMade((before) => [...before, order.id]);
          if (fixed.length === 1) go(to("activity", order.id));
        }
        done(fixed);
      }}
    >
      {fixed.length > 1 && (
        <p class="hint">
          {made.length
            ? t("retry_progress", { done: made.length, count: fixed.length })
            : fixed
                .slice(0, 3)
                .map((each) => each.obligation_id || shortId(each.id))
                .join(", ") + (fixed.length > 3 ? " …" : "")}
        </p>
      )}
    </Dialog>
  );
}
