// Connects to an address with several hosts. libpq tries them one after the other, so a dead machine would
// delay each new session by the whole connect_timeout, also long after a failover. Here they are tried side
// by side.
#pragma once
#include <string>

struct pg_conn;

namespace settled {

/// The first host that has the wanted target_session_attrs. Null if `words` names only one. Throws
/// pqxx::broken_connection with what each host has said.
pg_conn* connect_to_one_of_hosts(const std::string& words);
}  // namespace settled
