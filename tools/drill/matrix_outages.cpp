// Rows F42 to F46: a bank that fails in the ways in which real banks fail. The bank is a process of its own
// here, so it can be dead for as long as the row needs.
#include "postgres/child_process.hpp"
#include "tools/drill/matrix.hpp"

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
              bank.url() + "\"\nkey_id = \"settled\"\nsecret = \"env:DRILL_KEY\"\nbanks = [\"*\"]\n" +
              connector;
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
      settings.options.full ? "not_found_final_after_ms = 30000\n"
                            : "send_timeout_ms = 1000\nnot_found_final_after_ms = 20000\n",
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
/// The breaker is set not to pause this bank's payments, so the orders expire.
std::string late_and_turned_away(const RowSettings& settings) {
  BankApart bank(settings, free_port());
  bank.start();
  Drill drill(
      site_with(settings, bank, "send_timeout_ms = 500\nnot_found_final_after_ms = 300\n",
                "[settlement]\ntransaction_timeout_s = 4\ninquiry_first_ms = 50\ninquiry_max_ms = 250\n"
                "[breaker]\ntimeout_ms = 1000\nfailure_threshold = 1000\n"));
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
  // The default settings for the sandbox bank. The default pause between inquiries grows to 30 s, which the
  // drill would take for a standstill.
  Drill drill(site_with(settings, bank, "send_timeout_ms = 5000\nnot_found_final_after_ms = 2000\n",
                        "[settlement]\ninquiry_max_ms = 5000\n[breaker]\ntimeout_ms = 1000\n"));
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

/// The bank accepts some payments, and then does not find them for much longer than it has promised.
std::string hidden_after_accepted(const RowSettings& settings) {
  constexpr int hidden = 5;
  BankApart bank(settings, free_port());
  bank.start();
  Drill drill(site_with(settings, bank, "send_timeout_ms = 1000\nnot_found_final_after_ms = 300\n",
                        "[settlement]\ntransaction_timeout_s = 4\nsend_begins_max_ms = 2000\n"
                        "inquiry_first_ms = 50\ninquiry_max_ms = 250\n"));
  drill.open();
  Site& site = drill.site();
  const auto script = R"({"kind":"hide","count":)" + std::to_string(hidden) + R"(,"ms":)" +
                      std::to_string(settings.length(25'000, 3'600'000)) + '}';
  must(site.bank("POST", "/sandbox/faults", script).status == 201, script);
  const auto contradictions = [&] {
    return count(site,
                 "exists (select from breaks b where b.settlement_id = settlement_transactions.id and b.kind "
                 "= 'contradiction')");
  };
  drill.under_load(
      1,
      [&] {
        seconds_until([&] { return contradictions() == hidden; }, 20s, "each hidden payment is a break");
        site.end(SIGKILL);
        site.start();
        seconds_until([&] { return count(site, "accepted_at is not null and finalized_at is null") == 0; },
                      settings.length(60s, 3'700s), "the hidden payments end when the bank shows them");
      },
      {.orders = 400, .batch_max = 1, .connections = 2, .pause = 150ms});
  drill.settle_up(1);
  const auto paid_once = count(site, "accepted_at is not null and status = 'COMPLETED' and attempts = 1");
  drill.close();
  must(paid_once == hidden, "only " + std::to_string(paid_once) + " hidden payments were paid with one send");
  return std::to_string(hidden) + " hidden payments: each was a break, was sent once, and was paid";
}

/// The bank answers each send of one payment with an error, and takes all others.
std::string one_poisoned_payment(const RowSettings& settings) {
  BankApart bank(settings, free_port());
  bank.start();
  // Two failures in a row would open the breaker for a minute.
  Drill drill(
      site_with(settings, bank, "send_timeout_ms = 2000\nnot_found_final_after_ms = 300\n",
                "[settlement]\ntransaction_timeout_s = 8\ninquiry_first_ms = 50\ninquiry_max_ms = 250\n"
                "[breaker]\nfailure_threshold = 2\n"));
  drill.open();
  const Site& site = drill.site();
  const char* script = R"({"kind":"poison","count":1})";
  must(site.bank("POST", "/sandbox/faults", script).status == 201, script);
  double took = 0;
  drill.under_load(1,
                   [&] {
                     took = seconds_until([&] { return count(site, "failure_code = 'expired'") == 1; }, 40s,
                                          "the poisoned payment ends");
                     const auto before = count(site, "status = 'COMPLETED'");
                     seconds_until([&] { return count(site, "status = 'COMPLETED'") >= before + 3; }, 30s,
                                   "the other payments go on");
                   },
                   {.orders = 400, .batch_max = 1, .connections = 1, .pause = 1000ms});
  drill.settle_up(1);
  const auto opened = count_of(site.log(), R"("state":"OPEN")");
  const auto expired = count(site, "failure_code = 'expired'"), paid = count(site, "status = 'COMPLETED'");
  drill.close();
  must(opened == 0, "one payment has opened the breaker");
  must(expired == 1, std::to_string(expired) + " payments expired");
  return "it ended after " + in_seconds(took) + "; the breaker stayed closed; " + std::to_string(paid) +
         " others were paid";
}
}  // namespace

std::vector<Row> rows_of_outages() {
  return {
      {"F42",
       "a bank is silent, loses answers, is dead",
       "fewer than 30 payments in doubt; no accepted order fails; all has ended 90 s after it is back",
       outage,
       {"connector", "in_doubt"}},
      {"F43",
       "a bank executes late and turns others away",
       "no money goes back that the bank has paid",
       late_and_turned_away,
       {"in_doubt"}},
      {"F44",
       "a burst at a bank slower than we wait for",
       "no accepted order is given back",
       slower_than_we_wait,
       {"in_doubt"}},
      {"F45",
       "a rail that hides an accepted payment",
       "it is a break; it is neither sent again nor given back, also after kill -9",
       hidden_after_accepted,
       {"stuck_money"}},
      {"F46",
       "one poisoned payment among good ones",
       "it ends after a few tries; the breaker stays closed",
       one_poisoned_payment,
       {"in_doubt"}},
  };
}
}  // namespace settled::drill
