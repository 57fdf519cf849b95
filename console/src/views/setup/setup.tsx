// The set-up checklist. The server decides the state of each step, and what can be done about it.
import { Check } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { call, type Refusal, type Shown, session } from "../../api";
import { Icon, PageHead, StateLabel } from "../../kit/page";
import { type Tone, Trouble } from "../../kit/parts";
import { go, Link, place, to } from "../../route";
import { may, ofTheHouse, useAsked } from "../../store";
import { t } from "../../text";
import { recordPath } from "../proposal";
import { type Step, StepButton } from "./buttons";

const path = "/api/v1/setup";
const tones: Record<Step["state"], Tone> = { open: "held", waiting: "wait", done: "good", skipped: "quiet" };
const isLeft = ({ state }: Step) => state === "open" || state === "waiting";

/** Leads an admin from the console's bare address to the checklist, until that is done. Returns true while it finds out. */
export function useLeadToSetup(): boolean {
  const asks = place.value.view === "today" && /^\/console\/?$/.test(location.pathname) && ofTheHouse() && may("clients:write");
  const { data, refusal } = useAsked<Shown<"Setup">>(asks && session.value?.production ? path : null, 0);
  const [isDone, setDone] = useState(false);
  useEffect(() => {
    if (data?.done) setDone(true);
    else if (data) go(to("setup"), true);
  }, [data]);
  return asks && !!session.value?.production && !isDone && !refusal;
}

export function Setup() {
  const { data, refusal } = useAsked<Shown<"Setup">>(path, 5, ["record.", "account."]);
  const [notSaved, setNotSaved] = useState<Refusal>();
  const steps = data?.steps ?? [];
  const left = steps.filter(isLeft);
  const next = left.find(({ state, action }) => state === "open" && action && action !== "read_manual");
  const skip = (some: Step[], skipped: boolean) =>
    Promise.all(some.map(({ name }) => call("PUT", recordPath("setup_step", name), { value: { skipped } }))).then(
      () => setNotSaved(undefined),
      setNotSaved,
    );
  return (
    <div class="setup">
      <PageHead title={t("view_setup")} note={data && (data.done ? t("setup_done") : t("setup_left", { count: left.length }))}>
        {data?.done ? (
          <Link class="button" href={to("today")}>
            {t("setup_to_today")}
          </Link>
        ) : (
          data && (
            <button type="button" class="link" onClick={() => void skip(left, true)}>
              {t("setup_skip_all")}
            </button>
          )
        )}
      </PageHead>
      <Trouble refusal={refusal ?? notSaved} />
      {data && (
        <>
          <progress max={steps.length} value={steps.length - left.length} aria-label={t("setup_progress")} />
          <ol class="card">
            {steps.map((step, index) => (
              <li key={step.name} class={`is-${step.state}`} aria-current={step === next ? "step" : undefined}>
                <span class="step-number" aria-hidden="true">
                  {step.state === "done" ? <Icon of={Check} /> : index + 1}
                </span>
                <div>
                  <h2>{step.title}</h2>
                  {step.state !== "open" && <StateLabel tone={tones[step.state]}>{t(`setup_${step.state}_step`)}</StateLabel>}
                  <p class="step-text">{step.text}</p>
                </div>
                <div class="step-buttons">
                  {step.state !== "skipped" && <StepButton step={step} isNext={step === next} />}
                  {step.state !== "done" && (
                    <button
                      type="button"
                      class="link"
                      aria-label={t("labelled", { label: t(isLeft(step) ? "setup_skip" : "setup_resume"), value: step.title })}
                      onClick={() => void skip([step], isLeft(step))}
                    >
                      {t(isLeft(step) ? "setup_skip" : "setup_resume")}
                    </button>
                  )}
                </div>
              </li>
            ))}
          </ol>
        </>
      )}
    </div>
  );
}
