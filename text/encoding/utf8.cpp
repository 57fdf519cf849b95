#include "text/encoding/utf8.hpp"

#include "text/encoding/plain_text.hpp"

#include <algorithm>

namespace settled {
namespace {
bool control(char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; }

/// A letter goes before it, because hidden_in refuses a text of blanks only.
bool cannot_be_shown(std::string_view character) { return !hidden_in('x' + std::string(character)).empty(); }
}  // namespace

std::size_t utf8_length(std::string_view bytes, std::size_t at) {
  const auto byte = [&](std::size_t i) {
    return at + i < bytes.size() ? static_cast<unsigned char>(bytes[at + i]) : 0U;
  };
  const auto follows = [&](std::size_t i, unsigned least = 0x80, unsigned most = 0xBF) {
    return byte(i) >= least && byte(i) <= most;
  };
  const unsigned lead = byte(0);
  if (lead < 0x80) return at < bytes.size() ? 1 : 0;
  if (lead >= 0xC2 && lead <= 0xDF) return follows(1) ? 2 : 0;
  if (lead >= 0xE0 && lead <= 0xEF)  // E0: no overlong form; ED: no surrogate
    return follows(1, lead == 0xE0 ? 0xA0 : 0x80, lead == 0xED ? 0x9F : 0xBF) && follows(2) ? 3 : 0;
  if (lead >= 0xF0 && lead <= 0xF4)
    return follows(1, lead == 0xF0 ? 0x90 : 0x80, lead == 0xF4 ? 0x8F : 0xBF) && follows(2) && follows(3) ? 4
                                                                                                          : 0;
  return 0;
}

bool valid_utf8(std::string_view bytes) {
  for (std::size_t at = 0; at < bytes.size();) {
    const auto length = utf8_length(bytes, at);
    if (length == 0) return false;
    at += length;
  }
  return true;
}

std::optional<std::u32string> decode_utf8(std::string_view bytes) {
  std::u32string out;
  out.reserve(bytes.size());
  for (std::size_t at = 0; at < bytes.size();) {
    const auto length = utf8_length(bytes, at);
    if (length == 0) return std::nullopt;
    const auto byte = [&](std::size_t i) {
      return static_cast<char32_t>(static_cast<unsigned char>(bytes[at + i]));
    };
    char32_t c = length == 1 ? byte(0) : byte(0) & (0x7FU >> length);
    for (std::size_t i = 1; i < length; ++i) c = c << 6 | (byte(i) & 0x3F);
    out.push_back(c);
    at += length;
  }
  return out;
}

void append_utf8(std::string& out, char32_t c) {
  const auto put = [&out](char32_t bits) {
    out.push_back(static_cast<char>(static_cast<unsigned char>(bits)));
  };
  if (c < 0x80) return put(c);
  if (c < 0x800) {
    put(0xC0 | c >> 6);
  } else {
    if (c < 0x10000) {
      put(0xE0 | c >> 12);
    } else {
      put(0xF0 | c >> 18);
      put(0x80 | (c >> 12 & 0x3F));
    }
    put(0x80 | (c >> 6 & 0x3F));
  }
  put(0x80 | (c & 0x3F));
}

std::size_t character_count(std::string_view text) {
  return static_cast<std::size_t>(
      std::count_if(text.begin(), text.end(), [](char c) { return (c & 0xC0) != 0x80; }));
}

bool has_control(std::string_view bytes) { return std::any_of(bytes.begin(), bytes.end(), control); }

std::string excerpt(std::string_view value) {
  constexpr std::size_t longest = 40;
  std::string out;
  std::size_t at = 0;
  while (at < value.size()) {
    const auto length = utf8_length(value, at);
    if (at + std::max<std::size_t>(length, 1) > longest) break;
    if (length == 0 || cannot_be_shown(value.substr(at, length)))
      out += '?';
    else
      out += value.substr(at, length);
    at += std::max<std::size_t>(length, 1);
  }
  if (at < value.size()) out += "…";
  return out;
}

std::string quoted(std::string_view value) { return '"' + excerpt(value) + '"'; }
}  // namespace settled
