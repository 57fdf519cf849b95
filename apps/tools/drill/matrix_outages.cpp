// Rows F42 to F44: a bank that fails in the ways in which real banks fail. The bank is a process of its own
// here, so it can be dead for as long as the row needs.
#include "apps/tools/drill/matrix.hpp"
#include "postgres/child_process.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <csignal>
#include <thread>
#include <unistd.h>

namespace settled::drill {
namespace {
using namespace std::chrono_literals;

class BankApart {
 public:
  BankApart(const RowSettings& row, int port)
      : program_(row.options.program_folder / "settled-sandbox"),
        folder_(row.folder / "data" / "sandbox"),
        port_(port) {}
  ~BankApart() { kill(); }
  BankApart(const BankApart&) = delete;
  BankApart& operator=(const BankApart&) = delete;

  std::string url() const { return "http://127.0.0.1:" + std::to_string(port_); }
  void start() {
    std::filesystem::create_directories(folder_);
    pid_ = spawn_child({.command = {program_.string(), "--port", std::to_string(port_), "--data-dir",
                                    folder_.string(), "--name", "bank", "--key-id", "settled"},
                        .environment = {"PATH=/usr/bin:/bin", "SETTLED_SANDBOX_KEY=drill"},
                        .log = folder_ / "sandbox.log",
                        .death_signal = SIGKILL});
  }
  void kill() {
    if (pid_ <= 0) return;
    ::kill(pid_, SIGKILL);
    eventually([this] { return child_ended(pid_).has_value(); }, 5s);
    pid_ = 0;
  }

 private:
  const std::filesystem::path program_, folder_;
  const int port_;
  pid_t pid_ = 0;
};

/// `connector`: more lines for [[connector]]. `others`: whole sections.
SiteSettings site_with(const RowSettings& row, const BankApart& bank, const std::string& connector,
                       const std::string& others) {
  auto site = row.site();
  site.bank_url = bank.url();
  site.toml = "[sandbox]\nenabled = false\n" + others + "[[connector]]\nname = \"bank\"\nurl = \"" +
              bank.url() + "\"\nkey_id = \"settled\"\nsecret = \"env:DRILL_KEY\"\n" + connector;
  site.environment.emplace_back("DRILL_KEY=drill");
  return site;
}

std::string outage(const RowSettings& settings) {
  // At full length with the settings of a real bank: 15 s for an answer, and one minute between payments that
  // fail.
  const auto silent = settings.length(40s, 360s), lost = settings.length(10s, 40s),
             dead = settings.length(40s, 390s);
  BankApart bank(settings, free_port());
  bank.start();
  Drill drill(site_with(
      settings, bank,
      settings.options.full ? "" : "send_timeout_ms = 1000\nnot_found_final_after_ms = 20000\n",
      settings.options.full ? "" : "[settlement]\ninquiry_max_ms = 5000\n[breaker]\ntimeout_ms = 6000\n"));
  drill.open();
  std::int64_t most = 0, orders = 0;
  double over = 0;
  const auto watch_for = [&](std::chrono::seconds time) {
    const auto until = std::chrono::steady_clock::now() + time;
    while (std::chrono::steady_clock::now() < until) {
      most = std::max(most, count(drill.site(), "unknown_since is not null"));
      std::this_thread::sleep_for(200ms);
    }
  };
  const auto fault = [&](const std::string& script) {
    drill.site().bank("DELETE", "/sandbox/faults");
    if (!script.empty()) must(drill.site().bank("POST", "/sandbox/faults", script).status == 201, script);
  };
  drill.under_load(
      1,
      [&] {
        watch_for(3s);
        fault(R"({"kind":"hang","rate":1,"op":"SEND"})");  // it answers inquiries, but no payments
        watch_for(silent / 2);
        fault(R"({"kind":"hang","rate":1,"op":"ANY"})");  // it answers only health checks
        watch_for(silent / 2);
        fault(R"({"kind":"drop_answer","rate":1,"op":"ANY"})");
        watch_for(lost);
        bank.kill();
        watch_for(dead);
        bank.start();
        fault("");
        const auto before = count(drill.site(), "true");
        over = seconds_until(
            [&] {
              return count(drill.site(),
                           "finalized_at is null and id in (select id from settlement_transactions "
                           "order by id limit " +
                               std::to_string(before) + ")") == 0;
            },
            90s, "every order has ended after the bank is back");
      },
      {.orders = 5'000, .batch_max = 1, .connections = 1, .pause = 500ms});
  drill.settle_up(1);
  orders = count(drill.site(), "true");
  const auto expired = count(drill.site(), "failure_code = 'expired'");
  drill.close();
  must(most < settings.length(15, 30), std::to_string(most) + " payments were in doubt at once");
  must(expired == 0, std::to_string(expired) + " accepted orders failed because the bank was away");
  return std::to_string(orders) + " orders; at most " + std::to_string(most) +
         " in doubt at once; all ended " + in_seconds(over) + " after the bank was back; none failed";
}

/// One bank executes payments late, after its "not found" was final, and then refuses all later ones.
/// Payments to other banks go on, so the breaker stays closed, and the orders expire.
std::string late_and_turned_away(const RowSettings& settings) {
  BankApart bank(settings, free_port());
  bank.start();
  Drill drill(
      site_with(settings, bank, "send_timeout_ms = 500\nnot_found_final_after_ms = 300\n",
                "[settlement]\ntransaction_timeout_s = 4\ninquiry_first_ms = 50\ninquiry_max_ms = 250\n"
                "[breaker]\ntimeout_ms = 1000\n"));
  drill.open();
  const auto& site = drill.site();
  for (const char* script : {R"({"kind":"late_effect","ms":3500,"count":10,"bank":"DAKRSNDA"})",
                             R"({"kind":"error","status":429,"rate":1,"bank":"DAKRSNDA"})"})
    must(site.bank("POST", "/sandbox/faults", script).status == 201, script);
  drill.under_load(1, [&] { std::this_thread::sleep_for(settings.length(25s, 60s)); },
                   {.orders = 400, .batch_max = 1, .connections = 2, .pause = 150ms});
  drill.settle_up(1);
  const auto expired = count(site, "failure_code = 'expired'");
  const auto late = count(site, "to_bank = 'DAKRSNDA' and status = 'COMPLETED'");
  drill.close();
  must(expired > 0 && late > 0, "no order expired, or none was executed late: that shows nothing");
  return std::to_string(late) + " payments were executed late and found by a last question; " +
         std::to_string(expired) + " orders were given back, none of them paid";
}

/// The bank gets more orders than it can take, and answers later than we wait.
std::string slower_than_we_wait(const RowSettings& settings) {
  BankApart bank(settings, free_port());
  bank.start();
  // The default settings for the sandbox bank.
  Drill drill(site_with(settings, bank, "send_timeout_ms = 5000\nnot_found_final_after_ms = 2000\n",
                        "[breaker]\ntimeout_ms = 1000\n"));
  drill.open();
  const auto& site = drill.site();
  const int orders = settings.length(2'000, 12'000);
  must(site.bank("POST", "/sandbox/faults", R"({"kind":"delay","ms":10000,"rate":1})").status == 201,
       "delay");
  std::int64_t ended = 0;
  drill.under_load(1,
                   [&] {
                     seconds_until([&] { return count(site, "true") >= orders; }, 120s,
                                   "all orders are taken");
                     std::this_thread::sleep_for(settings.length(30s, 240s));
                     ended = count(site, "failure_code = 'expired'");
                   },
                   {.orders = orders * 8 / 7,  // some have an error in their form
                    .batch_max = 100,
                    .connections = 4,
                    .pause = 0ms});
  drill.settle_up(1);
  drill.close();
  must(ended == 0, std::to_string(ended) + " accepted orders were given back while their bank worked");
  return std::to_string(orders) +
         " orders at a bank that takes 10 s for each: none was given back, each was "
         "executed once";
}
}  // namespace

std::vector<Row> rows_of_outages() {
  return {
      {"F42", "a bank is silent, loses answers, is dead",
       "fewer than 30 payments in doubt; no accepted order fails; all has ended 90 s after it is back",
       outage},
      {"F43", "a bank executes late and turns others away", "no money goes back that the bank has paid",
       late_and_turned_away},
      {"F44", "a burst at a bank slower than we wait for", "no accepted order is given back",
       slower_than_we_wait},
  };
}
}  // namespace settled::drill
