// The encodings in which people save text, as UTF-8.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

namespace settled {

enum class Encoding : std::uint8_t {
  utf8,
  utf16_little,  // "Unicode text" of Excel, and the files of PowerShell
  utf16_big,
  windows,  // Windows-1252, which includes ISO-8859-1
  latin9,   // ISO-8859-15
};

/// Recognises UTF-16 by its byte order mark, or by the zero byte beside the first character. All else is
/// `utf8`.
Encoding encoding_by_start(std::string_view start);

/// Converts a text piece by piece. A piece may end inside a character.
class Utf8From {
 public:
  explicit Utf8From(Encoding encoding) : encoding_(encoding) {}
  /// What is no character becomes U+FFFD, and so does half a character at the end of the `last` piece. Bytes
  /// that are said to be UTF-8 are not checked.
  std::string convert(std::string_view piece, bool last = true);

 private:
  Encoding encoding_;
  std::string rest_;  // the start of a character, at the end of the piece before
};

/// The text itself if it is UTF-8. Otherwise it is read as Windows-1252, which older spreadsheets write.
std::string utf8_or_windows(std::string text);

inline constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";

}  // namespace settled
