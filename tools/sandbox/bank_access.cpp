#include "tools/sandbox/bank_access.hpp"

#include "security/hmac.hpp"
#include "text/encoding/base64.hpp"
#include "text/whole_number.hpp"

#include <fstream>

namespace settled::sandbox {
namespace {
std::string signed_lines(const Request& request) {
  return canonical_request(request.method, request.target,
                           whole_number_in<std::int64_t>(request.header("x-timestamp")).value_or(0),
                           request.header("x-nonce"), request.body);
}

bool is_signed_by_client(const BankAccess& access, const std::string& lines, std::string_view signature) {
  if (access.client) return access.client->accepts(lines, bytes_from_base64(signature).value_or(""));
  const auto fits = [&](const std::string& key) {
    return equal_in_constant_time(signature, hmac_sha256_hex(key, lines));
  };
  if (access.keys_file.empty()) return fits(access.key);
  std::ifstream keys(access.keys_file);
  for (std::string key; keys >> key;)
    if (fits(key)) return true;
  return false;
}

Answer with_signature(const std::shared_ptr<Signer>& signer, const std::string& request, Answer answer) {
  if (answer.wait)
    answer.then = [=, then = std::move(answer.then)] { return with_signature(signer, request, then()); };
  else
    answer.headers.emplace_back(
        answer_signature_header,
        base64_text(signer->sign(canonical_answer(request, answer.status, answer.body))));
  return answer;
}
}  // namespace

std::string_view unsigned_because(const BankAccess& access, const Request& request,
                                  std::string_view nonce_wanted) {
  const auto key_id = request.header("x-key-id"), nonce = request.header("x-nonce"),
             signature = request.header(access.client ? "x-key-signature" : "x-signature");
  const auto time = whole_number_in<std::int64_t>(request.header("x-timestamp"));
  if (key_id.empty() || nonce.empty() || signature.empty() || !time) return "signature_missing";
  if (!access.bearer_token.empty() && request.header("authorization") != "Bearer " + access.bearer_token)
    return "token_wrong";
  if (key_id != access.key_id) return "key_unknown";
  if (nonce != nonce_wanted || nonce.size() > 128) return "nonce_wrong";
  const auto now = access.unix_seconds();
  if (*time > now + signature_window_seconds || *time < now - signature_window_seconds) return "time_outside";
  return is_signed_by_client(access, signed_lines(request), signature) ? "" : "signature_wrong";
}

HttpServer::Handler signing(const BankAccess& access, HttpServer::Handler handler) {
  if (!access.signer) return handler;
  return [signer = access.signer, handler = std::move(handler)](const Request& request) {
    return with_signature(signer, signed_lines(request), handler(request));
  };
}
}  // namespace settled::sandbox
