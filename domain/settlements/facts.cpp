#include "domain/settlements/facts.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/reconciliation/differences.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <utility>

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

struct Tally {
  explicit Tally(std::span<const PaymentFact> facts) {
    for (const PaymentFact& fact : facts) {
      if (fact.channel == FactChannel::advice && fact.kind <= FactKind::returned) {
        take_advice(fact);
        continue;
      }
      if (fact.kind == FactKind::debited && !is_line(fact)) debits_told += fact.amount;
      if (fact.kind == FactKind::returned) (is_line(fact) ? shown : told).add(fact);
      if (fact.kind == FactKind::set_aside) take_booking(fact);
      if (fact.kind == FactKind::differed)
        differed += fact.amount;
      else if (fact.kind >= FactKind::credited && fact.channel == FactChannel::people && fact.amount > 0)
        by_people += fact.amount;
    }
    if (advised.all() > shown.all()) shown = advised;
    // A debit of too little is partly missing. The write-off of a late payment had that part, as long as it
    // stands.
    if (differed > 0) take_booking({.amount = std::exchange(differed, 0), .code = difference::not_at_bank});
    missing += std::min<std::int64_t>(0, late);
    // A debit that was booked as missing is no second one when it comes. Until then, that booking is no
    // return.
    const auto came = std::clamp<std::int64_t>(missing, 0, std::max<std::int64_t>(0, written_off));
    written_off -= came;
    aside -= std::max<std::int64_t>(0, missing - came);
  }

  void take_booking(const PaymentFact& fact) {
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

  /// Advices may tell one booking twice, or one that the statement has, under another reference or in a sum.
  /// So they add up neither with one another nor with the statement, and only the largest one counts.
  void take_advice(const PaymentFact& fact) {
    if (fact.kind == FactKind::debited) {
      largest_debit = std::max(largest_debit, fact.amount);
      debits_advised += fact.amount;
    } else if (fact.amount > advised.all()) {
      advised = {};
      advised.add(fact);
    }
  }

  Returns shown, told, advised;
  std::int64_t largest_debit = 0, debits_advised = 0;
  std::int64_t debits_told = 0, aside = 0, written_off = 0, missing = 0, by_people = 0;
  std::int64_t differed = 0, strays = 0, late = 0;
};

/// What the lines of a payment have debited.
struct Debits {
  Debits(std::span<const PaymentFact> facts, std::int64_t amount, std::int64_t advised) {
    std::int64_t rests = 0;
    for (const PaymentFact& fact : facts)
      if (fact.kind == FactKind::debited && fact.channel == FactChannel::statement) {
        all += fact.amount;
        rests += fact.amount % amount;
      }
    if (all >= amount) whole = std::max(amount, all - rests);
    whole = std::max(whole, advised / amount * amount);
    all = std::max(all, advised);
  }

  std::int64_t all = 0;
  std::int64_t whole = 0;  // the payment, and whole copies of it
};

/// Such a return may be of the odd part of the debits. A larger one cannot, so it is of the payment.
bool a_return_fits_into(std::int64_t odd, std::span<const PaymentFact> facts) {
  return std::ranges::any_of(facts, [odd](const PaymentFact& fact) {
    return fact.kind == FactKind::returned && fact.amount > 0 && fact.amount <= odd;
  });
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
  // A second debit that is only advised is no loss yet, but no return is booked past it.
  const Debits debits(facts, amount,
                      reliance == Reliance::certain ? tally.debits_advised : tally.largest_debit);
  // What they have beyond whole copies is a difference of its line, such as a charge, until some of it may
  // have come back.
  const auto odd = std::max<std::int64_t>(0, debits.all - std::max(debits.whole, charged));
  const bool is_exact = a_return_fits_into(odd, facts);
  const auto debited = is_exact ? debits.all : std::max(debits.whole, std::min(tally.debits_told, amount));
  // A write-off stands for a second debit that no line names. Beside such a line it may hold other losses.
  const auto unnamed = debited > charged ? 0 : std::max<std::int64_t>(0, tally.written_off);
  const auto booked_as_charge =
      std::clamp<std::int64_t>(-tally.aside, 0, std::min(odd, tally.strays + unnamed));
  const auto aside = tally.aside + (is_exact ? std::max(tally.differed, -odd) : booked_as_charge);
  Position now{.surplus = std::max(debited - charged, unnamed - std::min(odd, unnamed)),
               .is_exact = is_exact};
  now.came_back = std::max<std::int64_t>(0, came_back(tally, now.surplus, reliance));

  const auto net = now.came_back - now.surplus;
  const auto owed = std::clamp<std::int64_t>(net, 0, charged);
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
