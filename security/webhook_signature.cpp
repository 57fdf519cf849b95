#include "security/webhook_signature.hpp"

#include "security/hmac.hpp"
#include "text/encoding/base64.hpp"

namespace settled {
namespace {
constexpr std::string_view webhook_secret_start = "whsec_";
}

std::string webhook_secret(std::string_view own_key, std::string_view salt) {
  return std::string(webhook_secret_start) +
         base64_text(hmac_sha256(own_key, "webhook\n" + std::string(salt)));
}

std::vector<std::pair<std::string, std::string>> webhook_headers(const std::string& id,
                                                                 std::int64_t unix_seconds,
                                                                 std::string_view body,
                                                                 const std::vector<std::string>& secrets) {
  const auto time = std::to_string(unix_seconds), content = (id + '.' + time + '.').append(body);
  std::string signatures;
  for (const std::string_view secret : secrets) {
    const auto key = bytes_from_base64(secret.substr(webhook_secret_start.size())).value();
    signatures.append(signatures.empty() ? "v1," : " v1,").append(base64_text(hmac_sha256(key, content)));
  }
  return {{"webhook-id", id}, {"webhook-timestamp", time}, {"webhook-signature", signatures}};
}
}  // namespace settled
