// Why a payment took its way, and which way the last payments would have taken with other weights. Both are
// computed from the facts that were recorded with each choice (domain/wallets/payment_route.hpp).
#include "domain/wallets/payment_route.hpp"
#include "http/call.hpp"
#include "http/json/json_in_payment.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/payments.hpp"

#include <map>
#include <set>

namespace settled {
namespace {
/// The connector and the operator of the chosen way.
std::string chosen(const RouteChoice& choice) {
  if (!choice.chosen) return {};
  const PaymentRoute& way = choice.ways[*choice.chosen];
  return way.connector + ' ' + way.operator_code;
}

/// The choice that an event has recorded, without the client and the key that caused it.
std::string choice_in(const std::string& payload) {
  const auto cause = payload.rfind(R"(,"client":)");
  return cause == std::string::npos ? payload : payload.substr(0, cause) + '}';
}

/// True if the recorded facts lead to the recorded choice again.
bool confirmed(const std::string& recorded) {
  auto choice = route_choice_from(recorded);
  if (!choice) return false;
  choice->choose();
  return explained(*choice) == recorded;
}

Task explain(Call& call) {
  query_of(call);
  const auto id = id_in_path<SettlementId>(call);
  if (!id) return {};
  return search<RoutesFound>(
      ReadRoutes{.limit = 100, .payment = *id},
      [](PendingRequest& asker, const RoutesFound& found) {
        if (found.choices.empty()) {
          refused(asker, {Errc::not_found, "path:id", say_payment("no_such_payment"),
                          say_payment("id_of_a_payment")});
          return;
        }
        answer_list(asker, found.choices, [](Shape out, const RoutesFound::Choice& one) {
          out.text("settlement", one.settlement.text());
          out.flag("confirmed", confirmed(choice_in(one.choice)));
          out.json("choice", choice_in(one.choice));
        });
      },
      Text());
}

/// What other weights would have changed.
struct Comparison {
  struct Example {
    SettlementId payment;
    Money amount;
    PaymentRoute before, after;
  };
  static constexpr std::size_t examples_max = 20;

  std::int64_t payments = 0, changed = 0, unconfirmed = 0;
  std::map<std::string, std::pair<std::int64_t, std::int64_t>> by_connector;  // before, after
  std::vector<Example> examples;

  void add(const RoutesFound::Choice& one, const RouteWeights& weights) {
    auto before = route_choice_from(one.choice);
    if (!before) return;
    before->choose();
    if (!before->chosen) return;
    ++payments;
    unconfirmed += !confirmed(choice_in(one.choice));
    RouteChoice after = *before;
    after.weights = weights;
    after.choose();
    const PaymentRoute &was = before->ways[*before->chosen], &is = after.ways[*after.chosen];
    ++by_connector[was.connector].first;
    ++by_connector[is.connector].second;
    if (chosen(*before) == chosen(after)) return;
    ++changed;
    if (examples.size() < examples_max) examples.push_back({one.settlement, after.amount, was, is});
  }
};

void route_taken_shape(Shape out, const PaymentRoute& way) {
  out.named("WayTaken");
  out.text("connector", way.connector);
  out.text("operator", way.operator_code);
  out.number("score", way.score);
}

void what_if_shape(Shape out, const Comparison& result) {
  out.named("WhatIfAnswer");
  out.number("payments", result.payments);
  out.number("changed", result.changed, {"They would have gone another way."});
  out.number("unconfirmed", result.unconfirmed,
             {"Their recorded facts do not lead to the recorded choice again. Above 0 only if another "
              "version of settled made it."});
  out.list("connectors", result.by_connector, [&](const auto& each) {
    const auto& [connector, counts] = each;
    out.text("connector", connector);
    out.number("before", counts.first);
    out.number("after", counts.second);
  });
  out.list("examples", result.examples, [&](const auto& one) {
    out.only_if(static_cast<bool>(one.payment)).text("payment", one.payment.text());
    out.money(one.amount);
    out.object("before", with(route_taken_shape, one.before));
    out.object("after", with(route_taken_shape, one.after));
  });
}

void answer_what_if(PendingRequest& asker, const RoutesFound& found, const RouteWeights& weights) {
  Comparison result;
  for (const auto& one : found.choices) result.add(one, weights);
  answer_with(asker, 200, what_if_shape, result);
}

/// Thousands of choices take a while, so the answer maker computes them.
Task what_if(Call& call) {
  const auto in = read_body<what_if_body>(call, call.plans);
  if (!in) return {};
  return [in = *in](FrontContext context, const PendingPtr& asker) {
    const auto compare = [=](PendingRequest&, const RoutesFound& found) {
      const auto answer = [=](PendingRequest& t) { answer_what_if(t, found, in.weights); };
      context.answer_later(asker, answer);
    };
    if (!in.payments.empty())
      return context.ask<RoutesFound>(&FrontActors::ledger, PlanRoutes{in.payments}, asker, compare);
    context.search<RoutesFound>(ReadRoutes{.limit = in.last}, asker, compare, say_payment("fewer_payments"));
  };
}
}  // namespace

Resource routing_resource() {
  return {
      .schemas = R"json({
"WayTerms": {"type": "object", "description": "number: how well the phone number fits to the operator. success: how many of the last payments had a clear answer. cost, funds and speed: the less we pay, the more money we have there, the faster it answers.",
  "required": ["number", "success", "cost", "funds", "speed"], "properties": {
  "number": {"type": "integer"}, "success": {"type": "integer"}, "cost": {"type": "integer"}, "funds": {"type": "integer"}, "speed": {"type": "integer"}}},
"WayChoice": {"type": "object", "required": ["direction", "amount", "currency", "weights", "ways"], "properties": {
  "direction": {"enum": ["collect", "pay"]}, "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "weights": {"$ref": "#/components/schemas/WayTerms"}, "connector": {"type": "string"}, "operator": {"type": "string"},
  "ways": {"type": "array", "items": {"type": "object", "required": ["connector", "operator", "working", "terms", "score"], "properties": {
    "connector": {"type": "string"}, "operator": {"type": "string"}, "excluded": {"type": "string", "description": "Why it cannot take the payment.", "examples": ["amount", "refused_before"]},
    "working": {"type": "boolean"}, "after_cut_off": {"type": "boolean"}, "number": {"type": "integer"}, "success": {"type": "integer"}, "answer_ms": {"type": "integer"},
    "cost": {"$ref": "#/components/schemas/AmountText"}, "funds": {"$ref": "#/components/schemas/AmountText"},
    "terms": {"$ref": "#/components/schemas/WayTerms"}, "score": {"type": "integer", "description": "0 to 1000: the terms, weighted."}}}}}},
"Routing": {"type": "object", "required": ["data"], "properties": {"data": {"type": "array", "items": {"type": "object", "required": ["settlement", "confirmed", "choice"], "properties": {
  "settlement": {"type": "string"}, "confirmed": {"type": "boolean", "description": "The recorded facts lead to the same choice again."},
  "choice": {"$ref": "#/components/schemas/WayChoice"}}}}}}
})json",
      .shapes = {described<what_if_body>, described<what_if_shape>},
      .routes = {
          {.method = "GET",
           .pattern = "/api/v1/payments/{id}/routing",
           .summary = "Why a payment took its way: each operator with its terms, or the reason against it",
           .needs = house_only(Scope::transfers_read),
           .answer = "Routing",
           .refusals = {Errc::not_found, Errc::search_too_long},
           .read = explain},
          {.method = "POST",
           .pattern = "/api/v1/routing/what-if",
           .summary = "Which way the last payments would have taken with other weights",
           .needs = house_only(Scope::transfers_read),
           .control = Control::free,
           .body = "WhatIf",
           .answer = "WhatIfAnswer",
           .refusals = {Errc::search_too_long},
           .read = what_if},
      }};
}
}  // namespace settled
