// WEBHOOK STORE: does what clients ask about their webhooks, deliveries and events. It sends nothing.
//
// Spawned by   runtime/, detached, because it blocks on the database.
// Remembers    its connection.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/transport/local.hpp"
#include "messages/webhooks.hpp"
#include "storage/database_url.hpp"

namespace settled {

/// A change that has ended the deliveries to an address: the webhook was removed, switched off, or moved.
struct WebhookEnd {
  WebhookId id;
  std::int64_t version = 0;  // of the webhook, after the change
  bool removed = false;
};

struct WebhookStoreSettings {
  DatabaseUrl database;
  std::string own_key;  // of which secrets are made
  HubPolicy hub_policy;
  Ids ids;
  std::function<std::optional<Refusal>(const std::string& url)> check_url;
  WebhookSenderActor sender;
  bool is_rehearsal = false;
  std::function<std::shared_ptr<const Records>()> records;
  /// Is called after the commit, and before the answer.
  std::function<void(const std::vector<WebhookEnd>&)> on_ended;
};
/// Repeats those of these changes that a restored backup lacks. A webhook that was moved is switched off,
/// because its new address is lost. Returns the webhooks that it has changed.
std::vector<Webhook> end_webhooks_again(const DatabaseUrl& database, const std::vector<WebhookEnd>& ends);
WebhookStoreActor spawn_webhook_store(caf::actor_system& system, const WebhookStoreSettings& settings);
}  // namespace settled
