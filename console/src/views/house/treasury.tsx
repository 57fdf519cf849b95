// The treasurer's home. Where is our money, what is on its way, and what must be sent?
import { Plus } from "lucide";
import { useState } from "preact/hooks";
import { type Action, type Page, post } from "../../api";
import { at, fullDay, isZero, money, sums } from "../../format";
import { accountName, reasonField, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, FigureCard, More, Opens, PageHead, StateLabel } from "../../kit/page";
import { Money, type Tone, Trouble, When } from "../../kit/parts";
import { go, Link, to } from "../../route";
import { may, useAsked, useList } from "../../store";
import { t } from "../../text";
import { advice, needsMoney, type Outlook, TopUp } from "../accounts/liquidity";
import { followProposal } from "../settings/record_form";
import { NewTransfer, type OwnTransfer } from "./new_transfer";
import { type OwnAccounts, OwnAccountsCard, useOwnAccounts, useOwnTerms } from "./own_accounts";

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

/** The API calls a transfer `in_transit` until both statements show it, also when its money can be used already. */
function TransferState({ transfer: { state, arrived_at } }: { transfer: OwnTransfer }) {
  if (state === "in_transit" && arrived_at) return <StateLabel tone="good">{t("own_has_arrived")}</StateLabel>;
  return <StateLabel tone={tones[state]}>{t(`own_is_${state}`)}</StateLabel>;
}

function NextStep({ transfer, way, signed }: { transfer: OwnTransfer; way: string; signed?: Action }) {
  if (signed) return <Link href={to("signatures", signed.id)}>{t("review_one_of_two")}</Link>;
  if (!may("treasury:write")) return null;
  const what = `${money(transfer.amount, transfer.currency)}, ${way}`;
  const path = `/api/v1/own-transfers/${transfer.id}`;
  const step = (label: string, effect: string, act: (reason: unknown) => Promise<unknown>) => (
    <Opens label={label} of={what}>
      {(close) => (
        <FormPanel title={label} verb={label} specs={[reasonField]} act={({ reason }) => act(reason)} close={close}>
          <p>{what}</p>
          <p>{effect}</p>
        </FormPanel>
      )}
    </Opens>
  );
  if (transfer.awaits_arrival)
    return step(t("confirm_arrival"), t("arrival_effect"), (reason) => post(`${path}/arrival`, { reason }).then(followProposal));
  if (transfer.state !== "awaits_approval") return null;
  const decide = (verdict: string) => (reason: unknown) =>
    post<Action>(`${path}/decide`, { verdict, reason }).then(({ id }) => go(to("signatures", id)));
  return (
    <div class="verbs">
      {step(t("sign_transfer"), t("second_person"), decide("release"))}
      {step(t("reject_transfer"), t("second_person"), decide("reject"))}
    </div>
  );
}

function Transfers({ label, some, own, actions }: { label: string; some: OwnTransfer[]; own: OwnAccounts; actions?: Action[] }) {
  return (
    <Grid
      label={label}
      heads={[t("f_date"), t("f_type"), t("payer_payee"), t("state"), t("amount"), ...(actions ? [t("what_to_do")] : [])]}
      numbersFrom={4}
      rows={some.map((one) => {
        const way = `${own.nameOf(one.from)} → ${own.nameOf(one.to)}`;
        return [
          one.id,
          <When when={one.created_at} />,
          <Link href={to("activity", one.id)}>{t(`own_type_${one.type}`)}</Link>,
          way,
          <>
            <TransferState transfer={one} /> <small>{progressOf(one)}</small>
          </>,
          <Money {...one} />,
          actions && <NextStep transfer={one} way={way} signed={actions.find(({ settlement }) => settlement === one.id)} />,
        ];
      })}
    />
  );
}

function Balances({ outlooks }: { outlooks: Outlook[] }) {
  const totals = (of: (one: Outlook) => string) => sums(outlooks.map((one) => ({ currency: one.account.currency, amount: of(one) })));
  const incoming = totals((one) => one.incoming);
  return (
    <div class="figures">
      {totals(({ account }) => account.available ?? account.balance).map(({ currency, amount }) => {
        const coming = incoming.find((one) => one.currency === currency)?.amount ?? "0";
        return (
          <FigureCard
            key={currency}
            label={t("available_in", { currency })}
            note={!isZero(coming) && t("more_on_its_way", { sum: money(coming, currency) })}
          >
            <Money amount={amount} currency={currency} />
          </FigureCard>
        );
      })}
    </div>
  );
}

function TopUps({ outlooks, termsOf }: { outlooks: Outlook[]; termsOf?: (account: string) => Values }) {
  const short = outlooks.filter(needsMoney);
  return (
    <Card title={t("top_ups_to_make")} aside={<Link href={to("liquidity")}>{t("view_liquidity")}</Link>}>
      {!short.length && <p>{t("no_top_up_needed")}</p>}
      <ul class="lines">
        {short.map((one) => (
          <li key={one.account.id}>
            <div>
              <Link href={to("accounts", one.account.id)}>{accountName(one.account)}</Link>
              <p>{advice(one)}</p>
            </div>
            <TopUp outlook={one} from={termsOf?.(one.account.id).refill_from} />
          </li>
        ))}
      </ul>
    </Card>
  );
}

const isUnderWay = ({ state, awaits_arrival }: OwnTransfer): boolean =>
  state === "awaits_approval" || state === "sending" || awaits_arrival;
/** So many of the earlier transfers are shown until the person asks for all. */
const earlier_shown = 5;

export function Treasury() {
  const own = useOwnAccounts();
  const termsOf = useOwnTerms();
  const changes = ["action.", "statement.", "account.funded"];
  const forecast = useAsked<Page<Outlook>>(may("accounts:read") ? "/api/v1/liquidity?limit=200" : null, 60, changes);
  const list = useList<OwnTransfer>("/api/v1/own-transfers", 10, changes);
  const actions = useAsked<Page<Action>>("/api/v1/actions?limit=200", 30, ["action."]).data?.data ?? [];
  const [showsAll, setShowsAll] = useState(false);
  const outlooks = forecast.data?.data;
  const underWay = list.rows.filter(isUnderWay);
  const earlier = list.rows.filter((one) => !isUnderWay(one));
  return (
    <>
      <PageHead title={t("view_treasury")} note={t("treasury_note")}>
        {may("treasury:write") && (
          <Opens label={t("new_own_transfer")} icon={Plus} look="primary">
            {(close) => <NewTransfer close={close} />}
          </Opens>
        )}
      </PageHead>
      <Trouble refusal={list.refusal ?? forecast.refusal} />
      {outlooks && <Balances outlooks={outlooks} />}
      {forecast.data?.next_cursor && <p class="hint">{t("sums_of_some_accounts", { count: forecast.data.data.length })}</p>}
      {outlooks && <TopUps outlooks={outlooks} termsOf={termsOf} />}
      {list.loaded && (
        <Card title={t("transfers_on_their_way")}>
          {underWay.length ? (
            <Transfers label={t("transfers_on_their_way")} some={underWay} own={own} actions={actions} />
          ) : (
            <p>{t(list.rows.length ? "nothing_on_its_way" : "own_transfers_empty")}</p>
          )}
        </Card>
      )}
      {termsOf && <OwnAccountsCard own={own} termsOf={termsOf} />}
      {earlier.length > 0 && (
        <Card title={t("earlier_transfers")}>
          <Transfers label={t("earlier_transfers")} some={showsAll ? earlier : earlier.slice(0, earlier_shown)} own={own} />
          <More of={showsAll ? list : { more: list.more || earlier.length > earlier_shown, next: () => setShowsAll(true) }} />
        </Card>
      )}
    </>
  );
}
