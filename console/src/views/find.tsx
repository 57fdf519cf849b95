// Where is the customer's 1 250 041 XOF? Which payment is this bank reference?
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { type Break, isDispute, type Page, query, type Shown } from "../api";
import { ungrouped, withoutCurrency } from "../format";
import { Answer, StageWord, Trouble, When } from "../kit/parts";
import { filter, Link, place, to } from "../route";
import { useAsked } from "../store";
import { known, t } from "../text";

type Hit = Shown<"Found">["data"][number];
const views: Record<string, string> = {
  settlement: "activity",
  action: "signatures",
  break: "breaks",
  transfer: "activity",
  account: "accounts",
  incident: "banks",
};

export function Find() {
  const text = place.value.filters.get("text") ?? "";
  const [typed, setTyped] = useState(text);
  useLayoutEffect(() => setTyped(text), [text]);
  // Before the next key arrives: outside of the field, a digit changes the view.
  useLayoutEffect(() => {
    if (!text) document.getElementById("find")!.focus();
  }, []);
  useEffect(() => {
    if (typed === text) return;
    const timer = setTimeout(() => filter("text", typed.trim()), 250);
    return () => clearTimeout(timer);
  }, [typed]);
  const asked = useAsked<{ data: Hit[]; more?: boolean }>(
    text ? `/api/v1/find${query({ text: ungrouped(withoutCurrency(text)) })}` : null,
    0,
  );
  const hits = asked.data?.data;
  const breaks = useAsked<Page<Break>>("/api/v1/breaks?limit=200", 0, ["break."]).data?.data ?? [];
  const disputed = (hit: Hit) => breaks.some(({ kind, settlement }) => settlement === hit.id && isDispute(kind));
  return (
    <>
      <Answer note={t("find_note")}>
        {!text ? t("find_answer") : hits ? t(hits.length ? "found" : "found_nothing", { count: hits.length, text }) : t("asking")}
      </Answer>
      <input
        class="find"
        type="search"
        id="find"
        value={typed}
        aria-label={t("find")}
        placeholder={t("find_example")}
        spellcheck={false}
        onInput={(event) => setTyped(event.currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key === "Escape") event.currentTarget.blur();
          if (event.key !== "ArrowDown" && event.key !== "Enter") return;
          event.preventDefault();
          document.querySelector<HTMLElement>(".hits a")?.focus();
        }}
      />
      <Trouble refusal={asked.refusal} />
      {hits && (
        <ul
          class="hits"
          onKeyDown={(event) => {
            const all = [...event.currentTarget.querySelectorAll("a")];
            const next =
              all.indexOf(document.activeElement as HTMLAnchorElement) + (event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0);
            if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
            event.preventDefault();
            (all[next] ?? document.getElementById("find"))?.focus();
          }}
        >
          {hits.map((hit) => (
            <li key={hit.type + hit.id}>
              <Link href={to(views[hit.type] ?? "find", hit.type === "incident" ? "" : hit.id)}>
                <small>{known(`type_${hit.type}`, hit.type)}</small>
                <b>{hit.title}</b>
                {disputed(hit) ? (
                  <span class="act">{t("bank_disagrees")}</span>
                ) : (
                  <span>{hit.stage && <StageWord stage={hit.stage} />}</span>
                )}
                <small>{known(`matched_${hit.matched}`, hit.matched)}</small>
                <When when={hit.at} />
              </Link>
            </li>
          ))}
        </ul>
      )}
      {hits?.length === 0 && /\d[.,]\d{3}/.test(text) && <p class="hint">{t("find_without_marks")}</p>}
      {asked.data?.more && <p class="hint">{t("more_hits")}</p>}
    </>
  );
}
