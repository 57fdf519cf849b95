// The names that commands had in earlier releases. They keep working, and no help lists them.
#pragma once
#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace settled::ctl {

/// The words of a command line, with the command under its name in `app`.
/// Throws Stop, with the nearest name, if there is no such command.
std::vector<std::string> with_todays_name(const CLI::App& app, std::vector<std::string> words);

}  // namespace settled::ctl
