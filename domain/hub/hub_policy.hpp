// The settings that say when a settlement of the hub is closed.
#pragma once
#include <chrono>
#include <cstdint>
#include <string_view>

namespace settled {

/// Whose notices close a settlement.
enum class HubQuorum : std::uint8_t {
  all,                  // of all that owe or get money
  net_debtors,          // of all that owe money
  amount,               // of so many that they have HubPolicy::percent of the money, in each currency
  notice_and_evidence,  // all, and a bank's statement shows each payment
};
std::string_view to_string(HubQuorum quorum);

struct HubPolicy {
  HubQuorum quorum = HubQuorum::all;
  int percent = 100;  // of HubQuorum::amount
  /// The cut-off for notices: so long after the hub has made the settlement.
  std::chrono::seconds notice_within{14'400};
  /// So long before the cut-off, an event names those that are missing.
  std::chrono::seconds remind_before{3'600};
};

}  // namespace settled
