// Orders a transfer between two of our accounts, or records one that was made at the bank.
import { post, type Shown } from "../../api";
import { money } from "../../format";
import { amountField, bodyOf, optionsOf, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { go, to } from "../../route";
import { t } from "../../text";
import { useOwnAccounts } from "./own_accounts";

export type OwnTransfer = Shown<"OwnTransfer", "action">;

export function NewTransfer({ start, close }: { start?: Values; close: () => void }) {
  const own = useOwnAccounts();
  const specs: Spec[] = [
    { name: "type", label: "f_type", needed: true, options: optionsOf("own_type", ["transfer", "refill", "sweep"]) },
    { name: "from", label: "own_from", needed: true, options: own.options },
    { name: "to", label: "own_to", needed: true, options: own.options },
    amountField,
    { name: "purpose", label: "payout_purpose" },
    { name: "outside", label: "made_outside", kind: "flag" },
    { name: "reference", label: "f_reference", hint: "as_on_statement", needed: true, when: ({ outside }) => !!outside },
    { name: "method", label: "f_method", options: optionsOf("method", ["LOCAL_ACH", "SEPA", "SWIFT"]), when: ({ outside }) => !outside },
    { name: "again", label: "own_again", kind: "flag" },
  ];
  const order = (values: Values): Values => ({ ...bodyOf(specs, values), currency: own.find(values.from)?.currency });
  const review = async (values: Values) => {
    const { amount, currency, from, to: payee, outside } = order(values) as Record<string, string>;
    return (
      <p>{t(outside ? "own_records" : "own_sends", { sum: money(amount!, currency!), from: own.nameOf(from!), to: own.nameOf(payee!) })}</p>
    );
  };
  const send = async (values: Values, once: Record<string, string>) => {
    const { action } = await post<OwnTransfer>("/api/v1/own-transfers", order(values), once);
    go(action ? to("signatures", action.id) : to("treasury"));
  };
  return (
    <FormPanel
      keyed="own transfer"
      title={t("new_own_transfer")}
      verb={t("own_verb")}
      specs={specs}
      start={{ type: "transfer", ...start }}
      review={review}
      act={send}
      close={close}
    />
  );
}
