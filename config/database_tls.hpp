// Whether the way to the database is protected. Without `sslmode`, libpq checks no certificate, and takes
// plain text if the server offers nothing else.
#pragma once
#include "config/setting.hpp"

#include <string>

namespace settled {

/// Returns the rest of a sentence that begins with the setting's name, if the URL leads to another machine
/// and does not verify it. Empty: it stays on this machine, or its `sslmode` is `verify-full` or `disable`.
/// libpq takes what the URL leaves out from `environment`.
std::string problem_of_database_tls(const std::string& url, const Variables& environment);

}  // namespace settled
