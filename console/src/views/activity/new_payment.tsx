// A new payment of any kind. Its fee and its route are shown before it can be sent.
import { Plus } from "lucide";
import { useState } from "preact/hooks";
import { type Account, get, type Page, post, query, Refusal, type Shown, tryOut } from "../../api";
import { at, money } from "../../format";
import { amountField, bodyOf, currencyField, optionsOf, type Spec, type Values } from "../../kit/fields";
import { FormPanel, Lines } from "../../kit/form";
import { Opens } from "../../kit/page";
import { Facts } from "../../kit/parts";
import { go, to } from "../../route";
import { may, ofTheHouse, useAsked } from "../../store";
import { t } from "../../text";
import { beneficiaryFields, KnownBeneficiaries } from "./beneficiary";

export const types = ["disburse", "collect", "payout", "wallet_transfer", "transfer", "settlement"] as const;
type Type = (typeof types)[number];
const only = (...some: Type[]) => ({ when: (values: Values) => some.includes(values.type as Type) });

/** Those that a built-in connector reaches. */
const providers: Spec["options"] = [
  ["wave", "Wave"],
  ["orange", "Orange Money"],
  ["mtn", "MTN MoMo"],
  ["moov", "Moov Money"],
  ["mixx", "Mixx by Yas"],
  ["telecel", "Telecel Cash"],
  ["at", "AT Money"],
];

const fields: Spec[] = [
  {
    name: "account",
    label: "account",
    kind: "account",
    needed: true,
    ...only("disburse", "collect", "payout", "wallet_transfer", "settlement"),
  },
  { name: "payer_msisdn", label: "f_payer_msisdn", hint: "f_msisdn_hint", needed: true, ...only("collect", "transfer") },
  { name: "payer_provider", label: "f_payer_provider", hint: "f_provider_hint", options: providers, ...only("collect", "transfer") },
  { name: "payee_msisdn", label: "f_payee_msisdn", hint: "f_msisdn_hint", needed: true, ...only("disburse", "transfer") },
  { name: "payee_provider", label: "f_payee_provider", hint: "f_provider_hint", options: providers, ...only("disburse", "transfer") },
  { name: "receiver_msisdn", label: "f_payee_msisdn", hint: "f_msisdn_hint", needed: true, ...only("wallet_transfer") },
  { name: "known", label: "beneficiary_known", control: KnownBeneficiaries, ...only("payout") },
  ...beneficiaryFields.map((spec) => ({ ...spec, when: (values: Values) => values.type === "payout" && (spec.when?.(values) ?? true) })),
  { name: "to_bank", label: "f_payee_bank", kind: "code", needed: true, ...only("settlement") },
  amountField,
  { ...currencyField, ...only("transfer") },
  { name: "reference", label: "f_reference", ...only("disburse", "collect", "transfer", "payout") },
  { name: "obligation_id", label: "f_reference", needed: true, ...only("settlement") },
  { name: "description", label: "payout_purpose", ...only("disburse", "collect", "transfer") },
  { name: "purpose", label: "payout_purpose", ...only("payout", "wallet_transfer", "settlement") },
];

function orderOf(values: Values): { path: string; preview?: string; body: Values } {
  const { account: _, ...rest } = bodyOf(fields, values);
  for (const { name } of beneficiaryFields) delete rest[name];
  const { type } = values;
  const overOperators = { path: "payments/initiate", preview: "payments/preview" };
  if (type === "transfer") return { ...overOperators, body: { type, ...rest } };
  const { id: account, kind, currency, msisdn, bank: from_bank } = values.account as Account;
  if (type === "payout")
    return {
      path: "payouts",
      preview: "payouts/preview",
      body: { account, currency, beneficiary: bodyOf(beneficiaryFields, values), ...rest },
    };
  if (type === "collect" || type === "disburse") return { ...overOperators, body: { type, account, currency, ...rest } };
  if ((kind === "vostro") !== (type === "settlement")) throw new Error(t(kind === "vostro" ? "needs_wallet" : "needs_vostro"));
  return kind === "vostro"
    ? { path: "settlements", body: { from_bank, currency, ...rest } }
    : { path: "transfers", body: { sender_msisdn: msisdn, currency, ...rest } };
}

async function review(values: Values) {
  const { type } = values;
  const { preview, body } = orderOf(values);
  const [amount, currency] = [String(body.amount), String(body.currency)];
  const steps = preview ? (await tryOut<Shown<"Preview">>(`/api/v1/${preview}`, body)).route : [];
  const route = steps.map((step) => `${step.bank} (${step.connector})${steps.length > 1 ? ` · ${money(step.amount, currency)}` : ""}`);
  const quote = type === "settlement" ? undefined : await tryOut<Shown<"Quote">>("/api/v1/fees/quote", { type, amount, currency });
  const byBank = type === "settlement" || type === "payout";
  const window = byBank && may("windows:read") ? await get<Shown<"NextWindow">>(`/api/v1/windows/next${query({ currency })}`) : undefined;
  return (
    <Facts
      rows={[
        [t("payer_pays"), <b>{money(quote?.sender_pays ?? amount, currency)}</b>],
        [t("fee"), money(quote?.fee ?? "0", currency)],
        [t("payee_gets"), <b>{money(quote?.receiver_gets ?? amount, currency)}</b>],
        [
          t("route"),
          route.length ? (
            <Lines lines={route} />
          ) : (
            t(type === "payout" ? "route_of_payout" : byBank ? "route_by_bank" : preview ? "route_by_operator" : "route_inside")
          ),
        ],
        window && [t("leaves"), window.state === "open" ? t("now") : at(window.opens_at)],
      ]}
    />
  );
}

const termsOf = (values: Values): string => JSON.stringify([values.type, bodyOf(fields, values)]);

function Form({ offered, account, close }: { offered: Type[]; account?: Account; close: () => void }) {
  // "Again" is offered for the very payout that was refused as an equal one. It does not count for other terms.
  const [refused, setRefused] = useState("");
  const wasRefused = (values: Values) => termsOf(values) === refused;
  const send = async (values: Values, once: Record<string, string>) => {
    const { path, body } = orderOf(values);
    const again = values.again && wasRefused(values) ? { again: true } : {};
    try {
      go(to("activity", (await post<{ id: string }>(`/api/v1/${path}`, { ...body, ...again }, once)).id));
    } catch (error) {
      const { status, code, message, pointer } = error as Refusal;
      if (values.type !== "payout" || code !== "obligation_exists" || pointer !== "/reference") throw error;
      setRefused(termsOf(values));
      throw new Refusal(status, code, message);
    }
  };
  const specs: Spec[] = [
    { name: "type", label: "f_what_to_do", needed: true, options: optionsOf("new", offered) },
    ...fields,
    { name: "again", label: "payout_again", kind: "flag", when: wasRefused },
  ];
  return (
    <FormPanel
      keyed="payment"
      title={t("new_payment")}
      verb={t("send_payment")}
      specs={specs}
      start={{ type: offered[0], account }}
      review={review}
      act={send}
      close={close}
    />
  );
}

export function NewPayment({ account }: { account?: Account }) {
  const hasVostro = useAsked<Page<Account>>(ofTheHouse() ? null : "/api/v1/accounts/vostro?limit=1", 0).data?.data[0] || ofTheHouse();
  const offered = types.filter((type) => (type === "settlement" ? may("settlements:write") && hasVostro : may("transfers:write")));
  if (!offered.length) return null;
  return (
    <Opens label={t("new_payment")} icon={Plus} look="primary">
      {(close) => <Form offered={offered} account={account} close={close} />}
    </Opens>
  );
}
