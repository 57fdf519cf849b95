// HUB BOOKS: keeps what is known of the hub's settlements: facts, notices, steps. It keeps the event of a
// change in the same transaction, until actors/hub/hub_recorder has taken it into the hash chain.
//
// Spawned by   runtime/, one per process, detached (it blocks on the database).
// Remembers    its connection. If it is lost, the work is tried again on a new one, for `patience`.
//              Each write may be repeated: it leaves the same rows.
// Owner        a write fails if another process owns the ledger by now.
// On failure   answers with an error and goes on. The senders try again.
#pragma once
#include "messages/hub_events.hpp"
#include "messages/transport/local.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <pqxx/transaction>

#include <chrono>
#include <memory>
#include <string>

namespace settled {

struct PgHubSettings {
  DatabaseUrl database_url;
  HubPolicy policy = {};  // for the events that name who is missing
  std::chrono::milliseconds patience{5'000};
};

HubBooksWithEvents::behavior_type pg_hub(const PgHubSettings& settings);

std::optional<HubCase> read_hub_case(pqxx::work& tx, std::int64_t settlement);

}  // namespace settled
