// Being paid by other houses.
#include "runtime/incoming/incoming.hpp"

#include "port/server.hpp"
#include "runtime/parts/parts.hpp"

#include <caf/send.hpp>

namespace settled {
namespace {
IncomingSettings incoming_settings(PartContext& context, Published<std::vector<Concern>>& concerns) {
  return {.rails = &context.connectors.registry,
          .database = context.database_url,
          .ledger = context.actors.ledger,
          .intake = context.actors.intake,
          .clock = context.clock,
          .operators = [&context] { return operators(*context.records.get(), context.clock()); },
          .on_concerns = [&concerns](std::vector<Concern> all) { concerns.set(std::move(all)); }};
}
}  // namespace

void start_feeds(PartContext& context) {
  context.supervision.start_with({ActorKind::reconciler, "feed_reader"},
                                 [settings = incoming_settings(context, context.feed_concerns)](
                                     caf::actor_system& in) { return spawn_feed_reader(in, settings); });
}

void open_inbound_port(PartContext& context) {
  const ServerConfig& config = context.config.server;
  if (config.inbound_port == 0) return;
  const auto backend =
      context.supervision.start_with({ActorKind::front, "sdk_backend"},
                                     [settings = incoming_settings(context, context.inbound_concerns)](
                                         caf::actor_system& in) { return spawn_sdk_backend(in, settings); });
  auto server = std::make_shared<Server>(
      ServerSettings{.host = config.inbound_host,
                     .port = config.inbound_port,
                     .threads = 1,
                     .limits = {.body_bytes = 256U << 10U},
                     .handle = [backend](Request request, Responder responder) {
                       caf::anon_send(backend, SdkCall{std::move(request), std::move(responder)});
                     }});
  try {
    server->start();
  } catch (const std::exception& e) {
    throw StartFailure(EX_UNAVAILABLE, "server.inbound_port cannot be opened on " + config.inbound_host +
                                           ": " + e.what() + '.');
  }
  context.before_stop.emplace_back([server = std::move(server)]() mutable {
    std::exchange(server, nullptr)->stop(std::chrono::seconds(2));
  });
}

}  // namespace settled
