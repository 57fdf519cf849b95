// One name for whatever waits for approval, wherever it is stored.
#pragma once
#include "domain/ids.hpp"

#include <optional>
#include <string>

namespace settled {

/// Exactly one of its parts is set.
struct ApprovalId {
  ActionId action = {};              // a decision about payments: "act_…"
  BulkId payroll = {};               // "blk_…"
  SettlementId payment = {};         // a payment that waits for its participant's own approver: "set_…"
  std::string kind = {}, name = {};  // a change of a record: "fee_schedule:XOF"

  static std::optional<ApprovalId> from(std::string_view text);
};

inline std::string approval_of_record(std::string_view kind, std::string_view name) {
  return std::string(kind).append(1, ':').append(name);
}

}  // namespace settled
