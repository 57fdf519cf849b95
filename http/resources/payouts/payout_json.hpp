// Payouts and their slices as a client may read them. Our banks, accounts and files are for the house alone.
#pragma once
#include "api/access/viewer.hpp"
#include "messages/payouts.hpp"

namespace settled {

class PendingRequest;

/// A function of the first commit alone, so that a repeated request gets the same bytes.
void append_payout_receipt(std::string& out, const Settlement& first);
void append_payout(std::string& out, const PayoutView& payout, const Viewer& viewer);
void answer_slices(PendingRequest& asker, const SlicePage& page);

extern const char* const payout_schemas;
}  // namespace settled
