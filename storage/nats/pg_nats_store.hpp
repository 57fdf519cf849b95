// The event log and the place of one stream of NATS in it, in PostgreSQL.
#pragma once
#include "messages/delivery/nats.hpp"
#include "storage/database_url.hpp"

namespace settled {

/// It connects when it is first used.
std::unique_ptr<NatsStore> pg_nats_store(DatabaseUrl database, std::string stream);
}  // namespace settled
