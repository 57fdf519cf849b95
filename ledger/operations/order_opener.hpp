// Decides a new order.
#pragma once
#include "ledger/books/own_transfers.hpp"
#include "ledger/checks/funds_check.hpp"
#include "ledger/checks/on_behalf.hpp"
#include "ledger/checks/risk_check.hpp"
#include "ledger/checks/screener.hpp"
#include "ledger/kinds/kinds.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "ledger/recovery/recovery.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"
#include "ledger/state/risk_book.hpp"
#include "messages/previews.hpp"

namespace settled {

class OrderOpener {
 public:
  OrderOpener(const LedgerBookSettings& settings, LedgerCore& core, OpenOrders& open, RiskBook& risk,
              const Screener& screener, FundsCheck& funds, OnBehalf& on_behalf, RiskCheck& risk_check,
              const Recovery& recovery, const PlanFacts& facts, SettlementSteps& steps, OwnTransfers& own)
      : settings_(settings),
        core_(core),
        open_(open),
        risk_(risk),
        screener_(screener),
        funds_(funds),
        on_behalf_(on_behalf),
        risk_check_(risk_check),
        recovery_(recovery),
        facts_(facts),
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
  /// What the checks have found of an order that will be recorded.
  struct Checked {
    Admission admission;
    std::string whose = {};                          // in whose name a client of the house acts
    Money taken = {};                                // from that one
    std::optional<DailySums::Limit> own_limit = {};  // of its participant, if it is within it
    std::optional<RiskCheck::Assessed> risk = {};
    const AccountRow* lacking = nullptr;  // it waits for this account, or fails
    bool waits = false;
    bool may_be_paid = false;  // before a restore; so it waits if it is short of funds

    /// Adds a reason for people to decide. An empty one adds nothing.
    void hold(Text why);
  };
  std::optional<Refusal> check_accounts(const OpenSettlements::Item& item, Draft& draft) const;
  /// Screening, daily sums and the rules against fraud: each may hold the order for two people, who
  /// then read all reasons.
  std::optional<Refusal> check_controls(const Caller& caller, Draft& draft, Checked& found);
  std::optional<Refusal> screen(const Caller& caller, const Settlement& s, Checked& found) const;
  std::optional<Refusal> check_own_rule(const Caller& caller, Settlement& s, Checked& found) const;
  std::optional<Refusal> check_funds(const Settlement& s, bool on_us, Checked& found);
  /// Holds a payout to an account that a bank has refused.
  void check_beneficiary(const Settlement& s, Admission& admission) const;
  /// Returns the refusal that stands in place of that of the checks, if there is any.
  std::optional<Refusal> ask_recovery(const Draft& draft, std::optional<Refusal> refusal,
                                      Checked& found) const;
  /// `check_controls` sees the bank of a payout's first slice. A blocked one among the others holds all
  /// slices, too.
  void screen_further_banks(const Draft& whole, Checked& found) const;

  // Money that comes unasked (incoming_payments.cpp).
  Submission open_incoming(Settlement s, const OpenSettlements::Item& item, LedgerBatch& batch);
  /// Without an amount, it only looks for the wallet.
  OrderPreview preview_incoming(Settlement s) const;
  std::optional<Refusal> check_return(const Draft& refund, Checked& found) const;

  /// Records an order in its first state.
  SettlementPtr record(Settlement s, std::string key, const Digest& digest, LedgerBatch& batch);
  /// Counts it for the rules against fraud, and for the daily sum of its client.
  void count(const Caller& caller, const Settlement& s, const Money& amount, const Checked& found,
             LedgerBatch& batch);
  /// Gives the order its first state, and its hold if it leaves.
  void begin(Settlement& s, const Checked& found, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  OpenOrders& open_;
  RiskBook& risk_;
  const Screener& screener_;
  FundsCheck& funds_;
  OnBehalf& on_behalf_;
  RiskCheck& risk_check_;
  const Recovery& recovery_;
  const PlanFacts& facts_;
  SettlementSteps& steps_;
  OwnTransfers& own_;
};

}  // namespace settled
