// INTAKE: accepts orders, has the ledger writer record them, and supervises the actor of each settlement in
// flight.
//
// Spawned by   runtime/, one per process.
// Remembers    the settlements in flight. After a start it asks the ledger writer for them and spawns an
//              actor for each.
// Limits       at most `in_flight_max` settlements. Each rail has a reserve of them: if a bank takes nothing,
//              orders for it are refused as overloaded and are not recorded, while orders for the others go
//              on.
// Slows        new orders while sealing is behind. They wait here, unrecorded. No other message does.
// Checks       each order against the rules before the ledger writer sees it. The rules are in the ledger.
//              The intake reads them at the start, and every change of them goes through it.
// Queues       orders that wait for a window, for funds or for a person. It regularly asks the ledger writer
//              to try them again, for as many as the bank takes.
// Supervises   A settlement whose actor fails is started again from its row, and asks its bank before it
//              sends. After `restarts_max` failures it is parked: it stays in flight and visible, and the
//              next start takes it up again. A settlement whose connector is not configured any more is
//              parked as well, because only the bank that has the order can say what became of it.
// Recovers     in portions: only `asking_at_once` settlements ask their banks at the same time, so that a
//              hundred thousand of them do not delay new orders.
// On failure   the supervisor spawns it again. The actors of its settlements end with it and are started
//              again from the ledger.
#pragma once
#include "actors/intake/in_flight_table.hpp"
#include "actors/intake/recovery.hpp"
#include "actors/settlement.hpp"
#include "domain/rails/routing.hpp"
#include "messages/supervision.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <unordered_set>

namespace settled {

/// A rail keeps its place in both lists. A removed one has a rule that is not open, and no context.
struct IntakeRails {
  std::vector<RailRule> rules;
  std::vector<std::shared_ptr<const SettlementContext>> contexts;
};

struct IntakeSettings {
  std::size_t in_flight_max = 20'000;
  /// How often the intake looks at the orders that wait.
  std::chrono::milliseconds look_every{500};
  std::shared_ptr<const Policy> policy = std::make_shared<const Policy>(Policy{.windows_always_open = true});
  /// Without the system's zone data only UTC is known.
  ZoneOffset zone_offset = [](std::string_view zone, std::int64_t) {
    return zone == "UTC" ? std::optional(std::chrono::seconds(0)) : std::nullopt;
  };
  Clock clock;  // of what is recorded
  RestartPolicy restarts = default_policy(ActorKind::settlement);
  Ids ids;
  LedgerActor ledger;
  std::vector<RailRule> rules;  // same order as `rails`
  std::vector<std::shared_ptr<const SettlementContext>> rails;
  /// Where both come from if they can change. The same pointer: nothing has changed.
  std::function<std::shared_ptr<const IntakeRails>()> rails_now = [] { return nullptr; };
  RailWorks works = {};
  std::function<bool()> orders_must_wait = [] { return false; };
  /// Called when a settlement's actor failed: for the log and the metric.
  std::function<void(SettlementId, const std::string& why, bool parked)> on_failure =
      [](SettlementId, const std::string&, bool) {};
  /// Called when a settlement is parked because its connector is not configured any more.
  std::function<void(SettlementId, const std::string& why)> on_without_connector = [](SettlementId,
                                                                                      const std::string&) {};
  /// Called for orders that ended without an actor: FAILED at once, or settled in our own ledger.
  std::function<void(const Settlement&)> on_ended = [](const Settlement&) {};
  /// Readiness waits at most this long for the banks' first answers. No payment depends on it: a payment is
  /// not sent again before its own bank was asked.
  std::chrono::milliseconds recovery_wait{2'000};
  /// How many recovered settlements ask their banks at the same time.
  std::size_t asking_at_once = 1'000;
  /// Called when that time is over, or when all banks were asked before.
  std::function<void()> on_ready = [] {};
  /// Called when all banks were asked about the settlements that were in flight at the start.
  std::function<void(const RecoveryReport&)> on_recovered = [](const RecoveryReport&) {};
};

/// Whether a question to the ledger writer for the settlements in flight is under way.
enum class TakingUp : std::uint8_t { no, yes, and_once_more };

struct IntakeState {
  IntakeState() = default;
  /// Ends the actors of its settlements.
  ~IntakeState();
  IntakeState(const IntakeState&) = delete;
  IntakeState& operator=(const IntakeState&) = delete;

  IntakeSettings settings;
  std::shared_ptr<const IntakeRails> rails_seen;
  InFlightTable in_flight;
  StartRecovery recovery;  // of this start
  TakingUp taking_up = TakingUp::no;
  bool ready = false;

  Rules rules;
  Judge judge;
  bool rules_known = false;

  // Orders that wait without a hold. The ledger writer answers in the order in which it decides. So an answer
  // that counts them all (Released, InFlight) is right, and later ones are added to it.
  std::int64_t waiting = 0;
  std::set<std::tuple<Currency, Method, std::string>> waiting_for;  // their windows and settlement dates
  bool looking = false;            // a LookAtQueue is on its way, or the ledger writer is looking
  std::size_t being_recorded = 0;  // calls that the ledger writer has not answered
  std::vector<std::pair<SubmitSettlements, caf::typed_response_promise<Submissions>>> slowed;
  static inline const char* name = "intake";
};

/// Intake to itself: ask the ledger writer again what is in flight.
struct TakeUp {};
/// Intake to itself: ask the ledger writer again for the rules.
struct LoadRules {};
/// Intake to itself: ask a bank about these, which had had too many inquiries before.
struct WatchAgain {
  WatchEnded ended;
};

/// Intake to itself: may the slowed orders go on?
struct LookAtSlowed {};

/// Intake with its messages to itself.
using IntakeWithTimers =
    IntakeActor::extend<caf::reacts_to<LookAtQueue>, caf::reacts_to<RecoveryWaited>, caf::reacts_to<TakeUp>,
                        caf::reacts_to<LoadRules>, caf::reacts_to<WatchAgain>, caf::reacts_to<KillOneChild>,
                        caf::reacts_to<LookAtSlowed>>;
IntakeWithTimers::behavior_type intake(IntakeWithTimers::stateful_pointer<IntakeState> self,
                                       IntakeSettings settings);

}  // namespace settled
