// A file of a bank: how it comes in, what it holds, and whether it counts as the bank's word.
import { useState } from "preact/hooks";
import { post, type StatementFile } from "../../api";
import { count, grouped } from "../../format";
import { Grid } from "../../kit/grid";
import { Answer, Dialog, Facts, Field, Section, type Tone, Trouble, When } from "../../kit/parts";
import { go, Link, place, to } from "../../route";
import { may, useAsked } from "../../store";
import { t } from "../../text";
import type { Option } from "../../kit/fields";
import { Drop } from "../file_upload";
import { changes } from "./proof";
import { SheetReading } from "./reading";
import { path, Question, type Said, SheetChoices, useImport } from "./sheet_choices";

const totals = ["opening", "credits", "debits", "closing"] as const;
/** What two people can decide about a file, and the record that each needs. */
const decisions = { accept: "statement_acceptance", retract: "statement_retraction" } as const;
export const toneOfFile: Record<StatementFile["standing"], Tone> = {
  evidence: "good",
  unconfirmed: "wait",
  faulty: "act",
  withdrawn: "quiet",
};

export function StatementDrop({ accounts }: { accounts: Option[] }) {
  const [said, setSaid] = useState<Said>({});
  const { busy, refused, send: sendWith } = useImport();
  const send = (file: File | undefined) => {
    // The answers were about the file before.
    const fresh = { account: said.account ?? "" };
    setSaid(fresh);
    return sendWith(file, fresh);
  };
  return (
    <Drop take={(file) => void send(file)}>
      <div class="side-by-side">
        <label class="field">
          <span>{t("account")}</span>
          <select value={said.account ?? ""} onChange={(event) => setSaid({ ...said, account: event.currentTarget.value })}>
            <option value="">{t("statement_names_account")}</option>
            {accounts.map(([id, name]) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <label class="field">
          <span>{t("statement_choose")}</span>
          <input
            type="file"
            disabled={busy}
            onChange={({ currentTarget: input }) => void send(input.files?.[0]).then(() => (input.value = ""))}
          />
          <b class="button" aria-hidden="true">
            {t("choose_file")}
          </b>
        </label>
      </div>
      <p class="hint">{t(busy ? "statement_reading" : "statement_hint")}</p>
      <Question said={said} change={setSaid} refused={refused} send={sendWith} />
      {(refused?.asks === "sheet" || refused?.asks.endsWith("_column")) && <SheetChoices said={said} change={setSaid} refused={refused} />}
    </Drop>
  );
}

function StatementsOfFile({ file }: { file: StatementFile }) {
  const problems = file.statements.flatMap((one) => one.problems);
  return (
    <>
      {problems.length > 0 && (
        <Section title={t("statement_problems")}>
          <ul class="problems">
            {problems.map(({ line, tag, message, severity }) => (
              <li key={`${line} ${message}`} class={severity === "error" ? "act" : ""}>
                {t("statement_in_line", { line, tag: tag ?? "", message })}
              </li>
            ))}
          </ul>
        </Section>
      )}
      <Section title={t("view_statements")}>
        <Grid
          label={t("view_statements")}
          heads={[t("account"), t("day"), ...totals.map((sum) => t(`statement_${sum}`))]}
          numbersFrom={2}
          rows={file.statements.map((one) => [
            String(one.line),
            <>
              <Link href={to("statements", one.our_account)}>{one.account ?? one.our_account}</Link> {one.currency}
            </>,
            one.closing_date,
            ...totals.map((sum) => {
              const lines = sum === "credits" ? one.credit_count : sum === "debits" ? one.debit_count : undefined;
              return grouped(one[sum] ?? "–") + (lines === undefined ? "" : ` (${count(lines)})`);
            }),
          ])}
        />
      </Section>
    </>
  );
}

export function FileOfBank({ id }: { id: string }) {
  const own = `${path}/${encodeURIComponent(id)}`;
  const { data: file, refusal, again } = useAsked<StatementFile>(own, 15, changes);
  const [open, setOpen] = useState<keyof typeof decisions | "withdraw" | null>(null);
  const [reason, setReason] = useState("");
  if (!file)
    return (
      <>
        <Answer>{t("view_statements")}</Answer>
        <Trouble refusal={refusal} />
      </>
    );
  const close = () => setOpen(null);
  const undecided = may("reconciliation:write") && (file.standing === "unconfirmed" || file.standing === "faulty");
  const partlyFaulty = file.standing === "unconfirmed" && file.errors > 0;
  return (
    <>
      <Answer
        title={file.file_name || id}
        tone={file.standing === "faulty" || partlyFaulty ? "act" : undefined}
        note={`${place.value.filters.has("known") ? t("statement_known") : ""} ${t(`standing_means_${file.standing}`)} ${partlyFaulty ? t("standing_means_faulty") : ""}`}
      >
        {t("statement_stands", { standing: t(`standing_${file.standing}`) })}
      </Answer>
      <Facts
        rows={[
          [
            t("imported"),
            <>
              {file.fetched_from ?? file.imported_by}, <When when={file.imported_at} />
            </>,
          ],
          [t("statement_lines"), count(file.lines)],
          file.repeated > 0 && [t("statement_repeated"), count(file.repeated)],
          ["SHA-256", <code>{file.sha256}</code>],
        ]}
      />
      <div class="actions">
        {undecided && (
          <button type="button" class="primary" onClick={() => setOpen("accept")}>
            {t("statement_accept")}…
          </button>
        )}
        {undecided && (
          <button type="button" onClick={() => setOpen("withdraw")}>
            {t("statement_withdraw")}…
          </button>
        )}
        {may("reconciliation:write") && file.standing === "evidence" && (
          <button type="button" onClick={() => setOpen("retract")}>
            {t("statement_retract")}…
          </button>
        )}
        <a class="button" download href={`${own}/file`}>
          {t("statement_download")}
        </a>
      </div>
      <StatementsOfFile file={file} />
      <SheetReading file={file} undecided={undecided} />
      {open && open !== "withdraw" && (
        <Dialog
          title={t(`statement_${open}`)}
          verb={t("ask_second_person")}
          close={close}
          effects={[t(open === "accept" ? "standing_means_evidence" : "retraction_means"), t("second_person")]}
          missing={reason.trim() ? undefined : t("reason_missing")}
          act={() => post(`${own}/${open}`, { reason: reason.trim() }).then(() => go(to("signatures", `${decisions[open]}:${id}`)))}
        >
          <Field label={t("reason")} value={reason} change={setReason} focus />
        </Dialog>
      )}
      {open === "withdraw" && (
        <Dialog
          title={t("statement_withdraw")}
          verb={t("statement_withdraw")}
          danger
          close={close}
          effects={[t("standing_means_withdrawn")]}
          act={() => post(`${own}/withdraw`).then(again)}
        />
      )}
    </>
  );
}
