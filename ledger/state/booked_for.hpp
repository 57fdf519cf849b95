// Why the ledger has made a journal that is no settlement, and what that journal belongs to.
#pragma once
#include "domain/ids.hpp"
#include "domain/reconciliation/match_terms.hpp"

namespace settled {

struct BookedFor {
  /// The column `booked_as` of `journal_entries` has these names.
  struct As {
    static constexpr std::string_view closed_break = "break",  // the difference that a statement shows
        break_of_payment = "break_of_payment",                 // the same, as a fact of a payment
        owner = "owner",                                       // an item in suspense goes to its owner
        rule = "rule",                                         // a deposit that a statement shows
        agreed_fees = "agreed_fees",                           // of one statement
        arrival = "arrival", false_arrival = "false_arrival",  // of a treasury transfer
        not_credited = "not_credited",                         // an incoming payment leaves suspense
        reversal = "reversal",                                 // an operator has taken a sale back
        reversal_fee = "reversal_fee", reversal_tax = "reversal_tax",  // what goes back with that
        debt = "debt",                                                 // a wallet's debt rises or is repaid
        payment = "payment",                                           // any other correction of a payment
        by_hand = "by_hand";
  };

  std::string_view as = {};  // It is empty for a client's deposit.
  /// Makes the journal unique. It has a blank, which no client's key has. Nothing reads a meaning out of it.
  std::string key = {};
  std::optional<ItemName> item = {};
  BreakId of_break = {};
  SettlementId payment = {};
};

/// Returns the cause of a booking that a payment has at most once, such as the return of its fee.
inline BookedFor correction_of(SettlementId payment, std::string_view what) {
  return {.as = what == BookedFor::As::not_credited ? BookedFor::As::not_credited : BookedFor::As::payment,
          .key = std::string(what) + " of " + payment.text(),
          .payment = payment};
}

}  // namespace settled
