#include "text/say.hpp"

#include <stdexcept>

namespace settled {

std::vector<std::string_view> slots_of(std::string_view words) {
  std::vector<std::string_view> slots;
  for (auto open = words.find('{'); open != words.npos; open = words.find('{', open + 1)) {
    const auto slot = words.substr(open + 1, words.find('}', open) - open - 1);
    if (!std::ranges::contains(slots, slot)) slots.push_back(slot);
  }
  return slots;
}

const Phrase& phrase_in(std::span<const Phrase> phrases, std::string_view id) {
  const auto found = std::ranges::find(phrases, id, &Phrase::id);
  if (found == phrases.end()) throw std::out_of_range("no phrase " + std::string(id));
  return *found;
}

}  // namespace settled
