#include "domain/phone.hpp"

#include "domain/operators.hpp"
#include "domain/rail.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(phone_test)

BOOST_AUTO_TEST_CASE(all_usual_forms_are_the_same_number) {
  for (const char* text : {"+221771234567", "+221 77 123 45 67", "00221771234567", "221-77-123-45-67",
                           "(+221) 77.123.45.67", "+221\u00a077\u202f123 45 67"}) {
    const auto phone = phone_from(text);
    BOOST_REQUIRE_MESSAGE(phone, text);
    BOOST_TEST(phone->text() == "+221771234567");
  }
}

BOOST_AUTO_TEST_CASE(a_wrong_length_or_an_unknown_country_is_refused_by_name) {
  const auto reason = [](const char* text) {
    const auto phone = phone_from(text);
    return phone ? std::string() : phone.refusal().detail.in(Lang::en);
  };
  BOOST_TEST(reason("+22177123456").find("numbers of Senegal have 9") != std::string::npos);
  BOOST_TEST(reason("+225 07 01 02 03").find("have 10") != std::string::npos);  // the form before 2021
  BOOST_TEST(reason("+33 6 12 34 56 78").find("no country code that is served here") != std::string::npos);
  for (const char* text : {"", "+", "77 123 45 67", "6,50E+08", "+221 77 123 45 6x", "+221+771234567"})
    BOOST_TEST(!reason(text).empty(), text);
}

BOOST_AUTO_TEST_CASE(a_masked_number_shows_country_and_last_digits) {
  BOOST_TEST(phone_from("+221771234567")->masked() == "+221*****4567");
  BOOST_TEST(phone_from("+2207123456")->masked() == "+220***3456");
}

BOOST_AUTO_TEST_CASE(a_number_of_ghana_may_be_written_as_at_home) {
  BOOST_TEST(phone_from("+233 (0)24 123 4567")->text() == "+233241234567");
  for (const char* text : {"024 123 4567", "(024) 123 4567", "241234567", "233241234567"})
    BOOST_TEST(phone_from(text, "GHS")->text() == "+233241234567");
  for (const char* text : {"+241234567", "233241234", "0024123456", "024123456"})
    BOOST_TEST(!phone_from(text, "GHS"), text);
  BOOST_TEST(!phone_from("07 01 02 03 04", "XOF"));
}

BOOST_AUTO_TEST_CASE(a_number_in_the_words_of_an_operator_is_masked) {
  RailAnswer answer{.detail = "0241234567 (233241234567) is barred"};
  hide_numbers(answer, {.payee_phone = PhoneNumber(233241234567)});
  BOOST_TEST(answer.detail == "0*****4567 (233*****4567) is barred");
}

BOOST_AUTO_TEST_CASE(mtns_test_numbers_are_read_and_no_known_operator_serves_them) {
  for (const char* text : {"+46733123450", "0046 733 123 464"}) {
    const auto phone = phone_from(text, "EUR");
    BOOST_REQUIRE_MESSAGE(phone, text);
    for (const Operator& one : operators({}, 0)) BOOST_TEST(!fit(one, *phone), one.code);
  }
  for (const char* text : {"+46733123449", "+46733123465", "+467331234500"})
    BOOST_TEST(!phone_from(text), text);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
