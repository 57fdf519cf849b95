// What LedgerBook needs besides the recorded ledger: the time, new ids, and rules that are not its own.
#pragma once
#include "domain/books/cover.hpp"
#include "domain/clock.hpp"
#include "domain/compliance/screening_lists.hpp"
#include "domain/rails/routing.hpp"
#include "domain/wallets/payment_route.hpp"
#include "ledger/commit/ledger_store.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace settled {

struct LedgerBookSettings {
  Clock clock;
  /// For what the ledger opens by itself: the next settlement of a chain, an account of the house.
  Ids ids;
  /// As it is now; may be null. The ledger asks at its start, and for ScreenAgain.
  std::function<BlockedFilePtr()> blocked_file = [] { return BlockedFilePtr(); };
  /// So long after its last change, a customer can be made anonymous.
  std::chrono::days retention{0};
  WaitingLimits waiting = {};
  /// Between the tries of a reversal that its bank has refused twice.
  Micros reversal_pause = 600'000'000;
  /// What one client may record as fundings in a day, in minor units. A second person approves more.
  std::function<std::int64_t(Currency)> funding_alone_max = [](Currency) { return largest_balance; };
  /// The same for what a client of the house does in another participant's name.
  std::function<std::int64_t(Currency)> on_behalf_max = [](Currency) { return largest_balance; };
  /// And for the house's own transfers.
  std::function<std::int64_t(Currency)> own_transfer_max = [](Currency) { return largest_balance; };
  /// How much of our funds at an operator one of several participants may use up in a day.
  int operator_share_percent = 100;
  /// Without its reference the same money could be recorded twice.
  bool funding_needs_reference = false;
  /// A second person approves what widens a right or decides who bears a loss: windows, calendars, the end of
  /// a bank's suspension, credit lines, tiers, people, keys, and the closing of a break about money. Only
  /// development goes without, so that one key can set it up.
  bool two_people = false;
  /// A recovery begins with a quarantine, which a restart lifts.
  std::function<bool()> quarantined = [] { return false; };
  /// The connectors to operators of wallets, as they are now. For each payment the ledger chooses one.
  std::function<std::vector<WalletRail>()> wallet_rails = [] { return std::vector<WalletRail>(); };
  /// The connector that will carry the next settlement of a chain between banks; empty: there is none.
  std::function<std::string(const SettlementOrder&)> connector_for = [](const SettlementOrder&) {
    return std::string();
  };
  /// All connectors as they are now, and whether one works. The ledger cuts each payout over them.
  std::function<std::shared_ptr<const std::vector<RailRule>>()> rails = [] {
    return std::make_shared<const std::vector<RailRule>>();
  };
  RailWorks works = [](const std::string&) { return true; };
  IsBusinessDay is_business_day = [](const Records&, Currency, Date) { return true; };
  /// The book sets this itself, from its records (domain/recovery/recovery_records.hpp).
  std::function<bool()> has_recovery_hold = [] { return false; };

  /// The ledger may be older than what the banks have seen. Then no order ends before its bank was asked.
  bool recovering() const { return has_recovery_hold() || quarantined(); }

  /// Those of a connector that is gone offer nothing.
  std::shared_ptr<const RailTerms> terms_of(const std::string& connector) const {
    const auto all = rails();
    for (const RailRule& rail : *all)
      if (rail.connector == connector) return {all, &rail.terms};
    return std::make_shared<const RailTerms>();
  }
};

}  // namespace settled
