// A client that is removed, or loses a right, takes along what rests on it (domain/access/departure.hpp).
#pragma once
#include "domain/access/departure.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "ledger/state/open_orders.hpp"
#include "ledger/state/pending_actions.hpp"
#include "ledger/state/record_book.hpp"

namespace settled {

/// Returns true if a change of this kind of record can take a right from a client.
bool can_take_rights(std::string_view kind);

class Departures {
 public:
  Departures(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records,
             const OpenOrders& open, PendingActions& actions, SettlementSteps& steps)
      : settings_(settings), core_(core), records_(records), open_(open), actions_(actions), steps_(steps) {}

  /// Removes a client, and revokes the keys that it has seen whole.
  RecordsFound remove_client(const ChangeRecord& removal, LedgerBatch& batch);
  /// Ends each proposal, action and payment of a team whose requester has left.
  /// REQUIRES: the batch has opened and moved no settlement.
  void withdraw_requests(LedgerBatch& batch);

  // Each returns a refusal if the requester has left. Such a request waits only if it was on its way at that
  // moment, or if the ledger was upgraded with it.
  std::optional<Refusal> cannot_approve(const DecideRecord& request) const;
  std::optional<Refusal> cannot_approve(const OperatorAction& action) const;
  /// For a payment that waits for the approver of this participant. Empty: of any participant.
  std::optional<Refusal> cannot_approve(const Settlement& payment, const std::string& participant) const;

 private:
  Right right_to_request(const OperatorAction& action) const;

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  const OpenOrders& open_;
  PendingActions& actions_;
  SettlementSteps& steps_;
};

}  // namespace settled
