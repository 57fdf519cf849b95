// Chooses the way of a payment to or from a wallet: the operator and the connector. The choice is a function
// of facts that are written down with it. So it can be explained, and computed again under other weights.
#pragma once
#include "domain/money.hpp"
#include "domain/records/record.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// A connector to operators of wallets, as it is now.
struct WalletRail {
  std::string connector;
  std::vector<std::string> operators;  // their codes
  bool collects = true;                // can it ask a customer for money?
  bool working = true;                 // the operator answers, and no person holds the connector
  int success = 1000;                  // of its last calls, how many had a clear answer; in thousandths
  int answer_ms = 0;                   // half of them were answered within this time
  bool pays = true;                    // can it pay to a wallet?
  bool any_party = false;              // also to one that is named by another id than its number
  int priority = 0;                    // among the connectors to one operator; 0: none
  bool drains = false;                 // it only gives back money that is in transit
};

/// A candidate. The facts come first, then what follows from them.
struct PaymentRoute {
  std::string connector, operator_code;
  /// Why it cannot take the payment: "currency", "country", "provider", "checkout", "amount",
  /// "cannot_collect", "cannot_pay", "id_type", "no_account", "suspended", "refused_before", "standby".
  /// Empty: it can.
  std::string excluded;
  bool working = true;
  bool after_cut_off = false;  // its daily pause is a reason why it is not working
  int number = 0;              // how well the number fits: domain/wallets/operators.hpp, `fit`
  int success = 1000, answer_ms = 0;
  std::int64_t cost = 0;   // for us, in minor units
  std::int64_t funds = 0;  // what our account at the operator can still pay

  /// How good it is, each in thousandths, in the order of route_terms; and the weighted mean.
  std::array<int, 5> terms{};
  int score = 0;
};
inline constexpr std::array<std::string_view, 5> route_terms{"number", "success", "cost", "funds", "speed"};

/// In the order of route_terms. At least one is above zero.
using RouteWeights = std::array<int, route_terms.size()>;
inline constexpr int route_weight_max = 1'000;
/// A record of this type has the weights for a currency, or with the name "default" for all others.
extern const RecordType routing_type;
RouteWeights route_weights(const Records& records, Currency currency, Micros now);

struct RouteChoice {
  Money amount;
  bool collects = false;  // money comes in
  RouteWeights weights{40, 25, 20, 10, 5};
  std::vector<PaymentRoute> ways;
  std::optional<std::size_t> chosen;  // nothing: all are excluded

  /// Computes terms, scores and `chosen`. First comes a way that probably reaches the number, unless the
  /// number has no weight: an outage of one operator moves no wallet to another. Then one that works, then
  /// one whose account can pay; then the score decides, then the names.
  void choose();
};

/// The choice with all its facts, as JSON.
std::string explained(const RouteChoice& choice);
/// Reads back what `explained` has written. Nothing: the text is something else.
std::optional<RouteChoice> route_choice_from(std::string_view json);

}  // namespace settled
