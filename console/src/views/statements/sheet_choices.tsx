// The answers to what a sheet leaves open, by their names in the API.
import { useState } from "preact/hooks";
import { call, formOf, type Refusal, type StatementFile } from "../../api";
import { go, to } from "../../route";
import { known, t } from "../../text";

export const path = "/api/v1/bank-statements";
export type Said = Record<string, string>;

const fields = ["date", "amount", "debit", "credit", "direction", "status", "balance", "fee", "bank_reference", "counterparty", "text"];
const lists = ["sheet", "statuses", "directions", "rows"];
/** What each choice can be. In a list, what a word or a row can mean. */
const answers: Record<string, string[]> = {
  debits: ["negative", "positive"],
  all_rows: ["in", "out"],
  fees: ["inside", "beside"],
  date_cells: ["right", "swapped"],
  dates: ["day_first", "month_first"],
  decimal: ["point", "comma"],
  statuses: ["booked", "pending", "failed"],
  directions: ["debit", "credit"],
  rows: ["line", "balance", "total"],
};
/** The direction of one row is asked for as "sides", and answered among the rows. */
const questions: Record<string, string[]> = { ...answers, sides: ["credit", "debit"] };

interface Refused {
  file: File;
  words: string;
  /** The choice that would help, and the word or the row that it is about. */
  asks: string;
  about: string;
}

export function useImport() {
  const [busy, setBusy] = useState(false);
  const [refused, setRefused] = useState<Refused | null>(null);
  const send = async (file: File | undefined, said: Said) => {
    if (!file || busy) return;
    setBusy(true);
    setRefused(null);
    try {
      const { id, duplicate } = await call<StatementFile>("POST", path, formOf(file, said));
      go(to("statements", id, { known: duplicate ? "yes" : "" }));
    } catch (error) {
      const { message, pointer = "", allowed } = error as Refusal;
      const [name = "", about = ""] = pointer.split("/");
      const asks = name in questions || name === "sheet" || name.endsWith("_column") ? name : "";
      const remedy = !asks && allowed && !message.includes(allowed) ? t("file_needed", { allowed }) : "";
      setRefused({ file, words: `${message || t("statement_no_answer")} ${remedy}`, asks, about });
    }
    setBusy(false);
  };
  return { busy, refused, send };
}

interface Props {
  said: Said;
  change: (said: Said) => void;
  refused: Refused | null;
  send: (file: File, said: Said) => Promise<void>;
}

/** The refusal, with a button for each answer to it. */
export function Question({ said, change, refused, send }: Props) {
  const answer = ({ file, asks, about }: Refused, meaning: string) => {
    const name = asks === "sides" ? "rows" : asks;
    const value = about ? [said[name], `${about}=${meaning}`].filter(Boolean).join(",") : meaning;
    change({ ...said, [name]: value });
    void send(file, { ...said, [name]: value });
  };
  return (
    <>
      <p class="trouble" role="alert">
        {refused?.words}
      </p>
      {refused?.asks && (
        <div class="actions">
          {questions[refused.asks]?.map((meaning) => (
            <button key={meaning} type="button" onClick={() => answer(refused, meaning)}>
              {known(`sheet_means_${meaning}`, meaning)}
            </button>
          )) ?? (
            <button type="button" onClick={() => void send(refused.file, said)}>
              {t("file_check_again", { name: refused.file.name })}
            </button>
          )}
        </div>
      )}
    </>
  );
}

export function SheetChoices({ said, change, refused, titles = [] }: Omit<Props, "send"> & { titles?: string[] }) {
  const field = (name: string) => ({
    value: said[name] ?? "",
    "aria-invalid": refused?.asks === name,
    onInput: ({ currentTarget: { value } }: { currentTarget: HTMLInputElement | HTMLSelectElement }) => change({ ...said, [name]: value }),
  });
  const others = [...Object.keys(said), refused?.asks ?? ""].filter((name) => name.endsWith("_column"));
  const columns = new Set([...fields, ...others.map((name) => name.replace(/_column$/, ""))]);
  return (
    <div class="side-by-side">
      {[...columns].map((name) => (
        <label class="field" key={name}>
          <span>{known(`sheet_field_${name}`, name)}</span>
          <input list="sheet-titles" {...field(`${name}_column`)} />
        </label>
      ))}
      <datalist id="sheet-titles">
        {[...new Set([...titles, "none"])].map((title) => (
          <option key={title} value={title} />
        ))}
      </datalist>
      {Object.entries(answers)
        .filter(([name]) => !lists.includes(name))
        .map(([name, meanings]) => (
          <label class="field" key={name}>
            <span>{known(`sheet_choice_${name}`, name)}</span>
            <select {...field(name)}>
              <option value="">{t("file_decimal_unknown")}</option>
              {meanings.map((meaning) => (
                <option key={meaning} value={meaning}>
                  {known(`sheet_means_${meaning}`, meaning)}
                </option>
              ))}
            </select>
          </label>
        ))}
      {lists.map((name) => (
        <label class="field" key={name}>
          <span>{known(`sheet_choice_${name}`, name)}</span>
          <input {...field(name)} />
        </label>
      ))}
    </div>
  );
}
