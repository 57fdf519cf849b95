#include "ledger/compliance/customer_book.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "text/catalogue/house/compliance.hpp"

namespace settled {
Refusal account_is_unavailable(bool pays) {
  return {Errc::account_unavailable, "",
          pays ? say_compliance("cannot_pay_now") : say_compliance("cannot_receive_now"),
          say_compliance("ask_the_house")};
}

CustomerBook::CustomerBook(const AccountTable& accounts, std::vector<Customer> customers)
    : accounts_(accounts) {
  for (Customer& one : customers) keep(std::move(one));
}

const Customer* CustomerBook::find(CustomerId id) const {
  const auto at = all_.find(id);
  return at == all_.end() ? nullptr : &at->second;
}

const Customer* CustomerBook::of_wallet(AccountId wallet) const {
  const auto at = by_wallet_.find(wallet);
  return at == by_wallet_.end() ? nullptr : at->second;
}

const Customer* CustomerBook::with_reference(const std::string& reference) const {
  const auto at = by_reference_.find(reference);
  return at == by_reference_.end() ? nullptr : at->second;
}

std::span<const AccountId> CustomerBook::together_with(const AccountRow& account) const {
  if (const Customer* customer = of_wallet(account.id)) return customer->wallets;
  return {&account.id, 1};
}

void CustomerBook::keep(Customer customer) {
  Customer& kept = all_[customer.id];
  by_reference_.erase(kept.reference);
  for (const AccountId wallet : kept.wallets) by_wallet_.erase(wallet);
  kept = std::move(customer);
  if (!kept.is_anonymous()) by_reference_[kept.reference] = &kept;
  for (const AccountId wallet : kept.wallets) by_wallet_[wallet] = &kept;
}

void CustomerBook::read_freezes(const Records& records) {
  freezes_.clear();
  for (const Record* record : records.in_force(freeze_type.name, at_any_time)) {
    const Freeze freeze = freeze_from(*record);
    if (!freeze.is_of_all())
      freezes_.emplace(freeze.account ? freeze.account.uuid : freeze.customer.uuid, freeze);
  }
}

bool CustomerBook::is_frozen(const Customer& customer) const {
  return freezes_.contains(customer.id.uuid) ||
         std::ranges::any_of(customer.wallets, [&](AccountId id) { return freezes_.contains(id.uuid); });
}

bool CustomerBook::forbids(const Uuid& subject, std::span<const AccountId> accounts, const Posting& posting,
                           bool is_held) const {
  const Currency currency = accounts_.at(posting.account).currency;
  __extension__ __int128 to_keep = 0;
  const auto add_sums_of = [&](const Uuid& one) {
    for (auto [at, end] = freezes_.equal_range(one); at != end; ++at)
      if (at->second.sum.currency == currency) to_keep += at->second.sum.minor;
  };
  for (auto [at, end] = freezes_.equal_range(subject); at != end; ++at)
    if (posting.amount < 0 ? at->second.both_ways : at->second.sum.minor == 0) return true;
  add_sums_of(subject);
  if (posting.amount < 0 || to_keep == 0) return false;
  for (const AccountId id : accounts) {
    if (id.uuid != subject) add_sums_of(id.uuid);
    if (const AccountRow& one = accounts_.at(id); one.currency == currency) to_keep -= one.balance - one.held;
  }
  return to_keep + (is_held ? 0 : posting.amount) > 0;
}

std::optional<Refusal> CustomerBook::frozen(const Posting& posting, bool is_held) const {
  if (freezes_.empty() || posting.amount == 0 || !accounts_.find(posting.account)) return std::nullopt;
  const Customer* customer = of_wallet(posting.account);
  if (!forbids(posting.account.uuid, {&posting.account, 1}, posting, is_held) &&
      !(customer && forbids(customer->id.uuid, customer->wallets, posting, is_held)))
    return std::nullopt;
  return account_is_unavailable(posting.amount > 0);
}

std::optional<FoundReason> CustomerBook::frozen(const Settlement& s) const {
  if (freezes_.empty()) return std::nullopt;
  for (const Posting& posting : postings(s))
    if (posting.amount > 0 || !gives_back(s.order))
      if (auto refusal = frozen(posting, !holds_nothing(s.status)))
        return FoundReason{{ReasonKind::account_frozen, posting.account.text()}, std::move(*refusal)};
  return std::nullopt;
}

}  // namespace settled
