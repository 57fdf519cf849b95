// Rules against fraud. They apply to payments of customers: over operators of wallets, and between wallets of
// this ledger.
//
// A rule says how much is too much, and what happens then: the payment waits for two people, or it is
// refused. Rules are records; without records there are none.
//
// `assess` is a function of facts: the payment, and sums of the payments before it.
// ledger/state/risk_book.hpp has the sums.
#pragma once
#include "domain/records/record.hpp"
#include "domain/settlements/kinds.hpp"

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// What the rules know of a payment. A payer or payee without a phone number is empty: an account of a
/// company.
struct RiskPayment {
  Micros at = 0;
  PhoneNumber payer, payee;
  std::uint64_t device = 0;  // a hash of {"device":"…"} in the order's metadata; 0: it names none
  Money amount;
  /// Not 0 while its payer has not agreed, or its money is not reserved: a hash of the participant that asks
  /// for it. It then counts only for that participant's own payments, so that nobody can use up another's
  /// limits.
  std::uint64_t asker = 0;
  /// These two name it. The slices that were cut together are one payment, with the id of their payout.
  SettlementId id = {};
  Micros ordered_at = 0;  // 0: it is the next bank's try of a slice, and stands for that slice's payment
};
/// A hash of the participant, or of the house; never 0.
std::uint64_t asker_of(std::string_view owner);
/// The payment as this state of its settlement lets it count. One that has waited is dated when it left.
RiskPayment as_counted(RiskPayment payment, const Settlement& s);
/// True if the rules apply to this order and count it. Money that goes on was assessed before. A refund
/// is judged, but not counted: it is at most what was counted.
inline bool has_risk(const SettlementOrder& order) {
  return is_slice(order) || (!order.parent && !among_banks(order) && !is_own_transfer(order));
}
/// Of a slice that a bank has refused. A replay is none: it counts by itself.
inline bool is_next_banks_try(const SettlementOrder& order) { return order.parent && !order.tried.empty(); }
/// `owner`: the phone number of the payer's account, if that is a wallet. Then the money that it pays is its
/// owner's. REQUIRES: has_risk(order), or it was opened after such an order.
RiskPayment risk_payment(const SettlementOrder& order, Micros at, PhoneNumber owner);

/// Which payments are counted together.
enum class RiskBy : std::uint8_t { payer, payee, pair, device };
std::string_view to_string(RiskBy by);

/// The earlier payments that a rule counts.
struct RiskWindow {
  RiskBy by = RiskBy::payer;
  Micros length = 0;                                                     // at most risk_window_max
  std::optional<Currency> currency;                                      // nothing: all currencies
  std::int64_t from = 0, to = std::numeric_limits<std::int64_t>::max();  // amounts, in minor units
  friend bool operator==(const RiskWindow&, const RiskWindow&) = default;
};
inline constexpr Micros risk_window_max = 86'400'000'000;  // 24 hours

/// A number, a pair of numbers or a device.
struct RiskParty {
  std::uint64_t first = 0, second = 0;
  std::uint64_t asker = 0;  // as in RiskPayment
  friend bool operator==(const RiskParty&, const RiskParty&) = default;
};
/// With which other payments the window counts this one. Nothing: it does not count it.
std::optional<RiskParty> party_in(const RiskWindow& window, const RiskPayment& payment);

struct RiskRule {
  enum class Check : std::uint8_t {
    amount,     // of one payment
    count,      // of the payments in the window, with this one
    total,      // of their amounts
    new_payee,  // amount of a payment to a number that this payer has never paid
    number,     // the payer or the payee is on a list
  };
  enum class Action : std::uint8_t {
    pass,  // of a list: only other lists look at this payment
    hold,
    refuse,
  };
  std::string name;
  std::int64_t version = 0;
  std::string text;  // why there is this rule; for the people who decide
  Check check = Check::amount;
  Action action = Action::hold;
  RiskWindow window;                       // its currency also counts for a rule without a window
  std::int64_t above = 0;                  // fires above this: minor units, or a number of payments
  std::vector<PhoneNumber> numbers;        // sorted
  std::optional<std::int64_t> tier;        // only payers of this tier
  int hours_from = 0, hours_to = 0;        // only at this time of the day: minutes in UTC; equal: always
  Micros decide_within = risk_window_max;  // a payment that is held fails after this time

  /// Does it count earlier payments?
  bool looks_back() const { return check == Check::count || check == Check::total; }
};
std::string_view to_string(RiskRule::Check check);
std::string_view to_string(RiskRule::Action action);

/// A rule is a record of this type. Its value is described in docs/guides/fees.md.
extern const RecordType risk_rule_type;
/// REQUIRES: a record of this type, which is not a removal.
RiskRule risk_rule_from(const Record& record);

/// What a window has, without the payment that is assessed.
struct RiskSums {
  std::int64_t payments = 0, total = 0;
};
struct RiskFacts {
  RiskPayment payment;
  std::int64_t tier = 0;             // of the payer's wallet here; without a wallet 0
  bool new_payee = false;            // the payer has never paid the payee
  std::span<const RiskSums> before;  // for each rule that of its window
};

/// What the rules say of a payment. Valid as long as the rules.
struct RiskVerdict {
  struct Fired {
    const RiskRule* rule = nullptr;
    std::int64_t value = 0;  // what is above `rule->above`; of a list: the number
  };
  RiskRule::Action action = RiskRule::Action::pass;  // the strictest of those that fired
  std::vector<Fired> fired;
};
/// REQUIRES: `facts.before` has as many elements as `rules`.
RiskVerdict assess(const RiskFacts& facts, std::span<const RiskRule> rules);

/// Returns a reason for review for each rule that has fired at the time `at`, with its value and threshold.
FoundReasons reasons_of(const RiskVerdict& verdict, Micros at);
/// Returns the same as JSON for an event.
std::string explained(const RiskVerdict& verdict);

/// Who pays whom.
struct RiskPair {
  PhoneNumber payer, payee;
  friend auto operator<=>(const RiskPair&, const RiskPair&) = default;
};

}  // namespace settled
