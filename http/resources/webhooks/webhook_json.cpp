#include "http/resources/webhooks/webhook_json.hpp"

#include "api/payments.hpp"
#include "http/json/json_out.hpp"
#include "http/resources/bulk/bulk_json.hpp"
#include "http/resources/money/event_objects.hpp"
#include "http/resources/money/payment_view.hpp"
#include "http/resources/payouts/payout_json.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
struct ObjectWriter {
  std::string& out;
  const ClientEvent& event;
  const Client& reader;
  const Viewer viewer{reader, Lang::en};

  void operator()(std::monostate) const { out += JsonObject{}.text("id", event.subject).done(); }
  void operator()(const Settlement& s) const {
    row_of(s.order.flow).carrier == Carrier::banks ? append_settlement(out, s, viewer)
                                                   : append_transfer_now(out, s, viewer);
  }
  void operator()(const PaymentView& whole) const {
    const PaymentView payment = as_seen(viewer, whole);
    if (const auto refund = refund_in(payment.legs, SettlementId::from(event.subject).value()))
      append_refund(out, payment, *refund, viewer.lang);
    else
      append_payment(out, payment, viewer.lang);
  }
  void operator()(const PayoutView& payout) const { append_payout(out, payout, viewer); }
  void operator()(const BulkView& file) const { append_bulk(out, file, viewer.lang); }
  void operator()(const HubCaseView& view) const { append_hub_status(out, view, reader.dfsp, viewer.lang); }
};
}  // namespace

void append_client_event(std::string& out, const ClientEvent& event, const EventObject& object,
                         const Client& reader) {
  out += '{';
  append_json_member(out, "id", event.id.text());
  append_json_member(out, "type", event.type);
  append_json_time(out, "timestamp", event.at);
  append_json_name(out, "data");
  std::visit(ObjectWriter{out, event, reader}, object);
  out += '}';
}

void append_webhook(std::string& out, const Webhook& webhook, const std::string& secret) {
  out += '{';
  append_json_member(out, "id", webhook.id.text());
  if (!secret.empty()) append_json_member(out, "secret", secret);
  append_json_member(out, "participant", webhook.participant);
  append_json_member(out, "url", webhook.url);
  append_json_name(out, "types");
  out += json_strings(webhook.types);
  append_json_nullable(out, "description", webhook.description);
  append_json_member(out, "state", webhook.state);
  append_json_time(out, "failing_since", webhook.failing_since);
  append_json_time(out, "former_secret_ends_at", webhook.former_ends_at);
  append_json_member(out, "created_by", webhook.created_by);
  append_json_time(out, "created_at", webhook.created_at);
  out += '}';
}

void append_delivery(std::string& out, const WebhookDelivery& delivery) {
  out += '{';
  append_json_number(out, "number", delivery.number);
  append_json_member(out, "event", delivery.event.id.text());
  append_json_member(out, "type", delivery.event.type);
  append_json_member(out, "subject", delivery.event.subject);
  append_json_member(out, "state", delivery.state);
  append_json_number(out, "attempts", delivery.attempts);
  append_json_time(out, "last_at", delivery.last_at);
  append_json_name(out, "status");
  out += delivery.status == 0 ? "null" : std::to_string(delivery.status);
  append_json_nullable(out, "error", delivery.error);
  append_json_number(out, "took_ms", delivery.took_ms);
  append_json_time(out, "next_at",
                   delivery.state == "pending" && delivery.due_at > delivery.last_at ? delivery.due_at : 0);
  out += '}';
}

const char* const webhook_schemas = R"json({
"EventTypes": {"type": "array", "minItems": 1, "items": {"type": "string"}, "examples": [["payment.*", "refund.failed"]], "description": "Types, families or *, which is the default."},
"NewWebhook": {"type": "object", "additionalProperties": false, "required": ["url"], "properties": {
  "url": {"type": "string", "maxLength": 2000, "examples": ["https://shop.example/events"]}, "types": {"$ref": "#/components/schemas/EventTypes"},
  "description": {"type": "string", "maxLength": 140}, "enabled": {"type": "boolean"}}},
"WebhookChange": {"type": "object", "additionalProperties": false, "description": "What is left out stays.", "properties": {
  "url": {"type": "string", "maxLength": 2000}, "types": {"$ref": "#/components/schemas/EventTypes"}, "description": {"type": "string", "maxLength": 140},
  "enabled": {"type": "boolean", "description": "While it is off, its events wait."}}},
"SecretRotation": {"type": "object", "additionalProperties": false, "properties": {
  "overlap_hours": {"type": "integer", "minimum": 0, "maximum": 168, "default": 24, "description": "So long the old secret signs, too."}}},
"Webhook": {"type": "object", "required": ["id", "participant", "url", "types", "state", "failing_since", "created_at"], "properties": {
  "id": {"type": "string"}, "secret": {"type": "string", "description": "Only in the answer that has made it."}, "participant": {"type": "string"},
  "url": {"type": "string"}, "types": {"$ref": "#/components/schemas/EventTypes"}, "description": {"type": ["string", "null"]},
  "state": {"enum": ["enabled", "disabled", "gone", "failed"], "description": "gone: it has answered 410. failed: it has taken nothing for three days."},
  "failing_since": {"$ref": "#/components/schemas/Time"}, "former_secret_ends_at": {"$ref": "#/components/schemas/Time"},
  "created_by": {"type": "string"}, "created_at": {"$ref": "#/components/schemas/Time"}}},
"Delivery": {"type": "object", "required": ["number", "event", "type", "subject", "state", "attempts"], "properties": {
  "number": {"type": "integer"}, "event": {"type": "string"}, "type": {"type": "string"}, "subject": {"type": "string"},
  "state": {"enum": ["pending", "delivered", "failed"]}, "attempts": {"type": "integer"}, "last_at": {"$ref": "#/components/schemas/Time"},
  "status": {"type": ["integer", "null"], "description": "The receiver's last answer."},
  "error": {"type": ["string", "null"], "examples": ["timeout", "redirect", "tls", "address_refused"]}, "took_ms": {"type": "integer"},
  "next_at": {"$ref": "#/components/schemas/Time"}}},
"Resend": {"type": "object", "additionalProperties": false, "properties": {"delivery": {"type": "integer", "description": "Its number. Left out: all that have failed."}}},
"Resent": {"type": "object", "required": ["queued"], "properties": {"queued": {"type": "integer"}}},
"WebhookEvent": {"type": "object", "required": ["id", "type", "timestamp", "data"], "properties": {
  "id": {"type": "string"}, "type": {"type": "string", "examples": ["payment.succeeded"]}, "timestamp": {"$ref": "#/components/schemas/Time"},
  "data": {"type": "object", "description": "The object as its GET shows it now."}}},
"WebhookEvents": {"type": "object", "required": ["data", "next_cursor", "more"], "properties": {
  "data": {"type": "array", "items": {"$ref": "#/components/schemas/WebhookEvent"}}, "next_cursor": {"type": "string"},
  "more": {"type": "boolean", "description": "Ask again at once, also if this page is empty."}}}
})json";
}  // namespace settled
