// What settlectl doctor finds, and who looks for it.
#pragma once
#include "apps/settlectl/client/context.hpp"
#include "config/load.hpp"

#include <array>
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
    const char* verdict() const {
      return std::array{"ok", "warning", "failure"}.at(static_cast<std::size_t>(level));
    }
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
/// A new file for a supporter, without secrets, names or numbers. Throws Stop.
void write_support_bundle(const Context& context, const std::optional<LoadedConfig>& local,
                          const Checkup& found, const std::string& file);

}  // namespace settled::ctl
