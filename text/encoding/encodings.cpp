#include "text/encoding/encodings.hpp"

#include "text/encoding/utf8.hpp"

#include <array>
#include <cerrno>
#include <iconv.h>
#include <map>
#include <memory>
#include <system_error>
#include <utility>

namespace settled {
namespace {
const char* iconv_name(Encoding encoding) {
  switch (encoding) {
    case Encoding::utf8:
      return "UTF-8";
    case Encoding::utf16_little:
      return "UTF-16LE";
    case Encoding::utf16_big:
      return "UTF-16BE";
    case Encoding::windows:
      return "WINDOWS-1252";
    case Encoding::latin9:
      return "ISO-8859-15";
  }
  std::unreachable();
}

/// Returns this thread's converter. It is kept, because opening one costs more than converting a cell of a
/// sheet. None of our encodings has a state, so all texts can share it.
iconv_t converter_from(Encoding encoding) {
  using Converter = std::unique_ptr<void, decltype([](iconv_t opened) { iconv_close(opened); })>;
  thread_local std::map<Encoding, Converter> converters;
  auto& converter = converters[encoding];
  if (!converter) {
    iconv_t opened = iconv_open("UTF-8", iconv_name(encoding));
    if (opened == reinterpret_cast<iconv_t>(-1))
      throw std::system_error(errno, std::generic_category(),
                              std::string("iconv from ") + iconv_name(encoding));
    converter.reset(opened);
  }
  return converter.get();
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
  constexpr std::string_view replacement = "\uFFFD";
  const std::size_t unit = encoding_ == Encoding::utf16_little || encoding_ == Encoding::utf16_big ? 2 : 1;
  iconv_t converter = converter_from(encoding_);
  rest_ += piece;
  char* in = rest_.data();
  std::size_t in_left = rest_.size();
  std::array<char, 16'384> buffer;
  std::string text;
  for (int error = 0; in_left > 0 && error != EINVAL;) {  // EINVAL: the piece ends inside a character
    char* out = buffer.data();
    std::size_t out_left = buffer.size();
    error = iconv(converter, &in, &in_left, &out, &out_left) == static_cast<std::size_t>(-1) ? errno : 0;
    text.append(buffer.data(), out);
    if (error == EILSEQ) {
      text += replacement;
      in += unit;
      in_left -= unit;
    }
  }
  rest_.erase(0, rest_.size() - in_left);
  if (last && !rest_.empty()) {
    text += replacement;
    rest_.clear();
  }
  return text;
}

std::string utf8_or_windows(std::string text) {
  if (!valid_utf8(text)) text = Utf8From(Encoding::windows).convert(text);
  return text;
}
}  // namespace settled
