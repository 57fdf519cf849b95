// Payouts and their slices as a client may read them. Our banks, accounts and files are for the house alone.
#pragma once
#include "api/access/viewer.hpp"
#include "http/json/shape.hpp"
#include "messages/payouts.hpp"

namespace settled {

class PendingRequest;

template <>
inline PayoutView blank() {
  return {SliceView{}};
}

/// A function of the first commit alone, so that a repeated request gets the same bytes.
void payout_receipt_shape(Shape out, const Settlement& first);
void payout_shape(Shape out, const PayoutView& payout, const Viewer& viewer);
void answer_slices(PendingRequest& asker, const SlicePage& page);

std::string_view stage_of_payout(const PayoutView& payout);

}  // namespace settled
