#include "ledger/state/account_table.hpp"

#include "domain/bank.hpp"

#include <algorithm>
#include <cstring>
#include <limits>

namespace settled {

std::string_view AccountRow::bank_text() const {
  if (kind == AccountKind::wallet) return {};
  return {holder.data(),
          static_cast<std::size_t>(std::find(holder.begin(), holder.end(), '\0') - holder.begin())};
}

PhoneNumber AccountRow::phone() const {
  std::uint64_t digits = 0;
  std::memcpy(&digits, holder.data(), sizeof digits);
  return PhoneNumber(digits);
}

std::string AccountRow::holder_name() const { return kind == AccountKind::wallet ? phone().text() : bank(); }

void AccountTable::reserve(std::size_t accounts, std::size_t wallets) {
  by_id_.reserve(accounts);
  wallets_.reserve(wallets);
  name_at_.reserve(accounts);
}

void AccountTable::add(const Account& account) {
  ensure(account.bank.size() <= AccountRow{}.holder.size(), "a bank is known by its BIC");
  ensure(rows_->size() < std::numeric_limits<std::uint32_t>::max(), "the accounts can be counted");
  const auto number = static_cast<std::uint32_t>(rows_->size());
  AccountRow& row = rows_->emplace_back();
  row.id = account.id;
  row.balance = account.balance;
  row.held = account.held;
  row.version = account.version;
  row.currency = account.currency;
  row.kind = account.kind;
  row.is_default = account.is_default;
  name_at_.push_back(static_cast<std::uint32_t>(names_.size()));
  if (account.kind == AccountKind::wallet) {
    const auto digits = account.phone.digits();
    std::memcpy(row.holder.data(), &digits, sizeof digits);
    names_.append(account.owner.c_str(), account.owner.size() + 1);
    names_.append(account.bank.c_str(), account.bank.size() + 1);
  } else {
    account.bank.copy(row.holder.data(), row.holder.size());
  }
  names_.append(account.name.c_str(), account.name.size() + 1);
  ensure(names_.size() < std::numeric_limits<std::uint32_t>::max(), "the accounts' names fit");
  ensure(by_id_.insert(number).second, "an account is in the book once");
  if (account.kind == AccountKind::vostro) vostros_.insert(number);
  if (account.kind == AccountKind::wallet && account.phone) wallets_.insert(number);
  if (!account.owner.empty()) owners_.insert(account.owner);
  set_limits(row, account);
}

void AccountTable::change(const Account& account) { set_limits(at(account.id), account); }

void AccountTable::make_anonymous(AccountId wallet) {
  const auto number = number_of(wallet);
  const Account known = whole(at(wallet));
  wallets_.erase(number);
  std::fill_n(at(wallet).holder.begin(), sizeof(std::uint64_t), '\0');
  std::fill_n(&names_[name_at_[number] + known.owner.size() + known.bank.size() + 2], known.name.size(),
              '\0');
}

WalletTurnover AccountTable::turnover(AccountId wallet) const {
  const auto found = turnovers_.find(wallet);
  return found == turnovers_.end() ? WalletTurnover{} : found->second;
}

void AccountTable::set_limits(AccountRow& row, const Account& account) {
  row.status = account.status;
  row.floor = account.floor;
  if (row.kind == AccountKind::wallet) row.holder[sizeof(std::uint64_t)] = static_cast<char>(account.tier);
  row.watched = account.low_threshold != no_threshold || account.high_threshold != no_threshold;
  if (row.watched)
    thresholds_[row.id] = {account.low_threshold, account.high_threshold};
  else
    thresholds_.erase(row.id);
  if (!account.external_id.empty())
    external_ids_[row.id] = account.external_id;
  else if (has_statements(row.kind))
    external_ids_.erase(row.id);
}

const AccountRow* AccountTable::find(const AccountId& id) const {
  const auto found = by_id_.find(id);
  return found == by_id_.end() ? nullptr : &(*rows_)[*found];
}

std::uint32_t AccountTable::number_of(const AccountId& id) const {
  const auto found = by_id_.find(id);
  ensure(found != by_id_.end(), "the account is in the book");
  return *found;
}

const AccountRow& AccountTable::at(const AccountId& id) const { return (*rows_)[number_of(id)]; }
AccountRow& AccountTable::at(const AccountId& id) { return (*rows_)[number_of(id)]; }

const AccountRow* AccountTable::vostro(std::string_view bank, Currency currency) const {
  auto found = vostros_.find(BankCurrency{bank, currency});
  if (found == vostros_.end()) found = vostros_.find(BankCurrency{other_spelling(bank), currency});
  return found == vostros_.end() ? nullptr : &(*rows_)[*found];
}

const AccountRow* AccountTable::wallet(PhoneNumber phone, Currency currency) const {
  const auto found = wallets_.find(PhoneCurrency{phone, currency});
  return found == wallets_.end() ? nullptr : &(*rows_)[*found];
}

std::string_view AccountTable::owner(const AccountRow* row) const {
  return row && row->kind == AccountKind::wallet ? names_.c_str() + name_at_[number_of(row->id)] : "";
}

Account AccountTable::whole(const AccountRow& row) const {
  Account account{.id = row.id,
                  .kind = row.kind,
                  .bank = row.bank(),
                  .currency = row.currency,
                  .status = row.status,
                  .is_default = row.is_default,
                  .balance = row.balance,
                  .held = row.held,
                  .floor = row.floor,
                  .version = row.version};
  const char* name = names_.c_str() + name_at_[number_of(row.id)];
  if (row.kind == AccountKind::wallet) {
    account.phone = row.phone();
    account.tier = row.tier();
    account.owner = name;
    name += account.owner.size() + 1;
    account.bank = name;
    name += account.bank.size() + 1;
  }
  account.name = name;
  if (const auto number = external_ids_.find(row.id); number != external_ids_.end())
    account.external_id = number->second;
  if (!row.watched) return account;
  const auto& thresholds = thresholds_.at(row.id);
  account.low_threshold = thresholds.low;
  account.high_threshold = thresholds.high;
  return account;
}
}  // namespace settled
