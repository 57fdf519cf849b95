// The core of the ledger in memory: accounts, holds on them, entries, and the chain of events.
//
// Each function that changes something changes the accounts and adds the rows of that change to the batch.
// None of them refuses: LedgerBook has checked the request before.
#pragma once
#include "domain/clock.hpp"
#include "domain/settlements/postings.hpp"
#include "ledger/state/account_table.hpp"
#include "ledger/state/event_chain.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace settled {

class LedgerCore {
 public:
  LedgerCore(AccountTable accounts, const EventChain& chain);

  const AccountTable& accounts() const { return accounts_; }
  const EventChain& chain() const { return chain_; }
  /// Our accounts at a bank, the oldest first; empty: we have none there.
  std::span<const AccountId> nostros(const std::string& bank, Currency currency) const;
  std::optional<AccountId> default_nostro(Currency currency) const;
  /// The oldest first.
  const std::vector<AccountId>& treasury_accounts() const { return treasury_; }
  /// The house's own account of this kind: `clearing` is the outside world, the other side of a funding;
  /// `fee` gets the fees; `transit` has the money that is on its way on; `suspense` has the differences of
  /// closed breaks. Nothing: it was never needed.
  std::optional<AccountId> house_account(AccountKind kind, Currency currency) const;

  /// The same, opened if it was never needed before.
  AccountId own_account(AccountKind kind, Currency currency, const Ids& ids, Micros at, LedgerBatch& batch);
  /// Returns the account that has this wallet's debt, and opens it if it was never needed before.
  AccountId debt_account(AccountId wallet, const Ids& ids, Micros at, LedgerBatch& batch);
  std::int64_t debt_of(AccountId wallet) const {
    return debtors_.contains(wallet) ? accounts_.at(debt_accounts_.at(wallet)).balance : 0;
  }
  /// The wallets that have a debt now.
  const std::set<AccountId>& debtors() const { return debtors_; }
  /// What the wallets of all participants but this one have together.
  std::int64_t owned_by_others(const std::string& owner, Currency currency) const;
  /// What the wallets without a participant have together.
  std::int64_t owned_by_customers(Currency currency) const;

  /// REQUIRES: `account` has its id, and none of its kind that may exist only once.
  void open_account(const Account& account, Micros at, LedgerBatch& batch);
  /// Takes over status, floor and thresholds.
  void change_limits(const Account& account, Micros at, LedgerBatch& batch);
  /// The customer's row tells the database.
  void make_anonymous(AccountId wallet) { accounts_.make_anonymous(wallet); }
  /// Counts an entry for the ceilings, if it is of a wallet: a debit as sent, a credit as received.
  void count_turnover(const Posting& posting, Micros at, LedgerBatch& batch);

  /// The postings of a settlement that lower their account. They need funds, which are held until it ends.
  Postings lowering(const Settlement& s) const;
  void hold(const Settlement& s, LedgerBatch& batch);
  void end_hold(const Settlement& s, HoldEnd end, LedgerBatch& batch);

  /// One side of a journal, whose entries add up to zero. Adds an event if the account crosses a threshold.
  void post(const Posting& posting, const Uuid& journal, Micros at, LedgerBatch& batch);
  void post(const Postings& postings, const Uuid& journal, Micros at, LedgerBatch& batch) {
    for (const Posting& posting : postings) post(posting, journal, at, batch);
  }
  struct JournalPosting {
    Uuid journal;
    Posting posting;
  };
  /// The same for many journals. An account that crosses a threshold and comes back causes no event.
  void post_together(const std::vector<JournalPosting>& postings, Micros at, LedgerBatch& batch);
  /// A debit and a credit of the same amount. A negative amount goes the other way.
  void transfer(AccountId debit, AccountId credit, const Uuid& journal, std::int64_t amount, Micros at,
                LedgerBatch& batch) {
    post(Posting{debit, amount}, journal, at, batch);
    post(Posting{credit, -amount}, journal, at, batch);
  }

  void event(LedgerBatch& batch, Micros at, std::string_view kind, const Uuid& subject, std::string payload) {
    chain_.append(batch, at, kind, subject, std::move(payload));
  }

 private:
  struct BankCurrency {
    std::string bank;
    Currency currency;
    bool operator==(const BankCurrency&) const = default;
  };
  struct BankCurrencyHash {
    std::size_t operator()(const BankCurrency& x) const noexcept {
      return std::hash<std::string>{}(x.bank) * 31 + x.currency.index();
    }
  };
  /// On which side of its thresholds an account is.
  struct Standing {
    bool below_low = false, above_high = false;
  };

  void count_owned(const AccountRow& account, std::int64_t change);
  void index(const AccountRow& account);
  void index_debt(const AccountRow& debt);
  void enter(const Posting& posting, const Uuid& journal, Micros at, LedgerBatch& batch);
  Standing standing(const AccountRow& row) const;
  void report_crossing(const AccountRow& row, Standing before, Micros at, LedgerBatch& batch);

  AccountTable accounts_;
  EventChain chain_;
  std::unordered_map<BankCurrency, std::vector<AccountId>, BankCurrencyHash> nostros_;
  std::vector<AccountId> treasury_;
  std::unordered_map<std::uint8_t, AccountId> default_nostros_;  // by currency
  std::map<std::pair<AccountKind, std::uint8_t>, AccountId> house_accounts_;
  std::map<std::pair<std::string, Currency>, std::int64_t> owned_;  // by participant; by "": of all of them
  std::map<Currency, std::int64_t> of_customers_;
  std::map<AccountId, AccountId> debt_accounts_;  // by wallet
  std::set<AccountId> debtors_;
};

}  // namespace settled
