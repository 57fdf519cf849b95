#include "text/encoding/plain_text.hpp"

#include "text/catalogue/general.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdio>
#include <utility>

namespace settled {
namespace {
struct Range {
  char32_t first, last;
};
bool among(const auto& ranges, char32_t c) {
  return std::any_of(ranges.begin(), ranges.end(),
                     [c](const Range& range) { return c >= range.first && c <= range.last; });
}

constexpr std::array controls{Range{0x00, 0x1F}, Range{0x7F, 0x9F}};
/// Soft hyphen, zero-width and joining characters, marks for the direction of writing, separators of lines
/// and paragraphs, byte order mark, annotations, tags.
constexpr std::array unseen{Range{0xAD, 0xAD},     Range{0x61C, 0x61C},   Range{0x180E, 0x180E},
                            Range{0x200B, 0x200F}, Range{0x2028, 0x202E}, Range{0x2060, 0x206F},
                            Range{0xFEFF, 0xFEFF}, Range{0xFFF9, 0xFFFB}, Range{0xE0000, 0xE007F}};
constexpr std::array blanks{Range{0x20, 0x20},     Range{0xA0, 0xA0},     Range{0x1680, 0x1680},
                            Range{0x2000, 0x200A}, Range{0x202F, 0x202F}, Range{0x205F, 0x205F},
                            Range{0x3000, 0x3000}};

enum class Seen : std::uint8_t { visible, blank, invisible };
/// Of the character at the start of `text`, and its bytes. A byte that is not UTF-8 is visible.
std::pair<Seen, std::size_t> first_character(std::string_view text) {
  if (static_cast<unsigned char>(text[0]) < 0x80)
    return {text[0] == ' ' || (text[0] >= '\t' && text[0] <= '\r') ? Seen::blank : Seen::visible, 1};
  const auto size = utf8_length(text);
  if (size == 0) return {Seen::visible, 1};
  const char32_t c = decode_utf8(text.substr(0, size)).value_or(U"?").front();
  return {among(blanks, c) ? Seen::blank : among(unseen, c) ? Seen::invisible : Seen::visible, size};
}
}  // namespace

Text hidden_in(std::string_view utf8) {
  if (visible_ascii(utf8)) return {};
  const auto text = decode_utf8(utf8);
  if (!text) return say("not_utf8");
  for (const char32_t c : *text) {
    if (among(controls, c)) return say("control_character");
    if (!among(unseen, c)) continue;
    std::array<char, 16> name{};
    std::snprintf(name.data(), name.size(), "U+%04X", static_cast<unsigned>(c));
    return say("invisible_character", name.data());
  }
  const bool blank = std::all_of(text->begin(), text->end(), [](char32_t c) { return among(blanks, c); });
  return blank && !text->empty() ? say("blank_text") : Text();
}

std::string_view without_outer_blanks(std::string_view text) {
  if (text.empty() || (visible_ascii(text.substr(0, 1)) && visible_ascii(text.substr(text.size() - 1))))
    return text;
  std::size_t begin = text.size(), end = text.size();
  for (std::size_t at = 0; at < text.size();) {
    const auto [seen, size] = first_character(text.substr(at));
    if (seen == Seen::visible) {
      begin = std::min(begin, at);
      end = at + size;
    }
    at += size;
  }
  return text.substr(begin, end - begin);
}

std::string with_plain_blanks(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    const auto [seen, size] = first_character(text);
    if (seen != Seen::invisible) plain += seen == Seen::blank ? " " : text.substr(0, size);
    text.remove_prefix(size);
  }
  return plain;
}

std::string in_one_line(std::string text) {
  for (char& c : text) c = c == '\n' || c == '\r' || c == '\t' ? ' ' : c;
  return text;
}

bool visible_ascii(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c < 127; });
}
}  // namespace settled
