// What the groups of commands share on the command line.
#pragma once
#include "apps/settlectl/client/context.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace settled::ctl {

/// What the command line asks for: the server, and the function to run.
struct Line {
  Context context;
  std::function<int()> run;
  /// Runs another command with the same server and key, and returns its exit code.
  std::function<int(const std::vector<std::string>& words)> run_another;
};

/// Adds a command, such as "list" or "bank incident". The examples are shown below its help. A noun without
/// any shows those of its verbs.
CLI::App* command(CLI::App& parent, const char* name, const char* what, const std::string& examples = {});
/// Gives a noun the verb "list", which is also what the noun does alone.
void add_list(CLI::App& noun, Line& line, const char* what, const std::function<int()>& list);

std::vector<const CLI::App*> commands_below(const CLI::App& parent);
/// Null: it has none of this name.
const CLI::App* command_named(const CLI::App& parent, const std::string& name);
/// "settlectl bank incident".
std::string full_name(const CLI::App& command);

/// If this command is chosen, `run(context, flags)` is what the program does. Returns the command.
template <class Command, class Flags, class Run>
Command* run_with(Command* c, Line& line, const std::shared_ptr<Flags>& o, Run run) {
  return c->callback([&line, o, run] { line.run = [&line, o, run] { return run(line.context, *o); }; });
}

// The commands for operators, by group.
void add_accounts(CLI::App& app, Line& line);
void add_settlements(CLI::App& app, Line& line);
void add_watch(CLI::App& app, Line& line);
void add_verify(CLI::App& app, Line& line);
/// The verb "show", for the nouns that have none of their own.
void add_plain_shows(CLI::App& app, Line& line);
void add_actions(CLI::App& app, Line& line);
void add_breaks(CLI::App& app, Line& line);
void add_outages(CLI::App& app, Line& line);
void add_actors(CLI::App& app, Line& line);
void add_cluster(CLI::App& app, Line& line);
void add_office(CLI::App& app, Line& line);
void add_connectors(CLI::App& app, Line& line);
void add_directory(CLI::App& app, Line& line);
void add_checks(CLI::App& app, Line& line);
void add_recovery(CLI::App& app, Line& line);
void add_rules(CLI::App& app, Line& line);
void add_records(CLI::App& app, Line& line);
void add_keys(CLI::App& app, Line& line);
void add_work(CLI::App& app, Line& line);
void add_approvals(CLI::App& app, Line& line);
void add_netting(CLI::App& app, Line& line);
void add_transfers(CLI::App& app, Line& line);
void add_payments(CLI::App& app, Line& line);
void add_payouts(CLI::App& app, Line& line);
void add_webhooks(CLI::App& app, Line& line);
void add_nats(CLI::App& app, Line& line);
void add_listen(CLI::App& app, Line& line);
void add_merchant(CLI::App& app, Line& line);
void add_merchant_settlements(CLI::App& merchant, Line& line);
void add_bank_files(CLI::App& app, Line& line);
void add_status(CLI::App& app, Line& line);
void add_hub(CLI::App& app, Line& line);
void add_bulk(CLI::App& app, Line& line);
void add_statements(CLI::App& app, Line& line);
void add_reconciliation(CLI::App& app, Line& line);
void add_cover(CLI::App& app, Line& line);
void add_treasury(CLI::App& app, Line& line);
void add_books(CLI::App& app, Line& line);
void add_screen(CLI::App& app, Line& line);
void add_compliance(CLI::App& app, Line& line);
void add_customers(CLI::App& app, Line& line);

// The commands around an installation, in install/.
void add_demo(CLI::App& app, Line& line);
void add_doctor(CLI::App& app, Line& line);
void add_backup(CLI::App& app, Line& line);
void add_load(CLI::App& app, Line& line);
void add_secrets(CLI::App& app, Line& line);
void add_evidence(CLI::App& app, Line& line);
void add_xml(CLI::App& app, Line& line);

}  // namespace settled::ctl
