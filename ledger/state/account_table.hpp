// The accounts in memory, one cache line each. With a hundred thousand accounts, the two of an order are
// hardly ever in the processor's cache. So the size of a row decides how long a look-up takes.
#pragma once
#include "domain/account.hpp"
#include "domain/rules/wallet_limits.hpp"

#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace settled {

/// The part of an account that decisions need. Amounts are as in Account.
struct alignas(64) AccountRow {
  AccountId id;
  std::int64_t balance = 0, held = 0, floor = 0, version = 0;
  std::array<char, 11> holder{};  // its BIC or, of a wallet, its phone number as a uint64 and its tier
  Currency currency;
  AccountKind kind = AccountKind::vostro;
  AccountStatus status = AccountStatus::open;
  bool is_default = false;
  bool watched = false;  // it has a threshold

  /// Empty for an account of no bank, and for a wallet: AccountTable::whole knows who runs that.
  std::string_view bank_text() const;
  std::string bank() const { return std::string(bank_text()); }
  /// REQUIRES: it is a wallet.
  PhoneNumber phone() const;
  /// REQUIRES: the same.
  std::int16_t tier() const { return holder[sizeof(std::uint64_t)]; }
  /// Bank or phone number, for a sentence to somebody who may see this account.
  std::string holder_name() const;
};
static_assert(sizeof(AccountRow) == 64);

inline std::int64_t available(const AccountRow& account) {
  return available(account.balance, account.held, account.floor);
}

class AccountTable {
 public:
  /// Memory for the look-up of so many accounts, of which so many are wallets. There may be more or fewer.
  void reserve(std::size_t accounts, std::size_t wallets);
  /// Pointers to rows stay valid.
  void add(const Account& account);
  /// Takes over status, floor, thresholds and external id.
  void change(const Account& account);
  /// Erases the name and the number of a wallet.
  void make_anonymous(AccountId wallet);
  WalletTurnover turnover(AccountId wallet) const;
  void set_turnover(AccountId wallet, const WalletTurnover& now) { turnovers_[wallet] = now; }

  const AccountRow* find(const AccountId& id) const;
  const AccountRow& at(const AccountId& id) const;
  AccountRow& at(const AccountId& id);
  /// A bank has at most one vostro per currency. If an earlier version has opened one for each spelling of
  /// its BIC, the spelling decides.
  const AccountRow* vostro(std::string_view bank, Currency currency) const;
  /// A phone number has at most one wallet per currency.
  const AccountRow* wallet(PhoneNumber phone, Currency currency) const;
  const std::deque<AccountRow>& rows() const { return *rows_; }

  /// The participant that owns a wallet. Empty for all other accounts, and for null.
  std::string_view owner(const AccountRow* row) const;
  bool has_wallets(const std::string& owner) const { return owners_.contains(owner); }
  bool has_owners() const { return !owners_.empty(); }
  const std::unordered_map<AccountId, std::string>& external_ids() const { return external_ids_; }
  /// With its name and its thresholds.
  Account whole(const AccountRow& row) const;

 private:
  struct Thresholds {
    std::int64_t low = no_threshold, high = no_threshold;
  };
  struct BankCurrency {
    std::string_view bank;
    Currency currency;
  };
  static std::size_t hash(const BankCurrency& x) {
    return std::hash<std::string_view>{}(x.bank) * 31 + x.currency.index();
  }

  struct ById {
    using is_transparent = void;
    const std::deque<AccountRow>* rows;
    std::size_t operator()(const AccountId& id) const { return std::hash<AccountId>{}(id); }
    std::size_t operator()(std::uint32_t n) const { return (*this)((*rows)[n].id); }
    bool operator()(std::uint32_t a, std::uint32_t b) const { return (*rows)[a].id == (*rows)[b].id; }
    bool operator()(const AccountId& id, std::uint32_t n) const { return (*rows)[n].id == id; }
    bool operator()(std::uint32_t n, const AccountId& id) const { return (*rows)[n].id == id; }
  };
  struct ByBank {
    using is_transparent = void;
    const std::deque<AccountRow>* rows;
    std::size_t operator()(const BankCurrency& x) const { return hash(x); }
    std::size_t operator()(std::uint32_t n) const {
      return hash({(*rows)[n].bank_text(), (*rows)[n].currency});
    }
    bool operator()(std::uint32_t a, std::uint32_t b) const { return a == b; }
    bool operator()(const BankCurrency& x, std::uint32_t n) const {
      return (*rows)[n].currency == x.currency && (*rows)[n].bank_text() == x.bank;
    }
    bool operator()(std::uint32_t n, const BankCurrency& x) const { return (*this)(x, n); }
  };
  struct PhoneCurrency {
    PhoneNumber phone;
    Currency currency;
  };
  struct ByPhone {
    using is_transparent = void;
    const std::deque<AccountRow>* rows;
    std::size_t operator()(const PhoneCurrency& x) const {
      // Phone numbers follow one another, so their bits are spread.
      return static_cast<std::size_t>((x.phone.digits() * 256 + x.currency.index()) * 0x9E3779B97F4A7C15ULL);
    }
    std::size_t operator()(std::uint32_t n) const {
      return (*this)(PhoneCurrency{(*rows)[n].phone(), (*rows)[n].currency});
    }
    bool operator()(std::uint32_t a, std::uint32_t b) const { return a == b; }
    bool operator()(const PhoneCurrency& x, std::uint32_t n) const {
      return (*rows)[n].currency == x.currency && (*rows)[n].phone() == x.phone;
    }
    bool operator()(std::uint32_t n, const PhoneCurrency& x) const { return (*this)(x, n); }
  };
  template <class By>
  using Index = boost::unordered_flat_set<std::uint32_t, By, By>;

  std::uint32_t number_of(const AccountId& id) const;
  void set_limits(AccountRow& row, const Account& account);

  // On the heap, so that the indexes stay valid when the table is moved.
  std::unique_ptr<std::deque<AccountRow>> rows_ = std::make_unique<std::deque<AccountRow>>();
  Index<ById> by_id_{0, ById{rows_.get()}, ById{rows_.get()}};
  Index<ByBank> vostros_{0, ByBank{rows_.get()}, ByBank{rows_.get()}};
  Index<ByPhone> wallets_{0, ByPhone{rows_.get()}, ByPhone{rows_.get()}};
  // Names never change and are hardly ever read. So one text has all of them, each with a zero at its end.
  // The name of a wallet follows its owner and the bank that runs it.
  std::string names_;
  std::vector<std::uint32_t> name_at_;                       // where each row's name begins
  std::unordered_map<AccountId, Thresholds> thresholds_;     // of watched accounts
  std::unordered_map<AccountId, std::string> external_ids_;  // of those that have one
  std::unordered_set<std::string> owners_;
  boost::unordered_flat_map<AccountId, WalletTurnover, std::hash<AccountId>> turnovers_;
};

}  // namespace settled
