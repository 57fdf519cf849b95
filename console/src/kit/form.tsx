// A form in a side panel, and a change as before and after.
import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { Refusal } from "../api";
import { Dialog, intoView } from "./parts";
import { t } from "../text";
import { applying, Control, linesOf, type Spec, type Values } from "./fields";
import { Grid } from "./grid";

interface FieldsProps {
  specs: Spec[];
  values: Values;
  change: (values: Values) => void;
  problemAt: (pointer: string) => string | undefined;
}

function Fields({ specs, values, change, problemAt }: FieldsProps) {
  return (
    <>
      {applying(specs, values).map((spec) => {
        if (spec.control) return <spec.control key={spec.name} values={values} change={change} />;
        const set = (value: unknown) => change({ ...values, [spec.name]: value });
        const problem = problemAt(spec.name);
        if (spec.kind !== "rows") return <Control key={spec.name} spec={spec} value={values[spec.name]} change={set} problem={problem} />;
        const rows = (values[spec.name] ?? []) as Values[];
        return (
          <fieldset key={spec.name}>
            <legend>{t(spec.label)}</legend>
            {rows.map((row, index) => (
              <div key={index} class="form-row">
                <Fields
                  specs={spec.of!}
                  values={row}
                  change={(changed) => set(rows.with(index, changed))}
                  problemAt={(name) => problemAt(`${spec.name}/${index}/${name}`)}
                />
                <button type="button" class="link" onClick={() => set(rows.toSpliced(index, 1))}>
                  {t("remove")}
                </button>
              </div>
            ))}
            {problem && <small class="trouble">{problem}</small>}
            <button type="button" onClick={() => set([...rows, {}])}>
              {t("add_row")}
            </button>
          </fieldset>
        );
      })}
    </>
  );
}

/** The server begins each line of a refusal with the name of its field. A person knows the field by its label. */
const withLabels = (message: string, specs: Spec[]): string =>
  message.replace(/^\/?([\w/]+)(?=\s?:)/gm, (whole, name: string) => {
    const spec = specs.find((one) => one.name === name);
    return spec ? t(spec.label) : whole;
  });

const newKey = (): string => `console-${crypto.getRandomValues(new Uint32Array(4)).join("-")}`;

/** Forms whose request may have been carried out. Opened again, they have the same values and the same key. */
const inDoubt = new Map<string, { key: string; values: Values }>();

interface FormProps {
  /** Names a form whose request is carried out once for each key. */
  keyed?: string;
  /** A second request would make a second secret, so there is none after a lost answer. */
  single?: boolean;
  title: string;
  verb: string;
  specs: Spec[];
  start?: Values;
  /** A first step. What it returns is shown, until a field changes. Only then does the button act. */
  review?: (values: Values) => Promise<ComponentChildren>;
  reviewVerb?: string;
  /** `once` has an Idempotency-Key, which stays the same until the server has clearly refused. */
  act: (values: Values, once: Record<string, string>) => Promise<unknown>;
  close: () => void;
  children?: ComponentChildren;
}

export function FormPanel({ title, verb, specs, start = {}, keyed = "", single, review, reviewVerb, act, close, children }: FormProps) {
  const [unanswered] = useState(inDoubt.get(keyed));
  const [values, setValues] = useState(unanswered?.values ?? start);
  const [reviewed, setReviewed] = useState<{ values: Values; shown: ComponentChildren; at: number }>();
  const [problems, setProblems] = useState<Refusal["fields"]>([]);
  const attempt = useRef({ key: unanswered?.key ?? newKey(), inDoubt: !!unanswered }).current;
  const shown = reviewed?.values === values && reviewed.shown;
  const missing = applying(specs, values).filter((spec) => spec.needed && !String(values[spec.name] ?? "").trim());
  const send = async () => {
    if (single && attempt.inDoubt) throw new Error(t("no_answer_to_change"));
    try {
      const outcome = await act(values, { "Idempotency-Key": attempt.key });
      inDoubt.delete(keyed);
      return outcome;
    } catch (error) {
      const { status, code } = error as Refusal;
      const lost = status === 0 || status >= 500;
      attempt.inDoubt ||= lost;
      if (!attempt.inDoubt) attempt.key = newKey();
      if (code === "changed_meanwhile") setReviewed(undefined);
      if (lost && keyed) {
        inDoubt.set(keyed, { key: attempt.key, values });
        throw new Error(t("send_again_safely"));
      }
      if (status === 409 || status === 422) inDoubt.delete(keyed);
      throw code === "idempotency_mismatch" ? new Error(t("first_try_arrived")) : error;
    }
  };
  const submit = async () => {
    setProblems([]);
    try {
      // A double click must not send what nobody has read.
      if (shown && Date.now() < reviewed.at + 500) return "stay";
      if (shown || !review) return await send();
      setReviewed({ values, shown: await review(values), at: Date.now() });
      return "stay";
    } catch (error) {
      if (error instanceof Refusal) {
        setProblems(error.fields);
        error.message = withLabels(error.message, specs);
      }
      throw error;
    }
  };
  return (
    <Dialog
      panel
      title={title}
      verb={shown || !review ? verb : (reviewVerb ?? t("review_first"))}
      close={close}
      act={submit}
      missing={missing.length ? t("fill_in", { fields: missing.map((spec) => t(spec.label)).join(", ") }) : undefined}
    >
      {unanswered && <p class="trouble">{t("send_again_safely")}</p>}
      {children}
      <Fields
        specs={specs}
        values={values}
        change={setValues}
        problemAt={(name) => problems.find(({ pointer }) => pointer.replace(/^\/(value\/|beneficiary\/)?/, "") === name)?.words}
      />
      <div role="status">
        {shown && (
          <div class="reviewed" ref={intoView}>
            {shown}
          </div>
        )}
      </div>
    </Dialog>
  );
}

export const Lines = ({ lines }: { lines: string[] }) => <>{lines.length ? lines.map((line) => <p key={line}>{line}</p>) : "–"}</>;

/** Only what differs. A field without a description stands under its own name, so that nothing is hidden. */
export function Change({ specs, before, after }: { specs: Spec[]; before: Values | null; after: Values | null }) {
  const lines = (name: string, values: Values | null): string[] => {
    const spec = values && applying(specs, values).find((one) => one.name === name);
    const value = values?.[name];
    return spec ? linesOf(spec, value) : value === undefined ? [] : [typeof value === "string" ? value : JSON.stringify(value)];
  };
  const rows = Object.keys({ ...before, ...after }).flatMap((name): [string, ...ComponentChildren[]][] => {
    const [was, is] = [lines(name, before), lines(name, after)];
    const label = applying(specs, after ?? before ?? {})
      .concat(specs)
      .find((spec) => spec.name === name)?.label;
    const without = (some: string[], same: string[]) => <Lines lines={some.filter((line) => was.length < 6 || !same.includes(line))} />;
    return was.join() === is.join()
      ? []
      : [[name, label ? t(label) : name, <span class="was">{without(was, is)}</span>, <strong>{without(is, was)}</strong>]];
  });
  if (!rows.length) return <p class="hint">{t("nothing_changes")}</p>;
  return <Grid label={t("before_and_after")} heads={[t("setting_head"), t("setting_before"), t("setting_after")]} rows={rows} />;
}
