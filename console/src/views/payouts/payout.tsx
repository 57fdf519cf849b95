// One payout: where each slice is, and what a person can do about it.
import { useState } from "preact/hooks";
import { accountName } from "../../kit/fields";
import { type Account, type Action, type Payout, post, type Slice } from "../../api";
import { add, isZero, money, negated } from "../../format";
import { Answer, Copied, Dialog, Facts, Field, PaymentLink, Section, StageWord, Trouble, When } from "../../kit/parts";
import { go, Link, to } from "../../route";
import { may, useAsked } from "../../store";
import { known, t } from "../../text";
import { Payment } from "../payment";

const fields = ["name", "account_number", "bank", "clearing_number", "street", "postcode", "town", "country"] as const;
const recallCodes = ["CUST", "DUPL", "TECH", "FRAD", "AC03", "AM09"] as const;

function Replay({ slice, close, done }: { slice: Slice; close: () => void; done: () => void }) {
  const { iban, ...rest } = slice.beneficiary;
  const [typed, setTyped] = useState<Partial<typeof rest>>({ ...rest, account_number: iban || rest.account_number });
  const beneficiary = Object.fromEntries(Object.entries(typed).filter(([, value]) => value));
  return (
    <Dialog
      title={t("replay_slice")}
      verb={t("replay_verb", { sum: money(slice.amount, slice.currency) })}
      close={close}
      effects={[slice.detail, t("replay_effect")]}
      act={() => post(`/api/v1/dead-letters/${slice.id}/replay`, { beneficiary }).then(done)}
    >
      {fields.map((name) => (
        <Field
          key={name}
          label={t(`beneficiary_${name}`)}
          value={typed[name] ?? ""}
          change={(value) => setTyped({ ...typed, [name]: value })}
        />
      ))}
    </Dialog>
  );
}

function Dismiss({ slice, close, done }: { slice: Slice; close: () => void; done: () => void }) {
  const [reason, setReason] = useState("");
  return (
    <Dialog
      title={t("dismiss_title")}
      verb={t("dismiss_slice")}
      close={close}
      effects={[slice.detail, t("dismiss_effect")]}
      missing={reason.trim() ? undefined : t("reason_missing")}
      act={() => post(`/api/v1/dead-letters/${slice.id}/dismiss`, { reason: reason.trim() }).then(done)}
    >
      <Field label={t("reason")} value={reason} change={setReason} focus hint={t("dismiss_hint")} />
    </Dialog>
  );
}

/** What has not come back. */
const restOf = ({ amount, returned, currency }: Slice): string => money(add(amount, negated(returned)), currency);

function Recall({ slice, close }: { slice: Slice; close: () => void }) {
  const [verdict, setVerdict] = useState("CUST");
  const [reason, setReason] = useState("");
  return (
    <Dialog
      title={t("recall")}
      verb={t("ask_second_person")}
      close={close}
      effects={[t("recall_effect", { sum: restOf(slice) }), t("second_person")]}
      missing={reason.trim() ? undefined : t("reason_missing")}
      act={() =>
        post<Action>(`/api/v1/settlements/${slice.id}/recall`, { verdict, reason: reason.trim() }).then(({ id }) =>
          go(to("signatures", id)),
        )
      }
    >
      <Field label={t("reason")} value={reason} change={setReason} focus />
      <label class="field">
        <span>{t("recall_code")}</span>
        <select value={verdict} onChange={(event) => setVerdict(event.currentTarget.value)}>
          {recallCodes.map((code) => (
            <option key={code} value={code}>
              {t(`action_recall_${code}`)}
            </option>
          ))}
        </select>
      </label>
    </Dialog>
  );
}

function OneSlice({ slice, number, done }: { slice: Slice; number: number; done: () => void }) {
  const [open, setOpen] = useState<"replay" | "dismiss" | "recall" | null>(null);
  const { name, iban, account_number, bank } = slice.beneficiary;
  const isPart = slice.status === "partly_returned";
  const advice = slice.status === "sent" || slice.status === "unknown" ? known(`advice_filed_${slice.at_bank}`, "") : "";
  return (
    <Section title={t("slice_title", { number, sum: money(slice.amount, slice.currency) })} aside={<StageWord stage={slice.stage} />}>
      <Facts
        rows={[
          slice.detail && [t("detail"), `${slice.detail} ${slice.followed ? t("slice_followed") : ""}`],
          isPart && [t("slice_rest"), restOf(slice)],
          isPart && slice.dead_letter && [t("what_to_do"), t("advice_part")],
          slice.stopped && [t("slice_stopped"), t(`stopped_${slice.stopped}`)],
          !!advice && [t("what_to_do"), advice],
          slice.bank_words && [t("slice_bank_words"), slice.bank_words],
          slice.recall && [t("recall"), `${t(`recall_${slice.recall}`)} ${slice.recall_reason ?? ""}`],
          [t("beneficiary_name"), `${name}, ${iban || account_number}, ${bank}`],
          slice.connector && [t("payout_through"), `${slice.connector}, ${slice.method}`],
          ["EndToEndId", <Copied text={slice.end_to_end_id} />],
          slice.file && [t("bank_file"), <Link href={to("payouts", slice.file)}>{slice.file}</Link>],
          may("operations:read") && [t("payment"), <PaymentLink id={slice.id} />],
        ]}
      />
      <div class="actions">
        {slice.replayable && may("transfers:write") && (
          <button type="button" class="primary" onClick={() => setOpen("replay")}>
            {t("replay_slice")}…
          </button>
        )}
        {slice.dead_letter && may("transfers:write") && (
          <button type="button" onClick={() => setOpen("dismiss")}>
            {t("dismiss_slice")}…
          </button>
        )}
        {slice.recallable && may("compliance:write") && (
          <button type="button" onClick={() => setOpen("recall")}>
            {t(isPart ? "recall_rest" : "recall")}…
          </button>
        )}
      </div>
      {["in_review", "in_doubt"].includes(slice.stage) && may("operations:read") && <Payment id={slice.id} asLeg />}
      {open === "replay" && <Replay slice={slice} close={() => setOpen(null)} done={done} />}
      {open === "dismiss" && <Dismiss slice={slice} close={() => setOpen(null)} done={done} />}
      {open === "recall" && <Recall slice={slice} close={() => setOpen(null)} />}
    </Section>
  );
}

export function OnePayout({ id }: { id: string }) {
  const { data: payout, refusal, again } = useAsked<Payout>(`/api/v1/payouts/${encodeURIComponent(id)}`, 3);
  const account = useAsked<Account>(payout ? `/api/v1/accounts/${payout.account}` : null, 0).data;
  const [cancels, setCancels] = useState(false);
  if (!payout)
    return (
      <>
        <Answer>{t("pay_payout")}</Answer>
        <Trouble refusal={refusal} />
      </>
    );
  return (
    <>
      <Answer note={payout.purpose}>
        {t("payout_title", { sum: money(payout.amount, payout.currency), name: payout.beneficiary.name })}
      </Answer>
      <div class="actions">
        <StageWord stage={payout.stage} />
        {payout.actions?.includes("cancel") && may("transfers:write") && (
          <button type="button" onClick={() => setCancels(true)}>
            {t("payout_cancel")}…
          </button>
        )}
      </div>
      <Facts
        rows={[
          [t("account"), <Link href={to("accounts", payout.account)}>{account ? accountName(account) : payout.account}</Link>],
          payout.reference && [t("your_reference"), payout.reference],
          payout.repeats && [t("payout_repeats"), <Link href={to("activity", payout.repeats)}>{payout.repeats}</Link>],
          [t("payout_created"), <When when={payout.created_at} seconds />],
          [t("stage_paid"), money(payout.paid, payout.currency)],
          !isZero(payout.returned) && [t("stage_returned"), money(payout.returned, payout.currency)],
        ]}
      />
      {payout.slices.map((slice, index) => (
        <OneSlice key={slice.id} slice={slice} number={index + 1} done={again} />
      ))}
      {cancels && (
        <Dialog
          title={t("payout_cancel")}
          verb={t("payout_cancel")}
          danger
          close={() => setCancels(false)}
          effects={[t("payout_cancel_effect")]}
          act={() => post(`/api/v1/payouts/${payout.id}/cancel`).then(again)}
        />
      )}
    </>
  );
}
