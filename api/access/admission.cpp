#include "api/access/admission.hpp"

#include "api/access/key_ring.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/requests.hpp"

namespace settled {

Result<std::shared_ptr<const Client>> client_of(const KeyRing& keys, const std::optional<Digest>& key,
                                                Micros now) {
  auto found = key ? keys.find(*key, now) : KeyRing::Found{nullptr, say_request("api_key_missing")};
  if (!found.client)
    return Refusal{Errc::unauthorized, "", std::move(found.why_not), say_request("api_key_form")};
  return std::move(found.client);
}

Refusal without_scope(const Client& client, Scope scope) {
  if (client.key_only_reads)
    return {Errc::forbidden, "", say_control("key_only_reads", client.acting.key, client.acting.key_made_by),
            say_control("key_by_two_people", client.id)};
  return {Errc::forbidden, "", say_request("no_scope", client.id, to_string(scope)),
          say_request("client_with_scope")};
}

std::optional<Refusal> not_admitted(const Client& client, Needs needs, bool by_person) {
  const bool within_reach = client.participant == house || for_participants(needs.scope) || needs.for_team;
  const bool needs_no_scope = needs.by_item || (needs.or_own && client.participant != house);
  if (!(within_reach && client.scopes.has(needs.scope)) && !needs_no_scope) {
    if (within_reach) return without_scope(client, needs.scope);
    return Refusal{Errc::forbidden, "", say_request("no_scope", client.id, to_string(needs.scope)),
                   say_request("house_client_with_scope")};
  }
  if (needs.of_house && client.participant != house)
    return Refusal{Errc::forbidden, "", say_payment("for_the_house", client.id, client.participant),
                   say_request("house_client_with_scope")};
  if (by_person && !client.person)
    return Refusal{Errc::forbidden, "", say_request("two_people_decide", client.id),
                   say_decision("key_of_a_person")};
  return std::nullopt;
}

}  // namespace settled
