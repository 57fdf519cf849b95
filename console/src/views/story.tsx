// The timeline of a payment. The server has a sentence for each event.
import type { TimelineEvent } from "../api";
import { at, lasting } from "../format";
import { Facts, Mark, stageOf, type Tone, toneOf, When } from "../kit/parts";
import { t } from "../text";

interface Line {
  tone: Tone;
  text: string;
  at: string;
  until?: string;
  times: number;
  events: TimelineEvent[];
}
/** Equal sentences that follow each other are one line. */
export function Story({ events }: { events: TimelineEvent[] }) {
  const lines: Line[] = [];
  for (const event of events) {
    const text = event.sentence ?? event.kind;
    const last = lines.at(-1);
    if (last?.text === text) {
      last.times++;
      last.until = event.at;
      last.events.push(event);
    } else {
      const unclear = event.payload.sent === "unknown" || event.payload.asked === "unknown";
      lines.push({
        text,
        at: event.at,
        times: 1,
        events: [event],
        tone: unclear ? "doubt" : toneOf(stageOf(event.kind.replace("settlement.", "").toUpperCase())),
      });
    }
  }
  const start = Date.parse(events[0]?.at ?? "");
  return (
    <ol class="story">
      {lines.map((line) => (
        <li key={line.events[0]!.id}>
          <When when={line.at} seconds />
          <small>{line.at === events[0]?.at ? "" : `+${elapsed(Date.parse(line.at) - start)}`}</small>
          <details>
            <summary>
              <Mark tone={line.tone} /> {line.text}
              {line.times > 1 && <small> {t("times_until", { count: line.times, until: at(line.until, true) })}</small>}
            </summary>
            {line.events.slice(0, 20).map((event) => (
              <Facts
                key={event.id}
                rows={[
                  [event.id, event.kind],
                  ...Object.entries(event.payload).map(([name, value]): [string, string] => [
                    name,
                    typeof value === "string" ? value : JSON.stringify(value),
                  ]),
                ]}
              />
            ))}
          </details>
        </li>
      ))}
    </ol>
  );
}
const elapsed = (ms: number) => (ms < 1_000 ? `${ms} ms` : lasting(ms));
