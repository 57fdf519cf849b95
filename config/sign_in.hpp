// The settings for tokens and for pages of other sites.
#pragma once
#include "config/config.hpp"

namespace settled {

/// As a browser sends it: "https://shop.example:8443", or "*". Quotes, brackets, a last slash and the
/// scheme's own port are left out. Empty: it is no origin.
std::string origin_from(std::string_view written);

std::vector<std::string> problems_of_tokens(const Config& config);
}  // namespace settled
