// Which payments has a rule or the blocked list stopped, why, and how long do we have to decide?
import type { Held } from "../api";
import { countdown } from "../format";
import { Answer, Money, Parties, Trouble, WhyItWaits } from "../kit/parts";
import { Link, to } from "../route";
import { now, useList } from "../store";
import { Table } from "../kit/table";
import { t } from "../text";

export function Review() {
  const list = useList<Held>("/api/v1/held", 10, ["action."]);
  const number = list.rows.length;
  return (
    <>
      <Answer tone={number ? "wait" : undefined} note={number ? t("review_note") : undefined}>
        {!list.loaded ? t("view_review") : t(number ? "review_answer" : "review_none", { count: number })}
      </Answer>
      <Trouble refusal={list.refusal} />
      <Table
        label={t("view_review")}
        list={list}
        id={(row) => row.settlement}
        href={(row) => to("payments", row.settlement)}
        empty={t("review_empty")}
        columns={[
          {
            head: t("fails_in"),
            width: "6.5rem",
            right: true,
            phone: "b",
            cell: (row) => (row.expires_at ? <span class="clock">{countdown(Date.parse(row.expires_at) - now.value)}</span> : "–"),
          },
          { head: t("amount"), width: "minmax(8rem, 10rem)", right: true, phone: "a", cell: (row) => <Money {...row} /> },
          {
            head: t("payer_payee"),
            width: "minmax(19rem, 1fr)",
            phone: "c",
            cell: (row) => (
              <Parties from={row.payer_msisdn || row.from_bank || ""} to={row.beneficiary || row.payee_msisdn || row.to_bank || ""} />
            ),
          },
          {
            head: t("why"),
            width: "minmax(10rem, 2fr)",
            phone: "e",
            cell: (row) => (
              <small class="why">
                <WhyItWaits {...row} />
              </small>
            ),
          },
          {
            head: t("view_signatures"),
            width: "8rem",
            cell: (row) => row.action && <Link href={to("signatures", row.action)}>{t("review_one_of_two")}</Link>,
          },
        ]}
      />
    </>
  );
}
