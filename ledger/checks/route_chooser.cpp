#include "ledger/checks/route_chooser.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/wallets/fees.hpp"
#include "domain/wallets/providers.hpp"
#include "text/catalogue/payments.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Operators are read from the records at most this often: each payment needs them.
constexpr Micros operators_valid = 1'000'000;

std::int64_t cost_of(const Operator& one, std::int64_t amount) {
  return fee_of(
      {.currency = one.currency, .bands = {{.flat = one.flat_cost, .per_million = one.per_million_cost}}},
      amount);
}

std::string operators_of(const std::vector<WalletRail>& rails) {
  std::string out;
  for (const WalletRail& rail : rails)
    for (const std::string& code : rail.operators) out += (out.empty() ? "" : ", ") + code;
  return out;
}

/// A connector stands by while one with a lower number of priority works for the same operator.
void exclude_standbys(std::vector<PaymentRoute>& ways, const std::vector<WalletRail>& rails) {
  const auto priority = [&](const PaymentRoute& way) {
    return std::find_if(rails.begin(), rails.end(),
                        [&](const WalletRail& rail) { return rail.connector == way.connector; })
        ->priority;
  };
  for (PaymentRoute& way : ways)
    for (const PaymentRoute& other : ways)
      if (&way != &other && way.operator_code == other.operator_code && way.excluded.empty() &&
          other.excluded.empty() && other.working && priority(other) > 0 && priority(other) < priority(way))
        way.excluded = "standby";
}

/// "MTN-GH: amount, TELECEL-GH: no_account"
std::string reasons_of(const RouteChoice& choice) {
  std::string out;
  for (const PaymentRoute& way : choice.ways)
    out += (out.empty() ? "" : ", ") + way.operator_code + ": " + way.excluded;
  return out;
}

bool needs_checkout(const Party& payer) {
  const WalletNetwork* network = network_of(payer.phone, payer.provider);
  return network && network->needs_checkout;
}

/// Names the provider if that is why no way is left.
Refusal no_way(const RouteChoice& choice, const Party& party, const std::string& field) {
  const auto has = [&](auto is_wanted) {
    return std::ranges::any_of(choice.ways, is_wanted, &PaymentRoute::excluded);
  };
  if (has([](const std::string& why) { return why == "checkout"; }))
    return {Errc::no_operator, field,
            say_payment("provider_needs_checkout",
                        provider_named(network_of(party.phone, party.provider)->provider)),
            say_payment("wallet_at_other_provider")};
  if (!party.provider.empty() &&
      !has([](const std::string& why) { return why != "provider" && why != "country" && why != "currency"; }))
    return {Errc::no_operator, field,
            say_payment("provider_not_connected", provider_named(party.provider), party.phone.text()),
            say_payment("wallet_at_other_provider")};
  return {Errc::no_operator, field, say_payment("no_way", reasons_of(choice)),
          say_payment("another_number_or_operator")};
}
}  // namespace

const std::vector<Operator>& RouteChooser::operators_now() const {
  const Micros now = settings_.clock();
  if (operators_.empty() || now - operators_read_at_ >= operators_valid || now < operators_read_at_) {
    operators_ = operators(records_.records(), now);
    operators_read_at_ = now;
  }
  return operators_;
}

PaymentRoute RouteChooser::route_over(const WalletRail& rail, const Operator& one,
                                      const Settlement& s) const {
  const SettlementOrder& order = s.order;
  const Money& amount = order.amount;
  const bool pauses = after_cut_off(one, settings_.clock());
  PaymentRoute way{.connector = rail.connector,
                   .operator_code = one.code,
                   .excluded = {},
                   .working = rail.working && !pauses,
                   .after_cut_off = pauses,
                   .success = rail.success,
                   .answer_ms = rail.answer_ms};
  const Party& party = outer_party(order);
  const auto number = party.id ? std::optional(0) : fit(one, party.phone);
  const bool is_other_provider = !party.provider.empty() && !reaches(one, party.phone, party.provider);
  constexpr int best_fit = 1000;
  way.number = number && !party.provider.empty() && !is_other_provider ? best_fit : number.value_or(0);
  way.cost = cost_of(one, std::min(amount.minor, largest_balance));
  for (const AccountId id : core_.nostros(one.code, amount.currency))
    if (const auto& a = core_.accounts().at(id); a.status == AccountStatus::open)
      way.funds = std::max(way.funds, available(a));
  const auto open_float = [&] {
    const auto all = core_.nostros(one.code, amount.currency);
    return std::any_of(all.begin(), all.end(),
                       [&](AccountId id) { return core_.accounts().at(id).status == AccountStatus::open; });
  };
  if (one.currency != amount.currency)
    way.excluded = "currency";
  else if (!number)
    way.excluded = "country";
  else if (is_other_provider)
    way.excluded = "provider";
  else if (collects(order) && is_aggregator(one.code) && needs_checkout(party))
    way.excluded = "checkout";
  else if (amount.minor < one.min || amount.minor > one.max)
    way.excluded = "amount";
  else if (collects(order) && !rail.collects)
    way.excluded = "cannot_collect";
  else if (!collects(order) && !rail.pays)
    way.excluded = "cannot_pay";
  else if (party.id && !rail.any_party)
    way.excluded = "id_type";
  else if (suspended(rules_, one.code))
    way.excluded = "suspended";
  else if ((' ' + order.tried).find(' ' + rail.connector + ' ') != std::string::npos)
    way.excluded = "refused_before";
  else if (!open_float())
    way.excluded = "no_account";
  return way;
}

Result<std::string> RouteChooser::choose_route(Settlement& s, std::span<const std::string> full_rails) const {
  const auto full = [&](const std::string& connector) {
    return std::find(full_rails.begin(), full_rails.end(), connector) != full_rails.end();
  };
  const std::string wished = outer_party(s.order).bank;
  RouteChoice choice{
      .amount = s.order.amount,
      .collects = collects(s.order),
      .weights = route_weights(records_.records(), s.order.amount.currency, settings_.clock())};
  auto rails = settings_.wallet_rails();
  if (!reverses(s.order)) std::erase_if(rails, [](const WalletRail& rail) { return rail.drains; });
  for (WalletRail& rail : rails) rail.working = rail.working && !rail.drains && !full(rail.connector);
  for (const WalletRail& rail : rails)
    for (const std::string& code : rail.operators) {
      if (!wished.empty() && code != wished) continue;
      const auto& known = operators_now();
      const auto one =
          std::find_if(known.begin(), known.end(), [&](const auto& o) { return o.code == code; });
      if (one != known.end()) choice.ways.push_back(route_over(rail, *one, s));
    }
  const std::string field = collects(s.order) ? input::payer_number : input::payee_number;
  if (choice.ways.empty() && !rails.empty() && !wished.empty())
    return Refusal{Errc::no_operator, collects(s.order) ? input::payer_operator : input::payee_operator,
                   say_payment("operator_not_connected", wished), verbatim(operators_of(rails))};
  if (choice.ways.empty())
    return Refusal{Errc::no_operator, field, say_payment("no_wallet_connector"),
                   say_payment("a_wallet_connector")};
  exclude_standbys(choice.ways, rails);
  choice.choose();
  if (!choice.chosen) return no_way(choice, outer_party(s.order), field);
  const PaymentRoute& way = choice.ways[*choice.chosen];
  if (full(way.connector)) return Refusal{Errc::overloaded, "", say_payment("operator_full", way.connector)};
  s.connector = way.connector;
  s.order.named_operator = !wished.empty();
  outer_party(s.order).bank = way.operator_code;
  return explained(choice);
}

RoutesFound RouteChooser::plan_routes(const PlanRoutes& question) const {
  RoutesFound found;
  for (const SettlementOrder& order : question.payments) {
    Settlement s{.order = order};
    if (auto way = choose_route(s)) found.choices.push_back({{}, std::move(*way)});
  }
  return found;
}
}  // namespace settled
