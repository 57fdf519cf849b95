// Customers, with their wallets and what they have used of their ceilings.
import { type Account, call, post, query, type Shown } from "../../api";
import { grouped, shortId } from "../../format";
import { bodyOf, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Empty, Filters, filtersHere, More, Opens, PageHead, StateLabel } from "../../kit/page";
import { Facts, Trouble } from "../../kit/parts";
import { go, Link, place, to } from "../../route";
import { may, useAsked, useList } from "../../store";
import { t } from "../../text";
import { FreezeIt, FreezesOf } from "./freezes";

type Customer = Shown<"Customer">;
const nameOf = ({ name }: Customer): string => name ?? t("customer_anonymous");
const details: Spec[] = [
  { name: "reference", label: "f_reference", needed: true },
  { name: "name", label: "f_name", needed: true },
  { name: "birth_date", label: "birth_date", kind: "date" },
  { name: "tier", label: "f_tier", kind: "number" },
];
const addWallet: Spec = { name: "add", label: "customer_add_wallet", kind: "account" };
const asList = (id: unknown) => (id ? [id] : undefined);
const chosen = (account: unknown) => asList((account as Account | undefined)?.id);

function Change({ customer, close }: { customer: Customer; close: () => void }) {
  const specs: Spec[] = [
    ...details,
    addWallet,
    { name: "remove", label: "customer_remove_wallet", options: customer.wallets.map((id) => [id, shortId(id)]) },
    { name: "anonymous", label: "customer_erase", kind: "flag" },
  ];
  const save = ({ add, remove, anonymous, ...values }: Values) =>
    call("PATCH", `/api/v1/customers/${customer.id}`, {
      birth_date: null,
      ...bodyOf(details, values),
      add_wallets: chosen(add),
      remove_wallets: asList(remove),
      anonymous,
    });
  return <FormPanel title={nameOf(customer)} verb={t("save")} specs={specs} start={{ ...customer }} act={save} close={close} />;
}

function OneCustomer({ id }: { id: string }) {
  const { data: customer, refusal } = useAsked<Customer>(`/api/v1/customers/${encodeURIComponent(id)}`, 30, ["customer.", "record."]);
  if (!customer) return <PageHead title={t("view_customers")} note={<Trouble refusal={refusal} />} />;
  const used = (sum: string, most: string | null) => `${grouped(sum)} / ${most ? grouped(most) : "∞"}`;
  return (
    <>
      <PageHead
        title={nameOf(customer)}
        note={customer.waits_for_approval && <Link href={to("signatures", `customer_terms:${id}`)}>{t("change_waits_here")}</Link>}
      >
        <FreezeIt subject={{ customer: id }} name={nameOf(customer)} currency={customer.ceilings[0]?.currency} />
        {customer.name && may("compliance:write") && (
          <Opens label={t("edit")}>{(close) => <Change customer={customer} close={close} />}</Opens>
        )}
      </PageHead>
      <FreezesOf customer={id} />
      <div class="cards">
        <Card title={t("account_details")}>
          <Facts
            rows={[
              [t("f_reference"), customer.reference ?? "–"],
              [t("former_names"), customer.former_names.join(" · ") || "–"],
              [t("birth_date"), customer.birth_date ?? "–"],
              [t("f_tier"), String(customer.tier)],
              [
                t("customer_wallets"),
                customer.wallets.map((wallet) => (
                  <div key={wallet}>
                    <Link href={to("accounts", wallet)}>{shortId(wallet)}</Link>
                  </div>
                )),
              ],
            ]}
          />
        </Card>
        {customer.ceilings.map((one) => (
          <Card key={one.currency} title={t("customer_ceilings", { currency: one.currency })}>
            <Facts
              rows={[
                [t("figure_balance"), used(one.balance, one.balance_max)],
                [t("f_day_max"), used(one.sent_today, one.day_max)],
                [t("f_month_max"), used(one.sent_this_month, one.month_max)],
                [t("f_month_in_max"), used(one.received_this_month, one.month_in_max)],
              ]}
            />
          </Card>
        ))}
      </div>
    </>
  );
}

function AllCustomers() {
  const list = useList<Customer>(`/api/v1/customers${query({ reference: filtersHere().reference })}`, 60);
  const make = (values: Values) =>
    post<Customer>("/api/v1/customers", { ...bodyOf(details, values), wallets: chosen(values.add) }).then(({ id }) =>
      go(to("customers", id)),
    );
  return (
    <>
      <PageHead title={t("view_customers")} note={t("customers_note")}>
        {may("compliance:write") && (
          <Opens label={t("customer_new")} look="primary">
            {(close) => <FormPanel title={t("customer_new")} verb={t("save")} specs={[...details, addWallet]} act={make} close={close} />}
          </Opens>
        )}
      </PageHead>
      <Filters specs={[{ name: "reference", label: "f_reference" }]} />
      <Trouble refusal={list.refusal} />
      {list.rows.length ? (
        <Grid
          label={t("view_customers")}
          heads={[t("f_name"), t("f_reference"), t("f_tier"), t("customer_wallets")]}
          numbersFrom={2}
          rows={list.rows.map((one) => [
            one.id,
            <>
              <Link href={to("customers", one.id)}>{nameOf(one)}</Link>{" "}
              {one.frozen && <StateLabel tone="held">{t("is_frozen")}</StateLabel>}
            </>,
            one.reference,
            one.tier,
            one.wallets.length,
          ])}
        />
      ) : (
        list.loaded && <Empty>{t("customers_none")}</Empty>
      )}
      <More of={list} />
    </>
  );
}

export const Customers = () => (place.value.id ? <OneCustomer id={place.value.id} /> : <AllCustomers />);
