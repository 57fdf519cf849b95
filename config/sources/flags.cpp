#include "config/sources/flags.hpp"

#include "config/schema.hpp"
#include "telemetry/version.hpp"
#include "text/closest_name.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <vector>

namespace settled {
namespace {

struct Described {
  const char* flag;
  const char* what;
  const char* value;
};
/// The help text of each flag that `config_settings` names. A test checks that none is missing.
constexpr std::array<Described, 8> described{{
    {"--data-dir", "where the private PostgreSQL, endpoint.json and the keys live (default settled-dev)",
     "DIR"},
    {"--http-port", "port of the REST API, 0 for a free one (default 8086)", "N"},
    {"--grpc-port", "port of the gRPC API, 0 for a free one (default 50056)", "N"},
    {"--database-url", "a PostgreSQL of yours (default: a private one in DIR)", "URL"},
    {"--log-format", "text | json (default text)", "FORMAT"},
    {"--sandbox", "on | off: start the sandbox banks (default on in development)", "on|off"},
    {"--environment", "development | staging | production (default development)", "NAME"},
    {"--lift-quarantine", "send again after a restored backup: the number that readiness names", "N"},
}};

constexpr const char* examples =
    "Examples:\n"
    "  settled                                          all defaults: private database, sandbox, port 8086\n"
    "  settled --data-dir /var/lib/settled --http-port 0\n"
    "  settled --config settled.toml config check       every setting, its value and where it came from\n"
    "Settings also come from settled.toml and from the environment; flags win. Exit codes: 0 done, 64 wrong\n"
    "command line, 78 wrong configuration.";

CLI::App* add_init(CLI::App& app, InitOptions& request) {
  auto* init = app.add_subcommand(
      "init", "make a production installation: configuration, secrets, database, the first two people");
  init->fallthrough();
  init->add_option("--person", request.people,
                   "one of the first two people, as NAME or NAME=Full Name; twice")
      ->type_name("NAME");
  init->add_option("--host", request.host, "the address to listen on (default 0.0.0.0: all)")
      ->type_name("ADDRESS");
  auto* certificate = init->add_option("--tls-certificate", request.certificate,
                                       "the port's certificate with its chain, as PEM")
                          ->type_name("FILE");
  certificate->needs(
      init->add_option("--tls-key", request.key, "its key")->type_name("FILE")->needs(certificate));
  init->add_option("--name", request.names,
                   "without --tls-certificate: a name or address in the certificate that is made (default: "
                   "this machine's name)")
      ->type_name("HOST")
      ->excludes(certificate);
  init->add_option("--daily-max", request.daily_max,
                   "what one person may fund, pay for a participant, and move between our accounts in a day "
                   "(default: nothing)")
      ->type_name("XOF=AMOUNT");
  auto* standby =
      init->add_option("--standby", request.standby,
                       "use Debian's PostgreSQL on this machine, with a synchronous standby on that one")
          ->type_name("HOST");
  init->add_option("--replication", request.replication,
                   "provider: a managed database keeps the second copy; accept_loss: one copy is enough")
      ->check(CLI::IsMember({"provider", "accept_loss"}))
      ->type_name("KIND")
      ->excludes(standby);
  init->add_option("--user", request.user,
                   "who runs the service (default: settled for /etc/settled, else you)")
      ->type_name("NAME");
  init->add_option("--keys-to", request.keys_folder,
                   "the folder for the two people's keys (default: this one)")
      ->type_name("DIR");
  init->footer(
      "It also takes --config (default for root: /etc/settled/settled.toml), --data-dir (default for that "
      "file:\n"
      "/var/lib/settled, else `data` beside the file), --database-url (a URL, env:NAME or file:PATH),\n"
      "--http-port, --log-format and --environment staging. It overwrites nothing.\n"
      "Example: settled init --database-url file:db.url --person awa --person kofi");
  return init;
}

}  // namespace

Flags parse_flags(int argc, const char* const* argv) {
  Flags out;
  CLI::App app("settled: orders in, money settled, books balanced", "settled");
  app.footer(examples);
  app.set_help_flag("-h,--help", "this text");
  app.set_version_flag("--version", version_line("settled"), "version, schema and commit");
  app.add_option("--config", out.config_file,
                 "the settings file (default SETTLED_CONFIG, or settled.toml where there is one)")
      ->type_name("FILE");
  std::array<std::string, described.size()> values;
  std::vector<std::string> names{"--config", "--help", "--version"};
  for (std::size_t i = 0; i < described.size(); ++i) {
    app.add_option(described[i].flag, values[i], described[i].what)->type_name(described[i].value);
    names.emplace_back(described[i].flag);
  }
  auto* config = app.add_subcommand("config", "look at the configuration");
  config->fallthrough();
  config->require_subcommand(1);
  auto* check =
      config->add_subcommand("check", "print every setting, its value and its source; start nothing");
  check->fallthrough();
  auto* failpoints = app.add_subcommand(
      "failpoints",
      "print the names for FAILPOINT=NAME:ACTION, at which a development server dies on purpose");
  failpoints->footer(
      "ACTION: kill | throw | stop | delay[=MS] | sqlstate=CODE (in_commit1, in_commit2), each with @N only\n"
      "at the Nth time. Several with commas. Production refuses the variable.\n"
      "Example: FAILPOINT=after_commit1_before_ack:kill settled");
  const auto* openapi = app.add_subcommand("openapi", "print the OpenAPI document; start nothing");
  const auto* init = add_init(app, out.init);
  try {
    app.parse(argc, argv);
    for (std::size_t i = 0; i < described.size(); ++i)
      if (app.count(described[i].flag) > 0) out.values[described[i].flag] = values[i];
    if (check->parsed()) out.command = Command::config_check;
    if (init->parsed()) out.command = Command::init;
    out.init.config_file = out.config_file;
    out.init.flags = out.values;
    if (failpoints->parsed()) out.command = Command::failpoints;
    if (openapi->parsed()) out.command = Command::openapi;
  } catch (const CLI::CallForHelp&) {
    out.command = Command::help;
    out.text = app.help();
  } catch (const CLI::CallForVersion& e) {
    out.command = Command::version;
    out.text = e.what();
  } catch (const CLI::ParseError& e) {
    out.command = Command::wrong_usage;
    out.text = e.what();
    for (int i = 1; i < argc; ++i) {
      std::string word = argv[i];
      word.resize(std::min(word.find('='), word.size()));
      if (word.starts_with("--") && std::find(names.begin(), names.end(), word) == names.end())
        if (auto near = closest_name(word, names); !near.empty()) out.text += "\nDid you mean " + near + "?";
    }
    out.text += "\nTry settled --help.";
  }
  return out;
}

}  // namespace settled
