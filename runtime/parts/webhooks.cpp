// Webhooks: the store that clients ask, and the sender.
#include "api/webhooks.hpp"

#include "actors/webhook_sender.hpp"
#include "domain/access/participant_reader.hpp"
#include "http/resources/webhooks/webhook_json.hpp"
#include "runtime/clock.hpp"
#include "runtime/parts/parts.hpp"
#include "runtime/recovery/webhooks_ended.hpp"
#include "storage/webhooks/pg_delivery_store.hpp"
#include "storage/webhooks/pg_webhook_store.hpp"
#include "telemetry/log.hpp"

namespace settled {
namespace {
std::optional<EventAudience> audience_of(const Records& records, const std::string& participant) {
  const auto reader = reader_of(records, participant, std::numeric_limits<Micros>::max());
  if (!reader) return std::nullopt;
  const auto body_of_event = [client = *reader](const ClientEvent& event, const EventObject& object) {
    return shaped(client_event_shape, event, object, client);
  };
  return EventAudience{event_parties_of(*reader), body_of_event};
}
}  // namespace

void start_webhooks(PartContext& context) {
  const std::filesystem::path data_dir = context.config.storage.data_dir;
  for (const Webhook& one : end_webhooks_again(context.database_url, read_webhooks_ended(data_dir)))
    log_warning(
        "webhook_ended_again",
        {{"webhook", one.id.text()}, {"participant", one.participant}, {"state", to_string(one.state)}});
  const bool only_public = has_production_rules(context.config.environment);
  const DispatcherLinks links{
      .clock = context.clock,
      .steady = context.steady,
      .only_public = only_public,
      .is_rehearsal = context.config.is_rehearsal,
      .own_key = context.process.secret_key,
      .former_key = context.config.security.former_secret_key.reveal(),
      .records = [&context] { return context.records.get(); },
      .audience_of = audience_of,
      .on_tried =
          [&context](const WebhookDelivery& one) { context.metrics.webhook_call(to_string(one.state)); },
      .on_slowest =
          [&context](const LogReaders::Place& place) {
            context.log_readers.set(LogReaders::webhooks, place);
          }};
  const auto sender = context.supervision.start_with(
      {ActorKind::webhooks, "webhook_sender"}, [&context, links](caf::actor_system& in) {
        return spawn_webhook_sender(
            in, std::make_shared<WebhookDispatcher>(
                    pg_delivery_store(context.database_url, context.config.hub.policy), links));
      });

  const WebhookStoreSettings settings{
      .database = context.database_url,
      .own_key = context.process.secret_key,
      .hub_policy = context.config.hub.policy,
      .ids = context.ids,
      .check_url = [only_public](const std::string& url) { return check_receiver_url(url, only_public); },
      .sender = sender,
      .is_rehearsal = links.is_rehearsal,
      .records = links.records,
      .on_ended = std::bind_front(keep_webhooks_ended, data_dir)};
  context.actors.webhooks = context.supervision.start_with(
      {ActorKind::webhooks, "webhook_desk"},
      [settings](caf::actor_system& in) { return spawn_webhook_store(in, settings); });
}
}  // namespace settled
