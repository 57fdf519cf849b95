// The list of a recovery from a restore, with its decisions and its sign-off.
import { useState } from "preact/hooks";
import { type Account, call } from "../api";
import { count } from "../format";
import { reasonField } from "../kit/fields";
import { FormPanel } from "../kit/form";
import { Section } from "../kit/parts";
import { go, to } from "../route";
import { may, useAsked } from "../store";
import { t } from "../text";
import { recordPath } from "./proposal";

interface LostItem {
  id: string;
  kind: "control" | "record" | "line" | "transfer" | "sent" | "order" | "statement" | "warning";
  what: string;
  account: string | null;
  can_be_replayed: boolean;
  can_be_booked: boolean;
  skipped_because: string | null;
}
type Step = "decide" | "sign_off" | "book" | "waive" | "cancel";

const SHOWN_MAX = 200;
const DECIDED_TOGETHER_MAX = 10_000;
const steps: Partial<Record<LostItem["kind"], Step>> = {
  control: "waive",
  record: "waive",
  transfer: "waive",
  sent: "waive",
  line: "book",
  order: "cancel",
};

export function Recovery() {
  const list = useAsked<{ items: LostItem[]; hold: string | null; next_step: string | null }>("/api/v1/lost-payments", 30, [
    "record.",
  ]).data;
  const [open, setOpen] = useState<{ step: Step; item?: LostItem } | null>(null);
  if (!list || (!list.hold && !list.items.length)) return null;
  const ready = list.items.filter((one) => one.can_be_replayed || (one.can_be_booked && one.account)).slice(0, DECIDED_TOGETHER_MAX);
  const button = (step: Step, item?: LostItem) => (
    <button type="button" disabled={!may("operations:write")} onClick={() => setOpen({ step, item })}>
      {t(`recovery_${step}`)}…
    </button>
  );
  const ask = async ({ account, reason }: Record<string, unknown>) => {
    if (open?.step === "sign_off") {
      await call("DELETE", recordPath("merchant_hold", list.hold!));
      return go(to("signatures", `merchant_hold:${list.hold}`));
    }
    const { step, item } = open!;
    const value = !item
      ? {
          replay: ready.filter((one) => one.can_be_replayed).map((one) => one.id),
          book: Object.fromEntries(ready.filter((one) => one.can_be_booked).map((one) => [one.id, one.account])),
        }
      : { [step]: step === "book" ? { [item.id]: (account as Account).id } : [item.id] };
    const name = `decision-${Date.now()}`;
    await call("PUT", recordPath("recovery_decision", name), { value, reason: String(reason).trim() });
    go(to("signatures", `recovery_decision:${name}`));
  };
  return (
    <Section title={t("recovery")}>
      <p>{list.next_step}</p>
      <div class="actions">
        {ready.length > 0 && button("decide")}
        {list.hold && button("sign_off")}
      </div>
      <ul>
        {list.items.slice(0, SHOWN_MAX).map((item) => (
          <li key={item.id}>
            {item.what} {item.skipped_because && `(${item.skipped_because})`} {steps[item.kind] && button(steps[item.kind]!, item)}
          </li>
        ))}
      </ul>
      {list.items.length > SHOWN_MAX && <p>{t("recovery_more", { count: count(list.items.length - SHOWN_MAX) })}</p>}
      {open && (
        <FormPanel
          title={t(`recovery_${open.step}`)}
          verb={t("ask_second_person")}
          close={() => setOpen(null)}
          specs={[
            ...(open.step === "book" ? [{ name: "account", label: "account", kind: "account", needed: true } as const] : []),
            ...(open.step === "sign_off" ? [] : [reasonField]),
          ]}
          act={ask}
        >
          <p>
            {open.item?.what} {t("second_person")}
          </p>
        </FormPanel>
      )}
    </Section>
  );
}
