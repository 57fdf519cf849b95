#include "api/front/shared_front.hpp"

#include "text/catalogue/accounts.hpp"
#include "text/catalogue/requests.hpp"

namespace settled {
namespace {
Problem service_is_full(MoneyState doubt) {
  auto problem = declined(
      {Errc::overloaded, "", doubt == MoneyState::doubt ? say_account("busy_same_key") : say_account("busy")},
      doubt);
  problem.retry_after = 1;
  return problem;
}

Problem share_is_full(MoneyState doubt) {
  auto problem = declined({Errc::overloaded, "", say_request("share_of_requests")}, doubt);
  problem.retry_after = 1;
  return problem;
}
}  // namespace

std::string share_of(const Client& client, const CheckedToken* token) {
  return token && token->grant ? client.participant + "/checkout" : client.only_owner();
}

std::string SharedFront::share_of(const std::optional<Digest>& key, std::string_view text) const {
  if (const auto client = key ? keys->find(*key, now()).client : nullptr) return client->only_owner();
  if (!looks_like_token(text)) return std::string(share_of_strangers);
  const auto token = check_token(text, tokens, *keys, now());
  return token ? settled::share_of(*token->client, &*token) : std::string(share_of_strangers);
}

void SharedFront::let_in(Requester& requester, std::string_view share, std::size_t new_orders) const {
  requester.of_share = requests.take(share);
  if (new_orders > 0) requester.place = backlog->take_place(new_orders, orders.take(share, new_orders));
}

std::optional<Problem> SharedFront::closed_to(MoneyState doubt, std::string_view share) const {
  if (draining)
    return declined({Errc::shutting_down, "",
                     doubt == MoneyState::doubt ? say_account("stopping_same_key") : say_account("stopping")},
                    doubt);
  if (*pending >= limits.pending_max) return service_is_full(doubt);
  if (!requests.has_room(share)) return share_is_full(doubt);
  return std::nullopt;
}

std::optional<Problem> SharedFront::backlog_full(std::string_view share) const {
  if (!orders.has_room(share)) return share_is_full(MoneyState::doubt);
  if (backlog->waits_longer_than(limits.backlog_max) || backlog->has_more_than(limits.backlog_orders_max))
    return service_is_full(MoneyState::doubt);
  return std::nullopt;
}
}  // namespace settled
