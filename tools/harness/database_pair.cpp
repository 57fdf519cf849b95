#include "tools/harness/database_pair.hpp"

#include "text/encoding/hex.hpp"

#include <pqxx/pqxx>

#include <stdexcept>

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

void DatabasePair::start_standby(std::chrono::milliseconds lag) {
  standby_.emplace(primary_.paths(), socket_of(Server::standby), lag);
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
