// SETTLER: the jobs that settle without a client. It pays merchants by their plans, keeps netting runs up to
// date, and resolves the gridlock of windows that ask for it.
//
// Spawned by   runtime/, detached, because it blocks on the other actors.
// Remembers    nothing. The number of a merchant's settlement is the key of its payout, so it is paid once.
// On failure   the run fails with its cause, and the next one finds the same work.
#pragma once

#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/books/settler.hpp"
#include "messages/transport/local.hpp"

namespace settled {

struct SettlerSettings {
  LedgerActor ledger;
  IntakeActor intake;
  SettlerReaderActor reader;
  std::function<std::shared_ptr<const Records>()> records;
  std::function<bool()> sends_stopped;
  Clock clock;
  Micros restored_at = 0;  // of the last backup
};

SettlerActor::behavior_type settler(SettlerActor::pointer self, const SettlerSettings& settings);

}  // namespace settled
