// Brings the events of the log to all webhooks, at least once.
//
//   log ── cursor of each webhook ──► deliveries ── when due, with their objects ──► receiver
//
// A cursor moves on only while its receiver keeps up. So the log is the queue of one that is slow or dead,
// and it costs no rows.
#pragma once
#include "delivery/webhooks/receiver.hpp"
#include "messages/delivery/delivery_store.hpp"
#include "messages/records.hpp"
#include "telemetry/log_readers.hpp"

#include <map>

namespace settled {

/// A participant as it reads events.
struct EventAudience {
  std::vector<std::string> parties;  // see EventChoice
  std::function<std::string(const ClientEvent&, const EventObject&)> body_of;
};

struct DispatcherLinks {
  Clock clock, steady;
  bool only_public = true;
  bool is_rehearsal = false;        // Then no receiver is called.
  std::string own_key, former_key;  // of which secrets are made; the second may be empty
  std::function<std::shared_ptr<const Records>()> records;  // they have participants and clients
  /// Nothing: there is no such participant, and its events wait.
  std::function<std::optional<EventAudience>(const Records&, const std::string& participant)> audience_of;
  std::function<void(const WebhookDelivery&)> on_tried;
  std::function<void(const LogReaders::Place&)> on_slowest;
};

/// For one thread.
class WebhookDispatcher {
 public:
  WebhookDispatcher(std::unique_ptr<DeliveryStore> store, DispatcherLinks links)
      : store_(std::move(store)), links_(std::move(links)), line_(links_.only_public, links_.clock) {}

  /// Does what is due, and returns the pause until the next round.
  std::chrono::milliseconds round();
  /// A webhook has changed in the store.
  void load_again() { loaded_with_.reset(); }

 private:
  struct Lane {
    explicit Lane(ReceiverLine& line) : receiver(std::make_shared<WebhookReceiver>(line)) {}
    ~Lane() { receiver->close(); }
    Lane(const Lane&) = delete;
    Lane& operator=(const Lane&) = delete;

    const std::shared_ptr<WebhookReceiver> receiver;
    Webhook webhook;  // its `after_seq` is the stored one
    EventAudience audience;
    EventChoice choice;
    std::int64_t cursor = 0;
    bool has_backlog =
        true;  // the store may have deliveries that were never tried, and that the receiver has not got
    bool down = false;
    Micros due_at = 0;  // the store has nothing to send before
    Micros rests_until = 0;
  };

  void load();
  LogReaders::Place slowest() const;
  /// Each returns true if more work is near.
  bool read_log();
  bool serve(Lane& lane);
  void read_page(std::int64_t after, std::int64_t until);
  void judge(Lane& lane, const WebhookReceiver::Progress& progress);
  void hand_over(Lane& lane, const std::vector<std::int64_t>& under_way, std::size_t most);

  const std::unique_ptr<DeliveryStore> store_;
  const DispatcherLinks links_;
  ReceiverLine line_;
  std::map<WebhookId, Lane> lanes_;  // behind the line, so that they close before it goes
  std::shared_ptr<const Records> loaded_with_;
  bool in_trouble_ = false;
  Micros purge_at_ = 0;
};
}  // namespace settled
