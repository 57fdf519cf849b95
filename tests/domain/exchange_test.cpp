#include "domain/rails/exchange.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(exchange_test)

BOOST_AUTO_TEST_CASE(a_body_loses_secrets_and_what_names_a_person) {
  BOOST_TEST(redacted_body(R"({"pin":"1234","access_token":"t","why":["bad key open-sesame"]})",
                           {"open-sesame"}) == R"({"pin":"***","access_token":"***","why":["***"]})");
  BOOST_TEST(redacted_body(
                 R"({"payee":{"partyId":"233241234567","name":"Awa Diop"},"note":"4111111111111111"})", {}) ==
             R"({"payee":{"partyId":"********4567","name":"A*** D***"},"note":"411111******1111"})");
}

BOOST_AUTO_TEST_CASE(a_body_keeps_amounts_accounts_and_ids) {
  const std::string body =
      R"({"amount":"2000000000","account":"5555555555554444","financialTransactionId":"1234567890"})";
  BOOST_TEST(redacted_body(body, {}) == body);
}

BOOST_AUTO_TEST_CASE(a_body_that_is_not_json_is_left_out) {
  BOOST_TEST(redacted_body("<p>secret", {}) == "(9 bytes, not JSON)");
  BOOST_TEST(redacted_body("{\"a\":\"\xff\"}", {}) == "(9 bytes, not JSON)");
}

BOOST_AUTO_TEST_CASE(a_long_body_is_cut_between_two_characters) {
  std::string body = R"({"ab":")";
  while (body.size() < 2 * exchange_body_max) body += "é";
  BOOST_TEST(redacted_body(body + "\"}", {}) == body.substr(0, exchange_body_max - 1) + "…");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
