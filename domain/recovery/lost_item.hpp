// The one list of a recovery: everything that a restore has left unexplained.
#pragma once
#include "domain/records/words.hpp"
#include "domain/recovery/seen_payment.hpp"

#include <set>

namespace settled {

struct LostItem {
  enum class Kind : std::uint8_t {
    control,    // A freeze or a sanctions list is lost. Nothing else is decided before it.
    record,     // Another setting is lost.
    line,       // A statement has a line that the books do not have.
    transfer,   // The data folder has kept a payment inside the ledger.
    sent,       // The data folder has kept a payment to a bank or an operator, and no line shows it yet.
    order,      // The backup has an order that was not sent then.
    statement,  // An account has had no statement since the restore.
    warning,    // Nothing can be decided about it, but the signers must know it.
  };
  Kind kind = Kind::warning;
  std::string id;
  Text what;
  Micros since = 0;   // A sign-off covers no item that is newer than its request.
  Money amount = {};  // That of a line is below zero for a debit.
  /// The customer's account that pays or receives it, as far as it is known.
  AccountId account = {};
  /// The references that a line uses up when it is booked.
  std::vector<std::string> references = {};
  bool can_be_replayed = false, can_be_booked = false;
  std::string skipped_because = {};  // in the last decision
  LostPayment kept = {};             // of a transfer
};
std::string_view to_string(LostItem::Kind kind);

struct LostItems {
  std::vector<LostItem> all;  // in the order of their kinds; transfers in their old order
  /// The quarantine that a restart has to lift first.
  std::optional<std::int64_t> quarantine = {};
  std::string hold = {};  // The name of the merchant_hold; it is empty after the sign-off.

  /// Returns what people do next, with its command. It is empty if nothing is left to do.
  Text next_step() const;
  /// Returns the first control that a decision with these waivers would pass over, or null.
  const LostItem* first_control(const std::set<std::string>& waived = {}) const;
};

/// Returns what the second person reads about a decision or the sign-off.
InWords recovery_in_words(const Record& proposal, const LostItems& list, const AccountOf& account_of);

}  // namespace settled
