#include "tools/harness/standby_server.hpp"

#include "postgres/private_postgres.hpp"
#include "text/encoding/hex.hpp"
#include "tools/harness/running_settled.hpp"

#include <pqxx/pqxx>

#include <csignal>
#include <optional>
#include <stdexcept>
#include <unistd.h>
#include <vector>

namespace settled::tools {

StandbyServer::StandbyServer(const ClusterPaths& primary, const std::filesystem::path& home,
                             std::chrono::milliseconds lag) {
  const PrivatePostgresSettings usual;
  const auto user = ::geteuid() == 0 ? unix_user(usual.server_user) : std::nullopt;
  const auto programs = find_postgres({}, cluster_version(primary));
  const std::filesystem::path log = home.string() + ".log";
  const auto data = (home / "data").string();
  const auto spawn = [&](std::vector<std::string> command) {
    return spawn_child({.command = std::move(command),
                        .environment = {"PATH=/usr/bin:/bin", "LC_ALL=C", "TZ=UTC"},
                        .log = log,
                        .death_signal = SIGQUIT,
                        .become = user});
  };
  make_private(home, user);
  const pid_t copying =
      spawn({(programs / "pg_basebackup").string(), "--pgdata", data, "--write-recovery-conf", "--no-sync",
             "--checkpoint=fast", "--host", primary.socket.string(), "--username=postgres"});
  std::optional<int> copied;
  if (!eventually([&] { return (copied = child_ended(copying)).has_value(); }) || copied != 0)
    throw std::runtime_error("the primary cannot be copied: " + content_of(log));

  constexpr int connections_max = 100;  // A standby needs at least as many as its primary.
  std::vector<std::string> command{(programs / "postgres").string(), "-D", data,
                                   "--recovery_min_apply_delay=" + std::to_string(lag.count())};
  for (const auto& setting : server_settings(home, MachineSize{}, connections_max, false))
    command.push_back("--" + setting);
  pid_ = spawn(std::move(command));
  const auto answers = [&] {
    try {
      pqxx::connection db("postgresql:///postgres?port=5432&user=postgres&host=" +
                          percent_encoded(home.string()));
      return pqxx::nontransaction(db).exec1("select pg_is_in_recovery()")[0].as<bool>();
    } catch (const pqxx::broken_connection&) {
      return false;
    }
  };
  if (eventually(answers)) return;
  stop();
  throw std::runtime_error("the standby does not answer: " + content_of(log));
}

void StandbyServer::stop() const {
  ::kill(pid_, SIGQUIT);
  eventually([this] { return child_ended(pid_).has_value(); });
}

}  // namespace settled::tools
