// Decides whether an order may be sent. One table in order_checks.cpp says what each reason does at each
// moment, and `apply_checks` applies it.
#pragma once
#include "ledger/checks/on_behalf.hpp"
#include "ledger/checks/risk_check.hpp"
#include "ledger/checks/screener.hpp"
#include "ledger/kinds/kinds.hpp"
#include "ledger/recovery/recovery.hpp"
#include "ledger/state/breaks.hpp"

namespace settled {

enum class CheckMoment : std::uint8_t {
  opening,    // A client has sent the order.
  turn,       // It has waited, and is next in the queue.
  netting,    // It waits, and a netting could settle it.
  next_bank,  // A bank has not paid a payout, and a further attempt could go to another bank.
  next_leg,   // Money in transit goes on, goes to another operator, or goes back.
  new_list,   // It holds funds, and a sanctions list, a freeze or a customer has changed.
  payroll,    // It is a row of a payroll that is being checked. Nothing is recorded.
  count
};

/// A later effect outranks an earlier one.
enum class CheckEffect : std::uint8_t {
  no,      // The reason does not apply.
  wait,    // The order holds no funds, and goes on by itself when the reason has ended.
  review,  // It needs dual approval.
  stop,    // It is recorded, and ends without being sent.
  refuse,  // It is not recorded.
};

class OwnTransfers;

/// The parts of the ledger that the checks ask.
struct CheckFacts {
  const LedgerBookSettings& settings;
  const LedgerCore& core;
  const OpenOrders& open;
  const Breaks& breaks;
  const Screener& screener;
  const Slicer& slicer;
  const Recovery& recovery;
  const OnBehalf& on_behalf;
  const OwnTransfers& own;
  FundsCheck& funds;
  RiskCheck& risk;
};

/// One order at one moment: first what the caller knows, and then the result.
struct OrderCheck {
  CheckMoment moment;
  const Settlement& s;
  FoundReasons known = {};                   // Only the caller can find these, such as a closed window.
  Reasons covered = {};                      // These do not count. The order's approvals are added.
  const Caller* caller = nullptr;            // at the opening
  const Draft* draft = nullptr;              // at the opening
  const AwaitedAccounts* awaited = nullptr;  // Earlier orders wait for these accounts.
  RiskBook* earlier_rows = nullptr;          // of a payroll

  CheckEffect effect = CheckEffect::no;
  FoundReasons found = {};  // all reasons for a review; otherwise the one that decides
  const AccountRow* lacks_funds = nullptr;
  // What the order counts for if it is accepted.
  std::optional<RiskCheck::Assessed> risk = {};
  std::optional<Money> on_behalf = {};
  std::optional<DailySums::Limit> participant_limit = {};

  /// REQUIRES: a reason was found.
  Refusal& refusal() { return found.front().why; }
};

OrderCheck apply_checks(const CheckFacts& facts, OrderCheck check);

/// Sets the status and the reasons of an order that has to wait or needs a review, and the review's end.
void keep_back(Settlement& s, const OrderCheck& checked);

/// Checks the rows of a payroll. `new_pairs` are the parties between whom the store has found no payment.
OrdersTried check_payroll(const CheckFacts& facts, const TryOrders& request, std::vector<RiskPair> new_pairs);

}  // namespace settled
