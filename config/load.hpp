// Fills a Config from settled.toml, the file .env, the environment and the flags. A later source wins over an
// earlier one. All problems are reported together.
#pragma once
#include "config/config.hpp"
#include "config/connectors/connector_schema.hpp"
#include "config/init_options.hpp"

#include <iosfwd>
#include <string>
#include <vector>

namespace settled {

enum class Command : std::uint8_t {
  run,
  config_check,
  init,
  failpoints,
  openapi,
  version,
  help,
  wrong_usage
};

/// As in sysexits.h and settlectl: 64 is a wrong command line, 78 a wrong configuration.
inline constexpr int exit_usage = 64;
inline constexpr int exit_config = 78;
/// Vault is sealed or away. Unlike with 78, a service manager tries again.
inline constexpr int exit_unavailable = 69;

/// One line of `settled config check`.
struct ConfigEntry {
  std::string key;
  std::string value;   // secrets as ***
  std::string source;  // "default", "settled.toml:14", "environment HTTP_PORT", "--http-port"
  std::string allowed;
};

struct LoadedConfig {
  Command command = Command::run;
  Config config;
  std::string file;  // the configuration that was read; empty: none
  InitOptions init;  // of the command init
  std::vector<ConfigEntry> entries;
  std::vector<std::string> problems;  // if there is one, the program must not start
  std::vector<std::string> risks;     // these also prevent the start, but no command of settlectl
  std::vector<std::string> notes;     // for the log
  std::string text;                   // of help, version and wrong_usage
  bool has_all_values = false;  // each value was read, so `problems` are only about how they fit together
  bool vault_away = false;      // that is among the problems
};

/// With `no`, each secret in Vault is a problem, and the other settings are read all the same.
enum class AskVault : std::uint8_t { no, yes };

/// `argv` and `envp` are those of main. Reads --config FILE, SETTLED_CONFIG, or ./settled.toml if it exists.
/// `types` are the types of connector; a [[connector]] without a type is of the first one.
LoadedConfig load_config(int argc, const char* const* argv, const char* const* envp,
                         const std::vector<ConnectorSchema>& types, AskVault ask = AskVault::yes);

/// What is wrong with the values taken together, for this environment. `load_config` reports it already.
std::vector<std::string> problems(const Config& config, const std::vector<ConnectorSchema>& types);

/// Prints the answer of the command (help, version, the table of `config check`) and returns the exit code.
/// For `run`, it prints the problems and the risks. It returns 78, or 0 if there are none and the
/// program can start.
int answer_command(const LoadedConfig& loaded, std::ostream& out, std::ostream& err);

/// The API key of a development server, from the file DATA_DIR/NAME. The first call makes the file (mode
/// 0600, the key begins with sk_test_). Throws std::runtime_error if the file cannot be read or written.
Secret development_api_key(const std::string& data_dir, const std::string& name = "api_key");

}  // namespace settled
