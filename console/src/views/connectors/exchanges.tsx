// Calls to a bank, each with its redacted bodies.
import type { Exchange } from "../../api";
import { milliseconds } from "../../format";
import { Copied, Facts, Mark, PaymentLink, Section, When } from "../../kit/parts";
import { known, t } from "../../text";

export const callInWords = (call: string, outcome: string): string =>
  `${known(`call_${call}`, call)} → ${known(`call_was_${outcome}`, outcome)}`;

export function Exchanges({ exchanges }: { exchanges: Exchange[] }) {
  if (!exchanges.length) return <p class="hint">{t("exchanges_none")}</p>;
  return (
    <div class="exchanges">
      {exchanges.map((one) => (
        <details key={one.id}>
          <summary>
            <When when={one.at} seconds />{" "}
            <Mark tone={one.outcome === "unknown" ? "doubt" : one.outcome === "not_sent" ? "wait" : "good"} />{" "}
            {callInWords(one.operation, one.outcome)}{" "}
            <small>
              {one.code !== one.outcome && one.code} {milliseconds(one.duration_ms)}
            </small>
          </summary>
          <Facts
            rows={[
              [
                t("exchange_request"),
                <code>
                  {one.request_line} {one.request}
                </code>,
              ],
              one.http_status > 0 && [
                t("exchange_answer"),
                <code>
                  {one.http_status} {one.response}
                </code>,
              ],
              one.settlement && [t("payment"), <PaymentLink id={one.settlement} />],
              one.trace_id && [t("trace"), <Copied text={one.trace_id} />],
            ]}
          />
        </details>
      ))}
    </div>
  );
}

export function ExchangesOfPayment({ exchanges }: { exchanges?: Exchange[] }) {
  return exchanges ? (
    <Section title={t("exchanges")}>
      <Exchanges exchanges={exchanges} />
    </Section>
  ) : null;
}
