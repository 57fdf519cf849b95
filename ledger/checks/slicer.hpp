// Finds the beneficiary's bank, and chooses the banks and treasury accounts that pay a payout.
#pragma once
#include "domain/beneficiaries/bank_directory.hpp"
#include "domain/payouts/payout.hpp"
#include "domain/rules/rules.hpp"
#include "ledger/checks/funds_check.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/record_book.hpp"

#include <map>

namespace settled {

class Slicer {
 public:
  Slicer(const LedgerBookSettings& settings, const LedgerCore& core, const RecordBook& records,
         const Rules& rules, const FundsCheck& funds)
      : settings_(settings), core_(core), records_(records), rules_(rules), funds_(funds) {}

  /// Notes the BIC that the directory has for the account, or compares the order's with it.
  std::optional<Refusal> find_bank(SettlementOrder& order) const;

  /// Leaves out the connectors that have tried it. Errors: no_rail, what a connector objects, and those of
  /// cut_into_slices.
  Result<std::vector<SliceCut>> cut(const Settlement& payout, std::size_t most) const;
  void apply(const SliceCut& cut, Settlement& slice) const;

  /// Why a row of a file could not be paid, whatever the treasury has. Notes its bank.
  std::optional<Refusal> try_row(SettlementOrder& order) const;
  /// Our number at the bank. None: it has none.
  PartyId number_of(AccountId treasury) const;

 private:
  Result<std::vector<PayoutSource>> sources_for(const Settlement& payout) const;

  /// Null: the house has loaded none.
  const BankDirectory* directory_of(const std::string& country) const;

  const LedgerBookSettings& settings_;
  const LedgerCore& core_;
  const RecordBook& records_;
  const Rules& rules_;
  const FundsCheck& funds_;
  mutable std::map<std::string, std::pair<std::int64_t, BankDirectory>>
      directories_;  // by country, with the version
};
}  // namespace settled
