// The address of a bank's API, as operators write it into a setting `url`. For all connectors that speak
// HTTP.
#pragma once
#include "config/sources/environment.hpp"

#include <string>

namespace settled {

/// Why no request would reach a bank at this address; empty if nothing is wrong. It does not repeat what
/// stands before an @, which may be a password.
std::string problem_of_bank_url(const std::string& url);

/// Plain HTTP is allowed in development, to a bank on this machine or in a container beside it. `who` is
/// `connector "b1"`.
std::string problem_of_plain_http(const std::string& url, const std::string& who, Environment environment);

/// For display: `***` stands for what comes before an @.
std::string shown_bank_url(const std::string& url);

}  // namespace settled
