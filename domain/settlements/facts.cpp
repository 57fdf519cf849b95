#include "domain/settlements/facts.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/reconciliation/differences.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::array<std::string_view, 9> fact_kinds{
    "debited", "returned", "cancelled", "frozen", "accepted", "barred", "credited", "set_aside", "differed"};
constexpr std::array<std::string_view, 4> fact_channels{"report", "advice", "statement", "people"};

bool is_line(const PaymentFact& fact) {
  return fact.channel == FactChannel::advice || fact.channel == FactChannel::statement;
}

/// Only the final statement shows whether the bank has debited the payment twice.
bool returns_a_copy(const PaymentFact& fact) {
  return fact.channel != FactChannel::statement && class_of_reason(fact.code) == ReasonClass::duplicate;
}

/// The returns of one side: the lines of our account, or what reports and people have told.
struct Returns {
  std::int64_t certain = 0, uncertain = 0, of_copies = 0;  // the last is a part of `uncertain`

  void add(const PaymentFact& fact) {
    const bool of_copy = returns_a_copy(fact);
    (fact.certain && !of_copy ? certain : uncertain) += fact.amount;
    if (of_copy) of_copies += fact.amount;
  }
  std::int64_t all() const { return certain + uncertain; }
  /// A copy that is known may come back. So may what two people have booked.
  std::int64_t believed(std::int64_t surplus, std::int64_t by_people = 0) const {
    return certain + std::min(uncertain, std::min(of_copies, surplus) + by_people);
  }
};

/// What breaks have posted on our account at the bank.
struct Bookings {
  explicit Bookings(std::span<const PaymentFact> facts) {
    std::int64_t missing = 0, late = 0;
    for (const PaymentFact& fact : facts) {
      if (fact.kind == FactKind::differed) too_much -= fact.amount;
      if (fact.kind != FactKind::set_aside) continue;
      aside += fact.amount;
      if (fact.code == difference::paid_twice)
        written_off -= fact.amount;
      else if (fact.code == difference::unknown_to_us && fact.amount < 0)
        strays -= fact.amount;
      else if (fact.code == "late_success" || (fact.code.empty() && fact.amount > 0))
        late += fact.amount;
      else if (fact.code == difference::not_at_bank || fact.amount < 0)
        missing += fact.amount;
    }
    // A debit of too little is partly missing. The write-off of a late payment has that part while it stands.
    const auto too_little = std::max<std::int64_t>(0, -too_much);
    too_much += too_little;
    missing += too_little + std::min<std::int64_t>(0, late);
    // A debit that was booked as missing is no second one when it comes. Until then, that booking is no
    // return.
    const auto came = std::clamp<std::int64_t>(missing, 0, std::max<std::int64_t>(0, written_off));
    written_off -= came;
    aside += too_little - std::max<std::int64_t>(0, missing - came);
  }

  std::int64_t aside = 0;        // in all, but for `too_much`. A loss is below zero
  std::int64_t written_off = 0;  // as second debits
  std::int64_t strays = 0;       // as debits that fit nothing, while the payment was unpaid
  std::int64_t too_much = 0;     // as differences of its debits
};

/// What the bank and people have told.
struct Tally {
  explicit Tally(std::span<const PaymentFact> facts) {
    for (const PaymentFact& fact : facts) {
      if (fact.kind == FactKind::debited && !is_line(fact)) debits_told += fact.amount;
      if (fact.kind == FactKind::returned && fact.channel == FactChannel::advice)
        take_advice(fact);
      else if (fact.kind == FactKind::returned)
        (is_line(fact) ? shown : told).add(fact);
      if ((fact.kind == FactKind::credited || fact.kind == FactKind::set_aside) &&
          fact.channel == FactChannel::people && fact.amount > 0)
        by_people += fact.amount;
    }
    if (advised.all() > shown.all()) shown = advised;
  }

  /// Advices may tell one booking twice, or one that the statement has, under another reference or in a sum.
  /// So they add up neither with one another nor with the statement, and only the largest one counts.
  void take_advice(const PaymentFact& fact) {
    if (fact.amount <= advised.all()) return;
    advised = {};
    advised.add(fact);
  }

  Returns shown, told, advised;
  std::int64_t debits_told = 0, by_people = 0;
};

/// What the lines of a payment have debited.
struct Debits {
  std::int64_t all = 0;
  std::int64_t whole = 0;  // the payment and its copies. A line is at most one of them
};

/// A second debit that is only advised is no loss yet, but no return is booked past it.
Debits debits_of(std::span<const PaymentFact> facts, std::int64_t amount, Reliance reliance) {
  Debits shown, advised;
  for (const PaymentFact& fact : facts) {
    if (fact.kind != FactKind::debited || !is_line(fact)) continue;
    Debits& side = fact.channel == FactChannel::statement ? shown : advised;
    if (&side == &advised && reliance != Reliance::certain) {
      if (fact.amount <= advised.all) continue;
      advised = {};
    }
    side.all += fact.amount;
    if (fact.amount >= amount) side.whole += amount;
  }
  const auto all = std::max(shown.all, advised.all);
  return {all, std::max({shown.whole, advised.whole, all >= amount ? amount : 0})};
}

/// Whether a return may be of the odd part of the debits. A larger one is of the payment, as long as the
/// payment can account for all that has come back.
bool may_be_of(std::int64_t odd, std::int64_t charged, const Tally& tally,
               std::span<const PaymentFact> facts) {
  const bool exceeds = std::max(tally.shown.all(), tally.told.all()) > charged;
  return odd > 0 && std::ranges::any_of(facts, [&](const PaymentFact& fact) {
           return fact.kind == FactKind::returned && fact.amount > 0 &&
                  (fact.amount <= odd || (exceeds && fact.amount != charged));
         });
}

std::int64_t to_payer_as_difference(const Settlement& s, std::span<const PaymentFact> facts) {
  std::int64_t sum = 0;
  for (const PaymentFact& fact : facts)
    if (fact.kind == FactKind::differed && fact.account == s.debit_account) sum += fact.amount;
  return std::max<std::int64_t>(0, sum);
}

std::int64_t came_back(const Tally& tally, std::int64_t surplus, Reliance reliance) {
  switch (reliance) {
    case Reliance::certain:
      return std::max(tally.shown.believed(surplus, tally.by_people), tally.told.believed(surplus));
    case Reliance::with_lines:
      return std::max(tally.shown.all() - std::max<std::int64_t>(0, tally.shown.of_copies - surplus),
                      tally.told.believed(surplus));
    case Reliance::lines_alone:
      return tally.shown.all();
    case Reliance::all:
      break;
  }
  return std::max(tally.shown.all(), tally.told.all());
}
}  // namespace

std::string_view to_string(FactKind kind) { return fact_kinds.at(static_cast<std::size_t>(kind)); }
std::string_view to_string(FactChannel channel) {
  return fact_channels.at(static_cast<std::size_t>(channel));
}
std::optional<FactKind> fact_kind_from(std::string_view text) { return named<FactKind>(fact_kinds, text); }
std::optional<FactChannel> fact_channel_from(std::string_view text) {
  return named<FactChannel>(fact_channels, text);
}

bool can_come_back(const Settlement& s) {
  return !stays_inside(s.order) && !collects(s.order) && !out_of_transit(s.order) && !gives_back(s.order) &&
         !s.payee_pays_fee;
}

Position position_of(const Settlement& s, std::span<const PaymentFact> facts, Reliance reliance) {
  const Tally tally(facts);
  const std::int64_t amount = s.order.amount.minor, charged = s.status == Status::COMPLETED ? amount : 0;
  const Debits debits = debits_of(facts, amount, reliance);
  // What they have beyond whole copies is a difference of its line, such as a charge, until some of it may
  // have come back.
  const auto odd = std::max<std::int64_t>(0, debits.all - std::max(debits.whole, charged));
  const Bookings booked(facts);
  Position now{.is_exact = may_be_of(odd, charged, tally, facts)};
  auto aside = booked.aside;
  if (now.is_exact) {
    now.surplus = debits.all - charged;
    aside -= std::min(booked.too_much, odd);
  } else {
    const auto debited = std::max(debits.whole, std::min(tally.debits_told, amount));
    // A write-off stands for a second debit that no line names. Beside such a line it may hold other losses.
    const auto unnamed = debited > charged ? 0 : std::max<std::int64_t>(0, booked.written_off);
    now.surplus = std::max(debited - charged, unnamed - std::min(odd, unnamed));
    aside += std::clamp<std::int64_t>(-aside, 0, std::min(odd, booked.strays + unnamed));
  }
  now.came_back = std::max<std::int64_t>(0, came_back(tally, now.surplus, reliance));

  const auto net = now.came_back - now.surplus;
  const auto owed = std::max<std::int64_t>(0, std::min(net, charged - to_payer_as_difference(s, facts)));
  const auto given = s.compensated_by ? charged : s.returned;
  auto open = net - given - aside;
  const auto take = [&open](std::int64_t wanted) {
    const auto part = std::clamp<std::int64_t>(wanted, 0, open);
    open -= part;
    return part;
  };
  if (open >= 0) {
    now.recovered = take(std::min<std::int64_t>(net, 0) - aside);
    now.to_payer = take(owed - given);
    now.excess = open;
  } else {
    // People have set money aside that they knew to be there. Of an unpaid payment, a debit disproves that.
    const auto known = charged == 0 && now.surplus > 0 ? 0 : std::max<std::int64_t>(0, aside);
    open = std::max<std::int64_t>(0, -open - known);
    now.to_payer = -take(s.returned - owed);
    now.lost = open;
  }
  return now;
}

std::int64_t only_reported(std::span<const PaymentFact> facts) {
  const Tally tally(facts);
  return std::max<std::int64_t>(0, tally.told.all() - tally.shown.all());
}

std::int64_t undecided(std::span<const PaymentFact> facts) { return Tally(facts).told.uncertain; }

std::int64_t set_aside(std::span<const PaymentFact> facts, bool in_suspense) {
  std::int64_t sum = 0;
  for (const PaymentFact& fact : facts)
    if (fact.kind == FactKind::set_aside && !fact.account == in_suspense) sum += fact.amount;
  return sum;
}

}  // namespace settled
