// The daily report over a real PostgreSQL: what it adds up, that it is compared with the ledger, and that it
// is kept.
#include "storage/pg/pg_connect.hpp"
#include "storage/read/pg_daily.hpp"
#include "tests/storage/books.hpp"

#include <boost/test/unit_test.hpp>
#include <pqxx/pqxx>

#include <algorithm>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(daily_test)

namespace {
struct Day {
  static BooksServer& server() {
    static BooksServer one;
    return one;
  }
  std::string database = server().fresh();
  std::shared_ptr<PgConnection> db = pg_connect(server().url(database));
  /// The books were filled today.
  std::string today = text("select now()::date::text"), tomorrow = text("select (now()::date + 1)::text");

  std::string text(const std::string& sql) {
    pqxx::work tx(*db);
    return tx.exec1(sql)[0].c_str();
  }
  DayReport read(const std::string& date, const std::string& zone = "UTC") {
    pqxx::work tx(*db);
    return read_day(tx, {date, zone});
  }
  std::int64_t keep(Micros until, const std::vector<std::string>& zones = {"UTC"}) {
    pqxx::work tx(*db);
    const auto kept = keep_days(tx, {zones, until});
    tx.commit();
    return kept.value;
  }
  static const DayReport::Account& at(const DayReport& report, const std::string& bank) {
    const auto found = std::find_if(report.accounts.begin(), report.accounts.end(),
                                    [&](const auto& one) { return one.at == bank; });
    BOOST_REQUIRE((found != report.accounts.end()));
    return *found;
  }
  static std::string amount(const DayReport& report, const std::string& bank, const std::string& state) {
    for (const auto& one : report.payments)
      if (one.at == bank && one.state == state) return std::to_string(one.count) + " " + one.amount;
    return "";
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(of_a_day, Day)

BOOST_AUTO_TEST_CASE(payments_are_counted_by_state_and_agree_with_the_entries) {
  const auto report = read(today);
  BOOST_TEST(amount(report, "DAKRSNDA", "CONFIRMED") == "2 152500");
  BOOST_TEST(amount(report, "DAKRSNDA", "FAILED") == "2 5000700");
  BOOST_TEST(amount(report, "DAKRSNDA", "PROCESSING") == "1 9000");
  BOOST_TEST(amount(report, "KUMAGHKU", "CONFIRMED") == "1 150.25");
  const auto dakar = at(report, "DAKRSNDA");
  BOOST_TEST(dakar.opening == "0");
  BOOST_TEST(dakar.went_out == "152500");
  BOOST_TEST(dakar.other == "1000000");
  BOOST_TEST(dakar.closing == "847500");
  BOOST_TEST(dakar.agrees);
  BOOST_TEST(at(report, "KUMAGHKU").closing == "9849.75");
  BOOST_TEST(read(tomorrow).payments.size() == 2U);  // those that are still open
  BOOST_TEST(at(read(tomorrow), "DAKRSNDA").opening == "847500");
}

BOOST_AUTO_TEST_CASE(a_payment_that_the_ledger_has_not_booked_is_seen) {
  server().run(database, "update settlement_transactions set amount = amount + 1 where idem_key = 'o1'");
  const auto report = read(today);
  BOOST_TEST(!at(report, "DAKRSNDA").agrees);
  BOOST_TEST(at(report, "KUMAGHKU").agrees);
}

BOOST_AUTO_TEST_CASE(a_day_that_has_ended_is_kept_once_and_stays_as_it_was) {
  const Micros over = time_from(tomorrow).value() + 1;
  BOOST_TEST(keep(over) == 1);
  BOOST_TEST(keep(over) == 0);
  server().run(database, "update settlement_transactions set amount = amount + 1 where idem_key = 'o1'");
  const auto kept = read(today);
  BOOST_TEST(kept.kept_at != 0);
  BOOST_TEST(at(kept, "DAKRSNDA").agrees);
  // After a pause, each day that was missed gets its report.
  BOOST_TEST(keep(over + 3 * 86'400'000'000) == 3);
}

BOOST_AUTO_TEST_CASE(a_day_begins_at_midnight_in_its_zone) {
  BOOST_TEST(rfc3339(read("2026-12-17", "Africa/Lagos").from) == "2026-12-16T23:00:00.000000Z");
  BOOST_TEST(rfc3339(read("2026-12-17", "Africa/Accra").to) == "2026-12-18T00:00:00.000000Z");
  BOOST_TEST(!read("2026-12-17", "Africa/Atlantis").known_zone);
}

BOOST_AUTO_TEST_CASE(each_zone_gets_its_report_when_its_own_day_has_ended) {
  const std::vector<std::string> zones{"Africa/Accra", "Africa/Lagos"};
  BOOST_TEST(keep(time_from("2026-12-17T12:00:00Z").value(), zones) == 2);
  BOOST_TEST(keep(time_from("2026-12-17T23:30:00Z").value(), zones) == 1);
  BOOST_TEST(read("2026-12-17", "Africa/Lagos").kept_at != 0);
  BOOST_TEST(read("2026-12-17", "Africa/Accra").kept_at == 0);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
