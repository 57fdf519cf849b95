// What /metrics shows of money: balances, and payments in doubt or waiting at each connector. FIGURES reads
// them.
#pragma once
#include "domain/account.hpp"
#include "domain/clock.hpp"
#include "domain/liquidity.hpp"
#include "messages/bank_watch.hpp"
#include "telemetry/metrics.hpp"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace settled {

/// A double cannot hold every amount. For display in metrics only.
double major_units(const Money& money);

/// For one thread at a time.
class MoneyFigures {
 public:
  MoneyFigures(Metrics& metrics, Clock clock) : metrics_(metrics), clock_(std::move(clock)) {}

  /// All nostros or all vostros. If we have several nostros at a bank in one currency, their sum is shown.
  void accounts(const std::vector<Account>& all);
  /// `connectors` are all that there are: one without money is shown with 0.
  void at_banks(const std::vector<std::string>& connectors, const MoneyAtBanks& money);
  void liquidity(const std::vector<LiquidityOutlook>& all);

 private:
  Metrics& metrics_;
  Clock clock_;
  /// In major units, by connector and currency. A currency stays: nothing in doubt is shown as 0.
  std::map<std::string, std::map<std::string, double>> in_doubt_;
  std::map<std::pair<std::string, Currency>, double>
      to_add_;  // by bank. That of a closed account stays, as 0
};

}  // namespace settled
