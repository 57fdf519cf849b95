// Reads the log as clients are told it, and the objects that its events are about.
#pragma once
#include "messages/webhooks.hpp"

#include <pqxx/pqxx>

namespace settled {

std::int64_t read_end_of_log(pqxx::work& tx);
std::vector<LoggedEvent> read_client_events(pqxx::work& tx, std::int64_t after, std::int64_t until);
/// One for each event.
std::vector<EventObject> read_event_objects(pqxx::work& tx, const std::vector<ClientEvent>& events,
                                            const HubPolicy& policy);
}  // namespace settled
