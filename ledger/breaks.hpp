// Open breaks: disagreements between our ledger and a bank, and payments that are in doubt for too long. A
// settlement has at most one open break of each kind.
#pragma once
#include "ledger/ledger_core.hpp"
#include "ledger/ledger_store.hpp"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace settled {

class Breaks {
 public:
  // Kinds, as the database and the API name them.
  static constexpr const char* unknown_outcome = "unknown_outcome";  // in doubt or in process for too long
  static constexpr const char* late_success = "late_success";        // the bank paid what has ended here
  static constexpr const char* late_refusal = "late_refusal";        // the bank did not pay what is COMPLETED
  static constexpr const char* failure_ahead = "failure_ahead";      // the order will soon expire
  static constexpr const char* contradiction = "contradiction";      // "not found" after "accepted"
  /// Two amounts under one reference at the hub. It has no settlement: its own id stands in that place.
  static constexpr const char* notice_conflict = "notice_conflict";

  explicit Breaks(const std::vector<OpenBreak>& known) {
    for (const OpenBreak& b : known) open_.emplace(std::pair{b.kind, b.settlement}, b.id);
  }

  const BreakId* find(const char* kind, SettlementId settlement) const;
  bool contains(BreakId id) const { return place_of(id) != open_.end(); }

  /// Does nothing if the settlement has an open break of this kind.
  void open(BreakId id, std::string kind, const SettlementPtr& s, std::string detail, Micros at,
            LedgerCore& core, LedgerBatch& batch);
  /// REQUIRES: contains(id).
  void close(BreakId id, const std::string& by, const std::string& reason, Micros at, LedgerCore& core,
             LedgerBatch& batch);
  /// REQUIRES: contains(id).
  void note(BreakId id, const std::string& by, const std::string& text, Micros at, LedgerCore& core,
            LedgerBatch& batch) const;

 private:
  using Open = std::map<std::pair<std::string, SettlementId>, BreakId>;
  Open::const_iterator place_of(BreakId id) const;

  Open open_;
};

}  // namespace settled
