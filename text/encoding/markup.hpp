// Text within XML or HTML.
#pragma once
#include <string>
#include <string_view>

namespace settled {

/// What XML cannot hold becomes U+FFFD: control characters, U+FFFE, U+FFFF, and bytes that are not UTF-8.
std::string xml_characters(std::string_view text);

/// The same, for the content of an element or an attribute in double quotes.
std::string markup_escaped(std::string_view text);

}  // namespace settled
