#include "domain/rails/routing.hpp"

#include "domain/bank.hpp"
#include "domain/settlements/kinds.hpp"

#include <algorithm>

namespace settled {
bool may_carry(const RailRule& rail, const SettlementOrder& order) {
  const bool in = collects(order);
  const auto& wished = outer_party(order).bank;
  return rail.wallets && (in ? rail.collects : rail.pays) && (!order.payee.id || rail.any_party) &&
         (wished.empty() || std::find(rail.banks.begin(), rail.banks.end(), wished) != rail.banks.end());
}

std::optional<std::size_t> route(const std::vector<RailRule>& rails, const SettlementOrder& order) {
  const auto& other = outer_party(order).bank;
  const auto serves = [&](const RailRule& rail) {
    const bool bank = std::any_of(rail.banks.begin(), rail.banks.end(),
                                  [&](const std::string& b) { return b == "*" || one_bank(b, other); });
    return bank && (!rail.on_us || order.flow == Flow::between_banks) &&
           (rail.methods.empty() ||
            std::find(rail.methods.begin(), rail.methods.end(), order.method) != rail.methods.end());
  };
  if (stays_inside(order)) return std::nullopt;
  const auto found = std::find_if(rails.begin(), rails.end(), [&](const RailRule& rail) {
    return at_operators(order) ? may_carry(rail, order) : !rail.wallets && serves(rail);
  });
  if (found == rails.end()) return std::nullopt;
  return static_cast<std::size_t>(found - rails.begin());
}

std::size_t room_on_rail(const std::vector<RailRule>& rails, const std::vector<std::size_t>& load,
                         std::size_t which, std::size_t most) {
  const auto sending = static_cast<std::size_t>(
      std::count_if(rails.begin(), rails.end(), [](const RailRule& rail) { return !rail.on_us; }));
  const std::size_t share = sending == 0 ? 0 : most / 2 / sending;
  // What stays in our ledger needs its place for one commit only. So its reserve comes on top of `most`.
  std::size_t shared = most - share * sending;
  for (std::size_t i = 0; i < load.size(); ++i)
    shared -= std::min(shared, load[i] - std::min(load[i], share));
  return share - std::min(share, load.at(which)) + shared;
}
}  // namespace settled
