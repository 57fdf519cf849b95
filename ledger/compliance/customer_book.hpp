// The customers in memory, and which money is frozen.
#pragma once

#include "domain/compliance/compliance_records.hpp"
#include "domain/compliance/customer.hpp"
#include "domain/settlements/postings.hpp"
#include "ledger/state/account_table.hpp"

#include <map>
#include <span>
#include <unordered_map>

namespace settled {

class CustomerBook {
 public:
  CustomerBook(const AccountTable& accounts, std::vector<Customer> customers);

  const std::map<CustomerId, Customer>& all() const { return all_; }
  // Each is null if there is none.
  const Customer* find(CustomerId id) const;
  const Customer* of_wallet(AccountId wallet) const;
  const Customer* with_reference(const std::string& reference) const;
  /// All wallets of its customer; without one, the account alone.
  std::span<const AccountId> together_with(const AccountRow& account) const;
  bool have_one_customer(AccountId a, AccountId b) const {
    return of_wallet(a) && of_wallet(a) == of_wallet(b);
  }
  /// Adds or replaces it.
  void keep(Customer customer);

  void read_freezes(const Records& records);
  bool has_freezes() const { return !freezes_.empty(); }
  /// It, or one of its wallets.
  bool is_frozen(const Customer& customer) const;
  /// Why a freeze forbids this entry. `is_held`: the money of a debit is among the account's holds.
  std::optional<Refusal> frozen(const Posting& posting, bool is_held = false) const;
  /// The same for all entries of a payment. A refund may still reach its account.
  std::optional<FoundReason> frozen(const Settlement& s) const;

 private:
  bool forbids(const Uuid& subject, std::span<const AccountId> accounts, const Posting& posting,
               bool is_held) const;

  const AccountTable& accounts_;
  std::map<CustomerId, Customer> all_;
  std::unordered_map<AccountId, const Customer*> by_wallet_;
  std::unordered_map<std::string_view, const Customer*> by_reference_;
  std::multimap<Uuid, Freeze> freezes_;  // by account or customer
};

/// It names no reason, so a merchant may read it.
Refusal account_is_unavailable(bool pays);

}  // namespace settled
