#include "tools/bench/server.hpp"

#include "postgres/child_process.hpp"
#include "security/hmac.hpp"
#include "tools/bench/cluster.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <csignal>
#include <ctime>
#include <fstream>
#include <stdexcept>
#include <sys/wait.h>
#include <unistd.h>

namespace settled::bench {
using tools::eventually;
namespace fs = std::filesystem;
using nlohmann::json;
using std::chrono::steady_clock;
using namespace std::chrono_literals;
namespace {
json json_in(const fs::path& file) {
  std::ifstream in(file);
  return json::parse(in, nullptr, false);
}
}  // namespace

void sleep_ms(long ms) {
  const timespec time{ms / 1000, ms % 1000 * 1'000'000};
  ::nanosleep(&time, nullptr);
}

Server::Server(ServerSettings settings)
    : settings_(std::move(settings)), process_(settings_.folder / "data", settings_.folder / "settled.log") {
  fs::create_directories(settings_.folder);
  std::ofstream(settings_.folder / "settled.toml") << settings_.settings;
}

void Server::await_ready() {
  tools::Web web(url_);
  const auto ready = [&] {
    if (process_.ended()) throw std::runtime_error("settled ended while starting: " + log_end());
    return web.get("/api/v1/health/ready").status == 200;
  };
  if (!eventually(ready, 120s)) throw std::runtime_error("settled is not ready after 120 s: " + log_end());
}

void Server::await_first_check() {
  const auto client = web();
  const auto checked = [&] {
    const auto reply = client->get("/api/v1/invariants");
    return reply.status == 200 && reply.body.find("\"ok\":null") == std::string::npos;
  };
  if (!eventually(checked, 600s))
    throw std::runtime_error("the books are not checked after 600 s: " + log_end());
}

void Server::start() {
  start_until_ready();
  await_first_check();
}

void Server::start_until_ready() {
  const auto begun = steady_clock::now();
  process_.launch(settings_.program_folder / "settled",
                  {"--config", (settings_.folder / "settled.toml").string(), "--database-url",
                   settings_.database_url, "--sandbox", "off"});
  if (process_.await_port()) throw std::runtime_error("settled did not start: " + log_end());
  url_ = process_.endpoint("http");
  api_key_ = process_.endpoint("api_key");
  port_ = std::stoi(url_.substr(url_.rfind(':') + 1));
  port_after_s_ = std::chrono::duration<double>(steady_clock::now() - begun).count();
  await_ready();
}

double Server::start_timed() {
  const auto begun = steady_clock::now();
  start_until_ready();
  const double took = std::chrono::duration<double>(steady_clock::now() - begun).count();
  await_first_check();
  return took;
}

void Server::end(int signal) {
  if (!process_.running()) return;
  cpu_before_ += cpu_s_of(pid());
  process_.end(signal);
}

std::unique_ptr<tools::Web> Server::web(std::chrono::seconds patience) const {
  return std::make_unique<tools::Web>(url_, api_key_, patience);
}

double Server::take_peak_mib() const { return take_peak_mib_of(pid()); }

double take_peak_mib_of(pid_t process) {
  const auto own = "/proc/" + std::to_string(process);
  std::ifstream status(own + "/status");
  double kib = 0;
  for (std::string word; status >> word;)
    if (word == "VmHWM:") status >> kib;
  std::ofstream(own + "/clear_refs") << '5';
  return kib / 1024;
}

tools::Reply must(tools::Reply reply, int status) {
  if (reply.status != status) throw std::runtime_error("not " + std::to_string(status) + ": " + reply.body);
  return reply;
}

double Server::cpu_s() const { return cpu_before_ + (process_.running() ? cpu_s_of(pid()) : 0); }

std::int64_t Server::resident_bytes() const {
  std::ifstream in("/proc/" + std::to_string(pid()) + "/statm");
  std::int64_t size = 0, resident = 0;
  in >> size >> resident;
  return resident * ::sysconf(_SC_PAGESIZE);
}

std::string Server::log_end() const { return log_tail(settings_.folder / "settled.log", 0, 1000); }

Bank::Bank(const fs::path& program_folder, const fs::path& folder, const std::vector<std::string>& flags)
    : key_(folder / "hmac_key") {
  fs::create_directories(folder);
  std::ofstream(key_) << random_hex(32) << '\n';
  std::vector<std::string> command{(program_folder / "settled-sandbox").string(),
                                   "--data-dir",
                                   folder.string(),
                                   "--port",
                                   "0",
                                   "--key-id",
                                   "settled",
                                   "--key",
                                   "@" + key_.string()};
  command.insert(command.end(), flags.begin(), flags.end());
  pid_ = spawn_child({.command = command,
                      .environment = {"PATH=/usr/bin:/bin", "TZ=UTC"},
                      .log = folder / "sandbox.log",
                      .death_signal = SIGKILL});
  const auto file = folder / "sandbox.json";
  if (!eventually([&] { return json_in(file).is_object(); }, 20s))
    throw std::runtime_error("the bank did not start: " + log_tail(folder / "sandbox.log", 0, 500));
  url_ = json_in(file).value("url", "");
}

Bank::~Bank() {
  ::kill(pid_, SIGKILL);
  ::waitpid(pid_, nullptr, 0);
}

std::string Bank::connector(const std::string& name, int in_flight_max, const std::string& more,
                            const std::string& banks) const {
  return "[[connector]]\nname = \"" + name + "\"\nurl = \"" + url_ +
         "\"\nkey_id = \"settled\"\nsecret = \"file:" + key_.string() + "\"\nbanks = [\"" + banks +
         "\"]\nin_flight_max = " + std::to_string(in_flight_max) + "\n" +
         (more.contains("not_found_final_after_ms") ? "" : "not_found_final_after_ms = 30000\n") + more;
}

std::string Bank::wallet_connectors(int in_flight_max) const {
  return fmt::format(R"([[connector]]
name = "mtn"
type = "mtn_momo"
url = "{0}/mtn"
banks = ["MTN-GH"]
collection_user = "settled"
collection_key = "file:{1}"
collection_subscription_key = "file:{1}"
disbursement_user = "settled"
disbursement_key = "file:{1}"
disbursement_subscription_key = "file:{1}"
in_flight_max = {2}
[[connector]]
name = "telecel"
type = "telecel_cash"
url = "{0}/telecel"
banks = ["TELECEL-GH"]
api_key = "file:{1}"
service_provider_code = "settled"
in_flight_max = {2}
)",
                     url_, key_.string(), in_flight_max);
}

tools::Reply Bank::fault(const std::string& script) {
  tools::Web web(url_);
  auto reply = web.post("/sandbox/faults", script);
  if (reply.status / 100 != 2) throw std::runtime_error("the bank refused a fault script: " + reply.body);
  return reply;
}

void Bank::heal() { tools::Web(url_).remove("/sandbox/faults"); }

double Bank::cpu_s() const { return cpu_s_of(pid_); }

}  // namespace settled::bench
