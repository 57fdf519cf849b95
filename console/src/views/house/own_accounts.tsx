// The house's accounts at banks and operators: which hold customers' money, and how each is refilled.
import { useState } from "preact/hooks";
import { type Account, call, type Page, type Shown } from "../../api";
import { accountName, bodyOf, type Option, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, More, Opens } from "../../kit/page";
import { Money } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useAsked } from "../../store";
import { t } from "../../text";
import { recordPath } from "../proposal";
import { followProposal } from "../settings/record_form";

export function useOwnAccounts() {
  const pages = [
    useAsked<Page<Account>>("/api/v1/accounts?kind=treasury&limit=200", 30).data,
    useAsked<Page<Account>>("/api/v1/accounts?kind=nostro&limit=200", 30).data,
  ];
  const all = pages.flatMap((page) => page?.data ?? []);
  const open = all.filter(({ status }) => status === "open");
  const find = (id: unknown) => all.find((one) => one.id === id);
  return {
    open,
    find,
    nameOf: (id: string): string => (find(id) ? accountName(find(id)!) : id),
    options: open.map((one): Option => [one.id, `${accountName(one)} · ${one.currency}`]),
  };
}
export type OwnAccounts = ReturnType<typeof useOwnAccounts>;

const payIn: Spec[] = [
  { name: "account_number", label: "beneficiary_account_number", hint: "pay_in_hint" },
  { name: "name", label: "beneficiary_name" },
  { name: "bank", label: "beneficiary_bank", kind: "code" },
  { name: "town", label: "beneficiary_town" },
  { name: "country", label: "beneficiary_country", kind: "code" },
];

function Terms({ account, terms, own, close }: { account: Account; terms: Values; own: OwnAccounts; close: () => void }) {
  const sources = own.options.filter(([id]) => id !== account.id && own.find(id)?.currency === account.currency);
  const specs: Spec[] = [
    { name: "safeguarding", label: "holds_customers_money", kind: "flag" },
    { name: "refill_from", label: "refilled_from", options: sources, hint: "refilled_from_hint" },
  ];
  const save = (values: Values) => {
    const number = bodyOf(payIn, values);
    const value = { ...bodyOf(specs, values), pay_in: Object.keys(number).length ? number : undefined };
    return call("PUT", recordPath("own_account", account.id), { value }).then(followProposal);
  };
  return (
    <FormPanel
      title={accountName(account)}
      verb={t("ask_second_person")}
      specs={[...specs, ...payIn]}
      start={{ ...terms, ...(terms.pay_in as Values) }}
      act={save}
      close={close}
    />
  );
}

/** Returns a function that gives the record `own_account` of an account, once these are known. */
export function useOwnTerms(): ((account: string) => Values) | undefined {
  const records = useAsked<Page<Shown<"Record">>>("/api/v1/records/own_account", 60, ["record."]).data?.data;
  return records && ((account) => records.find(({ name }) => name === account)?.value ?? {});
}

/** So many accounts are drawn until the person asks for all. Two hundred take a fifth of a second. */
const accounts_shown = 20;

export function OwnAccountsCard({ own, termsOf }: { own: OwnAccounts; termsOf: (account: string) => Values }) {
  const edits = may("operations:write");
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? own.open : own.open.slice(0, accounts_shown);
  return (
    <Card title={t("own_accounts")} aside={<Link href={to("cover")}>{t("view_cover")}</Link>}>
      <Grid
        label={t("own_accounts")}
        heads={[t("account"), t("safeguarding"), t("refilled_from"), t("available"), ...(edits ? [t("edit")] : [])]}
        numbersFrom={3}
        rows={shown.map((account) => {
          const terms = termsOf(account.id);
          return [
            account.id,
            <Link href={to("accounts", account.id)}>{accountName(account)}</Link>,
            t(terms.safeguarding ? "yes" : "no"),
            terms.refill_from ? own.nameOf(String(terms.refill_from)) : "–",
            <Money amount={account.available ?? account.balance} currency={account.currency} />,
            edits && (
              <Opens label={t("edit")} of={`${accountName(account)} ${account.currency}`} look="link">
                {(close) => <Terms account={account} terms={terms} own={own} close={close} />}
              </Opens>
            ),
          ];
        })}
      />
      <More of={{ more: shown.length < own.open.length, next: () => setShowsAll(true) }} />
    </Card>
  );
}
