// A page of settings: the records of some kinds.
import { Plus, Settings } from "lucide";
import type { ComponentChildren, FunctionComponent } from "preact";
import { call, session } from "../../api";
import { inWords, linesOf } from "../../kit/fields";
import { Lines } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Empty, Filters, filtersHere, Named, Opens, PageHead } from "../../kit/page";
import { Dialog, Trouble } from "../../kit/parts";
import { may } from "../../store";
import { t } from "../../text";
import { recordPath, recordTitle } from "../proposal";
import { tasks } from "../today/tasks";
import { TaskList } from "../today/todo";
import { RemoveClient } from "./departure";
import { type KindName, nameInWords, type Setting, useKind, useRecords } from "./kinds";
import { followProposal, RecordForm } from "./record_form";

const rows_max = 100;
const mayChange = (kind: KindName): boolean =>
  may(["participant", "client", "rate_limit"].includes(kind) ? "clients:write" : "settings:write");

export function AddRecord({ kind }: { kind: KindName }) {
  return mayChange(kind) ? (
    <Opens label={t("add")} of={t(`record_${kind}`)} icon={Plus} look="primary">
      {(close) => <RecordForm kind={kind} close={close} />}
    </Opens>
  ) : null;
}

export function Proposed({ kinds }: { kinds: string[] }) {
  const some = tasks.value.all.filter(({ id }) => kinds.some((kind) => id.startsWith(`${kind}:`)));
  return some.length ? (
    <Card title={t("waiting_changes")}>
      <TaskList some={some} />
    </Card>
  ) : null;
}

/** A record has one proposal at a time. */
export function Replaces({ id }: { id: string }) {
  const by = tasks.value.all.find((task) => task.id === id)?.requested_by;
  return by && by !== session.value?.client ? <p class="trouble">{t("replaces_proposal", { by })}</p> : null;
}

function Records({ kind }: { kind: KindName }) {
  const { fields, columns, path } = useKind(kind)!;
  const { data, refusal } = useRecords(kind);
  const text = filtersHere().text?.toLowerCase() ?? "";
  const found = data?.data.filter(({ name, value }) => `${name} ${value?.name ?? ""}`.toLowerCase().includes(text)) ?? [];
  const shown = columns?.map((column) => fields.find(({ name }) => name === column)!) ?? [];
  const verbs = (record: Setting) => (
    <div class="verbs">
      <Opens label={t("edit")} of={record.name} look="link">
        {(close) => <RecordForm kind={kind} record={record} close={close} />}
      </Opens>
      <Opens label={t("remove")} of={record.name} look="link">
        {(close) =>
          kind === "client" ? (
            <RemoveClient name={record.name} close={close} />
          ) : (
            <Dialog
              title={recordTitle(`${kind}:${record.name}`)}
              verb={t("remove")}
              danger
              effects={[t("remove_effect")]}
              close={close}
              act={() =>
                call("DELETE", path ? `${path}/${encodeURIComponent(record.name)}` : recordPath(kind, record.name)).then(followProposal)
              }
            />
          )
        }
      </Opens>
    </div>
  );
  const row = (record: Setting): [string, ...ComponentChildren[]] => {
    const value = record.value ?? {};
    const cells = columns
      ? shown.map((spec) => <Lines lines={linesOf(spec, value[spec.name])} />)
      : [inWords(fields, { currency: /^[A-Z]{3}\b/.exec(record.name)?.[0], ...value })];
    return [
      record.name,
      <b>
        <Named name={value.name === record.name ? "" : (value.name as string)} code={nameInWords(kind, record.name)} />
      </b>,
      ...cells,
      mayChange(kind) && verbs(record),
    ];
  };
  return (
    <>
      <Trouble refusal={refusal} />
      {(text || found.length > 20) && <Filters specs={[{ name: "text", label: "f_name" }]} />}
      {found.length > 0 && (
        <Grid
          label={t(`record_${kind}`)}
          heads={[t("f_name"), ...(columns ? shown.map((spec) => t(spec.label)) : [t("detail")]), ""]}
          rows={found.slice(0, rows_max).map(row)}
        />
      )}
      {found.length > rows_max && <small>{t("only_first", { count: rows_max })}</small>}
      {data && !found.length && <Empty icon={Settings}>{t(text ? "nothing_matches" : "nothing_set")}</Empty>}
    </>
  );
}

export const settingsPage =
  (view: "participants" | "people" | "fees" | "limits" | "fraud" | "routing" | "windows", kinds: KindName[], Above?: FunctionComponent) =>
  () => (
    <>
      <PageHead title={t(`view_${view}`)} note={t(`about_${view}`)}>
        {kinds.length === 1 && <AddRecord kind={kinds[0]!} />}
      </PageHead>
      <Proposed kinds={kinds} />
      {Above && <Above />}
      {kinds.map((kind) =>
        kinds.length === 1 ? (
          <div key={kind} class="card">
            <Records kind={kind} />
          </div>
        ) : (
          <Card key={kind} title={t(`record_${kind}`)} aside={<AddRecord kind={kind} />}>
            <Records kind={kind} />
          </Card>
        ),
      )}
    </>
  );
