// Applies the rules against fraud to new payments, and remembers the payments that the rules count.
//
// A window of a rule has a sum for each number, pair or device. A payment is added to it when it is accepted,
// and taken out when the window has moved past it. So a rule costs one look into a hash table, however many
// payments there were.
//
// The payments of the last 24 hours are kept for this, as long as there is a rule. After a restart the store
// reads them again (LedgerSnapshot::recent_payments). The very first rule counts from its approval on.
#pragma once
#include "domain/rules/risk.hpp"

#include <cstddef>
#include <deque>
#include <map>
#include <unordered_map>

namespace settled {

class RiskBook {
 public:
  /// About 150 bytes each, and about 80 in each window. Of more payments in 24 hours, the oldest are
  /// forgotten.
  static constexpr std::size_t payments_max = 1'000'000;
  /// In a book of orders that are only tried: what those that would pass add up to.
  std::int64_t tried_sum = 0;

  /// `recent` may have a payment once for each slice and try. The latest dates it.
  explicit RiskBook(std::vector<RiskPayment> recent = {}, std::size_t most = payments_max);

  /// True if there are rules now. Reads the records once a second, and parses a rule only if one has changed.
  bool has_rules(const Records& records, Micros now);
  /// A decision about a record follows, so `has_rules` reads them the next time.
  void rules_may_change() { rules_read_at_ = 0; }

  /// `tier`: of the payer's wallet here. The answer is valid until the rules change.
  RiskVerdict judge(const RiskPayment& payment, std::int64_t tier);
  /// The same for a payment that is only tried, after those in `tried`.
  /// REQUIRES: both books have read the same rules.
  RiskVerdict try_after(RiskBook& tried, const RiskPayment& payment, std::int64_t tier);
  /// Counts a payment that was accepted. It also counts if nothing is paid in the end.
  void note(const RiskPayment& payment);

  /// Its payer has agreed, or its money is reserved: from now on it counts for everybody.
  void agreed(const Settlement& s);
  /// As `judge`, for a payment that may be counted already: it is not added to itself.
  RiskVerdict judge_again(const RiskPayment& payment, std::int64_t tier);
  /// As `note`. What was counted of it before counts no more.
  void note_again(const RiskPayment& payment);

  /// True if a rule asks about this amount whether the payer has paid the payee before.
  bool asks_for_new_payee(const Money& amount) const;
  /// The pairs of the next payments between whom nothing was ever paid.
  void set_new_pairs(std::vector<RiskPair> pairs);

  /// How many payments it remembers.
  std::size_t size() const { return payments_.size(); }

 private:
  __extension__ using Wide = __int128;  // a million large amounts
  struct Sum {
    std::int64_t payments = 0;
    Wide total = 0;
  };
  struct HashParty {
    std::size_t operator()(const RiskParty& party) const noexcept {
      return static_cast<std::size_t>((party.first * 31 + party.second + party.asker) *
                                      0x9E3779B97F4A7C15ULL);
    }
  };
  struct Window {
    RiskWindow of;
    std::uint64_t oldest = 0;  // the number of the first payment in it
    std::unordered_map<RiskParty, Sum, HashParty> sums;

    void add(const RiskPayment& payment);
    void take_out(const RiskPayment& payment);
    RiskSums before(const RiskPayment& payment) const;
  };
  static constexpr std::size_t no_window = static_cast<std::size_t>(-1);

  using Name = std::pair<SettlementId, Micros>;  // RiskPayment::id and ordered_at

  void keep(RiskPayment payment);
  void keep_again(const RiskPayment& payment);
  /// In `payments_`. Nothing: it was never counted, or is forgotten.
  std::optional<std::size_t> place_of(const RiskPayment& payment) const;
  void replace(std::size_t place, const RiskPayment& other);
  /// Leaves in `before_` what each rule's window has.
  void sum_up(const RiskPayment& payment);
  RiskVerdict verdict(const RiskPayment& payment, std::int64_t tier,
                      const std::vector<RiskPair>& new_pairs) const;
  /// Rules with the same window share it.
  void make_windows();
  void move_windows(Micros now);
  void forget_oldest();

  std::size_t most_;
  std::deque<RiskPayment> payments_;  // the oldest first
  std::uint64_t first_ = 0;           // the number of the first of them; they are numbered as they come
  std::map<Name, std::uint64_t> numbers_;
  std::vector<RiskRule> rules_;
  Micros rules_read_at_ = 0;
  std::vector<Window> windows_;
  std::vector<std::size_t> window_of_;  // by rule
  std::vector<RiskSums> before_;        // by rule, of the payment that is judged
  std::vector<RiskPair> new_pairs_;     // sorted
};

}  // namespace settled
