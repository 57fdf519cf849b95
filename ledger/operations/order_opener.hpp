// Decides a new order.
#pragma once
#include "ledger/books/own_transfers.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "messages/previews.hpp"

namespace settled {

class OrderOpener {
 public:
  OrderOpener(LedgerCore& core, OpenOrders& open, RiskBook& risk, OnBehalf& on_behalf, const PlanFacts& facts,
              const CheckFacts& checks, SettlementSteps& steps, OwnTransfers& own)
      : settings_(checks.settings),
        core_(core),
        open_(open),
        risk_(risk),
        on_behalf_(on_behalf),
        facts_(facts),
        checks_(checks),
        steps_(steps),
        own_(own) {}

  /// Records a new order: with its hold and the intent to send, as waiting, or as FAILED. A refusal records
  /// nothing. `original`: the recorded transfer that a refund gives back, or the dead letter that a payout
  /// replays. REQUIRES: the order's idempotency key is new.
  Submission open(const Caller& caller, const OpenSettlements::Item& item, LedgerBatch& batch,
                  const SettlementPtr& original = {});
  /// Makes a transfer or its refund again that a restore has lost. It has passed the rules and the daily
  /// sums once, so only its accounts, freezes and lists are checked.
  Result<SettlementPtr> make_again(const std::string& client, const OpenSettlements::Item& item,
                                   const SettlementPtr& original, LedgerBatch& batch);
  /// Only its plan: screening and the rules against fraud must not be tried out.
  OrderPreview preview(const SettlementOrder& order) const;

 private:
  /// Plans the order, and returns a refusal if it has no route or no open accounts.
  std::optional<Refusal> check_accounts(const OpenSettlements::Item& item, Draft& draft) const;
  /// Returns a refusal if the order would wait, and cannot.
  std::optional<Refusal> cannot_wait(const OrderCheck& checked) const;

  // Money that comes unasked (incoming_payments.cpp).
  Submission open_incoming(Settlement s, const OpenSettlements::Item& item, LedgerBatch& batch);
  /// Without an amount, it only looks for the wallet.
  OrderPreview preview_incoming(Settlement s) const;
  /// Returns a refusal if `paid` went to suspense, and its money is no longer there.
  std::optional<Refusal> cannot_return(const Settlement& paid) const;

  /// Records an order in its first state.
  SettlementPtr record(Settlement&& s, std::string key, const Digest& digest, LedgerBatch& batch);
  /// Counts it for the rules against fraud, and for the daily sum of its client.
  void count(const Caller& caller, const Settlement& s, const Money& amount, const OrderCheck& checked,
             LedgerBatch& batch);
  /// Gives the order its first state, and its hold if it leaves.
  void begin(Settlement& s, OrderCheck& checked, Micros release_at, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  OpenOrders& open_;
  RiskBook& risk_;
  OnBehalf& on_behalf_;
  const PlanFacts& facts_;
  const CheckFacts& checks_;
  SettlementSteps& steps_;
  OwnTransfers& own_;
};

}  // namespace settled
