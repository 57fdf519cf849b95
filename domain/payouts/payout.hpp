// Payouts. A payout is its slices: each is a settlement that one bank pays from one treasury account. A slice
// that has provably paid nothing may be followed by others, and then it counts no more.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace settled {

inline constexpr std::size_t slices_max = 100;

/// What one account can pay over one connector.
struct PayoutSource {
  std::string connector;
  AccountId account;  // several sources may have the same
  std::int64_t funds = 0, slice_max = 0;
  bool working = true;
};

struct SliceCut {
  std::string connector;
  AccountId account;
  std::int64_t amount = 0;
};

/// One slice, if a source that works can pay it. Otherwise each source pays what it can, in their order;
/// those that work come first. Errors: operator_funds, and amount_above_max if it needs more than `most`
/// slices.
Result<std::vector<SliceCut>> cut_into_slices(const Money& amount, std::vector<PayoutSource> sources,
                                              std::size_t most);

/// A slice whose beneficiary lacks money that its client has ordered: no bank has paid it, or some of it has
/// come back unasked. It does not know what has followed the slice.
bool is_dead_letter(const Settlement& s);
/// Why this settlement is no dead letter that a client could dismiss, or replay.
std::optional<Refusal> cannot_dismiss(const Settlement& s);
std::optional<Refusal> cannot_replay(const Settlement& s);

/// Its replay needs two people.
bool failed_for_compliance(const Settlement& s);

/// REQUIRES: some of it has come back.
Text return_in_words(const Settlement& s);
}  // namespace settled
