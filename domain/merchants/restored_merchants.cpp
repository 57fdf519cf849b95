#include "domain/merchants/restored_merchants.hpp"

#include "domain/compliance/compliance_records.hpp"
#include "domain/records/restore_hold.hpp"

#include <algorithm>

namespace settled {
constinit const RecordType merchant_hold_type = restore_hold_type(
    "merchant_hold", "customers' money stays until the payments that a restore has lost are booked");

std::string merchant_hold(const Records& records) {
  const auto holds = records.in_force(merchant_hold_type.name, at_any_time);
  return holds.empty() ? "" : std::ranges::max(holds, {}, &Record::at)->name;
}

}  // namespace settled
