// settled-bench measures settled on this machine, and compares it with what the machine's database can do
// without it.
#include "tools/bench/cases.hpp"
#include "tools/harness/source_folder.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <stdexcept>

namespace settled::bench {
const std::vector<Case>& all_cases() {
  static const std::vector<Case> cases{
      {"http-single", "one order per POST against plain SQL", true, http_single},
      {"http-batch", "1,000 orders per POST against COPY of the same rows", true, http_batch},
      {"sustained", "five minutes at full speed with the books sealed, against a burst", false, sustained},
      {"sealing", "the CPU and the memory that sealing adds", false, cost_of_sealing},
      {"tls", "http-single with TLS against the same without", false, with_tls},
      {"hot-account", "all orders on one account against all accounts", true, hot_account},
      {"sync-2ms", "the same on a disk that takes 2 ms", true, sync_2ms},
      {"standby", "single orders with a synchronous standby of PostgreSQL", false, with_standby},
      {"two-phase", "a bank over HTTP that answers after 50 ms", false, two_phase},
      {"latency", "open loop at 10 % and 50 % of the most", true, latency},
      {"sick-bank", "5 of 50 banks hang: what the others notice", false, sick_bank},
      {"connectors", "20 connectors are changed under load, and 5 of them are sick", false,
       managed_connectors},
      {"overload", "5 times the most is offered", false, overload},
      {"rollback", "the bank refuses: until the money is free again", false, rollback},
      {"recovery", "kill -9 with 1,000, 10,000 and 100,000 in flight", true, recovery},
      {"memory", "idle, and with 50,000 orders in flight", false, memory},
      {"growth", "100 times the accounts and the history", false, growth},
      {"history", "restart and questions after 10,000,000 settlements", false, long_history},
      {"takeover", "three nodes under Patroni: kill, freeze, hand-over, failover; orders through a standby",
       false, takeover},
      {"edge", "orders that are known already, against nginx", false, edge},
      {"core", "actors and book without HTTP and database", false, core},
      {"bulk", "a file of 100,000 payments, against batches", false, bulk},
      {"files", "the check of a workbook against CSV, and of a large file against a small one", false, files},
      {"reconcile", "statements of 10,000 to 1,000,000 lines are imported and matched", false, reconcile},
      {"payouts", "100,000 payouts into signed files, against two-phase; the time to their end", false,
       payouts},
      {"payouts-pgp", "the same files with OpenPGP both ways, against those without", false,
       payouts_with_pgp},
      {"incoming", "transfers of another house over Mojaloop, against two-phase", false, incoming},
      {"grpc", "single orders and batches over gRPC, next to REST", false, over_grpc},
      {"webhooks", "deliveries to one receiver; payments beside 100 dead ones", false, webhooks},
      {"readers", "the readers of statements, against aqbanking-cli and mt940js", false, statement_readers},
      {"sheets", "a statement of 200,000 lines in CSV, against one of 20,000", false, statement_sheets},
      {"transfers", "between wallets of the ledger, against http-single", false, transfers},
      {"neighbours", "a merchant beside strangers and another merchant who take all they can", false,
       neighbours},
      {"payments", "over operators of wallets, against two-phase", false, payments},
      {"consoles", "http-single with ten open consoles", false, consoles},
      {"pages", "each view of the console in Chromium, with 1,000,000 settlements", false, console_pages},
      {"names", "Find by name, with 1,000,000 settlements and 100,000 wallets", false, find_by_name},
      {"books", "cover, trial balance and journal, with as many", false, own_books},
      {"screening", "names, transfers and wallets against real sanctions lists", false, screening},
      {"work", "a work queue of 10,000 items, of which 1,000 are approved at once", false, long_work_queue},
      {"gridlock", "a partial netting of 10,000 obligations, and of 100,000 waiting orders", false, gridlock},
      {"merchants", "10,000 merchants with 1,000,000 collections are settled", false, merchants},
      {"many-wallets", "the start with 5,000,000 wallets", false, many_wallets},
      {"soak", "minutes at half the most, kill -9 after each", false, soak},
  };
  return cases;
}

namespace {
namespace fs = std::filesystem;
constexpr int exit_ok = 0, exit_missed = 1, exit_usage = 64, exit_cannot = 70;

constexpr const char* notes =
    "Each case: rounds of limit, reference and ours right after one another; the figure is the ratio, with "
    "its\n"
    "smallest and largest round. The books are verified after every case; a case whose books are wrong "
    "counts\n"
    "as 0. Progress goes to standard error, the table (or the JSON) to standard output.\n"
    "Exit codes: 0 every bar is met, 1 one is not, 64 wrong command line, 70 the bench itself cannot run.\n\n"
    "Examples:\n"
    "  settled-bench                          all cases but sustained, soak, history, pages, names, books, "
    "screening, merchants and takeover\n"
    "  settled-bench --quick                  the short list, four minutes\n"
    "  settled-bench http-single http-batch --rounds 5\n"
    "  settled-bench --json >result.json\n"
    "  settled-bench --against FOLDER         settled of this build and of the one in FOLDER, by turns: CPU\n"
    "                                         for a settlement as new/old and, beside it, old/old\n";

fs::path fresh_folder() {
  const char* below = std::getenv("TMPDIR");
  std::string pattern = std::string(below && *below ? below : "/tmp") + "/settled-bench-XXXXXX";
  if (!::mkdtemp(pattern.data())) throw std::runtime_error("cannot make a folder such as " + pattern);
  return pattern;
}

constexpr std::string_view long_cases[] = {"sustained", "soak",  "history",   "takeover", "pages",
                                           "names",     "books", "screening", "merchants"};

std::vector<const Case*> chosen(const Options& options) {
  std::vector<const Case*> out;
  for (const Case& c : options.against.empty() ? all_cases() : cases_against()) {
    const bool named = std::find(options.cases.begin(), options.cases.end(), c.name) != options.cases.end();
    const bool by_default =
        options.cases.empty() && std::ranges::count(long_cases, c.name) == 0 && (!options.quick || c.quick);
    if (named || by_default) out.push_back(&c);
  }
  return out;
}

int run(const Options& options) {
  const auto begun = std::chrono::steady_clock::now();
  auto machine = this_machine();
  machine.rail = options.rail;
  Lab lab(options);
  std::vector<Result> results;
  for (const Case* c : chosen(options)) {
    const auto case_begun = std::chrono::steady_clock::now();
    lab.say(std::string(c->name) + ": " + c->what);
    lab.by_turns = !options.against.empty();
    lab.port_settings.clear();
    try {
      for (auto& r : c->run(lab)) results.push_back(std::move(r));
    } catch (const std::exception& e) {
      // If one case cannot be measured, the others still count. The failed case counts as 0.
      Result failed;
      failed.name = c->name;
      failed.bar = 1;
      failed.broken = std::string("not measured: ") + e.what();
      results.push_back(failed);
      lab.say("  " + failed.broken);
    }
    lab.drop_databases();
    lab.use_slow_disk(false);
    lab.say("  " +
            std::to_string(std::chrono::duration_cast<std::chrono::seconds>(std::chrono::steady_clock::now() -
                                                                            case_begun)
                               .count()) +
            " s");
  }
  machine.postgres = lab.cluster().version();
  machine.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begun).count();
  std::fprintf(options.json ? stderr : stdout, "\n%s", table_of(results).c_str());
  if (options.json) std::puts(json_of(results, machine).c_str());
  const bool met = std::all_of(results.begin(), results.end(), [](const Result& r) {
    return r.broken.empty() && (!r.bar || r.meets(*r.bar));
  });
  return met ? exit_ok : exit_missed;
}
}  // namespace
}  // namespace settled::bench

int main(int argc, char** argv) {
  using namespace settled::bench;
  std::signal(SIGPIPE, SIG_IGN);
  Options options;
  std::string folder, against;
  std::vector<std::string> names;
  for (const Case& c : all_cases()) names.emplace_back(c.name);
  CLI::App app("settled-bench: measures settled next to what it stands on", "settled-bench");
  app.footer(notes);
  app.add_option(
         "case", options.cases,
         "cases to run (default: all but sustained, soak, history, pages, names, books, screening, merchants "
         "and takeover)")
      ->check(CLI::IsMember(names));
  app.add_flag("--quick", options.quick, "the short list in four minutes");
  app.add_option("--rounds", options.rounds, "rounds of each case (default 3)")->check(CLI::Range(1, 100));
  app.add_option("--seconds", options.seconds, "of each run of each side (default 2, quick 1)")
      ->check(CLI::Range(1.0, 600.0));
  app.add_option("--rail", options.rail,
                 "on_us: settled in our own books; sandbox: the bank over HTTP (default on_us)")
      ->check(CLI::IsMember({"on_us", "sandbox"}));
  app.add_option("--soak-minutes", options.soak_minutes, "of soak (default 10)")
      ->check(CLI::Range(0.5, 600.0));
  app.add_option("--against", against,
                 "folder of another build's settled, to compare with: http-single, http-batch, two-phase, "
                 "payments, bulk, latency; 5 rounds of 4 s")
      ->check(CLI::ExistingDirectory);
  app.add_option("--folder", folder, "where data and logs go (default: a new one under /tmp)");
  app.add_flag("--keep", options.keep, "keep that folder and its databases");
  app.add_flag("--json", options.json, "the result as JSON on standard output");
  try {
    app.parse(argc, argv);
    if (options.quick && app.count("--seconds") == 0) options.seconds = 1;
    if (!against.empty()) {
      options.against = fs::absolute(against);
      if (app.count("--seconds") == 0) options.seconds = 4;
      if (app.count("--rounds") == 0) options.rounds = 5;
    }
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? exit_ok : exit_usage;
  }
  if (!against.empty() && chosen(options).size() < options.cases.size()) {
    std::fprintf(stderr,
                 "--against compares http-single, http-batch, two-phase, payments, bulk, latency and "
                 "sustained, no other case.\n");
    return exit_usage;
  }
  try {
    options.program_folder = fs::read_symlink("/proc/self/exe").parent_path();
    options.bench_folder = settled::source_folder() / "bench";
    options.folder = folder.empty() ? fresh_folder() : fs::absolute(folder);
    fs::create_directories(options.folder);
    fs::permissions(options.folder, fs::perms(0755));
    const int code = run(options);
    if (!options.keep && folder.empty()) fs::remove_all(options.folder);
    if (options.keep) std::fprintf(stderr, "Data and logs: %s\n", options.folder.c_str());
    return code;
  } catch (const std::exception& e) {
    std::fprintf(stderr, "settled-bench: %s\n", e.what());
    return exit_cannot;
  }
}
