// Decisions that one person has asked for and a second person has not approved yet. A settlement has at most
// one. Besides, it may be in lists.
#pragma once
#include "ledger/state/ledger_core.hpp"
#include "messages/operating.hpp"

#include <map>
#include <unordered_map>
#include <vector>

namespace settled {

class PendingActions {
 public:
  explicit PendingActions(const std::vector<OperatorAction>& pending) {
    for (const OperatorAction& a : pending) keep(a);
  }

  const OperatorAction* of(SettlementId settlement) const;
  /// The action that the request names, directly or by its settlement.
  const OperatorAction* find(const ApproveAction& request) const;
  std::vector<OperatorAction> all() const;
  const std::map<ActionId, OperatorAction>& lists() const { return lists_; }
  /// The oldest list, if there are so many that a new one must take its place. Null: there is room.
  const OperatorAction* list_to_drop() const {
    return lists_.size() < lists_max ? nullptr : &lists_.begin()->second;
  }

  /// REQUIRES: the settlement has no pending action.
  void add(const OperatorAction& action, LedgerCore& core, LedgerBatch& batch);
  /// For one that is approved at once, and never waits.
  static void add_approved(const OperatorAction& action, LedgerCore& core, LedgerBatch& batch);
  /// Ends a pending action without a decision.
  void supersede(OperatorAction action, Micros at, LedgerCore& core, LedgerBatch& batch);
  /// `action` is the pending one with what is to be recorded of its end: state, second person, time.
  void end(OperatorAction action, Micros at, LedgerCore& core, LedgerBatch& batch,
           std::string_view why_rejected = {});

 private:
  static constexpr std::size_t lists_max = 100;
  void keep(const OperatorAction& action) {
    if (action.settlements.empty())
      by_settlement_.emplace(action.settlement, action);
    else
      lists_.emplace(action.id, action);
  }

  std::unordered_map<SettlementId, OperatorAction> by_settlement_;
  std::map<ActionId, OperatorAction> lists_;  // the oldest first
};

}  // namespace settled
