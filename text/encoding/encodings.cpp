#include "text/encoding/encodings.hpp"

#include "text/encoding/utf8.hpp"

#include <array>

namespace settled {
namespace {
constexpr char32_t replacement_character = 0xFFFD;

char32_t of_windows(unsigned char byte) {
  // 0x80 to 0x9F; the other bytes are the code points of Latin-1.
  constexpr std::array<char32_t, 32> special{0x20AC, 0xFFFD, 0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021,
                                             0x02C6, 0x2030, 0x0160, 0x2039, 0x0152, 0xFFFD, 0x017D, 0xFFFD,
                                             0xFFFD, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022, 0x2013, 0x2014,
                                             0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0xFFFD, 0x017E, 0x0178};
  return byte >= 0x80 && byte < 0xA0 ? special.at(byte - 0x80U) : char32_t{byte};
}

char32_t of_latin9(unsigned char byte) {
  constexpr std::u32string_view latin1 = U"¤¦¨´¸¼½¾", latin9 = U"€ŠšŽžŒœŸ";
  const auto at = latin1.find(char32_t{byte});
  return at == latin1.npos ? char32_t{byte} : latin9[at];
}
}  // namespace

Encoding encoding_by_start(std::string_view start) {
  if (start.starts_with("\xFF\xFE")) return Encoding::utf16_little;
  if (start.starts_with("\xFE\xFF")) return Encoding::utf16_big;
  if (start.size() < 2 || (start[0] == '\0') == (start[1] == '\0')) return Encoding::utf8;
  return start[0] == '\0' ? Encoding::utf16_big : Encoding::utf16_little;
}

std::string Utf8From::convert(std::string_view piece, bool last) {
  if (encoding_ == Encoding::utf8) return std::string(piece);
  if (encoding_ == Encoding::utf16_little || encoding_ == Encoding::utf16_big) {
    rest_ += piece;
    return from_utf16(last);
  }
  std::string text;
  text.reserve(piece.size() + piece.size() / 8);
  for (const char c : piece) {
    const auto byte = static_cast<unsigned char>(c);
    append_utf8(text, encoding_ == Encoding::windows ? of_windows(byte) : of_latin9(byte));
  }
  return text;
}

std::string Utf8From::from_utf16(bool last) {
  const std::size_t high = encoding_ == Encoding::utf16_big ? 0 : 1;
  const auto unit = [&](std::size_t at) {
    return static_cast<char32_t>(static_cast<unsigned char>(rest_[at + high]) << 8U |
                                 static_cast<unsigned char>(rest_[at + 1 - high]));
  };
  std::string text;
  std::size_t at = 0;
  for (; at + 2 <= rest_.size(); at += 2) {
    char32_t c = unit(at);
    if (c >= 0xD800 && c < 0xDC00) {
      if (at + 4 > rest_.size()) break;
      if (const char32_t low = unit(at + 2); low >= 0xDC00 && low < 0xE000) {
        c = 0x10000 + ((c - 0xD800) << 10U) + (low - 0xDC00);
        at += 2;
      }
    }
    append_utf8(text, c >= 0xD800 && c < 0xE000 ? replacement_character : c);
  }
  rest_.erase(0, at);
  if (last && !rest_.empty()) {
    append_utf8(text, replacement_character);
    rest_.clear();
  }
  return text;
}

std::string utf8_or_windows(std::string text) {
  if (!valid_utf8(text)) text = Utf8From(Encoding::windows).convert(text);
  return text;
}
}  // namespace settled
