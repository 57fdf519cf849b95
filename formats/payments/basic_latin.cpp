#include "formats/payments/basic_latin.hpp"

#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {

bool is_basic(char32_t c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         std::u32string_view(U"/-?:().,'+ ").find(c) != std::u32string_view::npos;
}

}  // namespace

BasicLatin in_basic_latin(std::string_view text) {
  constexpr std::u32string_view signs = U"&_‐‑–—\"’‘ʼ`´“”«»;[]!°\u00A0\u202F";
  constexpr std::string_view written_as = "+-----'''''''''',().o  ";
  static_assert(signs.size() == written_as.size());
  if (std::ranges::all_of(text, [](unsigned char c) { return is_basic(c); })) return {std::string(text), {}};

  BasicLatin out;
  for (const char32_t c : decode_utf8(text).value_or(U"\uFFFD")) {
    std::string letters;
    if (is_basic(c)) {
      out.text += static_cast<char>(c);
    } else if (const auto sign = signs.find(c); sign != signs.npos) {
      out.text += written_as[sign];
    } else if (append_folded(letters, c) && visible_ascii(letters)) {
      for (const char letter : letters)
        out.text += is_capital_letter(c) ? static_cast<char>(letter - 'a' + 'A') : letter;
    } else {
      out.text += '.';
      if (out.lost.empty()) append_utf8(out.lost, c);
    }
  }
  return out;
}
}  // namespace settled
