#include "text/card_numbers.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(card_numbers_test)
using namespace settled;

BOOST_AUTO_TEST_CASE(a_card_keeps_its_first_six_and_last_four_digits) {
  BOOST_TEST(without_card_numbers("4111111111111111") == "411111******1111");
  BOOST_TEST(without_card_numbers("carte 5555 5555 5555 4444 12/27") == "carte 5555 55** **** 4444 12/27");
  BOOST_TEST(without_card_numbers("amex:3782-822463-10005.") == "amex:3782-82****-*0005.");
  BOOST_TEST(without_card_numbers("invoice 2026 4111111111111111,2223003122003222") ==
             "invoice 2026 411111******1111,222300******3222");
}

BOOST_AUTO_TEST_CASE(an_account_number_or_an_id_stays) {
  for (const std::string text :
       {"4111111111111112", "9111111111111110", "41111111111111110000", "+2250701020304",
        "OB-4111111111111111", "4111111111111111-7", "set_4111111111111111", "DE89 4111 1111 1111 1111 00",
        "account no. 4111111111111111", "Compte n° 4111 1111 1111 1111", "Réf. 4111111111111111"})
    BOOST_TEST(without_card_numbers(text) == text);
  BOOST_TEST(json_without_card_numbers(
                 R"({"account":{"number":"4111111111111111"},"card":{"number":"4111111111111111"}})") ==
             R"({"account":{"number":"4111111111111111"},"card":{"number":"411111******1111"}})");
}

BOOST_AUTO_TEST_CASE(the_name_of_a_member_says_whether_it_is_an_id) {
  BOOST_TEST(
      json_without_card_numbers(R"({"a":["x\n4111111111111111",1.50,null],"card_id":4111111111111111})") ==
      R"({"a":["x\n411111******1111",1.50,null],"card_id":"411111******1111"})");
  const std::string ids = R"({"creditorAccount": "4111111111111111", "order_id": 4111111111111111})";
  BOOST_TEST(json_without_card_numbers(ids) == ids);
}

BOOST_AUTO_TEST_SUITE_END()
