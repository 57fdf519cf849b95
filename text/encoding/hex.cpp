#include "text/encoding/hex.hpp"

#include <array>

namespace settled {
namespace {
constexpr std::string_view lower = "0123456789abcdef", upper = "0123456789ABCDEF";

void append(std::string& out, unsigned char byte, std::string_view digits) {
  out += digits[byte >> 4U];
  out += digits[byte & 15U];
}

// A table, because the processor cannot predict which digits of an id are letters.
constexpr auto hex_values = [] {
  std::array<int, 256> values{};
  values.fill(-1);
  for (const std::string_view digits : {"0123456789abcdef", "0123456789ABCDEF"})
    for (int value = 0; const char digit : digits) values.at(static_cast<unsigned char>(digit)) = value++;
  return values;
}();
constexpr int hex_value(char c) { return hex_values[static_cast<unsigned char>(c)]; }
}  // namespace

std::string hex_of(std::span<const std::uint8_t> bytes) {
  std::string out;
  out.reserve(2 * bytes.size());
  for (const auto byte : bytes) append(out, byte, lower);
  return out;
}

bool read_hex(std::string_view hex, std::span<std::uint8_t> bytes) {
  if (hex.size() != 2 * bytes.size()) return false;
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    const int high = hex_value(hex[2 * i]), low = hex_value(hex[2 * i + 1]);
    if (high < 0 || low < 0) return false;
    bytes[i] = static_cast<std::uint8_t>(high << 4 | low);
  }
  return true;
}

std::string percent_encoded(std::string_view text) {
  std::string out;
  for (const char c : text) {
    const bool plain = (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
                       c == '-' || c == '.' || c == '_' || c == '~';
    if (plain)
      out += c;
    else
      append(out += '%', static_cast<unsigned char>(c), upper);
  }
  return out;
}

std::uint64_t stable_hash(std::string_view text) {
  std::uint64_t hash = 0xcbf29ce484222325U;
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3U;
  return hash;
}

std::string stable_hash_text(std::string_view text) {
  auto hash = stable_hash(text);
  std::string out(16, '0');
  for (auto it = out.rbegin(); it != out.rend(); ++it, hash >>= 4) *it = lower[hash & 15U];
  return out;
}
}  // namespace settled
