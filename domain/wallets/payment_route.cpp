#include "domain/wallets/payment_route.hpp"

#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payments.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>
#include <charconv>
#include <tuple>

namespace settled {
namespace {
constexpr int whole = 1000;

std::optional<std::int64_t> number_from(std::string_view text) {
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return value;
}

/// part × 1000 / of, at most 1000. REQUIRES: part >= 0, of > 0.
int thousandths(std::int64_t part, std::int64_t of) {
  if (part >= of) return whole;
  __extension__ using Wide = __int128;
  return static_cast<int>(Wide{part} * whole / of);
}

std::array<int, route_terms.size()> terms_of(const PaymentRoute& way, const RouteChoice& choice) {
  const std::int64_t amount = choice.amount.minor;
  // A cost of 5 % and an answer after 10 s are worth nothing. Money for ten such payments is enough.
  const int cost = whole - thousandths(way.cost, std::max<std::int64_t>(1, amount / 20));
  const int funds = choice.collects           ? whole
                    : way.funds <= 0          ? 0
                    : amount > way.funds / 10 ? thousandths(way.funds / 10, amount)
                                              : whole;
  const int speed = whole - std::min(whole, std::max(0, way.answer_ms) / 10);
  return {way.number, way.success, cost, funds, speed};
}

int score_of(const PaymentRoute& way, const RouteWeights& weights) {
  int sum = 0, all = 0;
  for (std::size_t i = 0; i < weights.size(); ++i) {
    sum += weights[i] * way.terms[i];
    all += weights[i];
  }
  return all == 0 ? 0 : sum / all;
}

RouteWeights weights_from(const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::routing), problems);
  RouteWeights weights{};
  for (std::size_t i = 0; i < weights.size(); ++i) {
    const JsonValue* found = fields.find(route_terms[i], true, JsonValue::Kind::number);
    if (!found) continue;
    const auto weight = number_from(found->text);
    if (weight && *weight >= 0 && *weight <= route_weight_max)
      weights[i] = static_cast<int>(*weight);
    else
      fields.refuse_word(route_terms[i], found->text, say("from_to", 0, route_weight_max));
  }
  if (problems.empty() && std::all_of(weights.begin(), weights.end(), [](int w) { return w == 0; }))
    fields.refuse(route_terms[0], Errc::invalid_value, say_payment("no_weight"), say("at_least", 1));
  return weights;
}

void check_routing(const RecordCheck& check) {
  if (check.name != "default" && !currency_from(check.name))
    check.problems.push_back({Errc::invalid_value, "path:name", say("not_allowed", check.name),
                              say_payment("default_or_currency")});
  weights_from(check.value, check.problems);
}

std::string json_of(const PaymentRoute& way, Currency currency) {
  JsonObject json;
  json.text("connector", way.connector).text("operator", way.operator_code);
  if (!way.excluded.empty()) json.text("excluded", way.excluded);
  if (way.after_cut_off) json.raw("after_cut_off", "true");
  JsonObject terms;
  for (std::size_t i = 0; i < route_terms.size(); ++i) terms.number(route_terms[i], way.terms[i]);
  return json.flag("working", way.working)
      .number("number", way.number)
      .number("success", way.success)
      .number("answer_ms", way.answer_ms)
      .text("cost", format_amount(way.cost, currency))
      .text("funds", format_amount(way.funds, currency))
      .raw("terms", terms.done())
      .number("score", way.score)
      .done();
}

std::string_view member_text(const JsonValue& object, std::string_view name) {
  const JsonValue* found = object.member(name);
  return found ? std::string_view(found->text) : std::string_view();
}
int number_of(const JsonValue& object, std::string_view name) {
  return static_cast<int>(number_from(member_text(object, name)).value_or(0));
}
}  // namespace

const RecordType routing_type{.name = "routing",
                              .purpose = "what counts when the way of a wallet payment is chosen",
                              .check = check_routing,
                              .fields = record_fields::routing,
                              .two_people = true};

RouteWeights route_weights(const Records& records, Currency currency, Micros now) {
  const Record* found = records.in_force(routing_type.name, currency.code(), now);
  if (!found) found = records.in_force(routing_type.name, "default", now);
  if (!found) return RouteChoice{}.weights;
  std::vector<Refusal> problems;
  const auto weights = weights_from(json_value_from(found->value).value_or(JsonValue{}), problems);
  ensure(problems.empty(), "recorded weights were checked");
  return weights;
}

void RouteChoice::choose() {
  chosen.reset();
  const auto rank = [this](const PaymentRoute& way) {
    return std::tuple(way.number > 0 || weights[0] == 0, way.working, collects || way.funds >= amount.minor,
                      way.score);
  };
  for (std::size_t i = 0; i < ways.size(); ++i) {
    PaymentRoute& way = ways[i];
    way.terms = terms_of(way, *this);
    way.score = score_of(way, weights);
    if (!way.excluded.empty()) continue;
    if (!chosen) {
      chosen = i;
      continue;
    }
    const PaymentRoute& best = ways[*chosen];
    const auto names = [](const PaymentRoute& w) { return std::tie(w.operator_code, w.connector); };
    if (rank(way) > rank(best) || (rank(way) == rank(best) && names(way) < names(best))) chosen = i;
  }
}

std::string explained(const RouteChoice& choice) {
  const Currency currency = choice.amount.currency;
  JsonObject json, weights;
  for (std::size_t i = 0; i < route_terms.size(); ++i) weights.number(route_terms[i], choice.weights[i]);
  std::string ways = "[";
  for (const PaymentRoute& way : choice.ways)
    ways.append(ways.size() > 1 ? "," : "").append(json_of(way, currency));
  json.text("direction", choice.collects ? "collect" : "pay")
      .text("amount", format_amount(choice.amount.minor, currency))
      .text("currency", currency.code())
      .raw("weights", weights.done())
      .raw("ways", ways + ']');
  if (choice.chosen)
    json.text("connector", choice.ways[*choice.chosen].connector)
        .text("operator", choice.ways[*choice.chosen].operator_code);
  return json.done();
}

std::optional<RouteChoice> route_choice_from(std::string_view text) {
  const auto json = json_value_from(text);
  const JsonValue* ways = json ? json->member("ways") : nullptr;
  const JsonValue* weights = json ? json->member("weights") : nullptr;
  const auto currency = json ? currency_from(member_text(*json, "currency")) : Result<Currency>(Refusal{});
  if (!ways || !weights || !currency) return std::nullopt;
  const auto money = [&](const JsonValue& object, std::string_view name) {
    const auto minor = parse_signed_amount(member_text(object, name), *currency);
    return minor ? *minor : 0;
  };
  RouteChoice choice{.amount = {money(*json, "amount"), *currency},
                     .collects = member_text(*json, "direction") == "collect"};
  for (std::size_t i = 0; i < route_terms.size(); ++i)
    choice.weights[i] = number_of(*weights, route_terms[i]);
  for (const JsonValue& one : ways->below)
    choice.ways.push_back({.connector = std::string(member_text(one, "connector")),
                           .operator_code = std::string(member_text(one, "operator")),
                           .excluded = std::string(member_text(one, "excluded")),
                           .working = member_text(one, "working") == "true",
                           .after_cut_off = member_text(one, "after_cut_off") == "true",
                           .number = number_of(one, "number"),
                           .success = number_of(one, "success"),
                           .answer_ms = number_of(one, "answer_ms"),
                           .cost = money(one, "cost"),
                           .funds = money(one, "funds")});
  return choice;
}
}  // namespace settled
