// A merchant's page. The house and the merchant see the same.
import { Plus } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { post, query, session, type Shown } from "../../api";
import { at, dayOf, grouped, money } from "../../format";
import { inWords, type Spec, type Values } from "../../kit/fields";
import { Grid } from "../../kit/grid";
import { Card, Downloads, Empty, Filters, filtersHere, Icon, More, Opens, PageHead } from "../../kit/page";
import { Dialog, Facts, StageWord, Trouble } from "../../kit/parts";
import { filter, Link, place, to } from "../../route";
import { may, useAsked, useList } from "../../store";
import { known, lang, t } from "../../text";
import { kindsWith, nameInWords, useRecords } from "../settings/kinds";
import { InvitationLink } from "../settings/passkeys";
import { Proposed } from "../settings/records";
import { type MerchantRequested, NewMerchant } from "./new_merchant";
import { Wallet } from "./wallet";

const rows_max = 100;
const sums = ["gross", "refunds", "fee", "tax", "net", "kept"] as const;

const days: Spec[] = [
  { name: "created_from", label: "settlements_from", kind: "date" },
  { name: "created_to", label: "settlements_to", kind: "date" },
];

function Settlements({ path, ofAll }: { path: string; ofAll?: boolean }) {
  const { created_from, created_to } = filtersHere();
  const list = useList<Shown<"MerchantSettlement">>(path + query({ created_from, created_to }), 10);
  return (
    <Card title={t("takings_settlements")}>
      {!ofAll && <Filters specs={days} />}
      <Trouble refusal={list.refusal} />
      {list.rows.length ? (
        <Grid
          label={t("takings_settlements")}
          heads={[t("f_date"), t("state"), ...sums.map((sum) => t(`takings_${sum}`)), t("takings_amount"), ""]}
          numbersFrom={2}
          rows={list.rows.map((one) => [
            one.id,
            <Link href={to("activity", one.id)}>{ofAll ? `${one.merchant} · ${at(one.at)}` : at(one.at)}</Link>,
            <StageWord stage={one.stage} />,
            ...sums.map((sum) => grouped(one[sum])),
            <b>{money(one.amount, one.currency)}</b>,
            <Downloads path={`/api/v1/merchant-settlements/${one.id}/statement?lang=${lang.value}`}>
              {t("takings_statement", { number: one.number })}
            </Downloads>,
          ])}
        />
      ) : (
        list.loaded && <Empty>{t("takings_none")}</Empty>
      )}
      <More of={list} />
    </Card>
  );
}

function MonthlyFees({ path }: { path: string }) {
  const today = new Date();
  const months = Array.from({ length: 13 }, (_, back) => dayOf(Date.UTC(today.getUTCFullYear(), today.getUTCMonth() - back)).slice(0, 7));
  return (
    <Card title={t("merchant_fees")}>
      <div class="chips">
        {months.map((month) => (
          <a key={month} href={`${path}/fees${query({ month, format: "html", lang: lang.value })}`} target="_blank" rel="noopener">
            {month}
          </a>
        ))}
      </div>
    </Card>
  );
}

export function SettleNow({ merchant, title, close }: { merchant: string; title: string; close: () => void }) {
  const settle = async () => {
    const { settlements, held_back } = await post<Shown<"MerchantSettled">>(`/api/v1/merchants/${encodeURIComponent(merchant)}/settle`);
    if (held_back.length || !settlements.length)
      throw new Error(held_back.map(({ detail }) => detail).join(" ") || t("settle_nothing_due"));
  };
  return <Dialog title={title} verb={t("settle_now")} effects={[t("settle_now_effect")]} act={settle} close={close} />;
}

function OneMerchant({ id }: { id: string }) {
  const path = `/api/v1/merchants/${encodeURIComponent(id)}`;
  const { data: merchant, refusal } = useAsked<Shown<"Merchant">>(path, 60, ["record."]);
  if (!merchant) return <PageHead title={t("view_merchants")} note={<Trouble refusal={refusal} />} />;
  return (
    <>
      <PageHead title={merchant.name}>
        {may("operations:write") && merchant.wallets.some(({ plan }) => plan) && (
          <Opens label={t("settle_now")} look="primary">
            {(close) => <SettleNow merchant={id} title={merchant.name} close={close} />}
          </Opens>
        )}
      </PageHead>
      <div class="cards">
        {merchant.wallets.map((wallet) => (
          <Wallet key={wallet.id} merchant={id} wallet={wallet} />
        ))}
        <Card title={t("takings_prices")} aside={may("settings:write") && <Link href={to("fees")}>{t("edit")}</Link>}>
          <Facts
            rows={merchant.prices.map(({ kind, name, value }) => [
              kind === "fee_tax" ? `${name} · ${t("record_fee_tax")}` : nameInWords(kind, name),
              inWords(kindsWith()[kind].fields, { currency: name.slice(0, 3), ...(value as Values) }),
            ])}
          />
          {!merchant.prices.length && <Empty>{t("nothing_set")}</Empty>}
        </Card>
      </div>
      <Settlements path={`${path}/settlements`} />
      <MonthlyFees path={path} />
      {merchant.people.length > 0 && (
        <Card title={t("view_people")}>
          <Grid
            label={t("view_people")}
            heads={[t("f_name"), t("f_id"), t("f_role")]}
            rows={merchant.people.map((one) => [one.id, one.name ?? one.id, one.id, known(`role_${one.role}`, one.role)])}
          />
        </Card>
      )}
    </>
  );
}

function AllMerchants() {
  const { data, refusal } = useRecords("participant");
  const [adding, setAdding] = useState(place.value.filters.has("add"));
  useEffect(() => filter("add", ""), []); // A reload must not open the form again.
  const [requested, setRequested] = useState<MerchantRequested>();
  const text = filtersHere().text?.toLowerCase() ?? "";
  const found =
    data?.data.filter(({ name, value }) => value?.kind === "merchant" && `${name} ${value.name}`.toLowerCase().includes(text)) ?? [];
  return (
    <>
      <PageHead title={t("view_merchants")} note={t("about_merchants")}>
        {may("clients:write") && (
          <button type="button" class="primary" onClick={() => setAdding(true)}>
            <Icon of={Plus} />
            {t("merchant_add")}
          </button>
        )}
      </PageHead>
      {adding && <NewMerchant made={setRequested} close={() => setAdding(false)} />}
      <InvitationLink link={requested?.link} hint="merchant_link_hint" />
      <Proposed kinds={["new_merchant", "invitation"]} />
      <Filters specs={[{ name: "text", label: "f_name" }, ...days]} />
      <Trouble refusal={refusal} />
      {found.length ? (
        <Grid
          label={t("view_merchants")}
          heads={[t("f_name"), t("f_id")]}
          rows={found
            .slice(0, rows_max)
            .map(({ name, value }) => [name, <Link href={to("merchants", name)}>{String(value?.name ?? name)}</Link>, name])}
        />
      ) : (
        data && <Empty>{t(text ? "nothing_matches" : "merchants_none")}</Empty>
      )}
      {found.length > rows_max && <small>{t("only_first", { count: rows_max })}</small>}
      {may("accounts:read") && <Settlements path="/api/v1/merchant-settlements" ofAll />}
    </>
  );
}

export function Merchants() {
  const own = session.value?.participant;
  const id = own === "house" ? place.value.id : own;
  return id ? <OneMerchant id={id} /> : <AllMerchants />;
}
