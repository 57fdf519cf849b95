// The single payments of the accounts that are paying a payroll.
//
// The database compares a payroll with the single payments of its account, and leaves out the rows that they
// have paid. But another single payment may come between that comparison and the moment when a row reaches
// the ledger. So each row names the last event that its comparison has seen, and the ledger sends the row
// back if a later single payment has its marks.
#pragma once
#include "domain/bulk/payment_marks.hpp"
#include "text/time.hpp"

#include <unordered_map>

namespace settled {

class RecentSingles {
 public:
  /// An account is forgotten after this time, to bound the memory. That costs its payroll one comparison.
  static constexpr Micros watch_time = micros(std::chrono::hours(1));

  /// Remembers the account's single payments from the event after `last_event`, unless it does so already.
  void watch(AccountId payer, std::int64_t last_event, Micros now);
  bool is_watched(AccountId payer, Micros now) const;
  /// `event` has recorded the payment. REQUIRES: its payer is watched.
  void add(const PaymentMarks& single, std::int64_t event);
  /// Returns true if a single payment with the row's marks may have come after the event `seen`.
  /// REQUIRES: its payer is watched.
  bool may_have_paid(const PaymentMarks& row, std::int64_t seen) const;

 private:
  struct Watch {
    std::int64_t after_event = 0;
    Micros until = 0;
    std::unordered_map<std::size_t, std::int64_t> newest_event_by_hash = {};
  };
  std::unordered_map<AccountId, Watch> by_payer_;
};

}  // namespace settled
