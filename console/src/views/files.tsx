// Is this file of salaries right? Who has approved it? How far is it?
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { type Account, post, type Refusal, session, type Shown } from "../api";
import { at, count, isMore, lasting, money } from "../format";
import { Answer, Dialog, Facts, Loaded, Mark, Money, Section, type Tone, Trouble, When } from "../kit/parts";
import { go, Link, place, to } from "../route";
import { may, now, ofTheHouse, useAsked, useList } from "../store";
import { Table } from "../kit/table";
import { known, lang, t } from "../text";
import { accountName } from "../kit/fields";
import { canBeCorrected, Edits, PayDate, RowForm, RowVerbs } from "./file_edits";
import { maySend, path, Upload } from "./file_upload";

type State = Shown<"BulkState">;
type Summary = Shown<"BulkSummary">;
type Job = Shown<"Bulk">;
type Row = Shown<"BulkRow">;

const tones: Record<State, Tone> = {
  CHECKING: "held",
  DRAFT: "act",
  CHECKED: "wait",
  REFUSED: "quiet",
  APPROVED: "held",
  RUNNING: "held",
  PAUSED: "act",
  STOPPED: "quiet",
  DONE: "good",
};
function StateWord({ state }: { state: State }) {
  return (
    <span class="state">
      <Mark tone={tones[state]} />
      {t(`file_${state}`)}
    </span>
  );
}

export function Files() {
  return place.value.id ? <One id={place.value.id} key={place.value.id} /> : <All />;
}

function All() {
  const list = useList<Summary>(path, 5);
  const waiting = list.rows.filter((job) => job.state === "CHECKED").length;
  return (
    <>
      <Answer>{list.loaded ? t(waiting ? "files_wait" : "files_none_wait", { count: waiting }) : t("view_files")}</Answer>
      {maySend() && <Upload />}
      <Trouble refusal={list.refusal} />
      <Table
        label={t("view_files")}
        list={list}
        id={(job) => job.id}
        href={(job) => to("files", job.id)}
        empty={t("files_empty")}
        columns={[
          {
            head: t("file"),
            width: "2fr",
            phone: "a",
            cell: (job) => (
              <Link href={to("files", job.id)} tabIndex={-1}>
                {job.file_name || job.id}
              </Link>
            ),
          },
          { head: t("state"), width: "10rem", phone: "c", cell: (job) => <StateWord state={job.state} /> },
          { head: t("file_rows"), width: "6rem", right: true, cell: (job) => count(job.rows) },
          {
            head: t("amount"),
            width: "11rem",
            right: true,
            phone: "b",
            cell: (job) => <Money amount={job.needed} currency={job.currency} />,
          },
          { head: t("file_by"), width: "9rem", cell: (job) => job.uploaded_by },
          { head: t("file_when"), width: "8rem", phone: "d", cell: (job) => <When when={job.uploaded_at} /> },
        ]}
      />
    </>
  );
}

function One({ id }: { id: string }) {
  const [running, setRunning] = useState(false);
  const asked = useAsked<Job>(`${path}/${id}`, running ? 1 : 5);
  const moves = ["CHECKING", "APPROVED", "RUNNING"].includes(asked.data?.state ?? "");
  useEffect(() => setRunning(moves), [moves]);
  return <Loaded asked={asked}>{(job) => <OneFile job={job} again={asked.again} />}</Loaded>;
}

function OneFile({ job, again }: { job: Job; again: () => void }) {
  const rows = useList<Row>(`${path}/${job.id}/rows`, job.state === "RUNNING" ? 3 : 15);
  const account = useAsked<Account>(`/api/v1/accounts/${job.account}`, 0).data;
  const [editing, edit] = useState<Row>();
  useEffect(rows.again, [job.state]);
  const payer = account ? accountName(account) : job.account;
  const values = { count: job.payments, sum: money(job.needed, job.currency), paid: job.paid, failed: job.failed + job.wrong };
  return (
    <>
      <Answer title={job.file_name || t("view_files")} tone={job.state === "PAUSED" ? "act" : undefined} note={job.note ?? undefined}>
        {job.state === "APPROVED" && job.pay_at
          ? t("file_scheduled", { ...values, at: at(job.pay_at) })
          : t(job.replaced_by ? "file_answer_replaced" : `file_answer_${job.state}`, values)}
      </Answer>
      {job.started_at && <progress max={Math.max(1, job.payments)} value={job.paid + job.failed} aria-label={t("file_progress")} />}
      <Verbs job={job} payer={payer} again={again} />
      <Problems job={job} rows={rows.rows} />
      <Remarks title={t("file_names")} all={job.names.words} />
      <Remarks title={t(job.approved_by ? "file_reruns" : "file_remarks")} all={job.remarks} />
      <div class="two">
        <Facts
          rows={[
            [t("file"), job.file_name || job.id],
            [t("state"), <StateWord state={job.state} />],
            job.layout.sheet && [t("file_sheet"), job.layout.sheet],
            job.layout.columns.amount && [t("file_amount_column"), job.layout.columns.amount],
            job.layout.columns_left_out.length > 0 && [t("file_columns_left_out"), job.layout.columns_left_out.join(", ")],
            job.layout.sheets_left_out.length > 0 && [t("file_sheets_left_out"), job.layout.sheets_left_out.join(", ")],
            job.layout.rows_left_out.length > 0 && [t("file_rows_left_out"), job.layout.rows_left_out.join(", ")],
            [t("file_rows"), count(job.rows)],
            job.wrong > 0 && [t("file_wrong"), <span class="act">{count(job.wrong)}</span>],
            job.repeated > 0 && [t("file_repeated"), count(job.repeated)],
            job.to_be_held > 0 && !job.ended_at && [t("file_to_be_held"), count(job.to_be_held)],
            ...job.pays_again.map((twin): [string, ComponentChildren] => [
              t("file_paid_before"),
              twin.lost ? (
                <span class="act">{paysAgain(twin)}</span>
              ) : (
                <Link href={to("files", twin.job)}>{t("file_same_rows", { count: twin.rows })}</Link>
              ),
            ]),
            [t("file_needs"), <Money amount={job.needed} currency={job.currency} />],
            [t("file_account"), payer],
            job.pay_at && [t("f_pay_at"), <When when={job.pay_at} />],
            [t("file_has"), <Money amount={job.available} currency={job.currency} />],
            job.state === "CHECKED" && [t("file_lasts"), lasting(job.expected_seconds * 1_000)],
            [
              t("file_by"),
              <>
                {job.uploaded_by}, <When when={job.uploaded_at} />
              </>,
            ],
            job.approved_by && [
              t("approved_by_head"),
              <>
                {job.approved_by}, <When when={job.approved_at} />
              </>,
            ],
            job.stopped_by && [
              t("file_stopped_by"),
              <>
                {job.stopped_by}, <When when={job.ended_at} />
              </>,
            ],
            job.replaces && [t("file_replaces"), <Link href={to("files", job.replaces)}>{job.replaces}</Link>],
            job.replaced_by && [t("file_replaced_by"), <Link href={to("files", job.replaced_by)}>{job.replaced_by}</Link>],
            job.rerun_of && [t("file_rerun_of"), <Link href={to("files", job.rerun_of)}>{job.rerun_of}</Link>],
          ]}
        />
        <Facts
          rows={[
            ...job.operators.map((one): [string, ComponentChildren] => [
              one.operator === "house" ? t("file_house") : one.operator === "bank" ? t("view_payouts") : one.operator,
              <>
                {t("payments", { count: one.payments })} · <Money {...one} />
              </>,
            ]),
            job.approved_by && [
              t("file_paid"),
              <>
                {t("payments", { count: job.paid })} · <Money amount={job.paid_amount} currency={job.currency} />
              </>,
            ],
            job.approved_by && [t("file_failed"), count(job.failed)],
            job.cancelled > 0 && [t("file_cancelled"), count(job.cancelled)],
            job.had_left !== null && [t("file_had_left"), count(job.had_left)],
            job.approved_by && [t("in_doubt"), count(job.in_doubt)],
            job.approved_by && [t("file_not_sent"), count(job.not_sent)],
            job.state === "RUNNING" && !job.to_be_held && [t("file_left"), left(job)],
          ]}
        />
      </div>
      <Edits job={job} />
      {editing && <RowForm job={job} row={editing} close={() => edit(undefined)} />}
      <Section
        title={t("file_rows")}
        aside={
          <a href={`${path}/${job.id}/result?lang=${lang.value}`} download>
            {t("file_result")}
          </a>
        }
      >
        <Trouble refusal={rows.refusal} />
        <Table
          label={t("file_rows")}
          list={rows}
          id={(row) => String(row.row)}
          open={canBeCorrected(job) ? edit : undefined}
          empty={t("files_empty")}
          columns={[
            { head: t("file_row"), width: "5rem", right: true, cell: (row) => count(row.row) },
            { head: t("file_employee"), width: "1fr", phone: "a", cell: (row) => who(row) || row.msisdn },
            { head: t("file_payee"), width: "11rem", cell: (row) => row.msisdn || "–" },
            { head: t("amount"), width: "10rem", right: true, phone: "b", cell: (row) => (row.amount ? <Money {...row} /> : "–") },
            {
              head: t("state"),
              width: "9rem",
              phone: "c",
              cell: (row) => known(row.stage ? `stage_${row.stage}` : `row_${row.status}`, row.status),
            },
            { head: t("file_detail"), width: "1fr", phone: "d", cell: (row) => <Detail row={row} /> },
          ]}
        />
      </Section>
    </>
  );
}

/** At the pace so far. */
function left(job: Job): string {
  const ended = job.paid + job.failed;
  if (!job.started_at || ended === 0) return lasting(job.expected_seconds * 1_000);
  return lasting(((now.value - Date.parse(job.started_at)) / ended) * Math.max(0, job.payments - ended));
}

const who = (row: Row): string => [row.name, row.reference].filter(Boolean).join(", ");
const problemOf = (row: Row): string => [...row.errors.map(({ message }) => message), row.failure?.detail].filter(Boolean).join(" ");

/** A row of the table has one line, and a problem needs its whole text. The result file has all of them. */
function Problems({ job, rows }: { job: Job; rows: Row[] }) {
  const wrong = rows.filter(problemOf).slice(0, 50);
  if (wrong.length === 0) return null;
  return (
    <Section title={t("file_problems")}>
      <ul class="lines problems-of-file">
        {wrong.map((row) => (
          <li key={row.row}>
            <div>
              <strong>{[`${t("file_row")} ${row.row}`, who(row)].filter(Boolean).join(" · ")}</strong> {problemOf(row)}
            </div>
            {canBeCorrected(job) && <RowVerbs job={job} row={row} />}
          </li>
        ))}
      </ul>
    </Section>
  );
}

function Detail({ row }: { row: Row }) {
  if (problemOf(row)) return <span class="act">{problemOf(row)}</span>;
  if (row.same_as_row) return <>{t("file_as_row", { row: row.same_as_row })}</>;
  return row.transfer_id ? (
    <Link class="id" href={to("activity", row.transfer_id)} tabIndex={-1}>
      {row.transfer_id}
    </Link>
  ) : null;
}

function Unpaid({ checked, set }: { checked: boolean; set: (checked: boolean) => void }) {
  return (
    <label class="check">
      <input type="checkbox" checked={checked} onChange={(event) => set(event.currentTarget.checked)} />
      {t("file_unpaid")}
    </label>
  );
}

function paysAgain(twin: Job["pays_again"][number]): string {
  return t(twin.lost ? "file_lost_has_paid" : "file_pays_again", { job: twin.job, count: twin.rows });
}

function Resume({ job, payer, close, again }: { job: Job; payer: string; close: () => void; again: () => void }) {
  const [unpaid, setUnpaid] = useState(false);
  return (
    <Dialog
      title={job.file_name || job.id}
      verb={t("file_resume")}
      close={close}
      effects={[t("file_from_backup"), t("file_payer", { payer })]}
      missing={unpaid ? undefined : t("file_unpaid_missing")}
      act={async () => {
        await post(`${path}/${job.id}/resume`, { checked_unpaid: true });
        again();
      }}
    >
      <Unpaid checked={unpaid} set={setUnpaid} />
    </Dialog>
  );
}

/** Returns true if this person of a merchant can sign the payroll now. Each signature changes the payroll's note. */
function useSignsForMerchant({ id, state, note }: Job): boolean {
  const request = !ofTheHouse() && state === "CHECKED" ? `/api/v1/approval-requests/${id}` : null;
  const { data, refusal, again } = useAsked<Shown<"ApprovalRequest">>(request, 0);
  useEffect(again, [note]);
  return !!data?.mine && !refusal;
}

function Verbs({ job, payer, again }: { job: Job; payer: string; again: () => void }) {
  const [open, setOpen] = useState<"approve" | "resume" | "stop" | "replace" | null>(null);
  const [said, setSaid] = useState("");
  const act = async (verb: string) => {
    try {
      const changed = await post<Job>(`${path}/${job.id}/${verb}`, {});
      setSaid("");
      if (changed.id !== job.id) go(to("files", changed.id));
      else again();
    } catch (error) {
      const { message, pointer } = error as Refusal;
      if (pointer === "/checked_unpaid") setOpen("resume");
      else setSaid(message || t("no_answer_to_change"));
    }
  };
  const isUploader = job.uploaded_by === session.value?.client;
  const own = job.needs_second_person && isUploader;
  const signsForMerchant = useSignsForMerchant(job);
  const moves = job.state === "APPROVED" || job.state === "RUNNING";
  const draft = (job.state === "DRAFT" || job.state === "CHECKED" || job.state === "REFUSED") && !job.replaced_by;
  const sum = money(job.needed, job.currency);
  return (
    <>
      {draft && isMore(job.needed, job.available) && (
        <p class="trouble">{t("file_lacks_funds", { sum, available: money(job.available, job.currency) })}</p>
      )}
      <div class="actions">
        {job.state === "DRAFT" && isUploader && (
          <button type="button" class="primary" disabled={!maySend()} onClick={() => void act("submit")}>
            {t("file_submit")}
          </button>
        )}
        {job.state === "DRAFT" && <span>{t("file_is_draft", { name: job.uploaded_by })}</span>}
        {job.state === "CHECKED" && (ofTheHouse() || signsForMerchant) && (
          <button type="button" class="primary" disabled={own || !may("approve")} onClick={() => setOpen("approve")}>
            {t("file_approve", { sum })}…
          </button>
        )}
        {job.state === "CHECKED" && own && ofTheHouse() && <span>{t("file_second_person")}</span>}
        {job.state === "CHECKED" && !ofTheHouse() && <span>{t("file_house_approves")}</span>}
        {draft && (
          <button
            type="button"
            disabled={!maySend()}
            aria-expanded={open === "replace"}
            onClick={() => setOpen(open === "replace" ? null : "replace")}
          >
            {t("file_replace")}…
          </button>
        )}
        {canBeCorrected(job) && <PayDate job={job} />}
        {job.ended_at && job.approved_by && (
          <button type="button" onClick={() => print()}>
            {t("print")}
          </button>
        )}
        {moves && (
          <button type="button" disabled={!may("payroll:write")} onClick={() => void act("pause")}>
            {t("file_pause")}
          </button>
        )}
        {job.state === "PAUSED" && (
          <button type="button" class="primary" disabled={!may("payroll:write")} onClick={() => void act("resume")}>
            {t("file_resume")}
          </button>
        )}
        {(moves || job.state === "PAUSED" || job.state === "DRAFT" || job.state === "CHECKED") && (
          <button type="button" disabled={!maySend()} onClick={() => setOpen("stop")}>
            {t("file_stop")}…
          </button>
        )}
        {(job.state === "DONE" || job.state === "STOPPED") && job.approved_by && job.failed + job.not_sent > 0 && (
          <button type="button" disabled={!may("payroll:write")} onClick={() => void act("rerun")}>
            {t("file_rerun")}
          </button>
        )}
      </div>
      <p class="trouble" role="alert">
        {said}
      </p>
      {open === "replace" && job.edits.length > 0 && <p class="trouble">{t("file_edits_lost")}</p>}
      {draft && open === "replace" && <Upload draft={job} />}
      {open === "approve" && <Approve job={job} payer={payer} close={() => setOpen(null)} again={again} />}
      {open === "resume" && <Resume job={job} payer={payer} close={() => setOpen(null)} again={again} />}
      {open === "stop" && (
        <Dialog
          title={t("file_stop_title", { name: job.file_name })}
          verb={t("file_stop")}
          danger
          close={() => setOpen(null)}
          effects={[t("file_stop_effect"), t("file_stop_final")]}
          act={() => act("stop")}
        />
      )}
    </>
  );
}

function Approve({ job, payer, close, again }: { job: Job; payer: string; close: () => void; again: () => void }) {
  // The files that were shown when the box was ticked. One that comes later clears it.
  const [seen, setSeen] = useState<string[] | null>(null);
  // Only the refusal tells of the same file that was paid long ago.
  const [refused, setRefused] = useState(false);
  // The same holds for payments that a restore has lost.
  const repeats = refused || job.pays_again.length > 0;
  const due = !!seen && job.pays_again.every((twin) => seen.includes(twin.job));
  // The newest single payment that matched a row when their box was ticked. A newer one clears it.
  const [allowed, setAllowed] = useState<string | null>(null);
  const matched = job.rerun_of ? 0 : job.matched_rows;
  const sum = money(job.needed, job.currency);
  return (
    <Dialog
      title={t("file_approve_title", { name: job.file_name })}
      verb={t("file_approve", { sum })}
      close={close}
      missing={repeats && !due ? t("file_due_missing") : undefined}
      effects={[
        t("file_pays", { count: job.payments, sum }),
        t("file_payer", { payer }),
        job.pay_at && t("file_not_before", { at: at(job.pay_at) }),
        job.edits.length > 0 && t("file_differs", { count: job.edits.length }),
        job.wrong > 0 && t("file_leaves_out", { count: job.wrong }),
        job.repeated > 0 && t("file_pays_twice", { count: job.repeated }),
        ...[...job.names.words, ...job.remarks.slice(0, 3)].map(({ message }) => message),
        job.to_be_held > 0 && t("file_holds", { count: job.to_be_held }),
        ...job.pays_again.map((twin) => <span class="act">{paysAgain(twin)}</span>),
        matched > 0 && <span class="act">{t("file_matched_rows", { count: matched })}</span>,
        t("file_seal", { code: `${job.digest.slice(0, 4)} ${job.digest.slice(4, 8)}` }),
      ].filter(Boolean)}
      act={async () => {
        try {
          await post(`${path}/${job.id}/approve`, {
            digest: job.digest,
            ...(due ? { allow_repeat: true, repeat_of: seen } : {}),
            ...(allowed ? { allow_matches_up_to: allowed } : {}),
          });
        } catch (error) {
          const refusal = error as Refusal;
          if (refusal.code !== "obligation_exists") throw error;
          if (!refusal.pointer.endsWith("allow_matches_up_to")) setRefused(true);
          refusal.message = refusal.message.replace(/^\w+\s?: /, ""); // a box stands for that field
          throw refusal;
        } finally {
          again();
        }
      }}
    >
      {matched > 0 && (
        <label class="check">
          <input
            type="checkbox"
            checked={allowed === job.last_matching_payment}
            onChange={(event) => setAllowed(event.currentTarget.checked ? job.last_matching_payment : null)}
          />
          {t("file_matched_due", { count: matched })}
        </label>
      )}
      {repeats && (
        <label class="check">
          <input
            type="checkbox"
            checked={due}
            onChange={(event) => setSeen(event.currentTarget.checked ? job.pays_again.map((twin) => twin.job) : null)}
          />
          {t("file_due_again")}
        </label>
      )}
    </Dialog>
  );
}

function Remarks({ title, all }: { title: string; all: { message: string }[] }) {
  return all.length ? (
    <Section title={title}>
      <ul class="lines">
        {all.map(({ message }) => (
          <li key={message}>{message}</li>
        ))}
      </ul>
    </Section>
  ) : null;
}
