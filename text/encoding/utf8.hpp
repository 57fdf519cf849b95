// Checks bytes from outside for UTF-8, counts their characters, and makes them safe to show.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// Returns the number of bytes of the character that starts at `at`. Returns 0 if they are not UTF-8 (RFC
/// 3629: no overlong forms, no surrogates, nothing above U+10FFFF).
std::size_t utf8_length(std::string_view bytes, std::size_t at = 0);
bool valid_utf8(std::string_view bytes);
/// Returns the code points, or nullopt if the bytes are not UTF-8.
std::optional<std::u32string> decode_utf8(std::string_view bytes);
void append_utf8(std::string& out, char32_t code_point);
/// REQUIRES: valid_utf8(text).
std::size_t character_count(std::string_view text);

/// True if there is an ASCII control character (NUL, TAB, line end, DEL …).
bool has_control(std::string_view bytes);
/// Returns the value for use in a sentence: cut after 40 bytes, at the end of a character. Control characters
/// and bytes that are not UTF-8 become '?'.
std::string excerpt(std::string_view value);
/// The same in quotes.
std::string quoted(std::string_view value);

}  // namespace settled
