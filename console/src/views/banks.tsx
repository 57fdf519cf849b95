// Who does not answer, since when? What have we paused? When do we ask again?
import { useState } from "preact/hooks";
import { answers, type Break, type Connector, type Incident, isDispute, isDown, type Page, post } from "../api";
import { MoneyInDoubt, Night, Times } from "../kit/charts";
import { at, count, countdown, listed, milliseconds } from "../format";
import { Answer, Dialog, Facts, Field, Mark, Section, Since, toneOfBank, Total, Trouble, When } from "../kit/parts";
import { go, Link, place, to } from "../route";
import { banks, banksOffered, lookAgain, may, now, recentSamples, useAsked } from "../store";
import { t } from "../text";
import { bankTitle, connectorState } from "../bank_names";

export function Banks() {
  if (!banksOffered.value) return <Answer note={t("not_offered")}>{t("banks")}</Answer>;
  if (!banks.value) return <Answer>{t("asking")}</Answer>;
  const one = banks.value.find((bank) => bank.name === place.value.id);
  if (one) return <Bank bank={one} />;
  if (place.value.id)
    return <Answer note={banks.value.map((bank) => bank.name).join(", ")}>{t("no_such_bank", { name: place.value.id })}</Answer>;
  return <All all={banks.value} />;
}

const stateInWords = ({ state, since }: Connector): string =>
  t(since && state !== "working" ? `bank_is_${state}` : `now_${state}`, { since: at(since) });
/** Down for another reason than silence. Only the server's text says which. */
const turnsUsAway = (bank: Connector): boolean => isDown(bank) && bank.state !== "silent";

/** The situation in a sentence. */
function situation(all: Connector[]): string {
  if (all.some(turnsUsAway))
    return all
      .filter(isDown)
      .map((bank) => `${bankTitle(bank)} ${stateInWords(bank)}`)
      .join(". ");
  const silent = all.filter((bank) => bank.state === "silent");
  const [first] = silent;
  if (silent.length === 1 && first)
    return t(first.since ? "bank_silent_since" : "bank_silent", { name: bankTitle(first), since: at(first.since) });
  if (silent.length > 1) return t("banks_silent", { count: silent.length, names: silent.map(bankTitle).join(", ") });
  const held = all.filter((bank) => bank.state === "held");
  if (held.length) return t("banks_held", { count: held.length, names: held.map(bankTitle).join(", ") });
  const back = all.filter((bank) => bank.state === "recovering");
  if (back.length) return t("banks_recovering", { count: back.length, names: back.map(bankTitle).join(", ") });
  return t("none_silent");
}

export function nextCheck({ next_check_at }: Connector): string {
  const left = Date.parse(next_check_at ?? "") - now.value;
  return left >= 1_000 ? t("in_time", { time: countdown(left) }) : t("now");
}
/** The server's sentence about a silent bank names a time that soon passes. This one follows the clock. */
export const bankInWords = (bank: Connector): string =>
  bank.state === "silent" && bank.since && bank.next_check_at ? t("silent_in_words", { next: nextCheck(bank) }) : bank.text;

const withoutTrouble = (bank: Connector): string => t(!answers(bank) ? "held_silent" : bank.last_answer_at ? "works" : "not_called_yet");

const useIncidents = () => useAsked<Page<Incident>>("/api/v1/incidents?state=all&limit=200", 60, ["incident."]);
const order = { silent: 0, locked_out: 0, not_paying: 0, held: 1, recovering: 2, working: 3 };
const worstFirst = (some: Connector[]) => some.toSorted((a, b) => order[a.state] - order[b.state] || a.name.localeCompare(b.name));

export function Disputes() {
  const disputes =
    useAsked<Page<Break>>("/api/v1/breaks?limit=200", 0, ["break."]).data?.data.filter(({ kind }) => isDispute(kind)).length ?? 0;
  return disputes ? (
    <p class="trouble">
      <Link href={to("breaks")}>{t("breaks_answer", { count: disputes })}</Link>
    </p>
  ) : null;
}

export function Situation({ all, shown = all }: { all: Connector[]; shown?: Connector[] }) {
  const incidents = useIncidents();
  const doubt = all.reduce((sum, bank) => sum + bank.in_doubt.count, 0);
  const waiting = all.reduce((sum, bank) => sum + bank.waiting.count, 0);
  return (
    <>
      <Answer
        title={t("view_banks")}
        tone={all.some(isDown) ? "act" : undefined}
        note={doubt + waiting ? t("situation_note", { doubt, waiting }) : t("nothing_in_doubt")}
      >
        {situation(all)}
      </Answer>
      <Disputes />
      <ul class="banks">
        {worstFirst(shown).map((bank) => (
          <Row key={bank.name} bank={bank} outage={incidents.data?.data.find(({ id }) => id === bank.incident)} />
        ))}
      </ul>
    </>
  );
}

function All({ all }: { all: Connector[] }) {
  const incidents = useIncidents();
  return (
    <>
      <Situation all={all} />
      {incidents.data && (
        <Section title={t("last_hours", { hours: 12 })}>
          <Night names={worstFirst(all).map((bank) => bank.name)} incidents={incidents.data.data} />
        </Section>
      )}
    </>
  );
}

function Row({ bank, outage }: { bank: Connector; outage?: Incident }) {
  const address = to("banks", bank.name);
  const first = bank.waiting.first_fails_at;
  return (
    <li class={isDown(bank) ? "down" : bank.state} onClick={(event) => !(event.target as HTMLElement).closest("a") && go(address)}>
      <div class="who">
        <Mark tone={toneOfBank[bank.state]} />
        <Link href={address}>{bank.name}</Link>
        <small>{bank.banks.join(", ") || t("all_other_banks")}</small>
      </div>
      <p>{bank.state === "not_paying" ? t("not_paying_in_words") : bankInWords(bank) || withoutTrouble(bank)}</p>
      <div class="figure answers">
        {bank.answer_ms && !isDown(bank) && answers(bank) && (
          <>
            <b>{milliseconds(bank.answer_ms.p95)}</b>
            <small>{t("answer_time")}</small>
          </>
        )}
      </div>
      <div class={`figure${bank.in_doubt.count ? " doubt" : ""}`}>
        <b>{count(bank.in_doubt.count)}</b> <span>{t("in_doubt")}</span>
        <small>{listed(bank.in_doubt.amounts)}</small>
      </div>
      <div class={`figure${bank.waiting.count ? " wait" : ""}`}>
        <b>{count(bank.waiting.count)}</b> <span>{t("wait")}</span>
        <small>{listed(bank.waiting.amounts)}</small>
      </div>
      {isDown(bank) && (
        <div class="next">
          <span class="act">{first ? t("if_nothing", { time: countdown(Date.parse(first) - now.value) }) : ""}</span>
          <Link class="button" href={address}>
            {t("hold", { name: bank.name })}, {t("ask_or")}
          </Link>
        </div>
      )}
      {bank.hold && (
        <div class="next">
          <span>
            {outage && t("outage_began", { at: at(outage.opened_at) })} {t(answers(bank) ? "held_answers" : "held_silent")}{" "}
            {t("hold_until")}
          </span>
          <Link class="button" href={address}>
            {t("release", { name: bank.name })}, {t("ask_or")}
          </Link>
        </div>
      )}
    </li>
  );
}

function Bank({ bank }: { bank: Connector }) {
  const [open, setOpen] = useState<"hold" | "release" | null>(null);
  const [said, setSaid] = useState("");
  const incident = useAsked<Incident>(bank.incident && `/api/v1/incidents/${bank.incident}`, 15, ["incident."]);
  const recent = recentSamples.value;
  const times = recent.map((sample) => sample.at / 1_000);
  const of = (value: (each: NonNullable<(typeof recent)[0]["of"][string]>) => number | null) =>
    recent.map((sample) => (sample.of[bank.name] ? value(sample.of[bank.name]!) : null));
  const check = async () => {
    try {
      await post(`/api/v1/connectors/${bank.name}/check`);
      setSaid(t("was_asked", { name: bank.name }));
    } catch (error) {
      setSaid((error as Error).message || t("no_answer"));
    }
    lookAgain();
  };
  const first = bank.waiting.first_fails_at;
  const allowed = may("operations:write");
  return (
    <>
      <Answer title={bankTitle(bank)} tone={isDown(bank) ? "act" : undefined} note={bankInWords(bank) || withoutTrouble(bank)}>
        <Mark tone={toneOfBank[bank.state]} />{" "}
        {bank.state === "working" ? connectorState(bank) : `${bankTitle(bank)} ${stateInWords(bank)}`}
      </Answer>
      <div class="actions">
        <button type="button" disabled={!allowed} onClick={() => void check()}>
          {t("ask_now")}
        </button>
        {bank.hold ? (
          <button type="button" class="primary" disabled={!allowed} onClick={() => setOpen("release")}>
            {t("release", { name: bank.name })}…
          </button>
        ) : (
          <button type="button" class={isDown(bank) ? "primary" : ""} disabled={!allowed} onClick={() => setOpen("hold")}>
            {t("hold", { name: bank.name })}…
          </button>
        )}
        <span role="status">{allowed ? said : t("may_not", { scope: "operations:write" })}</span>
      </div>
      <div class="two">
        <Facts
          rows={[
            [t("pays_to"), bank.banks.join(", ") || t("all_other_banks")],
            bank.unpaid_banks.length > 0 && [t("unpaid_banks"), bank.unpaid_banks.join(", ")],
            bank.hold && [t("held_by"), `${bank.hold.by}, ${at(bank.hold.at)}: ${bank.hold.reason}`],
            [t("last_answer"), <When when={bank.last_answer_at} seconds />],
            bank.last_error && [
              t("last_error"),
              <>
                {at(bank.last_error.at, true)} {bank.last_error.words}
              </>,
            ],
            bank.next_check_at && [t("next_check"), nextCheck(bank)],
            [t("at_the_bank"), t("of_room", { count: bank.in_progress, room: bank.room })],
          ]}
        />
        <Facts
          rows={[
            [
              t("view_doubt"),
              bank.in_doubt.count ? (
                <Link href={to("doubt", "", { connector: bank.name })}>{t("payments", { count: bank.in_doubt.count })}</Link>
              ) : (
                t("none")
              ),
            ],
            bank.in_doubt.count > 0 && ["", <Total sums={bank.in_doubt} />],
            bank.in_doubt.count > 0 && [t("oldest"), <Since when={bank.in_doubt.oldest_at} />],
            [
              t("view_waiting"),
              bank.waiting.count ? (
                <Link href={to("waiting", "", { connector: bank.name })}>{t("payments", { count: bank.waiting.count })}</Link>
              ) : (
                t("none")
              ),
            ],
            bank.waiting.count > 0 && ["", <Total sums={bank.waiting} />],
            bank.waiting.count > 0 && [
              t("first_fails"),
              first ? t("in_time", { time: countdown(Date.parse(first) - now.value) }) : t(bank.hold ? "held_nothing_fails" : "no_cut_off"),
            ],
          ]}
        />
      </div>
      <Trouble refusal={incident.refusal} />
      {incident.data && <Outage incident={incident.data} again={incident.again} />}
      <div class="two charts">
        <Section title={t("answer_time")}>
          <Times
            label={t("answer_time")}
            times={times}
            show={milliseconds}
            lines={[
              { label: t("half_within"), colour: "ink-3", values: of((each) => each.p50) },
              { label: t("most_within"), colour: "held", values: of((each) => each.p95) },
            ]}
          />
        </Section>
        <Section title={t("failed_calls")}>
          <Times
            label={t("failed_calls")}
            times={times}
            show={(n) => count(Math.round(n))}
            lines={[{ label: t("in_one_minute"), colour: "act", values: of((each) => each.failed), fill: true }]}
          />
        </Section>
        <Section title={t("money_in_doubt")}>
          <MoneyInDoubt connector={bank.name} />
        </Section>
      </div>
      {open === "hold" && <Hold bank={bank} close={() => setOpen(null)} />}
      {open === "release" && <Release bank={bank} close={() => setOpen(null)} />}
    </>
  );
}

function Hold({ bank, close }: { bank: Connector; close: () => void }) {
  const [reason, setReason] = useState("");
  return (
    <Dialog
      title={t("hold_title", { name: bank.name })}
      verb={t("hold", { name: bank.name })}
      close={close}
      missing={reason.trim() ? undefined : t("reason_missing")}
      effects={[
        t("hold_sends_nothing", { name: bank.name }),
        bank.waiting.count ? t("hold_keeps", { count: bank.waiting.count, sum: listed(bank.waiting.amounts) }) : t("hold_keeps_new"),
        bank.in_doubt.count ? t("hold_asks", { count: bank.in_doubt.count, sum: listed(bank.in_doubt.amounts) }) : null,
        t("hold_until"),
      ].filter(Boolean)}
      act={async () => {
        await post(`/api/v1/connectors/${bank.name}/hold`, { reason: reason.trim() });
        lookAgain();
      }}
    >
      <Field label={t("reason")} value={reason} change={setReason} focus hint={t("reason_hint")} />
    </Dialog>
  );
}

function Release({ bank, close }: { bank: Connector; close: () => void }) {
  const [reason, setReason] = useState("");
  return (
    <Dialog
      title={t("release_title", { name: bank.name })}
      verb={t("release", { name: bank.name })}
      close={close}
      missing={reason.trim() ? undefined : t("reason_missing")}
      effects={[
        t(answers(bank) ? "held_answers" : "held_silent"),
        bank.waiting.count
          ? t("release_sends", { count: bank.waiting.count, sum: listed(bank.waiting.amounts), name: bank.name })
          : t("release_sends_new", { name: bank.name }),
        t("release_slowly"),
        t("release_clock"),
      ]}
      act={async () => {
        await post(`/api/v1/connectors/${bank.name}/release`, { reason: reason.trim() });
        lookAgain();
      }}
    >
      <Field label={t("reason")} value={reason} change={setReason} focus />
    </Dialog>
  );
}

export function Outage({ incident, again }: { incident: Incident; again: () => void }) {
  const [note, setNote] = useState("");
  const [owner, setOwner] = useState<string | null>(null);
  const [said, setSaid] = useState("");
  const bank = banks.value?.find(({ name }) => name === incident.connector);
  const send = async (path: string, body: unknown, done: () => void) => {
    try {
      await post(`/api/v1/incidents/${incident.id}/${path}`, body);
      done();
      setSaid("");
      again();
    } catch (error) {
      setSaid((error as Error).message || t("no_answer_to_change"));
    }
  };
  return (
    <Section title={t("incident_since", { name: incident.connector, since: at(incident.opened_at) })}>
      <div class="two">
        <div>
          <Facts
            rows={[
              (bank?.state === "working" || bank?.state === "recovering") && [t("state"), t("outage_ends_soon")],
              incident.cause && [t("why"), incident.cause],
              [t("most_in_doubt"), t("payments", { count: Math.max(incident.most_in_doubt, bank?.in_doubt.count ?? 0) })],
              [t("failed_in_it"), incident.failed.count ? t("payments", { count: incident.failed.count }) : t("none")],
              ["", <Link href={to("failed", "", { outage: incident.id })}>{t("unpaid_of_outage")}</Link>],
            ]}
          />
          <form
            class="inline"
            onSubmit={(event) => {
              event.preventDefault();
              void send("owner", { owner: owner ?? incident.owner ?? "" }, () => setOwner(null));
            }}
          >
            <Field label={t("looked_after_by")} value={owner ?? incident.owner ?? ""} change={setOwner} />
            <button type="submit">{t("save")}</button>
          </form>
        </div>
        <div>
          <ol class="notes">
            {incident.notes.map((each) => (
              <li key={each.at}>
                <small>
                  {at(each.at)} {each.by}
                </small>
                {each.text}
              </li>
            ))}
          </ol>
          <form
            class="inline"
            onSubmit={(event) => {
              event.preventDefault();
              if (note.trim()) void send("notes", { text: note.trim() }, () => setNote(""));
            }}
          >
            <Field label={t("note_for_next_shift")} value={note} change={setNote} />
            <button type="submit">{t("add")}</button>
          </form>
        </div>
      </div>
      <p role="status">{said}</p>
    </Section>
  );
}
