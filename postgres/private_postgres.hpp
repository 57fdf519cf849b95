// Runs a PostgreSQL server of our own. The cluster is made once, in the data folder. The server is our child
// process, listens on a unix socket, and stops when we stop.
//
// The watcher thread forks the server and watches it as long as we run, because the kernel's "your parent
// died" signal follows the thread that forked. If the server ends unexpectedly, the watcher starts it again,
// as often as needed, and reports it. After a crash, the watcher waits for leftover processes, and PostgreSQL
// recovers the data. A cluster is never deleted.
#pragma once
#include "postgres/postgres_cluster.hpp"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <string>
#include <sys/types.h>
#include <thread>
#include <vector>

namespace settled {

struct PrivatePostgresSettings {
  std::filesystem::path binaries;        // empty: Debian's, of the version that made the cluster
  std::string server_user = "postgres";  // runs the server if we are root, because PostgreSQL refuses root
  int max_connections = 50;
  std::vector<std::string> server_environment;  // "NAME=value", added to ours; for measuring with a slow disk
  /// How long leftover processes of a crash may use the data folder before a start fails.
  std::chrono::milliseconds leftover_max = std::chrono::seconds(60);
  /// Time limit for a fast stop, which ends the sessions and writes a checkpoint. After that comes an
  /// immediate stop, which needs a recovery at the next start.
  std::chrono::milliseconds stop_max = std::chrono::seconds(30);
  /// If the server does not stay up, the pause before each restart grows up to this. It is short, so that the
  /// server is back soon after an operator has made room on a full disk.
  std::chrono::milliseconds restart_pause_max = std::chrono::seconds(2);
  std::uintmax_t log_bytes_max = 16U << 20U;  // a larger postgres.log becomes postgres.log.1
};

/// The text says what happened and what to do. It can be shown in the terminal.
struct PrivatePostgresError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class PrivatePostgres {
 public:
  /// Called on the watcher thread when the server has ended, could not be started again, or is up again. Must
  /// not call stop().
  using OnState = std::function<void(bool up, const std::string& why)>;

  explicit PrivatePostgres(const std::filesystem::path& data_dir, PrivatePostgresSettings settings = {},
                           OnState on_state = {});
  ~PrivatePostgres();
  PrivatePostgres(const PrivatePostgres&) = delete;
  PrivatePostgres& operator=(const PrivatePostgres&) = delete;

  /// Blocks until the server answers and has the database `settled`. Throws PrivatePostgresError.
  void start();
  /// Stops the server and the watcher. May be called from any thread. If start() is still waiting, it throws.
  void stop();
  /// "postgresql:///settled?host=%2F…&user=settled", for libpq, psql and pqxx.
  std::string database_url() const;
  /// The same for another database or user, such as the cluster's owner `postgres`. For tests and repairs.
  std::string url_for(const std::string& user, const std::string& database) const;
  /// 0 if no server runs.
  pid_t server_pid() const { return server_; }
  const ClusterPaths& paths() const { return paths_; }

 private:
  enum class Stage { idle, starting, up, failed };
  void keep();
  void watch();
  void prepare();
  void take_lock();
  void release_lock();
  void make_folders();
  void make_cluster();
  void launch();
  void clear_the_way(std::chrono::steady_clock::time_point until);
  bool wait_until_it_answers(int* wait_status);
  void make_database();
  void shut_down();
  bool pause(std::chrono::milliseconds time);  // returns true if we are stopping
  void rotate_log();
  void tell(bool up, const std::string& why);
  ChildSpec child(std::vector<std::string> command, const std::filesystem::path& log, int death_signal,
                  const std::filesystem::path& door) const;
  std::string hint() const;
  std::filesystem::path as_seen_by_server(const std::filesystem::path& path) const;

  const PrivatePostgresSettings settings_;
  const OnState on_state_;
  const ClusterPaths paths_;
  std::optional<UnixUser> server_user_;          // only if we are root
  std::optional<std::filesystem::path> barred_;  // first folder above that the server's user may not enter
  std::filesystem::path binaries_;
  int lock_ = -1;
  std::atomic<pid_t> server_{0};

  std::mutex mutex_;
  std::condition_variable changed_;
  Stage stage_ = Stage::idle;
  bool stopping_ = false;
  std::string failure_;
  std::mutex stop_mutex_;
  std::thread watcher_;
};

}  // namespace settled
