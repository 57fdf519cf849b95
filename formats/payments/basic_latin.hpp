// The characters that SEPA and SWIFT carry: a-z A-Z 0-9 / - ? : ( ) . , ' + and the blank.
#pragma once
#include <string>
#include <string_view>

namespace settled {

struct BasicLatin {
  std::string text;  // "Aïssatou N’Diaye & Cie" as "Aissatou N'Diaye + Cie"
  std::string lost;  // the first character that has no such form; each became a point
};

BasicLatin in_basic_latin(std::string_view text);
}  // namespace settled
