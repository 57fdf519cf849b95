#include "runtime/cluster/node.hpp"

#include "config/cluster.hpp"
#include "http/problem.hpp"
#include "rpc/gate.hpp"
#include "runtime/cluster/repeat.hpp"
#include "runtime/parts/parts.hpp"
#include "storage/pg/pg_connect.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/cluster.hpp"

#include <pqxx/pqxx>

namespace settled {
using namespace std::chrono_literals;

/// Our keys and our replica may be a moment behind, and our database may be away. Then the owner knows
/// better.
class Node::OrElseTheOwner final : public Exchange {
 public:
  OrElseTheOwner(Node& node, Request request, Responder responder)
      : node_(node), request_(std::move(request)), responder_(std::move(responder)) {}

  bool answer(Response response) override {
    if (answered_.exchange(true)) return false;
    if (!owner_may_know_better(response)) return responder_(std::move(response));
    node_.to_the_owner(std::move(request_), responder_);
    return true;
  }
  std::shared_ptr<StreamSink> stream(Response head, StreamEvents events) override {
    return responder_.exchange()->stream(std::move(head), std::move(events));
  }

 private:
  /// Our overload is not passed on to the node that pays.
  static bool owner_may_know_better(const Response& ours) {
    if (ours.status >= 500) return ours.body.find(R"("code":"overloaded")") == std::string::npos;
    return ours.status == 401 || ours.status == 403 || ours.status == 404;
  }

  Node& node_;
  Request request_;
  const Responder responder_;
  std::atomic<bool> answered_{false};
};

Node::Node(Process& process)
    : process_(process),

      follower_(process, [this](const Records& records) { reader_->front->know(records); }),
      reader_(std::make_unique<PartContext>(process, "", this)),
      lease_(process, follower_, mesh_, [this] {
        const auto owner = owner_.get();
        return owner ? std::optional(owner->connectors.health.open_breakers()) : std::nullopt;
      }) {}

MeshSettings Node::mesh_settings() {
  const ClusterConfig& cluster = process_.config.cluster;
  const auto [host, port] = host_and_port_of(cluster);
  const auto may_change = [](const Request& request) {
    return request.grpc ? rpc::may_change(request) : request.method != "GET" && request.method != "HEAD";
  };
  const auto refusal = [this](const Request& request, bool sent) {
    process_.metrics.shed();
    return request.grpc ? rpc::answer_without_owner(request, sent) : answer_without_owner(request, sent);
  };
  return {
      .name = name_of(cluster),
      .host = cluster.listen_host.empty() ? host : cluster.listen_host,
      .port = port,
      .tls = cluster.tls,
      .silence_max = cluster.lease,
      .wait_max = cluster.wait,
      .forwarding = {may_change, refusal},
      .receiving = {process_.config.storage.data_dir,
                    [](const Request& request, const Text& why) { return port_refusal(503, why, &request); }},
      .own_heartbeat =
          [this] {
            const auto seen = process_.books_seen.last_event();
            return wire::Heartbeat{0, seen.era, seen.number, seen.hash};
          },
      .on_owners_heartbeat = [this](const wire::Heartbeat& said) { follower_.heard(said); },
      .on_failure = [this] { process_.end_process(EX_SOFTWARE); }};
}

void Node::start() {
  reader_->start(parts_of_node);
  const auto grpc_address = open_grpc_port(*reader_);
  lease_.start();
  follower_.start();
  certificates_ = repeat(10s, [this] { look_at_certificates(); });
  seals_ = repeat(std::min(10s, process_.config.history.seal_every), [this] { follow_seals(); });
  terms_ = repeat(20ms, [this, served = std::string()]() mutable {
    const auto term = lease_.state()->claimed;
    if (std::exchange(served, term.owner) != term.owner) serve_term(term);
  });
  process_.announce(grpc_address);
}

Node::~Node() {
  if (reader_->front) reader_->front->drain();  // for the load balancer; requests still go to the owner
  terms_ = {};
  if (std::ranges::none_of(lease_.state()->cluster.nodes, [this](const NodeView& node) {
        return node.address != process_.config.cluster.address && node.role != NodeRole::away && node.may_own;
      }))
    mesh_.stop_waiting();
  follower_.stop();
  reader_->stop();
}

void Node::follow_seals() const try {
  if (!lease_.state()->has_our_schema) return;
  const auto db = pg_connect(process_.database_url);
  pqxx::nontransaction session(*db);
  process_.seals->follow(session);
} catch (const std::exception&) {
  // The lease watch reports a database that is away.
}

void Node::look_at_certificates() {
  if (process_.certificate) process_.certificate->look();
  try {
    certificate_ends_at_ = certificates_in(process_.config.cluster.tls.certificate).front().ends_at;
  } catch (const WrongTlsFile&) {
    // The mesh says so.
  }
}

void Node::pass_on(Request request, Responder responder) {
  switch (request.grpc ? AnsweredBy::owner : who_answers(request)) {
    case AnsweredBy::this_node:
      if (process_.ending || !gate_.take(request, responder))
        reader_->take(std::move(request), std::move(responder));
      return;
    case AnsweredBy::owner_if_there:
      if (!process_.ending && mesh_.status().reaches_owner) break;
      return reader_->take(std::move(request), std::move(responder));
    case AnsweredBy::any_node:
      // Also on the owner, so that a download outlasts a hand-over.
      if (!knows_all_keys() || !follower_.replica_is_current() || !lease_.state()->has_our_schema) break;
      return reader_->take(request, Responder(std::make_shared<OrElseTheOwner>(*this, request, responder)));
    case AnsweredBy::owner:
      break;
  }
  to_the_owner(std::move(request), std::move(responder));
}

void Node::to_the_owner(Request request, Responder responder) {
  if (!gate_.take(request, responder)) mesh_.submit(std::move(request), std::move(responder));
}

bool Node::knows_all_keys() const { return follower_.keys_are_current() && lease_.state()->has_our_settings; }

ClusterView Node::view() const {
  const auto state = lease_.state();
  const auto links = mesh_.status();
  auto cluster = state->cluster;
  cluster.reaches_owner = links.reaches_owner;
  const bool cut_off = !links.has_peers && !cluster.database_trouble.empty();
  // With `may_own`, a rollout stops at the first node that could not take over.
  cluster.serves = links.had_owner && state->self.may_own && !cut_off && !process_.ending;
  return cluster;
}

Metrics::Cluster Node::figures() const {
  const auto cluster = view();
  Metrics::Cluster now{
      .owns = gate_.term() != 0,
      .reaches_owner = cluster.reaches_owner,
      .has_trouble = !lease_.state()->self.trouble.empty() || !cluster.database_trouble.empty(),
      .standbys = static_cast<int>(std::ranges::count_if(cluster.nodes, &NodeView::can_take_over)),
      .lacks_replica =
          cluster.replicas.empty() && (cluster.synchronous || process_.database_url.needs_standby),
      .certificate_ends_s = static_cast<double>(certificate_ends_at_) / 1e6};
  for (const ReplicaView& replica : cluster.replicas)
    now.replication_lag_s = std::max(now.replication_lag_s, static_cast<double>(replica.lag_ms) / 1e3);
  return now;
}

HandingOver Node::hand_over(const HandOver& asked) {
  const auto state = lease_.state();
  const NodeView* next = successor_among(state->cluster.nodes, asked.to);
  if (!next)
    return {.refusal = {Errc::illegal_transition, "",
                        asked.to.empty() ? say_cluster("cluster_no_standby")
                                         : say_cluster("cluster_not_standby", asked.to),
                        say_cluster("cluster_see_nodes")}};
  hand_over_to_.set(next->address);
  return {state->self.name, next->name};
}
}  // namespace settled
