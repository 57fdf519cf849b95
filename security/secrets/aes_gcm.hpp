// AES-256-GCM. REQUIRES: a key encrypts only one text under each `number`.
#pragma once
#include "domain/digest.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace settled {

/// An encrypted text is longer by this.
inline constexpr std::size_t gcm_tag_size = 16;

/// A key of its own for each purpose: HMAC-SHA256.
Digest derived_key(std::string_view master, std::string_view purpose);

std::string gcm_encrypted(const Digest& key, std::uint64_t number, std::string plain);
/// Throws SecurityError if a byte was changed.
std::string gcm_decrypted(const Digest& key, std::uint64_t number, std::string encrypted);
}  // namespace settled
