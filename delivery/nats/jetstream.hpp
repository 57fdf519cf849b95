// One connection to one stream of NATS. It is not opened again: after an exception, make another.
#pragma once
#include "config/nats.hpp"

#include <memory>
#include <span>

namespace settled {

struct NatsMessage {
  std::string subject, id, body;
};

/// Each function blocks for a few seconds at most, and throws std::runtime_error.
class JetStream {
 public:
  explicit JetStream(const NatsConfig& config);
  ~JetStream();
  JetStream(const JetStream&) = delete;
  JetStream& operator=(const JetStream&) = delete;

  struct State {
    std::int64_t last_message = 0;
    std::size_t body_max = 0;
  };
  /// Makes the stream if it is not there.
  State look();
  /// Returns the number of the last one, when the stream has them all. It never has one without those before
  /// it. `after` is what `look` has said. REQUIRES: there is a message.
  std::int64_t publish(std::span<const NatsMessage> messages, std::int64_t after);

 private:
  struct Handles;
  const NatsConfig& config_;
  const std::unique_ptr<Handles> nats_;
};
}  // namespace settled
