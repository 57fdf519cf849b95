// The nouns of settlectl in their groups, and the help that shows them.
#pragma once
#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace settled::ctl {

/// Before any command is added.
void add_nouns(CLI::App& app);
/// The options of the whole program, its exit codes, and a line for each command.
std::string whole_help(const CLI::App& app);
/// Every command with its arguments and examples, for the manual.
std::string help_as_markdown(const CLI::App& app);
/// Throws Stop, with the nearest name, if the words name a command that `app` does not have.
void refuse_unknown_command(const CLI::App& app, const std::vector<std::string>& words);
/// After a wrong command line: prints the nearest flag for each that was not understood.
void suggest_flags(const CLI::App& app);

}  // namespace settled::ctl
