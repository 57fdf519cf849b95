// A participant's address for events, and each event on its way there.
#pragma once
#include "domain/records/record.hpp"
#include "domain/refusal.hpp"
#include "domain/webhooks/client_event.hpp"
#include "text/words.hpp"

#include <array>
#include <map>
#include <optional>

namespace settled {

struct WebhookTag {
  static constexpr std::string_view prefix = "whk";
};
using WebhookId = Id<WebhookTag>;

/// A client disables or removes it. It is gone by its own answer 410, and has failed after
/// `webhook_patience`. `paused` is never stored: see `with_pause`.
enum class WebhookState : std::uint8_t { enabled, disabled, removed, gone, failed, paused };
inline constexpr auto webhook_states =
    std::to_array<std::string_view>({"enabled", "disabled", "removed", "gone", "failed", "paused"});
constexpr std::string_view to_string(WebhookState state) {
  return webhook_states.at(static_cast<std::size_t>(state));
}

enum class DeliveryState : std::uint8_t { pending, delivered, failed };
inline constexpr auto delivery_states = std::to_array<std::string_view>({"pending", "delivered", "failed"});
constexpr std::string_view to_string(DeliveryState state) {
  return delivery_states.at(static_cast<std::size_t>(state));
}

struct Webhook {
  WebhookId id = {};
  std::string participant = {}, url = {}, description = {};
  std::vector<std::string> types = {};
  WebhookState state = WebhookState::enabled;
  /// Its secrets are made of these. The former one signs, too, until its end.
  std::string salt = {}, former_salt = {};
  Micros former_ends_at = 0;
  std::int64_t version = 0, after_seq = 0;
  Micros failing_since = 0;
  std::string created_by = {};
  Micros created_at = 0;
  std::map<std::string, Micros> changed_with = {};  // by the id of a key: its last change
  Micros resumed_after = 0;    // the last departure after which a client has switched it on
  std::string paused_by = {};  // the client whose departure has paused it
};

/// Returns true if this client has made or changed the webhook, and so may have chosen its address.
bool was_shaped_by(const Webhook& webhook, const std::string& client, const Records& records);
struct WebhookDeparture {
  std::string client = {};
  Micros at = 0;  // 0: no such client has left
};
/// Returns the last of the clients that have made or changed it to be removed, or to lose the right to do so.
WebhookDeparture last_departure(const Webhook& webhook, const Records& records);
/// Returns a stored webhook as it is now. An enabled one is paused from such a departure until it is switched
/// on again. That follows from the records, so the commit that removes a client also pauses its webhooks.
Webhook with_pause(Webhook webhook, const Records& records);

/// For a participant that has so many already.
std::optional<Refusal> no_further_webhook(const std::string& participant, int has);
/// For a request that makes deliveries due.
std::optional<Refusal> cannot_deliver_to(const Webhook& webhook);
/// At another address, or when it is switched on again, its retries are due at once.
bool begins_anew(const Webhook& before, const std::string& url, WebhookState state);

struct WebhookDelivery {
  std::int64_t number = 0;
  ClientEvent event = {};
  DeliveryState state = DeliveryState::pending;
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
