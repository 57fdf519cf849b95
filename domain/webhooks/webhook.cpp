#include "domain/webhooks/webhook.hpp"

#include <algorithm>

namespace settled {

void WebhookDelivery::tried(Micros at) {
  using namespace std::chrono_literals;
  constexpr auto pauses =
      std::to_array<std::chrono::seconds>({5s, 1min, 5min, 30min, 2h, 5h, 10h, 14h, 20h, 24h});
  const auto before = static_cast<std::size_t>(attempts++);
  last_at = at;
  if (first_at == 0) first_at = at;
  // Both count: settled itself may have been away for days, and a receiver that comes back is tried early.
  const bool spent = before >= pauses.size() && at - first_at >= webhook_patience;
  state = succeeded() ? "delivered" : spent ? "failed" : "pending";
  due_at = at + micros(pauses.at(std::min(before, pauses.size() - 1)));
}
}  // namespace settled
