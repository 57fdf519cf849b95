// The one list of payments of all kinds.
import { ArrowLeftRight, Bookmark, Download, X } from "lucide";
import { useState } from "preact/hooks";
import { download, query, type Refusal, type Shown, session } from "../../api";
import { dayOf, hour } from "../../format";
import { bodyOf, currencyField, optionsOf, orAll, type Spec } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Empty, Filters, filtersHere, Icon, Opens, PageHead } from "../../kit/page";
import { Money, StageWord, Trouble, usePayerNames, When } from "../../kit/parts";
import { Link, place, to } from "../../route";
import { useList } from "../../store";
import { Table } from "../../kit/table";
import { lang, t } from "../../text";
import { NewPayment, types } from "./new_payment";
import { OnePayment } from "./one_payment";

export type Item = Shown<"Activity">;
const outcomes: Item["outcome"][] = ["succeeded", "pending", "in_doubt", "partial", "failed", "reversed"];
export const addressOf = (item: Item): string => to("activity", item.payout ?? item.id);

const usualFilters = (): Spec[] => [
  { name: "type", label: "f_type", options: orAll(optionsOf("pay", [...types, "refund"])) },
  { name: "outcome", label: "state", options: orAll(optionsOf("outcome", outcomes)) },
  { name: "days", label: "f_period", options: orAll(optionsOf("last_days", [1, 7, 30])) },
  { name: "created_from", label: "f_from_day", kind: "date" },
  { name: "created_to", label: "f_to_day", kind: "date" },
];
const furtherFilters: Spec[] = [
  { name: "reference", label: "f_reference" },
  { name: "msisdn", label: "f_msisdn" },
  { name: "bank", label: "f_bic", kind: "code" },
  { ...currencyField, needed: false },
  { name: "amount_min", label: "f_amount_min", kind: "amount" },
  { name: "amount_max", label: "f_amount_max", kind: "amount" },
];

function parameters(): Record<string, string> {
  const { days, ...rest } = bodyOf([...usualFilters(), ...furtherFilters], filtersHere()) as Record<string, string>;
  return /^\d{1,4}$/.test(days ?? "") ? { created_from: dayOf(Date.now() - (Number(days) - 1) * 24 * hour), ...rest } : rest;
}

/** They stay in this browser after signing out, so they keep no phone number and no reference. */
function SavedViews() {
  const key = `views ${session.value?.client}`;
  const [saved, setSaved] = useState<[name: string, address: string][]>(() => JSON.parse(localStorage.getItem(key) ?? "[]"));
  const keep = (name: string, address?: string) => {
    const all = saved.filter(([other]) => other !== name).concat(address ? [[name, address]] : []);
    localStorage.setItem(key, JSON.stringify(all));
    setSaved(all);
  };
  const here = to("activity", "", filtersHere());
  const chip = (name: string, address: string) => (
    <Link href={address} aria-current={address === here ? "true" : undefined}>
      {name}
    </Link>
  );
  return (
    <div class="chips">
      {chip(t("any"), to("activity"))}
      {(["pending", "in_doubt", "failed"] as const).map((outcome) => chip(t(`outcome_${outcome}`), to("activity", "", { outcome })))}
      {(["collect", "payout", "settlement"] as const).map((type) => chip(t(`pay_${type}`), to("activity", "", { type })))}
      {saved.map(([name, address]) => (
        <span key={name}>
          {chip(name, address)}
          <button type="button" class="small" aria-label={`${t("remove")} ${name}`} onClick={() => keep(name)}>
            <Icon of={X} />
          </button>
        </span>
      ))}
      <Opens label={t("save_view")} icon={Bookmark} look="link">
        {(close) => (
          <FormPanel
            title={t("save_view")}
            verb={t("save")}
            close={close}
            specs={[{ name: "name", label: "f_name", needed: true, hint: "save_view_hint" }]}
            act={async ({ name }) => keep(String(name), to("activity", "", { ...filtersHere(), msisdn: "", reference: "" }))}
          />
        )}
      </Opens>
    </div>
  );
}

function AllPayments() {
  const asked = parameters();
  const list = useList<Item>(`/api/v1/activity${query(asked)}`, 10);
  const bankName = usePayerNames();
  const [opened, setOpened] = useState(false);
  const [exporting, setExporting] = useState<Refusal | boolean>(false);
  const more = opened || furtherFilters.some(({ name }) => name in asked);
  const file = (format: string) => `/api/v1/activity/export${query({ ...asked, format, lang: lang.value })}`;
  const workbook = () => {
    setExporting(true);
    download(file("xlsx")).then(() => setExporting(false), setExporting);
  };
  const who = ({ name, id }: Item["payer"]) => name || (id && bankName(id)) || id || "–";
  return (
    <>
      <PageHead title={t("group_payments")}>
        <a class="button" href={file("csv")} download title={t("export_hint")}>
          <Icon of={Download} />
          CSV
        </a>
        <button type="button" disabled={exporting === true} onClick={workbook} title={t("export_hint")}>
          <Icon of={Download} />
          Excel
        </button>
        <NewPayment />
      </PageHead>
      <div role="alert">{typeof exporting === "object" && <Trouble refusal={exporting} />}</div>
      <SavedViews />
      <Filters specs={usualFilters()}>
        <button type="button" aria-expanded={more} onClick={() => setOpened(!opened)}>
          {t("more_filters")}
        </button>
      </Filters>
      {more && <Filters specs={furtherFilters} />}
      <Trouble refusal={list.refusal} />
      <Table
        label={t("view_activity")}
        list={list}
        id={(one) => one.id}
        href={addressOf}
        empty={<Empty icon={ArrowLeftRight}>{t(Object.keys(asked).length ? "nothing_matches" : "activity_empty")}</Empty>}
        columns={[
          {
            head: t("amount"),
            width: "8.5rem",
            right: true,
            phone: "a",
            cell: (one) => (
              <b>
                <Money {...one} />
              </b>
            ),
          },
          { head: t("state"), width: "9rem", phone: "b", cell: (one) => <StageWord stage={one.stage} /> },
          { head: t("f_type"), width: "8.5rem", cell: (one) => t(`pay_${one.type}`) },
          { head: t("f_payer"), width: "minmax(0, 1fr)", cell: (one) => who(one.payer) },
          { head: t("f_payee"), width: "minmax(0, 1fr)", phone: "c", cell: (one) => who(one.payee) },
          { head: t("f_reference"), width: "minmax(0, 0.55fr)", cell: (one) => <small>{one.reference ?? one.purpose}</small> },
          { head: t("f_date"), width: "7rem", right: true, phone: "d", cell: (one) => <When when={one.created_at} /> },
        ]}
      />
    </>
  );
}

export function Activity() {
  const { id } = place.value;
  return id ? <OnePayment key={id} id={id} /> : <AllPayments />;
}
