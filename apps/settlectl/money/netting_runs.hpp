// settlectl settlement netting: nettings that take several steps.
#pragma once

#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"

namespace settled::ctl {

/// A run, or the options of a dry run or of a hub's settlement.
int print_netting_run(const Context& context, const json& run);
void add_netting_runs(CLI::App& app, Line& line);

bool has_released(const json& run);

}  // namespace settled::ctl
