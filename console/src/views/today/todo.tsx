// The inbox: the work queue, with filters and a selection.
import { type Signal, useSignal } from "@preact/signals";
import { CircleCheck } from "lucide";
import { useState } from "preact/hooks";
import { count } from "../../format";
import { addressOfSection } from "../../frame/manual";
import { Card, Empty, Filters, filtersHere, PageHead, StateLabel } from "../../kit/page";
import { Since, type Tone, Trouble, When } from "../../kit/parts";
import { Link } from "../../route";
import { known, t } from "../../text";
import { Reject } from "../signing";
import { ApproveItems, DecideItems, type Results, ResultsOfItems } from "./decisions";
import { type Task, tasks, titleOf, useQueue } from "./tasks";

const tones: Partial<Record<Task["kind"], Tone>> = { notice: "wait", review: "wait", approval: "held", payroll: "held", doubt: "doubt" };

/** Items with the same value can be decided together. An item without one is dealt with on its own page. */
const groupOf = ({ kind, batch, mine, actions }: Task): string =>
  !mine ? "" : kind === "approval" ? (batch ? `approval ${batch}` : "") : actions.length ? kind : "";

interface ListProps {
  some: Task[];
  brief?: boolean;
  selected?: Signal<Task[]>;
  decide?: (items: Task[]) => void;
}

function Line({ task, brief, selected, decide }: Omit<ListProps, "some"> & { task: Task }) {
  const { id, kind, topic, detail, since, deadline, owner, mine, actions, requested_by, page, runbook } = task;
  const title = titleOf(task);
  const others = selected?.value.filter((one) => one.id !== id && groupOf(one) === groupOf(task)) ?? [];
  const isSelected = selected?.value.some((one) => one.id === id);
  return (
    <li>
      {selected && groupOf(task) && (
        <input
          type="checkbox"
          aria-label={title}
          checked={isSelected}
          onChange={() => (selected.value = isSelected ? others : [...others, task])}
        />
      )}
      <div>
        <Link href={page}>{title}</Link>
        <small>
          {since && <Since when={since} />}
          {[requested_by, !mine && known(`role_${owner}`, owner), !brief && detail].map((part) => part && ` · ${part}`)}
          {deadline && [` · ${t("task_deadline")} `, <When when={deadline} />]}
        </small>
      </div>
      {!brief && runbook && (
        <a href={addressOfSection(runbook)} target="_blank" rel="noopener">
          {t("what_to_do")}
        </a>
      )}
      {decide && groupOf(task) && (
        <button type="button" aria-haspopup="dialog" onClick={() => decide([task])}>
          {t(kind === "approval" ? "tasks_approve" : "tasks_decide")}…
        </button>
      )}
      {decide && !groupOf(task) && actions.includes("approve") && (
        <Link class="button" href={page}>
          {t("tasks_approve")}…
        </Link>
      )}
      {!brief && requested_by && actions.some((one) => one !== "approve") && (
        <Reject title={title} path={`/api/v1/approval-requests/${encodeURIComponent(id)}`} requester={requested_by} />
      )}
      <StateLabel tone={tones[kind] ?? "act"}>{known(`task_${kind}_${topic}`, t(`task_${kind}`))}</StateLabel>
    </li>
  );
}

export function TaskList({ some, ...rest }: ListProps) {
  if (!some.length) return tasks.value.loaded ? <Empty icon={CircleCheck}>{t("todo_none")}</Empty> : null;
  return (
    <ul class="lines">
      {some.map((task) => (
        <Line key={task.id} task={task} {...rest} />
      ))}
    </ul>
  );
}

function QueueFilters({ kind }: { kind?: string }) {
  const { counts } = tasks.value;
  const topics = counts.filter((one) => one.kind === kind && one.topic);
  const nameOf = (topic: string) => known(`${kind === "break" ? "break" : "record"}_${topic}`, topic);
  return (
    <Filters
      specs={[
        { name: "kind", label: "task_kind", options: [...new Set(counts.map((one) => one.kind))].map((one) => [one, t(`task_${one}`)]) },
        { name: "topic", label: "task_topic", options: topics.map((one) => [one.topic!, `${nameOf(one.topic!)} (${count(one.count)})`]) },
      ]}
    />
  );
}

export function ToDo() {
  const { kind = "", topic = "" } = filtersHere();
  const fits = tasks.value.counts.some((one) => one.kind === kind && one.topic === topic);
  const { data, refusal } = useQueue({ limit: "1000", ...(kind && { kind }), ...(fits && { topic }) });
  const all = data?.data ?? [];
  const mine = all.filter((task) => task.mine);
  const selected = useSignal<Task[]>([]);
  const chosen = mine.filter(({ id }) => selected.value.some((one) => one.id === id));
  const [open, setOpen] = useState<Task[]>([]);
  const [results, setResults] = useState<Results>();
  const groups = [...new Set(mine.map(groupOf))].filter(Boolean).map((group) => mine.filter((task) => groupOf(task) === group));
  const first = open[0];
  const done = (answer: Results) => {
    setResults(answer);
    const wasAlone = !chosen.length && !answer.skipped;
    selected.value = [];
    const later = mine.slice(mine.findIndex(({ id }) => id === first?.id) + 1);
    const next = later.find((task) => first && task.id !== first.id && groupOf(task) === groupOf(first));
    setOpen(wasAlone && next ? [next] : []);
  };
  const Decision = first?.kind === "approval" ? ApproveItems : DecideItems;
  return (
    <>
      <PageHead title={t("group_todo")} note={data && (data.next_cursor || !data.complete) && t("todo_more")} />
      <Trouble refusal={refusal} />
      <QueueFilters kind={kind} />
      <ResultsOfItems of={results} />
      <Card title={t("todo_mine")}>
        <div class="actions">
          {groups.map(
            ([one, ...rest]) =>
              rest.length > 0 && (
                <button type="button" key={groupOf(one!)} onClick={() => (selected.value = [one!, ...rest])}>
                  {t(one!.batch ? "tasks_select_requests" : "tasks_select", {
                    count: rest.length + 1,
                    kind: known(`task_${one!.batch ?? one!.kind}`, ""),
                  })}
                </button>
              ),
          )}
          {chosen.length > 0 && (
            <button type="button" class="primary" aria-haspopup="dialog" onClick={() => setOpen(chosen)}>
              {t(chosen[0]?.kind === "approval" ? "tasks_approve" : "tasks_decide")} {count(chosen.length)}…
            </button>
          )}
        </div>
        {data && <TaskList some={mine} selected={selected} decide={setOpen} />}
      </Card>
      {all.length > mine.length && (
        <Card title={t("todo_others")}>
          <TaskList some={all.filter((task) => !task.mine)} />
        </Card>
      )}
      {first && <Decision key={first.id} items={open} done={done} close={() => setOpen([])} />}
    </>
  );
}
