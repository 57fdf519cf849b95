// Row F70: payouts over three banks behind OpenSSH, with a kill at each step of a file.
#include "postgres/child_process.hpp"
#include "telemetry/failpoint.hpp"
#include "tools/drill/matrix.hpp"
#include "tools/harness/source_folder.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <csignal>
#include <fstream>
#include <list>
#include <set>
#include <thread>
#include <unistd.h>

namespace settled::drill {
namespace {
using namespace std::chrono_literals;

class Neighbour {
 public:
  Neighbour(std::vector<std::string> command, const std::filesystem::path& log, const char* ready)
      : pid_(
            spawn_child({.command = std::move(command), .environment = {"PATH=/usr/bin:/bin"}, .log = log})) {
    seconds_until([&] { return count_of(content_of(log), ready) > 0; }, 60s, log.string() + " says " + ready);
  }
  ~Neighbour() {
    kill_children();
    ::kill(pid_, SIGKILL);
    eventually([this] { return child_ended(pid_).has_value(); }, 10s);
  }
  Neighbour(const Neighbour&) = delete;
  Neighbour& operator=(const Neighbour&) = delete;

  /// Returns how many it had. Those of sshd are its sessions.
  int kill_children() const { return kill_below(pid_); }

 private:
  static int kill_below(pid_t parent) {
    int killed = 0;
    std::ifstream children(fmt::format("/proc/{0}/task/{0}/children", parent));
    for (pid_t child = 0; children >> child; ++killed) {
      kill_below(child);
      ::kill(child, SIGKILL);
    }
    return killed;
  }
  const pid_t pid_;
};

struct BankOfFiles {
  const char *bic, *settings;
  bool checks_duplicates;
};
constexpr std::array<BankOfFiles, 3> banks_of_files{{
    {"DAKRSNDA", "refuses_duplicates = true\nask_after_s = 5", true},
    {"ABIDCIAB", "atomic_rename = true\nmessage = \"pacs.008.001.08\"\nholder_bic = \"SETLSNDA\"", false},
    {"LOMETGTG", "message = \"pain.001.001.03\"", false},  // it promises nothing
}};

std::string first_line_of(const std::filesystem::path& file) {
  const auto all = content_of(file);
  return all.substr(0, all.find('\n'));
}

class PayoutDrill {
 public:
  static constexpr int payouts = 10'000;

  explicit PayoutDrill(const RowSettings& row)
      : folder_(std::filesystem::absolute(row.folder)),
        sshd_({source_folder() / "tests/peers/openssh/sshd.sh", folder_ / "ssh", std::to_string(port_)},
              folder_ / "sshd.log", "listening"),
        site_(start_banks(row)),
        chance_(chance_of(row.options.seed, 1, 5)) {
    site_.start();
    site_.await_ready();
    payer_ = open_account(site_, "vostro", "BAMKMLBA", "XOF", "1000000000");
    for (const BankOfFiles& bank : banks_of_files)
      call("PATCH", "/accounts/" + open_account(site_, "treasury", bank.bic, "XOF", "1000000000"),
           {{"external_id", fmt::format("SBX-{}-XOF", bank.bic)}});
    site_.end(SIGKILL);
  }

  std::string run() {
    const auto first = std::ranges::find(failpoints(), "before_file_commit", &FailpointPlace::name);
    const std::span places(first, failpoints().end());
    const auto kills = 3 * places.size();
    std::list<std::jthread> clients;
    for (int i = 0; i < 8; ++i) clients.emplace_back([this](const std::stop_token& stop) { order(stop); });
    for (std::size_t n = 0; n < kills; ++n) {
      allowed_ += payouts / static_cast<int>(kills);
      die_at(places[n % places.size()].name);
    }
    allowed_ = payouts;
    site_.start();
    seconds_until([&] { return cut_now_and_then() && acknowledged_ == payouts; }, 600s,
                  "each payout is acknowledged");
    seconds_until([&] { return mend() && count(site_, "status = 'COMPLETED'") >= payouts; }, 600s,
                  "each payout is paid");

    const auto paid = executed();
    std::set<std::int64_t> amounts;
    for (const BankEffect& one : paid) amounts.insert(one.amount);
    must(paid.size() == payouts && amounts.size() == payouts,
         fmt::format("{} executions of {} payouts", paid.size(), amounts.size()));
    const auto books = verify({.database_url = site_.endpoint().database_url,
                               .bank_log = [rest = paid]() mutable { return std::exchange(rest, {}); }});
    must(books.ok(), books.ok() ? "" : books.findings.at(0).check + ' ' + books.findings.at(0).subject);
    must(cuts_ > 0, "no connection was cut");
    site_.end_watch();
    return fmt::format(
        "{} payouts executed once; {} kills, {} cut connections; {} doubts ended by two people, {} replays",
        payouts, kills, cuts_, resolved_, replayed_);
  }

 private:
  SiteSettings start_banks(const RowSettings& row) {
    auto site = row.site();
    site.toml = "[settlement]\nsend_begins_max_ms = 2000\n[breaker]\ntimeout_ms = 1000\n";
    for (const BankOfFiles& bank : banks_of_files) {
      std::vector<std::string> command{row.options.program_folder / "settled-sandbox", "--data-dir",
                                       folder_ / bank.bic, "--key", "unused"};
      if (!bank.checks_duplicates) command.emplace_back("--pay-duplicates");
      banks_.emplace_back(command, folder_ / fmt::format("{}.log", bank.bic), "ready");
      site.toml += fmt::format(R"([[connector]]
name = "{0}"
type = "iso20022"
banks = ["{0}"]
paying_bank = "{0}"
url = "sftp://127.0.0.1:{1}{2}/{0}/files"
user = "{3}"
host_key = "{4}"
ssh_key = "file:{2}/ssh/user_key"
holder_name = "The House"
holder_town = "Dakar"
holder_country = "SN"
file_payments_max = 50
gather_ms = 200
ignores_hidden_names = true
stable_for_ms = 0
poll_every_s = 1
send_timeout_ms = 3000
inquiry_initial_delay_ms = 1000
inquiry_max_delay_ms = 5000
{5}
)",
                               bank.bic, port_, folder_.string(), name_of_user(::geteuid()),
                               first_line_of(folder_ / "ssh/host_key.pub"), bank.settings);
    }
    return site;
  }

  Reply call(const std::string& method, const std::string& path, const nlohmann::json& body = nullptr,
             const char* key = "api_key") const {
    auto reply =
        Web(site_.endpoint().http, "", 60s)
            .send(method, "/api/v1" + path,
                  {{"X-API-Key", first_line_of(site_.data() / key)}, {"Content-Type", "application/json"}},
                  body.is_null() ? "" : body.dump());
    must(reply.status / 100 == 2, path + ": " + reply.body);
    return reply;
  }

  /// Each payout has its own amount, by which the banks' logs show it.
  void order(const std::stop_token& stop) {
    for (int n = 0; (n = ++taken_) <= payouts && !stop.stop_requested(); ++acknowledged_) {
      const auto body = fmt::format(
          R"({{"account":"{}","amount":"{}","currency":"XOF","beneficiary":{{"name":"Awa Diop","account_number":"00123456","bank":"{}"}}}})",
          payer_, n, banks_of_files.at(static_cast<std::size_t>(n) % banks_of_files.size()).bic);
      while (!stop.stop_requested() &&
             (n > allowed_ ||
              site_.web()->post("/api/v1/payouts", body, fmt::format("out-{}", n)).status != 202))
        std::this_thread::sleep_for(50ms);
    }
  }

  bool cut_now_and_then() {
    if (one_in(chance_, 200)) cuts_ += sshd_.kill_children();
    return true;
  }

  void die_at(std::string_view place) {
    site_.launch({fmt::format("FAILPOINT={}:kill@{}", place, between(chance_, 1, 4))});
    try {
      site_.await_endpoint();
    } catch (const Broken& early) {  // it may reach the place before its port is open
      if (count_of(early.what(), "ended with -9") == 0) throw;
      return;
    }
    std::optional<int> code;
    seconds_until([&] { return cut_now_and_then() && (code = site_.ended()); }, 120s,
                  "it reaches " + std::string(place));
    must(code == -SIGKILL, "settled has ended by itself");
  }

  std::vector<BankEffect> executed() const {
    std::vector<BankEffect> effects;
    for (const BankOfFiles& bank : banks_of_files) {
      std::ifstream log(folder_ / bank.bic / "bank.jsonl");
      for (std::string text; std::getline(log, text);)
        if (const auto line = nlohmann::json::parse(text); line.at("effect") == true)
          effects.push_back({line.at("e2e"), line.at("amount"), line.at("ccy"), line.at("creditor")});
    }
    return effects;
  }

  /// What people do. They ask the bank that promises nothing about each file in doubt, and replay what was
  /// not paid.
  bool mend() {
    std::this_thread::sleep_for(1s);
    const std::string bank = banks_of_files.back().bic;
    const auto items = [&](const std::string& path) -> nlohmann::json {
      return call("GET", path).json().at("data");
    };
    for (const auto& file : items("/bank-files?state=in_doubt&connector=" + bank)) {
      std::vector<std::string> doubts;
      for (const auto& one : items(fmt::format("/bank-files/{}/payments", file.value("id", ""))))
        if (one.at("status") == "unknown") doubts.push_back(one.at("id"));
      if (doubts.empty() ||
          !exists(folder_ / bank / "files/outbox" / fmt::format(".{}.part", file.value("name", ""))))
        continue;
      const auto action = call("POST", "/actions",
                               {{"operation", "resolve"},
                                {"outcome", "not_executed"},
                                {"settlements", doubts},
                                {"reason", "the bank never got the file"}});
      call("POST", fmt::format("/actions/{}/approve", action.text("id")), {{"digest", action.text("digest")}},
           "approver_key");
      resolved_ += doubts.size();
    }
    for (const auto& dead : items("/dead-letters?limit=200")) {
      call("POST", fmt::format("/dead-letters/{}/replay", dead.value("id", "")), nlohmann::json::object());
      ++replayed_;
    }
    return true;
  }

  const std::filesystem::path folder_;
  const int port_ = free_port();
  Neighbour sshd_;
  std::list<Neighbour> banks_;
  Site site_;
  std::mt19937_64 chance_;
  std::string payer_;
  std::atomic<int> allowed_ = 0, taken_ = 0, acknowledged_ = 0;
  int cuts_ = 0;
  std::size_t resolved_ = 0, replayed_ = 0;
};

std::string payouts_over_openssh(const RowSettings& settings) {
  if (!std::filesystem::exists("/usr/sbin/sshd")) throw Skipped("needs openssh-server");
  return PayoutDrill(settings).run();
}

}  // namespace

std::vector<Row> rows_of_payouts() {
  return {{"F70",
           "payouts over OpenSSH, kill -9 at each step",
           "also a bank that checks nothing pays each once",
           payouts_over_openssh,
           {"away", "in_doubt"}}};
}
}  // namespace settled::drill
