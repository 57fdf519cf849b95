// One field of a record's value. domain/records/record_fields.hpp has the fields of all kinds.
#pragma once
#include <cstdint>
#include <ranges>
#include <span>
#include <string_view>
#include <vector>

namespace settled {

struct Field {
  /// An amount is a text, and a number is a whole one. `text_by_name` is an object with members of any name.
  enum class Holds : std::uint8_t {
    text,
    number,
    text_or_number,
    flag,
    object,
    text_by_name,
    texts,
    numbers,
    objects
  };
  enum class Need : std::uint8_t { optional, required };

  std::string_view name;
  Holds holds = Holds::text;
  Need need = Need::optional;
  std::string_view meaning;
  std::string_view one_of = {};       // all texts that it may hold, such as "en|fr"
  std::span<const Field> below = {};  // the fields of its object, or of each of its objects
};

inline std::vector<std::string_view> names_of(std::span<const Field> fields) {
  return fields | std::views::transform(&Field::name) | std::ranges::to<std::vector>();
}

}  // namespace settled
