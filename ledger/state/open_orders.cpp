#include "ledger/state/open_orders.hpp"

#include "domain/settlements/kinds.hpp"

#include <algorithm>

namespace settled {

std::vector<SettlementPtr> OpenOrders::oldest_first() const {
  std::vector<SettlementPtr> all;
  all.reserve(open_.size());
  for (const auto& [id, s] : open_) all.push_back(s);
  std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a->id < b->id; });
  return all;
}

const SettlementPtr* OpenOrders::find(SettlementId id) const {
  const auto at = open_.find(id);
  return at == open_.end() ? nullptr : &at->second;
}

SettlementPtr* OpenOrders::find(SettlementId id) {
  const auto at = open_.find(id);
  return at == open_.end() ? nullptr : &at->second;
}

SettlementPtr OpenOrders::opened_after(SettlementId id) const {
  const auto at = std::find_if(open_.begin(), open_.end(),
                               [&](const auto& one) { return one.second->order.parent == id; });
  return at == open_.end() ? SettlementPtr() : at->second;
}

__extension__ __int128 OpenOrders::incoming_to(AccountId wallet) const {
  const auto at = incoming_.find(wallet);
  return at == incoming_.end() ? 0 : at->second;
}

__extension__ __int128 OpenOrders::outgoing_from(AccountId wallet) const {
  const auto at = outgoing_.find(wallet);
  return at == outgoing_.end() ? 0 : at->second;
}

SettlementId OpenOrders::attempt_in_review(SettlementId id) const {
  if (!id || find(id)) return id;
  for (const SettlementId other : waiting_.under_review())
    if (const SettlementOrder& order = at(other)->order;
        order.parent == id && at_operators(order) && !gives_back(order) && !reverses(order))
      return other;
  return id;
}

std::vector<SettlementPtr> OpenOrders::reviewed_with(const SettlementPtr& s) const {
  std::vector<SettlementPtr> all{s};
  if (!is_slice(s->order) || s->order.payout.amount == s->order.amount.minor) return all;
  for (const SettlementId id : waiting_.under_review())
    if (const SettlementPtr& other = at(id);
        id != s->id && other->order.payout.id == s->order.payout.id && other->order.parent == s->order.parent)
      all.push_back(other);
  std::sort(all.begin() + 1, all.end(), [](const auto& a, const auto& b) { return a->id < b->id; });
  return all;
}

std::span<const SettlementId> OpenOrders::refused_to(const PartyId& beneficiary) const {
  const auto at = refused_.empty() ? refused_.end() : refused_.find(beneficiary.text());
  return at == refused_.end() ? std::span<const SettlementId>() : at->second;
}

void OpenOrders::note_approved(SettlementId id, const Reasons& covers) {
  std::ranges::copy(covers, std::back_inserter(approved_[id]));
}

std::span<const Reason> OpenOrders::approved_of(SettlementId id) const {
  const auto at = approved_.find(id);
  return at == approved_.end() ? std::span<const Reason>() : at->second;
}

void OpenOrders::keep(const SettlementPtr& s) {
  if (const SettlementPtr* before = from_treasury(s->order) ? find(s->id) : nullptr)
    slices_.count(*before, -1);
  slices_.count(s, 1);
  waiting_.remove(s);
  const bool is_new = open_.insert_or_assign(s->id, s).second;
  if (is_new && comes_to_a_wallet(s->order)) incoming_[s->credit_account] += s->order.amount.minor;
  if (is_new && is_spending(s->order)) outgoing_[s->debit_account] += s->order.amount.minor;
  if (holds_nothing(s->status)) waiting_.add(s);
}

void OpenOrders::drop(SettlementId id) {
  if (!approved_.empty()) approved_.erase(id);
  const auto dropped = open_.extract(id);
  if (!dropped) return;
  const Settlement& s = dropped.mapped();
  slices_.count(s, -1);
  const auto take_from = [&](auto& sums, AccountId account) {
    if ((sums.at(account) -= s.order.amount.minor) == 0) sums.erase(account);
  };
  if (comes_to_a_wallet(s.order)) take_from(incoming_, s.credit_account);
  if (is_spending(s.order)) take_from(outgoing_, s.debit_account);
}

void OpenOrders::forget_waiting(const Settlement& s) {
  waiting_.remove(s);
  awaited_.remove(s.id);
  const bool has_left = !final_status(s.status);
  auto approvals = approved_.extract(s.id);
  drop(s.id);
  if (approvals && has_left) approved_.insert(std::move(approvals));
}
}  // namespace settled
