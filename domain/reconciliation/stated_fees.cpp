#include "domain/reconciliation/stated_fees.hpp"

namespace settled {

void mark_agreed_fees(std::span<StatedFee> fees, std::map<SettlementId, std::int64_t> earlier) {
  for (StatedFee& fee : fees) {
    if (!fee.payment || fee.price == 0) continue;
    std::int64_t& so_far = earlier[fee.payment];
    fee.agreed = fee.amount <= fee.price - so_far;
    if (fee.agreed) so_far += fee.amount;
  }
}

}  // namespace settled
