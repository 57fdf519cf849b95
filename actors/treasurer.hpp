// TREASURER: the job that looks after the house's own money. It calls people to own transfers that do not
// arrive, proposes refills, asks operators for their balances, and has the cover signed.
//
// Spawned by   runtime/, detached, because it blocks on operators and on the other actors.
// Remembers    nothing. A proposal is an own transfer that waits for two people, and moves no money.
// On failure   the run fails with its cause, and the next one finds the same work.
#pragma once
#include "connectors/balance_source.hpp"
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/reader.hpp"
#include "messages/statements.hpp"
#include "messages/transport/local.hpp"

namespace settled {

struct TreasurerSettings {
  LedgerActor ledger;
  IntakeActor intake;
  ReaderActor reader;
  ReconcilerActor reconciler;
  BookkeeperActor bookkeeper;
  std::function<std::shared_ptr<const Records>()> records;
  /// Null: no connector can ask this operator.
  std::function<std::shared_ptr<BalanceSource>(const std::string& code)> balance_source;
  Clock clock;
};
TreasurerActor::behavior_type treasurer(TreasurerActor::pointer self, const TreasurerSettings& settings);

}  // namespace settled
