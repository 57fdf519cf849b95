// The one table that gives each refusal its status and its title, for all fronts.
#pragma once
#include "domain/refusal.hpp"

#include <string_view>
#include <vector>

namespace settled {

/// In REST. Another protocol takes its own status from this one.
int http_status(Errc code);
std::string_view title(Errc code, Lang lang);
/// Every Errc but ok.
std::vector<Errc> all_refusals();

}  // namespace settled
