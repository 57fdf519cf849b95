// All settings of the program, with their names and ranges. Only config/ and tests include this.
#pragma once
#include "config/config.hpp"

#include <string_view>
#include <vector>

namespace settled {

const std::vector<Setting<Config>>& config_settings();

/// Environment variables of services which `settled` does not need. They are accepted, with a note.
const std::vector<std::string_view>& unused_variables();

}  // namespace settled
