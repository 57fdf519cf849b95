#include "domain/beneficiaries/bank_directory.hpp"
#include "domain/payouts/beneficiary.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(beneficiaries_test)
namespace {
std::string checked(std::string_view written) {
  const auto iban = iban_from(written);
  return iban ? iban->text : iban.refusal().detail.in(Lang::en);
}
}  // namespace

BOOST_AUTO_TEST_CASE(an_iban_is_read_as_people_write_it) {
  for (const char* written : {"DE89370400440532013000", "de89 3704 0044 0532 0130 00",
                              " IBAN DE89-3704-0044-0532-0130-00", "DE89\u00a0370400440532013000"})
    BOOST_TEST(checked(written) == "DE89370400440532013000");
}

BOOST_AUTO_TEST_CASE(an_account_number_of_the_uemoa_gives_its_iban) {
  BOOST_TEST(checked("SN010 01520 000485000030 35") == "SN08SN0100152000048500003035");
  BOOST_TEST(checked("CI0080111301134291200589") == "CI93CI0080111301134291200589");
  BOOST_TEST(checked("BJ0610100100144390000769") == "BJ66BJ0610100100144390000769");
}

BOOST_AUTO_TEST_CASE(each_wrong_digit_is_found) {
  for (const std::string right : {"SN0100152000048500003035", "FR1420041010050500013M02606"})
    for (std::size_t at = 2; at < right.size(); ++at)
      for (char digit = '0'; digit <= '9' && right[at] <= '9'; ++digit) {
        auto typed = right;
        typed[at] = digit;
        BOOST_TEST(!!iban_from(typed) == (typed == right), typed);
      }
}

BOOST_AUTO_TEST_CASE(an_iban_with_a_letter_for_a_check_digit_is_refused_whatever_else_is_mistyped) {
  for (const char* check_digits : {"O8", "0O", "I8"})
    for (int end = 100; end < 200; ++end) {
      const auto typed = "SN" + std::string(check_digits) + "SN0100152000048500003" + std::to_string(end);
      BOOST_TEST(!bank_account_from(typed), typed);
    }
  BOOST_TEST(!bank_account_from("SNO8 SN01 0015 2000 0485 0000 303"));
  BOOST_TEST(!!bank_account_from("XYO8000123456789"));  // No country has this code.
}

BOOST_AUTO_TEST_CASE(a_refusal_names_its_cause) {
  BOOST_TEST(checked("DE8937040044053201300").starts_with("an IBAN of DE has 22 characters"));
  BOOST_TEST(checked("DE88370400440532013000").starts_with("the check digits"));
  BOOST_TEST(checked("SN0100152000048500003036").starts_with("the key"));
  for (const char* none : {"", "IBAN", "0123456789012345", "DE89370400440532013é00"})
    BOOST_TEST(checked(none).ends_with("nor an account number of the UEMOA"), none);
}

BOOST_AUTO_TEST_CASE(an_account_is_at_a_bank_of_its_country_or_of_a_territory) {
  BOOST_TEST(!check_country("SN", "DAKRSNDA"));
  BOOST_TEST(!check_country("FR", "BANKRERX"));
  BOOST_TEST(!!check_country("CI", "DAKRSNDA"));
}

BOOST_AUTO_TEST_CASE(a_branch_goes_before_its_bank) {
  BankDirectory italy("IT");
  const auto iban = iban_from("IT60X0542811101000000123456");
  BOOST_TEST(!italy.bank_of(iban->from_bank_code()));
  BOOST_TEST(!italy.add({"05428", "BANKITMMXXX", ""}));
  BOOST_TEST(italy.bank_of(iban->from_bank_code())->bic == "BANKITMM");
  BOOST_TEST(!italy.add({"0542811101", "BANKITMM101", ""}));
  BOOST_TEST(italy.bank_of(iban->from_bank_code())->bic == "BANKITMM101");
  BOOST_TEST(!italy.check_whole());
}

BOOST_AUTO_TEST_CASE(a_code_that_has_lost_its_zeros_refuses_the_directory) {
  BankDirectory spain("ES");
  BOOST_TEST(!spain.add({"2100", "AAAAESMM", ""}));
  BOOST_TEST(!spain.add({"49", "BBBBESMM", ""}));
  BOOST_TEST(!!spain.check_whole());
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
