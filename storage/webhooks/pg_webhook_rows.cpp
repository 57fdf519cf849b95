#include "storage/webhooks/pg_webhook_rows.hpp"

#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_results.hpp"
#include "text/json/json_value.hpp"
#include "text/whole_number.hpp"

namespace settled {
namespace {
Micros time_or_zero(const pqxx::field& field) { return field.is_null() ? 0 : micros_from(field.c_str()); }

void read_changes(Webhook& webhook, const pqxx::field& changed_with) {
  const JsonValue changes = json_value_from(changed_with.c_str()).value();
  for (const JsonValue& one : changes.below)
    (one.name == resumed_after_member ? webhook.resumed_after : webhook.changed_with[one.name]) =
        whole_number_in<Micros>(one.text).value();
}
}  // namespace

std::vector<Webhook> webhooks_from(const pqxx::result& rows) {
  std::vector<Webhook> all;
  for (const auto& row : rows) {
    all.push_back({.id = {uuid_in(row["id"])},
                   .participant = row["participant"].c_str(),
                   .url = row["url"].c_str(),
                   .description = row["description"].c_str(),
                   .types = event_patterns_in(row["types"].c_str()),
                   .state = named<WebhookState>(webhook_states, row["state"].c_str()).value(),
                   .salt = row["salt"].c_str(),
                   .former_salt = row["former_salt"].c_str(),
                   .former_ends_at = time_or_zero(row["former_ends_at"]),
                   .version = row["version"].as<std::int64_t>(),
                   .after_seq = row["after_seq"].as<std::int64_t>(),
                   .failing_since = time_or_zero(row["failing_since"]),
                   .created_by = row["created_by"].c_str(),
                   .created_at = time_or_zero(row["created_at"])});
    read_changes(all.back(), row["changed_with"]);
  }
  return all;
}

std::vector<WebhookDelivery> deliveries_from(const pqxx::result& rows) {
  std::vector<WebhookDelivery> all;
  for (const auto& row : rows)
    all.push_back({.number = row["number"].as<std::int64_t>(),
                   .event = {{uuid_in(row["event"])},
                             time_or_zero(row["event_at"]),
                             row["type"].c_str(),
                             row["subject"].c_str()},
                   .state = named<DeliveryState>(delivery_states, row["state"].c_str()).value(),
                   .due_at = row["due_us"].as<Micros>(),
                   .attempts = row["attempts"].as<int>(),
                   .first_at = time_or_zero(row["first_at"]),
                   .last_at = time_or_zero(row["last_at"]),
                   .status = row["status"].as<int>(),
                   .error = row["error"].c_str(),
                   .took_ms = row["took_ms"].as<int>()});
  return all;
}
}  // namespace settled
