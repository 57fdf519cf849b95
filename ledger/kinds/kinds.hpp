// Plans a settlement by its flow: whose it is, which way it takes, which accounts it moves, and its fee. Each
// flow has a file in this folder. A plan changes nothing in the ledger.
#pragma once
#include "ledger/checks/funds_check.hpp"
#include "ledger/checks/route_chooser.hpp"
#include "ledger/checks/slicer.hpp"

#include <span>

namespace settled {

/// What a plan may read.
struct PlanFacts {
  const LedgerBookSettings& settings;
  const LedgerCore& core;
  const RecordBook& records;
  const OpenOrders& open;
  const FundsCheck& funds;
  const RouteChooser& routes;
  const Slicer& slicer;
};

/// A settlement that is being planned.
struct Draft {
  Settlement& s;
  SettlementPtr original = {};                   // the payment that it gives back
  bool on_us = false;                            // its connector settles in this ledger
  std::span<const std::string> full_rails = {};  // connectors that have no room for it
  std::string route = {};                        // the choice of its route with the reasons, for an event
  std::vector<SliceCut> slices = {};             // of a payout
  const Settlement* before = nullptr;            // the settlement that it follows
};

using Objection = std::optional<Refusal>;

/// Completes the settlement, or says why it cannot be made. An account of the house that was never needed
/// stays empty.
Objection plan(const PlanFacts& facts, Draft& draft);

struct PlannedPart {
  Settlement s;
  std::string idempotency_key;
};
/// Returns the parts into which a planned payout was cut, and nothing for any other order. Its client knows
/// the first.
std::vector<PlannedPart> parts_of(const PlanFacts& facts, const Draft& draft, const std::string& key);

Objection plan_between_banks(const PlanFacts& facts, Draft& draft);
Objection plan_bank_collection(const PlanFacts& facts, Draft& draft);
Objection plan_bank_payout(const PlanFacts& facts, Draft& draft);
Objection plan_bank_reversal(const PlanFacts& facts, Draft& draft);
Objection plan_transfer(const PlanFacts& facts, Draft& draft);
Objection plan_refund(const PlanFacts& facts, Draft& draft);
Objection plan_from_another_house(const PlanFacts& facts, Draft& draft);
Objection plan_to_another_house(const PlanFacts& facts, Draft& draft);
Objection plan_collection(const PlanFacts& facts, Draft& draft);
Objection plan_late_collection(const PlanFacts& facts, Draft& draft);
Objection plan_repayment(const PlanFacts& facts, Draft& draft);
Objection plan_disbursement(const PlanFacts& facts, Draft& draft);
Objection plan_operator_collection(const PlanFacts& facts, Draft& draft);
Objection plan_operator_payout(const PlanFacts& facts, Draft& draft);
Objection plan_operator_reversal(const PlanFacts& facts, Draft& draft);
Objection plan_payout_slice(const PlanFacts& facts, Draft& draft);
Objection plan_own_transfer(const PlanFacts& facts, Draft& draft);
Objection plan_refund_collection(const PlanFacts& facts, Draft& draft);

/// Why a repayment that had failed cannot be booked after all: others have taken its place.
Objection cannot_repay_late(const PlanFacts& facts, const Settlement& repayment,
                            const Settlement& collection);

}  // namespace settled
