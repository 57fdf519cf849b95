// The steps of a recorded settlement up to its end, and the settlement that its end opens. All other
// operations move money through these.
#pragma once
#include "domain/settlements/tries.hpp"
#include "ledger/checks/order_checks.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/breaks.hpp"
#include "ledger/state/incidents.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"
#include "ledger/state/pending_actions.hpp"
#include "ledger/state/record_book.hpp"
#include "ledger/state/risk_book.hpp"
#include "ledger/state/transit.hpp"

namespace settled {

class SettlementSteps {
 public:
  SettlementSteps(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records, OpenOrders& open,
                  PendingActions& actions, Breaks& breaks, Transit& transit, Incidents& incidents,
                  RiskBook& risk, const PlanFacts& facts, const CheckFacts& checks)
      : settings_(settings),
        core_(core),
        records_(records),
        open_(open),
        actions_(actions),
        breaks_(breaks),
        transit_(transit),
        incidents_(incidents),
        risk_(risk),
        funds_(checks.funds),
        facts_(facts),
        checks_(checks) {}

  /// Returns nothing if the settlement is not in flight. Then the store has it.
  std::optional<SettlementFound> advance(const AdvanceSettlement& step, LedgerBatch& batch);
  /// During a recovery no person may end an order that waits.
  std::optional<Refusal> ends_blindly() const;
  /// Returns why the accounts of a lost transfer do not allow it now.
  std::optional<Refusal> cannot_pay_inside(const Settlement& s) const;

  // Writes. None of these refuses.

  /// Holds the funds and records the intent to send. An order on us is settled at once.
  void lock_and_send(Settlement& s, Micros at, LedgerBatch& batch);
  /// The same for a new slice. If its bank or its account has no room, it waits without a hold.
  void send_or_queue_slice(Settlement& s, LedgerBatch& batch);
  /// Takes an order on us through all states, without its entries.
  static void walk_on_us(Settlement& s, Micros at);
  void record_failed(Settlement& s, const Refusal& why);
  /// Opens the accounts of the house that the settlement needs for the first time.
  void open_house_accounts(Settlement& s, LedgerBatch& batch);
  /// `s` was paid. If it gives back a payment over operators, that payment counts it.
  static void count_repayment(const Settlement& s, LedgerBatch& batch);
  /// An order that holds nothing fails. Its money in transit, if any, goes back.
  SettlementPtr fail_waiting(const Settlement& waiting, const Refusal& refusal, LedgerBatch& batch);
  /// The same, but its money does not go anywhere.
  SettlementPtr end_waiting(const Settlement& waiting, const Refusal& refusal, LedgerBatch& batch);
  /// Closes what waited for the settlement's end: its break for the doubt, a pending action.
  void end_doubt(const Settlement& s, LedgerBatch& batch);
  /// It is not sent any more. If it holds nothing, it ends. Returns it as it is now.
  SettlementPtr stop(const SettlementPtr& known, Stop why, LedgerBatch& batch);
  /// Without a line in their stories, which merchants read. REQUIRES: they hold money, or it is in transit.
  std::vector<SettlementId> stop_quietly(const std::function<bool(const Settlement&)>& wanted, Stop why,
                                         LedgerBatch& batch);
  /// A bank has taken another try of their obligation.
  void stop_rivals(const Settlement& taken, const std::vector<Try>& rivals, LedgerBatch& batch,
                   Stop why = Stop::superfluous);
  /// `stop` writes this event only for one that is open.
  void note_stop(const Settlement& s, LedgerBatch& batch);
  /// A bank has refused this slice for compliance. No other one leaves for its beneficiary without two
  /// people.
  SettlementPtr hold_beneficiary(const SettlementPtr& refused, LedgerBatch& batch);
  /// Stops the open settlements of which this is true.
  void stop_where(const std::function<bool(const Settlement&)>& wanted, Stop why, LedgerBatch& batch);
  /// Closes the subject's break of this kind, if it has one, and ends a proposal to close it.
  void end_break(const char* kind, const Uuid& subject, const std::string& by, const std::string& reason,
                 LedgerBatch& batch);

  // Chains of settlements (successors.cpp).

  /// `s` has ended, and its money may have to go on: opens the next settlement of the chain, with its hold.
  /// Returns the one that is in flight now, or an empty one.
  SettlementPtr open_successor(const SettlementPtr& s, LedgerBatch& batch, bool booked_late = false);
  /// The money that this settlement carried, if any, has arrived.
  void end_transit(SettlementId leg, LedgerBatch& batch);
  SettlementPtr send_back_late_money(const SettlementPtr& ended, const Attempt& attempt, LedgerBatch& batch);

  /// Counts a payment that is made for the ceilings of its wallets.
  void count_turnover(const Settlement& s, Micros at, LedgerBatch& batch);

  // Names that a rail tells us (told_names.cpp).

  /// Keeps the matches of a payment that is refused without a review, for the compliance officer. Returns
  /// how many are new.
  std::int64_t note_refused_parties(const Settlement& refused, LedgerBatch& batch);

  // Money that comes unasked (incoming_payments.cpp).

  /// Why its wallet may not have it now.
  std::optional<Refusal> cannot_credit(const Settlement& s) const;
  /// Lets it go to suspense in place of its wallet.
  void turn_to_suspense(Settlement& s, const Text& why, LedgerBatch& batch);
  bool waits_in_suspense(SettlementId id) const { return breaks_.find(Breaks::not_credited, id) != nullptr; }

 private:
  /// Before money that a bank did not take back is sent to it again.
  static constexpr Micros first_reversal_pause = 5'000'000;

  /// Ends the hold, and posts the entries if the bank has paid.
  void finish(Settlement& s, const AdvanceSettlement& step, Micros at, LedgerBatch& batch);
  /// The money is here. Whatever has changed since our yes decides who gets it.
  void place_arrival(Settlement& s, LedgerBatch& batch);
  /// Takes the steps, and opens what follows if the settlement has ended.
  SettlementFound take_steps(const AdvanceSettlement& step, LedgerBatch& batch);
  SettlementPtr record_steps(const AdvanceSettlement& step, LedgerBatch& batch);
  /// The step brings a listed name, and the rail waits for our confirmation. This attempt ends without it.
  SettlementFound keep_for_review(AdvanceSettlement step, LedgerBatch& batch);
  void open_contradiction(const Settlement& s, const RailAnswer& answer, LedgerBatch& batch);
  /// Ends each request about a list that has nothing left to decide.
  void end_lists_without_doubt(LedgerBatch& batch);
  /// An operator has provably not paid it, and another one may. Empty: there is no other.
  SettlementPtr try_elsewhere(const SettlementPtr& s, LedgerBatch& batch);
  /// The same for a slice. Empty: it is a dead letter.
  SettlementPtr take_next_bank(const SettlementPtr& ended, LedgerBatch& batch);
  /// PENDING, and not planned yet.
  Settlement follower_of(const Settlement& ended, SettlementOrder order) const;
  /// Opens this order as the settlement that follows `ended`. With `has_new_name`, its matches put it in
  /// review.
  SettlementPtr open_after(const SettlementPtr& ended, SettlementOrder order, LedgerBatch& batch,
                           bool has_new_name = false);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  OpenOrders& open_;
  PendingActions& actions_;
  Breaks& breaks_;
  Transit& transit_;
  Incidents& incidents_;
  RiskBook& risk_;
  FundsCheck& funds_;
  const PlanFacts& facts_;
  const CheckFacts& checks_;
};

}  // namespace settled
