// The hash chain over events: each hash covers the event and the hash before. So a changed event is found.
#pragma once
#include "ledger/state/ledger_batch.hpp"

#include <string>
#include <string_view>

namespace settled {

/// The text that a hash covers. The SQL function event_text gives the same text.
std::string event_text(const EventRow& event);

/// Gives each event its number and its hash.
class EventChain {
 public:
  EventChain() = default;
  EventChain(std::int64_t last_seq, Digest last_hash, bool started)
      : seq_(last_seq), hash_(last_hash), started_(started) {}
  /// REQUIRES: `payload` is a JSON object. The chain adds the batch's `cause` to it.
  void append(LedgerBatch& batch, Micros at, std::string_view kind, const Uuid& subject, std::string payload);
  std::int64_t last_seq() const { return seq_; }
  const Digest& last_hash() const { return hash_; }

 private:
  std::int64_t seq_ = 0;
  Digest hash_{};
  bool started_ = false;
};

}  // namespace settled
