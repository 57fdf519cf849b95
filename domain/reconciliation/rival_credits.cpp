#include "domain/reconciliation/rival_credits.hpp"

#include <algorithm>
#include <cstdlib>

namespace settled {
namespace {
bool share_one(const auto& some, const auto& others) {
  return std::ranges::find_first_of(some, others) != some.end();
}

/// A statement with balances has ended the day of `a`.
bool is_closed_before(const NamingCredit& a, const NamingCredit& b) {
  return a.closed_until != 0 && b.day > a.closed_until;
}

/// What other files say about the day of some credits that are in the same statements.
class OtherFiles {
 public:
  OtherFiles(const std::vector<const NamingCredit*>& own, std::span<const NamingCredit> all,
             int tolerance_days) {
    const NamingCredit& first = *own.front();
    std::int64_t own_sum = 0;
    for (const NamingCredit* credit : own) own_sum += std::min(credit->amount, sum_max - own_sum);
    for (const NamingCredit& other : all) {
      if (!(other.has_funded || (other.evidence && other.line < first.line)) ||
          share_one(other.statements, first.statements) || std::abs(other.day - first.day) > tolerance_days)
        continue;
      const bool same_form = share_one(other.forms, first.forms), same_day = other.day == first.day;
      if (!other.bank_id.empty()) by_id_.emplace(other.bank_id, other.line);
      if (same_form ? same_day && own.size() > 1 && other.amount == own_sum
                    : !is_closed_before(first, other) && !is_closed_before(other, first))
        of_all_ = other.line;
      if (!same_form)
        by_amount_.insert({{other.amount, other.line}, {other.amount + other.charges, other.line}});
      if (!same_form || !same_day) continue;
      if (sum_ != 0) part_of_sum_ = other.line;
      sum_ += std::min(other.amount, sum_max - sum_);
    }
  }

  /// 0: it has none.
  std::int64_t rival_of(const NamingCredit& credit) const {
    if (const auto same = by_id_.find(credit.bank_id); same != by_id_.end()) return same->second;
    for (const auto amount : {credit.amount, credit.amount + credit.charges})
      if (const auto same = by_amount_.find(amount); same != by_amount_.end()) return same->second;
    return of_all_ == 0 && credit.amount == sum_ ? part_of_sum_ : of_all_;
  }

 private:
  static constexpr std::int64_t sum_max = 1'000'000'000'000'000'000;

  std::int64_t of_all_ = 0;                         // in another form, or the sum of these credits
  std::int64_t sum_ = 0, part_of_sum_ = 0;          // that day in the same form
  std::map<std::int64_t, std::int64_t> by_amount_;  // in another form
  std::map<std::string, std::int64_t> by_id_;
};
}  // namespace

std::map<std::int64_t, std::int64_t> rivals_among(std::span<const NamingCredit> credits, int tolerance_days) {
  std::map<std::pair<std::vector<std::int64_t>, DayNumber>, std::vector<const NamingCredit*>> groups;
  for (const NamingCredit& credit : credits)
    if (!credit.has_funded) groups[{credit.statements, credit.day}].push_back(&credit);
  std::map<std::int64_t, std::int64_t> rivals;
  for (const auto& [place, own] : groups) {
    const OtherFiles others(own, credits, tolerance_days);
    for (const NamingCredit* credit : own)
      if (const auto rival = others.rival_of(*credit)) rivals.emplace(credit->line, rival);
  }
  return rivals;
}

}  // namespace settled
