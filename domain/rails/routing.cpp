#include "domain/rails/routing.hpp"

#include "domain/bank.hpp"
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/settlements/kinds.hpp"

#include <algorithm>

namespace settled {
bool serves(const RailRule& rail, const SettlementOrder& order) {
  const auto& other = outer_party(order).bank;
  const auto allows = [](const auto& all, auto one) {
    return all.empty() || std::ranges::count(all, one) > 0;
  };
  return std::ranges::any_of(rail.banks,
                             [&](const std::string& b) { return b == "*" || one_bank(b, other); }) &&
         !rail.terms.only_reads && (!rail.on_us || order.flow == Flow::between_banks) &&
         allows(rail.methods, order.method) && allows(rail.terms.flows, order.flow);
}

bool may_carry(const RailRule& rail, const SettlementOrder& order) {
  if (from_treasury(order)) return rail.open && !rail.terms.payouts.bank.empty();
  const bool in = collects(order);
  const auto& wished = outer_party(order).bank;
  return rail.open && rail.wallets && (in ? rail.collects : rail.pays) &&
         (!outer_party(order).id || rail.any_party) &&
         (wished.empty() || std::find(rail.banks.begin(), rail.banks.end(), wished) != rail.banks.end());
}

std::vector<std::string> carried_by(const RailRule& rail) {
  if (rail.terms.only_reads) return {};
  if (rail.wallets) return {"wallets"};
  std::vector<std::string> all;
  if (rail.terms.flows.empty() || std::ranges::count(rail.terms.flows, Flow::between_banks) > 0)
    all.emplace_back("settlements");
  if (!rail.terms.payouts.bank.empty()) all.emplace_back("payouts");
  return all;
}

Method method_within_reach(const std::vector<RailRule>& rails, SettlementOrder order) {
  const auto has_rail = [&](Method method) {
    order.method = method;
    return std::ranges::any_of(rails, [&](const RailRule& rail) {
      return may_carry(rail, order) && serves(rail, order) &&
             (method != Method::SEPA || !rail.terms.takes_files ||
              in_sepa(rail.terms.payouts.bank.substr(4, 2)));
    });
  };
  return !has_rail(Method::SEPA) && has_rail(Method::SWIFT) ? Method::SWIFT : Method::SEPA;
}

bool stand_in_for_each_other(const RailRule& a, const RailRule& b) {
  const auto same = [](const std::string& x, const std::string& y) {
    return x == "*" || y == "*" || one_bank(x, y);
  };
  return a.stands_in && b.stands_in && a.connector != b.connector && a.wallets == b.wallets &&
         std::find_first_of(a.banks.begin(), a.banks.end(), b.banks.begin(), b.banks.end(), same) !=
             a.banks.end();
}

std::optional<std::size_t> route(const std::vector<RailRule>& rails, const SettlementOrder& order,
                                 const RailWorks& works) {
  if (needs_no_rail(order)) return std::nullopt;
  const auto turn = [&](std::size_t i) {
    return std::tuple(rails[i].rank, std::string_view(rails[i].tie), i);
  };
  const auto first_behind = [&](std::optional<std::size_t> tried) {
    std::optional<std::size_t> best;
    for (std::size_t i = 0; i < rails.size(); ++i) {
      const RailRule& rail = rails[i];
      if (tried && (!rail.stands_in || turn(i) <= turn(*tried))) continue;
      if (best && turn(*best) < turn(i)) continue;
      if (at_operators(order) ? may_carry(rail, order) : rail.open && !rail.wallets && serves(rail, order))
        best = i;
    }
    return best;
  };
  const auto first = first_behind(std::nullopt);
  if (!first && reverses(order))
    for (std::size_t i = 0; i < rails.size(); ++i)
      if (rails[i].drains && !rails[i].wallets && serves(rails[i], order)) return i;
  if (!first || !works || !rails[*first].stands_in) return first;
  for (auto one = first; one; one = first_behind(one))
    if (works(rails[*one].connector)) return one;
  return first;
}

std::size_t room_on_rail(const std::vector<RailRule>& rails, const std::vector<std::size_t>& load,
                         std::size_t which, std::size_t most) {
  const auto sending = static_cast<std::size_t>(std::count_if(
      rails.begin(), rails.end(), [](const RailRule& rail) { return rail.open && !rail.on_us; }));
  const std::size_t share = sending == 0 ? 0 : most / 2 / sending;
  // What stays in our ledger needs its place for one commit only. So its reserve comes on top of `most`.
  std::size_t shared = most - share * sending;
  for (std::size_t i = 0; i < load.size(); ++i)
    shared -= std::min(shared, load[i] - std::min(load[i], share));
  return share - std::min(share, load.at(which)) + shared;
}
}  // namespace settled
