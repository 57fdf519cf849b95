// A PostgreSQL with a streaming standby, and one address that leads to either of them, as a DNS name does
// during a failover. The address is a link to a server's socket folder.
#pragma once
#include "postgres/private_postgres.hpp"
#include "tools/harness/standby_server.hpp"

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

namespace settled::tools {

/// All functions throw std::exception if a server does not do its part.
class DatabasePair {
 public:
  enum class Server : std::uint8_t { primary, standby };

  /// Starts the primary in `folder`, and lets the address lead to it.
  explicit DatabasePair(const std::filesystem::path& folder);

  /// Copies the primary as it is now. The copy applies each later commit after `lag`. REQUIRES: the calling
  /// thread lives as long as the standby is needed.
  void start_standby(std::chrono::milliseconds lag);
  /// The standby takes writes from now on, and no longer follows the primary, which goes on as well.
  void promote_standby() const;

  /// The database `settled` behind the address.
  std::string url() const;
  /// New sessions reach this server. Open ones stay where they are.
  void lead_to(Server server) const;
  /// Ends the sessions of settled for which this condition on pg_stat_activity holds, and waits for them.
  void end_sessions(Server server, const std::string& condition = "true") const;
  /// The one number that this statement selects in the database `settled`.
  std::int64_t number(Server server, const std::string& sql) const;

 private:
  std::filesystem::path socket_of(Server server) const;

  const std::filesystem::path folder_;
  PrivatePostgres primary_;
  std::optional<StandbyServer> standby_;
};

}  // namespace settled::tools
