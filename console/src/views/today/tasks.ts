// The first page of the work queue. The menu asks for it, and other pages show parts of it.
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Refusal, Shown } from "../../api";
import { listed } from "../../format";
import { inTeam, useAsked } from "../../store";

export type Task = Shown<"WorkItem">;
type Queue = Shown<"WorkQueue">;

export const tasks = signal<{ all: Task[]; counts: Queue["counts"]; loaded: boolean; refusal?: Refusal }>({
  all: [],
  counts: [],
  loaded: false,
});

export const titleOf = ({ title, sums }: Pick<Task, "title" | "sums">): string => [title, listed(sums)].filter(Boolean).join(" · ");

const eventsOfWork = ["action.", "break.", "bulk.", "incident.", "record.", "rules.", "screening.", "statement."];

export const useQueue = (query: Record<string, string>) =>
  useAsked<Queue>(`/api/v1/work?${new URLSearchParams(query)}`, 30, inTeam() ? [...eventsOfWork, "settlement."] : eventsOfWork);

export function useTasks(): void {
  const { data, refusal } = useQueue({ limit: "200" });
  useEffect(() => {
    tasks.value = { all: data?.data ?? [], counts: data?.counts ?? [], loaded: !!data, refusal };
  }, [data, refusal]);
}
