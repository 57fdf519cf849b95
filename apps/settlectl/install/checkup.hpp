// What settlectl doctor finds, and who looks for it.
#pragma once
#include "apps/settlectl/context.hpp"
#include "config/load.hpp"

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace settled::ctl {

struct Checkup {
  enum class Level : std::uint8_t { ok, warning, failure };
  struct Result {
    std::string_view check;  // "database", "clock" …
    Level level;
    Text words;  // what is so, and what to do
  };
  std::vector<Result> results;

  void ok(std::string_view check, Text words) { results.push_back({check, Level::ok, std::move(words)}); }
  void warn(std::string_view check, Text words) {
    results.push_back({check, Level::warning, std::move(words)});
  }
  void fail(std::string_view check, Text words) {
    results.push_back({check, Level::failure, std::move(words)});
  }
};

/// Configuration, database, clock, disk and certificates. The server need not run.
void examine_machine(const Context& context, const std::optional<LoadedConfig>& local, Checkup& found);
/// Its health, connectors, accounts, windows and controls.
void examine_server(const Context& context, Checkup& found);

}  // namespace settled::ctl
