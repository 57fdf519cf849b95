// A booking by hand that has a payment's reference.
#pragma once
#include "ledger/state/hand_bookings.hpp"

#include <algorithm>
#include <array>

namespace settled {

/// True if it has another amount than this payment, and other payments are asked about it too. It may then be
/// a sum under the first one's reference, of which they take their own parts back.
inline bool may_be_a_sum(const HandBookings& all, const HandBooking& booking, const Settlement& s) {
  using enum HandBookings::Trace;
  const auto more = size_of(booking.postings.front()) - s.order.amount.minor;
  return more != 0 && more != s.fee && more != -s.fee &&
         std::ranges::any_of(booking.postings, [&](const Posting& made) {
           return std::ranges::any_of(std::array{debit, credit, funding}, [&](auto trace) {
             return all.traces(made.account, trace).contains(booking.journal);
           });
         });
}

}  // namespace settled
