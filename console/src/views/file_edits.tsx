// Corrects a draft without a new upload: a row, or the date of the payment. Each change makes a new draft.
import { post, type Shown, session } from "../api";
import { bodyOf, inWords, type Spec, type Values } from "../kit/fields";
import { FormPanel } from "../kit/form";
import { Opens } from "../kit/page";
import { Dialog, Section } from "../kit/parts";
import { go, to } from "../route";
import { t } from "../text";
import { maySend, path } from "./file_upload";

type Job = Shown<"Bulk">;
type Row = Shown<"BulkRow">;

const cells: Spec[] = [
  { name: "name", label: "f_name" },
  { name: "msisdn", label: "f_msisdn" },
  { name: "amount", label: "amount" },
  { name: "bank_account", label: "beneficiary_account_number" },
  { name: "bic", label: "f_bic" },
  { name: "currency", label: "f_currency" },
  { name: "id_type", label: "f_type" },
  { name: "reference", label: "f_reference" },
  { name: "purpose", label: "payout_purpose" },
];
const payAt: Spec = { name: "pay_at", label: "f_pay_at", kind: "datetime-local", hint: "f_pay_at_hint" };

export const canBeCorrected = (job: Job): boolean =>
  (job.state === "DRAFT" || job.state === "CHECKED" || job.state === "REFUSED") &&
  !job.replaced_by &&
  !job.rerun_of &&
  job.uploaded_by === session.value?.client &&
  maySend();
const correct = (job: Job, body: Values) => post<Job>(`${path}/${job.id}/correct`, body).then(({ id }) => go(to("files", id), true));
const rowName = (row: Row): string => [`${t("file_row")} ${row.row}`, row.name].filter(Boolean).join(" · ");

function DropRow({ job, row }: { job: Job; row: Row }) {
  return (
    <Opens label={t("drop_row")} of={rowName(row)} look="link">
      {(close) => (
        <Dialog
          title={rowName(row)}
          verb={t("drop_row")}
          effects={[t("drop_row_effect")]}
          close={close}
          act={() => correct(job, { rows: [{ row: row.row, drop: true }] })}
        />
      )}
    </Opens>
  );
}

export function RowForm({ job, row, close }: { job: Job; row: Row; close: () => void }) {
  const { name, amount, reference, purpose } = row;
  const start: Values = {
    name,
    amount,
    reference,
    purpose,
    [row.operator === "bank" ? "bank_account" : "msisdn"]: row.msisdn.replace(/^[A-Z_]+\//, ""),
    ...Object.fromEntries(row.errors.map(({ column, value }) => [column, value])),
  };
  const specs = cells.filter((spec) => spec.name in start);
  const save = async (values: Values) => {
    const changed = specs
      .filter((spec) => values[spec.name] !== start[spec.name])
      .map((spec) => [spec.name, String(values[spec.name]).trim()]);
    if (values.drop || changed.length)
      await correct(job, { rows: [{ row: row.row, ...(values.drop ? { drop: true } : Object.fromEntries(changed)) }] });
  };
  return (
    <FormPanel
      title={rowName(row)}
      verb={t("save_and_check")}
      specs={[...specs, { name: "drop", label: "drop_row", kind: "flag" }]}
      start={start}
      act={save}
      close={close}
    >
      {row.errors.map(({ message }) => (
        <p key={message} class="trouble">
          {message}
        </p>
      ))}
    </FormPanel>
  );
}

export function RowVerbs({ job, row }: { job: Job; row: Row }) {
  return (
    <div class="verbs">
      <Opens label={t("correct_row")} of={rowName(row)} look="link">
        {(close) => <RowForm job={job} row={row} close={close} />}
      </Opens>
      <DropRow job={job} row={row} />
    </div>
  );
}

export function PayDate({ job }: { job: Job }) {
  const at = job.pay_at && new Date(job.pay_at);
  const local = at ? new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 16) : "";
  return (
    <Opens label={`${t("f_pay_at")}…`}>
      {(close) => (
        <FormPanel
          title={t("f_pay_at")}
          verb={t("save")}
          specs={[payAt]}
          start={{ pay_at: local }}
          close={close}
          act={(values) => correct(job, { pay_at: null, ...bodyOf([payAt], values) })}
        />
      )}
    </Opens>
  );
}

export function Edits({ job }: { job: Job }) {
  if (!job.edits.length) return null;
  return (
    <Section title={t("file_edits")}>
      <ul class="lines">
        {job.edits.map((edit) => (
          <li key={edit.row}>
            <b>
              {t("file_row")} {edit.row}
            </b>
            <div>
              {edit.cells
                ? inWords(cells, Object.fromEntries(Object.entries(edit.cells).map(([name, text]) => [name, text || "–"])))
                : t("row_dropped")}
            </div>
          </li>
        ))}
      </ul>
    </Section>
  );
}
