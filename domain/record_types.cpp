// All types of records. A new one is a line here.
#include "domain/access.hpp"
#include "domain/access_key.hpp"
#include "domain/bulk_limits.hpp"
#include "domain/connector_hold.hpp"
#include "domain/decisions.hpp"
#include "domain/fees.hpp"
#include "domain/funding.hpp"
#include "domain/mandate.hpp"
#include "domain/number_plan.hpp"
#include "domain/operators.hpp"
#include "domain/risk.hpp"
#include "domain/rule_records.hpp"
#include "domain/wallet_limits.hpp"
#include "domain/way.hpp"

#include <array>

namespace settled {

std::span<const RecordType> record_types() {
  static const std::array all{participant_type,   client_type,        key_type,         fee_schedule_type,
                              wallet_limits_type, operator_type,      routing_type,     connector_hold_type,
                              funding_type,       risk_rule_type,     bulk_limits_type, window_type,
                              calendar_type,      bank_type,          mandate_type,     notice_type,
                              account_terms_type, break_closing_type, number_plan_type};
  return all;
}

}  // namespace settled
