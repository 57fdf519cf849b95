// The types of api.ts are made from the server's /openapi.json.
import createClient, { type Client } from "openapi-fetch";
import type { components, paths } from "./api.js";
import { type Patience, patientFetch } from "./retries.js";

export { NoAnswer } from "./retries.js";
export { type SettledEvent, verifyWebhook } from "./webhooks.js";
export type Schemas = components["schemas"];

export interface Options extends Patience {
  url: string;
  /** An API key or a token. */
  key: string;
  language?: "en" | "fr";
}

export function connect({ url, key, language = "en", ...patience }: Options): Client<paths> {
  return createClient<paths>({
    baseUrl: url,
    headers: { Authorization: `Bearer ${key}`, "Accept-Language": language },
    querySerializer: { array: { style: "form", explode: false } },
    redirect: "error",
    fetch: patientFetch(patience),
  });
}

/** The server has said no. Its message says what has become of the money. */
export class Refused extends Error {
  override name = "Refused";
  constructor(readonly problem: Schemas["Problem"]) {
    super(problem.detail);
  }
}

type Answer<Data> = Promise<{ data?: Data; error?: unknown; response: Response }>;

/** The body of a good answer. Throws Refused for a problem. */
export async function bodyOf<Data>(answer: Answer<Data>): Promise<Data> {
  const { data, error, response } = await answer;
  if (response.ok) return data as Data;
  if (response.headers.get("Content-Type") === "application/problem+json") throw new Refused(error as Schemas["Problem"]);
  throw new Error(`${response.url} answered ${response.status}`);
}

/** Each item of a list. A page may be empty before the end. */
export async function* each<Item>(page: (cursor?: string) => Answer<{ data: Item[]; next_cursor: string | null }>): AsyncGenerator<Item> {
  for (let cursor: string | undefined; ;) {
    const { data, next_cursor } = await bodyOf(page(cursor));
    yield* data;
    // The list of events has no last page: its cursor stops moving.
    if (next_cursor === null || next_cursor === cursor) return;
    cursor = next_cursor;
  }
}
