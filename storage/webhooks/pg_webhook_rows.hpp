// Rows of the tables webhooks and webhook_deliveries, each selected with `*`.
#pragma once
#include "domain/webhooks/webhook.hpp"

#include <pqxx/pqxx>

namespace settled {

std::vector<Webhook> webhooks_from(const pqxx::result& rows);
std::vector<WebhookDelivery> deliveries_from(const pqxx::result& rows);
}  // namespace settled
