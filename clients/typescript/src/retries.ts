// Sends a request again only if that cannot do anything twice.
export interface Patience {
  /** After the first try. Left out: 5. */
  retries?: number;
  /** Until the head of an answer. Left out: 75 s, which is more than `Prefer: wait` can take. */
  timeoutMs?: number;
}

/** The request may have been carried out. Send it again with the same Idempotency-Key, and never with another. */
export class NoAnswer extends Error {
  override name = "NoAnswer";
}

const pauseMaxMs = 60_000;
// These are refused before any work.
const untouched = ["too_many_requests", "overloaded", "shutting_down"];

async function once(request: Request, timeoutMs: number): Promise<Response> {
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), timeoutMs);
  request.signal.addEventListener("abort", () => stop.abort(), { once: true });
  try {
    const response = await fetch(request.clone(), { signal: stop.signal });
    // Half an answer is none. A stream has no end to wait for.
    if (response.headers.get("Content-Type")?.includes("json")) await response.clone().arrayBuffer();
    return response;
  } finally {
    clearTimeout(timer);
  }
}

async function verdictOn(response: Response): Promise<"final" | "not let in" | "untouched" | "unknown"> {
  const ours = response.headers.get("Content-Type") === "application/problem+json";
  const code = ours ? ((await response.clone().json()) as { code: string }).code : "";
  if (untouched.includes(code)) return "untouched";
  if (response.status >= 500 || code === "idempotency_in_progress") return "unknown";
  // These say nothing about an earlier try.
  return !response.ok && (!ours || [401, 403, 408].includes(response.status)) ? "not let in" : "final";
}

export const patientFetch =
  ({ retries = 5, timeoutMs = 75_000 }: Patience) =>
  async (request: Request): Promise<Response> => {
    const repeatable = request.method === "GET" || request.headers.has("Idempotency-Key");
    let doubt: unknown;
    const unknown = () => new NoAnswer(`${request.method} ${request.url}: the outcome is unknown`, { cause: doubt });
    for (let tried = 0; ; ++tried) {
      if (request.signal.aborted) throw doubt === undefined || request.method === "GET" ? request.signal.reason : unknown();
      const response = await once(request, timeoutMs).catch((why: unknown) => {
        doubt = why;
      });
      const verdict = response ? await verdictOn(response) : "unknown";
      if (verdict === "not let in" && doubt !== undefined) throw unknown();
      if (response && (verdict === "final" || verdict === "not let in")) return response;
      if (response && verdict === "unknown") doubt = await response.text().catch((why: unknown) => why);

      const askedMs = 1_000 * (Number(response?.headers.get("Retry-After")) || 0);
      if (tried >= retries || askedMs > pauseMaxMs || (doubt !== undefined && !repeatable)) {
        // "Nothing was recorded" is true of the last try only.
        if (response && doubt === undefined) return response;
        throw unknown();
      }
      const backoffMs = Math.min(250 * 2 ** tried, 8_000) * (0.5 + Math.random() / 2);
      await new Promise((resolve) => setTimeout(resolve, Math.max(askedMs, backoffMs)));
    }
  };
