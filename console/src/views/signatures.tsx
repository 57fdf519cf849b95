// What must I approve? Who asked, and why? The second person sees exactly what the first one saw.
import { useEffect, useState } from "preact/hooks";
import { type Action, type Outcome, type Page, paymentsOf, type RecordStory, type Shown, session, signedOut } from "../api";
import { at, listed } from "../format";
import { Answer, Copied, Facts, PaymentLink, Section, StageWord, stageOf, Trouble, When } from "../kit/parts";
import { go, Link, place, to } from "../route";
import { lookAgain, may, useAsked } from "../store";
import { known, lang, t } from "../text";
import { isRecordId, Proposal, useProposals } from "./proposal";
import { Decide, InWords, SignedText } from "./signing";

export function Signatures() {
  const operates = may("operations:read");
  const pending = useAsked<Page<Action>>(operates ? "/api/v1/actions?limit=200" : null, 20, ["action."]);
  const recent = useAsked<Page<Action>>(operates ? "/api/v1/actions?state=all&limit=50" : null, 60, ["action."]);
  const proposals = useProposals();
  // Here, because the letter of a key goes with its approval.
  const [halves, setHalves] = useState<{ holder: string; half: string }[]>([]);
  useEffect(() => setHalves([]), [signedOut.value]);
  const past = recent.data?.data.filter((action) => action.state !== "pending") ?? [];
  const asked = pending.data?.data.filter((action) => !past.some(({ id }) => id === action.id)) ?? [];
  const waiting = [
    ...asked.map((action) => ({ id: action.id, title: titleWithSum(action), by: action.requested_by, at: action.requested_at })),
    ...proposals.open,
  ];
  const lines = [
    ...waiting.map((each) => ({ ...each, state: "pending", note: t("asked_by", { by: each.by, at: at(each.at) }) })),
    ...past.map((action) => ({ id: action.id, title: titleWithSum(action), state: "ended", note: ending(action) })),
  ];
  const open = place.value.id || (waiting[0]?.id ?? "");
  // While only one of the two lists is new, the other one still has the action.
  const action = [...past, ...asked, ...(recent.data?.data ?? [])].find(({ id }) => id === open);
  const mine = waiting.filter(({ by }) => by === session.value?.client).length;
  const done = (approved?: RecordStory) => {
    const half = approved?.second_half;
    if (half) setHalves((before) => [...before, { holder: String(approved.history[0]?.value?.client), half }]);
    go(to("signatures", open), true);
    if (isRecordId(open)) return proposals.again();
    pending.again();
    recent.again();
    lookAgain();
  };
  return (
    <>
      <Answer
        title={t("view_signatures")}
        note={
          waiting.length ? t("signatures_note", { count: may("approve") ? waiting.length - mine : 0, mine }) : t("signatures_none_note")
        }
      >
        {waiting.length
          ? t("signatures_answer", { count: waiting.length })
          : (pending.data || !operates) && proposals.answered
            ? t("signatures_none")
            : t("asking")}
      </Answer>
      <Trouble refusal={pending.refusal} />
      <Trouble refusal={pending.refusal ? undefined : proposals.refusal} />
      {open && !isRecordId(open) && pending.data && recent.data && !action && <p class="trouble">{t("action_gone")}</p>}
      <div role="status">
        {halves.map(({ holder, half }) => (
          <Section key={half} title={t("second_half", { holder })}>
            <p>
              <Copied text={half} />
            </p>
            <p>{t("second_half_hint", { holder })}</p>
          </Section>
        ))}
      </div>
      <div class="desk">
        <div>
          <ul class="letters" aria-label={t("view_signatures")}>
            {lines.map((line) => (
              <li key={line.id} class={`${line.state}${line.id === open ? " open" : ""}`}>
                <Link href={to("signatures", line.id)} aria-current={line.id === open ? "true" : undefined}>
                  <b>{line.title}</b>
                  <small>{line.note}</small>
                </Link>
              </li>
            ))}
          </ul>
        </div>
        {action && <Letter key={open} action={action} earlier={earlierThan(action, past)} done={done} />}
        {isRecordId(open) && <Proposal key={open} id={open} done={done} />}
      </div>
    </>
  );
}

const ending = ({ state, approved_by, approved_at }: Action): string =>
  state === "superseded"
    ? t("was_replaced")
    : t(state === "rejected" ? "rejected_by" : "approved_by", { by: approved_by ?? "", at: at(approved_at) });

/** Earlier requests about one of the same payments. They may say the opposite. */
function earlierThan(action: Action, past: Action[]): Action[] {
  const payments = new Set(paymentsOf(action));
  return past.filter((other) => other.requested_at < action.requested_at && paymentsOf(other).some((id) => payments.has(id)));
}

const verdict = (action: Action): string => action.verdict ?? "";
const number = (action: Action): number => action.settlements?.length ?? 1;
const title = (action: Action): string =>
  known(`action_${action.kind}${verdict(action) && "_" + verdict(action)}`, "") === ""
    ? `${action.kind} ${verdict(action)}`
    : t(`action_${action.kind}${verdict(action) && "_" + verdict(action)}` as "action_compensate", { count: number(action) });
const titleWithSum = (action: Action): string => [title(action), listed(amounts(action.shown))].filter(Boolean).join(" · ");

const sumLine = /^([\d\p{Zs}]*\d(?:\.\d+)?) ([A-Z]{3}) .*\n/gmu;
const firstSumLines = new RegExp(`(?:${sumLine.source})+`, "mu");
/** The sums come from the very text that is signed. They begin its first lines that begin with money. */
export const amounts = (shown: string) =>
  [...(firstSumLines.exec(shown)?.[0] ?? "").matchAll(sumLine)].map(([, amount = "", currency = ""]) => ({
    amount: amount.replace(/\s/g, ""),
    currency,
  }));

function Letter({ action, earlier, done }: { action: Action; earlier: Action[]; done: () => void }) {
  const one = action.settlements ? null : action.settlement;
  const total = amounts(action.shown);
  const effect =
    action.kind === "compensate"
      ? "given_back_effect"
      : action.kind === "recall"
        ? "recall_effect"
        : action.kind !== "resolve"
          ? null
          : verdict(action) === "executed"
            ? "outcome_executed_effect"
            : "outcome_not_executed_effect";
  const [results, setResults] = useState<Outcome[]>([]);
  const left = results.filter((each) => each.detail);
  const described = useAsked<Shown<"ActionInWords">>(action.state === "pending" ? `/api/v1/actions/${action.id}/words` : null, 0).data;
  return (
    <article class="letter" aria-label={title(action)}>
      <h2>{title(action)}</h2>
      <p class="sum">
        <b>{listed(total)}</b>
      </p>
      {action.state === "pending" && effect && <p>{t(effect, { count: number(action), sum: listed(total) })}</p>}
      <InWords words={described?.words} />
      <Facts
        rows={[
          [
            t("asked_for_by"),
            <>
              {action.requested_by}, <When when={action.requested_at} seconds />
            </>,
          ],
          [t("reason"), action.reason],
          action.bank_reference && [t("bank_reference"), action.bank_reference],
          action.approved_by && [
            t(action.state === "rejected" ? "rejected_by_head" : "approved_by_head"),
            <>
              {action.approved_by}, <When when={action.approved_at} seconds />
            </>,
          ],
          action.state === "superseded" && [t("state"), ending(action)],
          earlier.length > 0 && [
            t("asked_before"),
            earlier.map((other) => (
              <p key={other.id}>
                <Link href={to("signatures", other.id)}>{title(other)}</Link> ({other.requested_by}, {at(other.requested_at)}),{" "}
                {ending(other)}
              </p>
            )),
          ],
          one && [t("payment"), <PaymentLink id={one} />],
        ]}
      />
      <SignedText {...action} folded={lang.value === "fr"} />
      {results.length > 0 && (
        <Section title={t("what_became")}>
          {left.length > 0 && <p class="trouble">{t("left_out", { count: left.length })}</p>}
          <ul class="fixed">
            {[...left, ...results.filter((each) => !each.detail)].map((each) => (
              <li key={each.settlement}>
                <PaymentLink id={each.settlement} /> <span>{each.detail ?? <StageWord stage={stageOf(each.status)} />}</span>
              </li>
            ))}
          </ul>
        </Section>
      )}
      {action.state === "pending" && (
        <Decide<{ action: Action }>
          id={action.id}
          title={title(action)}
          path={`/api/v1/actions/${action.id}`}
          digest={action.digest}
          requester={action.requested_by}
          sum={total[0]}
          done={(approved) => {
            setResults(approved?.action.results ?? []);
            done();
          }}
        />
      )}
    </article>
  );
}
