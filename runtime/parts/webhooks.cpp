// Webhooks: the desk that clients ask, and the sender.
#include "api/webhooks.hpp"

#include "actors/webhook_sender.hpp"
#include "domain/access/participant_reader.hpp"
#include "http/resources/webhooks/webhook_json.hpp"
#include "runtime/clock.hpp"
#include "runtime/system_impl.hpp"
#include "storage/webhooks/pg_delivery_store.hpp"
#include "storage/webhooks/pg_webhook_store.hpp"

namespace settled {
namespace {
std::optional<EventAudience> audience_of(const Records& records, const std::string& participant) {
  const auto reader = reader_of(records, participant, std::numeric_limits<Micros>::max());
  if (!reader) return std::nullopt;
  const auto body_of_event = [client = *reader](const ClientEvent& event, const EventObject& object) {
    std::string body;
    append_client_event(body, event, object, client);
    return body;
  };
  return EventAudience{event_parties_of(*reader), body_of_event};
}
}  // namespace

WebhookStoreActor System::Impl::start_webhooks() {
  const bool only_public = has_production_rules(config.environment);
  const DispatcherLinks links{
      .clock = clock,
      .steady = steady,
      .only_public = only_public,
      .own_key = process.secret_key,
      .former_key = config.security.former_secret_key.reveal(),
      .has_changed = [this] { return webhooks_changed.exchange(false); },
      .audience_of =
          [this](const std::string& participant) { return audience_of(*records.get(), participant); },
      .on_tried = [this](const WebhookDelivery& one) { metrics.webhook_call(one.state); },
      .on_slowest = [this](const LogReaders::Place& place) { log_readers.set(LogReaders::webhooks, place); }};
  const auto sender = [this, links](caf::event_based_actor* self) {
    return spawn_webhook_sender(
        self->system(),
        std::make_shared<WebhookDispatcher>(pg_delivery_store(database_url, config.hub.policy), links));
  };
  supervised(ActorKind::webhooks, sender, "webhook_sender");

  const WebhookStoreSettings settings{
      .database = database_url,
      .own_key = process.secret_key,
      .hub_policy = config.hub.policy,
      .ids = ids,
      .check_url = [only_public](const std::string& url) { return check_receiver_url(url, only_public); },
      .on_change = [this] { webhooks_changed = true; }};
  const auto desk = [settings](caf::event_based_actor* self) {
    return caf::actor_cast<caf::actor>(spawn_webhook_store(self->system(), settings));
  };
  return caf::actor_cast<WebhookStoreActor>(supervised(ActorKind::webhooks, desk, "webhook_desk"));
}
}  // namespace settled
