// One address leads to two servers, one after the other.
#include "storage/installation.hpp"
#include "storage/migrate.hpp"
#include "storage/write/pg_ledger_store.hpp"
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"
#include "tests/sandbox/temp_dir.hpp"
#include "tools/harness/database_pair.hpp"

#include <boost/test/unit_test.hpp>

#include <chrono>
#include <filesystem>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(failover_test)

namespace {
using Server = tools::DatabasePair::Server;
constexpr auto far_behind = std::chrono::hours(1);
constexpr const char* has_the_lease = "pid in (select pid from pg_locks where classid = 24183)";

struct TwoServers {
  /// Root's PostgreSQL runs as another user, who must be able to pass.
  static std::filesystem::path opened(const TempDir& folder) {
    std::filesystem::permissions(folder.path(), std::filesystem::perms(0755));
    return folder.path();
  }
  std::int64_t leases(Server server) const {
    return servers.number(server,
                          std::string("select count(*) from pg_stat_activity where ") + has_the_lease);
  }
  TempDir folder;
  tools::DatabasePair servers{opened(folder)};
};

/// A ledger store on the primary, and a copy of its database that takes writes as well.
struct TwoPrimaries : TwoServers {
  TwoPrimaries() {
    migrate(servers.url());
    store = make_pg_ledger_store({.database_url = servers.url(), .owner = "test"});
    store->take_over();
    commit(1);
    servers.start_standby(far_behind);
    servers.promote_standby();
  }
  void commit(std::int64_t number) const {
    LedgerBatch batch;
    batch.number = number;
    batch.events.push_back({.seq = number, .at = 1, .kind = "test", .subject = {}, .payload = "{}"});
    store->commit(batch);
  }
  std::int64_t last_commit(Server server) const {
    return servers.number(server, "select batch from ledger_writers");
  }
  std::unique_ptr<LedgerStore> store;
};

bool has(const std::string& text, const std::string& words) { return text.find(words) != std::string::npos; }
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_standby_is_named_and_an_obligation_is_still_paid_once, TwoServers) {
  Settled it({"--database-url", servers.url() + "&target_session_attrs=any", "--sandbox", "on"});
  it.start();
  open_account(it, "vostro", "ABIDCIAB", "XOF", "1000");
  open_account(it, "nostro", "DAKRSNDA", "XOF", "1000");
  servers.start_standby(far_behind);
  servers.lead_to(Server::standby);
  servers.end_sessions(Server::primary);

  const std::string named = "leads to a standby";
  BOOST_TEST(eventually([&] { return has(it.http().get("/api/v1/health/ready").body, named); }));
  BOOST_TEST(eventually([&] { return has(it.log(), named); }));
  for (const auto& [command, code] : {std::pair("status", 1), {"verify", 69}}) {
    const auto ran = run_settlectl(it, command);
    BOOST_TEST((ran.code == code && has(ran.out, named)), command << ": " << ran.code << ' ' << ran.out);
  }
  BOOST_TEST(leases(Server::standby) == 0);

  servers.lead_to(Server::primary);
  BOOST_REQUIRE(eventually([&] { return it.http().get("/api/v1/health/ready").status == 200; }));
  const auto rent = order_body("rent", "ABIDCIAB", "DAKRSNDA", "100", "XOF");
  const auto first = it.http().post("/api/v1/settlements", rent, "first");
  BOOST_TEST(first.status == 202, first.body);
  await_all_final(it);
  BOOST_TEST(it.http().post("/api/v1/settlements", rent, "second").text("code") == "obligation_exists");
  const auto verdict = it.verify({first.text("id")});
  BOOST_TEST(verdict.ok());
  BOOST_TEST(verdict.bank->effects == 1);
  BOOST_TEST(leases(Server::primary) == 1);
  it.end_in_order();

  servers.lead_to(Server::standby);
  const auto before = it.log().size();
  it.launch();
  BOOST_TEST(it.await_end() == 69);
  BOOST_TEST(has(it.log().substr(before), named), it.log());
}

BOOST_FIXTURE_TEST_CASE(the_lease_follows_the_commits_to_another_server, TwoPrimaries) {
  servers.lead_to(Server::standby);
  servers.end_sessions(Server::primary, std::string("not ") + has_the_lease);
  commit(2);
  BOOST_TEST(last_commit(Server::standby) == 2);
  BOOST_TEST(leases(Server::standby) == 1);
  BOOST_TEST(eventually([&] { return leases(Server::primary) == 0; }));
}

BOOST_FIXTURE_TEST_CASE(an_idle_writer_vouches_for_a_failover_that_has_lost_nothing, TwoPrimaries) {
  BOOST_TEST(store->end_with(1));
  servers.lead_to(Server::standby);
  const auto promoted = read_installation(servers.url());
  BOOST_TEST(promoted.timeline.ends_with("/00000002"), promoted.timeline);
  BOOST_TEST(promoted.noted_timeline != promoted.timeline);
  servers.end_sessions(Server::primary);
  BOOST_TEST(store->end_with(1));
  BOOST_TEST(read_installation(servers.url()).noted_timeline == promoted.timeline);
}

BOOST_FIXTURE_TEST_CASE(a_busy_writer_vouches_for_a_failover_that_has_lost_nothing, TwoPrimaries) {
  servers.lead_to(Server::standby);
  servers.end_sessions(Server::primary);
  commit(2);
  BOOST_TEST(read_installation(servers.url()).noted_timeline.ends_with("/00000002"));
}

BOOST_FIXTURE_TEST_CASE(nothing_is_committed_on_a_server_that_the_lease_has_left, TwoPrimaries) {
  servers.lead_to(Server::standby);
  servers.end_sessions(Server::primary, has_the_lease);
  BOOST_TEST(!store->find({}));
  commit(2);
  BOOST_TEST(last_commit(Server::primary) == 1);
  BOOST_TEST(last_commit(Server::standby) == 2);
  BOOST_TEST(leases(Server::standby) == 1);
}

BOOST_FIXTURE_TEST_CASE(a_server_that_lacks_a_commit_answers_no_look_up, TwoPrimaries) {
  commit(2);
  servers.lead_to(Server::standby);
  servers.end_sessions(Server::primary, has_the_lease);
  BOOST_CHECK_EXCEPTION(store->find({}), Fenced, [](const Fenced& e) {
    return has(e.what(), "it ends with commit 1, and this writer has made commit 2");
  });
}

BOOST_AUTO_TEST_SUITE_END()
