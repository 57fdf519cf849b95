// The public API as the console uses it. docs/reference/api.md describes it.
import { signal } from "@preact/signals";
// `./dev lint` makes this file of /openapi.json. The build needs no types.
import type { components } from "./openapi";
import { signWithPasskey } from "./passkey";
import { lang } from "./text";

type Schemas = components["schemas"];
/** Times that a thing has from its beginning. The schema of a time allows null. */
type Always = "at" | "created_at" | "opened_at" | "requested_at" | "uploaded_at";
type Whole<T> = T extends (infer Item)[]
  ? Whole<Item>[]
  : T extends object
    ? { [Member in keyof T]-?: Member extends Always ? NonNullable<T[Member]> : Whole<T[Member]> }
    : T;
/** An answer of the API. It has each member of its schema, if only as null, except those that are named as `Absent`. */
export type Shown<Name extends keyof Schemas, Absent extends keyof Schemas[Name] = never> = [Absent] extends [never]
  ? Whole<Schemas[Name]>
  : Whole<Omit<Schemas[Name], Absent>> & Pick<Schemas[Name], Absent>;

export type Sum = Sums["amounts"][number];
export type Sums = Shown<"Sums">;
export type Connector = Shown<"Connector">;
/** The last call was answered. The state of a bank on hold does not say this. */
export const answers = ({ last_answer_at, last_error }: Connector): boolean => !last_error || (last_answer_at ?? "") > last_error.at;
/** Payments do not get through, and nobody has decided so. */
export const isDown = ({ state }: Connector): boolean => state === "silent" || state === "not_paying" || state === "locked_out";
export type Incident = Shown<"Incident">;
export type Status = Shown<"Status">;
export type Settlement = Shown<"Settlement", "payout" | "returned" | "return_reason">;
export type Unknown = Shown<"Unknown">;
export type FundLock = Shown<"FundLock">;
export type Action = Shown<"Action", "settlements" | "results">;
export const paymentsOf = (action: Action): string[] => action.settlements ?? (action.settlement ? [action.settlement] : []);
/** A setting with its versions, the newest first. */
export type RecordStory = Shown<"RecordStory", "second_half">;
/** What became of each payment of a list, right after its approval. */
export type Outcome = Shown<"Action">["results"][number];
export type Held = Shown<"HeldOrder">;
export type Jobs = Shown<"Jobs">;
export type Break = Shown<"Break", "amount" | "currency" | "reference">;
/** A break of this kind says that a bank contradicts how a payment ended here. */
export const isDispute = (kind: string): boolean => kind.startsWith("late_");
export type HubParticipant = HubSettlement["participants"][number];
/** A settlement of the payment scheme's hub. */
export type HubSettlement = Shown<"HubSettlement">;
/** The account of the outside world has no floor, and so no available money. */
export type Account = Shown<"Account", "msisdn">;
/** A payment from or to wallets at operators, with the settlements that it is made of. */
export type WalletPayment = Shown<"Payment", "refund_of" | "payee_id">;
export type Leg = Shown<"PaymentLeg">;
export const wayTerms = ["number", "success", "cost", "funds", "speed"] as const;
export type WayTerms = Shown<"WayTerms">;
/** Why a payment took its way. */
export type WayChoice = Shown<"Routing">["data"][number];
export type DailyReport = Shown<"DailyReport">;
export type StatementFile = Shown<"StatementFile", "duplicate" | "reports" | "replaces">;
export type BankLine = Schemas["BankLine"];
/** The state of an account of ours after its last comparison with the bank's statements. */
export type Comparison = Shown<"ReconciliationReport">;
export type Proof = Shown<"Proof">;
export type Payout = Shown<"Payout">;
export type Slice = Shown<"Slice">;
export type BankFile = Shown<"BankFile">;
export type Match = Shown<"Match">;
export type ComparedItem = Shown<"ComparedItem">;
export type TimelineEvent = Shown<"Event">;
export type Exchange = Shown<"Exchange">;
export type Timeline = Page<TimelineEvent> & { exchanges?: Exchange[] };
export type ConnectorSetting = Shown<"ConnectorSetting">;
export type Certification = Schemas["Certification"];
export type Session = Shown<"SignedIn">;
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
    readonly fields: { pointer: string; words: string }[] = [],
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
/** Another person must not find the pages and forms of the one before. */
export function signedIn(now: Session): void {
  const before = session.value;
  if (before && before.client !== now.client) {
    location.reload();
    return;
  }
  session.value = now;
  signedOut.value = false;
}
/** In development this signs in, too. */
export async function whoAmI(): Promise<void> {
  try {
    signedIn(await call<Session>("GET", "/api/v1/session"));
  } catch (error) {
    if (error instanceof Refusal && error.status === 401) signedOut.value = true;
    else if (!session.value) setTimeout(whoAmI, 2_000);
  }
}

async function request(method: string, path: string, body?: unknown, headers: Record<string, string> = {}): Promise<Response> {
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
      signal: AbortSignal.timeout(
        form || /\/(certification|correct|work\/decide|approval-requests\/\w+)$|[?&]format=/.test(path) ? 180_000 : 25_000,
      ),
    });
  } catch {
    throw new Refusal(0, "no_answer", "");
  }
  if (answer.ok) return answer;
  const problem = (await answer.json().catch(() => ({}))) as {
    code?: string;
    detail?: string;
    errors?: { pointer: string; reason: string; allowed?: string }[];
  };
  if (answer.status === 401 && path !== "/api/v1/session") void whoAmI();
  const errors = problem.errors ?? [];
  const words = errors.length > 1 ? errors.map((error) => `${error.pointer}: ${error.reason}`).join("\n") : problem.detail;
  const fields = errors.map(({ pointer, reason, allowed }) => ({ pointer, words: allowed ? `${reason} → ${allowed}` : reason }));
  throw new Refusal(answer.status, problem.code ?? "", words ?? answer.statusText, errors[0]?.pointer, errors[0]?.allowed, fields);
}

const cutOff = (): never => {
  throw new Refusal(0, "no_answer", "");
};
/** Counts what this tab has changed. */
export const changes = signal(0);

const bodyOf = async <T>(answer: Response): Promise<T> => (answer.status === 204 ? undefined : await answer.json().catch(cutOff)) as T;

/** A person who has signed in with a passkey signs each approval with it. */
async function signatureFor(path: string, body: unknown): Promise<Record<string, string>> {
  const credential = session.value?.passkey;
  if (!credential || !path.endsWith("/approve")) return {};
  const { assertion } = await signWithPasskey((body as { digest: string }).digest, credential);
  return { "Passkey-Assertion": assertion };
}

export async function call<T>(method: string, path: string, body?: unknown, headers?: Record<string, string>): Promise<T> {
  const data = await bodyOf<T>(await request(method, path, body, { ...headers, ...(await signatureFor(path, body)) }));
  if (method !== "GET" && method + path !== "DELETE/api/v1/session") changes.value++;
  return data;
}
/** A POST that changes nothing, so no view has to ask again. */
export const tryOut = async <T>(path: string, body: unknown, headers?: Record<string, string>): Promise<T> =>
  bodyOf<T>(await request("POST", path, body, headers));

/** An upload, with those of its settings that are not empty. */
export function formOf(file: File, settings: Record<string, string>): FormData {
  const form = new FormData();
  for (const [name, value] of Object.entries(settings)) if (value) form.append(name, value);
  form.append("file", file);
  return form;
}

export const bytesOf = async (path: string): Promise<Blob> => (await request("GET", path)).blob().catch(cutOff);

/** Unlike a link, it can tell of a refusal. The file passes through memory. */
export async function download(path: string): Promise<void> {
  const answer = await request("GET", path);
  const link = document.createElement("a");
  link.href = URL.createObjectURL(await answer.blob().catch(cutOff));
  link.download = /filename="(.*)"/.exec(answer.headers.get("Content-Disposition") ?? "")?.[1] ?? "";
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

export const get = <T>(path: string): Promise<T> => call<T>("GET", path);
export const post = <T>(path: string, body: unknown = {}, headers?: Record<string, string>): Promise<T> =>
  call<T>("POST", path, body, headers);

export function query(values: Record<string, string | number | boolean | null | undefined>): string {
  const set = Object.entries(values).filter(([, value]) => value !== "" && value !== null && value !== undefined);
  return set.length ? "?" + new URLSearchParams(set.map(([name, value]) => [name, String(value)])).toString() : "";
}
