#include "text/encoding/unicode.hpp"

#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <array>
#include <utf8proc.h>
#include <utility>

namespace settled {
namespace {
/// Letters that Unicode does not decompose, among them those of West African alphabets, as people type them
/// on a keyboard that lacks them.
constexpr auto typed_as = std::to_array<std::pair<char32_t, std::string_view>>(
    {{U'æ', "ae"}, {U'ð', "d"}, {U'ø', "o"}, {U'þ', "th"}, {U'đ', "d"}, {U'ħ', "h"}, {U'ı', "i"},
     {U'ĸ', "k"},  {U'ł', "l"}, {U'ŋ', "n"}, {U'œ', "oe"}, {U'ŧ', "t"}, {U'ƀ', "b"}, {U'ƒ', "f"},
     {U'ƙ', "k"},  {U'ƥ', "p"}, {U'ƭ', "t"}, {U'ƴ', "y"},  {U'ƶ', "z"}, {U'ǝ', "e"}, {U'ɓ', "b"},
     {U'ɔ', "o"},  {U'ɖ', "d"}, {U'ɗ', "d"}, {U'ə', "e"},  {U'ɛ', "e"}, {U'ɠ', "g"}, {U'ɣ', "g"},
     {U'ɤ', "o"},  {U'ɨ', "i"}, {U'ɩ', "i"}, {U'ɲ', "n"},  {U'ʉ', "u"}, {U'ʊ', "u"}, {U'ʋ', "v"}});

bool between(char32_t c, char32_t first, char32_t last) { return c >= first && c <= last; }
utf8proc_category_t category_of(char32_t c) { return utf8proc_category(static_cast<utf8proc_int32_t>(c)); }

/// Accents, and characters that are not visible in a word: soft hyphen, zero-width and direction marks,
/// variation selectors.
bool invisible(char32_t c) {
  const auto category = category_of(c);
  return category == UTF8PROC_CATEGORY_MN || category == UTF8PROC_CATEGORY_ME ||
         category == UTF8PROC_CATEGORY_CF ||
         utf8proc_get_property(static_cast<utf8proc_int32_t>(c))->ignorable;
}

/// Apostrophes and the modifier letters that replace them. They belong to the word: N'Guessan, Kpélé’Tina.
bool apostrophe(char32_t c) {
  return c == '\'' || c == '`' || c == 0x00B4 || between(c, 0x02B0, 0x02FF) || between(c, 0x2018, 0x201B) ||
         c == 0x2032 || c == 0xA78B || c == 0xA78C;
}

/// A character that Unicode has not assigned yet counts as a letter. The Arabic tatweel does not.
bool letter_or_digit(char32_t c) { return category_of(c) <= UTF8PROC_CATEGORY_NO && c != 0x0640; }

/// REQUIRES: the character is decomposed and in lower case.
bool append_plain(std::string& out, char32_t c) {
  if (between(c, 'a', 'z') || between(c, '0', '9')) {
    out.push_back(static_cast<char>(c));
    return true;
  }
  if (apostrophe(c) || (c >= 0x80 && invisible(c))) return true;
  if (c < 0xC0 || !letter_or_digit(c)) return false;
  const auto* const typed =
      std::find_if(typed_as.begin(), typed_as.end(), [&](const auto& one) { return one.first == c; });
  if (typed != typed_as.end())
    out += typed->second;
  else
    append_utf8(out, c);
  return true;
}
}  // namespace

bool append_folded(std::string& out, char32_t c) {
  if (c < 0xC0) return append_plain(out, c >= 'A' && c <= 'Z' ? c + ('a' - 'A') : c);
  if (apostrophe(c) || invisible(c)) return true;
  std::array<utf8proc_int32_t, 18> parts{};  // the longest decomposition of Unicode
  const auto count = utf8proc_decompose_char(
      static_cast<utf8proc_int32_t>(c), parts.data(), parts.size(),
      static_cast<utf8proc_option_t>(UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD), nullptr);
  if (count < 0 || static_cast<std::size_t>(count) > parts.size()) return false;
  // A sign such as ™ or № stands between words, although it decomposes into letters.
  if (!letter_or_digit(c) && count > 1) return false;
  bool in_word = false;
  for (std::size_t i = 0; i < static_cast<std::size_t>(count); ++i)
    in_word = append_plain(out, static_cast<char32_t>(parts.at(i))) || in_word;
  return in_word;
}

std::vector<std::string> folded_words(std::string_view text) {
  std::vector<std::string> words(1);
  for (const char32_t c : decode_utf8(text).value_or(U""))
    if ((apostrophe(c) || !append_folded(words.back(), c)) && !words.back().empty()) words.emplace_back();
  if (words.back().empty()) words.pop_back();
  return words;
}

bool is_capital_letter(char32_t c) { return category_of(c) == UTF8PROC_CATEGORY_LU; }

}  // namespace settled
