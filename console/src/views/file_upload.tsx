// A file of salaries is dropped, or chosen. It is a draft until its uploader submits it.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { type Account, call, formOf, type Page, type Refusal } from "../api";
import { Control } from "../kit/fields";
import { go, to } from "../route";
import { may, ofTheHouse, useAsked } from "../store";
import { lang, t, type TextId } from "../text";

export const path = "/api/v1/bulk";
export const maySend = (): boolean => may(ofTheHouse() ? "payroll:write" : "transfers:write");

/** What a corrected file takes over from the file that it replaces. */
export interface Draft {
  id: string;
  account: string;
  policy: string;
  country: string | null;
}

/** The fields of the form, by their names in the API. */
type Said = Record<string, string>;
const remembered = ["account", "country"];

/** Only a file that leaves something open needs these. */
const choices: [string, TextId][] = [
  ["sheet", "file_sheet"],
  ["msisdn_column", "file_phone_column"],
  ["amount_column", "file_amount_column"],
  ["bank_account_column", "file_account_column"],
  ["method_column", "file_method_column"],
  ["provider_column", "file_provider_column"],
];

/** The codes of West and Central Africa have three digits. */
const countryOf = (account?: Account): string => account?.msisdn?.match(/^\+(2[2-4]\d)/)?.[1] ?? "";

function firstSaid(draft?: Draft): Said {
  if (draft)
    return {
      replaces: draft.id,
      account: draft.account,
      policy: draft.policy,
      country: draft.country ?? "",
    };
  return Object.fromEntries(remembered.map((name) => [name, localStorage.getItem(`paying_${name}`) ?? ""]));
}

/** A place onto which a file can be dropped. */
export function Drop({ take, children }: { take: (file: File | undefined) => void; children: ComponentChildren }) {
  const [over, setOver] = useState(false);
  return (
    <div
      class={`drop${over ? " over" : ""}`}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event) => {
        event.preventDefault();
        setOver(false);
        take(event.dataTransfer?.files[0]);
      }}
    >
      {children}
    </div>
  );
}

export function Upload({ draft }: { draft?: Draft }) {
  const [said, setSaid] = useState(() => firstSaid(draft));
  const [chosen, choose] = useState<Account>();
  const lastUsed = useAsked<Account>(said.account && !chosen ? `/api/v1/accounts/${said.account}` : null, 0).data;
  const payer = chosen ?? lastUsed;
  const say = (name: string, value: string) => {
    setSaid((before) => ({ ...before, [name]: value }));
    if (!draft && remembered.includes(name)) localStorage.setItem(`paying_${name}`, value);
  };
  const payFrom = (account: Account | undefined) => {
    choose(account);
    say("account", account?.id ?? "");
    if (!said.country || said.country === countryOf(payer)) say("country", countryOf(account));
  };
  // A merchant with one wallet has nothing to choose.
  const wallets = useAsked<Page<Account>>(ofTheHouse() || draft ? null : "/api/v1/accounts?kind=wallet&limit=2", 0).data?.data;
  const only = wallets?.length === 1 ? wallets[0] : undefined;
  useEffect(() => {
    if (only && said.account !== only.id) payFrom(only);
  }, [only?.id]);
  const [busy, setBusy] = useState(false);
  const [refused, setRefused] = useState<{ file: File; words: string; asks?: string } | null>(null);
  const field = (name: string) => ({
    value: said[name] ?? "",
    onInput: ({ currentTarget: { value } }: { currentTarget: HTMLInputElement | HTMLSelectElement }) => say(name, value),
  });
  const send = async (file: File | undefined) => {
    if (!file || busy) return;
    if (!draft && !payer) return setRefused({ file, words: t("file_no_account") });
    setBusy(true);
    setRefused(null);
    try {
      go(to("files", (await call<{ id: string }>("POST", path, formOf(file, { ...said, draft: "true" }))).id));
    } catch (error) {
      const { message, pointer, allowed } = error as Refusal;
      const asks = choices.some(([name]) => name === pointer) ? pointer : undefined;
      const remedy = asks ? t("file_choose_below") : allowed && !message.includes(allowed) ? t("file_needed", { allowed }) : "";
      setRefused({ file, words: `${message || t("no_answer")} ${remedy}`, asks });
    }
    setBusy(false);
  };
  return (
    <Drop take={(file) => void send(file)}>
      <div class="side-by-side">
        {!draft && (
          <Control
            spec={{ name: "account", label: "file_account", kind: "account" }}
            value={payer}
            change={(value) => payFrom(value as Account | undefined)}
          />
        )}
        <label class="field">
          <span>{t("file_country")}</span>
          <input inputMode="numeric" maxLength={5} {...field("country")} />
          <small>{t("file_country_hint")}</small>
        </label>
        <label class="field">
          <span>{t("file_policy")}</span>
          <select {...field("policy")} value={said.policy || "continue"}>
            {(["continue", "stop_on_error", "all_or_nothing"] as const).map((policy) => (
              <option key={policy} value={policy}>
                {t(`file_policy_${policy}`)}
              </option>
            ))}
          </select>
        </label>
      </div>
      <label class="field">
        <span>{t(draft ? "file_choose_corrected" : "file_choose")}</span>
        <input
          type="file"
          accept=".xlsx,.xlsm,.csv,.tsv,.txt,.xml"
          disabled={busy}
          onChange={(event) => {
            const input = event.currentTarget;
            void send(input.files?.[0]).then(() => (input.value = ""));
          }}
        />
        <b class="button" aria-hidden="true">
          {t("choose_file")}
        </b>
      </label>
      <p class="hint">
        {t(busy ? "file_reading" : draft ? "file_replace_hint" : "file_hint")}{" "}
        <a href={`${path}/template?format=xlsx&lang=${lang.value}`} download>
          {t("file_template")}
        </a>
      </p>
      <p class="trouble" role="alert">
        {refused?.words}
      </p>
      <details open={!!refused?.asks}>
        <summary>{t("file_choices")}</summary>
        <div class="side-by-side">
          {choices.map(([name, label]) => (
            <label class="field" key={name}>
              <span>{t(label)}</span>
              <input aria-invalid={refused?.asks === name} {...field(name)} />
            </label>
          ))}
          <label class="field">
            <span>{t("file_pay_to")}</span>
            <select {...field("pay_to")}>
              <option value="">{t("file_decimal_unknown")}</option>
              <option value="bank_account">{t("file_pay_to_account")}</option>
              <option value="msisdn">{t("file_pay_to_phone")}</option>
            </select>
          </label>
          <label class="field">
            <span>{t("file_decimal")}</span>
            <select {...field("decimal")}>
              <option value="">{t("file_decimal_unknown")}</option>
              <option value="point">{t("file_decimal_point")}</option>
              <option value="comma">{t("file_decimal_comma")}</option>
            </select>
          </label>
        </div>
      </details>
      {refused && (
        <div class="actions">
          <button type="button" onClick={() => void send(refused.file)}>
            {t("file_check_again", { name: refused.file.name })}
          </button>
        </div>
      )}
    </Drop>
  );
}
