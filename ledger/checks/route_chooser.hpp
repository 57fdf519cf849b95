// Which operator and which connector take a payment from or to a wallet at an operator.
#pragma once
#include "domain/rules/rules.hpp"
#include "domain/wallets/operators.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/record_book.hpp"
#include "messages/payments.hpp"

#include <span>

namespace settled {

class RouteChooser {
 public:
  RouteChooser(const LedgerBookSettings& settings, const LedgerCore& core, const RecordBook& records,
               const Rules& rules)
      : settings_(settings), core_(core), records_(records), rules_(rules) {}

  /// Chooses operator and connector, and notes them in the settlement. Returns the choice with its reasons,
  /// for an event. Refuses with no_operator if none can take it.
  /// Refuses with overloaded if the best way is over one of `full_rails`.
  Result<std::string> choose_route(Settlement& s, std::span<const std::string> full_rails = {}) const;
  /// The ways that these payments would take now. Those that no operator can take are left out.
  RoutesFound plan_routes(const PlanRoutes& question) const;
  const std::vector<Operator>& operators_now() const;
  /// The records of operators may have changed: the next payment reads them again.
  void forget_operators() { operators_.clear(); }

 private:
  PaymentRoute route_over(const WalletRail& rail, const Operator& one, const Settlement& s) const;

  const LedgerBookSettings& settings_;
  const LedgerCore& core_;
  const RecordBook& records_;
  const Rules& rules_;
  mutable std::vector<Operator> operators_;  // as the records had them at that time
  mutable Micros operators_read_at_ = 0;
};

}  // namespace settled
