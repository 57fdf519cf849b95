// What the front actor (api/front/front_actor.hpp) knows, and the messages that it takes.
#pragma once
#include "api/access/key_ring.hpp"
#include "api/bank_history.hpp"
#include "api/front/event_feed.hpp"
#include "api/front/requester.hpp"
#include "api/front/search_queue.hpp"
#include "messages/actors.hpp"
#include "messages/books/settler.hpp"
#include "messages/bulk.hpp"
#include "messages/cluster.hpp"
#include "messages/concerns.hpp"
#include "messages/connectors.hpp"
#include "messages/delivery/nats.hpp"
#include "messages/payouts.hpp"
#include "messages/reader.hpp"
#include "messages/statements.hpp"
#include "messages/supervision.hpp"
#include "messages/transport/actor_ref.hpp"
#include "messages/webhooks.hpp"
#include "messages/work.hpp"

#include <deque>
#include <functional>
#include <memory>
#include <unordered_map>

namespace settled {

/// Whom the front asks.
struct FrontActors {
  ActorRef<IntakeActor> intake;
  ActorRef<LedgerActor> ledger;
  ActorRef<ReaderActor> reader;
  ActorRef<HealthActor> health;
  ActorRef<SchedulerActor> scheduler;
  ActorRef<ReaderActor>
      searcher;  // a reader of its own for lists: what names one thing does not wait for a search
  ActorRef<BankWatchActor> banks = {};
  ActorRef<HubSupervisorActor> hub = {};  // null: no hub is configured
  ActorRef<BulkSupervisorActor> bulk = {};
  ActorRef<SupervisorActor> supervisor = {};
  ActorRef<ReconcilerActor> reconciler = {};
  ActorRef<StatementReaderActor> statements = {};
  ActorRef<ConnectorManagerActor> connector_manager = {};
  ActorRef<ExchangeLogActor> exchanges = {};
  ActorRef<CertifierActor> certifier = {};
  ActorRef<PayoutReaderActor> payouts = {};
  ActorRef<WebhookStoreActor> webhooks = {};
  ActorRef<NatsBridgeActor> nats = {};  // null: NATS is not configured
  ActorRef<ClusterActor> cluster = {};  // null: this process is in none
  ActorRef<ConcernsActor> concerns = {};
  ActorRef<BookkeeperActor> bookkeeper = {};
  ActorRef<ListLoaderActor> lists = {};
  ActorRef<SettlerActor> settler = {};
  ActorRef<SettlerReaderActor> settler_reader = {};
  ActorRef<WorkQueueActor> work = {};
  ActorRef<ApprovalDeskActor> approvals = {};
};

struct FrontLimits {
  /// Longest wait for an actor's answer. Longer than a database restart takes, shorter than clients' own
  /// time-outs.
  std::chrono::milliseconds answer_max{10'000};
  /// A job that somebody runs by hand is answered when it has run; a check of all the books takes a
  /// while. Shorter than clients usually wait.
  std::chrono::milliseconds job_max{50'000};
  /// A statement is answered when it is imported and matched, and it may have millions of lines.
  std::chrono::milliseconds statement_max{900'000};
  /// A certification waits for a bank in each of its cases.
  std::chrono::milliseconds certification_max{900'000};
  /// Health must answer while everything else hangs.
  std::chrono::milliseconds health_max{1'000};
  /// Requests under way. Beyond: 503 at once.
  std::size_t pending_max = 20'000;
  /// Questions about orders that are at the intake at a time: one is being written, one waits behind it.
  std::size_t submissions_max = 2;
  /// Orders in one such question, unless a single call has more.
  std::size_t gathered_max = 1'000;
  /// Orders that are gathered and wait for their turn. When the oldest has waited so long, new ones are told
  /// at once to come again: more would only wait longer, and many of them for nothing.
  std::chrono::milliseconds backlog_max{1'000};
  /// The same when so many wait: half a second's work. That the oldest one waits long shows too late how many
  /// stand behind it.
  std::size_t backlog_orders_max = 12'000;
  /// Receipts that are answered again from memory, of single orders.
  std::size_t replays_max = 10'000;
  /// Event streams that are open or asked for. The other connections are left to orders.
  std::size_t streams_max = 1'000;
  /// Call-backs need no key. So few of them may ask for a settlement at a time.
  std::size_t callbacks_max = 64;
  /// Lists are made one after the other. One that has waited so long for its turn is turned away.
  std::chrono::milliseconds search_turn_max{5'000};
};

// Messages that never leave the process.
struct FrontConnected {
  FrontActors actors;
};
struct FeedSignal {
  std::uint64_t reader = 0;
  bool closed = false;  // else: drained
};
struct FrontTick {};
struct HandGathered {};
/// From now on, a client that prefers to wait for the end of its payment gets its present state.
struct EndWaits {};

using FrontActor =
    caf::typed_actor<caf::reacts_to<RequesterPtr>, caf::reacts_to<EventsCommitted>,
                     caf::reacts_to<FrontConnected>, caf::reacts_to<FeedSignal>, caf::reacts_to<FrontTick>,
                     caf::reacts_to<HandGathered>, caf::reacts_to<EndWaits>>;

struct MakeAnswer {
  RequesterPtr requester;
  std::function<void()> make;
};
/// api/front/answer_maker.
using AnswerMaker = caf::typed_actor<caf::reacts_to<MakeAnswer>>;

/// Calls of one client that will be one question.
struct GatheredOrders {
  SubmitSettlements question;
  struct Call {
    RequesterPtr requester;
    std::size_t orders = 0;
  };
  std::vector<Call> calls;
  std::chrono::steady_clock::time_point since;  // gathered; then: asked
};

struct FrontState {
  FrontActors actors;
  FrontLimits limits;
  std::shared_ptr<const KeyRing> keys;
  std::unique_ptr<EventFeed> feed;
  std::deque<GatheredOrders> gathered;
  std::shared_ptr<Backlog> backlog;  // of the oldest of these
  ShareTurns gathered_turns;
  bool handing = false;                               // a HandGathered is on its way
  std::deque<std::shared_ptr<GatheredOrders>> asked;  // at the intake, the oldest first
  std::uint64_t last_reader = 0;
  std::shared_ptr<std::size_t> streams = std::make_shared<std::size_t>(0);  // open or asked for
  std::unordered_map<std::uint64_t, std::shared_ptr<void>> stream_places;   // of the open ones, by reader
  Shares stream_shares;
  SearchQueue searches;
  std::unordered_map<std::uint64_t, std::function<void(const SettlementPtr*)>>
      waits;  // see FrontContext::await
  std::uint64_t last_wait = 0;
  bool waits_ended = false;
  /// How many call-backs are under way.
  std::shared_ptr<std::size_t> callbacks = std::make_shared<std::size_t>(0);
  ActorRef<AnswerMaker> answer_maker;
  BankHistory bank_history;
  int ticks = 0;
  static inline const char* name = "front";
};

}  // namespace settled
