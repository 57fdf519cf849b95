// The commands that belong with `settlectl server backup`.
#pragma once
#include "apps/settlectl/command_line.hpp"

namespace settled::ctl {

inline constexpr const char* database_url_help =
    "The database (default: that of the server, or of its configuration)";

void add_restore(CLI::App& app, Line& line);
void add_backup_key(CLI::App& app, Line& line);

}  // namespace settled::ctl
