// Accounts: how one is opened, funded and changed.
#pragma once
#include "domain/records/decisions.hpp"
#include "domain/rules/funding.hpp"
#include "ledger/checks/funds_check.hpp"
#include "ledger/checks/screener.hpp"
#include "ledger/compliance/customer_operations.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/breaks.hpp"
#include "ledger/state/daily_sums.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"
#include "ledger/state/record_book.hpp"

namespace settled {

class AccountOperations {
 public:
  AccountOperations(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records,
                    const OpenOrders& open, const Breaks& breaks, const FundsCheck& funds, DailySums& sums,
                    const Screener& screener, CustomerOperations& customers)
      : settings_(settings),
        core_(core),
        records_(records),
        open_(open),
        breaks_(breaks),
        funds_(funds),
        sums_(sums),
        screener_(screener),
        customers_(customers) {}

  std::optional<Account> account(AccountId id) const;
  AccountChanged open_account(AccountId id, const OpenAccount& request, LedgerBatch& batch);
  /// Above the limit of one person it only makes a proposal.
  /// REQUIRES: the account has no funding with this reference.
  AccountChanged fund(const FundAccount& request, LedgerBatch& batch);
  /// The funding that this decision would approve.
  std::optional<Funding> funding_to_approve(const DecideRecord& request) const;
  RecordsFound approve_funding(const DecideRecord& request, const Record& proposal, LedgerBatch& batch);

  // Credit lines, tiers and thresholds (account_terms.cpp).

  AccountChanged change_account(const ChangeAccount& request, LedgerBatch& batch);
  RecordsFound approve_terms(const DecideRecord& request, const Record& proposal, LedgerBatch& batch);

 private:
  std::optional<Refusal> cannot_fund(const FundAccount& request) const;
  /// Nothing: there is no limit.
  std::optional<DailySums::Limit> funding_limit(const FundAccount& request) const;
  bool needs_second_person(const FundAccount& request) const;
  AccountChanged propose_funding(const FundAccount& request, LedgerBatch& batch);
  /// Refuses nothing. REQUIRES: `cannot_fund` has no objection.
  JournalId post_funding(const FundAccount& request, LedgerBatch& batch);

  /// Refuses an external id on an account that has no statements, and one that another account has.
  std::optional<Refusal> wrong_external_id(const Account& account) const;
  /// The account after the change, or why it cannot be made.
  Result<Account> changed(const ChangeAccount& request) const;
  void record_change(const Account& after, const std::string& by, LedgerBatch& batch);
  /// Takes out of `after` what needs a second person, and returns it.
  AccountTerms hold_back(Account& after, const Account& before) const;
  /// Refuses nothing. REQUIRES: the caller is a person.
  AccountChanged propose_terms(const Caller& caller, const Account& account, const AccountTerms& terms,
                               LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  const OpenOrders& open_;
  const Breaks& breaks_;
  const FundsCheck& funds_;
  DailySums& sums_;
  const Screener& screener_;
  CustomerOperations& customers_;
};

}  // namespace settled
