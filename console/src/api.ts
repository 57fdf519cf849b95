// The public API as the console uses it. docs/api.md describes it.
import { signal } from "@preact/signals";
import { lang } from "./text";

export interface Sum {
  currency: string;
  amount: string;
  count: number;
}
export interface Sums {
  count: number;
  amounts: Sum[];
  /** Counting was stopped at a limit. */
  more: boolean;
}
export interface Connector {
  name: string;
  type: string;
  banks: string[];
  state: "working" | "silent" | "recovering" | "held" | "not_paying" | "locked_out";
  unpaid_banks: string[];
  since: string | null;
  text: string;
  last_answer_at: string | null;
  last_error: { at: string; text: string } | null;
  next_check_at: string | null;
  in_progress: number;
  room: number;
  answer_ms: { p50: number; p95: number } | null;
  failed_calls: number;
  in_doubt: Sums & { oldest_at: string | null };
  waiting: Sums & { first_fails_at: string | null };
  hold: { by: string; reason: string; at: string } | null;
  incident: string | null;
}
/** The last call was answered. The state of a bank on hold does not say this. */
export const answers = ({ last_answer_at, last_error }: Connector): boolean => !last_error || (last_answer_at ?? "") > last_error.at;
/** Payments do not get through, and nobody has decided so. */
export const isDown = ({ state }: Connector): boolean => state === "silent" || state === "not_paying" || state === "locked_out";
export interface Incident {
  id: string;
  connector: string;
  cause: string;
  state: "open" | "closed";
  opened_at: string;
  closed_at: string | null;
  owner: string | null;
  in_doubt: Sums;
  waiting: Sums;
  failed: Sums;
  most_in_doubt: number;
  notes: { at: string; by: string; text: string }[];
}
export type Status =
  | "PENDING"
  | "VALIDATING"
  | "FUNDS_LOCKED"
  | "EXECUTING"
  | "CONFIRMING"
  | "COMPLETED"
  | "FAILED"
  | "ROLLED_BACK";
export interface Settlement {
  id: string;
  status: Status;
  obligation_id: string;
  from_bank: string;
  to_bank: string;
  amount: string;
  currency: string;
  connector?: string;
  reference: string;
  bank_reference: string | null;
  attempts: number;
  unknown: boolean;
  failure: { code: string; detail: string } | null;
  waiting: { for: string; detail: string; release_at: string | null; until: string | null } | null;
  compensated_by: string | null;
  trace_id: string;
  metadata: Record<string, unknown>;
  created_at: string;
  sent_at: string | null;
  finalized_at: string | null;
  value_date: string | null;
}
export interface Unknown {
  settlement: string;
  kind: "doubt" | "in_process";
  obligation_id: string;
  amount: string;
  currency: string;
  from_bank: string;
  to_bank: string;
  owner: string;
  since: string;
  attempts: number;
  break: string | null;
  action: string | null;
}
export interface FundLock {
  obligation_id: string;
  connector: string;
  settlement: string;
  amount: string;
  currency: string;
  from_bank: string;
  to_bank: string;
  placed_at: string;
  expires_at: string | null;
  status: string;
  why: string;
}
export interface Action {
  id: string;
  kind: string;
  state: "pending" | "approved" | "superseded" | "rejected";
  settlement: string | null;
  settlements?: string[];
  verdict?: string;
  outcome?: string;
  reason: string;
  shown: string;
  digest: string;
  requested_by: string;
  requested_at: string;
  approved_by: string | null;
  approved_at: string | null;
  results?: Outcome[];
}
export const paymentsOf = (action: Action): string[] => action.settlements ?? (action.settlement ? [action.settlement] : []);
/** A setting with its versions, the newest first. */
export interface RecordStory {
  proposal: { shown: string; digest: string } | null;
  /** Only in the answer to the approval of a key. */
  second_half?: string;
  history: { state: "in_force" | "proposed" | "rejected"; value: Record<string, unknown> | null; changed_by: string; approved_by: string | null; reason: string | null; at: string }[];
}
/** What became of each payment of a list, right after its approval. */
export interface Outcome {
  settlement: string;
  status: Status;
  /** Why nothing was decided about it: it had changed. */
  detail: string | null;
}
export interface Held {
  settlement: string;
  amount: string;
  currency: string;
  from_bank: string | null;
  to_bank: string | null;
  payer_msisdn: string | null;
  payee_msisdn: string | null;
  why: string;
  expires_at: string | null;
  action: string | null;
}
export interface Jobs {
  jobs: { name: string; purpose: string; every_seconds: number; last_ended: string | null; last_ok: boolean | null; last_result: string | null }[];
}
export interface Break {
  id: string;
  kind: string;
  settlement: string;
  detail: string;
  amount?: string;
  currency?: string;
  reference?: string;
  /** The author of the last note. */
  owner: string | null;
  note: string | null;
  opened_at: string;
  closed_at: string | null;
  closed_by: string;
  close_reason: string;
}
/** A break of this kind says that a bank contradicts how a payment ended here. */
export const isDispute = (kind: string): boolean => kind.startsWith("late_");
export interface HubParticipant {
  name: string;
  amount: string;
  currency: string;
  pays: "out" | "in" | "nothing";
  state: "notified" | "missing" | "not_needed";
  reference: string | null;
  notified_at: string | null;
}
/** A settlement of the payment scheme's hub. */
export interface HubSettlement {
  id: number;
  /** At the hub. Null: it has not answered yet. */
  state: string | null;
  cut_off: string | null;
  rule: string;
  quorum: boolean;
  trouble: string | null;
  participants: HubParticipant[];
  open_notices: { participant: string; amount: string; currency: string; reference: string; state: string; reason: string | null }[];
  steps: { to: string; at: string; answer: string | null }[];
}
export interface Account {
  id: string;
  kind: string;
  bank: string | null;
  /** Of a wallet. */
  msisdn?: string;
  currency: string;
  name: string;
  status: string;
  balance: string;
  held: string;
  available: string;
  floor: string;
  low_threshold: string | null;
  high_threshold: string | null;
}
/** A payment from or to wallets at operators, with the settlements that it is made of. */
export interface WalletPayment {
  id: string;
  status: string;
  in_doubt: boolean;
  waiting: string | null;
  failure: { code: string; detail: string } | null;
  type: "collect" | "disburse" | "transfer" | "refund";
  refund_of?: string;
  amount: string;
  currency: string;
  payer_msisdn: string | null;
  payee_msisdn: string | null;
  payee_id?: string;
  payer_operator: string | null;
  payee_operator: string | null;
  account: string | null;
  reference: string | null;
  description: string | null;
  fee: string;
  refunded: string;
  created_at: string;
  ended_at: string | null;
  legs: Leg[];
}
export interface Leg {
  id: string;
  kind: "collection" | "payout" | "reversal" | "repayment";
  status: string;
  operator: string | null;
  connector: string | null;
  amount: string;
  currency: string;
  reference: string;
  operator_reference: string | null;
  in_doubt: boolean;
}
export const wayTerms = ["number", "success", "cost", "funds", "speed"] as const;
export type WayTerms = Record<(typeof wayTerms)[number], number>;
/** Why a payment took its way. */
export interface WayChoice {
  settlement: string;
  choice: {
    connector?: string;
    operator?: string;
    weights: WayTerms;
    ways: { connector: string; operator: string; excluded?: string; working: boolean; terms: WayTerms; score: number }[];
  };
}
export interface DailyReport {
  payments: { operator: string | null; kind: string; state: string; currency: string; count: number; amount: string }[];
  accounts: { operator: string; currency: string; came_in: string; went_out: string; closing_balance: string; agrees: boolean }[];
}
export interface TimelineEvent {
  id: string;
  subject: string;
  kind: string;
  at: string;
  payload: Record<string, unknown>;
}
export interface Session {
  client: string;
  person: boolean;
  participant: string;
  scopes: string[];
  production: boolean;
}
export interface Page<T> {
  data: T[];
  next_cursor: string | null;
}

export class Refusal extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    message: string,
    readonly pointer = "",
    readonly allowed = "",
  ) {
    super(message);
  }
  /** The server has no such route: it is older than this page, or has not got that part. */
  get notOffered(): boolean {
    return this.status === 405 || (this.status === 404 && /^(path:\/|method:)/.test(this.pointer));
  }
}

export const session = signal<Session | null>(null);
/** Nobody is signed in here, and somebody must be. */
export const signedOut = signal(false);
/** In development this signs in, too. */
export async function whoAmI(): Promise<void> {
  try {
    session.value = await call<Session>("GET", "/api/v1/session");
    signedOut.value = false;
  } catch (error) {
    if (error instanceof Refusal && error.status === 401) signedOut.value = true;
  }
}

export async function call<T>(method: string, path: string, body?: unknown, headers: Record<string, string> = {}): Promise<T> {
  let answer: Response;
  // A form has a file. The browser writes its type, and it may be large.
  const form = body instanceof FormData;
  try {
    answer = await fetch(path, {
      method,
      headers: {
        "Accept-Language": lang.value,
        ...(body === undefined || form ? {} : { "Content-Type": "application/json" }),
        ...headers,
      },
      body: body === undefined ? undefined : form ? body : JSON.stringify(body),
      signal: AbortSignal.timeout(form ? 180_000 : 15_000),
    });
  } catch {
    throw new Refusal(0, "no_answer", "");
  }
  if (answer.ok) return (answer.status === 204 ? undefined : await answer.json()) as T;
  const problem = (await answer.json().catch(() => ({}))) as {
    code?: string;
    detail?: string;
    errors?: { pointer: string; reason: string; allowed?: string }[];
  };
  if (answer.status === 401 && path !== "/api/v1/session") void whoAmI();
  const errors = problem.errors ?? [];
  const words = errors.length > 1 ? errors.map((error) => `${error.pointer}: ${error.reason}`).join("\n") : problem.detail;
  throw new Refusal(answer.status, problem.code ?? "", words ?? answer.statusText, errors[0]?.pointer, errors[0]?.allowed);
}

export const get = <T>(path: string): Promise<T> => call<T>("GET", path);
export const post = <T>(path: string, body: unknown = {}, headers?: Record<string, string>): Promise<T> =>
  call<T>("POST", path, body, headers);

export function query(values: Record<string, string | number | boolean | null | undefined>): string {
  const set = Object.entries(values).filter(([, value]) => value !== "" && value !== null && value !== undefined);
  return set.length ? "?" + new URLSearchParams(set.map(([name, value]) => [name, String(value)])).toString() : "";
}
