// Hexadecimal digits, percent-encoding, and hashes that never change.
#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace settled {

/// Two lower-case digits for each byte.
std::string hex_of(std::span<const std::uint8_t> bytes);
/// Fills `bytes`. Returns false if `hex` does not have exactly two digits per byte. Reads both cases.
bool read_hex(std::string_view hex, std::span<std::uint8_t> bytes);
/// Encodes a text for a URL. Only ASCII letters, digits and -._~ stay as they are (RFC 3986).
std::string percent_encoded(std::string_view text);

/// FNV-1a: the same in every run and every version. An attacker can find two texts with the same hash.
std::uint64_t stable_hash(std::string_view text);
/// stable_hash as 16 hexadecimal digits.
std::string stable_hash_text(std::string_view text);

}  // namespace settled
