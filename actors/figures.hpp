// FIGURES: reads every few seconds what /metrics shows of the database and of the intake: balances, money in
// doubt, and how full each rail is.
//
// A request for /metrics gets the values of the last look. It never waits for the database, because a
// database that hangs would then block the port's few threads.
//
// Spawned by   runtime/, one per process.
// Remembers    the accounts that it has read and not yet reported.
// Waits for    the reader and the intake, for at most `patience`. Without an answer the values stay as they
//              were.
#pragma once
#include "messages/actors.hpp"
#include "messages/reader.hpp"
#include "messages/transport/local.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace settled {

/// The actor sends this to itself when the next look is due.
struct LookAtFigures {};
using FiguresActor = caf::typed_actor<caf::reacts_to<LookAtFigures>>;

struct FiguresSettings {
  ReaderActor reader;
  IntakeActor intake;  // empty: rails are not reported
  /// All accounts of one kind: once for the nostros, and once for the vostros.
  std::function<void(const std::vector<Account>&)> on_accounts;
  std::function<void(const MoneyAtBanks&)> on_money;
  std::function<void(const HealthReport&)> on_load = [](const HealthReport&) {};
  /// At the beginning of each look, for what is quickly read without an actor.
  std::function<void()> on_look = [] {};
  ReaderActor searcher = {};  // empty: liquidity is not foreseen
  std::function<void(const std::vector<LiquidityOutlook>&)> on_liquidity = {};
  int looks_per_outlook = 30;
  std::chrono::milliseconds every{2'000};
  std::chrono::milliseconds patience{5'000};
  int page = 250;  // accounts of each kind in one look
};

struct FiguresState {
  FiguresSettings settings;
  int open = 0;                             // questions of this look without an answer yet
  std::map<std::string, AccountPage> read;  // by kind: the pages so far, as one
  std::int64_t looks = 0;
  static inline const char* name = "figures";
};
FiguresActor::behavior_type figures(FiguresActor::stateful_pointer<FiguresState> self,
                                    FiguresSettings settings);

}  // namespace settled
