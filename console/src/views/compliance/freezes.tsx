// Which money must stay where it is.
import { type Page, post, query, type Shown } from "../../api";
import { shortId } from "../../format";
import { amountField, bodyOf, currencyField, optionsOf, reasonField, type Spec } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Empty, More, Opens, PageHead } from "../../kit/page";
import { Money, Trouble, When } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useAsked, useList } from "../../store";
import { t } from "../../text";
import { followProposal } from "../settings/record_form";

type Freeze = Shown<"Freeze">;
type Subject = { account?: string; customer?: string };

export function FreezeIt({ subject, name, currency }: { subject: Subject; name: string; currency?: string }) {
  if (!may("compliance:write")) return null;
  const specs: Spec[] = [
    { name: "direction", label: "freeze_way", options: optionsOf("freeze_way", ["out", "both"]), needed: true },
    { ...amountField, needed: false, hint: "freeze_sum_hint" },
    { ...currencyField, when: ({ amount }) => !!amount },
    reasonField,
  ];
  return (
    <Opens label={t("freeze_it")} of={name}>
      {(close) => (
        <FormPanel
          title={`${t("freeze_it")} ${name}`}
          verb={t("freeze_it")}
          specs={specs}
          start={{ direction: "out", currency }}
          act={(values) => post("/api/v1/freezes", { ...subject, ...bodyOf(specs, values) })}
          close={close}
        />
      )}
    </Opens>
  );
}

function Lift({ freeze }: { freeze: Freeze }) {
  if (freeze.lift_proposed) return <Link href={to("signatures", `freeze:${freeze.id}`)}>{t("review_one_of_two")}</Link>;
  if (!may("compliance:write")) return null;
  return (
    <Opens label={t("freeze_lift")} of={freeze.reason} look="link">
      {(close) => (
        <FormPanel
          title={t("record_freeze")}
          verb={t("ask_second_person")}
          specs={[reasonField]}
          act={(values) => post(`/api/v1/freezes/${freeze.id}/lift`, values).then(followProposal)}
          close={close}
        />
      )}
    </Opens>
  );
}

function FreezeGrid({ all }: { all: Freeze[] }) {
  return (
    <Grid
      label={t("view_freezes")}
      heads={[t("is_frozen"), t("freeze_way"), t("amount"), t("reason"), t("freeze_since"), t("freeze_lift")]}
      rows={all.map((one) => {
        const id = one.account ?? one.customer ?? "";
        return [
          one.id,
          id ? <Link href={to(one.account ? "accounts" : "customers", id)}>{shortId(id)}</Link> : t("freeze_everybody"),
          t(`freeze_way_${one.direction}`),
          one.amount && one.currency ? <Money amount={one.amount} currency={one.currency} /> : t("freeze_all"),
          one.reason,
          <>
            <When when={one.at} /> · {one.frozen_by}
          </>,
          <Lift freeze={one} />,
        ];
      })}
    />
  );
}

/** Those of an account include those of its customer. */
export function FreezesOf({ account, customer }: Subject) {
  const allowed = may("operations:read");
  const holder = useAsked<Page<Shown<"Customer">>>(allowed && account ? `/api/v1/customers${query({ account })}` : null, 60).data?.data[0];
  const { rows } = useList<Freeze>(allowed ? `/api/v1/freezes${query({ account, customer: customer ?? holder?.id })}` : null, 60, [
    "record.",
  ]);
  return rows.length ? (
    <Card title={t("view_freezes")}>
      <FreezeGrid all={rows} />
    </Card>
  ) : null;
}

export function Freezes() {
  const list = useList<Freeze>("/api/v1/freezes", 60, ["record."]);
  return (
    <>
      <PageHead title={t("view_freezes")} note={t("freezes_note")} />
      <Trouble refusal={list.refusal} />
      {list.rows.length ? <FreezeGrid all={list.rows} /> : list.loaded && <Empty>{t("freezes_none")}</Empty>}
      <More of={list} />
    </>
  );
}
