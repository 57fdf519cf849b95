#include "domain/access/stopped_keys.hpp"

#include "domain/access/access_key.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(stopped_keys_test)
namespace {
constexpr Micros today = 1'795'168'800'000'000;

struct Upgraded {
  Records records;

  Upgraded() {
    set("client", "erp", R"({"participant":"house","role":"operator"})");
    set("client", "reports", R"({"participant":"house","role":"viewer"})");
  }
  void set(const std::string& kind, const std::string& name, std::string value) {
    const auto version = std::ssize(records.history(kind, name)) + 1;
    records.add(
        {kind, name, version, RecordState::in_force, std::move(value), today, "default", "", "", today});
  }
  void add(const AccessKey& key) { set("key", key.id, value_of(key)); }
  std::string stopped(bool in_production = true) const {
    std::string ids;
    for (const Concern& one : stopped_keys(records, in_production, today + 10)) ids += one.subject;
    return ids;
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_paying_key_that_one_person_has_made_pages_until_it_has_ended, Upgraded) {
  add({.id = "alone", .client = "erp", .made_alone_by = "default"});
  BOOST_TEST(stopped() == "alone");
  BOOST_TEST((row_of(ConcernKind::stopped_keys).severity == Urgency::page));
  add({.id = "approved", .client = "erp", .replaces = "alone"});
  BOOST_TEST(stopped() == "alone");
  set("key", "alone", "");
  BOOST_TEST(stopped() == "");
}

BOOST_FIXTURE_TEST_CASE(a_key_that_only_reads_or_has_ended_raises_no_alert, Upgraded) {
  add({.id = "reads", .client = "reports", .made_alone_by = "default"});
  add({.id = "expired", .client = "erp", .expires_at = today + 1, .made_alone_by = "default"});
  add({.id = "revoked", .client = "erp", .made_alone_by = "default"});
  set("key", "revoked", "");
  BOOST_TEST(stopped() == "");
}

BOOST_FIXTURE_TEST_CASE(a_test_key_is_stopped_in_production_and_not_in_staging, Upgraded) {
  add({.id = "trial", .client = "reports", .test = true});
  BOOST_TEST(stopped(true) == "trial");
  BOOST_TEST(stopped(false) == "");
}

BOOST_FIXTURE_TEST_CASE(a_key_of_a_client_with_the_servers_own_name_pages, Upgraded) {
  set("client", "settled", R"({"participant":"house","role":"operator"})");
  add({.id = "namesake", .client = "settled"});
  BOOST_TEST(stopped() == "namesake");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
