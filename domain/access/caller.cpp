#include "domain/access/caller.hpp"

#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"

namespace settled {

std::optional<Refusal> cannot_be_second(const Caller& second, const std::string& first, Micros asked_at) {
  if (second.client == first)
    return Refusal{Errc::same_person, "", say_decision("same_person"), say_decision("key_of_another_person")};
  for (const auto& other : second.same_hands)
    if (other.client == first && asked_at <= other.until)
      return Refusal{Errc::same_person, "header:X-API-Key",
                     second.key_made_by == first ? say_control("key_made_by_asker", second.key, first)
                                                 : say_control("made_key_of_asker", second.client, first),
                     say_control("key_of_two_halves")};
  return std::nullopt;
}
}  // namespace settled
