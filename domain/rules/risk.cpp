#include "domain/rules/risk.hpp"

#include "domain/settlements/reasons.hpp"
#include "domain/settlements/tries.hpp"
#include "text/catalogue/risk.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"

#include <algorithm>
#include <functional>

namespace settled {
namespace {
using Check = RiskRule::Check;
using Action = RiskRule::Action;
constexpr Micros second = 1'000'000, minute = 60 * second, hour = 60 * minute;

std::uint64_t device_in(const std::string& metadata) {
  if (metadata.find("\"device\"") == std::string::npos) return 0;
  const auto json = json_value_from(metadata);
  const JsonValue* device = json ? json->member("device") : nullptr;
  if (!device || device->kind != JsonValue::Kind::text || device->text.empty()) return 0;
  return std::max<std::uint64_t>(1, std::hash<std::string>{}(device->text));
}

bool at_this_time(const RiskRule& rule, Micros at) {
  if (rule.hours_from == rule.hours_to) return true;
  const auto now = at / minute % 1440;
  const bool begun = now >= rule.hours_from, over = now >= rule.hours_to;
  return rule.hours_from < rule.hours_to ? begun && !over : begun || !over;  // the latter goes over midnight
}

/// The number of the payment that is on the rule's list. Empty: none is.
PhoneNumber listed(const RiskRule& rule, const RiskPayment& payment) {
  for (const PhoneNumber number : {payment.payer, payment.payee})
    if (number && std::binary_search(rule.numbers.begin(), rule.numbers.end(), number)) return number;
  return {};
}

/// The value with which the rule fires. Nothing: it does not.
std::optional<std::int64_t> fires(const RiskRule& rule, const RiskFacts& facts, const RiskSums& before) {
  const RiskPayment& payment = facts.payment;
  if (rule.window.currency && *rule.window.currency != payment.amount.currency) return std::nullopt;
  if (rule.tier && *rule.tier != facts.tier) return std::nullopt;
  if (!at_this_time(rule, payment.at)) return std::nullopt;
  if (rule.looks_back() && !party_in(rule.window, payment)) return std::nullopt;
  std::int64_t value = payment.amount.minor;
  switch (rule.check) {
    case Check::amount:
      break;
    case Check::count:
      value = before.payments + 1;
      break;
    case Check::total: {
      const auto sum = checked_add(before.total, value);
      value = sum ? *sum : std::numeric_limits<std::int64_t>::max();
      break;
    }
    case Check::new_payee:
      if (!facts.new_payee) return std::nullopt;
      break;
    case Check::number: {
      const auto number = listed(rule, payment);
      return number ? std::optional(static_cast<std::int64_t>(number.digits())) : std::nullopt;
    }
  }
  return value > rule.above ? std::optional(value) : std::nullopt;
}

Text whose(RiskBy by) {
  switch (by) {
    case RiskBy::payer:
      return say_risk("risk_of_payer");
    case RiskBy::payee:
      return say_risk("risk_to_payee");
    case RiskBy::pair:
      return say_risk("risk_of_pair");
    case RiskBy::device:
      return say_risk("risk_from_device");
  }
  return {};
}

/// "24 h", "10 min", "90 s"
std::string words_of(Micros length) {
  if (length % hour == 0) return std::to_string(length / hour) + " h";
  if (length % minute == 0) return std::to_string(length / minute) + " min";
  return std::to_string(length / second) + " s";
}

std::string masked(std::int64_t number) { return PhoneNumber(static_cast<std::uint64_t>(number)).masked(); }

Text fact_of(const RiskVerdict::Fired& fired) {
  const RiskRule& rule = *fired.rule;
  const auto money = [&](std::int64_t minor) { return format_for_people(minor, *rule.window.currency); };
  switch (rule.check) {
    case Check::amount:
      return say_risk("risk_amount", money(fired.value), money(rule.above));
    case Check::count:
      return say_risk("risk_count", fired.value, whose(rule.window.by), words_of(rule.window.length),
                      rule.above);
    case Check::total:
      return say_risk("risk_total", money(fired.value), whose(rule.window.by), words_of(rule.window.length),
                      money(rule.above));
    case Check::new_payee:
      return say_risk("risk_new_payee", money(fired.value), money(rule.above));
    case Check::number:
      return say_risk("risk_number", masked(fired.value));
  }
  return {};
}

std::string json_of(const RiskVerdict::Fired& fired) {
  const RiskRule& rule = *fired.rule;
  JsonObject json;
  json.text("rule", rule.name).number("version", rule.version).text("check", to_string(rule.check));
  if (rule.looks_back())
    json.text("by", to_string(rule.window.by)).number("window_s", rule.window.length / second);
  if (rule.check == Check::number) return json.text("value", masked(fired.value)).done();
  if (rule.check == Check::count)
    return json.number("value", fired.value).number("threshold", rule.above).done();
  const Currency currency = *rule.window.currency;
  return json.text("value", format_amount(fired.value, currency))
      .text("threshold", format_amount(rule.above, currency))
      .text("currency", currency.code())
      .done();
}
}  // namespace

std::uint64_t asker_of(std::string_view owner) { return std::hash<std::string_view>{}(owner) | 1U; }

RiskPayment as_counted(RiskPayment payment, const Settlement& s) {
  payment.id = id_of_whole(s);
  payment.ordered_at = is_next_banks_try(s.order) ? 0 : s.created_at;
  payment.at = needs_approval(s.order) ? s.created_at : std::max(s.created_at, s.locked_at);
  if (fills_a_float(s.order) ? s.status == Status::COMPLETED : s.locked_at != 0) payment.asker = 0;
  return payment;
}

RiskPayment risk_payment(const SettlementOrder& order, Micros at, PhoneNumber owner) {
  RiskPayment payment{
      .at = at,
      .payer = collects(order) && order.payer.id ? PhoneNumber(order.payer.id.number()) : order.payer.phone,
      .payee = order.payee.id ? PhoneNumber(order.payee.id.number()) : order.payee.phone,
      .device = device_in(order.metadata),
      .amount = order.amount,
      .asker = asker_of(order.owner)};
  if (order.payer.account) payment.payer = owner;
  return payment;
}

std::optional<RiskParty> party_in(const RiskWindow& window, const RiskPayment& payment) {
  const Money& amount = payment.amount;
  if (window.currency && *window.currency != amount.currency) return std::nullopt;
  if (amount.minor < window.from || amount.minor > window.to) return std::nullopt;
  const auto payer = payment.payer.digits(), payee = payment.payee.digits();
  RiskParty party;
  switch (window.by) {
    case RiskBy::payer:
      party.first = payer;
      break;
    case RiskBy::payee:
      party.first = payee;
      break;
    case RiskBy::pair:
      if (payee != 0) party = {payer, payee};
      break;
    case RiskBy::device:
      party.first = payment.device;
      break;
  }
  party.asker = payment.asker;
  return party.first == 0 ? std::nullopt : std::optional(party);
}

RiskVerdict assess(const RiskFacts& facts, std::span<const RiskRule> rules) {
  ensure(facts.before.size() == rules.size(), "each rule has its sums");
  RiskVerdict verdict;
  const bool trusted = std::any_of(rules.begin(), rules.end(), [&](const RiskRule& rule) {
    return rule.action == Action::pass && fires(rule, facts, {});
  });
  for (std::size_t i = 0; i < rules.size(); ++i) {
    const RiskRule& rule = rules[i];
    if (rule.action == Action::pass || (trusted && rule.check != Check::number)) continue;
    const auto value = fires(rule, facts, facts.before[i]);
    if (!value) continue;
    verdict.fired.push_back({&rule, *value});
    verdict.action = std::max(verdict.action, rule.action);
  }
  return verdict;
}

FoundReasons reasons_of(const RiskVerdict& verdict, Micros at) {
  Micros shortest = std::numeric_limits<Micros>::max();
  for (const auto& fired : verdict.fired) shortest = std::min(shortest, fired.rule->decide_within);
  FoundReasons all;
  for (const auto& fired : verdict.fired)
    all.push_back({{ReasonKind::fraud_rule, fired.rule->name},
                   {Errc::ok, "", say_risk("risk_rule", fact_of(fired), fired.rule->name, fired.rule->text)},
                   at + shortest});
  return all;
}

std::string explained(const RiskVerdict& verdict) {
  std::string rules = "[";
  for (const auto& fired : verdict.fired) rules.append(rules.size() > 1 ? "," : "").append(json_of(fired));
  return JsonObject{}.text("action", to_string(verdict.action)).raw("rules", rules + ']').done();
}
}  // namespace settled
