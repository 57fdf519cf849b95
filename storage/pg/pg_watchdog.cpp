#include "storage/pg/pg_watchdog.hpp"

#include "telemetry/log.hpp"
#include "text/whole_number.hpp"

#include <array>
#include <condition_variable>
#include <fcntl.h>
#include <libpq-fe.h>
#include <map>
#include <memory>
#include <mutex>
#include <poll.h>
#include <set>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

namespace settled {
namespace {
/// Sessions are opened all over the program, so their list belongs to the process.
struct WatchList {
  std::mutex mutex;
  std::set<const WatchedSession*> sessions;

  static WatchList& of_process() {
    static auto& list = *new WatchList;  // a session may outlive main
    return list;
  }
  /// Each session is cut once. Returns how many there were.
  std::int64_t cut(const WatchedSession::Server& server, const auto& wanted) {
    const std::lock_guard lock(mutex);
    return static_cast<std::int64_t>(std::erase_if(sessions, [&](const WatchedSession* one) {
      if (one->server != server || !wanted(*one)) return false;
      one->cut();
      return true;
    }));
  }
};

ino_t inode_of(int socket) {
  struct stat status {};
  return ::fstat(socket, &status) == 0 ? status.st_ino : 0;
}

/// The second connection to one server.
class ServerProbe {
 public:
  ServerProbe(WatchedSession::Server server, std::stop_token stop)
      : server_(std::move(server)), stop_(std::move(stop)) {}

  /// An error is an answer, too: the server is full, or it is gone and has closed our sessions.
  void look(const std::set<std::string>& logins) {
    if (!logins.contains(words_)) line_.reset();
    if (line_ && cut_overdue_statements()) return;
    words_ = *std::next(logins.begin(), connections_++ % std::ssize(logins));
    if (connect() || stop_.stop_requested()) return;
    const auto count = WatchList::of_process().cut(server_, [](const WatchedSession&) { return true; });
    log_warning("database_hangs", {{"host", server_.host}, {"port", server_.port}, {"sessions", count}});
  }

 private:
  /// 3 s. It counts its waits and reads no clock, so a pause of our own process is no silence of the server.
  bool is_ready_in_time(short events) const {
    constexpr int waits = 30, wait_ms = 100;
    pollfd socket{PQsocket(line_.get()), events, 0};
    for (int n = 0; n < waits && !stop_.stop_requested(); ++n)
      if (::poll(&socket, 1, wait_ms) > 0) return true;
    return false;
  }

  /// False: the server is silent.
  bool connect() {
    constexpr std::array<const char*, 5> names{"dbname", "host", "hostaddr", "port", nullptr};
    const auto words = words_ + " host='' hostaddr='' port='' application_name=settled-watchdog";
    const std::array<const char*, 5> values{words.c_str(), server_.host.c_str(), server_.address.c_str(),
                                            server_.port.c_str(), nullptr};
    line_.reset(PQconnectStartParams(names.data(), values.data(), 1));
    PQsetNoticeProcessor(
        line_.get(), [](void*, const char*) {}, nullptr);
    auto state = PQstatus(line_.get()) == CONNECTION_BAD ? PGRES_POLLING_FAILED : PGRES_POLLING_WRITING;
    const auto has_ended = [&] { return state == PGRES_POLLING_OK || state == PGRES_POLLING_FAILED; };
    while (!has_ended() && is_ready_in_time(state == PGRES_POLLING_READING ? POLLIN : POLLOUT))
      state = PQconnectPoll(line_.get());
    if (state != PGRES_POLLING_OK) line_.reset();
    return has_ended();
  }

  /// False: the connection is silent or broken.
  bool cut_overdue_statements() {
    // A commit that waits for its standby would stay in the server, and each new try would add a session.
    constexpr const char* running = R"(
        select pid, extract(epoch from now() - query_start)::int from pg_stat_get_activity(null)
        where state = 'active' and query_start < now() - interval '1s' and wait_event is distinct from 'SyncRep')";
    if (PQsendQuery(line_.get(), running) == 0) return false;
    for (;;) {
      while (PQisBusy(line_.get()) != 0)
        if (!is_ready_in_time(POLLIN) || PQconsumeInput(line_.get()) == 0) return false;
      const std::unique_ptr<PGresult, decltype(&PQclear)> rows(PQgetResult(line_.get()), PQclear);
      if (!rows) return true;
      const auto number = [&](int row, int column) {
        return whole_number_in<int>(PQgetvalue(rows.get(), row, column)).value_or(0);
      };
      for (int row = 0; row < PQntuples(rows.get()); ++row)
        cut_if_overdue(number(row, 0), std::chrono::seconds(number(row, 1)));
    }
  }

  void cut_if_overdue(int backend, std::chrono::seconds running) const {
    const auto is_overdue = [&](const WatchedSession& one) {
      const auto deadline = one.deadline.load();
      return one.backend == backend && deadline.count() > 0 && running > deadline;
    };
    if (WatchList::of_process().cut(server_, is_overdue) > 0)
      log_warning("statement_hangs", {{"host", server_.host}, {"seconds", running.count()}});
  }

  const WatchedSession::Server server_;
  const std::stop_token stop_;
  std::string words_;
  std::ptrdiff_t connections_ = 0;  // logins take turns, because one may be revoked
  std::unique_ptr<PGconn, decltype(&PQfinish)> line_{nullptr, PQfinish};
};

std::map<WatchedSession::Server, std::set<std::string>> logins_by_server() {
  auto& list = WatchList::of_process();
  const std::lock_guard lock(list.mutex);
  std::map<WatchedSession::Server, std::set<std::string>> logins;
  for (const WatchedSession* one : list.sessions) logins[one->server].insert(one->words);
  return logins;
}

void watch_servers(const std::stop_token& stop) {
  std::map<WatchedSession::Server, ServerProbe> probes;
  std::mutex mutex;
  std::unique_lock mine(mutex);
  std::condition_variable_any stopped;
  while (!stopped.wait_for(mine, stop, std::chrono::seconds(1), [&] { return stop.stop_requested(); })) {
    const auto in_use = logins_by_server();
    std::erase_if(probes, [&](const auto& one) { return !in_use.contains(one.first); });
    for (const auto& [server, logins] : in_use)
      probes.try_emplace(server, server, stop).first->second.look(logins);
  }
}
}  // namespace

WatchedSession::WatchedSession(const pg_conn* session, std::string connection_words)
    : server{PQhost(session), PQhostaddr(session), PQport(session)},
      words(std::move(connection_words)),
      backend(PQbackendPID(session)),
      socket_(PQsocket(session)),
      inode_(inode_of(socket_)) {
  auto& list = WatchList::of_process();
  const std::lock_guard lock(list.mutex);
  list.sessions.insert(this);
}

WatchedSession::~WatchedSession() {
  auto& list = WatchList::of_process();
  const std::lock_guard lock(list.mutex);
  list.sessions.erase(this);
}

// Another socket may have got the number. A copy stays what it is between the check and the shutdown.
void WatchedSession::cut() const {
  const int copy = ::fcntl(socket_, F_DUPFD_CLOEXEC, 0);
  if (copy < 0) return;
  if (inode_of(copy) == inode_) ::shutdown(copy, SHUT_RDWR);
  ::close(copy);
}

PgWatchdog::PgWatchdog() : thread_(watch_servers) {}

}  // namespace settled
