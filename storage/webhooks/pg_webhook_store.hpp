// WEBHOOK STORE: does what clients ask about their webhooks, deliveries and events. It sends nothing.
//
// Spawned by   runtime/, detached, because it blocks on the database.
// Remembers    its connection.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/webhooks.hpp"
#include "storage/database_url.hpp"

namespace settled {

struct WebhookStoreSettings {
  DatabaseUrl database;
  std::string own_key;  // of which secrets are made
  HubPolicy hub_policy;
  Ids ids;
  std::function<std::optional<Refusal>(const std::string& url)> check_url;
  WebhookSenderActor sender;
};
WebhookStoreActor spawn_webhook_store(caf::actor_system& system, const WebhookStoreSettings& settings);
}  // namespace settled
