#include "domain/webhooks/webhook.hpp"

#include "domain/access/access.hpp"
#include "text/catalogue/webhooks.hpp"

#include <algorithm>

namespace settled {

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
