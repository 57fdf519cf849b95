// The files of a private PostgreSQL: where they are, which programs run them, and which processes use them.
// private_postgres.hpp runs the server.
#pragma once
#include "postgres/child_process.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace settled {

struct ClusterPaths {
  std::filesystem::path folder;  // DIR: the data folder of `settled`
  std::filesystem::path home;    // DIR/postgres: all of it belongs to the server's user
  std::filesystem::path unborn;  // DIR/postgres.new: a cluster whose initdb has not finished
  std::filesystem::path data;    // DIR/postgres/data
  // The next three files are ours, not the server's. We may write them as root, so the server's user must not
  // be able to put a link in their place.
  std::filesystem::path log;         // DIR/postgres.log
  std::filesystem::path initdb_log;  // DIR/postgres-initdb.log
  std::filesystem::path lock;        // DIR/postgres.lock: held by the `settled` that runs this cluster
  std::filesystem::path socket;      // folder of the socket: DIR/postgres/run, or a short path under /tmp
  std::string socket_name = ".s.PGSQL.5432";
};
ClusterPaths cluster_paths(const std::filesystem::path& data_dir);

/// Makes a folder that only the server's user can enter (without `owner`: only we). An existing folder must
/// already belong to this user or to us, because under /tmp any user may have made it. Throws
/// std::runtime_error.
void make_private(const std::filesystem::path& folder, const std::optional<UnixUser>& owner);

/// Why this process must not work in the data folder, with the remedy: another user's settled works there, or
/// only that user may write it. Empty: it may. Root may not either, because its files would lock that user
/// out.
std::string why_not_our_folder(const std::filesystem::path& data_dir);

/// Returns a client such as pg_dump that can work with a server of this version: the oldest such one of
/// Debian, or else that on the PATH. Throws std::runtime_error that says what to install.
std::filesystem::path find_postgres_client(const std::string& program, int server_major);

/// Returns the folder with initdb and postgres: `preferred` if it is given, otherwise Debian's folder.
/// `major` is the version that made an existing cluster; without it, the newest version is taken. Throws
/// std::runtime_error that says what to install.
std::filesystem::path find_postgres(const std::filesystem::path& preferred, std::optional<int> major);
/// The version that made the cluster, or nullopt if there is no cluster yet.
std::optional<int> cluster_version(const ClusterPaths& paths);

/// The postgres processes that work in this data folder: a server, or what a killed one left behind.
std::vector<pid_t> processes_in(const std::filesystem::path& data);
/// The pid in the folder's postmaster.pid, or 0 if there is none.
pid_t postmaster_of(const std::filesystem::path& data);
/// Removes lock files that do not name a server of this folder: another program may have the same pid now, or
/// the file may be empty after a full disk. A file that names a dead process stays. With its help, PostgreSQL
/// checks whether orphans still use the shared memory.
///
/// REQUIRES: the caller holds the cluster's lock, and `processes_in` is empty.
void remove_strangers_locks(const ClusterPaths& paths);

struct MachineSize {
  std::int64_t memory_mib = 1024;
  std::int64_t disk_free_mib = 10240;
};
/// The memory and the free disk that this machine, or our control group, allows.
MachineSize machine_size(const std::filesystem::path& on_disk);
/// The settings of the server as "name=value". They are for its command line, which no configuration file can
/// override.
std::vector<std::string> server_settings(const std::filesystem::path& socket, const MachineSize& machine,
                                         int max_connections, bool lz4);

/// Returns the end of a log file: what follows `offset`, but at most `bytes`.
std::string log_tail(const std::filesystem::path& log, std::uintmax_t offset, std::size_t bytes);

}  // namespace settled
