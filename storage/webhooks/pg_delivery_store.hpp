// The deliveries of webhooks in PostgreSQL.
#pragma once
#include "messages/delivery/delivery_store.hpp"
#include "storage/database_url.hpp"

namespace settled {

/// It connects when it is first used.
std::unique_ptr<DeliveryStore> pg_delivery_store(DatabaseUrl database, const HubPolicy& policy);
}  // namespace settled
