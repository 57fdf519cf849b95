#include "tools/drill/site.hpp"

#include "security/hmac.hpp"

#include <nlohmann/json.hpp>

#include <csignal>
#include <fstream>

namespace settled::drill {
namespace fs = std::filesystem;
using namespace std::chrono_literals;

Site::Site(SiteSettings settings)
    : settings_(std::move(settings)), process_(settings_.folder / "data", settings_.folder / "settled.log") {
  fs::create_directories(data() / "sandbox");
  write_settings();
  if (settings_.watch)
    watching_ = std::jthread([this](const std::stop_token& stop) {
      for (; !stop.stop_requested(); std::this_thread::sleep_for(settings_.watch_every))
        settings_.watch->look_at(*this);
    });
  if (settings_.cluster)
    cluster_ = std::make_unique<tools::LocalCluster>(
        tools::LocalClusterSettings{.folder = data(),
                                    .program = settings_.program_folder / settings_.program,
                                    .isolated = true,
                                    .patroni_ttl_s = 5,
                                    .sandbox_port = sandbox_port_,
                                    .flags = {"--config", folder() / "settled.toml"},
                                    .environment = settings_.environment});
}

std::string Site::log() const {
  auto all = process_.log();
  for (int n = 0; cluster_ && n < tools::LocalCluster::size; ++n) all += cluster_->node(n).log();
  return all;
}

void Site::write_settings() {
  const auto key = data() / "sandbox" / "hmac_key";
  if (!fs::exists(key)) {
    std::ofstream(key) << random_hex(32) << '\n';
    fs::permissions(key, fs::perms::owner_read | fs::perms::owner_write);
  }
  std::ofstream out(settings_.folder / "settled.toml");
  out << settings_.toml << std::flush;
  if (!settings_.quick || !settings_.toml.empty()) return;
  const auto port = std::to_string(sandbox_port_);
  out << "[sandbox]\nport = " << port
      << "\n[settlement]\ninquiry_first_ms = 50\ninquiry_max_ms = 250\nsend_begins_max_ms = "
         "1000\nshutdown_grace_s = 1\n"  // half of it from a commit to its sends, on a busy machine
      << "reversal_every_s = 5\n"        // a bank that refuses at random can refuse one twice
      << settings_.settlement
      << "[breaker]\ntimeout_ms = 1000\n"
         "[[connector]]\nname = \"bank\"\nurl = \"http://127.0.0.1:"
      << port << "\"\nkey_id = \"settled\"\nsecret = \"file:" << key.string()
      << "\"\nsend_timeout_ms = 500\ninquiry_timeout_ms = 500\nnot_found_final_after_ms = 300\n"
         "banks = [\"*\"]\nin_flight_max = 200\n";
  if (!out.flush()) throw Broken("cannot write " + (settings_.folder / "settled.toml").string());
}

void Site::launch(const std::vector<std::string>& environment) {
  std::vector<std::string> flags{"--config", (settings_.folder / "settled.toml").string()};
  flags.insert(flags.end(), settings_.flags.begin(), settings_.flags.end());
  auto variables = settings_.environment;
  variables.insert(variables.end(), environment.begin(), environment.end());
  process_.launch(settings_.program_folder / settings_.program, flags, variables);
  ++starts_;
}

namespace {
/// What the harness cannot do is the drill's own fault, not a finding.
template <class Work>
auto or_broken(Work work) {
  try {
    return work();
  } catch (const std::exception& e) {
    throw Broken(e.what());
  }
}
}  // namespace

void Site::await_endpoint() {
  if (const auto code = or_broken([&] { return process_.await_port(); }))
    throw Broken("settled ended with " + std::to_string(*code) + " instead of starting");
}

void Site::await_ready() {
  const auto ready = [this] {
    if (const auto code = ended()) throw Broken("settled ended by itself with " + std::to_string(*code));
    return Web(endpoint().http).get("/api/v1/health/ready").status == 200;
  };
  if (!eventually(ready, 60s)) throw Broken("settled has not been ready for 60 s; " + complaints());
}

std::string Site::complaints() const {
  const auto at = endpoint();
  const auto health =
      nlohmann::json::parse(Web(at.http, at.api_key, 5s).get("/api/v1/health/detailed").body, nullptr, false);
  if (!health.is_object()) return "settled does not answer";
  std::string text;
  for (const auto& item : health.value("items", nlohmann::json::array()))
    if (!item.value("ok", true))
      text +=
          (text.empty() ? "settled says: " : "; ") + item.value("name", "") + ": " + item.value("detail", "");
  return text.empty() ? "settled says that all is well" : text;
}

void Site::end_watch(const std::string& word) {
  watching_ = {};
  if (settings_.watch) await_status(*this, word);
}

int Site::end(int signal) {
  if (!cluster_) return or_broken([&] { return process_.end(signal); });
  for (int n = 0; n < tools::LocalCluster::size; ++n)
    if (const int code = cluster_->node(n).end(signal); code != 0) return code;
  return 0;
}

bool Site::kill_postmaster(int signal) {
  const pid_t pid = process_.postmaster();
  return pid > 0 && ::kill(pid, signal) == 0;
}

bool Site::kill_backend(std::mt19937_64& chance) {
  std::vector<pid_t> sessions;
  for (const pid_t pid : process_.database_processes())
    if (content_of("/proc/" + std::to_string(pid) + "/cmdline").find("settled settled") != std::string::npos)
      sessions.push_back(pid);
  return !sessions.empty() && ::kill(sessions[chance() % sessions.size()], SIGKILL) == 0;
}

bool Site::kill_sandbox() {
  const pid_t pid = process_.sandbox();
  return pid > 0 && ::kill(pid, SIGKILL) == 0;
}

void Site::kill_everything() {
  kill_sandbox();
  kill_postmaster(SIGKILL);
  if (running()) end(SIGKILL);
}

void Site::freeze_database(bool frozen) {
  for (const pid_t pid : process_.database_processes()) ::kill(pid, frozen ? SIGSTOP : SIGCONT);
}

Endpoint Site::endpoint() const {
  while (cluster_)
    if (const auto node = static_cast<int>(std::random_device()() % tools::LocalCluster::size);
        node != avoided_)
      return {cluster_->url(node), cluster_->sandbox_url(), cluster_->database_url(), cluster_->api_key()};
  return {process_.endpoint("http"),
          settings_.bank_url.empty() ? process_.endpoint("sandbox") : settings_.bank_url,
          process_.endpoint("database_url"), process_.endpoint("api_key")};
}
std::unique_ptr<Web> Site::web() const {
  const auto at = endpoint();
  return std::make_unique<Web>(at.http, at.api_key);
}

Reply Site::bank(const std::string& method, const std::string& path, const std::string& body) const {
  Reply reply;
  eventually(
      [&] {
        Web web(endpoint().sandbox, {}, 10s);
        reply = method == "POST"     ? web.post(path, body)
                : method == "DELETE" ? web.remove(path)
                                     : web.get(path);
        return reply.status != 0;
      },
      20s);
  if (reply.status == 0) throw Broken("the bank has not answered for 20 s: " + method + ' ' + path);
  return reply;
}
}  // namespace settled::drill
