// The PINs that an HSM has refused to any node.
#pragma once
#include "storage/database_url.hpp"

#include <functional>
#include <string>

namespace settled {

std::string digest_of_pin(const std::string& secret_key, const std::string& token, const std::string& pin);

/// Calls `log_in`, unless the PIN with this digest was refused before. False: it is refused. One node tries
/// at a time. Throws what `log_in` and libpqxx throw.
bool try_pin_once(const DatabaseUrl& url, const std::string& digest, const std::function<bool()>& log_in);

}  // namespace settled
