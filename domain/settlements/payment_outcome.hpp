// What has become of the money, in the same few words for each kind of payment.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <array>

namespace settled {

enum class PaymentOutcome : std::uint8_t {
  pending,    // it waits, or is on its way
  in_doubt,   // a bank may have paid it
  succeeded,  // the payee has the money
  partial,    // it has ended, and only a part is paid, or a part has come back
  failed,     // it was not paid
  reversed,   // the payer has paid, and the money has gone back
};
inline constexpr std::array<std::string_view, 6> payment_outcome_names{"pending", "in_doubt", "succeeded",
                                                                       "partial", "failed",   "reversed"};
constexpr std::string_view to_string(PaymentOutcome outcome) {
  return payment_outcome_names.at(static_cast<std::size_t>(outcome));
}

/// Nothing more happens to it by itself.
constexpr bool has_ended(PaymentOutcome outcome) { return outcome > PaymentOutcome::in_doubt; }

PaymentOutcome outcome_of(const Settlement& s);

/// The one word that every page and command shows for the state of a payment: one of `payment_stages`.
/// `deciding` is its settlement that is still open, or else the last one.
std::string_view stage_of(PaymentOutcome outcome, const Settlement& deciding);
inline constexpr const char* payment_stages =
    "waiting|in_review|in_progress|in_doubt|paid|partly_paid|partly_returned|failed|expired|cancelled|"
    "returned|refunded";

/// Of a payout or a file, from the outcomes of its parts.
class OutcomeOfParts {
 public:
  void add(PaymentOutcome part, bool is_there = true) {
    seen_.at(static_cast<std::size_t>(part)) |= is_there;
  }
  PaymentOutcome get() const;

 private:
  std::array<bool, payment_outcome_names.size()> seen_{};
};

}  // namespace settled
