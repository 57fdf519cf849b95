// Changes a connector. The server's table of settings draws the form.
import { useState } from "preact/hooks";
import { type Connector, type ConnectorSetting, call, type Shown } from "../../api";
import { Dialog, Field, Trouble } from "../../kit/parts";
import { go, to } from "../../route";
import { useAsked } from "../../store";
import { lang, t } from "../../text";
import { BeforeAndAfter, changedSettings, type Settings, written } from "./changes";

/** What does not fit its kind stays a text, and the server says what is wrong with it. */
function typed({ kind }: ConnectorSetting, text: string): unknown {
  if (kind === "list") return text.split(/\s*,\s*/).filter(Boolean);
  if (kind === "on_off") return text === "true";
  return kind === "number" && /^\d+(\.\d+)?$/.test(text) ? Number(text) : text;
}

function Choice({
  label,
  value,
  options,
  change,
  hint,
}: {
  label: string;
  value: string;
  options: string[];
  change: (value: string) => void;
  hint?: string;
}) {
  return (
    <label class="field">
      <span>{label}</span>
      <select value={value} onChange={(event) => change(event.currentTarget.value)}>
        {options.map((option) => (
          <option key={option}>{option}</option>
        ))}
      </select>
      {hint && <small>{hint}</small>}
    </label>
  );
}

function SettingField({ setting, value, change }: { setting: ConnectorSetting; value: string; change: (value: string) => void }) {
  const { name, kind, choices } = setting;
  const usual = written(setting.default);
  // The server has the meanings in English only. The setting that can pay twice needs its warning in each language.
  const english = lang.value === "en" ? setting.meaning.replace(/`/g, "") : "";
  const meaning = name === "not_found_final_after_ms" ? t("ask_not_found_hint") : english;
  const options = kind === "on_off" ? ["true", "false"] : kind === "text" ? choices : [];
  if (options.length) return <Choice label={name} value={value || usual} options={options} change={change} hint={meaning} />;
  const form = name === "signing_key" ? "hsm:LABEL" : kind === "secret" ? t("setting_is_secret") : kind === "list" && t("setting_is_list");
  const note = setting.required ? t("setting_needed") : usual && `${t("setting_default")} ${usual}`;
  return (
    <Field label={note ? `${name} (${note})` : name} value={value} change={change} hint={[meaning, form].filter(Boolean).join(". ")} />
  );
}

export function ConnectorForm({ connector, close }: { connector: Connector; close: () => void }) {
  const types = useAsked<Shown<"ConnectorTypes">>("/api/v1/connector-types", 0);
  const before: Settings = connector.settings;
  const { name, type } = connector;
  const [reason, setReason] = useState("");
  const [edits, setEdits] = useState<Record<string, string>>({});
  const table = types.data?.data.find((one) => one.type === type)?.settings ?? [];
  const settings = { ...before };
  for (const setting of table) {
    const text = edits[setting.name]?.trim();
    if (text !== undefined) settings[setting.name] = text ? typed(setting, text) : undefined;
  }
  const fields = (first: boolean) =>
    table
      .filter((one) => (!one.common || ["banks", "status", "priority", "not_found_final_after_ms"].includes(one.name)) === first)
      .map((one) => (
        <SettingField
          key={one.name}
          setting={one}
          value={edits[one.name] ?? written(before[one.name])}
          change={(text) => setEdits((all) => ({ ...all, [one.name]: text }))}
        />
      ));
  const propose = async () => {
    await call("PUT", `/api/v1/connectors/${encodeURIComponent(name)}`, { type, settings, reason: reason.trim() || undefined });
    go(to("signatures", `connector:${name}`));
  };
  return (
    <Dialog
      title={t("connector_change_title", { name })}
      effects={[t("connector_second_person")]}
      verb={t("connector_propose")}
      missing={changedSettings(before, settings).length ? undefined : t("connector_same")}
      act={propose}
      close={close}
    >
      <Trouble refusal={types.refusal} />
      {fields(true)}
      <details class="more-settings">
        <summary>{t("connector_more_settings")}</summary>
        {fields(false)}
      </details>
      <BeforeAndAfter before={before} after={settings} />
      <Field label={t("reason")} value={reason} change={setReason} />
    </Dialog>
  );
}
