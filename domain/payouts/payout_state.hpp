// How a payout stands. The view payout_slices decides it for each slice, and the whole follows from them.
#pragma once
#include "domain/bank_files/bank_file.hpp"
#include "domain/settlements/payment_outcome.hpp"
#include "text/words.hpp"

#include <array>

namespace settled {

/// None: it is an order between banks in a file.
enum class SliceState : std::uint8_t {
  none,
  pending,
  queued,
  sent,
  unknown,
  settled,
  failed,
  cancelled,
  returned,
  partly_returned
};
inline constexpr auto slice_states =
    std::to_array<std::string_view>({"", "pending", "queued", "sent", "unknown", "settled", "failed",
                                     "cancelled", "returned", "partly_returned"});
constexpr std::string_view to_string(SliceState state) {
  return slice_states.at(static_cast<std::size_t>(state));
}

enum class PayoutState : std::uint8_t {
  PENDING,
  PROCESSING,
  COMPLETED,
  PARTIAL,
  FAILED,
  CANCELLED,
  RETURNED
};
inline constexpr auto payout_states = std::to_array<std::string_view>(
    {"PENDING", "PROCESSING", "COMPLETED", "PARTIAL", "FAILED", "CANCELLED", "RETURNED"});
constexpr std::string_view to_string(PayoutState state) {
  return payout_states.at(static_cast<std::size_t>(state));
}

struct SliceView {
  FiledPayment filed;
  SliceState status = SliceState::none;
  bool followed = false;  // another bank or a replay has taken its place

  const Settlement& settlement() const { return filed.settlement; }
  /// Its payee has money of it.
  bool has_paid() const { return status == SliceState::settled || status == SliceState::partly_returned; }
  bool can_be_recalled() const {
    return filed.file && (has_paid() || status == SliceState::sent || status == SliceState::unknown);
  }
};
/// The first slice comes first.
using PayoutView = std::vector<SliceView>;

/// Null: all have ended.
const SliceView* open_slice_of(const PayoutView& payout);
PayoutState payout_state(const PayoutView& payout);
PaymentOutcome outcome_of(const PayoutView& payout);

}  // namespace settled
