#pragma once
#include "messages/operating.hpp"
#include "messages/records.hpp"

namespace settled {

/// The approval that removes a merchant_hold, with the windows of that moment. Sent by actors/intake/intake
/// to ledger/commit/ledger_writer. Answered with MerchantHoldEnded. Refusals: illegal_transition, and those
/// of DecideRecord.
struct EndMerchantHold {
  DecideRecord approval;
  WindowGates gates;
};
struct MerchantHoldEnded {
  RecordsFound hold;
  std::vector<SettlementPtr> paid = {};  // between customers, in the same commit
};

}  // namespace settled
