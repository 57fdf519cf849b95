#include "domain/work/approval_id.hpp"

namespace settled {

std::optional<ApprovalId> ApprovalId::from(std::string_view text) {
  if (const auto id = ActionId::from(text)) return ApprovalId{.action = *id};
  if (const auto id = BulkId::from(text)) return ApprovalId{.payroll = *id};
  if (const auto id = SettlementId::from(text)) return ApprovalId{.payment = *id};
  const auto colon = text.find(':');
  if (colon == text.npos || colon == 0) return std::nullopt;
  return ApprovalId{.kind = std::string(text.substr(0, colon)), .name = std::string(text.substr(colon + 1))};
}

}  // namespace settled
