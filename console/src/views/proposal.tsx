// A change of a record that waits for a second person: a fee schedule, a rule against fraud, money that came in.
import type { RecordStory, TimelineEvent } from "../api";
import { listed } from "../format";
import { Facts, PaymentLink, Trouble, When } from "../parts";
import { Link, to } from "../route";
import { may, useAsked } from "../store";
import { known, t } from "../text";
import { ProposedSettings } from "./connectors/changes";
import { Decide, SignedText } from "./signing";

/** "fee_schedule:XOF" names a record in an address. The id of an action has no colon. */
export const recordId = ({ payload }: TimelineEvent): string => `${String(payload.kind)}:${String(payload.name)}`;
export const isRecordId = (id: string): boolean => /^\w+:/.test(id);
const kindAndName = (id: string) => [id.slice(0, id.indexOf(":")), id.slice(id.indexOf(":") + 1)] as const;
export function recordTitle(id: string): string {
  const [kind, name] = kindAndName(id);
  return t("record_title", { kind: known(`record_${kind}`, kind), name });
}

export function useProposals() {
  type Proposals = { records: { kind: string; name: string; changed_by: string; at: string }[] };
  const { data, refusal, again } = useAsked<Proposals>("/api/v1/proposals", 60, ["record.", "rules."]);
  const open = (data?.records ?? []).map(({ kind, name, changed_by: by, at }) => ({
    id: `${kind}:${name}`,
    title: recordTitle(`${kind}:${name}`),
    by,
    at,
  }));
  return { open, answered: !!(data ?? refusal), refusal, again };
}

export function Proposal({ id, done }: { id: string; done: (approved?: RecordStory) => void }) {
  const [kind, name] = kindAndName(id);
  const path = `/api/v1/records/${kind}/${encodeURIComponent(name)}`;
  const { data, refusal, again } = useAsked<RecordStory>(path, 30, ["record."]);
  const newest = data?.history[0];
  // A key can be read only while it waits.
  if (kind === "key" && refusal?.status === 404) return <p>{t("action_gone")}</p>;
  if (!newest) return <Trouble refusal={refusal} />;
  const { proposal } = data;
  const sum =
    kind === "funding" && newest.value ? { amount: String(newest.value.amount), currency: String(newest.value.currency) } : undefined;
  const closing = kind === "break_closing" && newest.value;
  const when = <When when={newest.at} seconds />;
  return (
    <article class="letter" aria-label={recordTitle(id)}>
      <h2>{recordTitle(id)}</h2>
      <p class="sum">{sum && <b>{listed([sum])}</b>}</p>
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
          newest.reason && [t("reason"), newest.reason],
          kind === "statement_acceptance" && [t("file"), <Link href={to("statements", name)}>{name}</Link>],
          kind === "key" && newest.value && [t("record_client"), String(newest.value.client)],
          closing && [t("what_it_is"), <Link href={to("breaks", name)}>{known(`break_${String(closing.kind)}`, name)}</Link>],
          closing && !!closing.settlement && [t("payment"), <PaymentLink id={String(closing.settlement)} />],
        ]}
      />
      {proposal && kind === "connector" && <ProposedSettings name={name} story={data} />}
      {proposal && <SignedText {...proposal} />}
      {proposal && (
        // The key: what was typed for one proposal does not approve a newer one.
        <Decide<RecordStory>
          key={proposal.digest}
          title={recordTitle(id)}
          path={path}
          digest={proposal.digest}
          requester={newest.changed_by}
          sum={sum}
          mayReject={may("approve")}
          done={(approved) => {
            again();
            done(approved);
          }}
        />
      )}
    </article>
  );
}
