// Checks that a text for people has no invisible characters.
#pragma once
#include "text/text.hpp"

#include <string>
#include <string_view>

namespace settled {

/// Returns why people cannot read or compare this text: it is not UTF-8, contains a control character or an
/// invisible one such as U+202E, or is blank. Returns an empty text if they can. Invisible characters, and
/// characters that change the direction of writing, make different texts look the same. An empty text is
/// accepted.
Text hidden_in(std::string_view text);

/// Without blanks of any kind, line ends and invisible characters at both ends.
std::string_view without_outer_blanks(std::string_view text);
/// Each kind of blank, tab and line end becomes ' ', and invisible characters are left out.
std::string with_plain_blanks(std::string_view text);

/// Each tab and line end becomes a blank.
std::string in_one_line(std::string text);

/// Only characters that a header of HTTP carries unchanged through every client and proxy: ASCII without
/// blanks and control characters. True for an empty text.
bool visible_ascii(std::string_view text);

}  // namespace settled
