// Records as PostgreSQL keeps them.
#include "domain/access/access.hpp"
#include "tests/storage/writer_impl.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(records_test)

BOOST_FIXTURE_TEST_CASE(all_versions_of_a_record_survive_a_restart, WriterOverPostgres) {
  const auto set = [&](std::string value, std::string reason) {
    return ask<RecordsFound>(ChangeRecord{"default", "participant", "abidjan", std::move(value), 0, reason});
  };
  BOOST_TEST(
      set(R"({"kind":"bank","name":"Banque d'Abidjan é","bic":"ABIDCIAB"})", "joins").refusals.empty());
  BOOST_TEST(set(R"({"kind":"bank","name":"Abidjan","bic":"ABIDCIAB"})", "").refusals.empty());
  BOOST_TEST(set("", "leaves").refusals.empty());
  const auto before = ask<RecordsFound>(ReadRecords{"participant", ""}).records;
  stop();
  start();
  const auto after = ask<RecordsFound>(ReadRecords{"participant", ""}).records;
  const auto old_ones = before.history("participant", "abidjan"),
             versions = after.history("participant", "abidjan");
  BOOST_REQUIRE(versions.size() == 3U);
  for (std::size_t i = 0; i < 3; ++i) {
    BOOST_TEST(versions[i].value == old_ones[i].value);
    BOOST_TEST(versions[i].valid_from == old_ones[i].valid_from);
    BOOST_TEST(versions[i].at == old_ones[i].at);
    BOOST_TEST(versions[i].reason == old_ones[i].reason);
    BOOST_TEST(versions[i].changed_by == "default");
  }
  BOOST_TEST(versions[2].removed());
  BOOST_TEST(!after.in_force("participant", "abidjan", now()));
}

BOOST_FIXTURE_TEST_CASE(no_version_can_be_changed_or_approved_by_its_author, WriterOverPostgres) {
  ask<RecordsFound>(
      ChangeRecord{"default", "participant", "lome", R"({"kind":"merchant","name":"Lomé"})", 0, ""});
  BOOST_CHECK_THROW(execute("update records set reason = 'other'"), pqxx::sql_error);
  BOOST_CHECK_THROW(execute("delete from records"), pqxx::sql_error);
  BOOST_CHECK_THROW(
      execute("insert into records values ('fee', 'a', 1, 'in_force', '{}', now(), 'awa', 'awa', '', now())"),
      pqxx::sql_error);
}

BOOST_AUTO_TEST_SUITE_END()
