// Amounts as people and programs write them have one meaning, or are refused.
#include "domain/written/written_amount.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(written_amount_test)
namespace {
/// The amount in our form, or the code and the words of its refusal.
std::string read(const std::string& text, const char* code = "XOF", DecimalSign sign = DecimalSign::unknown) {
  const auto money = positive_amount(text, *currency_from(code), sign);
  if (money) return format_amount(money->minor, money->currency);
  return std::string(to_string(money.refusal().code)) + ": " + money.refusal().detail.in(Lang::en);
}
}  // namespace

BOOST_AUTO_TEST_CASE(blanks_groups_currencies_and_zeros_change_nothing) {
  for (const char* text :
       {"1500000", " 1500000\u00A0", "1 500 000", "1\u202F500\u202F000,00", "1,500,000", "1.500.000",
        "1'500'000", "1\u2019500\u2019000", "1500000.0", "1500000.000", "1,500,000.000", "1 500 000 FCFA",
        "1500000F", "F CFA 1 500 000", "xof 1500000", "\u202A1500000\u202C"})
    BOOST_TEST(read(text) == "1500000", text << ": " << read(text));
  for (const char* text :
       {"1250.5", "1250,50", "1,250.50", "1.250,50", "1 250,5000", "GH₵ 1,250.50", "1250.50 GHS"})
    BOOST_TEST(read(text, "GHS") == "1250.50", text << ": " << read(text, "GHS"));
  BOOST_TEST(read("0.500", "GHS") == "0.50");
}

BOOST_AUTO_TEST_CASE(a_sign_that_may_separate_thousands_is_refused_with_both_meanings) {
  for (const char* code : {"XOF", "GHS"})
    for (const char* text : {"150,000", " 150,000 ", "150,000\u00A0", "150.000", "150.000 "})
      BOOST_TEST(read(text, code).find("can be 150000 or 150") != std::string::npos,
                 text << ": " << read(text, code));
  for (const char* text : {"1 500,000", "1500,000"})
    BOOST_TEST(read(text).find("can be 1500000 or 1500") != std::string::npos);
  BOOST_TEST(read("1.500", "TND") == "1.500");
}

BOOST_AUTO_TEST_CASE(a_known_decimal_sign_decides_it) {
  BOOST_TEST(read("150,000", "XOF", DecimalSign::point) == "150000");
  BOOST_TEST(read("150.000", "XOF", DecimalSign::point) == "150");
  BOOST_TEST(read("150.000", "XOF", DecimalSign::comma) == "150000");
  BOOST_TEST(read("1,500", "GHS", DecimalSign::comma) == "1.50");
}

BOOST_AUTO_TEST_CASE(what_is_no_amount_is_refused) {
  for (const char* text :
       {"",    "abc",  "150 00",          "1 500 2 000", "150, 000", "1,2,3", "12,34.5", "1.2,3.4",
        "-5",  "5-",   "(500)",           "150k",        "1.5M",     "150.",  "F .50",   ".5",
        "5 %", "#N/A", "1 000 000.000,5", "0 500"})
    BOOST_TEST(read(text).starts_with("invalid_value"), text << ": " << read(text));
  BOOST_TEST(read("6,50E+08").find("has shortened the number") != std::string::npos);
  BOOST_TEST(read("10.5").starts_with("amount_decimals"));
  BOOST_TEST(read("0,00").starts_with("amount_not_positive"));
}

BOOST_AUTO_TEST_CASE(another_currency_beside_the_amount_or_in_its_title_is_refused) {
  BOOST_TEST(read("50 GHS").starts_with("currency_mismatch"));
  BOOST_TEST(read("50 FCFA", "GHS").starts_with("currency_mismatch"));
  BOOST_TEST((amount_in_cell("50", Currency{}, {}, "EUR").refusal().code == Errc::currency_mismatch));
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
