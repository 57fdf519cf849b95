// A netting in steps: what holds it up, what two people can decide, and what its settlement bank has said.
import { useState } from "preact/hooks";
import { post, type Shown, tryOut } from "../../api";
import { at, grouped, isZero, money } from "../../format";
import { amountField, bodyOf, optionsOf, reasonField, type Spec, type Values } from "../../kit/fields";
import { FormPanel, Lines } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Downloads, FigureCard, More, Opens, PageHead, StateLabel } from "../../kit/page";
import { Dialog, Since, type Tone, Trouble, When } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useAsked, useList } from "../../store";
import { lang, t } from "../../text";
import { followProposal } from "../settings/record_form";
import { BeforeAndAfter, LeftOver, type NettingOption, Options, Positions, titleOf } from "./options";

type Run = Shown<"NettingRun">;
const path = "/api/v1/netting-runs";
const tones: Record<Run["state"], Tone> = { open: "act", waiting: "wait", at_bank: "held", in_doubt: "doubt", ended: "good" };
const decide = (run: Run, choice: Values) => post(`${path}/${run.id}/decide`, choice).then(followProposal);

function Choice({ run, chosen, funds, close }: { run: Run; chosen: NettingOption; funds: unknown; close: () => void }) {
  const [seen] = useState(chosen); // the server refuses it if it has changed since
  const { option, basis, without } = seen;
  const specs: Spec[] = [
    { name: "until", label: "run_until", kind: "datetime-local", needed: true, when: () => option === "wait" },
    { name: "bank_reference", label: "bank_reference", when: () => option === "release" && !!run.settlement_bank },
    reasonField,
  ];
  const act = (values: Values) =>
    decide(run, { ...bodyOf(specs, values), option, basis, funds, without: without.length ? without : undefined });
  return (
    <FormPanel title={titleOf(seen)} verb={t("run_propose")} specs={specs} act={act} close={close}>
      <BeforeAndAfter of={seen} currency={run.currency} />
    </FormPanel>
  );
}

function Decision({ run }: { run: Run }) {
  const [tried, setTried] = useState<{ asked: Values; run: Run }>();
  const shown = tried?.run ?? run;
  const banks = optionsOf(
    "bic",
    run.positions.map(({ bank }) => bank),
  );
  const specs: Spec[] = [
    { name: "without", label: "run_without", kind: "many", options: banks },
    {
      name: "funds",
      label: "run_funds",
      kind: "rows",
      of: [{ name: "bank", label: "bank", options: banks }, amountField],
      when: () => !!run.settlement_bank,
    },
  ];
  const whatIf = async (asked: Values) => setTried({ asked, run: await tryOut<Run>(`${path}/${run.id}/options`, asked) });
  const verb = (one: NettingOption, label = t("run_propose")) =>
    may("operations:write") &&
    (one.feasible || one.option === "wait") && (
      <Opens key={one.option} label={label} of={one.option === "release" ? undefined : titleOf(one)}>
        {(close) => <Choice run={run} chosen={one} funds={tried?.asked.funds} close={close} />}
      </Opens>
    );
  return (
    <>
      <Options of={shown} verb={verb} />
      <div class="actions">
        <Opens label={t("run_what_if")}>
          {(close) => (
            <FormPanel
              title={t("run_what_if")}
              verb={t("run_what_if")}
              specs={specs}
              start={tried?.asked}
              act={(values) => whatIf(bodyOf(specs, values))}
              close={close}
            />
          )}
        </Opens>
        {!run.settlement_bank && may("operations:write") && (
          <Opens label={t("run_retry")}>
            {(close) => (
              <Dialog
                title={t("run_retry")}
                verb={t("book_netting")}
                effects={[t("run_retry_effect")]}
                act={() => post(`${path}/${run.id}/retry`)}
                close={close}
              />
            )}
          </Opens>
        )}
        {shown.options.map((one) => one.option === "release" && verb(one, titleOf(one)))}
      </div>
    </>
  );
}

function Instructions({ run }: { run: Run }) {
  const specs: Spec[] = [
    { name: "option", label: "run_banks_word", needed: true, options: optionsOf("run_option", ["executed", "not_executed"]) },
    { name: "bank_reference", label: "bank_reference", needed: true },
    reasonField,
  ];
  return (
    <Card title={`${t("run_instructions")} · ${run.settlement_bank?.bank} · ${run.settlement_bank?.message}`}>
      <Grid
        label={t("run_instructions")}
        heads={[t("f_reference"), t("state"), t("net_position"), t("note"), ""]}
        rows={run.instructions.map(({ id, state, legs, note }) => [
          id,
          <span class="id">{id}</span>,
          t(`instruction_${state}`),
          <Lines lines={legs.map(({ bank, net }) => `${bank} ${grouped(net)}`)} />,
          note,
          may("operations:write") && state !== "waiting" && (
            <Opens label={t("run_banks_word")} of={id} look="link">
              {(close) => (
                <FormPanel
                  title={id}
                  verb={t("run_propose")}
                  specs={specs}
                  act={(values) => decide(run, { ...bodyOf(specs, values), instruction: id })}
                  close={close}
                />
              )}
            </Opens>
          ),
        ])}
      />
    </Card>
  );
}

export function OneRun({ id }: { id: string }) {
  const { data: run, refusal } = useAsked<Run>(`${path}/${encodeURIComponent(id)}`, 10, ["netting.", "record."]);
  if (!run) return <PageHead title={t("view_netting")} note={<Trouble refusal={refusal} />} />;
  return (
    <>
      <PageHead
        title={`${t("view_netting")} · ${at(run.at)}`}
        note={
          <>
            <StateLabel tone={tones[run.state]}>{t(`run_${run.state}`)}</StateLabel>
            {run.waits_until && ` · ${t("run_until")} ${at(run.waits_until)}`}
          </>
        }
      >
        {run.has_proposal && <Link href={to("signatures", `netting_decision:${id}`)}>{t("change_waits_here")}</Link>}
        {run.settlement_bank?.message === "sheet" && run.state === "at_bank" && (
          <Downloads path={`${path}/${id}/sheet?lang=${lang.value}`}>{t("run_sheet")}</Downloads>
        )}
      </PageHead>
      <Trouble refusal={refusal} />
      <div class="figures">
        {(["settled", "at_bank", "owed", "released"] as const)
          .filter((sum) => sum === "settled" || !isZero(run[sum]))
          .map((sum) => (
            <FigureCard key={sum} label={t(`run_${sum}`)}>
              {money(run[sum], run.currency)}
            </FigureCard>
          ))}
      </div>
      <Positions of={run} />
      {run.options.length > 0 && <Decision key={run.options.map(({ basis }) => basis).join()} run={run} />}
      {run.instructions.length > 0 && <Instructions run={run} />}
      <LeftOver of={run} />
    </>
  );
}

/** The open ones come first, however old they are. */
export function Runs() {
  const open = useList<Shown<"NettingRunSummary">>(`${path}?open=true`, 30, ["netting."]);
  const all = useList<Shown<"NettingRunSummary">>(path, 30, ["netting."]);
  const rows = [...open.rows, ...all.rows.filter(({ id }) => !open.rows.some((one) => one.id === id))];
  if (!rows.length) return <Trouble refusal={open.refusal} />;
  return (
    <Card title={t("runs")}>
      <Grid
        label={t("runs")}
        heads={[t("f_date"), t("state"), t("run_age"), t("run_owed")]}
        numbersFrom={3}
        rows={rows.map((one) => [
          one.id,
          <Link href={to("netting", one.id)}>
            <When when={one.at} />
          </Link>,
          <StateLabel tone={tones[one.state]}>{t(`run_${one.state}`)}</StateLabel>,
          one.state !== "ended" && <Since when={one.at} />,
          money(one.unsettled, one.currency),
        ])}
      />
      <More of={all} />
    </Card>
  );
}

export function HubOptions({ id, currency }: { id: number; currency: string }) {
  const address = (part: string) => `/api/v1/hub-settlements/${id}/${part}?currency=${currency}&lang=${lang.value}`;
  const { data, refusal } = useAsked<Shown<"NettingOptions">>(address("options"), 30, ["hub."]);
  if (!data || refusal) return null;
  return (
    <>
      <Positions of={data} />
      <p class="hint">{t("run_hub_note")}</p>
      <Options of={data} />
      <Downloads path={address("sheet")}>{t("run_sheet")}</Downloads>
    </>
  );
}
