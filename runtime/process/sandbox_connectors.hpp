// The connectors to what the sandbox plays: a bank, and three operators of wallets.
#pragma once
#include "config/config.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// `url`, `user` and `key` are those of the running sandbox.
std::vector<ConnectorConfig> sandbox_connectors(const std::string& url, const std::string& user,
                                                const std::string& key);

}  // namespace settled
