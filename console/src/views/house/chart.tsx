// Gives our accounts their numbers in the house's chart.
import { call, type RecordStory } from "../../api";
import { accountKinds, optionsOf, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Trouble } from "../../kit/parts";
import { useAsked } from "../../store";
import { t } from "../../text";
import { recordPath } from "../proposal";
import { followProposal } from "../settings/record_form";
import { useOwnAccounts } from "./own_accounts";

export function ChartForm({ close }: { close: () => void }) {
  const path = recordPath("chart", "default");
  const { data, refusal } = useAsked<RecordStory>(path, 0);
  const row: Spec[] = [
    { name: "account", label: "account", needed: true, options: [...optionsOf("kind", accountKinds), ...useOwnAccounts().options] },
    { name: "number", label: "f_number" },
  ];
  if (!data && refusal?.status !== 404) return <Trouble refusal={refusal} />;
  const numbers = (data?.current?.value?.accounts ?? {}) as Record<string, string>;
  const rows = [...new Set([...accountKinds, ...Object.keys(numbers)])].map((account) => ({ account, number: numbers[account] }));
  const save = (values: Values) => {
    const given = (values.rows as typeof rows).flatMap(({ account, number }) =>
      account && number?.trim() ? [[account, number.trim()]] : [],
    );
    return call("PUT", path, { value: { accounts: Object.fromEntries(given) }, based_on: data?.history[0]?.version ?? 0 });
  };
  return (
    <FormPanel
      title={t("record_chart")}
      verb={t("save")}
      specs={[{ name: "rows", label: "group_accounts", kind: "rows", of: row }]}
      start={{ rows }}
      act={(values) => save(values).then(followProposal)}
      close={close}
    >
      <p>{t("chart_hint")}</p>
    </FormPanel>
  );
}
