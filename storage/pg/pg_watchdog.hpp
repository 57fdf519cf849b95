// Ends our sessions with a PostgreSQL that hangs. Its kernel still answers, so TCP notices nothing, and the
// server cannot enforce its own time limits.
//
// The watchdog has a second connection to each server, and asks it once a second what our sessions do. It
// shuts a session's socket if the server answers neither that connection nor a new one, or if a statement is
// past its deadline. The session's user then sees a broken connection, so a commit is in doubt as after a
// crash.
#pragma once
#include <atomic>
#include <chrono>
#include <string>
#include <sys/types.h>
#include <thread>

struct pg_conn;

namespace settled {

/// Makes a session known to the watchdog, as long as this object lives.
class WatchedSession {
 public:
  /// `connection_words`: what it was opened with. REQUIRES: it is open.
  WatchedSession(const pg_conn* session, std::string connection_words);
  ~WatchedSession();
  WatchedSession(const WatchedSession&) = delete;
  WatchedSession& operator=(const WatchedSession&) = delete;

  struct Server {
    std::string host, address, port;
    friend auto operator<=>(const Server&, const Server&) = default;
  };
  const Server server;
  const std::string words;
  const int backend;
  /// For each statement. 0: long work, which goes on as long as the server answers.
  std::atomic<std::chrono::seconds> deadline{};

  /// From any thread. Does nothing if libpq has closed the socket.
  void cut() const;

 private:
  const int socket_;
  const ino_t inode_;
};

/// Watches all sessions of the process, as long as it lives.
class PgWatchdog {
 public:
  PgWatchdog();

 private:
  std::jthread thread_;
};

}  // namespace settled
