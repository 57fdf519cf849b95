// Rows of the tables webhooks and webhook_deliveries, each selected with `*`.
#pragma once
#include "domain/webhooks/webhook.hpp"

#include <pqxx/pqxx>

namespace settled {

/// The member of the column `changed_with` that is Webhook::resumed_after. No key has this id.
inline constexpr std::string_view resumed_after_member = "resumed after";

std::vector<Webhook> webhooks_from(const pqxx::result& rows);
std::vector<WebhookDelivery> deliveries_from(const pqxx::result& rows);
}  // namespace settled
