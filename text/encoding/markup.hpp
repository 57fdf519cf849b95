// Text within XML or HTML.
#pragma once
#include <string>
#include <string_view>

namespace settled {

/// For the content of an element, or an attribute in double quotes.
inline std::string markup_escaped(std::string_view text) {
  std::string out;
  for (const char& c : text)
    out += c == '&'   ? "&amp;"
           : c == '<' ? "&lt;"
           : c == '>' ? "&gt;"
           : c == '"' ? "&quot;"
                      : std::string_view(&c, 1);
  return out;
}

}  // namespace settled
