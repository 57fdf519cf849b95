// Where is the house's money, and what is on its way between its accounts?
import { ArrowLeftRight, Plus } from "lucide";
import { type Action, type Page, post } from "../../api";
import { at, fullDay, money } from "../../format";
import { reasonField } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Empty, More, Opens, PageHead, StateLabel } from "../../kit/page";
import { Money, type Tone, Trouble, When } from "../../kit/parts";
import { go, Link, to } from "../../route";
import { may, useAsked, useList } from "../../store";
import { t } from "../../text";
import { followProposal } from "../settings/record_form";
import { NewTransfer, type OwnTransfer } from "./new_transfer";
import { OwnAccountsCard, useOwnAccounts } from "./own_accounts";

const tones: Record<OwnTransfer["state"], Tone> = {
  awaits_approval: "held",
  sending: "wait",
  in_transit: "wait",
  completed: "good",
  returned: "act",
  failed: "quiet",
  written_off: "quiet",
};

function progressOf({ state, detail, needed_by, arrived_at, debit_shown_on, credit_shown_on }: OwnTransfer): string | null {
  if (state === "awaits_approval" && needed_by) return t("own_needed_by", { by: at(needed_by) });
  if (state !== "in_transit") return detail;
  return [
    debit_shown_on ? t("debit_shown", { day: fullDay(debit_shown_on) }) : t("debit_not_shown"),
    credit_shown_on ? t("credit_shown", { day: fullDay(credit_shown_on) }) : t(arrived_at ? "credit_confirmed" : "credit_not_shown"),
  ].join(" · ");
}

function NextStep({ transfer, way, signed }: { transfer: OwnTransfer; way: string; signed?: Action }) {
  const what = `${money(transfer.amount, transfer.currency)}, ${way}`;
  const signs = transfer.state === "awaits_approval";
  if (signed) return <Link href={to("signatures", signed.id)}>{t("review_one_of_two")}</Link>;
  if (!may("operations:write") || !(signs || transfer.awaits_arrival)) return null;
  const label = t(signs ? "sign_transfer" : "confirm_arrival");
  const act = (reason: unknown) =>
    signs
      ? post<Action>(`/api/v1/settlements/${transfer.id}/decide`, { verdict: "release", reason }).then(({ id }) => go(to("signatures", id)))
      : post(`/api/v1/own-transfers/${transfer.id}/arrival`, { reason }).then(followProposal);
  return (
    <Opens label={label} of={what}>
      {(close) => (
        <FormPanel title={label} verb={label} specs={[reasonField]} act={({ reason }) => act(reason)} close={close}>
          <p>{what}</p>
          <p>{t(signs ? "second_person" : "arrival_effect")}</p>
        </FormPanel>
      )}
    </Opens>
  );
}

export function Treasury() {
  const own = useOwnAccounts();
  const list = useList<OwnTransfer>("/api/v1/own-transfers", 10, ["action.", "statement."]);
  const actions = useAsked<Page<Action>>("/api/v1/actions?limit=200", 30, ["action."]).data?.data;
  return (
    <>
      <PageHead title={t("view_treasury")} note={t("treasury_note")}>
        {may("operations:write") && (
          <Opens label={t("new_own_transfer")} icon={Plus} look="primary">
            {(close) => <NewTransfer close={close} />}
          </Opens>
        )}
      </PageHead>
      <Trouble refusal={list.refusal} />
      <Card title={t("own_transfers")} aside={<Link href={to("liquidity")}>{t("view_liquidity")}</Link>}>
        {list.loaded && !list.rows.length ? (
          <Empty icon={ArrowLeftRight}>{t("own_transfers_empty")}</Empty>
        ) : (
          <Grid
            label={t("own_transfers")}
            heads={[t("f_date"), t("f_type"), t("payer_payee"), t("state"), t("amount"), t("what_to_do")]}
            numbersFrom={4}
            rows={list.rows.map((one) => {
              const way = `${own.nameOf(one.from)} → ${own.nameOf(one.to)}`;
              return [
                one.id,
                <When when={one.created_at} />,
                <Link href={to("activity", one.id)}>{t(`own_type_${one.type}`)}</Link>,
                way,
                <>
                  <StateLabel tone={tones[one.state]}>{t(`own_is_${one.state}`)}</StateLabel> <small>{progressOf(one)}</small>
                </>,
                <Money {...one} />,
                <NextStep transfer={one} way={way} signed={actions?.find(({ settlement }) => settlement === one.id)} />,
              ];
            })}
          />
        )}
        <More of={list} />
      </Card>
      <OwnAccountsCard own={own} />
    </>
  );
}
