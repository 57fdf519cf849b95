// Do the banks hold what we owe our customers?
import { ShieldCheck } from "lucide";
import { type Page, query, type Shown } from "../../api";
import { isZero, money, shortId } from "../../format";
import { Grid } from "../../kit/grid";
import { Card, Downloads, Empty, FigureCard, Filters, filtersHere, Named, Opens, PageHead, StateLabel } from "../../kit/page";
import { Facts, Money, PaymentLink, Trouble, When } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useAsked } from "../../store";
import { lang, t } from "../../text";
import { NewTransfer } from "./new_transfer";

type OneCover = Shown<"Cover">;
const tones = { covered: "good", shortfall: "act", missing: "wait" } as const;

function HeldAtBanks({ cover: { accounts, in_transit, currency } }: { cover: OneCover }) {
  if (!accounts.length) return <Link href={to("treasury")}>{t("mark_accounts")}</Link>;
  type Row = Parameters<typeof Grid>[0]["rows"][number];
  return (
    <Grid
      label={`${t("cover_held")} ${currency}`}
      heads={[t("account"), t("stated_by"), t("amount")]}
      numbersFrom={2}
      rows={[
        ...accounts.map(
          ({ account, name, bank, balance, statement }): Row => [
            account,
            <Link href={to("statements", account)}>
              <Named name={name} code={bank} />
            </Link>,
            statement ? <Link href={to("statements", statement)}>{shortId(statement)}</Link> : balance && t("operators_api"),
            balance ? <Money amount={balance} currency={currency} /> : <StateLabel tone="wait">{t("statement_is_missing")}</StateLabel>,
          ],
        ),
        ...in_transit.map(
          ({ transfer, amount }): Row => [
            transfer,
            t("kind_own_transit"),
            <PaymentLink id={transfer}>{shortId(transfer)}</PaymentLink>,
            <Money amount={amount} currency={currency} />,
          ],
        ),
      ]}
    />
  );
}

function Unbacked({ cover: { unbacked_fundings: fundings, currency } }: { cover: OneCover }) {
  const title = t("unbacked_fundings", { count: fundings.count, sum: money(fundings.amount, currency) });
  return (
    <details>
      <summary>{title}</summary>
      <Grid
        label={title}
        heads={[t("f_date"), t("account"), t("f_reference"), t("amount")]}
        numbersFrom={3}
        rows={fundings.newest.map(({ journal, at, account, reference, amount }) => [
          journal,
          <When when={at} />,
          <Link href={to("accounts", account)}>{shortId(account)}</Link>,
          reference,
          <Money amount={amount} currency={currency} />,
        ])}
      />
    </details>
  );
}

function CoverCard({ cover }: { cover: OneCover }) {
  const { currency, state, surplus, owed_in, fees_not_swept: fees } = cover;
  const sum = (amount: string) => <Money amount={amount} currency={currency} />;
  const sweep = may("treasury:write") && !isZero(fees) && !fees.startsWith("-") && (
    <Opens label={t("sweep_verb")} of={currency} look="link">
      {(close) => <NewTransfer start={{ type: "sweep", amount: fees }} close={close} />}
    </Opens>
  );
  return (
    <Card title={currency} aside={<StateLabel tone={tones[state]}>{t(`cover_${state}`)}</StateLabel>}>
      <p class="advice">{cover.sentence}</p>
      <div class="figures">
        <FigureCard label={t("cover_owed")}>{sum(cover.owed)}</FigureCard>
        <FigureCard label={t("cover_held")}>{surplus ? sum(cover.held) : "–"}</FigureCard>
        <FigureCard label={t(state === "shortfall" ? "cover_shortfall" : "cover_surplus")}>{surplus ? sum(surplus) : "–"}</FigureCard>
        <FigureCard label={t("fees_not_swept")} note={sweep}>
          {sum(fees)}
        </FigureCard>
      </div>
      <Facts
        rows={(["wallets", "vostros", "payments_in_transit", "suspense"] as const).map(
          (part) => !isZero(owed_in[part]) && [t(`owed_${part}`), sum(owed_in[part])],
        )}
      />
      <Facts rows={cover.corrections.map(({ sentence, amount }) => [sentence, sum(amount)])} />
      <HeldAtBanks cover={cover} />
      <div class="actions">
        <Downloads path={`/api/v1/cover${query({ period: cover.date.slice(0, 7), currency, format: "html", lang: lang.value })}`}>
          {t("check_to_print")}
        </Downloads>
        {cover.day_has_ended && (
          <Downloads path={`/api/v1/cover/balances${query({ date: cover.date, currency, lang: lang.value })}`}>
            {t("customers_balances")}
          </Downloads>
        )}
      </div>
      {cover.unbacked_fundings.count > 0 && <Unbacked cover={cover} />}
    </Card>
  );
}

export function Cover() {
  const day = query({ date: filtersHere().date });
  const { data, refusal } = useAsked<Page<OneCover>>(`/api/v1/cover${day}`, 60, ["statement.", "record."]);
  return (
    <>
      <PageHead title={t("view_cover")} note={t("cover_note")}>
        <Downloads path={`/api/v1/cover/proof${day}`}>{t("signed_proof")}</Downloads>
      </PageHead>
      <Filters specs={[{ name: "date", label: "day", kind: "date" }]} />
      <Trouble refusal={refusal} />
      {data?.data.length === 0 && (
        <div class="card">
          <Empty icon={ShieldCheck}>{t("nothing_owed")}</Empty>
        </div>
      )}
      {data?.data.map((cover) => (
        <CoverCard key={cover.currency} cover={cover} />
      ))}
    </>
  );
}
