// The accounts that the approval of a new connector opens.
#pragma once
#include "ledger/operations/account_operations.hpp"

namespace settled {

/// Refuses an account that is open already. `value` is that of the connector's record.
std::optional<Refusal> check_connector_accounts(const std::string& value, const LedgerCore& core);

/// Opens them in the name of the requester. Their numbers, their opening balances and their marks as
/// safeguarding accounts become records of their own, which this approval approves too.
struct ConnectorAccountOpening {
  const LedgerBookSettings& settings;
  LedgerCore& core;
  RecordBook& records;
  AccountOperations& accounts;

  /// REQUIRES: `approval` has approved `proposal`, and `check_connector_accounts` has no objection.
  void open(const Record& proposal, const DecideRecord& approval, LedgerBatch& batch) const;
};

}  // namespace settled
