// HUB BOOKS: keeps what is known of the hub's settlements: facts, notices, steps.
//
// Spawned by   runtime/, one per process, detached (it blocks on the database).
// Remembers    its connection. If it is lost, the work is tried again on a new one, for `patience`. Each
// write may
//              be repeated: it leaves the same rows.
// Owner        a write fails if another process owns the ledger by now.
// On failure   answers with an error and goes on. The senders try again.
#pragma once
#include "messages/actors.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <pqxx/transaction>

#include <chrono>
#include <memory>
#include <string>

namespace settled {

struct PgHubSettings {
  DatabaseUrl database_url;
  std::chrono::milliseconds patience{5'000};
};

struct PgHubState {
  PgHubSettings settings;
  std::shared_ptr<void> db;
  static inline const char* name = "hub_books";
};
HubBooksActor::behavior_type pg_hub(HubBooksActor::stateful_pointer<PgHubState> self, PgHubSettings settings);

std::optional<HubCase> read_hub_case(pqxx::work& tx, std::int64_t settlement);

}  // namespace settled
