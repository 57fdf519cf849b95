// Every text of the console: English, French. A missing one does not compile.
// {name} is a value. {count|payment|payments} is the word that fits the number.
import { signal } from "@preact/signals";
import { grouped } from "./format";
import { all } from "./texts/all";

export type Lang = "en" | "fr";
const stored = localStorage.getItem("lang");
export const lang = signal<Lang>(stored === "en" || stored === "fr" ? stored : navigator.language.startsWith("fr") ? "fr" : "en");
export function speak(to: Lang): void {
  localStorage.setItem("lang", to);
  lang.value = to;
}

export type TextId = keyof typeof all;
export type Values = Record<string, string | number>;

export function t(id: TextId, values: Values = {}): string {
  const fr = lang.value === "fr";
  const words = all[id][fr ? 1 : 0].replace(
    /\{(\w+)\|((?:[^|{}]|\{\w+\})*)\|((?:[^|{}]|\{\w+\})*)\}/g,
    (_, name: string, one: string, many: string) => ((fr ? Number(values[name]) < 2 : Number(values[name]) === 1) ? one : many),
  );
  // A French colon does not begin a line.
  const kept = fr ? words.replace(/ ([:;?!»])/g, "\u00a0$1").replace("« ", "«\u00a0") : words;
  return kept.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = values[name] ?? "";
    return typeof value === "number" ? grouped(String(value)) : value;
  });
}
/** The text with this id, or `otherwise` for an id that the server has and we do not know. */
export const known = (id: string, otherwise: string, values?: Values): string => (id in all ? t(id as TextId, values) : otherwise);
