#include "domain/merchants/restored_merchants.hpp"

#include "domain/bank.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/merchants/merchant_plan.hpp"
#include "domain/records/restore_hold.hpp"

#include <algorithm>

namespace settled {
constinit const RecordType merchant_hold_type = restore_hold_type(
    "merchant_hold", "merchants' money stays until the settlements that a restore has lost are booked");

std::string merchant_hold(const Records& records) {
  const auto holds = records.in_force(merchant_hold_type.name, at_any_time);
  return holds.empty() ? "" : std::ranges::max(holds, {}, &Record::at)->name;
}

bool is_known_to_use_plans(const Records& records) {
  // One person can change a hold's value, so its first version counts.
  const auto is_for_a_lost_plan = [&](const Record* hold) {
    return records.history(hold->kind, hold->name).front().value == hold_for_lost_plan;
  };
  return !records.names(merchant_plan_type.name).empty() ||
         std::ranges::any_of(records.in_force(merchant_hold_type.name, at_any_time), is_for_a_lost_plan);
}

bool pays_for_wallets(const Account& ours) {
  return ours.kind == AccountKind::treasury || (ours.kind == AccountKind::nostro && operator_code(ours.bank));
}

}  // namespace settled
