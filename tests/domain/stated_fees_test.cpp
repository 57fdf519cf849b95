// Which fees of a statement are within their connector's price.
#include "domain/reconciliation/stated_fees.hpp"

#include "domain/rails/connector_price.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(stated_fees_test)

BOOST_AUTO_TEST_CASE(the_first_row_that_fits_gives_the_price_of_the_time_of_the_order) {
  Records records;
  records.add({.kind = "connector_price",
               .name = "pawapay",
               .version = 1,
               .value = R"({"prices": [{"currency": "XOF", "for": "pay", "up_to": "5000", "flat": "25"},
                                       {"currency": "XOF", "bank": "PAWA-SN", "percent": "1"}]})",
               .valid_from = 100});
  records.add({.kind = "connector_price", .name = "pawapay", .version = 2, .value = "", .valid_from = 200});
  const ConnectorPrices prices(records);
  const auto fee = [&](const char* bank, bool collects, std::int64_t amount, Micros at = 150) {
    return prices.fee_for({"pawapay", bank, collects, {amount, *currency_from("XOF")}, at});
  };
  BOOST_TEST(fee("PAWA-SN", false, 5'000) == 25);
  BOOST_TEST(fee("PAWA-SN", false, 5'001) == 51);
  BOOST_TEST(fee("PAWA-SN", true, 5'000) == 50);
  BOOST_TEST(fee("PAWA-CI", true, 5'000) == 0);
  BOOST_TEST(fee("PAWA-SN", true, 5'000, 99) == 0);
  BOOST_TEST(fee("PAWA-SN", true, 5'000, 200) == 0);
}

BOOST_AUTO_TEST_CASE(all_fees_of_a_payment_count_together_against_its_price) {
  SettlementId payment;
  payment.uuid.bytes[0] = 1;
  std::vector<StatedFee> fees{{1, 60, payment, 100}, {1, 30, payment, 100}, {1, 10, payment, 100}, {1, 5}};
  mark_agreed_fees(fees, {{payment, 25}});
  BOOST_TEST((fees[0].agreed && !fees[1].agreed && fees[2].agreed && !fees[3].agreed));
}

BOOST_AUTO_TEST_SUITE_END()
