// One inbox: signatures, payrolls, reviews, doubts, breaks, dead letters and payouts that came back.
import { CircleCheck } from "lucide";
import { addressOfSection } from "../../frame/manual";
import { Card, Empty, PageHead, StateLabel } from "../../kit/page";
import { Since, type Tone, Trouble } from "../../kit/parts";
import { Link } from "../../route";
import { t } from "../../text";
import { Reject } from "../signing";
import { isForMe, type Task, tasks } from "./tasks";

const tones: Record<Task["kind"], Tone> = {
  concern: "act",
  notice: "wait",
  signatures: "held",
  files: "held",
  review: "wait",
  doubt: "doubt",
  breaks: "act",
  dead: "act",
  returned: "act",
  partly_returned: "act",
};

export function TaskList({ some, brief }: { some: Task[]; brief?: boolean }) {
  if (!some.length) return tasks.value.loaded ? <Empty icon={CircleCheck}>{t("todo_none")}</Empty> : null;
  return (
    <ul class="lines">
      {some.map(({ kind, title, note, at, href, runbook, request }) => (
        <li key={`${href} ${title} ${note}`}>
          <div>
            <Link href={href}>{title}</Link>
            <small>
              <Since when={at} />
              {[request?.by, !brief && note].map((part) => part && ` · ${part}`)}
            </small>
          </div>
          {!brief && runbook && (
            <a href={addressOfSection(runbook)} target="_blank" rel="noopener">
              {t("what_to_do")}
            </a>
          )}
          {!brief && request && <Reject title={title} path={request.path} requester={request.by} />}
          <StateLabel tone={tones[kind]}>{t(`task_${kind}`)}</StateLabel>
        </li>
      ))}
    </ul>
  );
}

export function ToDo() {
  const { all, more, refusal } = tasks.value;
  const others = all.filter((task) => !isForMe(task));
  return (
    <>
      <PageHead title={t("group_todo")} note={more && t("todo_more")} />
      <Trouble refusal={refusal} />
      <Card title={t("todo_mine")}>
        <TaskList some={all.filter(isForMe)} />
      </Card>
      {others.length > 0 && (
        <Card title={t("todo_others")}>
          <TaskList some={others} />
        </Card>
      )}
    </>
  );
}
