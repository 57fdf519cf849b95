#include "domain/supervision.hpp"

namespace settled {
namespace {
constexpr std::array<std::string_view, actor_kind_count> actor_kinds{
    "front",      "intake",        "settlement", "ledger_writer",  "reader",    "connector",  "breaker",
    "bank_watch", "scheduler",     "keeper",     "health",         "figures",   "bulk_desk",  "bulk_job",
    "bulk_store", "bulk_recorder", "hub_desk",   "hub_settlement", "hub_books", "reconciler", "secret_watch",
    "rail_yard",  "exchange_log",  "certifier",  "courier",        "webhooks",  "nats",       "archivist"};
}  // namespace

std::string_view to_string(ActorKind kind) { return actor_kinds.at(static_cast<std::size_t>(kind)); }
std::string_view to_string(GiveUp how) { return how == GiveUp::exit ? "exit" : "park"; }

RestartPolicy default_policy(ActorKind kind) {
  using namespace std::chrono_literals;
  switch (kind) {
    case ActorKind::ledger_writer:  // each try to get the lease takes a while
      return {.window = 10min};
    case ActorKind::settlement:  // its bank is asked before anything is sent, so there is no reason to wait
      return {
          .restarts_max = 3, .window = 24h, .backoff = {.initial = 0ms, .max = 0ms}, .then = GiveUp::park};
    case ActorKind::bulk_job:
      return {.window = 24h, .backoff = {.initial = 1s, .max = 1s}, .then = GiveUp::park};
    case ActorKind::hub_settlement:  // it fails while the database is away, and must outlast that
      return {.restarts_max = 100, .backoff = {.initial = 1s, .max = 1s}, .then = GiveUp::park};
    case ActorKind::archivist:
    case ActorKind::nats:
    case ActorKind::webhooks:  // payments go on without them
      return {.then = GiveUp::park};
    default:
      return {};
  }
}

std::optional<std::chrono::milliseconds> Failures::add(const RestartPolicy& policy, Time now) {
  std::erase_if(times_, [&](Time then) { return now - then > policy.window; });
  times_.push_back(now);
  const auto count = static_cast<int>(times_.size());
  if (count > policy.restarts_max) return std::nullopt;
  return backoff(policy.backoff, count, static_cast<std::uint64_t>(now.time_since_epoch().count()));
}

}  // namespace settled
