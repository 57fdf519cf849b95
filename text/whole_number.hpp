// Numbers as programs write them.
#pragma once
#include <charconv>
#include <optional>
#include <string_view>

namespace settled {

/// Nothing unless the whole text is a number that fits.
template <class Number>
std::optional<Number> whole_number_in(std::string_view text) {
  Number value{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return value;
}

}  // namespace settled
