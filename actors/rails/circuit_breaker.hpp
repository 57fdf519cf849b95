// CIRCUIT BREAKER: stands before one connector, and decides when each payment may go to the bank.
//
// Spawned by   runtime/, one per connector.
// Remembers    the breaker's state (domain/rails/breaker), which it resumes after a restart, and the
//              settlements that wait for the bank.
// Queue        A payment whose intent is recorded waits for a place until its `not_after`. After that it is
//              answered with not_sent, and its settlement waits in line with AwaitRail: the money is held,
//              but there is no recorded intent. The most urgent goes first, then the oldest. The line goes
//              before new payments.
// Inquiries    have places of their own, so a bank that is full of payments can still be asked.
// OPEN         A payment is answered with not_sent at once, an inquiry with unknown. From time to time the
//              breaker asks the bank about one payment. If the bank answers, one payment may go.
// Suspects     One bad payment does not open the breaker, and one payee's bank does not keep it open
//              (domain/rails/suspects). A trial goes to the payment that has failed least. Payments to a
//              stalled bank wait aside, and the others go past them.
// Verdicts     that it hears about a waiting payment go to that payment's settlement.
// Sends stop   in quarantine, while the ledger is wrong or not checked yet, and while people hold the
//              connector. Payments then wait in the same line. Inquiries go on.
// On failure   the supervisor restarts it. Settlements whose answer was lost treat the outcome as unknown and
//              ask the bank.
#pragma once
#include "domain/clock.hpp"
#include "domain/rails/breaker.hpp"
#include "domain/rails/suspects.hpp"
#include "messages/actors.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <array>
#include <deque>
#include <map>
#include <string>
#include <unordered_map>

namespace settled {

struct CircuitBreakerSettings {
  std::string connector;  // for texts and metrics
  BreakerSettings breaker;
  Clock clock;                            // steady; the settlements use the same clock
  Clock wall = [] { return Micros(0); };  // for the times that people see
  /// The longest wait for the connector's answer.
  std::chrono::milliseconds answer_max{45'000};
  std::size_t inquiries_per_s = 0;  // 0: no limit
  /// Further inquiries wait here. CAF searches all open requests of an actor for each answer.
  std::int64_t inquiries_max = 512;
  /// Why no payment may be sent, even to a healthy bank. Empty: payments may go. Inquiries may always go.
  std::function<std::string()> sends_stopped = [] { return std::string(); };
  std::function<void(BreakerState)> on_state = [](BreakerState) {};
  /// What `on_state` was told last, perhaps by an earlier process.
  std::function<BreakerState()> last_state = [] { return BreakerState::CLOSED; };
};

/// From the connector manager: the connector has other settings.
struct ChangeBreaker {
  CircuitBreakerSettings settings;
};
/// From the connector manager: forget all failures.
struct ResetBreaker {};

/// The breaker sends this to itself, to check again whether the bank is back or sends are allowed again.
struct LookAtRail {};
using BreakerActor =
    RailActor::extend<caf::reacts_to<LookAtRail>, caf::reacts_to<ChangeBreaker>, caf::reacts_to<ResetBreaker>,
                      caf::replies_to<ReadRail>::with<RailStatus>,
                      caf::replies_to<CheckRail>::with<RailAnswer>>;

struct CircuitBreakerState {
  using Promise = caf::typed_response_promise<RailAnswer>;
  struct Waiter {
    SettlementPtr settlement;
    Promise promise;
  };
  struct Inquiry {
    Waiter waiter;
    Micros not_after = 0;  // then its settlement has stopped waiting
  };
  struct Place {
    int rank = 0;  // negative priority: the most urgent first
    SettlementId id;
    auto operator<=>(const Place&) const = default;
  };
  using Line = std::map<Place, Waiter>;
  CircuitBreakerSettings settings;
  ConnectorActor connector;
  Breaker breaker;
  Suspects suspects;
  BreakerState told = BreakerState::CLOSED;
  std::deque<std::pair<SendPayment, Promise>> sends;  // recorded intents, in order of arrival
  Line line;                                          // settlements that wait to send
  Line aside;   // those of the line whose bank is stalled, until the next look
  Line doubts;  // settlements in doubt that wait to ask
  /// Settlements that have a place, and the time until which it is kept. Their payment comes as soon as its
  /// intent is recorded.
  std::unordered_map<SettlementId, Micros> expected;
  std::deque<Inquiry> inquiries;  // in order of arrival
  std::int64_t asking = 0;        // inquiries at the connector
  Place last_asked;
  bool asked_in_vain = false;  // the breaker's own last inquiry about a payment had no answer
  bool probing = false;        // an inquiry about no payment is in progress
  Micros next_inquiry = 0;     // none before this time
  bool looks = false;          // a LookAtRail is on its way
  /// What people want to know. The times are of the wall clock.
  RailStatus status;
  /// The last calls of one kind failed because of our account or our certificate.
  struct LockOut {
    Micros since = 0, last = 0;  // 0: they did not
  };
  std::array<LockOut, directions> payments_locked_out;
  LockOut inquiries_locked_out;
  Micros checked_at = 0;  // the first CheckRail since the bank's last answer
  bool check_failed = false;
  struct Answered {
    Micros at = 0, took = 0;
  };
  std::deque<Answered> answered;  // the last payments that the bank answered
  std::deque<Micros> failures;    // the calls of the last minute that it did not answer
  static inline const char* name = "circuit_breaker";
};

BreakerActor::behavior_type circuit_breaker(BreakerActor::stateful_pointer<CircuitBreakerState> self,
                                            ConnectorActor connector, CircuitBreakerSettings settings);

}  // namespace settled
