// Accounts of the double-entry ledger, and what an account can still pay.
#pragma once
#include "domain/ids.hpp"
#include "domain/money.hpp"
#include "domain/phone.hpp"

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

enum class AccountKind : std::uint8_t {
  nostro,
  vostro,
  wallet,
  treasury,
  fee,
  suspense,
  clearing,
  transit,      // money that has come in and is on its way on; only the ledger opens and uses it
  debt,         // what one wallet owes for reversed sales; only the ledger opens it
  own_transit,  // the house's money between two of its accounts at banks
  cost,
  income,
  tax,
  equity,
};
inline constexpr const char* all_account_kinds =
    "nostro, vostro, wallet, treasury, fee, suspense, clearing, transit, debt, own_transit, cost, income, "
    "tax, equity";
std::string_view to_string(AccountKind kind);
std::optional<AccountKind> account_kind_from(std::string_view text);

/// A debit increases a debit-normal account: what others hold for us, and our costs. A credit increases every
/// other account: what we owe or own. `balance` counts in that direction.
constexpr bool debit_normal(AccountKind kind) {
  using enum AccountKind;
  return kind == nostro || kind == treasury || kind == clearing || kind == debt || kind == own_transit ||
         kind == cost;
}
constexpr bool of_a_customer(AccountKind kind) {
  return kind == AccountKind::vostro || kind == AccountKind::wallet;
}
/// It only says why the house has more or less. So it has no floor, and no funding.
constexpr bool is_nominal(AccountKind kind) { return kind >= AccountKind::own_transit; }

enum class AccountStatus : std::uint8_t { open, closed };
std::string_view to_string(AccountStatus status);
std::optional<AccountStatus> account_status_from(std::string_view text);

/// The floor of an account without any limit: the clearing account that stands for the outside world.
inline constexpr std::int64_t no_floor = std::numeric_limits<std::int64_t>::min();

/// The largest balance and the largest overdraft limit, in minor units: 4·10^18. Sums and differences of two
/// such values always fit into an int64.
inline constexpr std::int64_t largest_balance = 4'000'000'000'000'000'000;

/// No threshold is set.
inline constexpr std::int64_t no_threshold = std::numeric_limits<std::int64_t>::min();

/// Amounts are in minor units of `currency`, positive in the normal direction.
struct Account {
  AccountId id;
  AccountKind kind = AccountKind::vostro;
  std::string bank;   // BIC; empty for accounts that belong to no bank
  PhoneNumber phone;  // of a wallet
  std::int16_t tier =
      0;  // of a wallet: how well its owner is known; domain/rules/wallet_limits.hpp has its limits
  Currency currency;
  std::string name;
  AccountStatus status = AccountStatus::open;
  bool is_default = false;  // pays in this currency if we have no nostro at the payee's bank
  std::int64_t balance = 0;
  std::int64_t held = 0;   // sum of all open holds; each would lower the balance
  std::int64_t floor = 0;  // lowest allowed balance − held: 0, or minus the overdraft limit
  /// The ledger writes an event when the balance crosses one of these.
  std::int64_t low_threshold = no_threshold, high_threshold = no_threshold;
  std::int64_t version = 0;      // number of entries; the next entry has version + 1
  std::string owner = {};        // of a wallet: the participant whose clients use it; empty: the house
  std::string external_id = {};  // our number at the account's bank; of a debt: the id of its wallet
};
/// An account of ours at a bank or a wallet operator, which sends statements of it.
constexpr bool has_statements(AccountKind kind) {
  return kind == AccountKind::nostro || kind == AccountKind::treasury;
}
/// The kinds of which the house has an own account in each currency, which people may name by its kind.
constexpr bool names_house_account(AccountKind kind) {
  return !of_a_customer(kind) && !has_statements(kind) && kind != AccountKind::transit &&
         kind != AccountKind::debt;
}
inline constexpr std::size_t external_id_max = 64;

/// What the account can still pay: balance − held − floor. The ledger never lets it fall below zero.
std::int64_t available(std::int64_t balance, std::int64_t held, std::int64_t floor);
inline std::int64_t available(const Account& account) {
  return available(account.balance, account.held, account.floor);
}

/// True if a debit (or, with `debit` false, a credit) lowers the balance of such an account.
constexpr bool lowers(AccountKind kind, bool debit) { return debit != debit_normal(kind); }

/// Refuses a floor above 0. A floor is 0 or minus the overdraft limit.
std::optional<Refusal> floor_above_zero(std::int64_t floor, Currency currency);

/// The refusal states all amounts that an operator needs: asked, available, balance, held.
Refusal insufficient_funds(const Account& account, std::int64_t asked);

}  // namespace settled
