#include "ledger/kinds/kinds.hpp"

namespace settled {

Objection plan(const PlanFacts& facts, Draft& draft) {
  switch (draft.s.order.flow) {
    case Flow::between_banks:
      return plan_between_banks(facts, draft);
    case Flow::bank_collection:
      return plan_bank_collection(facts, draft);
    case Flow::bank_payout:
      return plan_bank_payout(facts, draft);
    case Flow::bank_reversal:
      return plan_bank_reversal(facts, draft);
    case Flow::transfer:
      return plan_transfer(facts, draft);
    case Flow::refund:
      return plan_refund(facts, draft);
    case Flow::to_another_house:
      return plan_to_another_house(facts, draft);
    case Flow::collection:
      return plan_collection(facts, draft);
    case Flow::late_collection:
      return plan_late_collection(facts, draft);
    case Flow::repayment:
      return plan_repayment(facts, draft);
    case Flow::disbursement:
      return plan_disbursement(facts, draft);
    case Flow::operator_collection:
      return plan_operator_collection(facts, draft);
    case Flow::operator_payout:
      return plan_operator_payout(facts, draft);
    case Flow::refund_collection:
      return plan_refund_collection(facts, draft);
    case Flow::refund_payout:
    case Flow::refund_reversal:
    case Flow::operator_reversal:
      return plan_operator_reversal(facts, draft);
    case Flow::payout_slice:
      return plan_payout_slice(facts, draft);
    case Flow::from_another_house:
    case Flow::not_credited:
      return plan_from_another_house(facts, draft);
    case Flow::own_transfer:
    case Flow::own_outside:
      return plan_own_transfer(facts, draft);
  }
  ensure(false, "each flow has its plan");
  return std::nullopt;
}
}  // namespace settled
