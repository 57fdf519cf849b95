// Numbers and times as people read them. An amount stays text: no digit passes through a floating-point number.
import { lang } from "./text";

/** Unbreakable, in both languages: 58 425 175 cannot be misread as a decimal number, and stays on one line. */
const gap = "\u00a0";

export function grouped(digits: string): string {
  const [, sign = "", whole = "", rest = ""] = /^(-?)(\d+)(.*)$/.exec(digits) ?? [];
  if (!whole) return digits;
  const text = whole.replace(/\B(?=(\d{3})+$)/g, gap);
  return (sign ? "−" : "") + text + (lang.value === "fr" ? rest.replace(".", ",") : rest);
}

export const count = (n: number): string => grouped(String(n));
export const money = (amount: string, currency: string): string => `${grouped(amount)} ${currency}`;

/** Exact: 0.1 + 0.2 = 0.3. */
export function add(a: string, b: string): string {
  const decimals = (text: string) => text.split(".")[1]?.length ?? 0;
  const places = Math.max(decimals(a), decimals(b));
  const minor = (text: string) => BigInt(text.replace(".", "") + "0".repeat(places - decimals(text)));
  return fromMinor(minor(a) + minor(b), places);
}

export const negated = (amount: string): string => (amount.startsWith("-") ? amount.slice(1) : `-${amount}`);
export const isZero = (amount: string): boolean => !/[1-9]/.test(amount);
/** REQUIRES: both amounts are as the server writes them, in one currency. */
export const isMore = (one: string, other: string): boolean => BigInt(one.replace(".", "")) > BigInt(other.replace(".", ""));

function fromMinor(minor: bigint, places: number): string {
  if (places === 0) return String(minor);
  const digits = String(minor < 0n ? -minor : minor).padStart(places + 1, "0");
  return `${minor < 0n ? "-" : ""}${digits.slice(0, -places)}.${digits.slice(-places)}`;
}

export interface Sum {
  currency: string;
  amount: string;
  count: number;
}

/** One sum for each currency, the most payments first. */
export function sums(items: { currency: string; amount: string; count?: number }[]): Sum[] {
  const all = new Map<string, Sum>();
  for (const { currency, amount, count = 1 } of items) {
    const sum = all.get(currency) ?? { currency, amount: "0", count: 0 };
    all.set(currency, { currency, amount: add(sum.amount, amount), count: sum.count + count });
  }
  return [...all.values()].sort((a, b) => b.count - a.count);
}

export const listed = (all: { amount: string; currency: string }[]): string =>
  all.map((sum) => money(sum.amount, sum.currency)).join(" + ");

const formats = new Map<string, Intl.DateTimeFormat>();
function format(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const locale = lang.value === "fr" ? "fr-FR" : "en-GB";
  const key = locale + JSON.stringify(options);
  const found = formats.get(key) ?? new Intl.DateTimeFormat(locale, { hourCycle: "h23", ...options });
  formats.set(key, found);
  return found;
}

const time = { hour: "2-digit", minute: "2-digit" } as const;
const day = { day: "numeric", month: "short" } as const;
const same = (a: Date, b: Date) => a.toDateString() === b.toDateString();

/** 06:20, or 16 Dec 06:20 on another day. */
export function at(when: string | number | null | undefined, seconds = false): string {
  if (!when) return "–";
  const date = new Date(when);
  const clock = format(seconds ? { ...time, second: "2-digit" } : time).format(date);
  return same(date, new Date()) ? clock : `${format(day).format(date)} ${clock}`;
}
export const clockTime = (when: number): string => format({ ...time, second: "2-digit" }).format(when);
export const zone = (): string =>
  format({ timeZoneName: "short" })
    .formatToParts(new Date())
    .find((part) => part.type === "timeZoneName")?.value ?? "";
export const longDay = (when: number): string => format({ weekday: "long", day: "numeric", month: "long" }).format(when);
export const hour = 3_600_000;
/** 2026-12-17, in UTC. */
export const dayOf = (when: number): string => new Date(when).toISOString().slice(0, 10);
export const fullDay = (date: string): string =>
  format({ ...day, weekday: "short", year: "numeric", timeZone: "UTC" }).format(Date.parse(date));
export const axisDay = (when: number): string => format(day).format(when);
export const percent = (share: number, signed = false): string =>
  share.toLocaleString(lang.value, { style: "percent", maximumFractionDigits: 1, signDisplay: signed ? "exceptZero" : "auto" });
/** A point of a chart. */
export const rounded = (value: number, currency: string): string => money(value.toFixed(0), currency);
/** For a chart's axis. */
export const axisTime = (when: number): string => format(time).format(when);

/** 41 s, 12 min, 3 h 05, 2 d. */
export function lasting(ms: number): string {
  const s = Math.max(0, Math.round(ms / 1000));
  if (s < 60) return `${s} s`;
  if (s < 3600) return `${Math.floor(s / 60)} min`;
  if (s < 86400) return `${Math.floor(s / 3600)}\u00a0h\u00a0${String(Math.floor((s % 3600) / 60)).padStart(2, "0")}\u00a0min`;
  return `${Math.floor(s / 86400)} ${lang.value === "fr" ? "j" : "d"}`;
}
/** 4:07 to go: for clocks that people watch. */
export function countdown(ms: number): string {
  const s = Math.max(0, Math.floor(ms / 1000));
  if (s >= 3600) return lasting(ms);
  return s < 60 ? `${s}\u00a0s` : `${Math.floor(s / 60)}\u00a0min\u00a0${String(s % 60).padStart(2, "0")}`;
}
/** "1 250 041 XOF" as "1 250 041". Any other text stays as it is. */
export const withoutCurrency = (text: string): string => text.replace(/^([\d\s.,]*\d)\s+[A-Z]{3}\s*$/i, "$1");
/** "1,250,041" and "1.250,50" without the marks between thousands. "1,250" could be a fraction, and stays. */
export function ungrouped(text: string): string {
  if (/^\d{1,3}(,\d{3})+(,\d{3}|\.\d+)$/.test(text)) return text.replaceAll(",", "");
  if (/^\d{1,3}(\.\d{3})+(\.\d{3}|,\d+)$/.test(text)) return text.replaceAll(".", "").replace(",", ".");
  return text.replaceAll(gap, " ");
}
/** 1.2M, for a chart's axis. */
export const compact = (n: number): string => n.toLocaleString(lang.value, { notation: "compact", maximumSignificantDigits: 3 });
export const milliseconds = (ms: number): string =>
  ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1).replace(".", lang.value === "fr" ? "," : ".")} s`;
export const shortId = (id: string): string => (id.length > 14 ? `${id.slice(0, 4)}…${id.slice(-5)}` : id);
