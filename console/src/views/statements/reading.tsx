// How a sheet was read: its first lines, what was left out, and the way to correct it.
import { useState } from "preact/hooks";
import { type Account, type BankLine, bytesOf, call, type Page, type RecordStory, type StatementFile } from "../../api";
import { count, grouped } from "../../format";
import { Grid } from "../../kit/grid";
import { Facts, Section } from "../../kit/parts";
import { may, useAsked } from "../../store";
import { known, t } from "../../text";
import { path, Question, type Said, SheetChoices, useImport } from "./sheet_choices";

type Mapping = NonNullable<StatementFile["mapping"]>;

function saidIn({ columns, ...choices }: Mapping, account: string): Said {
  const titles = Object.entries(columns).map(([field, title]) => [`${field}_column`, title]);
  const said: Said = { account, ...choices, ...Object.fromEntries(titles) };
  // The layout is no answer, and `debits` would contradict a changed `all_rows`.
  return Object.fromEntries(Object.entries(said).filter(([name]) => name !== "titles" && !(name === "debits" && said.all_rows)));
}

function Correction({ file, mapping }: { file: StatementFile; mapping: Mapping }) {
  const [first] = file.statements;
  const [said, setSaid] = useState(() => saidIn(mapping, file.statement_count === 1 || !first?.account ? (first?.our_account ?? "") : ""));
  const { busy, refused, send } = useImport();
  const [trouble, setTrouble] = useState("");
  const readAgain = () =>
    bytesOf(`${path}/${file.id}/file`).then(
      (bytes) => send(new File([bytes], file.file_name), said),
      (error: Error) => setTrouble(error.message),
    );
  return (
    <details>
      <summary>{t("sheet_correct")}</summary>
      <SheetChoices said={said} change={setSaid} refused={refused} titles={[...Object.values(file.columns), ...file.columns_left_out]} />
      <Question said={said} change={setSaid} refused={refused} send={send} />
      <div class="actions">
        <button type="button" disabled={busy} onClick={() => void readAgain()}>
          {t("sheet_read_again")}
        </button>
        <span role="status">{trouble}</span>
      </div>
    </details>
  );
}

function Remember({ account, mapping }: { account: string; mapping: Mapping }) {
  const bank = useAsked<Account>(may("accounts:read") ? `/api/v1/accounts/${account}` : null, 0).data?.bank;
  const [said, setSaid] = useState("");
  if (!bank) return null;
  const keep = () =>
    call<RecordStory>("PUT", `/api/v1/records/statement_mapping/${encodeURIComponent(bank)}`, {
      value: { ...mapping, rows: undefined },
    }).then(
      ({ proposal }) => setSaid(t(proposal ? "second_person" : "sheet_remembered")),
      (error: Error) => setSaid(error.message),
    );
  return (
    <div class="actions">
      <button type="button" onClick={() => void keep()}>
        {t("sheet_remember", { bank })}
      </button>
      <span role="status">{said}</span>
    </div>
  );
}

export function SheetReading({ file, undecided }: { file: StatementFile; undecided: boolean }) {
  const { mapping, rows_left_out: rows } = file;
  const lines = useAsked<Page<BankLine>>(mapping ? `${path}/${file.id}/transactions?limit=10` : null, 0).data?.data ?? [];
  if (!mapping) return null;
  const account = file.statements[0]?.our_account;
  const listed = rows.map(({ row, kind }) => `${row} (${t(`sheet_row_${kind}`)})`).join(", ");
  return (
    <Section title={t("sheet_reading")}>
      <Grid
        label={t("sheet_reading")}
        heads={[t("sheet_row"), t("day"), t("sheet_field_counterparty"), t("sheet_field_text"), t("state"), t("sheet_field_amount")]}
        numbersFrom={5}
        rows={lines.map((line) => [
          String(line.id),
          line.line,
          line.booking_date ?? line.value_date,
          line.counterparty?.name,
          line.text,
          t(`sheet_line_${line.status}`),
          grouped(line.amount),
        ])}
      />
      <Facts
        rows={[
          !!file.known_export && [t("sheet_export"), file.known_export],
          [
            t("sheet_columns"),
            Object.entries(file.columns)
              .map(([field, title]) => `${known(`sheet_field_${field}`, field)}: ${title}`)
              .join(" · "),
          ],
          file.columns_left_out.length > 0 && [t("sheet_columns_left_out"), file.columns_left_out.join(", ")],
          file.sheets_left_out.length > 0 && [t("file_sheets_left_out"), file.sheets_left_out.join(", ")],
          rows.length > 0 && [t("sheet_rows_left_out"), `${count(file.rows_left_out_count)}: ${listed}`],
        ]}
      />
      {undecided && <Correction file={file} mapping={mapping} />}
      {account && file.standing !== "withdrawn" && may("settings:write") && <Remember account={account} mapping={mapping} />}
    </Section>
  );
}
