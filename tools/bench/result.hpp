// The result of a case, as a table for people and as JSON for programs.
#pragma once
#include "tools/bench/stats.hpp"

#include <optional>
#include <string>
#include <vector>

namespace settled::bench {

struct Result {
  std::string name;  // the case, or case.part for a second value of it
  double value = 0;
  std::string unit;
  /// The reference's value in the same unit, and the ratios of the rounds.
  std::optional<double> reference;
  std::optional<Spread> ratio;
  /// The same ratio if both sides are the reference: the effect of chance.
  std::optional<Spread> noise;
  /// Limits for the ratio if there is one, otherwise for the value. For times and memory, less is better.
  std::optional<double> bar, goal;
  bool less_is_better = false;
  /// CPU per settlement: of settled with its PostgreSQL, and of the client that loads them.
  std::optional<double> cpu_us, driver_cpu_us;
  std::string note;
  /// Why this result counts as 0, such as a ledger that does not balance, or an acknowledged order that is
  /// missing.
  std::string broken;

  double judged() const { return ratio ? ratio->median : value; }
  bool meets(double limit) const;
  /// Sets the value to 0 if `broken` is set.
  Result& settle();
};

/// A result without a reference, such as a time or memory, for which less is better.
Result figure(const std::string& name, double value, const std::string& unit, std::optional<double> bar,
              std::optional<double> goal);
/// For a ratio of times.
Result at_most(Result result, double bar, std::string note);
/// "1234": for the notes of results.
std::string whole(double value);

struct Machine {
  std::string cpu, kernel, postgres, rail;
  int cores = 0;
  long memory_mib = 0;
  double load_before = 0, seconds = 0;
};
Machine this_machine();

/// {"cases":[…],"machine":{…}}
std::string json_of(const std::vector<Result>& results, const Machine& machine);
std::string table_of(const std::vector<Result>& results);

}  // namespace settled::bench
