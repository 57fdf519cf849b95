// One file to or from a bank: its bytes, the bank's answers, and its payments.
import { type BankFile, query, type Slice } from "../../api";
import { Answer, Copied, Facts, Section, Trouble, When } from "../../kit/parts";
import { Link, to } from "../../route";
import { useAsked, useList } from "../../store";
import { t } from "../../text";
import { FileTable, SliceTable, State } from "./lists";

export function OneBankFile({ id }: { id: string }) {
  const own = `/api/v1/bank-files/${encodeURIComponent(id)}`;
  const { data: file, refusal } = useAsked<BankFile>(own, 5);
  const related = useList<BankFile>(`/api/v1/bank-files${query({ related_to: id })}`);
  const payments = useList<Slice>(file?.payments ? `${own}/payments` : null, 15, ["bank_file."]);
  if (!file)
    return (
      <>
        <Answer>{t("bank_file")}</Answer>
        <Trouble refusal={refusal} />
      </>
    );
  return (
    <>
      <Answer tone={file.state === "quarantined" ? "act" : undefined} note={file.problem}>
        {t(`bank_file_${file.direction}`, { connector: file.connector })}: {file.format ?? file.name}
      </Answer>
      <div class="actions">
        <State of={`bank_file_${file.state}`} />
        {file.statement ? (
          <Link class="button" href={to("statements", file.statement)}>
            {t("view_statements")}
          </Link>
        ) : (
          <a class="button" download href={`${own}/content`}>
            {t("bank_file_download", { size: file.size })}
          </a>
        )}
      </div>
      <Facts
        rows={[
          [t("bank_file"), <Copied text={file.name} />],
          [t("payout_created"), <When when={file.created_at} seconds />],
          file.delivered_at && [t("bank_file_delivered"), <When when={file.delivered_at} seconds />],
          ["SHA-256", <code>{file.sha256}</code>],
        ]}
      />
      <Section title={t("bank_file_related")}>
        <FileTable label={t("bank_file_related")} list={related} />
      </Section>
      {file.payments > 0 && (
        <Section title={t("group_payments")}>
          <SliceTable label={t("group_payments")} list={payments} />
        </Section>
      )}
    </>
  );
}
