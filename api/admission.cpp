#include "api/admission.hpp"

#include "api/key_ring.hpp"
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

std::optional<Refusal> not_admitted(const Client& client, Needs needs, bool by_person) {
  if (!client.scopes.has(needs.scope) && !(needs.or_own && client.participant != house))
    return Refusal{Errc::forbidden, "", say_request("no_scope", client.id, to_string(needs.scope)),
                   client.participant == house || for_participants(needs.scope)
                       ? say_request("client_with_scope")
                       : say_request("house_client_with_scope")};
  if (needs.of_house && client.participant != house)
    return Refusal{Errc::forbidden, "", say_payment("for_the_house", client.id, client.participant),
                   say_request("house_client_with_scope")};
  if (by_person && !client.person)
    return Refusal{Errc::forbidden, "", say_request("two_people_decide", client.id),
                   say_decision("key_of_a_person")};
  return std::nullopt;
}

}  // namespace settled
