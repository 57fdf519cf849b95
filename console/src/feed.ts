// What all tabs of a browser share: one event stream, the state of the banks, and its history. It runs in a
// shared worker (worker.ts), or in the page itself where a browser has no shared workers.
import type { Connector, Shown } from "./api";

/** Events that change what people see. Those of single payments are too many for a stream: lists ask. */
const kinds = "account.,action.,break.,bulk.,connector.,incident.,record.,rules.";
const ask_every = 5_000;
/** The server sends a comment every 15 s. */
const silence_max = 20_000;
const samples_max = 7_000; // twelve hours of the server's, and eight of ours

/** The amount under each currency's code. */
type Amounts = Record<string, string>;
type History = Shown<"ConnectorHistory">;
/** Of one moment: for each connector its answer times, its failed calls and the money in doubt. */
export interface Sample {
  at: number;
  of: Record<string, { p50: number | null; p95: number | null; failed: number | null; doubt: Amounts | null }>;
}
export type News =
  | { about: "banks"; connectors: Connector[]; at: number; sample: Sample }
  | { about: "history"; samples: Sample[] }
  | { about: "event"; kind: string }
  | { about: "live"; live: boolean; since: number; stream: boolean }
  | { about: "signed_out" }
  | { about: "no_banks" };

export class Feed {
  private samples: Sample[] = [];
  private banks?: News;
  private answers = true;
  private streams = false;
  private since = Date.now();
  private wake = () => {};

  constructor(
    private readonly language: string,
    private readonly seesBanks: boolean,
    private readonly tell: (news: News) => void,
  ) {
    void this.remember().then(() => this.ask());
    void this.listen();
  }

  /** The server has noted the last twelve hours. */
  private async remember(): Promise<void> {
    if (!this.seesBanks) return;
    try {
      const answer = await fetch("/api/v1/connector-history", { signal: AbortSignal.timeout(4_000) });
      if (!answer.ok) return;
      const { from, every_seconds, connectors } = (await answer.json()) as History;
      const start = Date.parse(from ?? "");
      const length = Math.max(0, ...connectors.map((each) => each.p50_ms.length));
      this.samples = Array.from({ length }, (_, index) => ({
        at: start + index * every_seconds * 1_000,
        of: Object.fromEntries(
          connectors.map((each) => [
            each.name,
            {
              p50: each.p50_ms[index] ?? null,
              p95: each.p95_ms[index] ?? null,
              failed: each.failed_calls[index] ?? null,
              doubt: each.money_in_doubt[index] ?? null,
            },
          ]),
        ),
      }));
      this.tell({ about: "history", samples: this.samples });
    } catch {
      // The pictures begin now.
    }
  }

  /** What a tab that has just come needs to know. */
  greet(tell: (news: News) => void): void {
    tell({ about: "history", samples: this.samples });
    if (this.banks) tell(this.banks);
    tell(this.state());
  }
  /** Somebody has signed in, or wants to know now. */
  again(): void {
    this.wake();
  }

  private state(): News {
    return { about: "live", live: this.answers, since: this.since, stream: this.streams };
  }
  private became(answers: boolean, streams: boolean): void {
    if (answers === this.answers && streams === this.streams) return;
    if (answers !== this.answers) this.since = Date.now();
    this.answers = answers;
    this.streams = streams;
    this.tell(this.state());
  }

  private async ask(): Promise<never> {
    for (;;) {
      try {
        const answer = await fetch(this.seesBanks ? "/api/v1/connectors" : "/health/live", {
          headers: { "Accept-Language": this.language },
          signal: AbortSignal.timeout(4_000),
        });
        if (answer.status === 401) this.tell({ about: "signed_out" });
        if (answer.status === 404) this.tell({ about: "no_banks" });
        if (answer.ok && this.seesBanks) this.note(((await answer.json()) as { data: Connector[] }).data);
        this.became(answer.status < 500, this.streams);
      } catch {
        this.became(false, this.streams);
      }
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, this.answers ? ask_every : 1_500);
        this.wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  }

  private note(connectors: Connector[]): void {
    const sample: Sample = { at: Date.now(), of: {} };
    for (const each of connectors)
      sample.of[each.name] = {
        p50: each.answer_ms?.p50 ?? null,
        p95: each.answer_ms?.p95 ?? null,
        failed: each.failed_calls,
        doubt: Object.fromEntries(each.in_doubt.amounts.map(({ currency, amount }) => [currency, amount])),
      };
    this.samples.push(sample);
    if (this.samples.length > samples_max) this.samples.splice(0, samples_max / 10);
    this.banks = { about: "banks", connectors, at: sample.at, sample };
    this.tell(this.banks);
  }

  private async listen(): Promise<never> {
    for (;;) {
      const stop = new AbortController();
      let watch = setTimeout(() => stop.abort(), silence_max);
      try {
        const answer = await fetch(`/api/v1/events?kind=${kinds}`, { signal: stop.signal });
        if (answer.ok && answer.body) {
          this.became(this.answers, true);
          // What was missed is not read: every view asks for what is true now.
          this.tell({ about: "event", kind: "*" });
          const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
          for (let rest = "", part = await reader.read(); !part.done; part = await reader.read()) {
            clearTimeout(watch);
            watch = setTimeout(() => stop.abort(), silence_max);
            const lines = (rest + part.value).split("\n");
            rest = lines.pop() ?? "";
            // Many events of one kind are one message to the tabs.
            for (const line of new Set(lines.filter((each) => each.startsWith("event: ")))) this.take(line.slice(7));
          }
        }
      } catch {
        // It is tried again below.
      }
      clearTimeout(watch);
      this.became(this.answers, false);
      await new Promise((resolve) => setTimeout(resolve, 2_000));
    }
  }

  private take(kind: string): void {
    this.tell({ about: "event", kind });
    if (kind.startsWith("connector.") || kind.startsWith("incident.")) this.again();
  }
}
