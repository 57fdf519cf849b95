#include "tools/harness/running_settled.hpp"

#include "postgres/child_process.hpp"
#include "postgres/postgres_cluster.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <arpa/inet.h>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <fstream>
#include <netinet/in.h>
#include <sstream>
#include <stdexcept>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

namespace settled::tools {
namespace fs = std::filesystem;
using namespace std::chrono_literals;
using nlohmann::json;

std::string content_of(const fs::path& file) {
  // An iterator would throw if the file is in /proc and its process ends meanwhile.
  std::ostringstream text;
  text << std::ifstream(file, std::ios::binary).rdbuf();
  return std::move(text).str();
}

namespace {
/// Counts for all processes of this user, as tests/free_port.py does. Each append has its own place.
off_t next_turn() {
  const auto file = "/tmp/settled-ports-" + std::to_string(::getuid());
  const int fd = ::open(file.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
  const off_t turn = ::write(fd, ".", 1) == 1 ? ::lseek(fd, 0, SEEK_CUR) : -1;
  ::close(fd);
  if (turn < 0) throw std::runtime_error("cannot write " + file);
  return turn;
}
}  // namespace

int free_port() {
  for (int i = 0; i < 1'000; ++i) {
    const int port = 20'000 + static_cast<int>(next_turn() % 12'000);
    const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in at{};
    at.sin_family = AF_INET;
    at.sin_port = htons(static_cast<std::uint16_t>(port));
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    const bool free = ::bind(fd, reinterpret_cast<const sockaddr*>(&at), sizeof at) == 0;
    ::close(fd);
    if (free) return port;
  }
  throw std::runtime_error("no free port on 127.0.0.1");
}

namespace {
/// What the programs need, and nothing that could configure settled.
std::vector<std::string> bare_environment() {
  std::vector<std::string> out{"PATH=/usr/sbin:/usr/bin:/bin", "TZ=UTC"};
  for (const char* name : {"LSAN_OPTIONS", "TSAN_OPTIONS", "UBSAN_OPTIONS", "HOME"})
    if (const char* value = std::getenv(name)) out.push_back(std::string(name) + '=' + value);
  // Freed memory that ASan keeps back would look like a leak to a test that measures the resident size.
  const char* asan = std::getenv("ASAN_OPTIONS");
  out.push_back("ASAN_OPTIONS=quarantine_size_mb=8:" + std::string(asan ? asan : ""));
  return out;
}

bool alive(pid_t pid) {
  if (pid <= 0 || ::kill(pid, 0) != 0) return false;
  // A zombie has ended, but its parent has not looked yet.
  const auto stat = content_of("/proc/" + std::to_string(pid) + "/stat");
  const auto at = stat.rfind(") ");
  return at != std::string::npos && stat[at + 2] != 'Z';
}
}  // namespace

RunningSettled::RunningSettled(fs::path data, fs::path log) : data_(std::move(data)), log_(std::move(log)) {}
RunningSettled::~RunningSettled() { end_all(); }

void RunningSettled::launch(const fs::path& program, const std::vector<std::string>& flags,
                            const std::vector<std::string>& environment, int http_port) {
  if (pid_ > 0) throw std::logic_error("settled runs already");
  std::error_code ignored;
  fs::remove(data_ / "endpoint.json", ignored);
  std::vector<std::string> command{
      program.string(), "--data-dir", data_.string(), "--http-port", std::to_string(http_port),
      "--grpc-port",    "0"};
  command.insert(command.end(), flags.begin(), flags.end());
  auto variables = bare_environment();
  variables.insert(variables.end(), environment.begin(), environment.end());
  pid_ = spawn_child({.command = command, .environment = variables, .log = log_, .death_signal = SIGKILL});
}

std::optional<int> RunningSettled::ended() {
  int status = 0;
  if (pid_ <= 0 || ::waitpid(pid_, &status, WNOHANG) != pid_) return std::nullopt;
  pid_ = 0;
  return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

std::optional<int> RunningSettled::await_port() {
  std::optional<int> code;
  const auto there = [&] { return (code = ended()) || fs::exists(data_ / "endpoint.json"); };
  if (!eventually(there)) throw std::runtime_error("settled has not started for two minutes: " + log());
  if (code) return code;
  const auto all = json::parse(content_of(data_ / "endpoint.json"), nullptr, false);
  const std::lock_guard lock(mutex_);
  endpoint_.clear();
  for (const auto& [name, value] : all.items())
    if (value.is_string()) endpoint_[name] = value.get<std::string>();
  return std::nullopt;
}

int RunningSettled::end(int signal) {
  if (pid_ <= 0) throw std::logic_error("settled does not run");
  ::kill(pid_, signal);
  return await_end();
}

int RunningSettled::await_end() {
  std::optional<int> code;
  if (!eventually([&] { return (code = ended()).has_value(); }))
    throw std::runtime_error("settled does not end");
  return *code;
}

// PostgreSQL's processes are known by the folder in which they work: a pid in a file may belong to another
// program by now, and a server that runs as another user is started by a path of another kind.
std::vector<pid_t> RunningSettled::database_processes() const {
  return processes_in(data_ / "postgres" / "data");
}

pid_t RunningSettled::postmaster() const {
  const pid_t pid = postmaster_of(data_ / "postgres" / "data");
  const auto all = database_processes();
  return std::find(all.begin(), all.end(), pid) == all.end() || !alive(pid) ? 0 : pid;
}

pid_t RunningSettled::sandbox() const {
  const auto noted = json::parse(content_of(data_ / "sandbox" / "sandbox.json"), nullptr, false);
  const pid_t pid = noted.is_object() ? noted.value("pid", 0) : 0;
  const auto command = content_of("/proc/" + std::to_string(pid) + "/cmdline");
  return alive(pid) && command.find(data_.string()) != std::string::npos ? pid : 0;
}

std::string RunningSettled::endpoint(const std::string& name) const {
  const std::lock_guard lock(mutex_);
  const auto at = endpoint_.find(name);
  return at == endpoint_.end() ? std::string{} : at->second;
}

void RunningSettled::end_all() {
  for (const pid_t pid : database_processes()) ::kill(pid, SIGCONT);
  if (pid_ > 0) {
    ::kill(pid_, SIGTERM);
    if (!eventually([this] { return ended().has_value(); }, 30s)) {
      ::kill(pid_, SIGKILL);
      ::waitpid(pid_, nullptr, 0);
      pid_ = 0;
    }
  }
  const auto gone = [this] { return sandbox() == 0 && database_processes().empty(); };
  if (eventually(gone, 15s)) return;
  if (const pid_t pid = sandbox(); pid > 0) ::kill(pid, SIGKILL);
  for (const pid_t pid : database_processes()) ::kill(pid, SIGKILL);
  eventually(gone, 15s);
}
}  // namespace settled::tools
