// The fees that a statement states, inside the line of a payment or as lines of their own. Each statement has
// two groups of them. The agreed fees are within their connector's price, and the ledger books their sum by
// itself. The sum of the others is one break.
#pragma once
#include "domain/ids.hpp"
#include "domain/reconciliation/match_terms.hpp"

#include <map>
#include <span>

namespace settled {

/// A larger fee is a difference like any other. So the fees of the largest statement fit into one sum.
inline constexpr std::int64_t stated_fee_max = 100'000'000'000;

struct StatedFee {
  std::int64_t statement = 0, amount = 0;
  SettlementId payment = {};  // none: it names no payment of this account
  std::int64_t price = 0;     // the most that this payment may cost
  bool agreed = false;
  std::int64_t group = 0;
};

/// Marks the fees that keep their payment within its price, together with its earlier ones. `earlier` has the
/// sums that other comparisons have found.
void mark_agreed_fees(std::span<StatedFee> fees, std::map<SettlementId, std::int64_t> earlier);

/// A group of fees whose bookings do not add up to them.
struct UnbookedFees {
  std::int64_t id = 0;
  std::int64_t amount = 0;  // It is negative if a statement was taken back after its fees were booked.
  std::int64_t count = 0, bookings = 0;
  std::int64_t unnamed = 0;  // the part that names no payment
  DayNumber day = 0;
  bool agreed = false, evidence = false;

  ItemName name() const { return {ItemName::Of::fees, id}; }
};

}  // namespace settled
