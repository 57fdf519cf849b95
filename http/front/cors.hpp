// Pages of other sites that may call the API (CORS). They never get to use a session's cookie.
#pragma once
#include "port/exchange.hpp"

#include <optional>

namespace settled {

/// Answers a browser's preflight. Notes in any other request of a listed origin that its page may read the
/// answer.
std::optional<Response> check_origin(Request& request, const std::vector<std::string>& allowed);
}  // namespace settled
