// `settlectl demo --days` lives through past days with a server of its own. It shares a file with that server
// and its sandbox, which says how far their clocks are behind.
#pragma once
#include "text/time.hpp"

namespace settled {

/// The variable that names the file.
inline constexpr const char* demo_clock_variable = "DEMO_CLOCK";

/// Maps the file for the life of the process. Throws std::system_error.
Micros& map_demo_clock(const char* file);
/// Does nothing without the variable. REQUIRES: the environment is development, and there is only one thread.
void follow_demo_clock();
}  // namespace settled
