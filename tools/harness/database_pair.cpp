#include "tools/harness/database_pair.hpp"

#include "text/encoding/hex.hpp"
#include "tools/harness/running_settled.hpp"

#include <pqxx/pqxx>

#include <csignal>
#include <optional>
#include <stdexcept>
#include <unistd.h>
#include <vector>

namespace settled::tools {
namespace fs = std::filesystem;

namespace {
std::string url_at(const fs::path& socket, const std::string& user) {
  return "postgresql:///settled?host=" + percent_encoded(socket.string()) + "&port=5432&user=" + user;
}
}  // namespace

DatabasePair::DatabasePair(const fs::path& folder)
    : folder_(fs::absolute(folder)), primary_(folder_ / "primary") {
  primary_.start();
  lead_to(Server::primary);
}

DatabasePair::~DatabasePair() {
  if (standby_ == 0) return;
  ::kill(standby_, SIGQUIT);
  eventually([this] { return child_ended(standby_).has_value(); });
}

void DatabasePair::start_standby(std::chrono::milliseconds lag) {
  const PrivatePostgresSettings usual;
  const auto user = ::geteuid() == 0 ? unix_user(usual.server_user) : std::nullopt;
  const auto programs = find_postgres({}, cluster_version(primary_.paths()));
  const auto home = socket_of(Server::standby), log = folder_ / "standby.log";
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
             "--checkpoint=fast", "--host", socket_of(Server::primary).string(), "--username=postgres"});
  std::optional<int> copied;
  if (!eventually([&] { return (copied = child_ended(copying)).has_value(); }) || copied != 0)
    throw std::runtime_error("the primary cannot be copied: " + content_of(log));

  std::vector<std::string> command{(programs / "postgres").string(), "-D", data,
                                   "--recovery_min_apply_delay=" + std::to_string(lag.count())};
  for (const auto& setting : server_settings(home, MachineSize{}, usual.max_connections, false))
    command.push_back("--" + setting);
  standby_ = spawn(std::move(command));
  const auto answers = [this] {
    try {
      return number(Server::standby, "select pg_is_in_recovery()::int") == 1;
    } catch (const pqxx::broken_connection&) {
      return false;
    }
  };
  if (!eventually(answers)) throw std::runtime_error("the standby does not answer: " + content_of(log));
}

void DatabasePair::promote_standby() const {
  if (number(Server::standby, "select pg_promote()::int") != 1)
    throw std::runtime_error("the standby was not promoted");
}

std::string DatabasePair::url() const { return url_at(folder_ / "address", "settled"); }

void DatabasePair::lead_to(Server server) const {
  fs::create_directory_symlink(socket_of(server), folder_ / "address.next");
  fs::rename(folder_ / "address.next", folder_ / "address");
}

void DatabasePair::end_sessions(Server server, const std::string& condition) const {
  number(
      server,
      "select count(pg_terminate_backend(pid, 60000)) from pg_stat_activity where usename = 'settled' and (" +
          condition + ')');
}

std::int64_t DatabasePair::number(Server server, const std::string& sql) const {
  pqxx::connection db(url_at(socket_of(server), "postgres"));
  return pqxx::nontransaction(db).exec1(sql)[0].as<std::int64_t>();
}

fs::path DatabasePair::socket_of(Server server) const {
  return server == Server::primary ? primary_.paths().socket : folder_ / "standby";
}

}  // namespace settled::tools
