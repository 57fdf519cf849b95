// One account: the difference on top, and below it the bank's side and ours.
import { useState } from "preact/hooks";
import { type ComparedItem, type Match, type Page, post, type Proof, query } from "../../api";
import { add, grouped, isZero, money, negated } from "../../format";
import { Answer, Facts, Money, Section, Trouble } from "../../kit/parts";
import { filter, place } from "../../route";
import { may, useAsked } from "../../store";
import { lang, t } from "../../text";
import { BreaksByAge } from "./ages";
import { followProposal } from "../settings/record_form";

/** The events after which a comparison can have another result. */
export const changes = ["statement.", "break.", "record."];
const shown_max = 200;
type Side = "lines" | "entries";

interface SidesProps {
  both: Pick<Proof, Side | "line_count" | "entry_count">;
  /** With a box to tick for each item. */
  choice?: { has: (side: Side, item: ComparedItem) => boolean; toggle: (side: Side, item: ComparedItem) => void };
}

function Sides({ both, choice }: SidesProps) {
  return (
    <div class="two">
      {(
        [
          ["lines", "side_bank", both.line_count],
          ["entries", "side_books", both.entry_count],
        ] as const
      ).map(([side, title, all]) => (
        <div key={side}>
          <table class="plain items">
            <caption>{t(title)}</caption>
            <tbody>
              {both[side].slice(0, shown_max).map((item) => (
                <tr key={item.id}>
                  {choice && (
                    <td>
                      <input
                        type="checkbox"
                        aria-label={`${t(title)} ${item.date} ${item.amount}`}
                        checked={choice.has(side, item)}
                        onChange={() => choice.toggle(side, item)}
                      />
                    </td>
                  )}
                  <td>
                    <time>{item.date}</time>
                  </td>
                  <td>
                    {[item.party, item.text === "funding" ? t("record_funding") : item.text].filter(Boolean).join(" · ")}{" "}
                    <small>{item.reference}</small>
                  </td>
                  <td class="right">
                    <span class="money">{grouped(item.amount)}</span>
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
          {all === 0 && <p class="hint">{t("side_empty")}</p>}
          {all > Math.min(both[side].length, shown_max) && <p class="hint">{t("side_more", { count: all })}</p>}
        </div>
      ))}
    </div>
  );
}

/** Sends one change at a time, and keeps the words of its refusal. */
function useChange(done: () => void) {
  const [busy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState("");
  const send = async (path: string, body?: unknown) => {
    if (busy || !may("reconciliation:write")) return;
    setBusy(true);
    setRefusal(
      await post(path, body)
        .then(followProposal)
        .then(
          () => "",
          (error: Error) => error.message || t("no_answer_to_change"),
        ),
    );
    setBusy(false);
    done();
  };
  return {
    send,
    trouble: (
      <p class="trouble" role="alert">
        {refusal}
      </p>
    ),
  };
}

/** One at a time. The buttons stay, so the focus does. */
function Matches({ account, state, done }: { account: string; state: "suggested" | "matched"; done: () => void }) {
  const asked = useAsked<Page<Match>>(`/api/v1/matches${query({ account, state, limit: 50 })}`, 30, changes);
  const [wanted, setWanted] = useState(0);
  const { send, trouble } = useChange(() => {
    asked.again();
    done();
  });
  const all = asked.data?.data ?? [];
  const at = Math.min(wanted, all.length - 1);
  const match = all[at];
  if (!match) return null;
  const moves = [
    ...(state === "suggested" ? [{ key: "a", name: t("match_accept"), act: () => void send(`/api/v1/matches/${match.id}/accept`) }] : []),
    { key: "x", name: t(state === "suggested" ? "match_reject" : "match_undo"), act: () => void send(`/api/v1/matches/${match.id}/undo`) },
    { key: "j", name: t("match_next"), act: () => setWanted(Math.min(at + 1, all.length - 1)) },
    { key: "k", name: t("match_previous"), act: () => setWanted(Math.max(at - 1, 0)) },
  ];
  const press = (event: KeyboardEvent) => {
    if (!event.ctrlKey && !event.metaKey && !event.altKey && !event.repeat) moves.find(({ key }) => key === event.key)?.act();
  };
  return (
    <Section
      title={t(state === "suggested" ? "suggestions" : "last_matches")}
      aside={t("match_place", { place: at + 1, count: all.length })}
    >
      <p aria-live="polite">
        <Money amount={match.amount} currency={match.currency} /> {match.why}
      </p>
      <Sides both={match} />
      <div class="actions">
        {moves.map(({ key, name, act }) => (
          <button key={key} type="button" aria-keyshortcuts={key} onClick={act} onKeyDown={press}>
            {name} <kbd>{key}</kbd>
          </button>
        ))}
      </div>
      {trouble}
    </Section>
  );
}

function OpenItems({ proof, done }: { proof: Proof; done: () => void }) {
  const [ticked, setTicked] = useState<string[]>([]);
  const { send, trouble } = useChange(done);
  const has = (side: Side, { id }: ComparedItem) => ticked.includes(side + id);
  const toggle = (side: Side, item: ComparedItem) =>
    setTicked(has(side, item) ? ticked.filter((one) => one !== side + item.id) : [...ticked, side + item.id]);
  const chosen = (side: Side) => proof[side].slice(0, shown_max).filter((item) => has(side, item));
  const lines = chosen("lines");
  const entries = chosen("entries");
  const apart = [...lines.map(({ amount }) => amount), ...entries.map(({ amount }) => negated(amount))].reduce(add, "0");
  const match = () =>
    void send("/api/v1/matches", { account: proof.account, lines: lines.map(({ id }) => id), entries: entries.map(({ id }) => id) });
  return (
    <Section title={t("open_items")}>
      <Sides both={proof} choice={may("reconciliation:write") ? { has, toggle } : undefined} />
      {lines.length + entries.length > 0 && (
        <div class="actions">
          <button type="button" class="primary" disabled={!isZero(apart)} onClick={match}>
            {t("match_ticked")}
          </button>
          <span role="status">{!isZero(apart) && t("ticked_differ", { sum: money(apart, proof.currency) })}</span>
        </div>
      )}
      {trouble}
    </Section>
  );
}

export function AccountProof({ account }: { account: string }) {
  const date = place.value.filters.get("date") ?? "";
  const path = `/api/v1/accounts/${encodeURIComponent(account)}/proof`;
  const { data: proof, refusal, again } = useAsked<Proof>(path + query({ date }), 60, changes);
  const day = (
    <label class="field short">
      <span>{t("day")}</span>
      <input type="date" value={date || proof?.date} onChange={(event) => filter("date", event.currentTarget.value)} />
    </label>
  );
  if (!proof)
    return (
      <>
        <Answer>{t("view_statements")}</Answer>
        <Trouble refusal={refusal} />
        <div class="actions">{day}</div>
      </>
    );
  const { currency, bank_balance, unexplained } = proof;
  const sum = (amount: string) => <Money amount={amount} currency={currency} />;
  const gap = bank_balance && add(bank_balance, negated(proof.book_balance));
  const holds = isZero(unexplained ?? "0");
  const name = `${proof.bank ?? ""} ${proof.external_id ?? ""}`.trim() || account;
  const note = [
    gap && !isZero(gap) && t(holds ? "proof_explained" : "proof_unexplained"),
    gap && !proof.evidence && t("proof_unconfirmed"),
  ];
  return (
    <>
      <Answer title={t("group_reconciliation")} tone={holds ? undefined : "act"} note={note.filter(Boolean).join(" ")}>
        {!gap
          ? t("proof_no_balance", { name })
          : t(isZero(gap) ? "proof_same" : gap.startsWith("-") ? "proof_less" : "proof_more", {
              name,
              sum: money(gap.replace("-", ""), currency),
            })}
      </Answer>
      <Facts
        rows={[
          [t("side_books"), sum(proof.book_balance)],
          [t("proof_plus_lines"), sum(proof.not_in_books)],
          [t("proof_minus_entries"), sum(proof.not_at_bank)],
          !isZero(proof.opening_difference) && [t("proof_opening"), sum(proof.opening_difference)],
          !holds && unexplained && [t("proof_rest"), sum(unexplained)],
          bank_balance && [
            t("side_bank"),
            <>
              {sum(bank_balance)} <small>{proof.bank_balance_date}</small>
            </>,
          ],
        ]}
      />
      <div class="actions">
        {day}
        <a class="button" target="_blank" rel="noopener" href={path + query({ date: proof.date, format: "html", lang: lang.value })}>
          {t("proof_print")}
        </a>
        <a class="button" download href={path + query({ date: proof.date, format: "csv", lang: lang.value })}>
          CSV
        </a>
      </div>
      <Matches account={account} state="suggested" done={again} />
      <OpenItems proof={proof} done={again} />
      <BreaksByAge account={account} />
      <Matches account={account} state="matched" done={again} />
    </>
  );
}
