#include "http/resources/webhooks/webhook_json.hpp"

#include "api/payments.hpp"
#include "http/json/json_out.hpp"
#include "http/resources/bulk/bulk_json.hpp"
#include "http/resources/money/event_objects.hpp"
#include "http/resources/money/payment_view.hpp"
#include "http/resources/payouts/payout_json.hpp"
#include "http/resources/settling/netting_json.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
struct ObjectWriter {
  Shape out;
  const ClientEvent& event;
  const Client& reader;
  const Viewer viewer{reader, Lang::en};

  void operator()(std::monostate) const { out.text("id", event.subject); }
  void operator()(const Settlement& s) const {
    if (row_of(s.order.flow).carrier == Carrier::banks) return settlement_shape(out, s, viewer, {});
    transfer_now_shape(out, s, viewer);
  }
  void operator()(const PaymentView& whole) const {
    const PaymentView payment = as_seen(viewer, whole);
    if (const auto refund = refund_in(payment.legs, SettlementId::from(event.subject).value()))
      refund_shape(out, payment, *refund, viewer.lang);
    else
      payment_shape(out, payment, viewer.lang);
  }
  void operator()(const PayoutView& payout) const { payout_shape(out, payout, viewer); }
  void operator()(const BulkView& file) const { bulk_shape(out, file, viewer.lang); }
  void operator()(const NettingRun& run) const {
    if (reader.bank.empty()) return out.text("id", event.subject);
    netting_position_shape(out, position_in(run, reader.bank));
  }
  void operator()(const HubCaseView& view) const { hub_status_shape(out, view, reader.dfsp, viewer.lang); }
};
}  // namespace

void client_event_shape(Shape out, const ClientEvent& event, const EventObject& object,
                        const Client& reader) {
  out.named("WebhookEvent");
  out.text("id", event.id.text());
  out.text("type", event.type, {.like = "payment.succeeded"});
  out.time("timestamp", event.at);
  out.json("data", shaped([&](Shape data) {
             std::visit(ObjectWriter{data, event, reader}, object);
           }),
           {"The object as its GET shows it now."});
}

void webhook_shape(Shape out, const Webhook& webhook, const std::string& secret) {
  out.named("Webhook");
  out.text("id", webhook.id.text());
  out.only_if(!secret.empty()).text("secret", secret, {"Only in the answer that has made it."});
  out.text("participant", webhook.participant);
  out.text("url", webhook.url);
  out.json("types", json_strings(webhook.types), {.as = "EventTypes"});
  out.text_or_null("description", webhook.description);
  out.text("state", to_string(webhook.state),
           {.says = "gone: it has answered 410. failed: it has taken nothing for three days. paused: a "
                    "client that has made or changed it has left. Check its address, and then switch it on.",
            .one_of = "enabled|disabled|gone|failed|paused"});
  out.only_if(!webhook.paused_by.empty())
      .text("paused_by", webhook.paused_by,
            {"The client that was removed, or has lost the right to change it."});
  out.time("failing_since", webhook.failing_since);
  out.time("former_secret_ends_at", webhook.former_ends_at);
  out.text("created_by", webhook.created_by);
  out.time("created_at", webhook.created_at);
}

void delivery_shape(Shape out, const WebhookDelivery& delivery) {
  out.named("Delivery");
  out.number("number", delivery.number);
  out.text("event", delivery.event.id.text());
  out.text("type", delivery.event.type);
  out.text("subject", delivery.event.subject);
  out.text("state", to_string(delivery.state), {.one_of = "pending|delivered|failed"});
  out.number("attempts", delivery.attempts);
  out.time("last_at", delivery.last_at);
  out.number_or_null("status", delivery.status != 0, delivery.status, {"The receiver's last answer."});
  out.text_or_null("error", delivery.error, {.like = "timeout|redirect|tls|address_refused"});
  out.number("took_ms", delivery.took_ms);
  out.time("next_at", delivery.state == DeliveryState::pending && delivery.due_at > delivery.last_at
                          ? delivery.due_at
                          : 0);
}

}  // namespace settled
