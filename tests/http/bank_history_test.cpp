#include "http/resources/operating/bank_history.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

using namespace settled;
using Json = nlohmann::json;

BOOST_AUTO_TEST_SUITE(bank_history_test)

namespace {
constexpr Micros start = 1'795'168'800'000'000;

ConnectorView connector(const std::string& name, std::int64_t in_doubt, std::int64_t p95_ms = 0) {
  ConnectorView view;
  view.name = name;
  view.money.in_doubt.amounts = {{*currency_from("XOF"), 1'000 * in_doubt, in_doubt}};
  view.rail.failed_calls = in_doubt / 2;
  if (p95_ms > 0) view.rail.answer_times = {.p50_ms = p95_ms / 2, .p95_ms = p95_ms};
  return view;
}
Json shown(const BankHistory& history) {
  std::string out;
  out = shaped(history_shape, history);
  return Json::parse(out);
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_connector_has_a_value_for_each_moment_and_null_where_nothing_is_known) {
  BankHistory history;
  history.note(start, {connector("DAKAR", 0, 120)});
  history.note(start + BankHistory::every, {connector("DAKAR", 7), connector("ACCRA", 0, 300)});
  history.note(start + 3 * BankHistory::every, {connector("ACCRA", 2, 310)});
  const auto all = shown(history);
  BOOST_TEST(all.at("from") == "2026-11-20T10:00:00.000000Z");
  const auto& accra = all.at("connectors").at(0);
  const auto& dakar = all.at("connectors").at(1);
  BOOST_TEST(dakar.at("name") == "DAKAR");
  BOOST_TEST(dakar.at("in_doubt") == Json::parse("[0,7,null,null]"));
  BOOST_TEST(dakar.at("money_in_doubt") == Json::parse(R"([{"XOF":"0"},{"XOF":"7000"},null,null])"));
  BOOST_TEST(dakar.at("failed_calls") == Json::parse("[0,3,null,null]"));
  BOOST_TEST(dakar.at("p95_ms") == Json::parse("[120,null,null,null]"));
  BOOST_TEST(accra.at("in_doubt") == Json::parse("[null,0,null,2]"));
}

BOOST_AUTO_TEST_CASE(after_twelve_hours_the_oldest_moment_is_forgotten) {
  BankHistory history;
  for (int i = 0; i < 1'500; ++i) history.note(start + i * BankHistory::every, {connector("DAKAR", i)});
  const auto all = shown(history);
  BOOST_TEST(all.at("connectors").at(0).at("in_doubt").size() == 1'440U);
  BOOST_TEST(all.at("connectors").at(0).at("in_doubt").back() == 1'499);
  BOOST_TEST(all.at("from") == "2026-11-20T10:30:00.000000Z");
}

BOOST_AUTO_TEST_SUITE_END()
