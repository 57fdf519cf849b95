// Splits SWIFT's MT messages into their fields, with or without an envelope.
//
// A bank wraps a text after 65 characters, wherever that falls. So a line of a text may begin with "-" or
// with what looks like a tag: the time 12:20:33 may leave ":20:33". The order of the fields decides such a
// line.
#pragma once
#include "domain/refusal.hpp"
#include "formats/pieces.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// Named after their tags.
enum class MtTag : std::uint8_t {
  envelope,  // its text is the type of the message, such as "940", or empty
  end,       // of a message
  reference,
  related,
  account,
  number,
  floor_limit,
  time,
  opening,
  entry,
  information,
  closing,
  available,
  forward,
  total,
  non_swift,
};

struct MtField {
  MtTag kind = MtTag::end;
  std::string_view tag;  // ":60F:"
  std::size_t line = 0;
  std::string text;  // the bytes of the file, with \n between lines
};

/// A field may have so many bytes. The standard allows 390.
inline constexpr std::size_t mt_field_bytes_max = 64 * 1024;

/// True if a line of this text begins with a tag or an envelope.
bool has_mt_fields(std::string_view start);
/// Stops when `take` returns false. Refuses a field or a line that is too long.
std::optional<Refusal> split_mt_fields(const Pieces& text, const std::function<bool(const MtField&)>& take);
Refusal mt_field_too_long(std::size_t line);

}  // namespace settled
