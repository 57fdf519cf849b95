// What LedgerBook needs besides the recorded ledger: the time, new ids, and rules that are not its own.
#pragma once
#include "domain/clock.hpp"
#include "domain/way.hpp"
#include "ledger/ledger_store.hpp"

#include <functional>
#include <string>
#include <vector>

namespace settled {

struct LedgerBookSettings {
  Clock clock;
  /// For what the ledger opens by itself: the next settlement of a chain, an account of the house.
  Ids ids;
  /// Why compliance must review an order that has waited and would go now; empty: it need not.
  std::function<Text(const SettlementOrder&)> held_because = [](const SettlementOrder&) { return Text(); };
  WaitingLimits waiting = {};
  /// The largest funding that one person may record, in minor units. A second person approves a larger one.
  std::function<std::int64_t(Currency)> funding_alone_max = [](Currency) { return largest_balance; };
  /// Without its reference the same money could be recorded twice.
  bool funding_needs_reference = false;
  /// A second person approves windows, calendars, and the end of a bank's suspension.
  bool rules_need_two_people = false;
  /// The ledger may be older than what the banks have seen. Then no order ends before its bank was asked
  /// about it.
  std::function<bool()> quarantined = [] { return false; };
  /// The connectors to operators of wallets, as they are now. For each payment the ledger chooses one.
  std::function<std::vector<WalletRail>()> wallet_rails = [] { return std::vector<WalletRail>(); };
  /// The connector that will carry the next settlement of a chain between banks; empty: there is none.
  std::function<std::string(const SettlementOrder&)> connector_for = [](const SettlementOrder&) {
    return std::string();
  };
};

}  // namespace settled
