// All that waits for a person. The menu asks for it; Today and the inbox show it, too.
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { type Action, type Break, type Held, type Page, type Refusal, type Shown, type Slice, session, type Unknown } from "../../api";
import { isZero, money } from "../../format";
import { to } from "../../route";
import { inTeam, may, ofTheHouse, useAsked } from "../../store";
import { known, lang, t } from "../../text";
import { recordPath, recordTitle } from "../proposal";
import { titleWithSum } from "../signatures";

export interface Task {
  kind: "concern" | "notice" | "signatures" | "files" | "review" | "doubt" | "breaks" | "dead" | "returned" | "partly_returned";
  title: string;
  note?: string | null;
  at: string | null;
  href: string;
  /** The section of the runbook that says what to do. */
  runbook?: string;
  /** The scope of those who can do it, if that is not the usual one. */
  needs?: string;
  /** Of a request for a signature. */
  request?: { path: string; by: string };
}
export const tasks = signal<{ all: Task[]; more: boolean; loaded: boolean; refusal?: Refusal }>({ all: [], more: false, loaded: false });

export function isForMe({ kind, request, needs }: Task): boolean {
  if (needs) return may(needs);
  if (kind === "signatures") return may("approve") && request?.by !== session.value?.client;
  return may("operations:write");
}

const withSum = (words: string, { amount, currency }: { amount?: string | null; currency?: string | null }): string =>
  amount && currency ? `${words} · ${money(amount, currency)}` : words;

function useSource<T>(wanted: boolean, path: string, on: string[], task: (item: T) => Task | false) {
  const asked = useAsked<Page<T>>(wanted ? `/api/v1/${path}` : null, 30, on);
  return { ...asked, loaded: !wanted || !!asked.data, tasks: () => asked.data?.data.flatMap((item) => task(item) || []) ?? [] };
}

/** Their items are tasks of their own. */
const listedOneByOne = ["signatures", "in_doubt", "stuck_money", "grave_break", "open_break", "dead_letters"];
const viewOfConcern: Record<string, string> = {
  no_statement: "statements",
  suspense: "entries",
  shortfall: "cover",
  no_cover: "cover",
  screening: "screening",
  no_list: "screening",
  funded_by_hand: "cover",
  connector: "banks",
  renewal: "connectors",
  netting: "netting",
};

function taskOfConcern({ kind, severity, title, cause, sums, remedy, runbook, since }: Shown<"Concern">): Task | false {
  return (
    !listedOneByOne.includes(kind) && {
      kind: severity === "notice" ? "notice" : "concern",
      title: sums.reduce(withSum, title),
      note: [cause, remedy].filter(Boolean).join(" · "),
      runbook,
      at: since,
      href: to(viewOfConcern[kind] ?? "books"),
    }
  );
}

function taskOfHeld(one: Held): Task {
  const shared = { note: lang.value === "en" ? one.why : one.obligation_id, at: one.created_at };
  if (one.kind === "own_transfer")
    return { ...shared, kind: "signatures", needs: "operations:write", title: withSum(t("own_type_transfer"), one), href: to("treasury") };
  const payee = one.beneficiary || one.payee_msisdn || one.to_bank || t("payment");
  return { ...shared, kind: "review", needs: "compliance:write", title: withSum(payee, one), href: to("payments", one.settlement) };
}

const rankOf = ({ kind }: Task): number => Number(kind === "notice") - Number(kind === "concern");

export function useTasks(): void {
  const operates = may("operations:read");
  const sources = [
    useSource<Shown<"Concern">>(operates && ofTheHouse(), "concerns", ["incident.", "break.", "statement."], taskOfConcern),
    useSource<Action>(operates, "actions?limit=200", ["action."], (one) => ({
      kind: "signatures",
      title: titleWithSum(one),
      note: one.reason,
      at: one.requested_at,
      href: to("signatures", one.id),
      request: { path: `/api/v1/actions/${one.id}`, by: one.requested_by },
    })),
    useSource<Shown<"Record">>(
      may("settings:read") || inTeam(),
      "proposals",
      ["record.", "rules."],
      ({ kind, name, reason, at, changed_by }) => ({
        kind: "signatures",
        title: recordTitle(`${kind}:${name}`),
        note: reason,
        at,
        href: to("signatures", `${kind}:${name}`),
        request: { path: recordPath(kind, name), by: changed_by },
      }),
    ),
    useSource<Shown<"OwnApproval">>(inTeam(), "approvals", ["settlement.", "action."], (one) => ({
      kind: "signatures",
      title: withSum(t("payment"), one),
      at: one.requested_at,
      href: to("team"),
      needs: "approve",
    })),
    useSource<Shown<"BulkSummary">>(
      ofTheHouse() && may("transfers:read"),
      "bulk?outcome=pending&limit=200",
      ["bulk."],
      (one) =>
        (one.state === "CHECKED" || one.state === "PAUSED") && {
          kind: "files",
          needs: one.state === "PAUSED" ? "payroll:write" : "approve",
          title: withSum(one.file_name, { ...one, amount: one.needed }),
          note: t(`file_${one.state}`),
          at: one.uploaded_at,
          href: to("files", one.id),
        },
    ),
    useSource<Held>(operates, "held?limit=200", ["action."], (one) => !one.action && taskOfHeld(one)),
    useSource<Unknown>(
      operates,
      "unknowns?limit=200",
      ["action.", "incident."],
      (one) =>
        one.kind === "doubt" &&
        !one.action && {
          kind: "doubt",
          title: withSum(one.owner, one),
          note: one.obligation_id,
          at: one.since,
          href: to("payments", one.settlement),
        },
    ),
    useSource<Break>(operates, "breaks?limit=200", ["break."], (one) => ({
      kind: "breaks",
      needs: "reconciliation:write",
      title: withSum(known(`break_${one.kind}`, one.detail), one),
      note: one.note,
      at: one.opened_at,
      href: to("breaks", one.id),
    })),
    useSource<Slice>(may("transfers:read"), "dead-letters?limit=200", [], (one) => ({
      kind: one.status === "returned" || one.status === "partly_returned" ? one.status : "dead",
      needs: "transfers:write",
      title: withSum(one.beneficiary.name, isZero(one.returned) ? one : { ...one, amount: one.returned }),
      note: one.detail,
      at: one.finalized_at,
      href: to("activity", one.payout ?? one.id),
    })),
  ];
  useEffect(() => {
    tasks.value = {
      all: sources.flatMap((one) => one.tasks()).sort((a, b) => rankOf(a) - rankOf(b)),
      more: sources.some((one) => one.data?.next_cursor),
      loaded: sources.every((one) => one.loaded),
      refusal: sources.find((one) => one.refusal)?.refusal,
    };
  }, [...sources.flatMap((one) => [one.data, one.refusal]), lang.value]);
}
