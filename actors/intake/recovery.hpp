// How far the recovery of one start has come: which of the settlements that were in flight then still have to
// ask their banks, and which are final by now.
#pragma once
#include "messages/operating.hpp"

#include <cstddef>
#include <unordered_map>

namespace settled {

class StartRecovery {
 public:
  explicit StartRecovery(Micros started_at = 0) { report_.started_at = started_at; }

  /// For each settlement that the ledger had at the start; then `all_taken_up`.
  void take_up(const Settlement& s);
  void all_taken_up() { loaded_ = true; }
  bool loaded() const { return loaded_; }

  /// Its bank has answered, or its actor has ended and no longer waits for the answer.
  void asked(SettlementId id);
  /// It is final.
  void ended(SettlementId id);
  /// Settlements that have not asked their banks yet.
  std::size_t to_ask() const { return to_ask_; }

  /// True from the moment when all are taken up and none has to ask, until `end`.
  bool can_end() const { return loaded_ && to_ask_ == 0 && !report_.done; }
  void end(Micros now);
  bool done() const { return report_.done; }

  /// Without the number of parked settlements.
  RecoveryReport report() const;

 private:
  std::unordered_map<SettlementId, bool> left_;  // not final yet; true: it has to ask its bank
  std::size_t to_ask_ = 0;
  bool loaded_ = false;
  RecoveryReport report_;
};

}  // namespace settled
