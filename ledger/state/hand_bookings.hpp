// Money that people have booked without a payment after a restore: by closing a break, by a funding or by an
// entry.
#pragma once
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/postings.hpp"

#include <map>
#include <string>
#include <vector>

namespace settled {

/// So long after a restore, and after the end of its merchant_hold, people are taken to book what it has
/// lost.
inline constexpr int recovery_days = 31;

struct HandBooking {
  JournalId journal;
  /// Without that of suspense. The first is on our account at the bank or, of a funding, on its account.
  std::vector<Posting> postings = {};
  BreakId closed = {};
  bool in_suspense = false;

  bool touches(AccountId account) const;
};

class HandBookings {
 public:
  enum class Trace : std::uint8_t {
    debit,     // it may contain any payment that debits this account
    credit,    // or that credits it
    fee,       // or any fee that it pays
    funding,   // or any collection for this wallet, but not on our account at its rail
    paid_out,  // money has left by this account at a bank, or from this customer, with whatever reference
  };

  void add_named(std::string_view reference, HandBooking booking);
  void add_trace(AccountId account, Trace trace, JournalId journal, std::int64_t size);
  void forget(JournalId journal);

  /// The one that has a reference of this payment, and about its amount. May be null.
  const HandBooking* named_after(const Settlement& s) const;
  /// The same for our own reference alone.
  const HandBooking* with_reference_of(const Settlement& s) const;
  /// True if only people can tell whether its amount or its fee is booked.
  bool may_contain(const Settlement& s) const;
  /// True if `named`, which has this payment's reference, has other amounts or more accounts than it. It may
  /// then be a sum, of which each payment takes back its own part.
  bool may_be_a_sum(const HandBooking& named, const Settlement& s) const;
  /// For a payment that people say is booked: true if a funding has done that.
  bool has_funded(const Settlement& s) const;
  /// If they say so of its fee, too: true if no entry has booked that, so the funding was net of it.
  bool has_funded_the_net(const Settlement& s) const;
  /// True if a lost payment may have taken money from this customer. Amounts prove no more: a debit may be a
  /// slice, a total or a corrected row, and may include fees.
  bool has_debited(AccountId account) const {
    return !traces(account, Trace::paid_out).empty() || !traces(account, Trace::debit).empty();
  }
  /// The sizes of the bookings with this trace.
  const std::map<JournalId, std::int64_t>& traces(AccountId account, Trace trace) const;

 private:
  const HandBooking* find(const std::string& reference, const Settlement& s) const;

  using Place = std::pair<AccountId, Trace>;
  /// Where one booking is kept.
  struct Keys {
    std::vector<std::string> references;
    std::vector<Place> places;
  };

  std::multimap<std::string, HandBooking> named_;  // by each bare reference; ours are cut short
  std::map<Place, std::map<JournalId, std::int64_t>> traces_;
  std::map<JournalId, Keys> keys_;
};

inline AccountId account_of_customer(const Settlement& s) {
  return collects(s.order) ? s.credit_account : s.debit_account;
}
/// The account whose balance the fee changes.
inline AccountId bearer_of_fee(const Settlement& s) {
  return s.payee_pays_fee ? s.credit_account : s.debit_account;
}

}  // namespace settled
