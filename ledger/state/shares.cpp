#include "ledger/state/shares.hpp"

#include "text/time.hpp"

#include <algorithm>

namespace settled {

void OperatorShares::use(const std::string& owner, AccountId funds, std::int64_t amount, Micros now) {
  if (const Micros day = now / one_day; day > day_) {
    used_.clear();
    day_ = day;
  }
  used_[{owner, funds}] += amount;
}

std::int64_t OperatorShares::left(const std::string& owner, AccountId funds, std::int64_t available,
                                  int percent, std::int64_t of_others, Micros now) const {
  const auto at = now / one_day > day_ ? used_.end() : used_.find({owner, funds});
  const auto before = std::max<std::int64_t>(0, available + (at == used_.end() ? 0 : at->second));
  return available - std::clamp<std::int64_t>(of_others, 0, before / 100 * (100 - percent));
}

void FullWallets::refused(const std::string& sender, AccountId wallet, Micros now) {
  std::erase_if(refusals_, [&](const auto& one) { return one.second.until <= now; });
  ++refusals_.try_emplace({sender, wallet}, Refusals{0, now + lasts}).first->second.count;
}

bool FullWallets::closed_to(const std::string& sender, AccountId wallet, Micros now) const {
  if (refusals_.empty()) return false;
  const auto at = refusals_.find({sender, wallet});
  return at != refusals_.end() && at->second.count >= refusals_max && now < at->second.until;
}
}  // namespace settled
