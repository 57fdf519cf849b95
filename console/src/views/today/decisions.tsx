// One decision about many items of the work queue, and one signature for many requests.
import { useEffect, useState } from "preact/hooks";
import { post, type Refusal, session, type Shown, tryOut } from "../../api";
import { listed } from "../../format";
import { reasonField, type Spec } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Dialog, Field, Trouble } from "../../kit/parts";
import { known, t } from "../../text";
import { HitsOf } from "../compliance/hits";
import { codeOf, InWords, SignedText } from "../signing";
import { type Task, titleOf } from "./tasks";

export type Results = Shown<"ItemResults">;
interface Props {
  items: Task[];
  done: (results: Results) => void;
  close: () => void;
}

/** Items with the same title and reason share one line. */
function Skipped({ results }: Pick<Results, "results">) {
  const counts = new Map<string, number>();
  for (const { id, title, detail } of results.filter(({ outcome }) => outcome === "skipped")) {
    const line = t("tasks_skipped", { title: title ?? id, why: detail ?? "" });
    counts.set(line, (counts.get(line) ?? 0) + 1);
  }
  return [...counts].map(([line, count]) => (
    <p key={line} class="trouble">
      {count > 1 ? `${count} × ${line}` : line}
    </p>
  ));
}

export const ResultsOfItems = ({ of }: { of?: Results }) => (
  <div role="status">
    {of && of.done > 0 && <p>{t("tasks_done", { count: of.done })}</p>}
    {of && of.requested > 0 && <p>{t("tasks_requested", { count: of.requested })}</p>}
    {of && <Skipped results={of.results} />}
  </div>
);

export function DecideItems({ items, done, close }: Props) {
  const first = items[0]!;
  const possible = first.actions.filter((action) => items.every(({ actions }) => actions.includes(action)));
  const options = possible.map((one): [string, string] => [one, known(`decision_${one}`, one)]);
  const specs: Spec[] = [{ name: "decision", label: "tasks_decision", needed: true, options }, reasonField];
  if (first.kind === "break") specs.push({ name: "to_suspense", label: "tasks_to_suspense", kind: "flag" });
  return (
    <FormPanel
      title={items.length === 1 ? titleOf(first) : `${t(`task_${first.kind}`)} × ${items.length}`}
      verb={t("ask_second_person")}
      specs={specs}
      start={possible.length === 1 ? { decision: possible[0] } : {}}
      close={close}
      act={async ({ decision, reason, to_suspense }) => {
        const ids = items.map(({ id }) => id);
        done(await post<Results>("/api/v1/work/decide", { decision, ids, reason, book_to: to_suspense ? "suspense" : undefined }));
        return "stay";
      }}
    >
      <InWords words={items.map((item) => [titleOf(item), item.detail].filter(Boolean).join(" · "))} />
      {items.length === 1 && first.kind === "review" && <HitsOf subject={{ settlement: first.id }} />}
    </FormPanel>
  );
}

export function ApproveItems({ items, done, close }: Props) {
  const [{ batch, refusal }, setPreview] = useState<{ batch?: Shown<"BatchPreview">; refusal?: Refusal }>({});
  const [typed, setTyped] = useState("");
  useEffect(() => {
    tryOut<Shown<"BatchPreview">>("/api/v1/approval-requests/preview", { ids: items.map(({ id }) => id) }).then(
      (batch) => setPreview({ batch }),
      (refusal: Refusal) => setPreview({ refusal }),
    );
  }, []);
  const code = batch ? codeOf(batch.digest) : "";
  const approve = async () => {
    const { sums, digest } = batch!;
    done(
      await post<Results>("/api/v1/approval-requests/approve", {
        items: batch!.items.map(({ id, digest }) => ({ id, digest })),
        sums,
        digest,
      }),
    );
    return "stay";
  };
  const touches = !!session.value?.passkey;
  const isTyped = touches || typed.toLowerCase().replace(/\s/g, "") === code.replace(" ", "");
  return (
    <Dialog
      panel
      title={[t("tasks_requests", { count: batch?.count ?? items.length }), listed(batch?.sums ?? [])].filter(Boolean).join(" · ")}
      verb={t(touches ? "passkey_approve" : "approve_verb")}
      missing={!batch?.count ? t("todo_none") : isTyped ? undefined : t("amount_differs", { amount: code })}
      act={approve}
      close={close}
    >
      <Trouble refusal={refusal} />
      {batch && (
        <>
          <Skipped results={batch.skipped} />
          {batch.items.map((item) => (
            <section key={item.id}>
              <h3>{titleOf(item)}</h3>
              <InWords words={[`${item.requested_by}: ${item.reason}`, ...item.words]} />
            </section>
          ))}
          <SignedText {...batch} folded />
          {!touches && <Field label={t("type_code", { code })} value={typed} change={setTyped} />}
        </>
      )}
    </Dialog>
  );
}
