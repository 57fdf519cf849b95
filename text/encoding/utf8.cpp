#include "text/encoding/utf8.hpp"

#include "text/encoding/plain_text.hpp"

#include <simdjson.h>

#include <algorithm>
#include <array>
#include <span>
#include <utf8proc.h>

namespace settled {
namespace {
bool control(char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; }

/// A letter goes before it, because hidden_in refuses a text of blanks only.
bool cannot_be_shown(std::string_view character) { return !hidden_in('x' + std::string(character)).empty(); }

struct Utf8Character {
  char32_t code_point = 0;
  std::size_t length = 0;  // 0: the bytes are not UTF-8
};

/// REQUIRES: !bytes.empty().
Utf8Character decode_first(std::string_view bytes) {
  const auto* first = reinterpret_cast<const utf8proc_uint8_t*>(bytes.data());
  if (*first < 0x80) return {*first, 1};  // most text is ASCII, and a call costs more than this check
  utf8proc_int32_t code_point = 0;
  const auto length = utf8proc_iterate(first, std::ssize(bytes), &code_point);
  if (length < 0) return {};
  return {static_cast<char32_t>(code_point), static_cast<std::size_t>(length)};
}
}  // namespace

std::size_t utf8_length(std::string_view bytes, std::size_t at) {
  return at < bytes.size() ? decode_first(bytes.substr(at)).length : 0;
}

bool valid_utf8(std::string_view bytes) { return simdjson::validate_utf8(bytes.data(), bytes.size()); }

std::optional<std::u32string> decode_utf8(std::string_view bytes) {
  std::u32string out;
  out.reserve(bytes.size());
  while (!bytes.empty()) {
    const auto [code_point, length] = decode_first(bytes);
    if (length == 0) return std::nullopt;
    out.push_back(code_point);
    bytes.remove_prefix(length);
  }
  return out;
}

void append_utf8(std::string& out, char32_t code_point) {
  if (code_point < 0x80) return out.push_back(static_cast<char>(code_point));
  std::array<utf8proc_uint8_t, 4> bytes{};
  const auto length = utf8proc_encode_char(static_cast<utf8proc_int32_t>(code_point), bytes.data());
  for (const auto byte : std::span(bytes).first(static_cast<std::size_t>(length)))
    out.push_back(static_cast<char>(byte));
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
