import { Webhook } from "standardwebhooks";
import type { components } from "./api.js";

type Schemas = components["schemas"];
type Of<Family extends string, Data> = { family: Family; type: `${Family}.${string}`; id: string; timestamp: string; data: Data };

/** `family` is the first word of `type`, and says what `data` is. */
export type SettledEvent =
  | Of<"payment", Schemas["Payment"]>
  | Of<"refund", Schemas["Payment"] | Schemas["Transfer"]>
  | Of<"transfer", Schemas["Transfer"]>
  | Of<"payout", Schemas["Payout"]>
  | Of<"settlement", Schemas["Settlement"]>
  | Of<"bulk", Schemas["Bulk"]>
  | Of<"hub_settlement", Schemas["ExternalSettlementStatus"]>
  | Of<"webhook", unknown>;

/** Throws unless the delivery is signed with this secret, and recent. `body` is the text as it came, not parsed. */
export function verifyWebhook(
  secret: string,
  body: string,
  headers: Headers | Record<string, string | string[] | undefined>,
): SettledEvent {
  const plain = headers instanceof Headers ? Object.fromEntries(headers) : (headers as Record<string, string>);
  const event = new Webhook(secret).verify(body, plain) as SettledEvent;
  return { ...event, family: event.type.split(".")[0] } as SettledEvent;
}
