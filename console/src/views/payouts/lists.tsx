// The tables of slices and of the files of banks.
import type { BankFile, Slice } from "../../api";
import { count } from "../../format";
import { Mark, Money, StageWord, type Tone, When } from "../../kit/parts";
import { to } from "../../route";
import type { Listed } from "../../store";
import { Table } from "../../kit/table";
import { t, type TextId } from "../../text";

const tones: Partial<Record<TextId, Tone>> = {
  bank_file_delivered: "good",
  bank_file_read: "good",
  bank_file_written: "wait",
  bank_file_in_doubt: "doubt",
  filed_doubted: "doubt",
  filed_disputed: "doubt",
  filed_lost: "doubt",
  filed_paid: "good",
  bank_file_quarantined: "act",
};

export function State({ of }: { of: TextId }) {
  return (
    <span class="state">
      <Mark tone={tones[of] ?? "quiet"} />
      {t(of)}
    </span>
  );
}

/** An order between banks has no status, only what the bank of its file has said. */
const SliceState = ({ status, stage, at_bank }: Slice) =>
  status ? <StageWord stage={stage} /> : at_bank && <State of={`filed_${at_bank}`} />;

export function SliceTable({ label, list }: { label: string; list: Listed<Slice> }) {
  return (
    <Table
      label={label}
      list={list}
      id={(row) => row.id}
      href={(row) => to("activity", row.payout ?? row.id)}
      empty={t("payouts_empty")}
      columns={[
        {
          head: t("beneficiary_name"),
          width: "minmax(9rem, 1fr)",
          phone: "a",
          cell: ({ beneficiary }) => beneficiary.name || beneficiary.bank,
        },
        { head: t("amount"), width: "9rem", right: true, phone: "b", cell: (row) => <Money {...row} /> },
        { head: t("state"), width: "9rem", phone: "d", cell: (row) => <SliceState {...row} /> },
        { head: t("detail"), width: "minmax(12rem, 2fr)", phone: "c", cell: (row) => row.detail ?? row.bank_reference },
      ]}
    />
  );
}

export function FileTable({ label, list }: { label: string; list: Listed<BankFile> }) {
  return (
    <Table
      label={label}
      list={list}
      id={(row) => row.id}
      href={(row) => to("payouts", row.id)}
      empty={t("payouts_empty")}
      columns={[
        {
          head: t("bank_file"),
          width: "minmax(9rem, 1fr)",
          phone: "a",
          cell: ({ direction, connector }) => t(`bank_file_${direction}`, { connector }),
        },
        { head: t("what_it_is"), width: "minmax(9rem, 1fr)", phone: "c", cell: (row) => row.format ?? row.name },
        { head: t("group_payments"), width: "6rem", right: true, cell: (row) => row.payments > 0 && count(row.payments) },
        { head: t("state"), width: "10rem", phone: "b", cell: (row) => <State of={`bank_file_${row.state}`} /> },
        { head: t("payout_created"), width: "7rem", right: true, phone: "d", cell: (row) => <When when={row.created_at} /> },
      ]}
    />
  );
}
