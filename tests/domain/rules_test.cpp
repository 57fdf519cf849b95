#include "domain/rules/rules.hpp"

#include "domain/calendars/time_zone.hpp"
#include "domain/settlements/reasons.hpp"

#include <boost/test/unit_test.hpp>

#include <chrono>

using namespace settled;

BOOST_AUTO_TEST_SUITE(rules_test)

namespace {
Waiting waiting_of(const Admission& admission) {
  return admission.reasons.empty() ? Waiting::no : row_of(admission.reasons.front().reason.kind).waiting;
}

struct Fixture {
  Rules rules;
  Policy policy;
  SettlementOrder order{.obligation_id = "o",
                        .payer = {.bank = "ABIDCIAB"},
                        .payee = {.bank = "DAKRSNDA"},
                        .amount = {100, *currency_from("XOF")},
                        .settlement_date = ""};

  /// Open every day between these hours of its wall clock.
  void open(const std::string& zone, int opens, int closes) {
    rules.windows = {{.name = "here",
                      .zone = zone,
                      .weekdays = {1, 2, 3, 4, 5, 6, 7},
                      .sessions = {{opens * 60, closes * 60, closes * 60}}}};
  }
  Admission judge(int day_of_november, int hour, int minute) const {
    using namespace std::chrono;
    const sys_days day = year{2026} / November / day_of_november;
    const auto at = day + hours{hour} + minutes{minute};
    return Judge{}(order, rules, policy, microseconds(at.time_since_epoch()).count(), system_zone_offset);
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(rules, Fixture)

BOOST_AUTO_TEST_CASE(an_order_without_a_date_goes_into_a_window_that_is_open_whatever_the_day_in_utc) {
  open("Pacific/Honolulu", 8, 20);
  const auto evening = judge(21, 5, 0);  // 19:00 on the 20th there
  BOOST_TEST(evening.refusal.detail.empty());
  BOOST_CHECK(waiting_of(evening) == Waiting::no);
  BOOST_TEST(evening.value_date == "2026-11-20");
  BOOST_TEST(evening.settlement_date == "2026-11-20");
  order.settlement_date = "2026-11-21";
  BOOST_CHECK(waiting_of(judge(21, 5, 0)) == Waiting::window);
}

BOOST_AUTO_TEST_CASE(an_order_without_a_date_is_never_past) {
  open("Europe/Paris", 8, 20);
  const auto night = judge(20, 23, 30);  // half past midnight on the 21st there
  BOOST_TEST(night.refusal.detail.empty());
  BOOST_CHECK(waiting_of(night) == Waiting::window);
  BOOST_TEST(night.settlement_date == "2026-11-21");
  BOOST_TEST(night.value_date == "2026-11-21");
  order.settlement_date = "2026-11-20";
  BOOST_CHECK(judge(20, 23, 30).refusal.code == Errc::date_past);
}

BOOST_AUTO_TEST_CASE(after_midnight_a_session_of_the_day_before_takes_an_order_without_a_date) {
  open("UTC", 20, 26);
  const auto late = judge(21, 1, 0);
  BOOST_CHECK(waiting_of(late) == Waiting::no);
  BOOST_TEST(late.value_date == "2026-11-20");
  BOOST_TEST(late.settlement_date == "2026-11-20");
}

BOOST_AUTO_TEST_CASE(a_date_too_far_ahead_is_refused_by_name_and_the_farthest_has_its_session) {
  open("Africa/Abidjan", 8, 16);
  rules.windows[0].weekdays = {1};
  order.settlement_date = "2027-11-20";
  BOOST_TEST(judge(20, 12, 0).refusal.detail.empty());
  BOOST_TEST(judge(20, 12, 0).value_date == "2027-11-22");
  for (const char* far : {"2027-11-21", "2031-01-01", "9999-12-31"}) {
    order.settlement_date = far;
    const auto refusal = judge(20, 12, 0).refusal;
    BOOST_CHECK(refusal.code == Errc::invalid_value);
    BOOST_TEST(refusal.field == "/settlement_date");
    BOOST_TEST(refusal.allowed.in(Lang::en) == "2026-11-20 to 2027-11-20");
  }
}

BOOST_AUTO_TEST_CASE(what_the_windows_say_is_forgotten_when_the_rules_change) {
  using namespace std::chrono;
  const auto noon = microseconds((sys_days{2026y / November / 20} + 12h).time_since_epoch()).count();
  Judge kept;
  const auto waits = [&] { return waiting_of(kept(order, rules, policy, noon, system_zone_offset)); };
  open("UTC", 8, 16);
  BOOST_CHECK(waits() == Waiting::no);
  open("UTC", 14, 16);
  kept.rules_changed();
  BOOST_CHECK(waits() == Waiting::window);
}

BOOST_AUTO_TEST_CASE(windows_and_calendars_have_a_limit_that_the_refusal_names) {
  open("UTC", 8, 16);
  auto window = rules.windows.front();
  for (std::size_t i = 1; i < windows_max; ++i) {
    window.name = "w" + std::to_string(i);
    BOOST_REQUIRE(problems(rules, window, system_zone_offset).empty());
    rules.windows.push_back(window);
  }
  BOOST_TEST(problems(rules, window, system_zone_offset).empty());  // it is there already
  window.name = "one more";
  const auto refused = problems(rules, window, system_zone_offset);
  BOOST_REQUIRE(refused.size() == 1U);
  BOOST_TEST(refused[0].detail.in(Lang::en) == "there are 100 windows already");
  BOOST_TEST(refused[0].allowed.in(Lang::en) == "at most 100 windows: change one of them");
  rules.calendars.resize(calendars_max, {"c", {}});
  BOOST_TEST(problems(rules, Calendar{"c", {}}).empty());
  BOOST_TEST(problems(rules, Calendar{"one more", {}}).at(0).detail.in(Lang::en) ==
             "there are 50 calendars already");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
