// Brings each event of the log to a stream of NATS, at least once and in order. The log is the queue.
//
// NATS acknowledges a message before it is on the disk. So we keep the number that the stream has given our
// last event. If the stream ends before that number, it has lost so many, and they go again.
#pragma once
#include "delivery/nats/jetstream.hpp"
#include "messages/delivery/nats.hpp"
#include "telemetry/log_readers.hpp"

#include <chrono>
#include <functional>

namespace settled {

/// For one thread.
class NatsPublisher {
 public:
  using BodyOf = std::function<std::string(const EventView&)>;
  NatsPublisher(NatsConfig config, std::unique_ptr<NatsStore> store, LogReaders& readers, BodyOf body_of)
      : config_(std::move(config)),
        store_(std::move(store)),
        readers_(readers),
        body_of_(std::move(body_of)) {}

  /// Does what is due, and returns the pause until the next round.
  std::chrono::milliseconds round();
  /// It is durable when this returns, also while NATS is away. Throws if the database fails.
  EventsResent resend(std::int64_t from);

 private:
  void load();
  void move_to(NatsPlace place);
  /// True if more events wait.
  bool publish_next();
  NatsMessage message_of(EventView event, std::size_t body_max) const;

  const NatsConfig config_;
  const std::unique_ptr<NatsStore> store_;
  LogReaders& readers_;
  const BodyOf body_of_;
  std::unique_ptr<JetStream> stream_;
  NatsPlace place_;
  int at_once_ = 1;  // 1 after a failure: the server then names the cause, and not a broken order
  std::chrono::steady_clock::time_point look_at_;
  std::string trouble_;
};
}  // namespace settled
