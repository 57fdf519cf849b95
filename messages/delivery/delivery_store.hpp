// What the sender of webhooks asks of the database.
#pragma once
#include "messages/webhooks.hpp"

namespace settled {

/// Each function blocks, and is one transaction. If it throws, its change may have happened or not.
class DeliveryStore {
 public:
  virtual ~DeliveryStore() = default;

  virtual std::vector<Webhook> enabled_webhooks() = 0;
  virtual std::int64_t end_of_log() = 0;
  virtual std::vector<LoggedEvent> events(std::int64_t after, std::int64_t until) = 0;
  virtual std::vector<EventObject> objects_of(const std::vector<ClientEvent>& events) = 0;

  struct Share {
    WebhookId webhook;
    std::vector<const ClientEvent*> events = {};
  };
  /// Makes the deliveries, and moves the cursors of these webhooks on.
  virtual void queue(const std::vector<Share>& shares, std::int64_t until) = 0;
  /// In the order in which they are due, also those that are not due yet.
  virtual std::vector<WebhookDelivery> pending(WebhookId webhook, const std::vector<std::int64_t>& except,
                                               std::size_t limit) = 0;
  virtual void record(WebhookId webhook, const std::vector<WebhookDelivery>& tried) = 0;
  /// Its `failing_since` and `state`, unless a client has changed it meanwhile.
  virtual void record_health(const Webhook& webhook) = 0;
  /// Makes those retries due now whose first try was at `since` or later.
  virtual void hurry(WebhookId webhook, Micros since, Micros now) = 0;
  /// Deletes some old deliveries. True if there may be more.
  virtual bool purge() = 0;
};
}  // namespace settled
