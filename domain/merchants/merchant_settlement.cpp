#include "domain/merchants/merchant_settlement.hpp"

#include "domain/access/caller.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/wallets/fees.hpp"

namespace settled {
namespace {
constexpr const char* merchant_reference = "SETTLEMENT-";
}

std::int64_t payout_within(std::int64_t funds, const std::optional<FeeSchedule>& fees) {
  if (!fees) return std::max<std::int64_t>(0, funds);
  std::int64_t fits = 0;
  for (auto most = funds; fits < most;) {
    const auto middle = most - (most - fits) / 2;
    if (fee_of(*fees, middle) <= funds - middle)
      fits = middle;
    else
      most = middle - 1;
  }
  return fits;
}

SettlementOrder payout_for(const MerchantSettlement& settlement, const MerchantPlan& plan) {
  SettlementOrder order = payout_to(plan);
  order.obligation_id = order.purpose = merchant_reference + std::to_string(settlement.number);
  order.amount = settlement.amount;
  return order;
}

bool settles_a_merchant(const Settlement& s) {
  return is_slice(s.order) && s.caller == runtime_client &&
         s.order.obligation_id.starts_with(merchant_reference);
}

}  // namespace settled
