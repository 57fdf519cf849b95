// Makes or changes a record: before and after first, and never over a colleague's change that this person has not seen.
import { useRef, useState } from "preact/hooks";
import { call, get, type RecordStory, Refusal, type Shown, tryOut } from "../../api";
import { count } from "../../format";
import { bodyOf, type Spec, type Values, withChanges } from "../../kit/fields";
import { Change, FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { go, to } from "../../route";
import { t } from "../../text";
import { Planned, recordPath, recordTitle } from "../proposal";
import { LastApprover } from "./departure";
import { type KindName, type Setting, useKind } from "./kinds";

export function followProposal(answer: unknown): void {
  const story = answer as RecordStory | undefined;
  const newest = story?.proposal && story.history[0];
  if (newest) go(to("signatures", `${newest.kind}:${newest.name}`));
}

async function storyOf(kind: string, name: string): Promise<RecordStory | undefined> {
  try {
    return await get<RecordStory>(recordPath(kind, name));
  } catch (error) {
    if ((error as Refusal).status !== 404) throw error;
  }
}

async function whatIf(weights: Values) {
  const { payments, changed, connectors } = await tryOut<Shown<"WhatIfAnswer">>("/api/v1/routing/what-if", { weights });
  return (
    <>
      <p>{t("what_if", { payments, changed })}</p>
      {payments > 0 && (
        <Grid
          label={t("route")}
          heads={[t("record_connector"), t("setting_before"), t("setting_after")]}
          rows={connectors.map((one) => [one.connector, one.connector, count(one.before), count(one.after)])}
        />
      )}
    </>
  );
}

export function RecordForm({ kind, record, close }: { kind: KindName; record?: Setting; close: () => void }) {
  const { naming, fields, start, path, dated } = useKind(kind)!;
  const [opened] = useState(record);
  const seen = useRef(0);
  const extras: Spec[] = path
    ? []
    : [
        { name: "valid_from", label: "f_valid_from", kind: "date", hint: "f_valid_from_hint", when: () => !!dated },
        { name: "reason", label: "reason" },
      ];
  const nameIn = ({ owner, ...values }: Values) =>
    opened?.name ?? Object.values(bodyOf(naming, values)).join("-") + (owner ? `@${owner}` : "");
  const valueIn = (values: Values) => withChanges(fields, opened?.value ?? {}, values);
  const review = async (values: Values) => {
    const story = await storyOf(kind, nameIn(values));
    const newest = story?.history[0];
    seen.current = newest?.version ?? 0;
    const warning = story?.proposal
      ? "replaces_proposal"
      : story?.current?.version === opened?.version
        ? undefined
        : opened
          ? "changed_meanwhile"
          : "replaces_record";
    return (
      <>
        {warning && <p class="trouble">{t(warning, { by: newest?.changed_by ?? "" })}</p>}
        <Planned story={story} />
        <Change specs={fields} before={story?.current?.value ?? null} after={valueIn(values)} />
        {kind === "client" && story?.current?.value && story.current.value.role !== values.role && <p>{t("new_role_effect")}</p>}
        {kind === "client" && <LastApprover name={nameIn(values)} after={valueIn(values)} />}
        {kind === "routing" && (await whatIf(valueIn(values)))}
      </>
    );
  };
  const save = async (values: Values) => {
    const name = nameIn(values);
    if (!path) return call("PUT", recordPath(kind, name), { value: valueIn(values), ...bodyOf(extras, values), based_on: seen.current });
    // These routes take no version.
    const newest = (await storyOf(kind, name))?.history[0];
    if (newest && newest.version !== seen.current)
      throw new Refusal(409, "changed_meanwhile", t("changed_meanwhile", { by: newest.changed_by }));
    return call("PUT", `${path}/${encodeURIComponent(name)}`, valueIn(values));
  };
  return (
    <FormPanel
      title={opened ? recordTitle(`${kind}:${opened.name}`) : t(`record_${kind}`)}
      verb={t("save")}
      specs={[...(opened ? [] : naming), ...fields, ...extras]}
      start={opened?.value ?? start}
      review={review}
      act={(values) => save(values).then(followProposal)}
      close={close}
    />
  );
}
