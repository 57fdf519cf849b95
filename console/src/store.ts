// What every view knows: the banks, whether it is live, who is here. And how a view asks for the rest.
import { computed, signal } from "@preact/signals";
import { useEffect, useRef, useState } from "preact/hooks";
import { type Connector, changes, get, type Page, Refusal, session, whoAmI } from "./api";
import { Feed, type News, type Sample } from "./feed";
import { lang } from "./text";

export const banks = signal<Connector[] | null>(null);
export const banksOffered = signal(true);
export const samples = signal<Sample[]>([]);
/** What the charts show: the last two hours. */
export const recentSamples = computed(() => samples.value.filter((sample) => sample.at > Date.now() - 2 * 3_600_000));
export const live = signal<{ live: boolean; since: number; stream: boolean }>({ live: true, since: Date.now(), stream: false });
export const now = signal(Date.now());
setInterval(() => (now.value = Date.now()), 1_000);
/** Only payments end a connector's recovery, so without any it is no trouble. */
const isWell = ({ state, waiting, in_doubt }: Connector) =>
  state === "working" || (state === "recovering" && waiting.count + in_doubt.count === 0);
export const troubled = computed(() => (banks.value ?? []).filter((bank) => !isWell(bank)));

const listeners = new Set<(kind: string) => void>();
let again = (): void => {};
/** The state of the banks is asked for now: something was done. */
export const lookAgain = (): void => again();

function hear(news: News): void {
  switch (news.about) {
    case "banks":
      banks.value = news.connectors;
      banksOffered.value = true;
      samples.value = [...samples.value.slice(-7_000), news.sample];
      break;
    case "history":
      samples.value = news.samples;
      break;
    case "event":
      for (const listener of listeners) listener(news.kind);
      break;
    case "live":
      live.value = news;
      break;
    case "signed_out":
      void whoAmI();
      break;
    case "no_banks":
      banksOffered.value = false;
  }
}

let hangUp = (): void => {};
changes.subscribe(() => hear({ about: "event", kind: "*" }));

/** Tabs share a feed only if they are one client's. */
export function connect(client: string): void {
  const seesBanks = session.peek()?.scopes.includes("operations:read") ?? false;
  hangUp();
  if (typeof SharedWorker === "undefined") {
    const feed = new Feed(lang.value, seesBanks, hear);
    again = () => feed.again();
    return;
  }
  const { port } = new SharedWorker("/console/assets/worker.js", { type: "module", name: `${lang.value} ${seesBanks} ${client}` });
  port.onmessage = (event: MessageEvent<News>) => hear(event.data);
  again = () => port.postMessage("again");
  hangUp = () => {
    port.postMessage("bye");
    port.close();
  };
}
addEventListener("pagehide", () => hangUp());

export const may = (scope: string): boolean => session.value?.scopes.includes(scope) ?? false;

export const ofTheHouse = (): boolean => session.value?.participant === "house";

/** A participant's own admin or approver. */
export const inTeam = (): boolean => !ofTheHouse() && (may("approve") || may("clients:write"));

export interface Asked<T> {
  data?: T;
  /** Why there is nothing, or nothing new. */
  refusal?: Refusal;
  at: number;
  again: () => void;
}

/** The server counts a whole day for these. The longer that takes, the later it is asked again: after 2 minutes at most. */
const restAfter = (path: string, took: number): number => (/\/(summary|report|overview)/.test(path) ? Math.min(300 * took, 120_000) : 0);

/** Asks for `path` now, every `seconds`, and when an event comes whose kind begins with one of `on`. */
export function useAsked<T>(path: string | null, seconds = 10, on: string[] = []): Asked<T> {
  const [found, setFound] = useState<{ path: string | null; data?: T; refusal?: Refusal; at: number }>({ path, at: 0 });
  const [turn, setTurn] = useState(0);
  const language = lang.value;
  const who = session.value?.client;
  useEffect(() => {
    if (!path) return;
    let gone = false;
    let timer = 0;
    let soon = false;
    let busy = false;
    /** No event causes a question before this time. */
    let quietUntil = 0;
    const askSoon = () => {
      clearTimeout(timer);
      timer = window.setTimeout(ask, Math.max(200, quietUntil - performance.now()));
    };
    const ask = async () => {
      const began = performance.now();
      const afterEvent = soon;
      soon = false;
      busy = true;
      if (!document.hidden)
        try {
          const data = await get<T>(path);
          if (!gone) setFound({ path, data, at: Date.now() });
        } catch (error) {
          const refusal = error instanceof Refusal ? error : new Refusal(0, "fault", String(error));
          if (!gone) setFound((before) => ({ ...(before.path === path && !refusal.notOffered ? before : { at: 0 }), path, refusal }));
          if (refusal.notOffered) return;
        }
      busy = false;
      if (gone) return;
      const took = performance.now() - began;
      if (afterEvent) quietUntil = began + Math.min(1_000 + 10 * took, 10_000);
      if (soon) askSoon();
      else if (seconds > 0) timer = window.setTimeout(ask, Math.max(seconds * 1_000, restAfter(path, took)));
    };
    const listener = (kind: string) => {
      if (kind !== "*" && !on.some((start) => kind.startsWith(start))) return;
      // Many events are one question, and it is asked soon even if they do not stop.
      if (soon) return;
      soon = true;
      if (!busy) askSoon();
    };
    const seen = () => !document.hidden && listener("*");
    void ask();
    listeners.add(listener);
    document.addEventListener("visibilitychange", seen);
    return () => {
      gone = true;
      clearTimeout(timer);
      listeners.delete(listener);
      document.removeEventListener("visibilitychange", seen);
    };
  }, [path, seconds, turn, language, who]);
  const mine = found.path === path ? found : { at: 0 };
  return { ...mine, again: () => setTurn((n) => n + 1) };
}

export interface Listed<T> {
  rows: T[];
  refusal?: Refusal;
  /** There are further pages. */
  more: boolean;
  loaded: boolean;
  next: () => void;
  again: () => void;
}

/** A list that grows page by page. Its first page is kept fresh as long as it is the only one. */
export function useList<T>(path: string | null, seconds = 5, on: string[] = []): Listed<T> {
  const [rest, setRest] = useState<{ path: string | null; rows: T[]; cursor: string | null } | null>(null);
  const busy = useRef(false);
  const grown = rest && rest.path === path ? rest : null;
  // Once further pages are there, the first one stays as it was: otherwise rows would be twice or missing.
  const first = useAsked<Page<T>>(path && path + (path.includes("?") ? "&" : "?") + "limit=200", grown ? 0 : seconds, grown ? [] : on);
  const rows = grown ? grown.rows : (first.data?.data ?? []);
  const cursor = grown ? grown.cursor : (first.data?.next_cursor ?? null);
  const next = async () => {
    if (!cursor || busy.current || !path) return;
    busy.current = true;
    try {
      const page = await get<Page<T>>(`${path}${path.includes("?") ? "&" : "?"}limit=200&cursor=${encodeURIComponent(cursor)}`);
      setRest({ path, rows: rows.concat(page.data), cursor: page.next_cursor });
    } catch {
      // The next scroll tries again.
    }
    busy.current = false;
  };
  return {
    rows,
    refusal: first.refusal,
    more: cursor !== null,
    loaded: first.data !== undefined,
    next: () => void next(),
    again: () => {
      setRest(null);
      first.again();
    },
  };
}
