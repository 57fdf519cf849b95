// A participant's address for events, and each event on its way there.
#pragma once
#include "domain/webhooks/client_event.hpp"

#include <optional>

namespace settled {

struct WebhookTag {
  static constexpr std::string_view prefix = "whk";
};
using WebhookId = Id<WebhookTag>;

struct Webhook {
  WebhookId id = {};
  std::string participant = {}, url = {}, description = {};
  std::vector<std::string> types = {};
  /// enabled; or disabled by a client, gone by its own answer 410, failed for too long.
  std::string state = {};
  /// Its secrets are made of these. The former one signs, too, until its end.
  std::string salt = {}, former_salt = {};
  Micros former_ends_at = 0;
  std::int64_t version = 0, after_seq = 0;
  Micros failing_since = 0;
  std::string created_by = {};
  Micros created_at = 0;
};

struct WebhookDelivery {
  std::int64_t number = 0;
  ClientEvent event = {};
  std::string state = "pending";  // or delivered, or failed
  Micros due_at = 0;
  int attempts = 0;
  Micros first_at = 0, last_at = 0;
  // Of the last try:
  int status = 0;
  std::string error = {};
  int took_ms = 0;

  bool succeeded() const { return status / 100 == 2; }
  /// Counts a try that began at this time and has left its `status`, and plans the next one.
  void tried(Micros at);
};

/// So long a delivery is tried, and so long a receiver may fail before it is switched off.
inline constexpr Micros webhook_patience = micros(std::chrono::hours(72));
}  // namespace settled
