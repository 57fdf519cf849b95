#include "ledger/state/waiting_orders.hpp"

#include "domain/access/access.hpp"
#include "text/catalogue/orders.hpp"

namespace settled {

void WaitingOrders::add(const Settlement& s) {
  if (s.status == Status::PENDING)
    queue_.insert(place_of(s));
  else
    under_review_.insert(s.id);
  ++of_client_[std::string(counted_as(s.caller))];
}

void WaitingOrders::remove(const Settlement& s) {
  if (queue_.erase(place_of(s)) + under_review_.erase(s.id) == 0) return;
  const auto of = of_client_.find(std::string(counted_as(s.caller)));
  of->second -= 1;
  if (of->second == 0) of_client_.erase(of);
}

std::vector<SettlementId> WaitingOrders::in_turn() const {
  std::vector<SettlementId> ids;
  ids.reserve(queue_.size());
  for (const Place& place : queue_) ids.push_back(place.id);
  return ids;
}

std::vector<SettlementId> WaitingOrders::in_turn(const Settlement& after, std::size_t most) const {
  std::vector<SettlementId> ids;
  for (auto at = after.id ? queue_.upper_bound(place_of(after)) : queue_.begin();
       at != queue_.end() && ids.size() < most; ++at)
    ids.push_back(at->id);
  return ids;
}

std::optional<Refusal> WaitingOrders::no_room_for(const std::string& client) const {
  const auto of = of_client_.find(std::string(counted_as(client)));
  if (of != of_client_.end() && of->second >= limits_.of_one_client)
    return Refusal{Errc::overloaded, "", say_order("too_many_wait_of_client", limits_.of_one_client)};
  if (size() >= limits_.in_all)
    return Refusal{Errc::overloaded, "", say_order("too_many_wait", limits_.in_all)};
  return std::nullopt;
}
}  // namespace settled
