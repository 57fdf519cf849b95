#include "formats/statements/sheets/balance_chain.hpp"

#include <algorithm>

namespace settled {

void BalanceChain::link(BankAmount before, BankAmount after, std::size_t row) {
  if (!top_) top_ = newest_first_ ? after : before;
  for (const auto& [balance, count] : {std::pair(before, 1), {after, -1}}) {
    const auto end = ends_.try_emplace(balance, End{.row = row}).first;
    end->second.surplus += count;
    if (end->second.surplus == 0) ends_.erase(end);
  }
}

std::optional<BalanceChain::LooseEnd> BalanceChain::outermost(bool begins, bool is_oldest) const {
  std::optional<LooseEnd> found;
  for (const auto& [balance, end] : ends_)
    if ((end.surplus > 0) == begins && (!found || (end.row < found->row) == (is_oldest != newest_first_)))
      found = {balance, end.row};
  return found;
}

std::optional<BankAmount> BalanceChain::opening() const {
  const auto end = outermost(true, true);
  return end ? end->balance : top_;
}

std::optional<BankAmount> BalanceChain::closing() const {
  const auto end = outermost(false, false);
  return end ? end->balance : top_;
}

std::optional<BalanceChain::LooseEnd> BalanceChain::gap() const {
  return pieces() > 1 ? outermost(false, true) : std::nullopt;
}

std::size_t BalanceChain::pieces() const {
  std::ptrdiff_t count = 0;
  for (const auto& [balance, end] : ends_) count += std::max<std::ptrdiff_t>(end.surplus, 0);
  return static_cast<std::size_t>(count);
}

}  // namespace settled
