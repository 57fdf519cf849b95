#include "postgres/postgres_cluster.hpp"

#include "postgres/child_process.hpp"
#include "text/encoding/hex.hpp"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <iterator>
#include <signal.h>
#include <sstream>
#include <stdexcept>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

namespace settled {
namespace fs = std::filesystem;
namespace {

std::string first_line(const fs::path& file) {
  std::ifstream in(file);
  std::string line;
  std::getline(in, line);
  return line;
}

template <class Number>
std::optional<Number> number_in(std::string_view text) {
  Number value{};
  auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end == text.data()) return std::nullopt;
  return value;
}

bool usable(const fs::path& bin) {
  return ::access((bin / "initdb").c_str(), X_OK) == 0 && ::access((bin / "postgres").c_str(), X_OK) == 0;
}

/// Each with the folder of its programs, the oldest first.
std::vector<std::pair<int, fs::path>> debians_versions() {
  std::vector<std::pair<int, fs::path>> found;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator("/usr/lib/postgresql", ignored))
    if (const auto version = number_in<int>(entry.path().filename().string()))
      found.emplace_back(*version, entry.path() / "bin");
  std::sort(found.begin(), found.end());
  return found;
}

}  // namespace

ClusterPaths cluster_paths(const fs::path& data_dir) {
  ClusterPaths paths;
  paths.folder = fs::weakly_canonical(fs::absolute(data_dir));
  if (!paths.folder.has_filename()) paths.folder = paths.folder.parent_path();
  paths.home = paths.folder / "postgres";
  paths.unborn = paths.folder / "postgres.new";
  paths.data = paths.home / "data";
  paths.log = paths.folder / "postgres.log";
  paths.initdb_log = paths.folder / "postgres-initdb.log";
  paths.lock = paths.folder / "postgres.lock";
  paths.socket = paths.home / "run";
  constexpr std::size_t longest = sizeof(sockaddr_un::sun_path) - 1;
  if ((paths.socket / paths.socket_name).string().size() > longest)
    paths.socket = fs::path("/tmp") / ("settled-" + stable_hash_text(paths.folder.string()));
  return paths;
}

std::string why_not_our_folder(const fs::path& data_dir) {
  struct stat is {};
  const bool used = ::stat((data_dir / "settled.lock").c_str(), &is) == 0;
  if (!used && (::stat(data_dir.c_str(), &is) != 0 || ::access(data_dir.c_str(), W_OK | X_OK) == 0))
    return {};
  if (is.st_uid == ::geteuid()) return {};
  const auto owner = name_of_user(is.st_uid);
  return "the data folder " + data_dir.string() + " belongs to the user " + owner +
         ". Nothing was touched. Run this as that user (sudo -u " + owner +
         " …), or choose another --data-dir.";
}

fs::path find_postgres_client(const std::string& program, int server_major) {
  for (const auto& [version, bin] : debians_versions())
    if (version >= server_major && ::access((bin / program).c_str(), X_OK) == 0) return bin / program;
  const char* path = std::getenv("PATH");
  std::istringstream folders(path ? path : "");
  for (std::string folder; std::getline(folders, folder, ':');) {
    std::error_code missing;
    // Debian's pg_wrapper only leads to those above.
    auto found = fs::canonical(fs::path(folder) / program, missing);
    if (missing || found.filename() != program) continue;
    int version = 0;
    std::istringstream said(run_to_end({.command = {found, "--version"}}).said);  // pg_dump (PostgreSQL) 15.8
    if (said.ignore(100, ')') >> version && version >= server_major) return found;
  }
  const auto major = std::to_string(server_major);
  throw std::runtime_error("The server is PostgreSQL " + major + ", and this machine has no " + program +
                           " that is as new. Install postgresql-client-" + major + '.');
}

fs::path find_postgres(const fs::path& preferred, std::optional<int> major) {
  if (!preferred.empty()) {
    if (usable(preferred)) return preferred;
    throw std::runtime_error("no initdb and postgres in " + preferred.string());
  }
  auto found = debians_versions();
  std::erase_if(found, [](const auto& one) { return !usable(one.second); });
  if (found.empty())
    throw std::runtime_error(
        "PostgreSQL is not installed: no initdb in /usr/lib/postgresql/*/bin. Install it (apt-get install "
        "postgresql-15) or name a server of yours with --database-url");
  if (!major) return found.back().second;
  for (const auto& [version, bin] : found)
    if (version == *major) return bin;
  throw std::runtime_error("the cluster was made by PostgreSQL " + std::to_string(*major) +
                           ", installed is " + std::to_string(found.back().first) + ". Install postgresql-" +
                           std::to_string(*major) + "; the data is untouched");
}

std::optional<int> cluster_version(const ClusterPaths& paths) {
  return number_in<int>(first_line(paths.data / "PG_VERSION"));
}

std::vector<pid_t> processes_in(const fs::path& data) {
  std::vector<pid_t> out;
  std::error_code error;
  auto wanted = fs::weakly_canonical(data, error);
  for (const auto& entry : fs::directory_iterator("/proc", error)) {
    auto pid = number_in<pid_t>(entry.path().filename().string());
    if (!pid) continue;
    // A server and its children have the data folder as their working directory. A zombie has none.
    std::error_code gone;
    if (fs::read_symlink(entry.path() / "cwd", gone) != wanted || gone) continue;
    if (first_line(entry.path() / "comm").starts_with("postgres")) out.push_back(*pid);
  }
  return out;
}

pid_t postmaster_of(const fs::path& data) {
  return number_in<pid_t>(first_line(data / "postmaster.pid")).value_or(0);
}

void remove_strangers_locks(const ClusterPaths& paths) {
  const fs::path locks[] = {paths.data / "postmaster.pid", paths.socket / (paths.socket_name + ".lock")};
  for (const auto& lock : locks) {
    std::error_code error;
    if (!fs::exists(lock, error)) continue;
    // A negative number belongs to a server in single-user mode.
    auto pid = number_in<pid_t>(first_line(lock)).value_or(0);
    bool dead = pid != 0 && ::kill(std::abs(pid), 0) != 0 && errno == ESRCH;
    if (!dead) fs::remove(lock, error);
  }
}

void make_private(const fs::path& folder, const std::optional<UnixUser>& owner) {
  uid_t uid = owner ? owner->uid : ::geteuid();
  gid_t gid = owner ? owner->gid : ::getegid();
  auto failed = [&](const std::string& what) {
    throw std::runtime_error(what + " " + folder.string() + ": " + std::strerror(errno));
  };
  if (::mkdir(folder.c_str(), 0700) != 0 && errno != EEXIST) failed("cannot create");
  int fd = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (fd < 0) failed("cannot open");
  struct stat is {};
  int bad = ::fstat(fd, &is);
  bool strangers = bad == 0 && is.st_uid != uid && is.st_uid != ::geteuid();
  if (bad == 0 && !strangers && is.st_uid != uid) bad = ::fchown(fd, uid, gid);
  if (bad == 0 && !strangers && (is.st_mode & 07777U) != 0700) bad = ::fchmod(fd, 0700);
  int error = errno;
  ::close(fd);
  errno = error;
  if (strangers)
    throw std::runtime_error(folder.string() + " belongs to another user (uid " + std::to_string(is.st_uid) +
                             "). Nothing was touched. Start as that user or choose another --data-dir");
  if (bad != 0) failed("cannot make private");
}

MachineSize machine_size(const fs::path& on_disk) {
  constexpr std::int64_t mib = 1024 * 1024;
  MachineSize size;
  size.memory_mib = ::sysconf(_SC_PHYS_PAGES) * (::sysconf(_SC_PAGESIZE) / 1024) / 1024;
  for (const char* limit : {"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"})
    if (auto bytes = number_in<std::int64_t>(first_line(limit)))
      size.memory_mib = std::min(size.memory_mib, *bytes / mib);
  size.memory_mib = std::max<std::int64_t>(size.memory_mib, 256);
  std::error_code error;
  auto space = fs::space(on_disk, error);
  if (!error) size.disk_free_mib = static_cast<std::int64_t>(space.available / mib);
  return size;
}

std::vector<std::string> server_settings(const fs::path& socket, const MachineSize& machine,
                                         int max_connections, bool lz4) {
  auto mib = [](std::int64_t n) { return std::to_string(n) + "MB"; };
  auto memory = machine.memory_mib;
  // Between checkpoints, the write-ahead log may take a tenth of the free disk. Fewer checkpoints mean that
  // fewer full pages are written to it.
  auto wal = std::clamp<std::int64_t>(machine.disk_free_mib / 10, 256, 4096);
  return {
      // A commit that was acknowledged survives a power failure. If one of these is off, it may not.
      "fsync=on",
      "synchronous_commit=on",
      "full_page_writes=on",
      // Only through the folder of the socket can a client reach the server.
      "listen_addresses=",
      "port=5432",
      "unix_socket_directories=" + socket.string(),
      "unix_socket_permissions=0700",
      "max_connections=" + std::to_string(max_connections),
      // A killed client must not keep its locks. The server notices it within this time, also during a query.
      "client_connection_check_interval=2s",
      // The machine also runs `settled`, so the server does not get most of its memory.
      "shared_buffers=" + mib(std::clamp<std::int64_t>(memory / 8, 32, 2048)),
      "effective_cache_size=" + mib(std::max<std::int64_t>(memory / 2, 128)),
      "maintenance_work_mem=" + mib(std::clamp<std::int64_t>(memory / 32, 32, 512)),
      "work_mem=8MB",
      "max_wal_size=" + mib(wal),
      "min_wal_size=" + mib(std::min<std::int64_t>(wal / 2, 512)),
      "checkpoint_timeout=15min",
      "checkpoint_completion_target=0.9",
      lz4 ? "wal_compression=lz4" : "wal_compression=on",
      "random_page_cost=1.1",
      // Our statements are short: compiling them takes longer than running them.
      "jit=off",
      "autovacuum=on",
      "logging_collector=off",
      "log_destination=stderr",
      "log_line_prefix=%m [%p] ",
      // DETAIL lines would write values of rows to the log.
      "log_error_verbosity=terse",
  };
}

std::string log_tail(const fs::path& log, std::uintmax_t offset, std::size_t bytes) {
  std::ifstream in(log, std::ios::binary | std::ios::ate);
  if (!in) return {};
  auto size = static_cast<std::uintmax_t>(std::max<std::streamoff>(in.tellg(), 0));
  auto from = std::max(std::min(offset, size), size > bytes ? size - bytes : 0);
  in.seekg(static_cast<std::streamoff>(from));
  std::string text{std::istreambuf_iterator<char>(in), {}};
  while (!text.empty() && text.back() == '\n') text.pop_back();
  return text;
}

}  // namespace settled
