// Why an order is held for people, and what their release covers.
#pragma once
#include "domain/settlements/settlement.hpp"

namespace settled {

/// Both reasons as one text. Either may be empty.
Text and_also(Text first, Text second);
/// True if this phrase of the catalogue is among its reasons.
bool is_held_for(const Settlement& s, std::string_view phrase);
/// True if it is its only one.
bool is_held_only_for(const Settlement& s, std::string_view phrase);
/// The line of an approved text that says why the order is held. Its other lines have words of clients.
std::string_view reasons_in(std::string_view shown);
/// True if the hit stands in a text that two people have approved. Its line in the list may have changed.
bool was_shown(const Text& hit, std::string_view approved);

/// The reason of an order that `client` has sent above the sum of its participant's own rule. `of_house`:
/// what the house's people decide first. May be empty.
Text for_own_second_person(const std::string& client, const std::string& participant, Text of_house = {});
struct OwnRequest {
  std::string client, participant;
};
/// Nothing: it does not wait for its participant's second person, now or after the house's.
std::optional<OwnRequest> own_request_of(const Settlement& s);
/// True if that person is all it waits for.
bool awaits_own_second_person(const Settlement& s);

}  // namespace settled
