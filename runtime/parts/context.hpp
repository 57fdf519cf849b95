// What the parts of one actor system share. It outlives their actors.
#pragma once
#include "api/published.hpp"
#include "http/front/front.hpp"
#include "rpc/server.hpp"
#include "runtime/clock.hpp"
#include "runtime/connector_holds.hpp"
#include "runtime/guard/believed_clock.hpp"
#include "runtime/guard/books_guard.hpp"
#include "runtime/guard/last_proof.hpp"
#include "runtime/rails/connector_manager.hpp"
#include "runtime/supervision/supervision.hpp"
#include "runtime/system.hpp"
#include "storage/check/seal_gap.hpp"
#include "storage/connectors/exchange_queue.hpp"
#include "telemetry/log_readers.hpp"

#include <atomic>
#include <sysexits.h>

namespace settled {

struct RunningConnectors {
  ConnectorHolds holds;
  ConnectorHealth health{[this](const std::string& name) { return !holds.why_held(name).empty(); }};
  ConnectorRegistry registry;
  std::shared_ptr<HttpClient> http_client;
  std::shared_ptr<ConnectorManager> manager;
  const std::shared_ptr<ExchangeQueue> exchanges = std::make_shared<ExchangeQueue>();
};

struct PartContext;
using Part = void (*)(PartContext&);

struct PartContext {
  /// REQUIRES: the process has started.
  PartContext(Process& in, std::string as_owner, Node* of_node);
  ~PartContext() { stop(); }
  PartContext(const PartContext&) = delete;
  PartContext& operator=(const PartContext&) = delete;

  void start(std::span<const Part> parts);
  void stop();
  bool goes_on() const { return !ending && !books.lost(); }
  /// Gives a request to the front of its protocol.
  void take(Request request, Responder responder) const;
  /// For the requests that are open at the end. Those of a node may be waiting for the next owner.
  std::chrono::seconds port_grace() const { return node ? patience_max : std::chrono::seconds(2); }
  /// For payments in flight. In a cluster, new requests wait meanwhile.
  std::chrono::seconds sends_grace() const;

  Process& process;
  const Config& config = process.config;
  Metrics& metrics = process.metrics;
  Node* const node;         // null: the process is in no cluster
  const std::string owner;  // as in ledger_writers
  DatabaseUrl database_url = process.database_url;

  const Clock clock = system_clock(), steady = steady_clock();
  BelievedClock believed{clock, steady};
  /// No id is older than the newest one of the owner before, whose clock may have been ahead.
  std::atomic<Micros> ids_from{0};
  const Ids ids = system_ids(0, [this] { return std::max(clock(), ids_from.load()); });

  // What the ledger writer has last shown.
  LastProof proof{clock, steady};  // that we own the ledger
  SharedText ledger_trouble;
  BooksGuard books;
  Published<Records> records{Records()};
  Published<std::vector<Concern>> screening_concerns{std::vector<Concern>()};
  Published<std::vector<Concern>> feed_concerns{std::vector<Concern>()};
  Published<std::vector<Concern>> inbound_concerns{std::vector<Concern>()};
  Published<std::vector<Concern>> mail_concerns{std::vector<Concern>()};
  LogReaders log_readers;
  const std::shared_ptr<SealGap> seal_gap = std::make_shared<SealGap>();

  Supervision supervision;
  /// Each part adds its own, and finds those of the parts before it.
  FrontActors actors;
  ReaderActor health_reader;
  RunningConnectors connectors;
  std::shared_ptr<Front> front;
  std::unique_ptr<rpc::Server> grpc;

  /// They run while all actors are still there, the last one first.
  std::vector<std::function<void()>> before_stop;
  std::atomic<bool> ending{false};
};

}  // namespace settled
