// Which payouts must somebody correct, and which files have gone to the banks and come from them?
import type { BankFile, Slice } from "../../api";
import { isZero } from "../../format";
import { Answer, Section, Trouble } from "../../kit/parts";
import { place } from "../../route";
import { useList } from "../../store";
import { t } from "../../text";
import { OneBankFile } from "./bank_file";
import { FileTable, SliceTable } from "./lists";

function Overview() {
  const dead = useList<Slice>("/api/v1/dead-letters", 15);
  const files = useList<BankFile>("/api/v1/bank-files");
  const back = dead.rows.filter((row) => !isZero(row.returned)).length;
  const counted = (id: "payouts_dead" | "payouts_back", count: number) => count && t(id, { count: dead.more ? `${count}+` : count });
  const waiting = [counted("payouts_dead", dead.rows.length - back), counted("payouts_back", back)].filter(Boolean).join(", ");
  return (
    <>
      <Answer tone={waiting ? "act" : undefined}>{waiting || t(dead.loaded && !dead.refusal ? "payouts_fine" : "view_payouts")}</Answer>
      <Trouble refusal={dead.refusal ?? files.refusal} />
      {waiting && <SliceTable label={t("payouts_list_dead")} list={dead} />}
      <Section title={t("payouts_list_files")}>
        <FileTable label={t("payouts_list_files")} list={files} />
      </Section>
    </>
  );
}

export function Payouts() {
  const { id } = place.value;
  return id ? <OneBankFile key={id} id={id} /> : <Overview />;
}
