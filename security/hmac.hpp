// Signs requests to banks and checks signatures: HMAC-SHA256 over five lines, as hex. The sender and the
// receiver must use exactly the same bytes.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace settled {

/// The headers of a signed request. The time stamp is in Unix seconds. The nonce is the Idempotency-Key of a
/// POST, and a new random value for a GET. The signature is lower-case hex.
inline constexpr std::string_view key_id_header = "X-Key-Id";
inline constexpr std::string_view timestamp_header = "X-Timestamp";
inline constexpr std::string_view nonce_header = "X-Nonce";
inline constexpr std::string_view signature_header = "X-Signature";
inline constexpr std::string_view idempotency_header = "Idempotency-Key";
/// Signatures with a private key, in base 64: ours over the same five lines, and the bank's over
/// canonical_answer.
inline constexpr std::string_view key_signature_header = "X-Key-Signature";
inline constexpr const char* answer_signature_header = "X-Answer-Signature";

/// The largest difference between a request's time stamp and the receiver's clock, in both directions.
inline constexpr std::int64_t signature_window_seconds = 300;

/// Lower-case hex, 64 characters. Like all functions here, it throws std::runtime_error if OpenSSL fails.
std::string sha256_hex(std::string_view bytes);
std::string hmac_sha256_hex(std::string_view key, std::string_view bytes);
/// The 32 bytes themselves.
std::string hmac_sha256(std::string_view key, std::string_view bytes);
/// Takes the same time wherever the texts differ. Does not hide a difference in length.
bool equal_in_constant_time(std::string_view a, std::string_view b);
/// Returns `bytes` random bytes from OpenSSL as hex: two digits per byte.
std::string random_hex(std::size_t bytes);

/// Method, path with query as sent, time stamp, nonce and the SHA-256 of the body in hex, separated by line
/// feeds.
std::string canonical_request(std::string_view method, std::string_view path, std::int64_t timestamp,
                              std::string_view nonce, std::string_view body);
/// The lines of its request, the status, and the SHA-256 of the body. So an old answer fits no later request.
std::string canonical_answer(const std::string& request, int status, std::string_view body);

}  // namespace settled
