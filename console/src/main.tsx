// The frame around the views: the bank strip, the views with their keys, search, and whether all this is live.
import { effect } from "@preact/signals";
import { render } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { answers, type Action, type Break, call, isDown, type Page, session, signedOut } from "./api";
import { at, clockTime, count, lasting, longDay, zone } from "./format";
import { Mark, toneOfBank } from "./parts";
import { go, Link, place, to } from "./route";
import { arrive, SignIn } from "./sign_in";
import { banks, connect, live, now, troubled, useAsked } from "./store";
import { lang, speak, t, type TextId } from "./text";
import { Banks } from "./views/banks";
import { Books } from "./views/books";
import { Breaks } from "./views/breaks";
import { Connectors } from "./views/connectors/connectors";
import { Doubt } from "./views/doubt";
import { Failed } from "./views/failed";
import { Files } from "./views/files";
import { Find } from "./views/find";
import { Hub } from "./views/hub";
import { Payments } from "./views/payments";
import { Payouts } from "./views/payouts/payouts";
import { useProposals } from "./views/proposal";
import { Review } from "./views/review";
import { Shift } from "./views/shift";
import { Signatures } from "./views/signatures";
import { Statements } from "./views/statements/statements";
import { Waiting } from "./views/waiting";
import { Wallets } from "./views/wallets";

const views = {
  banks: Banks,
  doubt: Doubt,
  waiting: Waiting,
  payments: Payments,
  find: Find,
  signatures: Signatures,
  failed: Failed,
  breaks: Breaks,
  books: Books,
  shift: Shift,
  wallets: Wallets,
  files: Files,
  hub: Hub,
  review: Review,
  statements: Statements,
  connectors: Connectors,
  payouts: Payouts,
};
type View = keyof typeof views;
const names = Object.keys(views) as View[];
/** The key of each view, in the same order. */
const letters = "1234567890wfhrscp";

function Strip() {
  const all = banks.value;
  if (!all) return null;
  const bad = troubled.value;
  return (
    <div class="strip" role="region" aria-label={t("banks")}>
      {bad.map((bank) => (
        <Link key={bank.name} class={isDown(bank) ? "down" : bank.state} href={to("banks", bank.name)}>
          <Mark tone={toneOfBank[bank.state]} />
          <b>{bank.name}</b> {t(bank.since ? `strip_${bank.state}` : `now_${bank.state}`, { since: at(bank.since) })}
          {bank.since && <small>{lasting(now.value - Date.parse(bank.since))}</small>}
          {bank.hold && <small>{t(answers(bank) ? "held_answers" : "held_silent")}</small>}
        </Link>
      ))}
      {bad.length < all.length && (
        <Link href={to("banks")}>
          <Mark tone="good" /> {t(bad.length ? "no_other_silent" : "none_silent")}
        </Link>
      )}
    </div>
  );
}

/** Never silently out of date. */
function Live() {
  const { live: answers, since, stream } = live.value;
  if (!answers)
    return (
      <span class="live off" role="status">
        <Mark tone="act" /> {t("not_live", { since: clockTime(since) })}
      </span>
    );
  return (
    <span class="live" role="status" title={t(stream ? "live_hint" : "live_slow")}>
      <Mark tone={stream ? "good" : "wait"} /> <span class="long">{t("live")}</span>
    </span>
  );
}

function Top({ help }: { help: () => void }) {
  const [leaving, setLeaving] = useState(false);
  const who = session.value;
  return (
    <header class="top">
      <Link class="name" href={to("banks")}>
        settled
      </Link>
      {who && <span class={`place ${who.production ? "production" : ""}`}>{t(who.production ? "production" : "development")}</span>}
      <Live />
      <span class="clock">
        {clockTime(now.value)} <small>{zone()}</small>
      </span>
      <Link class="search" href={to("find")}>
        <span class="long">{t("find")}</span>
        <span class="brief">{t("view_find")}</span>
        <kbd>/</kbd>
      </Link>
      <span class="me">
        <button type="button" class="plain" aria-expanded={leaving} onClick={() => setLeaving(!leaving)}>
          {who?.client ?? "…"}
        </button>
        {leaving && (
          <button
            type="button"
            onClick={() => {
              setLeaving(false);
              void call("DELETE", "/api/v1/session").finally(() => (signedOut.value = true));
            }}
          >
            {t("sign_out")}
          </button>
        )}
      </span>
      <button type="button" class="plain" lang={lang.value === "fr" ? "en" : "fr"} onClick={() => speak(lang.value === "fr" ? "en" : "fr")}>
        <span class="long">{lang.value === "fr" ? "English" : "Français"}</span>
        <span class="brief">{lang.value === "fr" ? "EN" : "FR"}</span>
      </button>
      <button type="button" class="plain" aria-label={t("keys")} onClick={help}>
        ?
      </button>
    </header>
  );
}

function Views() {
  const actions = useAsked<Page<Action>>("/api/v1/actions?limit=200", 60, ["action."]);
  const proposals = useProposals();
  const breaks = useAsked<Page<Break>>("/api/v1/breaks?limit=200", 60, ["break."]);
  const held = useAsked<Page<unknown>>("/api/v1/held?limit=200", 60, ["action."]);
  const sum = (of: "in_doubt" | "waiting") => banks.value?.reduce((all, bank) => all + bank[of].count, 0) ?? 0;
  const page = (found?: Page<unknown>, more = 0) =>
    found ? (found.next_cursor ? "200+" : found.data.length + more && count(found.data.length + more)) : 0;
  const numbers: Partial<Record<View, string | number>> = {
    doubt: count(sum("in_doubt")),
    waiting: count(sum("waiting")),
    signatures: page(actions.data, proposals.open.length),
    breaks: page(breaks.data),
    review: page(held.data),
  };
  const bar = useRef<HTMLElement>(null);
  const here = place.value.view;
  // On a phone the views are a row that is wider than the screen.
  useEffect(() => {
    const current = bar.current?.querySelector<HTMLElement>("[aria-current]");
    if (current) bar.current!.scrollLeft = current.offsetLeft - 60;
  }, [here, Object.values(numbers).join().length]);
  return (
    <nav aria-label={t("views")} ref={bar}>
      {names.map((name, index) => (
        <Link key={name} href={to(name)} aria-current={here === name ? "page" : undefined}>
          <kbd>{letters[index]}</kbd>
          <span>{t(`view_${name}`)}</span>
          <b class={name in numbers ? name : undefined}>{numbers[name] && numbers[name] !== "0" ? numbers[name] : ""}</b>
        </Link>
      ))}
    </nav>
  );
}

function Keys({ close }: { close: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [on, setOn] = useState(localStorage.getItem("keys") !== "off");
  useEffect(() => dialog.current?.showModal(), []);
  const rows: [string, TextId][] = [
    ["1 … 9, 0, w, f, h, r, s, c, p", "key_views"],
    ["/", "key_find"],
    ["↑ ↓  j k", "key_rows"],
    ["↵", "key_open"],
    ["␣", "key_select"],
    ["Esc", "key_back"],
    ["?", "key_help"],
  ];
  return (
    <dialog ref={dialog} onClose={close} aria-labelledby="keys">
      <form method="dialog">
        <h2 id="keys">{t("keys")}</h2>
        <dl class="facts">
          {rows.map(([key, text]) => (
            <div key={key}>
              <dt>
                <kbd>{key}</kbd>
              </dt>
              <dd>{t(text)}</dd>
            </div>
          ))}
        </dl>
        <label class="check">
          <input
            type="checkbox"
            checked={on}
            onChange={() => {
              localStorage.setItem("keys", on ? "off" : "on");
              setOn(!on);
            }}
          />
          {t("keys_on")}
        </label>
        <footer>
          <button type="submit">{t("close")}</button>
        </footer>
      </form>
    </dialog>
  );
}

function Console() {
  const [help, setHelp] = useState(false);
  const head = useRef<HTMLDivElement>(null);
  const View = views[place.value.view as View];
  useEffect(() => {
    const watch = new ResizeObserver(() => document.documentElement.style.setProperty("--top", `${head.current?.offsetHeight ?? 0}px`));
    watch.observe(head.current!);
    const press = (event: KeyboardEvent) => {
      const { target, key } = event;
      const writes = target instanceof HTMLElement && target.matches("input:not([type=checkbox]):not([type=radio]), textarea, select");
      if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]")) return;
      if (key === "Escape" && !writes && place.value.id) return go(to(place.value.view));
      if (writes || localStorage.getItem("keys") === "off") return;
      const number = letters.indexOf(key);
      if (number >= 0 && key.length === 1) go(to(names[number]!));
      else if (key === "/") {
        const field = document.getElementById("find");
        if (field) field.focus();
        else go(to("find"));
      } else if (key === "?") setHelp(true);
      else return;
      event.preventDefault();
    };
    addEventListener("keydown", press);
    return () => {
      watch.disconnect();
      removeEventListener("keydown", press);
    };
  }, []);
  return (
    <>
      <a class="skip" href="#view">
        {t("skip")}
      </a>
      <div class="fixed-top" ref={head}>
        <Top help={() => setHelp(true)} />
        <Strip />
      </div>
      <p class="printed">{longDay(now.value)}</p>
      <div class={`frame${live.value.live ? "" : " stale"}`}>
        <Views />
        <main id="view" tabIndex={-1}>
          {View ? <View /> : <h1>{t("no_such_view")}</h1>}
        </main>
      </div>
      {signedOut.value && <SignIn />}
      {help && <Keys close={() => setHelp(false)} />}
    </>
  );
}

effect(() => {
  const view = names.includes(place.value.view as View) ? t(`view_${place.value.view as View}`) : "";
  const down = troubled.value.filter(isDown).map((bank) => bank.name);
  document.title = [down.length ? `■ ${down.join(", ")}` : "", view, "settled"].filter(Boolean).join(" · ");
});
// First the session: the views and the shared worker need its cookie.
void arrive().then(() => {
  effect(() => {
    document.documentElement.lang = lang.value;
    connect();
  });
  render(<Console />, document.getElementById("page")!);
});
