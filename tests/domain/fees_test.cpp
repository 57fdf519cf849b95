#include "domain/wallets/fees.hpp"

#include "domain/account.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>

namespace settled {
BOOST_AUTO_TEST_SUITE(fees_test)
namespace {
const Currency xof = *currency_from("XOF");
}

BOOST_AUTO_TEST_CASE(a_share_is_rounded_to_the_nearest_unit_a_half_up) {
  const FeeSchedule one_and_a_quarter{.currency = xof, .bands = {{.per_million = 12'500}}};
  BOOST_TEST(fee_of(one_and_a_quarter, 100) == 1);  // 1.25
  BOOST_TEST(fee_of(one_and_a_quarter, 120) == 2);  // 1.5
  BOOST_TEST(fee_of(one_and_a_quarter, 119) == 1);  // 1.4875
  BOOST_TEST(fee_of(one_and_a_quarter, 4'000'000'000'000'000'000) == 4'000'000'000'000'000'000 / 80);
}

BOOST_AUTO_TEST_CASE(the_band_of_the_amount_decides_with_its_least_and_most) {
  const FeeSchedule schedule{.currency = xof,
                             .bands = {{.up_to = 500, .flat = 0},
                                       {.up_to = 10'000, .flat = 10, .per_million = 10'000, .min = 25},
                                       {.per_million = 10'000, .max = 1'000}}};
  BOOST_TEST(fee_of(schedule, 500) == 0);
  BOOST_TEST(fee_of(schedule, 501) == 25);
  BOOST_TEST(fee_of(schedule, 10'000) == 110);
  BOOST_TEST(fee_of(schedule, 10'001) == 100);
  BOOST_TEST(fee_of(schedule, 1'000'000) == 1'000);
}

BOOST_AUTO_TEST_CASE(the_parts_of_a_refunded_fee_add_up_to_the_fee) {
  for (const std::int64_t fee : {0, 1, 7, 100})
    for (const std::int64_t part : {1, 3, 32, 99}) {
      std::int64_t sum = 0;
      for (std::int64_t before = 0; before < 100; before += part)
        sum += refunded_fee(fee, 100, before, std::min<std::int64_t>(100, before + part));
      BOOST_TEST(sum == fee);
    }
}

BOOST_AUTO_TEST_CASE(a_schedule_is_read_from_its_record_and_everything_wrong_is_named) {
  Records none;
  const auto wrong = [&](const std::string& name, const char* text) {
    std::vector<Refusal> problems;
    const auto value = json_value_from(text);
    BOOST_REQUIRE(value);
    fee_schedule_type.check({name, *value, none, 1, problems});
    std::string fields;
    for (const Refusal& one : problems) fields += one.field + ' ';
    return fields;
  };
  BOOST_TEST(
      wrong("XOF", R"({"paid_by":"sender","bands":[{"up_to":"500"},{"percent":"1.25","max":"100"}]})") == "");
  BOOST_TEST(wrong("FCFA", R"({"bands":[{}]})") == "path:name ");
  BOOST_TEST(wrong("XOF", R"({"bands":[{"flat":"1.5","percent":"1e2"},{"up_to":"5"}],"paid_by":"bank"})") ==
             "/paid_by /bands/0/flat /bands/0/percent /bands/1 ");
  BOOST_TEST(wrong("XOF", R"({"bands":[{"flat":"9223372036854775807"}]})") == "/bands/0/flat ");
  Records records;
  records.add({.kind = "fee_schedule",
               .name = "XOF",
               .version = 1,
               .value = R"({"bands":[{"percent":"1.25"}]})",
               .valid_from = 1'000});
  BOOST_TEST(fee_for(records, {10'000, xof}, 999)->minor == 0);
  BOOST_TEST(fee_for(records, {10'000, xof}, 1'000)->minor == 125);
  BOOST_CHECK(fee_for(records, {largest_balance + 1, xof}, 1'000).refusal().code == Errc::amount_overflow);
}

BOOST_AUTO_TEST_CASE(a_tax_comes_on_top_of_a_fee_or_is_a_part_of_it) {
  FeeSchedule schedule{.currency = xof, .bands = {{.flat = 590}}, .tax_per_million = 180'000};
  BOOST_TEST(fee_and_tax_of(schedule, 1).minor == 696);
  BOOST_TEST(fee_and_tax_of(schedule, 1).tax == 106);
  schedule.tax_included = true;
  BOOST_TEST(fee_and_tax_of(schedule, 1).minor == 590);
  BOOST_TEST(fee_and_tax_of(schedule, 1).tax == 90);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
