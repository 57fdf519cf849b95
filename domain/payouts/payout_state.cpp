#include "domain/payouts/payout_state.hpp"

#include <set>

namespace settled {

const SliceView* open_slice_of(const PayoutView& payout) {
  const auto at = std::ranges::find_if(
      payout, [](const SliceView& one) { return !final_status(one.settlement().status); });
  return at == payout.end() ? nullptr : &*at;
}

PayoutState payout_state(const PayoutView& payout) {
  using enum PayoutState;
  std::set<SliceState> states;
  for (const SliceView& slice : payout)
    if (!slice.followed) states.insert(slice.status);
  const auto all_are = [&](SliceState state) { return states.size() == 1 && states.contains(state); };
  if (open_slice_of(payout)) return all_are(SliceState::pending) ? PENDING : PROCESSING;
  if (all_are(SliceState::settled)) return COMPLETED;
  if (states.contains(SliceState::settled) || states.contains(SliceState::partly_returned)) return PARTIAL;
  if (all_are(SliceState::cancelled)) return CANCELLED;
  return all_are(SliceState::returned) ? RETURNED : FAILED;
}

PaymentOutcome outcome_of(const PayoutView& payout) {
  OutcomeOfParts slices;
  for (const SliceView& slice : payout) slices.add(outcome_of(slice.settlement()), !slice.followed);
  return slices.get();
}

}  // namespace settled
