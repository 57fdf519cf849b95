#include "domain/merchants/restored_merchants.hpp"

#include "domain/access/caller.hpp"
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

std::string hold_of_restore_since(const Records& records, Micros since) {
  std::string latest;
  for (const auto name : records.names(merchant_hold_type.name)) {
    const Record& set = records.history(merchant_hold_type.name, name).front();
    if (set.changed_by != runtime_client || set.at <= since) continue;
    since = set.at;
    latest = name;
  }
  return latest;
}

}  // namespace settled
