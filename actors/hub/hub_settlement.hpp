// HUB SETTLEMENT: takes the notices about one settlement of the hub, and closes it there when enough
// participants have settled.
//
// Spawned by   actors/hub/hub_supervisor, one for each settlement that is open or asked for.
// Remembers    nothing that storage/hub/pg_hub does not have. It loads that first.
// Judges       a notice by what the hub says. If the hub does not answer, the notice is kept as unverified,
//              and is judged when the hub answers.
// Closes       step by step. It reads the hub before and after each step, and records the intent before the
//              call. What comes next depends only on what the hub says then. So a step whose answer was lost
//              is not taken twice, whatever has crashed.
// Reminds      before the cut-off for notices, and at the cut-off: an event names the missing participants.
// Events       are kept by the books with each change (domain/hub/hub_events.hpp). It only wakes the
//              recorder.
// Ends         if the hub has no such settlement.
// On failure   the supervisor starts it again.
#pragma once
#include "connectors/hub.hpp"
#include "domain/backoff.hpp"
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/hub_events.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace settled {

/// What all these actors share.
struct HubContext {
  std::shared_ptr<Hub> hub;
  HubBooksActor books;
  HubRecorderActor recorder;
  HubPolicy policy;
  Clock clock;
  Ids ids;
  std::function<std::uint64_t()> chance = [] { return 0; };
  /// What the hub said is good for so long: who takes part, and with how much, never changes.
  std::chrono::milliseconds fresh{60'000};
  /// Before a step, it must be newer than this.
  std::chrono::milliseconds just_read{5'000};
  std::chrono::milliseconds look_every{1'000};
  BackoffSettings retry{.initial = std::chrono::milliseconds(500), .max = std::chrono::milliseconds(60'000)};
  /// Signs what a participant has declared. Empty: there is no key.
  std::function<std::string(const HubNotice&)> receipt = [](const HubNotice&) { return std::string(); };
};

// Messages to itself.
struct HubTick {};
struct HubSaid {
  HubReading reading;
};
struct HubAnsweredStep {
  HubStepAnswer answer;
};
using HubSettlementWithCalls = HubSettlementActor::extend<caf::reacts_to<HubTick>, caf::reacts_to<HubSaid>,
                                                          caf::reacts_to<HubAnsweredStep>>;

struct HubSettlementState {
  struct Asked {
    HubNotice notice;
    caf::typed_response_promise<HubNoticeAnswered> promise;
    Refusal refusal = {};
  };
  std::shared_ptr<const HubContext> context;
  HubCase one;
  bool loaded = false;
  bool writing = false;  // the books have a question
  bool calling = false;  // the hub has one
  Micros call_at = 0;    // the hub is left alone until then

  bool must_read = true;   // what the hub said is too old for what comes next
  bool asked_hub = false;  // for the notices that wait: judge them by what is known now
  bool looked = false;     // the hub was read since the last step
  bool stepped = false;    // the next reading shows what a step has done
  int silences = 0;        // readings in a row without an answer
  int idle_steps = 0;      // steps in a row that changed nothing
  bool gone = false;       // the hub has no such settlement

  bool changed = false;                                             // facts that are not written down yet
  std::vector<HubNotice> judged;                                    // the same for verdicts
  std::vector<Asked> waiting;                                       // notices that are not judged yet
  std::vector<caf::typed_response_promise<HubCasesFound>> readers;  // wait until something is known
  static inline const char* name = "hub_settlement";
};

HubSettlementWithCalls::behavior_type hub_settlement(
    HubSettlementWithCalls::stateful_pointer<HubSettlementState> self,
    std::shared_ptr<const HubContext> context, std::int64_t id);

}  // namespace settled
