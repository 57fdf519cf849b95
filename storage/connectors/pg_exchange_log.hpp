// EXCHANGE LOG: redacts the calls to banks and writes them in batches, deletes old ones, and answers
// questions.
//
// Spawned by   runtime/, one per process, on a thread and with a session of its own.
// Remembers    the batch that the database has not taken yet. A crash loses it, and the queue. No proof
//              depends on this log: the ledger records what each answer has caused.
#pragma once
#include "domain/clock.hpp"
#include "messages/connectors.hpp"
#include "messages/transport/local.hpp"
#include "storage/connectors/exchange_queue.hpp"
#include "storage/database_url.hpp"

#include <chrono>
#include <functional>

namespace settled {

struct ExchangeLogSettings {
  DatabaseUrl database;
  std::shared_ptr<ExchangeQueue> queue;
  Clock purge_before;
  bool leaves_for_archive = false;  // what belongs to a payment is not purged
  std::function<void(std::size_t calls)> on_dropped;
};

ExchangeLogActor spawn_exchange_log(caf::actor_system& system, const ExchangeLogSettings& settings);
}  // namespace settled
