// HUB RECORDER: takes the events of the hub's settlements from their books into the hash chain.
//
// Spawned by   runtime/, one per process.
// Remembers    nothing. The books keep an event, from the transaction of its change until they find it in the
//              chain. So a crash neither loses an event nor doubles it.
// Works        at its start and when it is asked, until no event is left.
// On failure   of the books or of the ledger writer, it tries again after `retry_after`.
#pragma once
#include "messages/hub_events.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <functional>
#include <string>
#include <string_view>

namespace settled {

struct HubRecorderSettings {
  HubBooksWithEvents books;
  LedgerActor ledger;
  std::chrono::milliseconds retry_after{500};
  /// For the log and the metrics, when the chain has the event.
  std::function<void(std::string_view kind, std::int64_t settlement, const std::string& payload)> on_event =
      [](std::string_view, std::int64_t, const std::string&) {};
};

/// Recorder to itself, after a failure.
struct RetryHubEvents {};
using HubRecorderWithTimer = HubRecorderActor::extend<caf::reacts_to<RetryHubEvents>>;

struct HubRecorderState {
  HubRecorderSettings settings;
  bool working = false;
  bool asked_again = false;  // since the last look began, which may not see the newest event
  static inline const char* name = "hub_recorder";
};
HubRecorderWithTimer::behavior_type hub_recorder(
    HubRecorderWithTimer::stateful_pointer<HubRecorderState> self, HubRecorderSettings settings);

}  // namespace settled
