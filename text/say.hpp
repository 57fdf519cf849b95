// How a text is made of a catalogue and values:
//
//   say_order("bank_suspended", bic)
//
// The compiler refuses an id that the catalogue does not have, and a wrong number of values. The values come
// in the order in which the English words name the slots. ⚠ So if you change that order, change the calls. A
// slot may stand twice, and other languages may name the slots in another order.
// tests/text/catalogue_test.cpp checks that all languages have the same slots.
#pragma once
#include "text/text.hpp"

#include <algorithm>
#include <array>
#include <concepts>
#include <utility>

namespace settled {

/// The names of the slots, in the order in which the words name them first.
constexpr std::vector<std::string_view> slots_of(std::string_view words) {
  std::vector<std::string_view> slots;
  for (auto open = words.find('{'); open != words.npos; open = words.find('{', open + 1)) {
    const auto slot = words.substr(open + 1, words.find('}', open) - open - 1);
    if (std::find(slots.begin(), slots.end(), slot) == slots.end()) slots.push_back(slot);
  }
  return slots;
}

/// The id of a phrase of this catalogue with this number of slots. The compiler looks it up.
template <const auto& phrases, std::size_t values>
struct PhraseWith {
  consteval PhraseWith(const char* id)
      : phrase(std::find_if(phrases.begin(), phrases.end(), [id](const Phrase& p) { return p.id == id; })) {
    if (phrase == phrases.end()) throw "the catalogue has no phrase with this id";
    if (slots_of(phrase->words[0]).size() != values) throw "the phrase has another number of slots";
  }
  const Phrase* phrase;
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
