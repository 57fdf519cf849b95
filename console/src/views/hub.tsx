// Who has settled with the scheme's hub, who is missing, and how long until the cut-off?
import type { HubParticipant, HubSettlement } from "../api";
import { count, countdown, lasting, money } from "../format";
import { Answer, Facts, Mark, Section, type Tone, Trouble, When } from "../kit/parts";
import { filter, Link, place, to } from "../route";
import { now, useAsked, useList } from "../store";
import { known, t } from "../text";
import { HubOptions } from "./netting/run";

const toneOf: Record<HubParticipant["state"], Tone> = { notified: "good", missing: "wait", not_needed: "quiet" };

/** One row, one place for each participant. */
function Quorum({ participants }: { participants: HubParticipant[] }) {
  return (
    <ul class="quorum">
      {participants.map((one) => (
        <li key={one.name + one.currency} class={one.state}>
          <Mark tone={toneOf[one.state]} /> <b>{one.name}</b>
          <span>{known(`hub_${one.state}`, one.state)}</span>
          <small>
            {known(`hub_pays_${one.pays}`, one.pays)} {one.pays !== "nothing" && money(one.amount, one.currency)}
          </small>
        </li>
      ))}
    </ul>
  );
}

function TimeLeft({ one }: { one: HubSettlement }) {
  if (one.state === "SETTLED") return <span>{t("hub_settled")}</span>;
  if (one.quorum) return <span>{t("hub_closing")}</span>;
  if (!one.cut_off) return null;
  const left = Date.parse(one.cut_off) - now.value;
  return (
    <span class={left < 0 ? "late" : ""}>
      {left < 0 ? t("hub_late", { time: lasting(-left) }) : t("hub_left", { time: countdown(left) })}
    </span>
  );
}

const missingOf = (one: HubSettlement): string[] => one.participants.filter((each) => each.state === "missing").map((each) => each.name);

function Settlement({ one }: { one: HubSettlement }) {
  const missing = missingOf(one);
  return (
    <Section title={t("hub_settlement", { id: String(one.id) })} aside={<TimeLeft one={one} />}>
      {missing.length > 0 && <p>{t("hub_missing_names", { names: missing.join(", ") })}</p>}
      {one.trouble && <p class="trouble">{t("hub_trouble", { text: one.trouble })}</p>}
      <Quorum participants={one.participants} />
      <Link href={to("hub", String(one.id))}>{t("hub_details")}</Link>
    </Section>
  );
}

function Details({ id }: { id: string }) {
  const { data: one, refusal } = useAsked<HubSettlement>(`/api/v1/hub-settlements/${encodeURIComponent(id)}`, 10, ["hub."]);
  if (!one) return <Trouble refusal={refusal} />;
  return (
    <Section title={t("hub_settlement", { id: String(one.id) })} aside={<TimeLeft one={one} />}>
      <Quorum participants={one.participants} />
      <Facts
        rows={[
          [t("state"), one.state ?? t("hub_silent")],
          [t("hub_rule"), one.rule],
          [t("hub_cut_off"), <When when={one.cut_off} />],
          one.trouble && [t("hub_says"), one.trouble],
          ...one.open_notices.map((notice): [string, string] => [
            `${notice.participant} ${notice.reference}`,
            `${known(`hub_${notice.state}`, notice.state)}, ${money(notice.amount, notice.currency)}${notice.reason ? `. ${notice.reason}` : ""}`,
          ]),
        ]}
      />
      {[...new Set(one.participants.map(({ currency }) => currency))].map((currency) => (
        <HubOptions key={currency} id={one.id} currency={currency} />
      ))}
      {one.steps.length > 0 && (
        <ol class="story">
          {one.steps.map((step) => (
            <li key={step.at}>
              <When when={step.at} seconds /> {step.to} <small>{step.answer}</small>
            </li>
          ))}
        </ol>
      )}
    </Section>
  );
}

export function Hub() {
  const state = place.value.filters.get("state") ?? "open";
  const list = useList<HubSettlement>(`/api/v1/hub-settlements?state=${state}`, 10, ["hub."]);
  const missing = list.rows.reduce((sum, one) => sum + missingOf(one).length, 0);
  return (
    <>
      <Answer title={t("view_hub")} tone={missing ? "wait" : undefined} note={t("hub_note")}>
        {!list.loaded ? t("view_hub") : missing ? t("hub_answer", { count: missing }) : t("hub_none_missing")}
      </Answer>
      <Trouble refusal={list.refusal} />
      {place.value.id ? (
        <Details key={place.value.id} id={place.value.id} />
      ) : (
        list.rows.map((one) => <Settlement key={one.id} one={one} />)
      )}
      {list.loaded && !place.value.id && (
        <div class="actions">
          <span>{t("hub_count", { count: list.rows.length })}</span>
          <label class="field short">
            <span>{t("state")}</span>
            <select value={state} onChange={(event) => filter("state", event.currentTarget.value)}>
              <option value="open">{t("state_open")}</option>
              <option value="all">{t("hub_all")}</option>
            </select>
          </label>
          {list.more && (
            <button type="button" onClick={list.next}>
              {t("hub_more", { shown: count(list.rows.length) })}
            </button>
          )}
        </div>
      )}
    </>
  );
}
