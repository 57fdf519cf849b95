// A payment that a restore had lost has come again. What of it have people booked by hand?
import { call, type Settlement } from "../api";
import { money } from "../format";
import { optionsOf, reasonField } from "../kit/fields";
import { FormPanel } from "../kit/form";
import { go, to } from "../route";
import { t } from "../text";
import { recordPath } from "./proposal";

export function SayBooked({ payment, close }: { payment: Settlement; close: () => void }) {
  const options = optionsOf("lost_part", ["booked", "not_booked"]);
  return (
    <FormPanel
      title={t("say_booked")}
      verb={t("ask_second_person")}
      close={close}
      specs={[
        { name: "amount", label: "lost_amount", options, needed: true },
        { name: "fee", label: "lost_fee", options, needed: true },
        reasonField,
      ]}
      act={async ({ amount, fee, reason }) => {
        const value = { amount_booked: amount === "booked", fee_booked: fee === "booked" };
        await call("PUT", recordPath("lost_payment", payment.id), { value, reason: String(reason).trim() });
        go(to("signatures", `lost_payment:${payment.id}`));
      }}
    >
      <p>
        {t("say_booked_how", { sum: money(payment.amount, payment.currency) })} {t("second_person")}
      </p>
    </FormPanel>
  );
}
