#include "storage/pg/pg_connect.hpp"

#include "storage/pg/pg_hosts.hpp"
#include "storage/pg/pg_ownership.hpp"
#include "telemetry/database_url.hpp"
#include "telemetry/mutant.hpp"

#include <pqxx/pqxx>

#include <condition_variable>
#include <filesystem>
#include <fstream>
#include <libpq-fe.h>
#include <sched.h>
#include <string_view>
#include <sys/socket.h>

namespace settled {
namespace {
/// True if process ids mean the same to that process and to us. A server in a container has ids of its own.
bool counts_as_we_do(pid_t process) {
  std::error_code none;
  const auto theirs = std::filesystem::read_symlink("/proc/" + std::to_string(process) + "/ns/pid", none);
  return !none && theirs == std::filesystem::read_symlink("/proc/self/ns/pid", none);
}

/// 0 if there is no such process.
pid_t parent_of(pid_t process) {
  std::ifstream in("/proc/" + std::to_string(process) + "/stat");
  std::string stat;
  std::getline(in, stat);
  // "123 (any name) S 45 …"
  const auto name_ends = stat.rfind(')');
  return name_ends == std::string::npos || stat.size() < name_ends + 5
             ? 0
             : static_cast<pid_t>(std::strtol(stat.c_str() + name_ends + 4, nullptr, 10));
}

using ConnectionOptions = std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)>;

/// asyncpg writes "?ssl=require". libpq knows `ssl` only with the value `true`.
void read_ssl_as_sslmode(std::string& url) {
  const auto query = url.find('?');
  if (url.find("://") == std::string::npos || query == std::string::npos) return;
  for (const std::string mode : {"disable", "allow", "prefer", "require", "verify-ca", "verify-full"})
    for (const char* before : {"?", "&"})
      if (const auto at = (url + '&').find(before + ("ssl=" + mode) + '&', query); at != std::string::npos)
        url.insert(at + std::string_view("?ssl").size(), "mode");
}

ConnectionOptions options_of(std::string url) {
  const auto scheme = url.find("://");
  if (const auto plus = url.find('+'); scheme != std::string::npos && plus < scheme)
    url.erase(plus, scheme - plus);
  if (const auto misread = misread_in(url); !misread.empty())
    throw WrongDatabaseUrl("The database URL " + misread);
  read_ssl_as_sslmode(url);
  char* error = nullptr;
  ConnectionOptions options(PQconninfoParse(url.c_str(), &error), PQconninfoFree);
  if (options) return options;
  std::string why = error ? error : "it is not a connection URL";
  PQfreemem(error);
  // libpq repeats the word that it could not read. This may be half of a password that contains a blank.
  if (redacted_url(url) != url) why = "put a value with blanks in quotes: password='…'";
  throw WrongDatabaseUrl("The database URL cannot be read: " + why);
}

bool holds_password(const PQconninfoOption& option) {
  return option.val && std::string_view(option.keyword).ends_with("password");  // also sslpassword
}

std::string word_of(std::string_view keyword, std::string_view value) {
  auto text = std::string(keyword) + "='";
  for (const char c : value) text.append(c == '\'' || c == '\\' ? "\\" : "").append(1, c);
  return text + '\'';
}

/// "host='…' user='…'"
std::string words_of(const PQconninfoOption* options, bool with_passwords) {
  std::string text;
  for (const auto* o = options; o->keyword; ++o) {
    if (!o->val || (!with_passwords && holds_password(*o))) continue;
    if (!text.empty()) text += ' ';
    text += word_of(o->keyword, o->val);
  }
  return text;
}
}  // namespace

std::string connection_string(const std::string& database_url, PgServer server) {
  // Without these limits, libpq waits up to 15 minutes when the network is cut.
  return "tcp_user_timeout=4000 connect_timeout=3 keepalives_idle=2 keepalives_interval=1 "
         "keepalives_count=3 " +
         words_of(options_of(database_url).get(), true) +
         // Last, so that the URL cannot change them. The text that we hash must be the text that is stored.
         " client_encoding=UTF8 target_session_attrs=" +
         (server == PgServer::writable  ? "read-write"
          : server == PgServer::primary ? "primary"
                                        : "any");
}

std::string without_password(const std::string& database_url) {
  const auto options = options_of(database_url);
  for (const auto* o = options.get(); o->keyword; ++o)
    if (holds_password(*o)) return words_of(options.get(), false);
  return database_url;
}

std::string password_in(const std::string& database_url) {
  const auto options = options_of(database_url);
  for (const auto* o = options.get(); o->keyword; ++o)
    if (o->val && std::string_view(o->keyword) == "password") return o->val;
  return {};
}

std::string with_login(const std::string& database_url, const std::string& user,
                       const std::string& password) {
  return words_of(options_of(database_url).get(), true) + ' ' + word_of("user", user) + ' ' +
         word_of("password", password);
}

PgConnection::PgConnection(const DatabaseUrl& url, PgServer server)
    : connection_base(policy_),
      url_(url),
      generation_(url.generation()),
      policy_(connection_string(url.text(), url.replica ? PgServer::any : server)) {
  init();
  watched_ = std::make_unique<WatchedSession>(handle(), policy_.options());
  usual_receiver_ = PQsetNoticeReceiver(handle(), take_notice, this);
}

pg_conn* PgConnection::Policy::do_startconnect(handle before) {
  return handle_of = connect_direct::do_startconnect(before ? before : connect_to_one_of_hosts(options()));
}

// If its wait for the standby is cancelled, a COMMIT succeeds with a warning, which has no code of its own.
void PgConnection::take_notice(void* connection, const pg_result* notice) {
  auto& self = *static_cast<PgConnection*>(connection);
  const char* source = PQresultErrorField(notice, PG_DIAG_SOURCE_FUNCTION);
  if (source && std::string_view(source) == "SyncRepWaitForLSN") self.wait_was_cancelled_ = true;
  self.usual_receiver_(nullptr, notice);
}

void PgConnection::expect_replicated() {
  if (std::exchange(wait_was_cancelled_, false))
    throw pqxx::broken_connection("the wait for the synchronous standby was cancelled");
  // After the commit, because taking the last standby away also ends the wait for it.
  if (url_.needs_standby &&
      pqxx::nontransaction(*this).exec1("show synchronous_standby_names")[0].size() == 0)
    throw pqxx::broken_connection("the database has no synchronous standby");
}
PgConnection::~PgConnection() noexcept {
  watched_.reset();
  close();
}

std::unique_ptr<PgConnection> pg_connect_plainly(const DatabaseUrl& database_url, PgServer server) {
  std::unique_ptr<PgConnection> db;
  try {
    db = std::make_unique<PgConnection>(database_url, server);
  } catch (const pqxx::broken_connection& e) {
    // libpq has no code for this refusal.
    const std::string why = e.what();
    if (why.find("session is read-only") == std::string::npos &&
        why.find("server is in hot standby mode") == std::string::npos)
      throw;
    throw pqxx::broken_connection(
        "the database's address leads to a standby, or to a server that only reads. Point the address at the "
        "primary, or promote the standby. PostgreSQL says: " +
        why);
  }
  // libpqxx must not reconnect by itself. After a lost session, we first find out whether its COMMIT
  // happened. (The function is deprecated because later versions of libpqxx never reconnect by themselves.)
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
  db->inhibit_reactivation(true);
#pragma GCC diagnostic pop
  mark_session(*db, database_url);
  return db;
}

std::unique_ptr<PgConnection> pg_connect(const DatabaseUrl& database_url, PgServer server) {
  auto db = pg_connect_plainly(database_url, server);
  set_usual_limits(*db);
  return db;
}

void set_usual_limits(PgConnection& db) {
  db.expect_answers_within(usual_statement_max);
  pqxx::nontransaction session(db);
  session.exec("set statement_timeout = '" + std::to_string(usual_statement_max.count()) +
               "s'; set lock_timeout = '5s'; set idle_in_transaction_session_timeout = "
               "'5s'; "
               "set synchronous_commit = on; set timezone = 'UTC'; set datestyle = 'ISO'; set jit = off; "
               // The second lane's transaction begins before the first lane's commit, and must still see it.
               "set default_transaction_isolation = 'read committed'; "
               // The server must notice a cut network, too. Otherwise a dead session of ours would keep its
               // lock for hours.
               "set tcp_keepalives_idle = 2; set tcp_keepalives_interval = 1; set tcp_keepalives_count = 3; "
               "set tcp_user_timeout = 4000; set client_connection_check_interval = '2s'");
  if (mutant("async_commit")) session.exec("set synchronous_commit = off");
}

std::jthread cancel_unless(const PgConnection& db, std::function<bool()> keep_going) {
  const std::shared_ptr<PGcancel> session(PQgetCancel(db.handle()), PQfreeCancel);
  return std::jthread([session, keep_going = std::move(keep_going)](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock mine(mutex);
    std::condition_variable_any stopped;
    while (
        !stopped.wait_for(mine, stop, std::chrono::milliseconds(100), [&] { return stop.stop_requested(); }))
      // At a server that hangs, PQcancel never returns. So nobody waits for it, and only one is under way.
      if (!keep_going() && session.use_count() == 1)
        std::thread([session] {
          std::array<char, 256> why{};
          PQcancel(session.get(), why.data(), why.size());
        }).detach();
  });
}

bool stand_back(PgConnection& session) {
  // The process at the other end of a unix socket is the one that listens: the postmaster. Only if `process`
  // is its child do we know that the id means the same process on our side.
  ucred listener{};
  socklen_t size = sizeof listener;
  if (::getsockopt(PQsocket(session.handle()), SOL_SOCKET, SO_PEERCRED, &listener, &size) != 0) return false;
  const pid_t process = PQbackendPID(session.handle());
  if (listener.pid <= 0 || process <= 0 || parent_of(process) != listener.pid) return false;
  if (!counts_as_we_do(listener.pid)) return false;
  // The nice value would not help. If the kernel groups processes by session, it counts only among the
  // server's own processes.
  constexpr sched_param none{};
  session.stands_back = ::sched_setscheduler(process, SCHED_IDLE, &none) == 0;
  return session.stands_back;
}

}  // namespace settled
