// settlectl lets people and scripts use a running settled. This file reads its command line.
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/help.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "telemetry/version.hpp"
#include "text/catalogue/ctl.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <poll.h>
#include <string_view>
#include <unistd.h>
#include <utility>

namespace {
using namespace settled::ctl;
using settled::say_ctl;

/// The key itself, or the first line of a file for "@FILE".
std::string key_from(const std::string& given) {
  if (!given.starts_with('@')) return given;
  std::ifstream in(given.substr(1));
  std::string key;
  if (!std::getline(in, key) || key.empty())
    throw Stop(exit_config, say_ctl("ctl_no_key_in_file", given.substr(1)));
  return key;
}

/// A help shows the verbs of a noun in this order.
void add_commands(CLI::App& app, Line& line) {
  add_nouns(app);
  for (const auto add :
       {add_settlements, add_accounts,   add_verify,    add_breaks,   add_actions,    add_outages,
        add_rules,       add_records,    add_keys,      add_merchant, add_approvals,  add_netting,
        add_transfers,   add_payments,   add_payouts,   add_webhooks, add_listen,     add_bank_files,
        add_connectors,  add_directory,  add_status,    add_office,   add_statements, add_reconciliation,
        add_cover,       add_treasury,   add_books,     add_hub,      add_bulk,       add_demo,
        add_doctor,      add_backup,     add_cluster,   add_checks,   add_recovery,   add_actors,
        add_watch,       add_nats,       add_load,      add_secrets,  add_xml,        add_evidence,
        add_screen,      add_compliance, add_customers, add_work,     add_plain_shows})
    add(app, line);
}

/// `inherited`: the server and the key of the command that runs this one.
int run_line(std::vector<std::string> words, const Context* inherited) {
  Line line;
  line.run_another = [&line](const std::vector<std::string>& others) {
    return run_line(others, &line.context);
  };
  CLI::App app("", "settlectl");
  app.require_subcommand(1);
  app.fallthrough();
  app.set_version_flag("--version", settled::version_line("settlectl"));
  app.add_flag_callback(
      "--help-all",
      [&app] {
        std::fputs(whole_help(app).c_str(), stdout);
        throw CLI::Success();
      },
      "All options, exit codes and commands");
  app.add_flag_callback("--help-markdown",
                        [&app] {
                          std::fputs(help_as_markdown(app).c_str(), stdout);
                          throw CLI::Success();
                        })
      ->group("");
  const auto* data_dir = app.add_option("--data-dir", line.context.data_dir, "The server's data folder")
                             ->envname("SETTLED_DATA_DIR")
                             ->capture_default_str();
  app.add_option("--url", line.context.url, "The server's address")->envname("SETTLED_URL");
  app.add_option("--config", line.context.config_file,
                 "The server's configuration, which names its data folder and its database (default: "
                 "settled.toml, else /etc/settled/settled.toml)")
      ->envname("SETTLED_CONFIG");
  app.add_option("--ca-file", line.context.ca_file, "Who signs the server's certificate, or that certificate")
      ->envname("SETTLED_CA_FILE");
  app.add_option("--client-cert", line.context.client_certificate,
                 "Your certificate, if the server asks for one")
      ->envname("SETTLED_CLIENT_CERT");
  app.add_option("--client-key", line.context.client_key, "Its key, if that is another file")
      ->envname("SETTLED_CLIENT_KEY");
  app.add_flag("--json", line.context.json, "Answers as JSON, one object per line");
  app.add_option("--timeout", line.context.timeout_seconds,
                 "Give up when nothing has moved for so many seconds")
      ->check(CLI::Range(1, 86'400))
      ->capture_default_str();
  if (const char* own = std::getenv("SETTLED_API_KEY")) line.context.api_key = own;
  std::string key;
  auto* given =
      app.add_option("--api-key", key,
                     "A key, or @FILE with one. Everybody on the machine can read a command line: prefer "
                     "@FILE, or SETTLED_API_KEY");
  app.add_flag("--as-approver", line.context.as_approver,
               "Use the approver's key from endpoint.json (development only)")
      ->excludes(given);
  add_commands(app, line);

  if (!words.empty() && words.front() == "help") words.front() = "--help";
  refuse_unknown_command(app, words);
  std::ranges::reverse(words);  // as CLI11 takes them
  try {
    app.parse(words);
  } catch (const CLI::ParseError& e) {
    if (std::string_view(e.what()) == CLI::RequiredError::Subcommand(1).what())
      throw Stop(exit_usage, app.help());
    if (app.exit(e) == 0) return exit_ok;
    suggest_flags(app);
    return exit_usage;
  }
  if (line.context.as_approver) line.context.api_key.clear();
  if (!key.empty()) line.context.api_key = key_from(key);
  line.context.data_dir_named = data_dir->count() > 0;
  if (inherited)
    line.context = *inherited;
  else
    find_data_folder(line.context);
  return line.run();
}

/// A server may close its connection at any time, which is an error of that request. Only a closed output
/// ends us.
void on_broken_pipe(int signal) {
  pollfd output{.fd = STDOUT_FILENO, .events = 0, .revents = 0};
  if (::poll(&output, 1, 0) > 0) ::_exit(128 + signal);
}
}  // namespace

int main(int argc, char** argv) {
  std::signal(SIGPIPE, on_broken_pipe);
  try {
    return run_line({argv + 1, argv + argc}, nullptr);
  } catch (const Stop& e) {
    std::fprintf(stderr, "%s\n", e.what());
    return e.code;
  } catch (const std::exception& e) {
    print_err(say_ctl("ctl_stopped", e.what()));
    return exit_our_fault;
  }
}
