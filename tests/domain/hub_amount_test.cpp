#include "domain/hub/hub_amount.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(hub_amount_test)
namespace {
HubAmount at_hub(const char* text, const char* currency = "XOF") {
  return hub_amount_from(text, *currency_from(currency)).value();
}
}  // namespace

BOOST_AUTO_TEST_CASE(an_amount_is_kept_exactly_and_has_two_roundings) {
  struct Case {
    const char *text, *currency;
    std::int64_t nearest, other;
  };
  for (const Case& c : {Case{"9500", "XOF", 9'500, 9'500},
                        {"9500.5", "XOF", 9'501, 9'500},
                        {"-9500.5", "XOF", -9'501, -9'500},
                        {"9500.0499", "XOF", 9'500, 9'501},
                        {"-0.25", "XOF", 0, -1},
                        {"12.50", "GHS", 1'250, 1'250},
                        {"-12.9951", "GHS", -1'300, -1'299},
                        {"1.0001", "TND", 1'000, 1'001}}) {
    const auto amount = at_hub(c.text, c.currency);
    BOOST_TEST(amount.money.minor == c.nearest, c.text);
    BOOST_TEST(other_rounding(amount) == c.other, c.text);
    BOOST_TEST(format_exactly(amount) == c.text);
  }
}

BOOST_AUTO_TEST_CASE(a_sum_is_rounded_once) {
  BOOST_TEST(format_exactly(at_hub("0.5") + at_hub("0.5")) == "1");
  BOOST_TEST((at_hub("0.4") + at_hub("0.4")).money.minor == 1);
  BOOST_TEST(format_exactly(at_hub("10.25") + at_hub("-10.75")) == "-0.5");
}

BOOST_AUTO_TEST_CASE(what_no_hub_writes_is_not_read) {
  for (const char* text : {"", "-", ".5", "--1", "1.00001", "1.5x", "1.2.3", "1e3", "9223372036854775807.5"})
    BOOST_TEST(!hub_amount_from(text, Currency()), text);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
