#pragma once
#include "text/encoding/hex.hpp"

#include <array>
#include <cstdint>
#include <optional>

namespace settled {
using Digest = std::array<std::uint8_t, 32>;  // SHA-256; computed by security/digest.hpp

/// Reads 64 hexadecimal digits.
inline std::optional<Digest> digest_from(std::string_view hex) {
  Digest digest{};
  return read_hex(hex, digest) ? std::optional(digest) : std::nullopt;
}
}  // namespace settled
