// history: what a restart, the everyday questions and a settlement cost, and again with ten times the
// settlements. pages: how soon the views of the console are there on such books.
#include "config/places.hpp"
#include "postgres/child_process.hpp"
#include "storage/history/pg_archive.hpp"
#include "tools/bench/cases.hpp"
#include "tools/harness/source_folder.hpp"

#include <fstream>
#include <sstream>

namespace settled::bench {
namespace {
double ms_taken_by(const std::function<void()>& work) {
  const auto began = std::chrono::steady_clock::now();
  work();
  return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - began).count();
}

struct ArchiveInMemory final : ArchiveStore {
  std::map<std::string, std::string> files;
  std::string put(const std::string& name, const std::string& bytes, Micros) override {
    files[name] = bytes;
    return {};
  }
  std::string get(const std::string& name, const std::string&, std::size_t) override {
    return files.at(name);
  }
  std::string newest(const std::string& name) override { return files[name]; }
  void probe() override {}
  std::vector<std::string> names() override { return {}; }
  void remove(const std::string& name, const std::string&) override { files.erase(name); }
};

class OldLedger {
 public:
  OldLedger(Lab& lab, const char* name) : lab_(lab), stand_(lab, name), orders_(stand_.orders()) {}

  /// It is killed straight after the load, and in each round with a period that is half full.
  std::vector<Round> measure_at(std::uint64_t settlements) {
    constexpr std::uint64_t of_a_round = 50'000, unsealed = 5'000;
    std::vector<Round> rounds(static_cast<std::size_t>(lab_.options.rounds));
    const auto later = stand_.acknowledged + rounds.size() * of_a_round + unsealed;
    pay(std::max(settlements, later + of_a_round) - later,
        [&] { rounds.front()["burst"] = stand_.kill_and_start(); });
    for (Round& round : rounds) {
      round["cpu"] = pay(of_a_round).cpu_us;
      round["memory"] = static_cast<double>(stand_.server().resident_bytes());
    }
    wait_for_seals();
    pay(unsealed);
    for (Round& round : rounds) time_everyday_work(round);
    std::string medians = "  bytes " + whole(live_bytes());
    for (const auto& one : rounds.front())
      medians += "  " + one.first + ' ' + whole(median(column(rounds, one.first)));
    lab_.say(medians);
    return rounds;
  }

  std::vector<Round> open_pages_at(std::uint64_t settlements) {
    constexpr std::uint64_t unsealed = 5'000;
    pay(settlements - stand_.acknowledged - unsealed);
    wait_for_seals();
    pay(unsealed);
    std::vector<Round> rounds(static_cast<std::size_t>(lab_.options.rounds));
    for (Round& round : rounds) {
      const auto run = run_to_end(
          {.command = {"/usr/bin/env", "node", source_folder() / "build/console/test/page_speed.mjs"},
           .environment = {"PATH=/usr/local/bin:/usr/bin:/bin", "SETTLED_BIN=" + program_folder().string(),
                           "SETTLED_URL=http://127.0.0.1:" + std::to_string(stand_.server().port()),
                           "SETTLED_API_KEY=" + stand_.server().api_key()}});
      if (run.code != 0) throw std::runtime_error("the browser failed: " + run.said);
      std::istringstream lines(run.said);
      for (std::string name; lines >> name;) lines >> round[name];
    }
    return rounds;
  }

  double live_bytes() {
    return std::stod(
        ask("select pg_database_size(current_database()) / (select count(*) from settlement_keys)"));
  }

  /// Of a settlement: in the files, and in the tables that are never purged.
  std::pair<double, double> archived_bytes() {
    pay(200'000);
    wait_for_seals();
    std::string secret;
    std::ifstream(stand_.server().folder() / "data/secret_key") >> secret;
    archive_oldest_month(lab_.cluster().url(stand_.database()), {std::make_shared<ArchiveInMemory>()},
                         SealKey(secret), wall_time() + micros(std::chrono::years(1)));
    const auto of_one = [&](const std::string& bytes) {
      return std::stod(ask("select (select " + bytes + ") / sum(settlements) from archives"));
    };
    return {
        of_one("sum(size) from archive_files"),
        of_one("pg_total_relation_size('settlement_keys') + pg_total_relation_size('archived_obligations')")};
  }

  /// The rules of the ledger were checked by sealing.
  std::string faults() { return stand_.miscounted(); }

 private:
  std::string ask(const std::string& sql) { return lab_.cluster().ask(stand_.database(), sql); }

  Stand::Run pay(
      std::uint64_t count, const std::function<void()>& straight_after = [] {}) {
    Load load = stand_.load(count > 10'000 ? 4 : 1, 3'600);
    load.stop_after = count;
    RequestText text(stand_.server().api_key(), 1'000);
    return stand_.measure([&] {
      auto traffic = drive(load, orders_, text);
      straight_after();
      return traffic;
    });
  }

  void wait_for_seals() {
    const double took = ms_taken_by([&] {
      stand_.server().web()->post("/api/v1/jobs/check_invariants/run", "");  // then it makes no pause
      while (ask("select last_seq < 10000 + (select max(last_seq) from seals where sealed_at is not null) "
                 "from ledger_writers") != "t") {
        const auto check = must(stand_.server().web()->get("/api/v1/invariants"), 200).body;
        if (check.find("\"ok\":false") != std::string::npos)
          throw std::runtime_error("the books are wrong: " + check);
        sleep_ms(500);
      }
    });
    lab_.say("  " + std::to_string(stand_.acknowledged) + " settlements; sealing caught up after " +
             whole(took) + " ms");
  }

  void time_everyday_work(Round& round) {
    round["restart"] = stand_.kill_and_start();
    const auto today = ask("select (now() at time zone 'UTC')::date");
    const auto oldest = [&](const std::string& value) {
      return ask("select " + value + " from settlement_transactions order by id limit 1");
    };
    const auto busiest = ask("select type_id('acc', id) from accounts order by version desc limit 1");
    const std::map<std::string, std::string> questions{
        {"day", "reports/daily/" + today},
        {"shift", "report"},
        {"concerns", "concerns"},
        {"summary", "settlements/summary?created_from=" + today},
        {"transfers", "transfers"},
        {"bank", "settlements?limit=5&bank=" + oldest("from_bank")},
        {"amount", "find?text=987654321"},
        {"reference", "find?text=" + oldest("reference")},
        {"statement", "accounts/" + busiest + "/statement"}};
    const auto web = stand_.server().web();
    for (const auto& question : questions)  // HEAD makes the first page of a statement
      round[question.first] = ms_taken_by([&] {
        must(web->send(question.first == "statement" ? "HEAD" : "GET", "/api/v1/" + question.second,
                       {{"X-API-Key", stand_.server().api_key()}}, ""),
             200);
      });
    round["concerns-idle"] = percent_for_concerns();
  }

  /// Of a core. An idle server makes the list every 15 s.
  double percent_for_concerns() {
    constexpr int lists = 100, every_s = 15;
    const auto web = stand_.server().web();
    const double before = stand_.cpu_s();
    for (int n = 0; n < lists; ++n) must(web->get("/api/v1/concerns"), 200);
    return 100 * (stand_.cpu_s() - before) / (lists * every_s);
  }

  Lab& lab_;
  Stand stand_;
  Orders orders_;
};
}  // namespace

std::vector<Result> console_pages(Lab& lab) {
  const auto rounds = OldLedger(lab, "pages").open_pages_at(lab.options.quick ? 100'000 : 1'000'000);
  std::vector<Result> results;
  for (const auto& [name, first] : rounds.front()) {
    const bool is_script = name == "script";
    results.push_back(figure("pages." + name, median(column(rounds, name)), is_script ? "kB" : "ms",
                             is_script ? 250 : 1'000, {}));
  }
  return results;
}

std::vector<Result> long_history(Lab& lab) {
  const std::uint64_t young = lab.options.quick ? 100'000 : 1'000'000, old = 10 * young;
  const auto archived = OldLedger(lab, "archive").archived_bytes();
  lab.say("  an archived settlement: " + whole(archived.first) + " B in files, " + whole(archived.second) +
          " B in the database");
  OldLedger ledger(lab, "history");
  const auto before = ledger.measure_at(young), after = ledger.measure_at(old);
  const auto broken = ledger.faults();
  std::vector<Result> results;
  const auto add = [&](const std::string& name, double value, const char* unit, double bar) {
    results.push_back(figure("history." + name, value, unit, bar, {}));
    if (before.front().contains(name)) results.back().reference = median(column(before, name));
    results.back().broken = broken;
    results.back().settle();
  };
  const auto add_growth = [&](const char* name, const char* unit, double most, double times) {
    add(name, median(column(after, name)), unit, std::min(most, times * median(column(before, name))));
  };
  add("burst", median(column(after, "burst")), "ms", 5'000);
  add_growth("restart", "ms", 3'000, 2);
  for (const char* name :
       {"day", "shift", "summary", "transfers", "bank", "amount", "reference", "statement"})
    add_growth(name, "ms", 250, 2);
  add("concerns", median(column(after, "concerns")), "ms", 100);
  add("concerns-idle", median(column(after, "concerns-idle")), "%", 1);
  add("cpu", median(column(after, "cpu")), "µs", 1.4 * median(column(before, "cpu")));
  add("more-memory",
      (median(column(after, "memory")) - median(column(before, "memory"))) / static_cast<double>(old - young),
      "B", 4);
  add("live", ledger.live_bytes(), "B", 1'200);
  add("archived", archived.first + archived.second, "B", 250);

  return results;
}
}  // namespace settled::bench
