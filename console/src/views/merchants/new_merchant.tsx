// Add a merchant: one form and one approval for the participant, its wallet, price and plan, and its first admin.
import { post, type Shown } from "../../api";
import { bodyOf, currencyField, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { lang, t } from "../../text";
import { bankAccount, terms } from "./wallet";

export type MerchantRequested = Shown<"MerchantRequested">;

/** A field has the name of its place in the request, so that a refusal appears beside it. */
const below = (place: string, specs: Spec[]): Spec[] => specs.map((spec) => ({ ...spec, name: `${place}/${spec.name}` }));
const heading = (label: Spec["label"]): Spec => ({ name: label, label, control: () => <h3>{t(label)}</h3> });

function nested(flat: Values): Values {
  const body: Values = {};
  for (const [place, value] of Object.entries(flat)) {
    const names = place.split("/");
    let object = body;
    for (const name of names.slice(0, -1)) {
      object[name] ??= {};
      object = object[name] as Values;
    }
    object[names.at(-1)!] = value;
  }
  return body;
}

const fields = (): Spec[] => [
  { name: "name", label: "merchant_name", needed: true },
  { name: "msisdn", label: "merchant_number", hint: "f_msisdn_hint", needed: true },
  currencyField,
  heading("merchant_price"),
  ...below("price", [
    { name: "percent", label: "f_percent", kind: "amount", hint: "merchant_price_hint" },
    { name: "flat", label: "f_flat", kind: "amount" },
  ]),
  heading("merchant_bank_account"),
  ...below(
    "plan/bank_account",
    bankAccount.map((spec) => (spec.name === "bank" ? { ...spec, needed: true } : spec)),
  ),
  heading("merchant_when_paid"),
  ...below(
    "plan",
    terms().map((spec): Spec => (spec.name === "delay_days" ? { ...spec, hint: "merchant_delay_hint" } : spec)),
  ),
  heading("merchant_first_admin"),
  ...below("admin", [
    { name: "name", label: "invite_name", needed: true },
    { name: "email", label: "f_email", hint: "f_email_hint" },
  ]),
];

export function NewMerchant({ made, close }: { made: (requested: MerchantRequested) => void; close: () => void }) {
  const specs = fields();
  return (
    <FormPanel
      title={t("merchant_add")}
      verb={t("connector_propose")}
      specs={specs}
      start={{ currency: "XOF", "plan/at": "06:00", "plan/delay_days": 1 }}
      act={async (values) => made(await post("/api/v1/merchants", nested({ ...bodyOf(specs, values), "admin/language": lang.value })))}
      close={close}
    >
      <p class="hint">{t("merchant_add_about")}</p>
    </FormPanel>
  );
}
