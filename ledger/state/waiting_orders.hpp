// Which orders wait without a hold, in which sequence they get their turn, and how many one client may have.
#pragma once
#include "ledger/commit/ledger_store.hpp"

#include <compare>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace settled {

class WaitingOrders {
 public:
  explicit WaitingOrders(WaitingLimits limits) : limits_(limits) {}

  /// REQUIRES: the order is PENDING or VALIDATING, and not among them.
  void add(const Settlement& s);
  /// Does nothing if the order is not among them.
  void remove(const Settlement& s);

  /// PENDING orders: the most urgent first, then the oldest.
  std::vector<SettlementId> in_turn() const;
  /// A page of them. `after` need not wait any more; without an id the page is the first.
  std::vector<SettlementId> in_turn(const Settlement& after, std::size_t most) const;
  /// VALIDATING orders: two people must decide on them. In no particular sequence.
  const std::unordered_set<SettlementId>& under_review() const { return under_review_; }

  std::size_t size() const { return queue_.size() + under_review_.size(); }

  /// Why this client may not have one more order that waits.
  std::optional<Refusal> no_room_for(const std::string& client) const;

 private:
  struct Place {
    int rank = 0;  // smaller: more urgent
    SettlementId id;
    auto operator<=>(const Place&) const = default;
  };
  static Place place_of(const Settlement& s) { return {-static_cast<int>(s.order.priority), s.id}; }

  WaitingLimits limits_;
  std::set<Place> queue_;
  std::unordered_set<SettlementId> under_review_;
  std::unordered_map<std::string, std::size_t> of_client_;
};

}  // namespace settled
