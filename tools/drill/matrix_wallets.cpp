// Rows about wallets at operators: a day of payments, customers who do not answer, files, and a Mojaloop
// scheme.
#include "domain/money.hpp"
#include "postgres/child_process.hpp"
#include "text/time.hpp"
#include "tools/drill/matrix.hpp"
#include "tools/harness/source_folder.hpp"

#include <nlohmann/json.hpp>

#include <array>
#include <csignal>
#include <cstdlib>
#include <set>
#include <sstream>
#include <thread>
#include <unistd.h>

namespace settled::drill {
namespace {
using namespace std::chrono_literals;

Web patient_client(const Site& site) { return Web(site.endpoint().http, site.endpoint().api_key, 120s); }

Reply taken(Reply reply) {
  must(reply.status / 100 == 2, "settled answers " + std::to_string(reply.status) + ' ' + reply.body);
  return reply;
}

void script(const Site& site, const char* fault) {
  must(site.bank("POST", "/sandbox/faults", fault).status == 201, fault);
}

/// Kills settled once in each third of `all`, at a random value of `done`. Calls `started` after each start.
void kill_three_times(Site& site, std::mt19937_64& chance, int all, const std::function<std::int64_t()>& done,
                      const std::function<void()>& started) {
  for (int third = 0; third < 3; ++third) {
    const int moment = third * all / 3 + between(chance, 1, all / 4);
    seconds_until(
        [&] {
          std::this_thread::sleep_for(100ms);
          return done() >= moment;
        },
        600s, "the payments go on");
    site.end(SIGKILL);
    site.start();
    started();
  }
}

void await_all_ended(const Site& site) {
  seconds_until(
      [&] {
        std::this_thread::sleep_for(200ms);
        return open_settlements(site.endpoint().database_url) == 0;
      },
      300s, "every payment has ended");
}

std::string day_of_payments(const RowSettings& settings) {
  auto with = settings.site();
  with.settlement = "transaction_timeout_s = 10\n";
  Drill drill(with);
  drill.open();
  Site& site = drill.site();
  const int payments = settings.length(5'000, 100'000);
  auto chance = chance_of(settings.options.seed, 1, 5);
  // One customer in twenty does something else than pay at once (tools/sandbox/customer.hpp).
  constexpr std::array others{"99002", "99020", "99100", "99201", "99300",
                              "99400", "99502", "99600", "99700", "99800"};
  std::vector<Call> calls;
  for (int n = 0; n < payments; ++n) {
    const char* customer = one_in(chance, 20) ? others.at(chance() % others.size()) : "";
    calls.push_back({{&drill.history().add(draw_payment(drill.town(), chance, 1, n, customer))}});
  }
  const auto faults = [&] {
    script(site, R"({"kind":"drop_before","op":"CALLBACK","rate":0.3})");
    script(site, R"({"kind":"duplicate","op":"CALLBACK","rate":0.3})");
    script(site,
           R"({"kind":"error","status":503,"op":"ANY","count":12,"bank":"AT-GH"})");  // opens its breaker
    script(site, R"({"kind":"drop_answer","rate":0.01})");
  };
  const auto today = [] { return rfc3339(static_cast<Micros>(now_s()) * one_second).substr(0, 10); };
  std::set<std::string> days{today()};
  faults();
  {
    const Load clients(site, drill.history(), std::move(calls), 8, 10ms);
    kill_three_times(
        site, chance, payments, [&] { return drill.history().answers(); }, faults);
    seconds_until([&] { return clients.done(); }, 600s, "every payment is answered");
  }
  await_all_ended(site);
  site.bank("DELETE", "/sandbox/faults");
  // The job that asks about late approvals runs every five minutes. Time is compressed here.
  seconds_until(
      [&] {
        taken(patient_client(site).post("/api/v1/jobs/retry/run", ""));
        std::this_thread::sleep_for(2s);
        return count(site,
                     "status = 'ROLLED_BACK' and last_outcome = 'accepted' and not exists (select from "
                     "settlement_attempts "
                     "where settlement_id = id and outcome = 'rejected')") == 0;
      },
      120s, "each customer's last word is known");
  await_all_ended(site);
  drill.settle_up(1);
  days.insert(today());
  for (const auto& day : days) {
    const auto report =
        taken(patient_client(site).get("/api/v1/reports/daily/" + day + "?format=json")).json();
    for (const auto& account : report.at("accounts"))
      must(account.at("agrees") == true,
           "the report of " + day + " differs from the ledger: " + account.dump());
  }
  const auto late = count(site, "status = 'COMPLETED' and failure_code = 'expired'");
  drill.close();
  must(late > 0, "no customer approved too late: that shows little");
  return std::to_string(payments) + " payments in " + std::to_string(drill.tally().orders) +
         " settlements; " + std::to_string(late) + " late approvals went back; the report agrees";
}

std::string silent_customers(const RowSettings& settings) {
  auto with = settings.site();
  const int customers = settings.length(2'000, 20'000);
  with.toml = "[settlement]\nmax_in_flight = " + std::to_string(customers * 3 / 2) + '\n';
  Drill drill(with);
  drill.open();
  const Site& site = drill.site();
  auto chance = chance_of(settings.options.seed, 1, 5);
  std::vector<Call> calls;
  calls.reserve(static_cast<std::size_t>(customers));
  for (int n = 0; n < customers; ++n)
    calls.push_back({{&drill.history().add(
        draw_payment(drill.town(), chance, 1, n, settings.length("99530", "99599")))}});
  {
    const Load clients(site, drill.history(), std::move(calls), 32);
    seconds_until([&] { return clients.done(); }, 90s, "every payment is answered");
  }
  auto web = patient_client(site);
  const auto took = seconds_until(
      [&, n = 0]() mutable {
        const auto key = "bank-" + std::to_string(n);
        if (n++ < 100)
          taken(web.post(
              "/api/v1/settlements",
              R"({"obligation_id":")" + key +
                  R"(","from_bank":"ABIDCIAB","to_bank":"DAKRSNDA","amount":"500","currency":"XOF"})",
              key));
        return n >= 100 && count(site, "kind = 'settlement' and status = 'COMPLETED'") == 100;
      },
      60s, "orders between banks are paid");
  const auto open = open_settlements(site.endpoint().database_url);
  must(open >= customers * 9 / 10,
       "only " + std::to_string(open) + " customers were silent: that shows little");
  await_all_ended(site);
  must(drill.judge().books.ok(), "the books are not right");
  drill.close();
  return "100 orders between banks were paid in " + in_seconds(took) + " while " + std::to_string(open) +
         " customers were silent";
}

/// Returns the path of the job.
std::string approve_file(const Site& site, const Reply& job) {
  auto path = "/api/v1/bulk/" + job.text("id");
  taken(patient_client(site).post(path + "/approve", R"({"digest":")" + job.text("digest") + "\"}"));
  return path;
}

Reply await_done(const Site& site, const std::string& path) {
  Reply job;
  seconds_until(
      [&] {
        std::this_thread::sleep_for(500ms);
        job = patient_client(site).get(path);
        return job.text("state") == "DONE";
      },
      600s, "the file is paid");
  return job;
}

std::string file_over_operator(const RowSettings& settings) {
  Drill drill(settings.site());
  drill.open();
  Site& site = drill.site();
  const int rows = settings.length(10'000, 100'000);
  constexpr std::array wrong{";5",
                             "12345;5",
                             "2,33E+11;5",
                             "+221771234567;5",
                             "+233201000000;",
                             "+233201000000;abc",
                             "+233201000000;6,50E+08",
                             "+233201000000;150.000",
                             "+233201000000;0",
                             "+233201000000;5;5"};
  std::string file = "Téléphone;Montant\r\n";
  int good = 0;
  for (int i = 0; i < rows; ++i)  // each good row has its own amount
    file += (i % 33 == 7 ? wrong.at(static_cast<std::size_t>(i / 33) % wrong.size())
                         : "+23320" + std::to_string(1'000'000 + i % 90'000) + ';' +
                               format_amount(++good, *currency_from("GHS"))) +
            "\r\n";
  const auto faults = [&] {
    script(site, R"({"kind":"drop_answer","rate":0.03,"seed":1})");
    script(site, R"({"kind":"refuse","code":"INS-2006","rate":0.01,"seed":2})");
  };
  faults();
  const auto path =
      approve_file(site, taken(patient_client(site).post("/api/v1/bulk?account=" + drill.town().shop, file)));
  auto chance = chance_of(settings.options.seed, 1, 5);
  kill_three_times(
      site, chance, good, [&] { return count(site, "true"); }, faults);
  const auto failed = await_done(site, path).text("failed");
  std::istringstream result(taken(patient_client(site).get(path + "/result")).body);
  int lines = 0;
  for (std::string line; std::getline(result, line); ++lines)
    must(lines == 0 || std::stoi(line) == lines + 1, "the result is out of order: " + line);
  must(lines == rows + 1, "the result has " + std::to_string(lines) + " lines");

  site.bank("DELETE", "/sandbox/faults");
  const auto again =
      await_done(site, approve_file(site, taken(patient_client(site).post(path + "/rerun", ""))));
  must(again.text("paid") == failed, failed + " rows had failed, and the re-run paid " + again.text("paid"));
  must(count(site, "status = 'COMPLETED'") == good &&
           count(site,
                 "id in (select distinct on (amount) id from settlement_transactions where status = "
                 "'COMPLETED')") == good,
       "not each good row was paid once");
  drill.settle_up(1);
  drill.close();
  return std::to_string(good) + " of " + std::to_string(rows) + " rows paid once; " +
         std::to_string(drill.tally().by_inquiry) + " asked for, " + failed + " in the re-run";
}

/// The real SDK of Mojaloop with its far side (tests/peers/mojaloop/README.md).
class RealScheme {
 public:
  explicit RealScheme(const RowSettings& row) {
    std::filesystem::create_directories(row.folder);
    const auto log = row.folder / "scheme.log";
    std::vector<std::string> environment{"REQUEST_PROCESSING_TIMEOUT_SECONDS=4", "EXPIRY_SECONDS=8"};
    for (char** one = environ; *one; ++one) environment.emplace_back(*one);  // npm has its settings there
    pid_ = spawn_child({.command = {source_folder() / "tests/peers/mojaloop/sdk.sh",
                                    (row.options.program_folder.parent_path() / "mojaloop").string()},
                        .environment = environment,
                        .log = log,
                        .death_signal = SIGTERM});
    eventually(
        [&] {
          said_ = nlohmann::json::parse(content_of(log), nullptr, false);
          return said_.is_object() || child_ended(pid_);
        },
        600s);
    if (!said_.is_object()) throw Skipped("needs npm and Redis: " + content_of(log));
  }
  ~RealScheme() {
    ::kill(pid_, SIGTERM);
    eventually([this] { return child_ended(pid_).has_value(); }, 10s);
  }
  RealScheme(const RealScheme&) = delete;
  RealScheme& operator=(const RealScheme&) = delete;

  std::string url() const { return said_.at("sdk"); }
  /// Our references of the transfers that have moved money.
  std::multiset<std::string> paid() const {
    const std::string journal = said_.at("journal");
    std::multiset<std::string> references;
    for (const auto& one : taken(Web(journal.substr(0, journal.rfind('/'))).get("/journal")).json())
      if (one.at("state") == "COMMITTED") references.insert(one.at("note").get<std::string>());
    return references;
  }

 private:
  pid_t pid_ = 0;
  nlohmann::json said_;
};

std::string file_over_mojaloop(const RowSettings& settings) {
  const RealScheme scheme(settings);
  auto with = settings.site();
  with.toml =
      "[settlement]\nsend_begins_max_ms = 4000\ninquiry_max_ms = 1000\n[breaker]\ntimeout_ms = 1000\n"
      "[[connector]]\nname = \"scheme\"\ntype = \"mojaloop_sdk\"\nurl = \"" +
      scheme.url() +
      "\"\nwaits_for_acceptance = true\nin_flight_max = 8\nsend_timeout_ms = 9000\nexpiry_s = "
      "8\nnot_found_final_after_ms = 1000\n";
  Site site(with);
  site.start();
  site.await_ready();
  open_account(site, "nostro", "MOJA-CI", "XOF", "100000000");
  const auto employer = open_account(site, "vostro", "ABIDCIAB", "XOF", "100000000");
  const int rows = settings.length(200, 500);
  std::string file = "type_id,valeur_id,amount\n";
  // The answer for a number that ends in 533 is lost, and one that ends in 530 is refused.
  for (int i = 0; i < rows; ++i)
    file += (i % 2 == 0 ? "MSISDN,225070" : "PERSONAL_ID,CI00") + std::to_string(1'000 + i) +
            (i % 33 == 7   ? "533"
             : i % 50 == 9 ? "530"
                           : "001") +
            ",1500\n";
  const auto path =
      approve_file(site, taken(patient_client(site).post("/api/v1/bulk?account=" + employer, file)));
  auto chance = chance_of(settings.options.seed, 1, 5);
  kill_three_times(
      site, chance, rows, [&] { return count(site, "finalized_at is not null"); }, [] {});
  const auto job = await_done(site, path);
  const auto paid = scheme.paid();
  std::string references = "''";
  for (const auto& reference : paid) references += ", '" + reference + '\'';
  must(std::ssize(paid) == count(site, "status = 'COMPLETED' and reference in (" + references + ')') &&
           std::to_string(paid.size()) == job.text("paid"),
       "the scheme has paid " + std::to_string(paid.size()) + " times, and the ledger has " +
           job.text("paid") + " payments");
  must(std::ssize(paid) >= rows * 9 / 10, "only " + job.text("paid") + " rows were paid");
  must(verify({.database_url = site.endpoint().database_url}).ok(), "the books are not right");
  site.end_watch();
  return job.text("paid") + " rows paid once, as the scheme's journal says; " + job.text("failed") +
         " refused";
}
}  // namespace

std::vector<Row> rows_of_wallets() {
  return {
      {"F50",
       "a day of payments over operators, kill -9 ×3",
       "late approvals go back; the report of the day agrees with the ledger",
       day_of_payments,
       {"away", "in_doubt"}},
      {"F51",
       "thousands of customers do not answer",
       "orders between banks go on",
       silent_customers,
       {"well"}},
      {"F52",
       "a file, 3 % lost answers, kill -9 ×3",
       "each good row is paid once; the re-run pays only what has failed",
       file_over_operator,
       {"away", "in_doubt"}},
      {"F53",
       "a file over the real Mojaloop SDK, kill -9 ×3",
       "the ledger and the scheme's journal have the same payments",
       file_over_mojaloop,
       {"away", "in_doubt"}},
  };
}
}  // namespace settled::drill
