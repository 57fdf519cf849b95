#include "text/encoding/markup.hpp"

#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {

std::string xml_characters(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const auto size = utf8_length(text);
    const auto one = text.substr(0, std::max<std::size_t>(size, 1));
    const bool is_control = size == 1 && one[0] < ' ' && one != "\t" && one != "\n" && one != "\r";
    out += size == 0 || is_control || one == "\xEF\xBF\xBE" || one == "\xEF\xBF\xBF" ? "\uFFFD" : one;
    text.remove_prefix(one.size());
  }
  return out;
}

std::string markup_escaped(std::string_view text) {
  std::string out;
  for (const char& c : xml_characters(text))
    out += c == '&'   ? "&amp;"
           : c == '<' ? "&lt;"
           : c == '>' ? "&gt;"
           : c == '"' ? "&quot;"
                      : std::string_view(&c, 1);
  return out;
}

}  // namespace settled
