// settled init: makes a production installation, whole or not at all.
#pragma once
#include "config/init_options.hpp"

namespace settled {

/// Prints what it has made, or why it has made nothing. Returns the exit code.
int init_installation(const InitOptions& request);

}  // namespace settled
