// Asks for a journal entry: with free lines, or the two that take an item out of suspense.
import { type Account, post, type Shown, tryOut } from "../../api";
import { grouped, money } from "../../format";
import { bodyOf, currencyField, type Option, optionsOf, reasonField, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { go, to } from "../../route";
import { known, t } from "../../text";
import { useOwnAccounts } from "./own_accounts";

export type Entry = Shown<"JournalEntry">;
export type SuspenseItem = Shown<"SuspenseItem">;
export const entriesPath = "/api/v1/journal-entries";
export const signatureOf = ({ id }: Entry): string => to("signatures", `journal_entry:${id}`);
export const entryDate: Spec = { name: "date", label: "entry_date", kind: "date", hint: "entry_date_hint" };

const isCustomer = ({ account }: Values): boolean => account === "customer";
const accountOf = (line: Values) => (isCustomer(line) ? (line.customer as Account | undefined)?.id : line.account);
const accountFields = (others: Option[]): Spec[] => [
  { name: "account", label: "entry_account", needed: true, options: [["customer", t("a_customer")], ...others] },
  { name: "customer", label: "account", kind: "account", needed: true, when: isCustomer },
];
const sides: Spec[] = [
  { name: "debit", label: "debit_head", kind: "amount" },
  { name: "credit", label: "credit_head", kind: "amount" },
];
const touchesCustomer = (values: Values): boolean => ((values.lines ?? [values]) as Values[]).some(isCustomer);
const details: Spec[] = [
  reasonField,
  entryDate,
  { name: "value_date", label: "entry_value_date", kind: "date" },
  { name: "reference", label: "f_reference" },
  { name: "payment", label: "entry_payment", hint: "entry_payment_hint", when: touchesCustomer },
  { name: "unrelated", label: "entry_unrelated", kind: "flag", when: touchesCustomer },
];

async function preview(entry: Values) {
  const { lines } = await tryOut<Shown<"EntryPreview">>(`${entriesPath}/preview`, entry);
  return (
    <Grid
      label={t("before_and_after")}
      heads={[t("account"), t("debit_head"), t("credit_head"), t("entry_balance_after")]}
      numbersFrom={1}
      rows={lines.map(({ name, kind, debit, credit, balance_after }, index) => [
        String(index),
        (kind !== "clearing" && name !== kind && name) || known(`kind_${kind}`, kind),
        ...[debit, credit, balance_after].map((amount) => amount && grouped(amount)),
      ])}
    />
  );
}

interface Props {
  title: string;
  specs: Spec[];
  start: Values;
  entryOf: (values: Values) => Values;
  close: () => void;
}
function EntryForm({ specs, entryOf, ...rest }: Props) {
  const whole = (values: Values) => ({ ...bodyOf(details, values), ...entryOf(values) });
  return (
    <FormPanel
      {...rest}
      keyed={rest.title}
      verb={t("ask_second_person")}
      specs={[...specs, ...details]}
      review={(values) => preview(whole(values))}
      act={async (values, once) => go(signatureOf(await post<Entry>(entriesPath, whole(values), once)))}
    />
  );
}

export function NewEntry({ close }: { close: () => void }) {
  const accounts = [...optionsOf("kind", ["cost", "income", "tax", "equity", "clearing"]), ...useOwnAccounts().options];
  return (
    <EntryForm
      title={t("new_entry")}
      specs={[currencyField, { name: "lines", label: "entry_lines", kind: "rows", of: [...accountFields(accounts), ...sides] }]}
      start={{ lines: [{}, {}] }}
      entryOf={(values) => ({
        ...bodyOf([currencyField], values),
        lines: (values.lines as Values[]).map((line) => ({ account: accountOf(line), ...bodyOf(sides, line) })),
      })}
      close={close}
    />
  );
}

export function ClearItem({ item: { item, side, amount, currency }, close }: { item: SuspenseItem; close: () => void }) {
  const opposite = side === "credit" ? "debit" : "credit";
  return (
    <EntryForm
      title={t("clear_title", { sum: money(amount, currency) })}
      specs={accountFields(optionsOf("kind", ["cost", "income", "equity", "clearing"]))}
      start={{ account: side === "credit" ? "customer" : "cost" }}
      entryOf={(values) => ({
        currency,
        item: item ?? undefined,
        lines: [
          { account: "suspense", [opposite]: amount },
          { account: accountOf(values), [side]: amount },
        ],
      })}
      close={close}
    />
  );
}
