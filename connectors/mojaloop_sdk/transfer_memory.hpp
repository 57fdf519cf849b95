// What the connector remembers of transfers. After a restart it knows nothing of this. That costs time, and
// never money.
#pragma once
#include "connectors/boot_clock.hpp"

#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>

namespace settled {

/// Thread-safe.
class TransferMemory {
 public:
  /// The payee is found, and the transfer waits for our acceptance. A question to the SDK would end it.
  struct Found {
    bool quoted = false;  // the quote is there, too: the SDK accepts payees by itself
    BootClock::time_point until;
  };
  void add(const std::string& id, Found found);
  /// Each transfer is taken once. So its quote is accepted once: the SDK answers a second acceptance with an
  /// error, while the money moves.
  std::optional<Found> take(const std::string& id);
  bool waits(const std::string& id) const;

  /// The hub has just said that it does not know this transfer. Returns how long ago it said so for the first
  /// time.
  BootClock::duration unknown_for(const std::string& id);

 private:
  // Answers come on the thread of the HTTP client, which is no actor.
  mutable std::mutex mutex_;
  std::unordered_map<std::string, Found> found_;
  std::unordered_map<std::string, BootClock::time_point> unknown_since_;
  std::size_t clean_at_ = 1'000;  // with so many entries, old ones are removed
};

}  // namespace settled
