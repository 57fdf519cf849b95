#include "tests/e2e/process_fixture.hpp"

#include "postgres/child_process.hpp"
#include "postgres/postgres_cluster.hpp"
#include "tests/e2e/documented_answers.hpp"
#include "tests/prepared_data.hpp"

#include <boost/test/results_collector.hpp>
#include <boost/test/unit_test.hpp>
#include <httplib.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <exception>
#include <fstream>
#include <signal.h>
#include <sstream>
#include <stdexcept>
#include <sys/wait.h>

namespace fs = std::filesystem;
using nlohmann::json;
using namespace std::chrono_literals;

namespace settled::tests {
namespace {

std::unique_ptr<httplib::Client> client_for(const std::string& url) {
  auto client = std::make_unique<httplib::Client>(url);
  client->set_keep_alive(true);
  client->set_tcp_nodelay(true);
  client->set_connection_timeout(5, 0);
  client->set_read_timeout(90, 0);
  return client;
}

fs::path fresh_folder() {
  std::string pattern = std::filesystem::temp_directory_path() / "settled-e2e-XXXXXX";
  if (!::mkdtemp(pattern.data())) throw std::runtime_error("no temporary folder");
  // Root's PostgreSQL runs as another user, who must be able to pass.
  fs::permissions(pattern, fs::perms(0755));
  return pattern;
}

std::string program() {
  const char* folder = std::getenv("SETTLED_BIN");
  if (!folder) throw std::runtime_error("SETTLED_BIN must name the folder of the programs");
  return std::string(folder) + "/settled";
}

bool test_failed() {
  if (std::uncaught_exceptions() > 0) return true;
  using namespace boost::unit_test;
  const auto id = framework::current_test_case_id();
  return id != INV_TEST_UNIT_ID && !results_collector.results(id).passed();
}

Reply compared(const std::string& method, const std::string& path, Reply reply) {
  compare_with_document(method, path, reply);
  report_undocumented_answers();
  return reply;
}
}  // namespace

Reply Http::get(const std::string& path) { return compared("GET", path, Web::get(path)); }
Reply Http::remove(const std::string& path) { return compared("DELETE", path, Web::remove(path)); }
Reply Http::post(const std::string& path, const std::string& body, const std::string& idempotency_key) {
  return compared("POST", path, Web::post(path, body, idempotency_key));
}
Reply Http::send(const std::string& method, const std::string& path, const Headers& headers,
                 const std::string& body) {
  return compared(method, path, Web::send(method, path, headers, body));
}

struct EventStream::Client {
  std::unique_ptr<httplib::Client> http;
};
EventStream::EventStream(const std::string& url, const std::string& api_key, const std::string& path)
    : client_(new Client{client_for(url)}) {
  reader_ = std::thread([this, api_key, path] {
    client_->http->Get(path, {{"X-API-Key", api_key}, {"Accept", "text/event-stream"}},
                       [this](const char* data, std::size_t size) {
                         const std::lock_guard lock(mutex_);
                         seen_.append(data, size);
                         return true;
                       });
    ended_ = true;
  });
  // Its first words say that it is open: what is committed from now on will be told.
  if (!eventually([this] { return !seen().empty(); })) BOOST_ERROR("the event stream did not open");
}
EventStream::~EventStream() {
  client_->http->stop();
  reader_.join();
}
std::string EventStream::seen() const {
  const std::lock_guard lock(mutex_);
  return seen_;
}

Settled::Settled(std::vector<std::string> flags)
    : folder_(fresh_folder()), flags_(std::move(flags)), process_(folder_, folder_ / "settled.log") {
  if (std::ranges::count(flags_, "--database-url") == 0) copy_prepared_data(folder_);
}
Settled::~Settled() {
  report_undocumented_answers();  // of other threads
  if (test_failed()) {
    const auto all = log();
    BOOST_TEST_MESSAGE("settled said: " << all.substr(all.size() - std::min<std::size_t>(all.size(), 6'000)));
  }
  process_.end_all();
  std::error_code ignored;
  fs::remove_all(folder_, ignored);
}

void Settled::launch() {
  std::vector<std::string> variables;
  if (!failpoint_.empty()) variables.push_back("FAILPOINT=" + failpoint_);
  process_.launch(program(), flags_, variables);
}

void Settled::await_ready() {
  if (!comes_up()) throw std::runtime_error("settled ended: " + log());
}

bool Settled::comes_up() {
  const auto code = process_.await_port();
  if (code) BOOST_TEST_MESSAGE("settled ended with " << *code);
  return !code;
}

void Settled::end_in_order() {
  BOOST_TEST(end(SIGTERM) == 0, "the exit code after SIGTERM is 0");
  BOOST_TEST(!fs::exists(folder_ / "endpoint.json"), "endpoint.json goes with the process");
  const auto all = log() + tools::content_of(folder_ / "sandbox" / "sandbox.log");
  for (const char* alarm : {"ERROR: AddressSanitizer", "ERROR: LeakSanitizer",
                            "runtime error:", "WARNING: ThreadSanitizer", "terminate called"}) {
    const auto at = all.find(alarm);
    BOOST_TEST((at == std::string::npos), all.substr(std::min(at, all.size()), 4'000));
  }
}

void Settled::kill_postmaster() {
  pid_t pid = 0;
  const auto found = [&] { return (pid = process_.postmaster()) > 0 && pid != postmaster_killed_; };
  if (!eventually(found)) throw std::runtime_error("there is no PostgreSQL to kill");
  ::kill(postmaster_killed_ = pid, SIGKILL);
}

void Settled::kill_sandbox() {
  pid_t pid = 0;
  const auto found = [&] { return (pid = process_.sandbox()) > 0 && pid != sandbox_killed_; };
  if (!eventually(found)) throw std::runtime_error("there is no sandbox to kill");
  ::kill(sandbox_killed_ = pid, SIGKILL);
}

long Settled::resident_kb() const {
  std::istringstream in(tools::content_of("/proc/" + std::to_string(pid()) + "/status"));
  for (std::string word; in >> word;)
    if (long kb = 0; word == "VmRSS:" && in >> kb) return kb;
  throw std::runtime_error("settled has no memory");
}

void Settled::fault(const std::string& kind, const std::string& more) const {
  const auto made = Http(sandbox_url()).post("/sandbox/faults", R"({"kind":")" + kind + "\"," + more + '}');
  if (made.status != 201) throw std::runtime_error("no such fault: " + made.body);
}
void Settled::clear_faults() const { Http(sandbox_url()).remove("/sandbox/faults"); }
int Settled::faults_fired(const std::string& kind) const {
  int fired = 0;
  const auto scripts = Http(sandbox_url()).get("/sandbox/faults").json();
  for (const auto& script : scripts)
    if (kind.empty() || script["kind"] == kind) fired += script["fired"].get<int>();
  return fired;
}

Verdict Settled::verify(const std::vector<std::string>& acknowledged) const {
  std::uint64_t last = 0;
  const auto bank_log = [&last, bank = std::make_shared<Http>(sandbox_url())] {
    std::vector<BankEffect> effects;
    for (auto before = last;; before = last) {
      const auto page = bank->get("/sandbox/log?limit=10000&after=" + std::to_string(last));
      if (page.status != 200) throw std::runtime_error("the bank's log cannot be read");
      std::istringstream lines(page.body);
      for (std::string text; std::getline(lines, text);) {
        const auto line = json::parse(text);
        last = line.at("n").get<std::uint64_t>();
        if (line.at("effect").get<bool>())
          effects.push_back({line.at("e2e"), line.at("amount"), line.at("ccy"), line.at("creditor")});
      }
      if (last == before) return effects;
    }
  };
  return settled::verify(
      {.database_url = database_url(), .bank_log = bank_log, .acknowledged = acknowledged});
}
}  // namespace settled::tests
