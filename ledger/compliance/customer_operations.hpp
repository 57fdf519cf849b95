// Customers: how one is made, changed and made anonymous.
#pragma once

#include "ledger/checks/funds_check.hpp"
#include "ledger/checks/screener.hpp"
#include "ledger/state/record_book.hpp"

namespace settled {

class CustomerOperations {
 public:
  CustomerOperations(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records,
                     CustomerBook& customers, const Screener& screener, const FundsCheck& funds)
      : settings_(settings),
        core_(core),
        records_(records),
        customers_(customers),
        screener_(screener),
        funds_(funds) {}

  CustomersFound read(const ReadCustomers& question) const;
  CustomersFound change(const ChangeCustomer& request, LedgerBatch& batch);
  RecordsFound approve_terms(const DecideRecord& request, const Record& proposal, LedgerBatch& batch);

  /// The versions of lists that wait for a second person.
  void know_proposed(ScreeningLists lists) { proposed_ = std::move(lists); }
  /// Reports a wallet that is listed.
  void screen_wallet(AccountId wallet, LedgerBatch& batch);
  /// A wallet is closed, or opened again.
  void note_new_status(AccountId wallet, LedgerBatch& batch);
  /// The wallets to screen again, in the order of their changes since the start.
  const std::vector<AccountId>& renamed() const { return renamed_; }

 private:
  CustomerView view_of(const Customer& customer) const;
  Result<Customer> with_details(const ChangeCustomer& request) const;
  Result<Customer> with_terms(Customer customer, const CustomerTerms& terms) const;
  std::optional<Refusal> cannot_be_anonymous(const Customer& customer) const;
  /// Another birth date, or the removal of a wallet, must not do what takes two people.
  std::optional<Refusal> would_end_a_hit(const Customer& after) const;
  std::optional<Refusal> would_end_a_hit(const Customer& after, const Screener& screener) const;
  /// Takes out of `terms` what needs a second person, and returns it.
  CustomerTerms hold_back(CustomerTerms& terms, const Customer& customer) const;
  void record(Customer after, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  CustomerBook& customers_;
  const Screener& screener_;
  const FundsCheck& funds_;
  std::vector<AccountId> renamed_;
  ScreeningLists proposed_;
};

Refusal no_such_customer(CustomerId id, std::string field);

}  // namespace settled
