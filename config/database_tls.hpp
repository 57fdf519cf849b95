// Whether the way to the database is protected. Without `sslmode`, libpq checks no certificate, and takes
// plain text if the server offers nothing else.
#pragma once
#include "config/setting.hpp"

#include <string>

namespace settled {

/// A sentence if the URL leads to another machine and leaves TLS to chance. Empty: it stays on this machine,
/// or it names its `sslmode`. libpq takes what the URL leaves out from `environment`.
std::string problem_of_database_tls(const std::string& url, const Variables& environment);

}  // namespace settled
