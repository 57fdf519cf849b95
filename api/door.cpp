#include "api/door.hpp"

#include "text/catalogue/accounts.hpp"

namespace settled {
namespace {
Problem service_is_full(MoneyState doubt) {
  auto problem = declined(
      {Errc::overloaded, "", doubt == MoneyState::doubt ? say_account("busy_same_key") : say_account("busy")},
      doubt);
  problem.retry_after = 1;
  return problem;
}
}  // namespace

std::optional<Problem> Door::closed_to(MoneyState doubt) const {
  if (draining)
    return declined({Errc::shutting_down, "",
                     doubt == MoneyState::doubt ? say_account("stopping_same_key") : say_account("stopping")},
                    doubt);
  if (*pending >= limits.tickets_max) return service_is_full(doubt);
  return std::nullopt;
}

std::optional<Problem> Door::no_turn() const {
  if (turn->waits_longer_than(limits.turn_max) || turn->has_more_than(limits.turn_orders_max))
    return service_is_full(MoneyState::doubt);
  return std::nullopt;
}
}  // namespace settled
