// A field is described once. Its control, its value for the API and its words follow from that.
import type { ComponentType } from "preact";
import { useEffect, useId, useState } from "preact/hooks";
import { type Account, type Page, query } from "../api";
import { grouped, money, ungrouped } from "../format";
import { useAsked } from "../store";
import { known, type TextId, t } from "../text";

export type Values = Record<string, unknown>;
export type Option = [value: string | number, words: string];
export interface Spec {
  name: string;
  label: TextId;
  /** list: texts with commas between them. many: some of the options. rows: objects with the fields of `of`. */
  kind?: "amount" | "number" | "code" | "date" | "time" | "datetime-local" | "flag" | "list" | "many" | "rows" | "account";
  options?: Option[];
  of?: Spec[];
  needed?: boolean;
  hint?: TextId;
  when?: (values: Values) => boolean;
  /** What the field means, in sentences. It gets the whole record. */
  say?: (record: Values) => string[];
  /** A control of its own, which may fill other fields. */
  control?: ComponentType<{ values: Values; change: (values: Values) => void }>;
}

/** The words of each value are the text `prefix_value`. */
export const optionsOf = (prefix: string, values: (string | number)[]): Option[] =>
  values.map((value) => [value, known(`${prefix}_${value}`, String(value))]);
export const orAll = (options: Option[]): Option[] => [["", t("any")], ...options];
export const applying = (specs: Spec[], values: Values): Spec[] => specs.filter((spec) => spec.when?.(values) ?? true);
export const currencyField: Spec = { name: "currency", label: "f_currency", kind: "code", needed: true };
export const amountField: Spec = { name: "amount", label: "amount", kind: "amount", needed: true };
export const reasonField: Spec = { name: "reason", label: "reason", needed: true };
export const accountKinds = [
  "wallet",
  "vostro",
  "nostro",
  "treasury",
  "fee",
  "suspense",
  "transit",
  "clearing",
  "debt",
  "own_transit",
  "cost",
  "income",
  "tax",
  "equity",
];
/** The ledger names its own accounts in English. */
export const accountName = (account: Account): string =>
  (![account.kind, "outside world"].includes(account.name) && account.name) ||
  account.bank ||
  account.msisdn ||
  `${known(`kind_${account.kind}`, "")} ${account.currency}`;

function forApi(spec: Spec, typed: unknown): unknown {
  const text = String(typed ?? "").trim();
  if (!text) return undefined;
  switch (spec.kind) {
    case "amount":
      return ungrouped(text).replace(/\s/g, "").replace(",", ".");
    case "number":
      return /^-?\d+$/.test(text) ? Number(text) : text;
    case "code":
      return text.toUpperCase();
    case "datetime-local":
      return new Date(text).toISOString();
    case "list":
      return text.split(/\s*[,;]\s*/).filter(Boolean);
    case "rows":
      return (typed as Values[]).map((row) => withChanges(spec.of!, row, row));
    case "flag":
    case "many":
      return typed;
    default:
      return text;
  }
}

/** Without what is empty or does not apply. */
export const bodyOf = (specs: Spec[], values: Values): Values =>
  Object.fromEntries(
    applying(specs, values)
      .map((spec) => [spec.name, forApi(spec, values[spec.name])])
      .filter(([, value]) => value !== undefined),
  );
/** The same, and what `before` has beyond these fields stays. */
export const withChanges = (specs: Spec[], before: Values, values: Values): Values => ({
  ...Object.fromEntries(Object.entries(before).filter(([name]) => !specs.some((spec) => spec.name === name))),
  ...bodyOf(specs, values),
});

/** A value of the API in words, a line for each row. */
export function linesOf(spec: Spec, value: unknown): string[] {
  if (spec.kind === "flag") return [t(value ? "yes" : "no")];
  if (value === undefined || value === null) return [];
  if (spec.kind === "rows") return spec.say?.({ [spec.name]: value }) ?? (value as Values[]).map((row) => inWords(spec.of!, row));
  const word = (one: unknown) =>
    spec.options?.find(([option]) => option === one)?.[1] ?? (spec.kind === "amount" ? grouped(String(one)) : String(one));
  return [[value].flat().map(word).join(", ")];
}
/** A record in sentences if its fields have them, and otherwise as a list of its values. */
export function inWords(specs: Spec[], values: Values): string {
  const given = applying(specs, values).filter((spec) => values[spec.name]);
  if (specs.some(({ say }) => say)) return given.flatMap(({ say }) => say?.(values) ?? []).join(" ");
  return given.map((spec) => t("labelled", { label: t(spec.label), value: linesOf(spec, values[spec.name]).join("; ") })).join(" · ");
}

interface ControlProps {
  spec: Spec;
  value: unknown;
  change: (value: unknown) => void;
  problem?: string;
  /** Tells of a text when the typing pauses. */
  lazy?: boolean;
}

function Input({ spec, value, change, problem, lazy }: ControlProps) {
  const id = useId();
  const [draft, setDraft] = useState<string | null>(null);
  useEffect(() => {
    if (draft === null) return;
    const timer = setTimeout(() => {
      change(draft);
      setDraft(null);
    }, 400);
    return () => clearTimeout(timer);
  }, [draft]);
  const shared = {
    id,
    value: draft ?? String(value ?? ""),
    "aria-required": spec.needed,
    "aria-invalid": !!problem,
    "aria-describedby": problem || spec.hint ? `${id}-hint` : undefined,
  };
  const type = spec.kind === "date" || spec.kind === "time" || spec.kind === "datetime-local" ? spec.kind : "text";
  return (
    <div class={`field is-${spec.kind ?? "text"}`}>
      <label for={id}>{t(spec.label)}</label>
      {spec.options ? (
        <select {...shared} onChange={(event) => change(event.currentTarget.value)}>
          {!spec.options.some(([option]) => option === "") && !(spec.needed && shared.value) && <option value="">–</option>}
          {spec.options.map(([option, words]) => (
            <option key={option} value={option}>
              {words}
            </option>
          ))}
        </select>
      ) : (
        <input
          {...shared}
          type={type as "text"}
          autocomplete="off"
          inputMode={spec.kind === "amount" ? "decimal" : undefined}
          onInput={(event) => (lazy ? setDraft : change)(event.currentTarget.value)}
        />
      )}
      {(problem || spec.hint) && (
        <small id={`${id}-hint`} class={problem && "trouble"}>
          {problem ?? t(spec.hint!)}
        </small>
      )}
    </div>
  );
}

export const accountSearch = (text: string): Record<string, string> =>
  /^\+[\d\s]{10,}$/.test(text) ? { msisdn: text } : { name: text.trim() };

/** Its value is the whole account. A search appears if there are too many for one list. */
export function AccountChoice({ spec, value, change, problem }: ControlProps) {
  const [text, setText] = useState("");
  const path = (kind: string) => `/api/v1/accounts${query({ kind, limit: 100, ...accountSearch(text) })}`;
  const pages = [useAsked<Page<Account>>(path("wallet"), 0).data, useAsked<Page<Account>>(path("vostro"), 0).data];
  const chosen = value as Account | undefined;
  const all = pages.flatMap((page) => page?.data ?? []).filter(({ status }) => status === "open");
  if (chosen && !all.some(({ id }) => id === chosen.id)) all.unshift(chosen);
  const options = all.map((one): Option => [one.id, `${accountName(one)} · ${money(one.available ?? one.balance, one.currency)}`]);
  return (
    <>
      {(text || pages.some((page) => page?.next_cursor)) && (
        <Input spec={{ name: "", label: "f_account_search" }} value={text} change={(typed) => setText(String(typed))} lazy />
      )}
      <Input spec={{ ...spec, options }} value={chosen?.id} problem={problem} change={(id) => change(all.find((one) => one.id === id))} />
    </>
  );
}

export function Control(props: ControlProps) {
  const { spec, value, change, problem } = props;
  if (spec.kind === "account") return <AccountChoice {...props} />;
  if (spec.kind === "flag")
    return (
      <label class="check">
        <input type="checkbox" checked={!!value} onChange={() => change(!value)} />
        {t(spec.label)}
        {problem && <small class="trouble">{problem}</small>}
      </label>
    );
  if (spec.kind !== "many") return <Input {...props} />;
  const chosen = (value ?? []) as Option[0][];
  return (
    <fieldset class="many">
      <legend>{t(spec.label)}</legend>
      {spec.options?.map(([option, words]) => (
        <label key={option}>
          <input
            type="checkbox"
            checked={chosen.includes(option)}
            onChange={() => change(chosen.includes(option) ? chosen.filter((one) => one !== option) : [...chosen, option].sort())}
          />
          {words}
        </label>
      ))}
      {problem && <small class="trouble">{problem}</small>}
    </fieldset>
  );
}
