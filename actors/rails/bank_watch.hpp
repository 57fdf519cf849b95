// BANK WATCH: knows the state of each connection to a bank, and records outages.
//
// Spawned by   runtime/, one per process.
// Asks         the circuit breakers once a second. If somebody wants to know, or during an outage, also the
//              database: how much money is in doubt, and how much waits.
// Records      each change of a connection's state. An outage (actors/rails/rail_condition) is an
//              incident. It ends when the bank works again and nothing of it is left over. Payments that stay
//              in doubt although the bank works end it after `calm`: then each of them is a case of its own.
// Levers       people ask a bank at once, hold its connector, and release it. A hold is a record.
// Asks banks   that nobody else asks: after an outage, no payment may be left that would show the bank's
//              return. And an idle bank, so that its outage shows before a payment meets it.
// On failure   the supervisor spawns it again. It learns from the ledger writer which incidents are open.
#pragma once
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/reader.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace settled {

struct BankConnection {
  std::string name, type;
  std::vector<std::string> banks;       // empty: all others
  std::int64_t room = 0;                // payments that the bank takes at once
  WatchedRailActor breaker;             // null: no bank is behind it
  std::chrono::seconds check_every{0};  // while it answers nothing else; 0: never
  ConnectorSetup setup = {};
  bool shown = true;  // false if it was removed
};

struct BankWatchSettings {
  /// Each keeps its place in the list.
  std::function<std::vector<BankConnection>()> connections;
  LedgerActor ledger;
  ReaderActor reader;
  Clock clock;
  /// Whether people hold this connector.
  std::function<ConnectorHold(const std::string&)> hold = [](const std::string&) { return ConnectorHold{}; };
  /// A silent bank answers again.
  std::function<void()> on_back = [] {};
  /// At each look: whether the bank answers, and lets us in.
  std::function<void(const std::string& connector, bool reached)> on_look = [](const std::string&, bool) {};
  std::chrono::milliseconds look_every{1'000};
  std::chrono::milliseconds calm{300'000};
  /// As SettlementSettings::warns_before: the orders of a released connector have at least this time.
  std::chrono::milliseconds grace{900'000};
  /// A bank that nobody else asks is asked this often during an incident.
  std::chrono::milliseconds ask_every{10'000};
};

/// Bank watch to itself: look at all connections.
struct LookAtBanks {};
using BankWatchWithTimer = BankWatchActor::extend<caf::reacts_to<LookAtBanks>>;

struct BankWatchState {
  struct Connection {
    BankConnection of;
    std::optional<RailStatus> rail;      // nothing: the breaker did not answer
    bool silent = false;                 // at the last look
    std::optional<ConnectorState> told;  // what the ledger writer knows; nothing: it was not asked yet
    bool telling = false;                // a report is on its way
    Incident incident;                   // the open one; without an id there is none
    Micros asked_at = 0;                 // when this actor last asked the bank by itself
    Micros known_since = 0;
  };
  BankWatchSettings settings;
  std::vector<Connection> connections;
  Micros started_at = 0;
  MoneyAtBanks money;
  Micros money_at = 0;                                  // when it was read; 0: never
  bool money_old = false;                               // the database did not answer since
  std::size_t missing = 0;                              // answers of the look that is under way
  std::vector<std::function<void()>> asked, answering;  // for the next look, and for this one
  static inline const char* name = "bank_watch";
};

BankWatchWithTimer::behavior_type bank_watch(BankWatchWithTimer::stateful_pointer<BankWatchState> self,
                                             BankWatchSettings settings);

}  // namespace settled
