// Nets what waits for a window: the positions first, and then the booking.
import { Scale } from "lucide";
import { useRef } from "preact/hooks";
import { post, Refusal, type Shown, tryOut } from "../../api";
import { count, money } from "../../format";
import { bodyOf, currencyField, optionsOf, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Empty, Named, Opens, PageHead } from "../../kit/page";
import { Trouble, usePayerNames, When } from "../../kit/parts";
import { may, useList } from "../../store";
import { Table } from "../../kit/table";
import { t } from "../../text";
import { go, place, to } from "../../route";
import { methodField } from "../settings/kinds";
import { OneRun, Runs } from "./run";

const path = "/api/v1/nettings";

function NewNetting({ close }: { close: () => void }) {
  const bankName = usePayerNames();
  const specs: Spec[] = [
    currencyField,
    { name: "value_date", label: "value_date", kind: "date" },
    methodField(),
    { name: "banks", label: "f_only_banks", kind: "list", hint: "f_list_hint" },
  ];
  const ifShort: Spec = { name: "if_short", label: "run_if_short", options: optionsOf("run_if_short", ["", "decide", "partial"]) };
  const reviewed = useRef("");
  const trial = (values: Values) =>
    tryOut<Shown<"NettingDryRun">>(path, { window: bodyOf(specs, values), dry_run: true }, { "Idempotency-Key": `trial-${Date.now()}` });
  const book = async (values: Values, once: Record<string, string>) => {
    if (JSON.stringify((await trial(values)).positions) !== reviewed.current)
      throw new Refusal(409, "changed_meanwhile", t("netting_changed"));
    const steps = values.if_short === "partial" ? { partial: true } : values.if_short ? { on_default: "decide" } : undefined;
    const { id } = await post<{ id: string }>(path, { window: bodyOf(specs, values), ...steps }, once);
    if (steps) go(to("netting", id));
  };
  const review = async (values: Values) => {
    const { totals, positions, feasible } = await trial(values);
    reviewed.current = JSON.stringify(positions);
    return (
      <>
        {totals.map((one) => (
          <p key={one.currency}>
            {t("netting_saves", {
              count: one.obligations,
              gross: money(one.gross, one.currency),
              net: money(one.multilateral, one.currency),
            })}
          </p>
        ))}
        <Grid
          label={t("net_position")}
          heads={[t("bank"), t("net_position")]}
          rows={positions.map((one) => [one.bank, <Named name={bankName(one.bank)} code={one.bank} />, money(one.net, one.currency)])}
        />
        {!feasible && !values.if_short && <p class="trouble">{t("netting_infeasible")}</p>}
      </>
    );
  };
  return <FormPanel title={t("net_now")} verb={t("book_netting")} specs={[...specs, ifShort]} review={review} close={close} act={book} />;
}

function AllNettings() {
  const list = useList<Shown<"BookedNetting">>(path, 60);
  return (
    <>
      <PageHead title={t("view_netting")} note={t("about_netting")}>
        {may("operations:write") && (
          <Opens label={t("net_now")} look="primary">
            {(close) => <NewNetting close={close} />}
          </Opens>
        )}
      </PageHead>
      <Trouble refusal={list.refusal} />
      <Runs />
      <Table
        label={t("view_netting")}
        list={list}
        id={(one) => one.id}
        empty={<Empty icon={Scale}>{t("netting_empty")}</Empty>}
        columns={[
          { head: t("f_date"), width: "9rem", phone: "a", cell: (one) => <When when={one.at} /> },
          { head: t("group_payments"), width: "10rem", phone: "b", cell: (one) => t("payments", { count: one.obligations.length }) },
          { head: t("banks"), width: "6rem", cell: (one) => count(one.positions.length) },
          { head: t("f_who"), width: "1fr", phone: "c", cell: (one) => one.caller },
          { head: t("f_reference"), width: "17rem", cell: (one) => <span class="id">{one.id}</span> },
        ]}
      />
    </>
  );
}

export const Netting = () => (place.value.id ? <OneRun id={place.value.id} /> : <AllNettings />);
