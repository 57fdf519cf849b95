// Do the banks say what our books say?
import { useState } from "preact/hooks";
import { type Account, type Comparison, post, type Shown, type StatementFile } from "../../api";
import { count, isZero, listed } from "../../format";
import { accountName } from "../../kit/fields";
import { Named } from "../../kit/page";
import { Answer, Mark, Money, Section, type Tone, Trouble, When } from "../../kit/parts";
import { place, to } from "../../route";
import { may, useAsked, useList } from "../../store";
import { Table } from "../../kit/table";
import { t } from "../../text";
import { BreaksByAge } from "./ages";
import { FileOfBank, StatementDrop, toneOfFile } from "./file";
import { AccountProof, changes } from "./proof";

function toneOfAccount({ unexplained, breaks, suggestions }: Comparison): Tone {
  if (breaks > 0 || !isZero(unexplained ?? "0")) return "act";
  return suggestions > 0 || unexplained === null ? "wait" : "good";
}

function CompareNow({ done }: { done: () => void }) {
  const [said, setSaid] = useState("");
  const compare = async () => {
    setSaid(t("comparing"));
    try {
      const { trouble } = await post<{ trouble: string | null }>("/api/v1/reconciliations", { fetch: true });
      setSaid(trouble ?? t("compared"));
      done();
    } catch (error) {
      setSaid((error as Error).message || t("compare_goes_on"));
    }
  };
  return (
    <div class="actions">
      <button type="button" disabled={!may("reconciliation:write")} onClick={() => void compare()}>
        {t("compare_now")}
      </button>
      <span role="status">{said}</span>
    </div>
  );
}

function NamedAccount({ account, bank, external_id }: Comparison) {
  const { data } = useAsked<Account>(may("accounts:read") ? `/api/v1/accounts/${account}` : null, 0);
  return <Named name={data ? accountName(data) : bank} code={external_id} />;
}

function Overview() {
  const accounts = useList<Comparison>("/api/v1/reconciliations", 15, changes);
  const files = useList<StatementFile>("/api/v1/bank-statements", 60, changes);
  const troubled = accounts.rows.filter((row) => toneOfAccount(row) !== "good").length;
  const concerns = useAsked<Shown<"Concerns">>(may("operations:read") ? "/api/v1/concerns" : null, 15, changes).data?.data;
  const open = concerns?.filter(({ kind }) => kind === "no_statement" || kind === "suspense") ?? [];
  const missing = open.filter(({ kind }) => kind === "no_statement").length;
  const toneOfRow = (row: Comparison) =>
    toneOfAccount(row) === "good" && open.some(({ subject }) => subject === row.account) ? "wait" : toneOfAccount(row);
  const headline = () => {
    if (accounts.loaded && !accounts.rows.length) return t("statements_none");
    if (troubled) return t("statements_differ", { count: troubled });
    if (missing) return t("statements_missing", { count: missing });
    return accounts.loaded && concerns ? (open[0]?.title ?? t("statements_agree")) : t("view_statements");
  };
  const sum = (amount: string | null, { currency }: Comparison) => (amount === null ? "–" : <Money amount={amount} currency={currency} />);
  return (
    <>
      <Answer tone={troubled ? "act" : open.length ? "wait" : undefined}>{headline()}</Answer>
      {open.map(({ kind, subject, title, cause, sums }) => (
        <p key={kind + subject}>
          <Mark tone="wait" /> {[title, cause, listed(sums)].filter(Boolean).join(" · ")}
        </p>
      ))}
      <Trouble refusal={accounts.refusal} />
      {accounts.rows.length > 0 && (
        <>
          <Table
            label={t("our_accounts")}
            list={accounts}
            id={(row) => row.account}
            href={(row) => to("statements", row.account)}
            empty=""
            columns={[
              {
                head: t("account"),
                width: "minmax(12rem, 1fr)",
                phone: "a",
                cell: (row) => (
                  <>
                    <Mark tone={toneOfRow(row)} /> <NamedAccount {...row} />
                  </>
                ),
              },
              { head: t("day"), width: "6.5rem", phone: "b", cell: (row) => row.date },
              { head: t("side_books"), width: "10rem", right: true, cell: (row) => sum(row.book_balance, row) },
              { head: t("side_bank"), width: "10rem", right: true, phone: "d", cell: (row) => sum(row.bank_balance, row) },
              { head: t("suggestions"), width: "6.5rem", right: true, cell: (row) => count(row.suggestions) },
              {
                head: t("view_breaks"),
                width: "7.5rem",
                right: true,
                phone: "c",
                cell: (row) => t("breaks_counted", { count: row.breaks }),
              },
            ]}
          />
          <CompareNow done={accounts.again} />
          <BreaksByAge />
        </>
      )}
      <Section title={t("statement_files")}>
        {may("reconciliation:write") && <StatementDrop />}
        <Table
          label={t("statement_files")}
          list={files}
          id={(row) => row.id}
          href={(row) => to("statements", row.id)}
          empty={t("statement_files_none")}
          columns={[
            { head: t("file"), width: "minmax(10rem, 1fr)", phone: "a", cell: (row) => row.file_name || row.id },
            {
              head: t("state"),
              width: "12rem",
              phone: "c",
              cell: (row) => (
                <>
                  <Mark tone={toneOfFile[row.standing]} /> {t(`standing_${row.standing}`)}
                </>
              ),
            },
            { head: t("statement_lines"), width: "6rem", right: true, phone: "d", cell: (row) => t("lines_counted", { count: row.lines }) },
            { head: t("imported"), width: "8rem", right: true, phone: "b", cell: (row) => <When when={row.imported_at} /> },
          ]}
        />
      </Section>
    </>
  );
}

export function Statements() {
  const { id } = place.value;
  if (!id) return <Overview />;
  return id.startsWith("bst_") ? <FileOfBank key={id} id={id} /> : <AccountProof key={id} account={id} />;
}
