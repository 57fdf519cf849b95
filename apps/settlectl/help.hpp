// The nouns of settlectl in their groups, and the help that shows them.
#pragma once
#include <string>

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
/// After a wrong command line: prints the nearest flag for each that was not understood.
void suggest_flags(const CLI::App& app);

}  // namespace settled::ctl
