#include "runtime/parts/context.hpp"

#include "rpc/gate.hpp"

namespace settled {

PartContext::PartContext(Process& in, std::string as_owner, Node* of_node)
    : process(in),
      node(of_node),
      owner(std::move(as_owner)),
      books(process.books_seen,
            {.on_sends_stopped = [this](bool stopped) { metrics.set(Gauge::sends_stopped, stopped); },
             .on_lost =
                 [this] {
                   if (!node) process.end_process(EX_UNAVAILABLE);
                 }}),
      // A process that has lost the ledger must not take it over again while it ends.
      supervision(process, {.may_restart = [this] { return !books.lost(); },
                            .on_restart =
                                [this](ActorKind kind, const std::string& why) {
                                  if (kind == ActorKind::ledger_writer)
                                    ledger_trouble.set("the writer starts again: " + why);
                                }}) {}

void PartContext::start(std::span<const Part> parts) {
  for (const Part part : parts) part(*this);
}

void PartContext::stop() {
  if (ending.exchange(true)) return;
  if (front) front->drain();
  for (; !before_stop.empty(); before_stop.pop_back()) before_stop.back()();
  grpc.reset();
  if (front) front->stop(port_grace());
  supervision.stop_actors();
  if (connectors.manager) connectors.manager->close();
  connectors.manager.reset();
  connectors.http_client.reset();  // completes all calls in progress; nothing waits for them any more

  actors = {};
  health_reader = nullptr;
  front.reset();
  supervision.end();
}

void PartContext::take(Request request, Responder responder) const {
  if (request.grpc) return rpc::take_call(request, responder, front->shared());
  front->take(std::move(request), std::move(responder));
}

std::chrono::seconds PartContext::sends_grace() const {
  return std::min(config.settlement.shutdown_grace,
                  node ? config.cluster.wait / 4 : std::chrono::seconds::max());
}

}  // namespace settled
