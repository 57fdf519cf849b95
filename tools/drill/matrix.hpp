// The fault matrix. Each row causes one fault under load, and says what must hold in addition to a correct
// ledger. If a row's tool is not on this machine, the row is skipped. If a row fails, it says what it saw.
#pragma once
#include "tools/drill/options.hpp"
#include "tools/drill/rounds.hpp"

#include <functional>
#include <string>
#include <vector>

namespace settled::drill {

/// This machine lacks something that the row needs.
struct Skipped : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct RowSettings {
  const Options& options;
  std::filesystem::path folder;  // for this row only
  StatusWatch& watch;
  SiteSettings site() const {
    return {.folder = folder,
            .program_folder = options.program_folder,
            .program = options.program,
            .environment = options.environment,
            .watch = &watch};
  }
  /// `full` takes minutes, and is used with --full.
  template <class T>
  T length(T usual, T full) const {
    return options.full ? full : usual;
  }
};

struct Row {
  const char* name;
  const char* fault;
  const char* must;  // in addition: acknowledged = recorded = executed exactly once; holds and sums are right
  /// Returns what it measured. Throws Skipped. Any other exception means that the row has failed.
  std::string (*run)(const RowSettings& settings);
  /// What `status` must say during the fault; with "well" among them, all that it may say. Afterwards it must
  /// be well again.
  StatusWords status;
};

/// Throws Broken with the sentence `otherwise` unless `holds`.
void must(bool holds, const std::string& otherwise);
std::string in_seconds(double seconds);
int count_of(const std::string& log, const std::string& words);
/// Seconds since 1970.
double now_s();
/// True if the command succeeds. What it prints is dropped.
bool shell(const std::string& command);
/// The settlements for which this condition in SQL holds.
std::int64_t count(const Site& site, const std::string& of);

// The rows of each file.
std::vector<Row> rows_of_failures();    // matrix_failures.cpp
std::vector<Row> rows_of_kills();       // matrix_kills.cpp
std::vector<Row> rows_of_database();    // matrix_database.cpp
std::vector<Row> rows_of_disk();        // matrix_disk.cpp
std::vector<Row> rows_of_network();     // matrix_network.cpp
std::vector<Row> rows_of_outages();     // matrix_outages.cpp
std::vector<Row> rows_of_wallets();     // matrix_wallets.cpp
std::vector<Row> rows_of_statements();  // matrix_statements.cpp
std::vector<Row> rows_of_payouts();     // matrix_payouts.cpp

/// A URL for the site's database, as its superuser.
std::string superuser_url(const Site& site, const std::string& database = "settled");
/// Returns the seconds until `condition` holds. Throws Broken with `what` after `most`.
double seconds_until(const std::function<bool()>& condition, std::chrono::seconds most,
                     const std::string& what);
/// Returns the seconds until the database accepts connections.
double await_accepting(const Site& site);
/// Returns the seconds until orders are answered again and settled says that it is ready.
double await_service(Drill& drill);

int run_matrix(const Options& options);

}  // namespace settled::drill
