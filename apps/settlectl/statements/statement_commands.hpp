// What the commands of this folder share.
#pragma once
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"

namespace settled::ctl {

void add_statement_check(CLI::App& statement, Line& line);

/// Prints the state of each account after a comparison.
void print_reports(const json& reports);

}  // namespace settled::ctl
