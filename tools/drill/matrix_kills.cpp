// Rows F01, F02, F06 and F19 to F22: processes and database sessions are killed.
#include "tools/drill/matrix.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <csignal>
#include <ctime>
#include <set>
#include <thread>

namespace settled::drill {
namespace {
using namespace std::chrono_literals;

/// When the last line with these words was logged, in seconds since 1970. 0: there is none.
double logged_at(const std::string& log, const std::string& words) {
  const auto at = log.rfind(words);
  if (at == std::string::npos) return 0;
  const auto line = log.substr(log.rfind('\n', at) + 1, 24);  // 2026-11-21T14:10:03.671Z
  std::tm parts{};
  if (!::strptime(line.c_str(), "%Y-%m-%dT%H:%M:%S", &parts)) return 0;
  return static_cast<double>(::timegm(&parts)) + std::stod("0" + line.substr(19, 4));
}

/// Starts settled and waits until it is ready. Returns the seconds since its database answered.
double start_again(Drill& drill) {
  auto& site = drill.site();
  site.launch();
  site.await_endpoint();
  site.await_ready();
  ++drill.tally().restarts;
  return now_s() - logged_at(site.log(), " info schema");
}

std::string settled_killed_20_times(const RowSettings& settings) {
  Drill drill(settings.site());
  drill.open();
  double worst = 0;
  drill.under_load(1, [&] {
    for (int i = 0; i < 20; ++i) {
      std::this_thread::sleep_for(settings.length(1s, 3s));
      drill.site().end(SIGKILL);
      worst = std::max(worst, start_again(drill));
    }
  });
  drill.settle_up(1);
  drill.close();
  must(worst <= 2, "ready only " + in_seconds(worst) + " after its database answered");
  return "ready at most " + in_seconds(worst) + " after its database";
}

std::string everything_killed_10_times(const RowSettings& settings) {
  Drill drill(settings.site());
  drill.open();
  double worst = 0;
  drill.under_load(1, [&] {
    for (int i = 0; i < 10; ++i) {
      std::this_thread::sleep_for(1s);
      drill.site().kill_everything();
      const auto began = now_s();
      start_again(drill);
      worst = std::max(worst, now_s() - began);
      const int reports = count_of(drill.site().log(), " info recovered ");
      must(reports == drill.site().starts(),
           "ready before the recovery was reported: " + std::to_string(reports) + " reports after " +
               std::to_string(drill.site().starts()) + " starts");
    }
  });
  drill.settle_up(1);
  drill.close();
  return "ready at most " + in_seconds(worst) + " after the start, never before the recovery's report";
}

/// The database fails n times by `fall`. Returns the longest time until orders were answered again.
double falls(const RowSettings& settings, int n, const std::function<void(Drill&)>& fall) {
  Drill drill(settings.site());
  drill.open();
  double worst = 0;
  drill.under_load(1, [&] {
    for (int i = 0; i < n; ++i) {
      std::this_thread::sleep_for(700ms);
      fall(drill);
      std::this_thread::sleep_for(20ms);
      await_accepting(drill.site());
      worst = std::max(worst, await_service(drill));
    }
  });
  drill.settle_up(1);
  drill.close();
  must(worst <= 5, "ready only " + in_seconds(worst) + " after PostgreSQL took connections");
  return worst;
}

std::string postmaster_signalled(const RowSettings& settings, int signal) {
  const auto worst = falls(settings, 10, [signal](Drill& drill) {
    must(drill.site().kill_postmaster(signal), "there is no postmaster");
  });
  return "ready at most " + in_seconds(worst) + " after PostgreSQL took connections";
}
std::string fast_restarts(const RowSettings& settings) { return postmaster_signalled(settings, SIGINT); }
std::string postmaster_killed(const RowSettings& settings) { return postmaster_signalled(settings, SIGKILL); }

std::string backend_killed(const RowSettings& settings) {
  auto chance = chance_of(settings.options.seed, 21, 1);
  const auto worst = falls(settings, 10, [&chance](Drill& drill) {
    must(drill.site().kill_backend(chance), "settled has no session");
  });
  return "ready at most " + in_seconds(worst) + " after PostgreSQL took connections";
}

std::string every_failpoint(const RowSettings& settings) {
  const auto names = failpoints_of(settings.options.program_folder);
  if (names.empty()) throw Skipped("needs failpoints, which this settled has not");
  Drill drill(settings.site());
  drill.open();
  std::set<std::string> struck;
  int round = 0;
  for (const auto& name : names)
    for (const char* action : {":kill@2", ":throw@2"}) {
      drill.site().end(SIGKILL);
      ++round;
      drill.history().note(name + action);
      drill.start_failing(name + action);
      // Lost answers, so that there are inquiries as well.
      const Plan plan{.connections = 3, .scripts = {{"drop_answer", "\"count\":3"}}, .strikes = {}};
      try {
        drill.load(plan, chance_of(settings.options.seed, round, 6), round, 20);
        drill.settle_up(round);
      } catch (const std::exception& e) {
        throw Broken(name + action + ": " + e.what());
      }
      if (drill.struck()) struck.insert(name);
    }
  drill.close();
  return std::to_string(names.size()) + " points, killed and thrown at; " + std::to_string(struck.size()) +
         " of them ended the process";
}

std::string sessions_terminated(const RowSettings& settings) {
  Drill drill(settings.site());
  drill.open();
  double worst = 0;
  drill.under_load(1, [&] {
    for (int i = 0; i < 10; ++i) {
      std::this_thread::sleep_for(500ms);
      pqxx::connection db(superuser_url(drill.site()));
      pqxx::nontransaction tx(db);
      // Ends the writer's session that holds the lease; every third time, all sessions of settled.
      tx.exec(i % 3 == 2 ? "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'settled'"
                         : "select pg_terminate_backend(pid) from pg_locks where classid = 24183");
      worst = std::max(worst, await_service(drill));
      seconds_until(
          [&tx] {
            const auto holders =
                tx.exec1("select count(*) from pg_locks where classid = 24183 and granted")[0].as<int>();
            must(holders <= 1, std::to_string(holders) + " sessions hold the lease");
            return holders == 1;
          },
          10s, "a session holds the lease");
    }
  });
  drill.settle_up(1);
  must(count_of(drill.site().log(), "ledger_fenced") == 0, "the writer was fenced");
  drill.close();
  must(worst <= 5, "answers only " + in_seconds(worst) + " after the session was ended");
  return "one holder of the lease, answers at most " + in_seconds(worst) + " later";
}

constexpr auto writing = " from pg_stat_activity where usename = 'settled' and backend_xid is not null";

/// Waits until two transactions write: one commits, and the other one already has the next batch's rows.
bool two_commits_come(pqxx::transaction_base& tx) {
  return eventually([&tx] { return tx.exec1(std::string("select count(*)") + writing)[0].as<int>() > 1; },
                    3s);
}

std::string killed_between_two_commits(const RowSettings& settings) {
  Drill drill(settings.site());
  drill.open();
  const auto strikes = settings.length(12, 60);
  std::size_t ended = 0;
  int struck = 0;
  const auto strike = [&] {
    pqxx::connection db(superuser_url(drill.site()));
    pqxx::nontransaction tx(db);
    if (!two_commits_come(tx)) return;
    const int i = struck++;
    if (i % 3 == 0) {
      drill.site().end(SIGKILL);
      start_again(drill);
    } else if (i % 3 == 1) {
      ended += tx.exec(std::string("select pg_terminate_backend(pid)") + writing).size();
    } else {
      must(drill.site().kill_postmaster(SIGKILL), "there is no postmaster");
      std::this_thread::sleep_for(20ms);
      await_accepting(drill.site());
    }
    // The burst may have all its answers by now, so there may be no new one to wait for.
    seconds_until([&] { return Web(drill.site().endpoint().http).get("/api/v1/health/ready").status == 200; },
                  60s, "settled is ready");
  };
  // Each strike has a burst of its own. A settled that is full takes few orders at once, and its commits are
  // small.
  for (int round = 1; struck < strikes; ++round) {
    must(round <= 4 * strikes, "two commits were seldom under way together");
    drill.under_load(round, strike, {.orders = 8'000, .batch_max = 1'000, .connections = 12, .pause = 0ms});
    drill.heal();
  }
  drill.settle_up(1);
  must(count_of(drill.site().log(), "ledger_fenced") == 0, "the writer was fenced");
  drill.close();
  must(ended > 0, "no session was caught writing");
  return std::to_string(drill.tally().orders) + " orders in the books, " + std::to_string(ended) +
         " sessions ended while they wrote";
}
}  // namespace

std::vector<Row> rows_of_kills() {
  return {
      {"F01",
       "settled kill -9 ×20",
       "ready again within 2 s, its database's start excluded",
       settled_killed_20_times,
       {"away"}},
      {"F02",
       "kill -9 of everything at once ×10",
       "not ready before the recovery is reported",
       everything_killed_10_times,
       {"away"}},
      {"F06",
       "each failpoint, killed and thrown at",
       "the books right after each",
       every_failpoint,
       {"away"}},
      {"F19",
       "PostgreSQL fast restart ×10",
       "ready within 5 s of PostgreSQL taking connections",
       fast_restarts,
       {"database"}},
      {"F20",
       "PostgreSQL kill -9 of the postmaster ×10",
       "ready within 5 s of PostgreSQL taking connections",
       postmaster_killed,
       {"database"}},
      {"F21",
       "PostgreSQL kill -9 of one session ×10",
       "ready within 5 s of PostgreSQL taking connections",
       backend_killed,
       {"database"}},
      {"F22",
       "PostgreSQL ends the writer's session ×10",
       "never two holders of the lease",
       sessions_terminated,
       {"well", "database", "unread", "job", "away"}},
      {"F22+",
       "settled, sessions, PostgreSQL ended ×4 (×20) each",
       "struck where two large commits are under way",
       killed_between_two_commits,
       {"away"}},
  };
}
}  // namespace settled::drill
