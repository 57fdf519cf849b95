// The kinds of actors, and what happens when one fails.
#pragma once
#include "domain/backoff.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace settled {

enum class ActorKind : std::uint8_t {
  front,
  intake,
  settlement,
  ledger_writer,
  reader,
  connector,
  breaker,
  bank_watch,
  scheduler,
  books_checker,
  health,
  figures,
  bulk_supervisor,
  bulk_job,
  bulk_store,
  bulk_recorder,
  hub_supervisor,
  hub_settlement,
  hub_books,
  reconciler,
  secret_watch,
  connector_manager,
  exchange_log,
  certifier,
  file_sender,
  webhooks,
  nats,
  archivist
};
inline constexpr std::size_t actor_kind_count = static_cast<std::size_t>(ActorKind::archivist) + 1;
std::string_view to_string(ActorKind kind);

/// What happens to an actor that has failed too often.
enum class GiveUp : std::uint8_t {
  exit,  // the process ends, and its own supervisor starts it again
  park,  // the actor stays down until it is started again; the rest goes on
};
std::string_view to_string(GiveUp how);

struct RestartPolicy {
  int restarts_max = 5;  // within `window`
  std::chrono::seconds window{60};
  BackoffSettings backoff{.initial = std::chrono::milliseconds(50), .max = std::chrono::milliseconds(2'000)};
  GiveUp then = GiveUp::exit;
};
RestartPolicy default_policy(ActorKind kind);
/// Without the front no person could start an actor again. Without the ledger writer, the process would not
/// own its ledger.
constexpr bool can_be_parked(ActorKind kind) {
  return kind != ActorKind::front && kind != ActorKind::ledger_writer;
}

/// The recent failures of one actor.
class Failures {
 public:
  using Time = std::chrono::steady_clock::time_point;
  /// Returns the pause before the restart. Nothing: the policy gives the actor up.
  std::optional<std::chrono::milliseconds> add(const RestartPolicy& policy, Time now);

 private:
  std::vector<Time> times_;
};

}  // namespace settled
