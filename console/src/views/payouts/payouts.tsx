// Has each payout reached its bank account? Which ones must somebody correct?
import type { BankFile, Payout, Slice } from "../../api";
import { isZero } from "../../format";
import { Answer, Money, StageWord, Trouble, When } from "../../kit/parts";
import { filter, place, to } from "../../route";
import { useList } from "../../store";
import { Table } from "../../kit/table";
import { t } from "../../text";
import { OneBankFile } from "./bank_file";
import { FileTable, SliceTable } from "./lists";
import { OnePayout } from "./payout";

const lists = ["all", "dead", "files"] as const;

function Overview() {
  const shown = lists.find((name) => name === place.value.filters.get("show")) ?? "all";
  const dead = useList<Slice>("/api/v1/dead-letters", 15);
  const payouts = useList<Payout>(shown === "all" ? "/api/v1/payouts" : null);
  const files = useList<BankFile>(shown === "files" ? "/api/v1/bank-files" : null);
  const label = t(`payouts_list_${shown}`);
  const back = dead.rows.filter((row) => !isZero(row.returned)).length;
  const counted = (id: "payouts_dead" | "payouts_back", count: number) => count && t(id, { count: dead.more ? `${count}+` : count });
  const waiting = [counted("payouts_dead", dead.rows.length - back), counted("payouts_back", back)].filter(Boolean).join(", ");
  return (
    <>
      <Answer tone={waiting ? "act" : undefined}>{waiting || t(dead.loaded && !dead.refusal ? "payouts_fine" : "view_payouts")}</Answer>
      <Trouble refusal={{ all: payouts, dead, files }[shown].refusal} />
      <div class="actions">
        <label class="field short">
          <span>{t("payouts_show")}</span>
          <select value={shown} onChange={(event) => filter("show", event.currentTarget.value)}>
            {lists.map((name) => (
              <option key={name} value={name}>
                {t(`payouts_list_${name}`)}
              </option>
            ))}
          </select>
        </label>
      </div>
      {shown === "dead" && <SliceTable label={label} list={dead} />}
      {shown === "files" && <FileTable label={label} list={files} />}
      {shown === "all" && (
        <Table
          label={label}
          list={payouts}
          id={(row) => row.id}
          href={(row) => to("payouts", row.id)}
          empty={t("payouts_empty")}
          columns={[
            { head: t("beneficiary_name"), width: "minmax(9rem, 1fr)", phone: "a", cell: (row) => row.beneficiary.name },
            { head: t("beneficiary_bank"), width: "7rem", cell: (row) => row.beneficiary.bank },
            { head: t("amount"), width: "9rem", right: true, phone: "b", cell: (row) => <Money {...row} /> },
            { head: t("state"), width: "9rem", phone: "c", cell: (row) => <StageWord stage={row.stage} /> },
            { head: t("payout_purpose"), width: "minmax(8rem, 1fr)", cell: (row) => row.purpose },
            { head: t("payout_created"), width: "7rem", right: true, phone: "d", cell: (row) => <When when={row.created_at} /> },
          ]}
        />
      )}
    </>
  );
}

export function Payouts() {
  const { id } = place.value;
  if (!id) return <Overview />;
  return id.startsWith("fil_") ? <OneBankFile key={id} id={id} /> : <OnePayout key={id} id={id} />;
}
