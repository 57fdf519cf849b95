// What has happened to a payment outside, as a list of facts, and what follows from them for its payer.
//
// Banks tell one event several times: in a report, in an advice, in the statement. Facts of one channel add
// up. Channels are joined: the one that has told most counts. So no order of their arrival books anything
// twice. docs/decisions/attempts.md has the reasons.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <span>
#include <vector>

namespace settled {

enum class FactKind : std::uint8_t {
  // What a bank has done.
  debited,
  returned,
  cancelled,  // it has granted a recall
  frozen,     // the money neither arrives nor comes back
  accepted,   // it has the payment, which had ended here
  barred,     // it refuses the payment for compliance, which had ended here
  // What we have booked for that. The amount is a debit of our account at the bank, and may be negative.
  credited,   // to the payer
  set_aside,  // to suspense, or to another account that two people chose
  differed,   // the same, for a debit of another amount than the payment's
};
enum class FactChannel : std::uint8_t { report, advice, statement, people };
std::string_view to_string(FactKind kind);
std::string_view to_string(FactChannel channel);
std::optional<FactKind> fact_kind_from(std::string_view text);
std::optional<FactChannel> fact_channel_from(std::string_view text);

struct PaymentFact {
  FactKind kind = FactKind::returned;
  FactChannel channel = FactChannel::report;
  std::int64_t amount = 0;   // in minor units. A negative one takes an earlier fact back
  std::string bank_id = {};  // the bank's own name of it, or "line 17" of our statements
  std::string message = {};  // the id of the report
  std::string code = {};     // the bank's reason; of `set_aside`: the kind of the break
  bool certain = true;       // false: it moves no money without two people
  JournalId journal = {};    // of a booking
  AccountId account = {};    // of `set_aside`; none: suspense
  Micros at = 0;

  friend bool operator==(const PaymentFact&, const PaymentFact&) = default;
};

/// What one report says about one payment.
struct ToldFacts {
  SettlementId settlement;
  std::vector<PaymentFact> facts = {};
  Text notice = {};  // people must read it
};

/// A credit on our account at the bank that named no payment, and that was booked after this one had left.
/// It may be its return.
struct UnnamedCredit {
  std::string line;  // "line 17"
  std::int64_t amount = 0;
  JournalId journal = {};  // that has put it where it is
  BreakId closed = {};     // that has put it into suspense; none: the payer has it
};

/// What is known of a settlement besides its row.
struct PaymentHistory {
  bool may_be_paid = false;    // it has had a break late_success or no_verdict
  bool may_be_unpaid = false;  // it has had a break late_refusal
  bool at_its_bank = false;    // its bank has said that it has it, or a debit with its reference is a break
  std::vector<PaymentFact> facts = {};
  /// A netting of listed obligations has settled its obligation since, with this amount in its currency.
  struct Netted {
    JournalId by;
    std::int64_t amount;
  } netted = {};
};

/// True if money that comes back belongs to the account that has paid. For the other flows a compensation
/// finds its way.
bool can_come_back(const Settlement& s);

/// Which facts about returns are believed.
enum class Reliance : std::uint8_t {
  certain,      // those that move money by themselves
  with_lines,   // and each line of a statement
  lines_alone,  // no report: its return should be on a statement by now
  all,
};

/// In minor units. Of the last four members, `recovered` comes first and `lost` last.
struct Position {
  std::int64_t surplus = 0;    // what the bank has debited beyond what the payer was charged
  bool is_exact = false;       // false: that counts whole copies, and the rest is a difference of its line
  std::int64_t came_back = 0;  // in all. It first cancels the surplus
  std::int64_t recovered = 0;  // of a loss that was written off, and is not booked yet
  std::int64_t to_payer = 0;   // still to give; below zero: the payer has got so much too much
  std::int64_t excess = 0;     // it has come back, was never paid, and is not booked
  std::int64_t lost = 0;       // the bank has so much less than our books, and no payer owes it

  /// What our account has more at the bank than in the books.
  std::int64_t open() const { return recovered + to_payer + excess - lost; }
};
/// REQUIRES: `s` has ended.
Position position_of(const Settlement& s, std::span<const PaymentFact> facts, Reliance reliance);

/// What reports have announced, and no line of a statement has shown yet.
std::int64_t only_reported(std::span<const PaymentFact> facts);
/// What reports have announced, and two people have not decided about.
std::int64_t undecided(std::span<const PaymentFact> facts);
/// What breaks have posted on our account at the bank: against suspense, or else against other accounts.
std::int64_t set_aside(std::span<const PaymentFact> facts, bool in_suspense = true);

}  // namespace settled
