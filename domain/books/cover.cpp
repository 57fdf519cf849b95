#include "domain/books/cover.hpp"

#include "domain/reconciliation/open_items.hpp"

#include <algorithm>

namespace settled {
namespace {
using Of = ClearingEntry::Of;

void offset(ClearingEntry& debit, ClearingEntry& credit) {
  const auto part = std::min(debit.amount, -credit.amount);
  debit.amount -= part;
  credit.amount += part;
}

/// Lets each credit pay for the debits with the same key that it `fits`.
void offset_by(std::vector<ClearingEntry>& entries, const auto& key_of, const auto& fits) {
  std::multimap<decltype(key_of(entries.front())), ClearingEntry*> credits;
  for (ClearingEntry& entry : entries)
    if (entry.amount < 0) credits.emplace(key_of(entry), &entry);
  for (ClearingEntry& debit : entries) {
    if (credits.empty()) return;
    if (debit.amount <= 0) continue;
    for (auto [at, end] = credits.equal_range(key_of(debit)); at != end && debit.amount > 0;) {
      if (fits(debit, *at->second)) offset(debit, *at->second);
      at = at->second->amount == 0 ? credits.erase(at) : std::next(at);
    }
  }
}
}  // namespace

std::string_view to_string(CoverState state) {
  constexpr std::array<std::string_view, 3> names{"covered", "shortfall", "missing"};
  return names.at(static_cast<std::size_t>(state));
}

std::string_view to_string(CorrectionKind kind) {
  constexpr std::array<std::string_view, 5> names{"not_debited", "not_credited", "debited", "credited",
                                                  "unexplained"};
  return names.at(static_cast<std::size_t>(kind));
}

Date first_day_in_transit(Date day, int transit_days, const std::function<bool(Date)>& is_business_day) {
  constexpr std::chrono::days a_day{1}, longest{28};  // A calendar may have no business day at all.
  Date first = day + a_day;
  for (int following = 0; following < transit_days && day - first < longest;) {
    first -= a_day;
    following += is_business_day(first) ? 1 : 0;
  }
  return first;
}

void Cover::correct(AccountId account, const OpenMoney& items) {
  using enum CorrectionKind;
  using Is = OpenMoney::Is;
  const Total amount = items.is_at_bank ? items.owed : -items.owed;
  const bool is_cover = items.is_at_bank ? items.is != Is::unexplained
                                         : items.is == Is::payment && items.day >= in_transit_from;
  if (amount == 0 || (amount < 0 && !is_cover)) return;
  const CorrectionKind kind = !items.is_at_bank             ? (amount > 0 ? not_debited : not_credited)
                              : amount < 0                  ? debited
                              : items.is == Is::unexplained ? unexplained
                                                            : credited;
  (counts_as_suspense(kind) ? suspense : payments_in_transit) += amount;
  Correction& sum = corrections[{account, kind}];
  sum.count += items.count;
  sum.amount += amount;
}

Total Cover::held() const {
  Total sum = 0;
  for (const StatedBalance& one : accounts) sum += one.balance.value_or(0);
  for (const InTransit& one : in_transit) sum += one.amount;
  return sum;
}

CoverState Cover::state() const {
  if (accounts.empty() ||
      std::ranges::any_of(accounts, [](const StatedBalance& one) { return !one.balance; }))
    return CoverState::missing;
  return surplus() < 0 ? CoverState::shortfall : CoverState::covered;
}

const StatedBalance* Cover::stated(AccountId account) const {
  const auto found =
      std::ranges::find(accounts, account, [](const StatedBalance& one) { return one.account.id; });
  return found == accounts.end() ? nullptr : &*found;
}

void Cover::count_debts(const DaySums& sums, Total unclaimed) {
  std::map<AccountKind, Total> balances;
  for (const auto& [key, turnover] : sums)
    if (key.first <= day && key.second.currency == currency)
      balances[key.second.kind] += turnover.credits - turnover.debits + turnover.overdrawn;
  wallets = balances[AccountKind::wallet];
  vostros = balances[AccountKind::vostro];
  payments_in_transit = balances[AccountKind::transit];
  suspense = std::max(balances[AccountKind::suspense], unclaimed);
}

bool Cover::may_count(const OwnTransfer& transfer) const {
  // A bare balance does not say whether it has the money yet.
  const auto has_lines = [this](AccountId id) { return stated(id) && !stated(id)->statement.empty(); };
  const auto &debit = transfer.debit_shown, &credit = transfer.credit_shown;
  return has_lines(transfer.from()) && has_lines(transfer.to()) && !transfer.written_off && debit &&
         *debit <= day && *debit >= in_transit_from && (!credit || *credit > day);
}

void Cover::count_in_transit(const OwnTransfer& transfer, Total unexplained) {
  const auto gone = amount_gone(transfer.settlement);
  if (!is_all_but_charges(as_balance(unexplained), gone))
    in_transit.push_back({transfer.settlement->id, gone - as_balance(unexplained), transfer.debit_shown});
}

void Cover::count_once(const OwnTransfer& transfer) {
  const StatedBalance *from = stated(transfer.from()), *to = stated(transfer.to());
  if (!from || !to || from->statement.empty() || transfer.debit_shown.value_or(Date::max()) <= day) return;
  const bool is_credited = to->statement.empty()
                               ? transfer.arrived_at != 0 && transfer.arrived_at <= to->stated_at
                               : transfer.credit_shown.value_or(Date::max()) <= day;
  if (is_credited && transfer.committed() > 0)
    in_transit.push_back({transfer.settlement->id, -transfer.committed()});
}

std::vector<ClearingEntry> fundings_without_money(std::vector<ClearingEntry> entries) {
  using Entry = const ClearingEntry&;
  const auto size = [](Entry one) { return std::abs(one.amount); };
  const auto is_money = [](Entry credit) { return credit.of == Of::booking || credit.shown; };
  const auto is_for = [](Entry debit, Entry credit) {
    return credit.of == Of::booking && credit.at >= debit.at;
  };

  offset_by(entries, size, [](Entry taken_back, Entry credit) {
    return taken_back.of == Of::booking && credit.at <= taken_back.at && !credit.shown;
  });
  std::erase_if(entries, [](Entry one) { return one.of == Of::booking && one.amount > 0; });
  offset_by(
      entries,
      [](Entry one) { return one.reference.empty() ? one.journal.text() : bare_reference(one.reference); },
      [&](Entry, Entry credit) { return is_money(credit); });
  // The rest of what bank accounts were funded with is the house's own money.
  std::erase_if(entries, [](Entry one) { return one.shown; });
  offset_by(entries, size, is_for);

  auto debit = entries.begin();
  for (auto credit = entries.begin(); credit != entries.end(); ++credit)
    while (credit->of == Of::booking && credit->amount < 0 && debit != credit) {
      if (debit->amount > 0)
        offset(*debit, *credit);
      else
        ++debit;
    }
  std::erase_if(entries, [](Entry one) { return one.of == Of::booking || one.amount == 0; });
  for (ClearingEntry& one : entries) one.amount = size(one);
  return entries;
}
}  // namespace settled
