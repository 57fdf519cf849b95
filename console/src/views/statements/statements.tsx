// Do the banks say what our books say?
import { useState } from "preact/hooks";
import { type Account, type Comparison, post, type Shown, type StatementFile } from "../../api";
import { count, isZero, listed } from "../../format";
import { accountName } from "../../kit/fields";
import { Named } from "../../kit/page";
import { Answer, Mark, Money, Section, type Tone, Trouble, When } from "../../kit/parts";
import { Link, place, to } from "../../route";
import { may, useAsked, useList } from "../../store";
import { Table } from "../../kit/table";
import { t } from "../../text";
import { useOwnAccounts } from "../house/own_accounts";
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

function NeverCompared({ accounts }: { accounts: Account[] }) {
  return (
    <Section title={t("never_compared")}>
      <p class="hint">{t("never_compared_note")}</p>
      <ul class="lines">
        {accounts.map((one) => (
          <li key={one.id}>
            <div>
              <Mark tone="wait" /> <Link href={to("accounts", one.id)}>{accountName(one)}</Link>
            </div>
            <Money amount={one.balance} currency={one.currency} />
          </li>
        ))}
      </ul>
    </Section>
  );
}

function Overview() {
  const accounts = useList<Comparison>("/api/v1/reconciliations", 15, changes);
  const files = useList<StatementFile>("/api/v1/bank-statements", 60, changes);
  const own = useOwnAccounts();
  const never = accounts.loaded && !accounts.more ? own.open.filter(({ id }) => !accounts.rows.some(({ account }) => account === id)) : [];
  const troubled = accounts.rows.filter((row) => toneOfAccount(row) !== "good").length;
  const concerns = useAsked<Shown<"Concerns">>(may("operations:read") ? "/api/v1/concerns" : null, 15, changes).data?.data;
  const isNew = (account: string | null) => never.some(({ id }) => id === account);
  const open = concerns?.filter(({ kind, subject }) => (kind === "no_statement" && !isNew(subject)) || kind === "suspense") ?? [];
  const missing = open.filter(({ kind }) => kind === "no_statement").length;
  const toneOfRow = (row: Comparison) =>
    toneOfAccount(row) === "good" && open.some(({ subject }) => subject === row.account) ? "wait" : toneOfAccount(row);
  const headline = () => {
    if (accounts.loaded && !accounts.rows.length) return t("statements_none");
    const findings = [
      troubled ? t("statements_differ", { count: troubled }) : missing && t("statements_missing", { count: missing }),
      never.length && t("statements_never", { count: never.length }),
    ].filter(Boolean);
    if (findings.length) return findings.join(". ");
    return accounts.loaded && concerns ? (open[0]?.title ?? t("statements_agree")) : t("view_statements");
  };
  const sum = (amount: string | null, { currency }: Comparison) => (amount === null ? "–" : <Money amount={amount} currency={currency} />);
  return (
    <>
      <Answer tone={troubled ? "act" : open.length || never.length ? "wait" : undefined}>{headline()}</Answer>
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
                    <Mark tone={toneOfRow(row)} />{" "}
                    <Named name={own.find(row.account) ? own.nameOf(row.account) : row.bank} code={row.external_id} />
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
        </>
      )}
      {never.length > 0 && <NeverCompared accounts={never} />}
      {accounts.rows.length > 0 && <BreaksByAge />}
      <Section title={t("statement_files")}>
        {may("reconciliation:write") && <StatementDrop accounts={own.options} />}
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
