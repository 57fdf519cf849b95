// All accounts and wallets.
import { Plus, Wallet } from "lucide";
import { type Account, query } from "../../api";
import { accountKinds, accountName, accountSearch, currencyField, optionsOf, orAll } from "../../kit/fields";
import { Empty, Filters, filtersHere, Opens, PageHead } from "../../kit/page";
import { Money, Trouble } from "../../kit/parts";
import { place, to } from "../../route";
import { may, ofTheHouse, useList } from "../../store";
import { Table } from "../../kit/table";
import { t } from "../../text";
import { AccountState, OneAccount } from "./account";
import { OpenAccount } from "./changes";

function AllAccounts() {
  const { text = "", kind, currency, owner } = filtersHere();
  const list = useList<Account>(
    `/api/v1/accounts${query({ ...accountSearch(text), kind, owner, currency: currency?.toUpperCase() })}`,
    15,
    ["account."],
  );
  const kinds = ofTheHouse() ? accountKinds : ["wallet", "vostro"];
  return (
    <>
      <PageHead title={t("view_accounts")}>
        {may("accounts:write") && (
          <Opens label={t("open_account")} icon={Plus} look="primary">
            {(close) => <OpenAccount close={close} />}
          </Opens>
        )}
      </PageHead>
      <Filters
        specs={[
          { name: "text", label: "f_account_search" },
          { name: "kind", label: "f_type", options: orAll(optionsOf("kind", kinds)) },
          { ...currencyField, needed: false },
        ]}
      />
      <Trouble refusal={list.refusal} />
      <Table
        label={t("view_accounts")}
        list={list}
        id={(one) => one.id}
        href={(one) => to("accounts", one.id)}
        empty={<Empty icon={Wallet}>{t(place.value.filters.size ? "nothing_matches" : "accounts_empty")}</Empty>}
        columns={[
          { head: t("f_name"), width: "minmax(0, 1fr)", phone: "a", cell: (one) => <b>{accountName(one)}</b> },
          { head: t("f_number"), width: "9rem", cell: (one) => <small>{one.msisdn ?? one.bank}</small> },
          { head: t("f_type"), width: "8.5rem", phone: "c", cell: (one) => t(`kind_${one.kind}`) },
          { head: t("state"), width: "7rem", cell: (one) => <AccountState account={one} /> },
          {
            head: t("figure_balance"),
            width: "11rem",
            right: true,
            phone: "d",
            cell: (one) => <Money amount={one.balance} currency={one.currency} />,
          },
        ]}
      />
    </>
  );
}

export function Accounts() {
  const { id } = place.value;
  return id ? <OneAccount key={id} id={id} /> : <AllAccounts />;
}
