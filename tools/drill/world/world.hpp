// The drill against the world (tools/drill/README.md): wayward banks, simulated staff, and kills.
#pragma once
#include "tools/drill/options.hpp"

namespace settled::drill {

/// Returns the exit code.
int run_world(const Options& options);

}  // namespace settled::drill
