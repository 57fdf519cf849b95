// Settings with which production could lose or leak something. `settled` does not start with one of them,
// unless another setting names the risk. The commands of `settlectl` still work, so that a backup can always
// be made.
#pragma once
#include "config/config.hpp"
#include "config/setting.hpp"

#include <string>
#include <vector>

namespace settled {

/// True if other machines reach the port by plain HTTP, and no proxy is named.
bool is_open_without_tls(const ServerConfig& server);

/// What a ledger with one copy is refused with, for a single server.
inline constexpr const char* one_copy_refused =
    "the ledger has one copy, so a lost disk would lose acknowledged orders. Give PostgreSQL a synchronous "
    "standby (docs/operate/standby.md). If your provider keeps the second copy, set cluster.replication = "
    "\"provider\". To take the risk, set cluster.replication = \"accept_loss\".";
/// True if this single server starts only on a database that has a second copy.
bool refuses_one_copy(const Config& config);

/// Returns a sentence for each risk, with its remedy. `environment` is that of the process, without the file
/// .env.
std::vector<std::string> risks(const Config& config, const Variables& environment);

}  // namespace settled
