#include "domain/nettings/gridlock.hpp"

#include "domain/account.hpp"
#include "domain/bank.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <unordered_map>

namespace settled {
namespace {
/// The obligations with numbers for their banks.
struct Gridlock {
  struct Debt {
    std::size_t from, to;
    std::int64_t amount;
  };
  __extension__ using Room = __int128;

  Gridlock(std::span<const Obligation> obligations, const Funds& limits) {
    std::unordered_map<std::string_view, std::size_t> numbers;
    const auto number_of = [&](const std::string& bank) {
      const auto [at, is_new] = numbers.try_emplace(short_bic(bank), banks.size());
      if (!is_new) return at->second;
      const auto limit = limits.find(at->first);
      banks.push_back(at->first);
      funds.push_back(limit == limits.end() ? INT64_MAX : std::max<std::int64_t>(0, limit->second));
      return at->second;
    };
    for (const Obligation& one : obligations)
      debts.push_back({number_of(one.from), number_of(one.to), one.amount.minor});
  }

  std::vector<Debt> debts;
  std::vector<std::string_view> banks;
  std::vector<Room> funds;
};

/// Some of the debts, and what each bank has left after them. At first it has all.
struct DebtChoice {
  explicit DebtChoice(const Gridlock& of) : all(&of), takes(of.debts.size()), room(of.funds) {
    for (std::size_t i = 0; i < takes.size(); ++i) flip(i);
  }

  void flip(std::size_t i) {
    const Gridlock::Debt& debt = all->debts[i];
    takes[i].flip();
    const auto change = takes[i] ? debt.amount : -debt.amount;
    room[debt.from] -= change;
    room[debt.to] += change;
    sum += change;
  }

  /// Leaves out the debt `next(bank)` of a bank that is short, until none is.
  void cut(const auto& next) {
    std::vector<std::size_t> to_look_at(room.size());
    std::iota(to_look_at.begin(), to_look_at.end(), 0);
    for (std::size_t n = 0; n < to_look_at.size(); ++n)
      for (const auto bank = to_look_at[n]; room[bank] < 0;) {
        const std::size_t i = next(bank);
        flip(i);
        to_look_at.push_back(all->debts[i].to);
      }
  }

  /// Adds each debt that its payer can afford. A payee may then afford more.
  void fill(const std::vector<std::size_t>& order) {
    constexpr int passes = 16;
    for (int pass = 0; pass < passes; ++pass)
      for (const std::size_t i : order)
        if (!takes[i] && room[all->debts[i].from] >= all->debts[i].amount) flip(i);
  }

  const Gridlock* all;
  std::vector<bool> takes;
  std::vector<Gridlock::Room> room;
  std::int64_t sum = 0;
};

// A bank that is short with all that it may still get must give up its last debt in any solution. So the
// result is the one largest solution, in whatever order the banks are looked at (Bech and Soramäki, 2001).
DebtChoice longest_beginnings(const Gridlock& all, std::vector<std::size_t>& causes) {
  DebtChoice choice(all);
  std::vector<std::vector<std::size_t>> queues(all.banks.size());
  for (std::size_t i = 0; i < all.debts.size(); ++i) queues[all.debts[i].from].push_back(i);
  auto if_others_paid = choice.room;
  std::vector<std::size_t> waits_for(all.banks.size());
  choice.cut([&](std::size_t bank) {
    const auto i = queues[bank].back();
    queues[bank].pop_back();
    causes[i] = if_others_paid[bank] < 0 ? bank : waits_for[bank];
    if_others_paid[bank] += all.debts[i].amount;
    waits_for[all.debts[i].to] = causes[i];
    return i;
  });
  return choice;
}

/// Each bank gives up the smallest debt that ends its shortfall, or else its largest.
DebtChoice smallest_cuts(const Gridlock& all) {
  DebtChoice choice(all);
  std::vector<std::set<std::pair<std::int64_t, std::size_t>>> by_size(all.banks.size());
  for (std::size_t i = 0; i < all.debts.size(); ++i)
    by_size[all.debts[i].from].emplace(all.debts[i].amount, i);
  choice.cut([&](std::size_t bank) {
    auto& own = by_size[bank];
    const auto enough = own.lower_bound({static_cast<std::int64_t>(-choice.room[bank]), 0});
    return own.extract(enough == own.end() ? std::prev(enough) : enough).value().second;
  });
  return choice;
}

/// Branch and bound, for a limited number of steps.
struct LargestSumSearch {
  void decide(std::span<const std::size_t> rest) {
    if (now.sum <= best.sum || --steps < 0) return;
    if (rest.empty()) {
      best = now;
      return;
    }
    const auto& [from, to, amount] = now.all->debts[rest.front()];
    undecided[from] -= amount;
    if (now.room[from] + undecided[from] >= 0) decide(rest.subspan(1));
    now.flip(rest.front());
    if (now.room[to] + undecided[to] >= 0) decide(rest.subspan(1));
    now.flip(rest.front());
    undecided[from] += amount;
  }

  DebtChoice best, now;
  std::vector<std::int64_t> undecided;  // what each bank could still give up
  int steps = 200'000;
};

DebtChoice larger_sum(const Gridlock& all, DebtChoice fair) {
  constexpr std::size_t searched_max = 200;
  std::vector<std::size_t> largest_first(all.debts.size());
  std::iota(largest_first.begin(), largest_first.end(), 0);
  std::ranges::stable_sort(largest_first, std::greater(), [&](std::size_t i) { return all.debts[i].amount; });
  DebtChoice by_size = smallest_cuts(all);
  by_size.fill(largest_first);
  fair.fill(largest_first);
  LargestSumSearch search{by_size.sum > fair.sum ? by_size : fair, DebtChoice(all),
                          std::vector<std::int64_t>(all.banks.size())};
  for (const auto& debt : all.debts) search.undecided[debt.from] += debt.amount;
  if (all.debts.size() <= searched_max) search.decide(largest_first);
  return std::move(search.best);
}

/// Moves those that settle to the front, and returns their number. Both parts keep their order.
std::size_t settling_first(std::span<Obligation> obligations, const std::vector<std::string>& held_up_by) {
  std::vector<Obligation> left;
  std::size_t count = 0;
  for (std::size_t i = 0; i < obligations.size(); ++i)
    if (held_up_by[i].empty())
      std::swap(obligations[count++], obligations[i]);
    else
      left.push_back(obligations[i]);
  std::ranges::move(left, obligations.subspan(count).begin());
  return count;
}
}  // namespace

Funds funds_of(const std::vector<Means>& means, Currency currency) {
  Funds funds;
  for (const Means& one : means)
    if (one.currency == currency)
      funds.emplace(short_bic(one.participant), std::min(one.available, largest_balance));
  return funds;
}

void put_in_turn(std::vector<Obligation>& obligations) {
  std::ranges::stable_sort(obligations, std::greater(), &Obligation::priority);
}

std::vector<std::string> resolve_gridlock(std::span<const Obligation> obligations, const Funds& funds,
                                          bool fair_order) {
  const Gridlock all(obligations, funds);
  std::vector<std::size_t> causes(obligations.size());
  std::ranges::transform(all.debts, causes.begin(), &Gridlock::Debt::from);
  DebtChoice choice = longest_beginnings(all, causes);
  if (!fair_order) choice = larger_sum(all, std::move(choice));
  std::vector<std::string> held_up_by(obligations.size());
  for (std::size_t i = 0; i < obligations.size(); ++i)
    if (!choice.takes[i]) held_up_by[i] = all.banks[causes[i]];
  return held_up_by;
}

std::vector<std::vector<Obligation>> portions_to_settle(std::vector<Obligation> obligations, Funds funds,
                                                        std::size_t size) {
  std::vector<std::vector<Obligation>> portions;
  auto rest =
      std::span(obligations).first(settling_first(obligations, resolve_gridlock(obligations, funds, true)));
  // All of the rest can settle together, so a look that is far enough finds a portion.
  for (std::size_t look = size, step = size / 2 + 1; !rest.empty();) {
    const auto head = rest.first(std::min(look, rest.size()));
    const auto count = settling_first(head, resolve_gridlock(head, funds, true));
    for (const Obligation& one : head.first(count)) {
      if (const auto payer = funds.find(short_bic(one.from)); payer != funds.end())
        payer->second -= one.amount.minor;
      if (const auto payee = funds.find(short_bic(one.to)); payee != funds.end())
        payee->second = must_add(payee->second, one.amount.minor);
    }
    if (count > 0 && (portions.empty() || portions.back().size() + count > size)) portions.emplace_back();
    if (count > 0) std::ranges::move(head.first(count), std::back_inserter(portions.back()));
    rest = rest.subspan(count);
    look = head.size() - count + step;
  }
  return portions;
}

}  // namespace settled
