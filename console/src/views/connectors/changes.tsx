// The settings of a connector before and after a change: for the person who asks, and for the one who approves.
import type { RecordStory } from "../../api";
import { banks } from "../../store";
import { t } from "../../text";
import { Grid } from "../../kit/grid";

export type Settings = Record<string, unknown>;

export const written = (value: unknown): string => (Array.isArray(value) ? value.join(", ") : String(value ?? ""));

export const changedSettings = (before: Settings, after: Settings): string[] =>
  Object.keys({ ...before, ...after }).filter((name) => written(before[name]) !== written(after[name]));

export function BeforeAndAfter({ before, after }: { before: Settings; after: Settings }) {
  const changed = changedSettings(before, after);
  if (!changed.length) return null;
  return (
    <>
      <Grid
        label={t("connector_settings")}
        heads={[t("setting_head"), t("setting_before"), t("setting_after")]}
        rows={changed.map((name) => [name, name, written(before[name]) || "–", written(after[name]) || "–"])}
      />
      {!!before.url && !!after.url && changed.includes("url") && <p class="hint">{t("connector_moves")}</p>}
    </>
  );
}

/** A connector of the configuration file has settings, and no record yet. A new one has only the server's sentences. */
export function ProposedSettings({ name, story }: { name: string; story: RecordStory }) {
  const before = story.current?.value?.settings ?? banks.value?.find((one) => one.name === name)?.settings;
  if (!before) return null;
  return <BeforeAndAfter before={before as Settings} after={(story.history[0]?.value?.settings ?? {}) as Settings} />;
}
