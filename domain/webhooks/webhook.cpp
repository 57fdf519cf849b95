#include "domain/webhooks/webhook.hpp"

#include "domain/access/departure.hpp"
#include "domain/access/identity.hpp"
#include "text/catalogue/webhooks.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Returns each client that has made or changed the webhook, with the time when it did.
std::vector<std::pair<std::string, Micros>> shapers_of(const Webhook& webhook, const Records& records) {
  std::vector<std::pair<std::string, Micros>> shapers{{webhook.created_by, webhook.created_at}};
  for (const auto& [id, at] : webhook.changed_with) {
    const auto key = access_key_from(records, id);
    shapers.emplace_back(key ? key->client : client_of_token(records, id), at);
  }
  return shapers;
}
}  // namespace

bool was_shaped_by(const Webhook& webhook, const std::string& client, const Records& records) {
  return std::ranges::any_of(shapers_of(webhook, records),
                             [&](const auto& one) { return one.first == client; });
}

WebhookDeparture last_departure(const Webhook& webhook, const Records& records) {
  WebhookDeparture last;
  for (const auto& [client, since] : shapers_of(webhook, records)) {
    const Right right = participant_of_client(records, client) == house
                            ? Right{Scope::clients_write}
                            : Right{Scope::settlements_write, Scope::transfers_write};
    if (const Micros at = lost_right_at(records, client, right, since); at > last.at) last = {client, at};
  }
  return last;
}

Webhook with_pause(Webhook webhook, const Records& records) {
  if (webhook.state != WebhookState::enabled) return webhook;
  if (auto left = last_departure(webhook, records); left.at > webhook.resumed_after) {
    webhook.state = WebhookState::paused;
    webhook.paused_by = std::move(left.client);
  }
  return webhook;
}

std::optional<Refusal> no_further_webhook(const std::string& participant, int has) {
  const int most = participant == house ? 128 : 16;
  if (has < most) return std::nullopt;
  return Refusal{Errc::invalid_value, "", say_webhook("too_many_webhooks", participant, most),
                 say_webhook("remove_a_webhook")};
}

std::optional<Refusal> cannot_deliver_to(const Webhook& webhook) {
  if (webhook.state == WebhookState::enabled) return std::nullopt;
  return Refusal{Errc::illegal_transition, input::subject,
                 say_webhook("webhook_is_off", to_string(webhook.state)), say_webhook("enable_it_first")};
}

bool begins_anew(const Webhook& before, const std::string& url, WebhookState state) {
  return url != before.url || (state == WebhookState::enabled && before.state != state);
}

void WebhookDelivery::tried(Micros at) {
  using namespace std::chrono_literals;
  constexpr auto pauses =
      std::to_array<std::chrono::seconds>({5s, 1min, 5min, 30min, 2h, 5h, 10h, 14h, 20h, 24h});
  const auto before = static_cast<std::size_t>(attempts++);
  last_at = at;
  if (first_at == 0) first_at = at;
  // Both count: settled itself may have been away for days, and a receiver that comes back is tried early.
  const bool spent = before >= pauses.size() && at - first_at >= webhook_patience;
  state = succeeded() ? DeliveryState::delivered : spent ? DeliveryState::failed : DeliveryState::pending;
  due_at = at + micros(pauses.at(std::min(before, pauses.size() - 1)));
}
}  // namespace settled
