// SETTLEMENT: takes one settlement from its durable intent to a final state.
//
// Spawned by   actors/intake/intake, when commit 1 (hold and intent) is durable. It is started again from its
// row
//              after a restart of the process, of the ledger writer, of the intake or of this actor.
// Remembers    how often the bank has lost or turned away the payment; a new actor counts from 0. The row has
//              all the rest: each step is recorded before the next one is taken.
// Waits for    the rail, at most `answer_max`. Then the outcome is unknown, and it asks the bank.
// The rule     It sends only when the state machine allows it: once after the intent, and again only after
//              `not_sent` (nothing was paid) or after a final 'not found' of the bank. It also needs a recent
//              commit as proof that this process still owns the ledger. After a suspension it asks the bank
//              first.
// Accepted     Once the bank has said `accepted`, 'not found' is a contradiction and proves nothing. The
//              payment stays in doubt until the bank gives a verdict, or two people decide.
// Gives up     an order that the bank did not take before the cut-off, turned away for `transaction_timeout`
//              or `refusals_max` times, or lost `absences_max` times. If a payment may ever have left, the
//              bank must first confirm once more that it has no such payment. Sends during an outage of the
//              bank are not counted.
//              Also a collection that its customer has not approved for `approval_max`. It holds no money. If
//              the customer approves it later, the ledger sends the money back.
// Held         While people hold the connector, the order waits, and no time counts against it.
// On failure   ends with the error. The intake starts it again from its row, and it asks the bank before it
//              sends. It also ends with its intake, because the next intake starts all settlements again, and
//              a settlement must never have two actors.
#pragma once
#include "domain/backoff.hpp"
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <map>
#include <memory>
#include <optional>

namespace settled {

struct SettlementSettings {
  /// An order is given up when the bank has turned it away for this long (TRANSACTION_TIMEOUT_SECONDS). Time
  /// behind our open breaker or in our own queue does not count, because the bank could not have taken the
  /// order then.
  std::chrono::milliseconds transaction_timeout{300'000};
  /// It is given up earlier if the bank has turned it away this often, and not because the bank was busy.
  int refusals_max = 8;
  /// An order is not sent again when this many of its sends ended in doubt and proved absent. It is given up
  /// `transaction_timeout` after its first send. After that time, two are enough.
  int absences_max = 4;
  /// The same for both together. 0: no limit of its own.
  int attempts_max = 0;
  /// This long before its cut-off, an order that will fail is announced. After people release a connector,
  /// its orders have at least this time, even if their cut-off has passed.
  std::chrono::milliseconds warns_before{900'000};
  /// The first byte of a payment leaves within this time after the last commit that proved that we own the
  /// ledger, or never. A process that takes over the ledger relies on it. The first half is for the way to
  /// the connector (`not_after`), the second half for the HTTP client's queue and for connecting.
  std::chrono::milliseconds send_begins_max{10'000};
  /// After send_begins_max and this time without an answer of the connector actor, the outcome is unknown. It
  /// must be longer than the rail's own time-out.
  std::chrono::milliseconds answer_max{40'000};
  /// The longest time from the first byte of a send to its last: the rail's own time-out.
  std::chrono::milliseconds send_lasts_max{15'000};
  /// So long a customer has time to approve a collection at the operator.
  std::chrono::milliseconds approval_max{300'000};
  BackoffSettings resend{.initial = std::chrono::milliseconds(250), .max = std::chrono::milliseconds(10'000)};
  BackoffSettings inquiry{.initial = std::chrono::milliseconds(500),
                          .max = std::chrono::milliseconds(30'000)};
};

/// What all settlements of one rail share.
struct SettlementContext {
  LedgerActor ledger;
  RailActor rail;
  Capability capability;
  std::size_t payments_max = 256;  // payments that the bank takes at once
  SettlementSettings settings;
  Clock clock;   // for what is recorded
  Clock steady;  // for waiting: never set back or forward
  Clock proven;  // steady: start of the last commit that proved that we own the ledger
  std::function<std::uint64_t()> chance;
  /// True if the database may be older than what the bank has seen. Then the bank is asked before every send.
  std::function<bool()> recovering = [] { return false; };
  /// Whether people hold the connector. Meanwhile none of its orders expires.
  std::function<ConnectorHold()> hold = [] { return ConnectorHold{}; };
  /// Called once per settlement, when its final state is durable.
  std::function<void(const Settlement&)> on_final = [](const Settlement&) {};
  /// Called when an order that waits for its bank may fail: for the log and the metric.
  std::function<void(const Settlement&, const std::string& warning)> on_warning = [](const Settlement&,
                                                                                     const std::string&) {};
  /// The context that has taken this one's place, because the connector was changed. May return null.
  std::function<std::shared_ptr<const SettlementContext>()> newest = [] { return nullptr; };
  /// When the connector got another address; 0: never.
  Clock moved_at = [] { return Micros(0); };
  /// Asks the connector to leave an accepted payment out of its next file. False: it is too late.
  std::function<bool(const SettlementPtr&, const Refusal& why)> withdraw =
      [](const SettlementPtr&, const Refusal&) { return false; };
};

enum class Start : std::uint8_t { fresh, recovered };

struct SettlementState {
  std::shared_ptr<const SettlementContext> context;
  IntakeActor intake;
  SettlementPtr settlement;
  bool asked = true;            // false: may have been sent before a restart, and the bank was not asked yet
  bool untold = false;          // the intake must still learn that there is nothing to ask about
  int tries = 0;                // since the last progress; determines the back-off
  bool busy = false;            // a call or a step is in progress
  bool in_line = false;         // waits for a place at the breaker
  bool called_back = false;     // the operator called back while this actor was busy
  bool contradicted = false;    // the ledger knows that the bank does not find what it has accepted
  bool held_back = false;       // our own queues held the last call back: wait in line, without a pause
  Micros refused_since = 0;     // steady: start of the first send that the bank turned away; 0: none
  Micros refused_for = 0;       // for how long, while it could take other payments
  int refusals = 0;             // sends that the bank turned away for a reason that may be their own
  int absences = 0;             // sends that ended in doubt and proved absent
  int absences_in_outages = 0;  // those of them that use up no attempt
  bool sent_in_outage = false;  // the last send
  bool warned = false;          // about refused_for
  Micros cut_off_seen = 0;      // the last cut-off that look_at_window has asked about
  Text gives_up;                // the reason for it; the bank must be asked once more
  Micros earlier_sends_end_at = 0;  // steady: those from before the start of this actor
  Micros send_ended_at = 0;         // steady: end of the last send that this actor made
  Micros approval_began_at = 0;     // steady: the last send, also if it was before the start of this actor
  int record_failures = 0;          // in a row
  std::uint32_t pauses = 0;         // only the end of the last one counts
  std::unique_ptr<RailAnswer> refusal;            // of the last send; it holds if no earlier send has paid
  std::unique_ptr<AdvanceSettlement> unrecorded;  // a step that could not be recorded; it goes first
  std::uint64_t next_waiter = 0;
  std::map<std::uint64_t, caf::typed_response_promise<SettlementFound>> waiters;
  static inline const char* name = "settlement";
};

SettlementActor::behavior_type settlement(SettlementActor::stateful_pointer<SettlementState> self,
                                          std::shared_ptr<const SettlementContext> context,
                                          IntakeActor intake, SettlementPtr row, Start start);

}  // namespace settled
