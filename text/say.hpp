// How a text is made of a catalogue and values:
//
//   say_order("bank_suspended", bic)
//
// The compiler refuses an id that the catalogue does not have, and a wrong number of values. The values come
// in the order in which the English words name the slots. ⚠ So if you change that order, change the calls. A
// slot may stand twice, and other languages may name the slots in another order.
// tests/text/catalogue_test.cpp checks that all languages have the same slots.
//
// The words stand in text/catalogue/orders.cpp, as `order_catalogue`. cmake/catalogue.cmake makes the header
// "text/catalogue/orders.hpp" of that file, in the build folder. The header declares `say_order`.
#pragma once
#include "text/text.hpp"

#include <algorithm>
#include <array>
#include <concepts>
#include <span>
#include <utility>

namespace settled {

/// The names of the slots, in the order in which the words name them first.
std::vector<std::string_view> slots_of(std::string_view words);

/// Returns the phrase with an id that is put together at run time. Throws std::out_of_range if there is none.
const Phrase& phrase_in(std::span<const Phrase> phrases, std::string_view id);

/// What a caller must know of a phrase. It stays the same when the phrase is reworded.
struct PhraseShape {
  const char* id;
  std::size_t slots;
};

/// The shapes of a catalogue's phrases, in their order. The catalogue's header specialises this.
template <const auto& phrases>
inline constexpr std::array<PhraseShape, 0> shapes_of{};

/// The id of a phrase of this catalogue with this number of slots. The compiler looks it up.
template <const auto& phrases, std::size_t values>
struct PhraseWith {
  consteval PhraseWith(const char* id) {
    // The compiler interprets this for each of thousands of calls, and a plain loop takes it the fewest
    // steps.
    const PhraseShape* const first = shapes_of<phrases>.data();
    const PhraseShape* const end = first + shapes_of<phrases>.size();
    const PhraseShape* shape = first;
    while (shape != end && __builtin_strcmp(shape->id, id) != 0) ++shape;
    if (shape == end) throw "the catalogue has no phrase with this id";
    if (shape->slots != values) throw "the phrase has another number of slots";
    phrase = phrases.data() + (shape - first);
  }
  const Phrase* phrase = nullptr;
};

inline Text as_value(Text text) { return text; }
inline Text as_value(std::string_view text) { return verbatim(std::string(text)); }
inline Text as_value(std::integral auto number) { return verbatim(std::to_string(number)); }

/// Makes texts of one catalogue. The values are texts, names or whole numbers, already in the form for
/// people.
template <const auto& phrases>
struct Says {
  template <class... Values>
  Text operator()(PhraseWith<phrases, sizeof...(Values)> phrase, Values&&... values) const {
    std::vector<Text> all;
    all.reserve(sizeof...(Values));
    (all.push_back(as_value(std::forward<Values>(values))), ...);
    return {*phrase.phrase, std::move(all)};
  }
};

}  // namespace settled
