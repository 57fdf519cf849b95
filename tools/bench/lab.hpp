// What the cases share: the cluster, the filled ledger that each case starts with a copy of, and the way from
// rounds to a result.
#pragma once
#include "tools/bench/cluster.hpp"
#include "tools/bench/driver.hpp"
#include "tools/bench/options.hpp"
#include "tools/bench/reference.hpp"
#include "tools/bench/result.hpp"
#include "tools/bench/server.hpp"

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace settled::bench {

/// The values of one round, by name. "reference" shows whether the machine was steady.
using Round = std::map<std::string, double>;
std::vector<double> column(const std::vector<Round>& rounds, const std::string& name);

class Lab {
 public:
  explicit Lab(Options options);
  ~Lab();

  Cluster& cluster();
  /// Uses another cluster, whose durable writes can be made slower. The ordinary one is idle in the meantime.
  void use_slow_disk(bool slow);
  /// A copy of the filled ledger: 20,000 settlements, analysed.
  std::string fresh_database(const std::string& name, const std::string& copy_of = {});
  /// The same ledger, made by the other build in its own schema. To be copied.
  std::string book_of_other_build();
  PlainSql plain_sql();
  CopyLimit copy_limit();
  /// A [[connector]] for payments on us, or for a bank over HTTP.
  std::string rail();
  /// Settings that every settled.toml has in addition.
  std::string more_settings() const;
  std::vector<Round> rounds(const std::function<Round()>& round, int n = 0);
  void say(const std::string& what) const;
  void drop_databases();

  const Options options;
  const Town town;
  /// The best number of connections, and the rate with it. From http-single, or measured when it is first
  /// needed.
  std::optional<int> best_connections;
  std::optional<double> single_per_s;
  /// Two sides are measured by turns in this case. Autovacuum and the check of the books are then off,
  /// because they would run during one side's turn and not during the other's.
  bool by_turns = false;
  /// The section [server] for the stands that are made from now on.
  std::string port_settings;

 private:
  void fill(const std::string& database, const std::filesystem::path& programs);
  std::array<std::unique_ptr<Cluster>, 2> clusters_;  // the ordinary one, and the slow one
  std::unique_ptr<Bank> bank_;
  bool slow_ = false;
  bool other_book_filled_ = false;
  int number_ = 0;
  std::vector<std::string> databases_;
};

/// settled on a database of its own, with the client that loads it, and the checks of its ledger.
class Stand {
 public:
  /// `settings` is settled.toml; empty: only the rail. `programs` is the folder of settled; empty: this
  /// build.
  explicit Stand(Lab& lab, const std::string& name, std::string settings = {},
                 const std::string& copy_of = {}, const std::filesystem::path& programs = {});
  ~Stand();

  struct Run {
    Traffic traffic;
    double completed_per_s = 0;            // COMPLETED during the load
    double completed = 0;                  // until no order was in flight
    double cpu_us = 0, driver_cpu_us = 0;  // per completed order
    double cpu_s = 0;
    double cpu_us_per(double orders) const { return cpu_s * 1e6 / (orders > 0 ? orders : 1); }
  };
  /// `batch` 0: single orders.
  Run drive(const Load& load, Orders& orders, int batch = 0, std::string_view more_headers = {});
  Run drive(const Load& load, Orders& orders, RequestText& text);
  /// The same with another client.
  Run measure(const std::function<Traffic()>& client);
  /// With much money. Returns its id.
  std::string open_account(const std::string& kind, const std::string& holder, const std::string& currency);
  Orders orders(bool hot = false) const;
  Load load(int connections, double seconds) const;
  /// Tries 64, 256 and 1,000 connections for one second each. Returns the number that completes most orders.
  /// This is also a warm-up.
  int best_connections();
  /// Returns the milliseconds from `kill -9` until the check of the books lets payments leave.
  double kill_and_start();
  /// Waits until no order is in flight.
  void drain();
  std::int64_t count(const std::string& condition) const;
  /// Drains, and compares the number of acknowledged orders with the number of COMPLETED ones. Empty: they
  /// match.
  std::string miscounted();
  /// The same, and verifies the ledger. This takes minutes with millions of settlements.
  std::string faults();

  Server& server() { return *server_; }
  /// Of settled and PostgreSQL, so far.
  double cpu_s() const { return server_->cpu_s() + lab_.cluster().cpu_s(); }
  const std::string& database() const { return database_; }
  bool on_us() const { return on_us_; }
  std::uint64_t acknowledged = 0, lost = 0;

 private:
  Lab& lab_;
  const std::string database_;
  const bool on_us_;  // false: a bank over HTTP
  std::unique_ptr<Server> server_;
  std::int64_t completed_before_ = 0;
  static std::uint64_t seed_;
};

struct Case {
  const char* name;
  const char* what;
  bool quick;
  std::vector<Result> (*run)(Lab& lab);
};
const std::vector<Case>& all_cases();
/// The cases that compare this build with another one.
const std::vector<Case>& cases_against();

/// The medians of our values and of the reference's values, and the spread of their ratios.
Result compared(const std::string& name, const std::string& unit, const std::vector<Round>& rounds,
                const std::string& ours = "ours", const std::string& reference = "reference");

}  // namespace settled::bench
