// Secrets and signatures of the specification Standard Webhooks.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// "whsec_" and 32 bytes in base 64.
std::string webhook_secret(std::string_view own_key, std::string_view salt);

/// webhook-id, webhook-timestamp and webhook-signature, which has one signature for each secret.
std::vector<std::pair<std::string, std::string>> webhook_headers(const std::string& id,
                                                                 std::int64_t unix_seconds,
                                                                 std::string_view body,
                                                                 const std::vector<std::string>& secrets);
}  // namespace settled
