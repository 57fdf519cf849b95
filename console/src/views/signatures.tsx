// What must I approve? Who asked, and why? The second person sees exactly what the first one saw.
import { useState } from "preact/hooks";
import { type Action, type Outcome, type Page, post, session } from "../api";
import { at, grouped, listed, withoutCurrency } from "../format";
import { Answer, Facts, Field, PaymentLink, Section, StatusWord, Trouble, When } from "../parts";
import { go, Link, place, to } from "../route";
import { lookAgain, may, useAsked } from "../store";
import { known, t } from "../text";

export function Signatures() {
  const pending = useAsked<Page<Action>>("/api/v1/actions?limit=200", 20, ["action."]);
  const past = useAsked<Page<Action>>("/api/v1/actions?state=approved&limit=50", 60, ["action."]);
  const waiting = pending.data?.data ?? [];
  const all = [...waiting, ...(past.data?.data ?? [])];
  const open = all.find((action) => action.id === place.value.id) ?? (place.value.id ? undefined : waiting[0]);
  const mine = waiting.filter((action) => action.requested_by === session.value?.client).length;
  return (
    <>
      <Answer note={waiting.length ? t("signatures_note", { count: waiting.length - mine, mine }) : t("signatures_none_note")}>
        {waiting.length ? t("signatures_answer", { count: waiting.length }) : pending.data ? t("signatures_none") : t("asking")}
      </Answer>
      <Trouble refusal={pending.refusal} />
      {place.value.id && pending.data && past.data && !open && <p class="trouble">{t("action_gone")}</p>}
      {all.length > 0 && (
        <div class="desk">
          <ul class="letters" aria-label={t("view_signatures")}>
            {all.map((action) => (
              <li key={action.id} class={`${action.state}${action === open ? " open" : ""}`}>
                <Link href={to("signatures", action.id)} aria-current={action === open ? "true" : undefined}>
                  <b>{title(action)}</b>
                  <small>
                    {action.state === "pending"
                      ? t("asked_by", { by: action.requested_by, at: at(action.requested_at) })
                      : t("approved_by", { by: action.approved_by ?? "", at: at(action.approved_at) })}
                  </small>
                </Link>
              </li>
            ))}
          </ul>
          {open && <Letter key={open.id} action={open} again={() => { pending.again(); past.again(); lookAgain(); }} />}
        </div>
      )}
    </>
  );
}

const verdict = (action: Action): string => action.outcome ?? action.verdict ?? "";
const number = (action: Action): number => action.settlements?.length ?? 1;
const title = (action: Action): string =>
  known(`action_${action.kind}${verdict(action) && "_" + verdict(action)}`, "") === ""
    ? `${action.kind} ${verdict(action)}`
    : t(`action_${action.kind}${verdict(action) && "_" + verdict(action)}` as "action_compensate", { count: number(action) });

/** The sums in the text that is approved: "58 425 175 XOF in 209 payments", or "150000 XOF from ABIDCIAB …". */
const amounts = (shown: string) =>
  [...shown.matchAll(/^([\d\p{Zs}]*\d(?:\.\d+)?) ([A-Z]{3}) (?:in \d|from )/gmu)].map(([, amount = "", currency = ""]) => ({
    amount: amount.replace(/\s/g, ""), currency,
  }));

function Letter({ action, again }: { action: Action; again: () => void }) {
  const one = action.settlements ? null : action.settlement;
  const total = amounts(action.shown);
  const [typed, setTyped] = useState("");
  const [said, setSaid] = useState("");
  const [busy, setBusy] = useState(false);
  const [results, setResults] = useState<Outcome[]>([]);
  const left = results.filter((each) => each.detail);
  const own = action.requested_by === session.value?.client;
  const first = total[0];
  const digits = (text: string) => text.replace(/[\s ]/g, "").replace(",", ".");
  const approve = async (event: Event) => {
    event.preventDefault();
    if (busy) return;
    if (first && digits(withoutCurrency(typed)) !== first.amount) return setSaid(t("amount_differs", { amount: grouped(first.amount) }));
    setBusy(true);
    try {
      const answer = await post<{ action: Action }>(`/api/v1/actions/${action.id}/approve`, { digest: action.digest });
      setResults(answer.action.results ?? []);
      go(to("signatures", action.id), true);
      again();
    } catch (error) {
      setSaid((error as Error).message || t("no_answer_to_change"));
    }
    setBusy(false);
  };
  return (
    <article class="letter" aria-label={title(action)}>
      <h2>{title(action)}</h2>
      <p class="sum">
        <b>{listed(total)}</b>
      </p>
      <Facts
        rows={[
          [t("asked_for_by"), <>{action.requested_by}, <When when={action.requested_at} seconds /></>],
          [t("reason"), action.reason],
          action.approved_by && [t("approved_by_head"), <>{action.approved_by}, <When when={action.approved_at} seconds /></>],
          one && [t("payment"), <PaymentLink id={one} />],
        ]}
      />
      <Section title={t("exactly_this")} aside={<span class="seal" title={action.digest}>{t("seal")} <b>{action.digest.slice(0, 4)} {action.digest.slice(4, 8)}</b></span>}>
        <pre tabIndex={0}>{action.shown}</pre>
      </Section>
      {results.length > 0 && (
        <Section title={t("what_became")}>
          {left.length > 0 && <p class="trouble">{t("left_out", { count: left.length })}</p>}
          <ul class="fixed">
            {[...left, ...results.filter((each) => !each.detail)].map((each) => (
              <li key={each.settlement}>
                <PaymentLink id={each.settlement} /> <span>{each.detail ?? <StatusWord status={each.status} />}</span>
              </li>
            ))}
          </ul>
        </Section>
      )}
      {action.state === "pending" &&
        (own ? (
          <p class="hint">{t("own_request")}</p>
        ) : !may("approve") ? (
          <p class="hint">{t("may_not", { scope: "approve" })}</p>
        ) : (
          <form class="approve" onSubmit={(event) => void approve(event)}>
            {first && <Field label={t("type_amount", { sum: listed([first]) })} value={typed} change={setTyped} />}
            <button type="submit" class="primary" disabled={busy}>
              {t("approve_verb")}
            </button>
            <p class="trouble" role="alert">{said}</p>
          </form>
        ))}
    </article>
  );
}
