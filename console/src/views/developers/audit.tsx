// Who has changed or decided what. Each line opens to the event as it is in the hash chain.
import { Download } from "lucide";
import { query, type TimelineEvent } from "../../api";
import { money } from "../../format";
import { optionsOf, orAll } from "../../kit/fields";
import { Empty, Filters, filtersHere, Icon, PageHead } from "../../kit/page";
import { Trouble, When } from "../../kit/parts";
import { Link, to } from "../../route";
import { useList } from "../../store";
import { known, lang, t } from "../../text";
import { recordId, recordTitle } from "../proposal";

const topics = [
  "record",
  "sign_in",
  "rules",
  "action",
  "account",
  "bulk",
  "break",
  "statement",
  "bank_file",
  "connector",
  "incident",
  "webhook",
  "netting",
  "hub",
  "job",
];

function about(event: TimelineEvent): string {
  const [topic = "", deed = ""] = event.kind.split(".");
  const { amount, currency, name, bank } = event.payload;
  const thing = topic === "record" ? recordTitle(recordId(event)) : known(`topic_${topic}`, topic);
  const detail =
    topic !== "record" &&
    (amount && currency
      ? money(String(amount), String(currency))
      : event.about
        ? ""
        : (bank ?? name ?? (topic === "sign_in" && event.payload.reason)));
  return [thing, event.about, known(`deed_${deed}`, deed), detail].filter(Boolean).join(" · ");
}

export function Audit() {
  const { kind, client, created_from, created_to } = filtersHere();
  const asked = { kind, client, created_from, created_to };
  const list = useList<TimelineEvent>(`/api/v1/audit${query(asked)}`, 30);
  return (
    <>
      <PageHead title={t("view_audit")} note={t("about_audit")}>
        <a class="button" href={`/api/v1/audit/export${query({ ...asked, lang: lang.value })}`} download>
          <Icon of={Download} />
          CSV
        </a>
      </PageHead>
      <Filters
        specs={[
          { name: "kind", label: "f_topic", options: orAll(optionsOf("topic", topics)) },
          { name: "client", label: "f_who" },
          { name: "created_from", label: "f_from_day", kind: "date" },
          { name: "created_to", label: "f_to_day", kind: "date" },
        ]}
      />
      <Trouble refusal={list.refusal} />
      {list.loaded && (
        <div class="card audit">
          {list.rows.map((event) => (
            <details key={event.id}>
              <summary>
                <When when={event.at} seconds />
                <b>{String(event.payload.client ?? "settled")}</b>
                <span>{about(event)}</span>
              </summary>
              {event.about && !event.kind.startsWith("record.") && (
                <Link href={to(event.subject.startsWith("acc_") ? "accounts" : "activity", event.subject)}>{event.about}</Link>
              )}
              <pre>{JSON.stringify(event, null, 2)}</pre>
            </details>
          ))}
          {!list.rows.length && <Empty>{t("nothing_matches")}</Empty>}
          {list.more && (
            <div class="actions">
              <button type="button" onClick={list.next}>
                {t("next_page")}
              </button>
            </div>
          )}
        </div>
      )}
    </>
  );
}
