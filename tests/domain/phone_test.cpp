#include "domain/rails/rail.hpp"
#include "domain/wallets/operators.hpp"
#include "domain/written/written_phone.hpp"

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
    BOOST_TEST(phone_from(text, known_number_plans(), {.currency = "GHS"})->text() == "+233241234567");
  for (const char* text : {"+241234567", "233241234", "0024123456", "024123456"})
    BOOST_TEST(!phone_from(text, known_number_plans(), {.currency = "GHS"}), text);
  BOOST_TEST(!phone_from("07 01 02 03 04", known_number_plans(), {.currency = "XOF"}));
}

namespace {
/// The number, or why there is none.
std::string read(const std::string& text, const char* country = "",
                 const NumberPlans& plans = known_number_plans()) {
  const auto phone = phone_from(text, plans, {country});
  const auto wrong = phone ? cannot_exist(*phone, plans) : phone.refusal();
  return wrong ? wrong->detail.in(Lang::en) + ' ' + wrong->allowed.in(Lang::en) : phone->text();
}
bool says(const std::string& text, const char* words) { return text.find(words) != text.npos; }
}  // namespace

BOOST_AUTO_TEST_CASE(what_a_spreadsheet_or_a_phone_has_done_to_a_number_is_undone) {
  for (const char* text :
       {"505000001", "505000001.0", "0505000001,00", "2250505000001.0", "2,250,505,000,001",
        "\u202A+225 05 05 00 00 01\u202C", "05\u201105\u201100\u201100\u201101", "05.05.00.00.01"})
    BOOST_TEST(read(text, "225") == "+2250505000001", text << ": " << read(text, "225"));
  BOOST_TEST(read("77.123.45.00", "221") == "+221771234500");
  BOOST_TEST(read("+241 074 12 34 56") == "+24174123456");
  BOOST_TEST(read("+220 877123456") == "+220877123456");
  BOOST_TEST(read("+233241000001", "225") == "+233241000001");
}

BOOST_AUTO_TEST_CASE(a_damaged_number_never_becomes_another_one) {
  BOOST_TEST(says(read("233241000", "233"), "numbers of Ghana have 9"));
  BOOST_TEST(says(read("8884100054", "225"), "begins with 88"));
  BOOST_TEST(says(read("+2258884100054"), "begins with 88"));
  BOOST_TEST(says(read("505000001.5", "225"), "not a phone number"));
  BOOST_TEST(says(read("050500000", "225"), "have 10"));
  BOOST_TEST(says(read("7012345", "226"), "have 8"));  // and not 07012345
  BOOST_TEST(says(read("22997000001"), "with 01 in front: +229 0197000001"));
  BOOST_TEST(says(read("2.25051E+12"), "shortened"));
}

BOOST_AUTO_TEST_CASE(a_record_changes_the_plan_of_a_country_or_adds_one) {
  Records records;
  records.add({.kind = "number_plan",
               .name = "221",
               .version = 1,
               .value = R"({"country":"Senegal","lengths":[9,10],"starts":["7"]})"});
  records.add({.kind = "number_plan",
               .name = "254",
               .version = 1,
               .value = R"({"country":"Kenya","lengths":[9],"starts":["1","7"],"trunk_zero":true})"});
  const auto plans = number_plans(records);
  BOOST_TEST(read("+2217712345678", "", plans) == "+2217712345678");
  BOOST_TEST(read("0712 345678", "254", plans) == "+254712345678");
  BOOST_TEST(says(read("+254712345678"), "no country code"));
  BOOST_TEST(recorded_phone("+254712345678").digits() == 254712345678U);
}

BOOST_AUTO_TEST_CASE(a_number_in_the_words_of_an_operator_is_masked) {
  RailAnswer answer{.detail = "0241234567 (233241234567) is barred"};
  hide_numbers(answer, {.payee = {.phone = PhoneNumber(233241234567)}});
  BOOST_TEST(answer.detail == "0*****4567 (233*****4567) is barred");
}

BOOST_AUTO_TEST_CASE(mtns_test_numbers_are_read_and_no_known_operator_serves_them) {
  for (const char* text : {"+46733123450", "0046 733 123 464"}) {
    const auto phone = phone_from(text, known_number_plans(), {.currency = "EUR"});
    BOOST_REQUIRE_MESSAGE(phone, text);
    for (const Operator& one : operators({}, 0)) BOOST_TEST(!fit(one, *phone), one.code);
  }
  for (const char* text : {"+46733123449", "+46733123465", "+467331234500"})
    BOOST_TEST(!phone_from(text), text);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
