// What each kind of rule against fraud says of a payment.
#include "domain/rules/risk.hpp"

#include "domain/settlements/reasons.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(risk_test)
namespace {
const Currency ghs = *currency_from("GHS");
const PhoneNumber ama{233241234567}, kwame{233201234567};
constexpr Micros noon = 1'795'176'000'000'000;  // 2026-11-20T12:00:00Z
constexpr Micros hour = 3'600'000'000;

RiskRule rule(const std::string& value) {
  return risk_rule_from(
      {.kind = "risk_rule", .name = "r", .version = 3, .value = R"({"text":"because",)" + value + "}"});
}

struct Given {
  std::int64_t minor = 100'00;
  RiskSums before = {};
  std::int64_t tier = 0;
  Micros at = noon;
  bool new_payee = false;
};
/// "hold 101 > 100", or nothing.
std::string said(const std::vector<RiskRule>& rules, const Given& given) {
  const std::vector<RiskSums> before(rules.size(), given.before);
  const auto verdict = assess(
      {.payment = {.at = given.at, .payer = ama, .payee = kwame, .device = 7, .amount = {given.minor, ghs}},
       .tier = given.tier,
       .new_payee = given.new_payee,
       .before = before},
      rules);
  if (verdict.fired.empty()) return "";
  std::string out(to_string(verdict.action));
  for (const auto& one : verdict.fired)
    out += ' ' + std::to_string(one.value) + " > " + std::to_string(one.rule->above);
  return out;
}

/// The places that are wrong: "/above /text".
std::string wrong_with(std::string_view json, const Records& records = {}) {
  const auto value = json_value_from(json);
  BOOST_REQUIRE_MESSAGE(value, json);
  std::vector<Refusal> found;
  const std::string name = "new";
  risk_rule_type.check({name, *value, records, noon, found});
  std::string out;
  for (const Refusal& one : found) out += (out.empty() ? "" : " ") + one.field;
  return out;
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_rule_fires_above_its_threshold_and_not_at_it) {
  const std::string amount = R"("check":"amount","currency":"GHS","above":"100","action":"hold")";
  const std::string count = R"("check":"count","by":"payer","window_s":3600,"above":3,"action":"refuse")";
  const std::string total =
      R"("check":"total","by":"pair","currency":"GHS","window_s":3600,"above":"500","action":"hold")";
  const std::string split = R"("check":"count","by":"payer","currency":"GHS","from":"900","to":"999.99",)"
                            R"("window_s":3600,"above":2,"action":"hold")";
  const std::string first = R"("check":"new_payee","currency":"GHS","above":"50","action":"hold")";
  struct Case {
    std::string rule;
    Given given;
    std::string says;
  };
  const std::vector<Case> cases{
      {amount, {.minor = 100'00}, ""},
      {amount, {.minor = 100'01}, "hold 10001 > 10000"},
      {amount + R"(,"tier":0)", {.minor = 100'01}, "hold 10001 > 10000"},
      {amount + R"(,"tier":0)", {.minor = 100'01, .tier = 1}, ""},
      {count, {.before = {2, 0}}, ""},
      {count, {.before = {3, 0}}, "refuse 4 > 3"},
      {total, {.minor = 100'00, .before = {9, 400'00}}, ""},
      {total, {.minor = 100'01, .before = {9, 400'00}}, "hold 50001 > 50000"},
      {total, {.before = {9, std::numeric_limits<std::int64_t>::max()}}, "hold 9223372036854775807 > 50000"},
      // Several payments just below a limit.
      {split, {.minor = 950'00, .before = {2, 0}}, "hold 3 > 2"},
      {split, {.minor = 1'000'00, .before = {2, 0}}, ""},
      {first, {.minor = 50'01, .new_payee = true}, "hold 5001 > 5000"},
      {first, {.minor = 50'00, .new_payee = true}, ""},
      {first, {.minor = 50'01}, ""},
  };
  for (const Case& one : cases) BOOST_TEST(said({rule(one.rule)}, one.given) == one.says, one.rule);
}

BOOST_AUTO_TEST_CASE(a_rule_for_the_night_goes_over_midnight) {
  const std::vector<RiskRule> night{
      rule(R"("check":"amount","currency":"GHS","above":"1","action":"hold","hours":"22:00-05:00")")};
  const std::vector<RiskRule> lunch{
      rule(R"("check":"amount","currency":"GHS","above":"1","action":"hold","hours":"12:00-13:00")")};
  const auto fires_at = [](const std::vector<RiskRule>& rules, Micros at) {
    return !said(rules, {.at = at}).empty();
  };
  BOOST_TEST(!fires_at(night, noon));
  BOOST_TEST(!fires_at(night, noon + 10 * hour - 1));
  BOOST_TEST(fires_at(night, noon + 10 * hour));
  BOOST_TEST(fires_at(night, noon + 17 * hour - 1));
  BOOST_TEST(!fires_at(night, noon + 17 * hour));
  BOOST_TEST(fires_at(lunch, noon));
  BOOST_TEST(!fires_at(lunch, noon + hour));
}

BOOST_AUTO_TEST_CASE(a_trusted_number_passes_all_rules_but_a_list_of_blocked_ones) {
  const auto large = rule(R"("check":"amount","currency":"GHS","above":"1","action":"refuse")");
  const auto trusted = rule(R"("check":"number","numbers":["+233 20 123 4567"],"action":"pass")");
  const auto blocked = rule(R"("check":"number","numbers":["+233241234567"],"action":"hold")");
  BOOST_TEST(said({large}, {}) == "refuse 10000 > 100");
  BOOST_TEST(said({large, trusted}, {}) == "");
  BOOST_TEST(said({large, trusted, blocked}, {}) == "hold 233241234567 > 0");
}

BOOST_AUTO_TEST_CASE(the_strictest_rule_decides_and_each_one_is_named) {
  const std::vector<RiskRule> rules{
      rule(R"("check":"amount","currency":"GHS","above":"1","action":"refuse")"),
      rule(R"("check":"count","by":"payer","window_s":600,"above":0,"action":"hold","decide_within_s":600)")};
  BOOST_TEST(said(rules, {}) == "refuse 10000 > 100 1 > 0");
}

BOOST_AUTO_TEST_CASE(people_read_the_value_and_the_threshold_in_their_language) {
  const std::vector<RiskRule> rules{
      rule(R"("check":"total","by":"payee","currency":"GHS","window_s":7200,"above":"1000","action":"hold")"),
      rule(R"("check":"number","numbers":["+233241234567"],"action":"hold","decide_within_s":600)")};
  const std::vector<RiskSums> before{{3, 950'00}, {}};
  const auto verdict = assess(
      {.payment = {.at = noon, .payer = ama, .payee = kwame, .amount = {100'00, ghs}}, .before = before},
      rules);
  BOOST_TEST(sentence_of(reasons_of(verdict, 0)).in(Lang::en) ==
             "1 050.00 GHS to this payee within 2 h, and at most 1 000.00 GHS is allowed (rule r: because); "
             "+233*****4567 is on the list (rule r: because)");
  BOOST_TEST(
      sentence_of(reasons_of(verdict, 0)).in(Lang::fr) ==
      "1 050.00 GHS à ce bénéficiaire en 2 h, et 1 000.00 GHS au plus est permis (règle r : because) ; "
      "+233*****4567 est sur la liste (règle r : because)");
  BOOST_TEST(
      explained(verdict) ==
      R"({"action":"hold","rules":[{"rule":"r","version":3,"check":"total","by":"payee","window_s":7200,)"
      R"("value":"1050.00","threshold":"1000.00","currency":"GHS"},)"
      R"({"rule":"r","version":3,"check":"number","value":"+233*****4567"}]})");
  BOOST_TEST(reasons_of(verdict, 0).at(0).review_until == 600'000'000);
}

BOOST_AUTO_TEST_CASE(each_mistake_in_a_rule_is_named) {
  const std::string good = R"({"check":"amount","currency":"GHS","above":"1","action":"hold","text":"t"})";
  BOOST_TEST(wrong_with(good) == "");
  BOOST_TEST(
      wrong_with(R"({"check":"count","by":"device","window_s":60,"above":3,"action":"refuse","text":"t"})") ==
      "");
  const std::vector<std::pair<std::string, std::string>> cases{
      {R"({"check":"amount","currency":"GHS","above":"1","action":"pass","text":"t"})", "/action"},
      {R"({"check":"amount","currency":"GHS","above":"1.001","action":"hold","text":"t"})", "/above"},
      {R"({"check":"amount","currency":"GHS","above":"1","action":"hold"})", "/text"},
      {R"({"check":"amount","currency":"GHS","above":"1","action":"hold","text":"t","window_s":60})",
       "/window_s"},
      {R"({"check":"amount","currency":"GHS","above":"1","action":"hold","text":"t","tier":10})", "/tier"},
      {R"({"check":"amount","currency":"GHS","above":"1","action":"hold","text":"t","hours":"9:00-17:00"})",
       "/hours"},
      {R"({"check":"count","by":"payer","window_s":86401,"above":3,"action":"hold","text":"t"})",
       "/window_s"},
      {R"({"check":"count","by":"payers","window_s":60,"above":"3","action":"hold","text":"t"})",
       "/above /by"},
      {R"({"check":"count","by":"payer","window_s":60,"above":3,"from":"5","action":"hold","text":"t"})",
       "/currency"},
      {R"({"check":"total","by":"payer","currency":"GHS","window_s":60,"above":"3","from":"5","to":"4","action":"hold","text":"t"})",
       "/to"},
      {R"({"check":"number","numbers":["+233241234567","0241234567"],"action":"hold","text":"t"})",
       "/numbers/1"},
      {R"({"check":"number","numbers":[],"action":"hold","text":"t"})", "/numbers"},
  };
  for (const auto& [json, wrong] : cases) BOOST_TEST(wrong_with(json) == wrong, json);
  Records full;
  for (int i = 0; i < 50; ++i)
    full.add({.kind = "risk_rule", .name = std::to_string(i), .version = 1, .value = good, .valid_from = 1});
  std::vector<Refusal> found;
  const std::string name = "7";
  risk_rule_type.check({name, *json_value_from(good), full, noon, found});
  BOOST_TEST(found.empty());  // changes one of them
  risk_rule_type.check({"another", *json_value_from(good), full, noon, found});
  BOOST_TEST(found.size() == 1U);
}

BOOST_AUTO_TEST_CASE(rules_know_numbers_and_device_of_a_payment_wherever_the_order_has_them) {
  SettlementOrder transfer{.payer = {.phone = ama},
                           .payee = {.phone = kwame},
                           .amount = {5, ghs},
                           .metadata = R"({"shop":{"device":"no"},"device":"phone-1"})",
                           .flow = Flow::transfer};
  const auto inside = risk_payment(transfer, noon, {});
  BOOST_TEST(inside.payer.digits() == ama.digits());
  BOOST_TEST(inside.payee.digits() == kwame.digits());
  const SettlementOrder over_operators{.payer = {.phone = ama},
                                       .amount = {5, ghs},
                                       .metadata = R"({"device":"phone-1"})",
                                       .flow = Flow::collection};
  const auto outside = risk_payment(over_operators, noon, {});
  BOOST_TEST(outside.payer.digits() == ama.digits());
  BOOST_TEST(!outside.payee);
  BOOST_TEST(outside.device != 0U);
  BOOST_TEST(outside.device == inside.device);
  BOOST_TEST(has_risk(over_operators));
  // A wallet of this ledger pays with the number of its owner. Money that it collects is the customer's.
  SettlementOrder from_wallet{.payee = {.phone = ama}, .amount = {5, ghs}, .flow = Flow::disbursement};
  from_wallet.payer.account = {make_uuid_v7(1, 1, 2)};
  BOOST_TEST(risk_payment(from_wallet, noon, kwame).payer.digits() == kwame.digits());
  auto to_wallet = over_operators;
  to_wallet.payee.account = from_wallet.payer.account;
  BOOST_TEST(risk_payment(to_wallet, noon, kwame).payer.digits() == ama.digits());
  transfer.parent = {make_uuid_v7(1, 1, 1)};
  BOOST_TEST(!has_risk(transfer));  // gives money back
  BOOST_TEST(!has_risk({.payer = {.bank = "ABIDCIAB"}, .payee = {.bank = "DAKRSNDA"}, .amount = {5, ghs}}));
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
