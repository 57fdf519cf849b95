// The house's directory of banks, for commands that need it.
#pragma once
#include "apps/settlectl/client/context.hpp"
#include "domain/beneficiaries/bank_directory.hpp"

namespace settled::ctl {

/// The server is asked once for each country, when it is first needed. That may throw Stop. REQUIRES:
/// `context` outlives the result.
Directories directories_of(const Context& context);
}  // namespace settled::ctl
