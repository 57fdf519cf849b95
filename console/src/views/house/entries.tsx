// What lies in suspense, and which entries have people made?
import { Plus } from "lucide";
import { post } from "../../api";
import { fullDay, money } from "../../format";
import { bodyOf, reasonField } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Empty, More, Named, Opens, PageHead, StateLabel } from "../../kit/page";
import { Money, Trouble } from "../../kit/parts";
import { go, Link, to } from "../../route";
import { may, useList } from "../../store";
import { known, t } from "../../text";
import { ClearItem, type Entry, entriesPath, entryDate, NewEntry, type SuspenseItem, signatureOf } from "./entry_form";

const tones = { proposed: "held", posted: "good", rejected: "quiet" } as const;

function Suspense({ entries }: { entries: Entry[] }) {
  const list = useList<SuspenseItem>("/api/v1/suspense", 30, ["break.", "record."]);
  const nextStep = (one: SuspenseItem) => {
    const waiting = entries.find(({ item, state }) => item && item === one.item && state === "proposed");
    if (waiting) return <Link href={signatureOf(waiting)}>{t("waits_for_signature")}</Link>;
    return (
      may("reconciliation:write") && (
        <Opens label={t("clear_verb")} of={money(one.amount, one.currency)}>
          {(close) => <ClearItem item={one} close={close} />}
        </Opens>
      )
    );
  };
  return (
    <Card title={t("kind_suspense")}>
      <Trouble refusal={list.refusal} />
      {list.loaded && !list.rows.length ? (
        <Empty>{t("suspense_empty")}</Empty>
      ) : (
        <Grid
          label={t("kind_suspense")}
          heads={[t("what_it_is"), t("bank"), t("age_in_days"), t("debit_head"), t("credit_head"), t("what_to_do")]}
          numbersFrom={2}
          rows={list.rows.map((one) => [
            one.item ?? one.currency,
            one.item ? <Link href={to("breaks", one.item)}>{known(`break_${one.kind}`, one.item)}</Link> : t("suspense_rest"),
            <Named name={one.bank} code={one.reference} />,
            one.age_days,
            one.side === "debit" && <Money {...one} />,
            one.side === "credit" && <Money {...one} />,
            nextStep(one),
          ])}
        />
      )}
      <More of={list} />
    </Card>
  );
}

function Reverse({ entry }: { entry: Entry }) {
  const specs = [reasonField, entryDate];
  return (
    <Opens label={t("reverse_entry")} of={entry.reason} look="link">
      {(close) => (
        <FormPanel
          title={t("reverse_entry")}
          verb={t("ask_second_person")}
          specs={specs}
          close={close}
          act={async (values) => go(signatureOf(await post<Entry>(`${entriesPath}/${entry.id}/reverse`, bodyOf(specs, values))))}
        >
          <p>
            {entry.reason} · <Money {...entry} />
          </p>
        </FormPanel>
      )}
    </Opens>
  );
}

const accountsOn = (side: "debit" | "credit", { lines }: Entry) =>
  lines
    .filter((line) => line[side])
    .map(({ account, kind }) => (
      <p key={account}>
        <Link href={to("accounts", account ?? "")}>{known(`kind_${kind}`, kind)}</Link>
      </p>
    ));

function standingOf({ id, state, reverses }: Entry, all: Entry[]) {
  if (state !== "posted") return state;
  if (all.some((other) => other.reverses === id && other.state === "posted")) return "reversed";
  return reverses ? "reversal" : state;
}

export function Entries() {
  const list = useList<Entry>(entriesPath, 30, ["record."]);
  const reversed = new Set(list.rows.map(({ reverses, state }) => state !== "rejected" && reverses));
  const canReverse = ({ id, state, item, payment, reverses }: Entry) =>
    state === "posted" && !(item || payment || reverses || reversed.has(id));
  return (
    <>
      <PageHead title={t("view_entries")} note={t("entries_by_two")}>
        {may("reconciliation:write") && (
          <Opens label={t("new_entry")} icon={Plus} look="primary">
            {(close) => <NewEntry close={close} />}
          </Opens>
        )}
      </PageHead>
      <Suspense entries={list.rows} />
      <Card title={t("manual_entries")}>
        <Trouble refusal={list.refusal} />
        {list.loaded && !list.rows.length ? (
          <Empty>{t("manual_entries_empty")}</Empty>
        ) : (
          <Grid
            label={t("manual_entries")}
            heads={[t("f_date"), t("reason"), t("debit_head"), t("credit_head"), t("state"), t("amount"), t("edit")]}
            numbersFrom={5}
            rows={list.rows.map((one) => [
              one.id,
              one.date ? fullDay(one.date) : "–",
              <Link href={signatureOf(one)}>{one.reason}</Link>,
              accountsOn("debit", one),
              accountsOn("credit", one),
              <StateLabel tone={tones[one.state]}>{t(`entry_is_${standingOf(one, list.rows)}`)}</StateLabel>,
              <Money {...one} />,
              may("reconciliation:write") && canReverse(one) && <Reverse entry={one} />,
            ])}
          />
        )}
        <More of={list} />
      </Card>
    </>
  );
}
