// A change of a record that waits for a second person: a fee schedule, a rule against fraud, money that came in.
import type { Account, RecordStory, TimelineEvent } from "../api";
import { at, listed, shortId } from "../format";
import { accountName, type Values } from "../kit/fields";
import { Facts, PaymentLink, Trouble, When } from "../kit/parts";
import { Link, to } from "../route";
import { useAsked } from "../store";
import { known, t } from "../text";
import { ProposedSettings } from "./connectors/changes";
import { Change } from "../kit/form";
import { nameInWords, useKind } from "./settings/kinds";
import { Decide, InWords, SignedText } from "./signing";
import { tasks } from "./today/tasks";

/** "fee_schedule:XOF" names a record in an address. The id of an action has no colon. */
export const recordId = ({ payload }: TimelineEvent): string => `${String(payload.kind)}:${String(payload.name)}`;
export const recordPath = (kind: string, name: string): string => `/api/v1/records/${kind}/${encodeURIComponent(name)}`;
export const isRecordId = (id: string): boolean => /^\w+:/.test(id);
const kindAndName = (id: string) => [id.slice(0, id.indexOf(":")), id.slice(id.indexOf(":") + 1)] as const;
export function recordTitle(id: string, value?: Record<string, unknown> | null): string {
  const [kind, name] = kindAndName(id);
  if (kind === "invitation" && value)
    return t("passkey_for", { name: String((value.new_client as Values | undefined)?.name ?? value.client) });
  if (kind === "new_merchant" && value) return t("record_title", { kind: t("record_new_merchant"), name: String(value.name) });
  if (kind === "break_closing" && value?.amount)
    return `${t("record_break_closing")} · ${listed([{ amount: String(value.amount), currency: String(value.currency) }])}`;
  if (
    ["journal_entry", "own_account", "own_arrival", "namesake", "freeze", "customer_terms", "netting_decision", "merchant_plan"].includes(
      kind,
    )
  )
    // Their names are ids. The work queue knows what they stand for.
    return tasks.value.all.find((task) => task.id === id)?.title ?? `${known(`record_${kind}`, kind)} ${shortId(name)}`;
  return t("record_title", { kind: known(`record_${kind}`, kind), name: nameInWords(kind, name) });
}

export function useProposals() {
  type Proposals = { data: { kind: string; name: string; value: Record<string, unknown> | null; changed_by: string; at: string }[] };
  const { data, refusal, again } = useAsked<Proposals>("/api/v1/proposals", 60, ["record.", "rules."]);
  const open = (data?.data ?? []).map(({ kind, name, value, changed_by: by, at }) => ({
    id: `${kind}:${name}`,
    title: recordTitle(`${kind}:${name}`, value),
    by,
    at,
  }));
  return { open, answered: !!(data ?? refusal), refusal, again };
}

export function Planned({ story }: { story?: RecordStory }) {
  const planned = story?.history.find(
    ({ state, valid_from, version }) =>
      state === "in_force" && version !== story.current?.version && Date.parse(valid_from ?? "") > Date.now(),
  );
  return planned ? <p class="hint">{t("planned_change", { at: at(planned.valid_from) })}</p> : null;
}

/** A proposal about an account has the old values in itself. */
function beforeAndAfter(kind: string, { current, history }: RecordStory) {
  const after = history[0]?.value ?? null;
  const part = (names: string[], ending = "") => Object.fromEntries(names.map((name) => [name, after?.[name + ending]]));
  if (kind === "funding") return { before: null, after: { ...after, account: undefined } };
  const terms = ["floor", "tier", "external_id"];
  return kind === "account_terms" ? { before: part(terms, "_before"), after: part(terms) } : { before: current?.value ?? null, after };
}

export function Proposal({ id, done }: { id: string; done: (approved?: RecordStory) => void }) {
  const [kind, name] = kindAndName(id);
  const path = recordPath(kind, name);
  const described = useKind(kind);
  const { data, refusal, again } = useAsked<RecordStory>(path, 30, ["record."]);
  const newest = data?.history[0];
  const accountId = ["account_terms", "own_account", "merchant_plan"].includes(kind) ? name : kind === "funding" && newest?.value?.account;
  const account = useAsked<Account>(accountId ? `/api/v1/accounts/${accountId}` : null, 0).data;
  // These can be read only while they wait.
  if (["key", "invitation", "new_merchant"].includes(kind) && refusal?.status === 404) return newest ? null : <p>{t("action_gone")}</p>;
  if (!newest) return <Trouble refusal={refusal} />;
  const { proposal } = data;
  const booked = ["funding", "break_closing"].includes(kind) ? newest.value : null;
  const sum = booked?.amount ? { amount: String(booked.amount), currency: String(booked.currency) } : undefined;
  const closing = kind === "break_closing" && newest.value;
  const when = <When when={newest.at} seconds />;
  return (
    <article class="letter" aria-label={recordTitle(id, newest.value)}>
      <h2>{recordTitle(id, newest.value)}</h2>
      <p class="sum">{sum && <b>{listed([sum])}</b>}</p>
      {(!described || ["funding", "account_terms"].includes(kind)) && <InWords words={proposal?.words} />}
      <Facts
        rows={[
          [
            t("asked_for_by"),
            <>
              {newest.changed_by}
              {proposal && <>, {when}</>}
            </>,
          ],
          newest.approved_by && [
            t(newest.state === "rejected" ? "rejected_by_head" : "approved_by_head"),
            <>
              {newest.approved_by}, {when}
            </>,
          ],
          !!accountId && [
            t("account"),
            <Link href={to("accounts", String(accountId))}>
              {account ? `${accountName(account)} · ${account.msisdn ?? account.bank} · ${account.currency}` : String(accountId)}
            </Link>,
          ],
          newest.reason && [t("reason"), newest.reason],
          (newest.valid_from ?? "") > newest.at && [t("f_valid_from"), <When when={newest.valid_from} />],
          ["statement_acceptance", "statement_retraction"].includes(kind) && [t("file"), <Link href={to("statements", name)}>{name}</Link>],
          kind === "netting_decision" && [t("view_netting"), <Link href={to("netting", name)}>{name}</Link>],
          kind === "key" && newest.value && [t("record_client"), String(newest.value.client)],
          closing && [t("what_it_is"), <Link href={to("breaks", name)}>{known(`break_${String(closing.kind)}`, name)}</Link>],
          closing && !!closing.settlement && [t("payment"), <PaymentLink id={String(closing.settlement)} />],
        ]}
      />
      {proposal && kind === "connector" && <ProposedSettings name={name} story={data} />}
      <Planned story={data} />
      {proposal && !newest.value && <p class="trouble">{t("proposes_removal")}</p>}
      {proposal && described && <Change specs={described.fields} {...beforeAndAfter(kind, data)} />}
      {proposal && <SignedText {...proposal} folded={!!described || !!proposal.words} />}
      {proposal && (
        // The key: what was typed for one proposal does not approve a newer one.
        <Decide<RecordStory>
          key={proposal.digest}
          id={id}
          title={recordTitle(id, newest.value)}
          path={kind === "invitation" ? `/api/v1/approval-requests/${id}` : path}
          spokenCode={kind === "invitation"}
          digest={proposal.digest}
          requester={newest.changed_by}
          sum={sum}
          done={(approved) => {
            again();
            done(approved);
          }}
        />
      )}
    </article>
  );
}
