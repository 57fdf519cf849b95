// What the writer's memory says while the database is there and does not work.
#include "storage/write/pg_ledger_store.hpp"

#include "storage/pg/pg_connect.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "tests/database_fixture.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <atomic>
#include <future>
#include <mutex>
#include <vector>

using namespace settled;
using namespace settled::tests;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(pg_ledger_store_test)

BOOST_FIXTURE_TEST_CASE(who_holds_a_lock_in_the_way_is_named_and_nothing_works_again_before_it_does,
                        DatabaseFixture) {
  struct Said {
    bool up;
    std::string why;
  };
  std::mutex mutex;
  std::vector<Said> said;
  const auto count = [&] {
    const std::lock_guard lock(mutex);
    return said.size();
  };
  const auto store = make_pg_ledger_store(
      {.database_url = url, .owner = "test", .on_database = [&](bool up, const std::string& why) {
         const std::lock_guard lock(mutex);
         said.push_back({up, why});
       }});
  store->take_over();
  BOOST_REQUIRE(count() == 1U);

  // Longer than the writer's own patience.
  execute("set idle_in_transaction_session_timeout = 0");
  std::future<bool> found;
  int pid = 0;
  {
    pqxx::work blocking(db);
    pid = blocking.exec1("select pg_backend_pid()")[0].as<int>();
    blocking.exec("lock table settlement_transactions in access exclusive mode");
    found = std::async(std::launch::async, [&] { return store->find({}).has_value(); });
    while (count() < 2) std::this_thread::sleep_for(10ms);
    // Its next try waits for the same lock: that it has a connection says nothing.
    BOOST_TEST((found.wait_for(1s) == std::future_status::timeout));
    BOOST_TEST(count() == 2U);
  }
  BOOST_TEST(!found.get());
  BOOST_REQUIRE(count() == 3U);
  BOOST_TEST(!said[1].up);
  BOOST_TEST((said[1].why.find("session " + std::to_string(pid)) != std::string::npos), said[1].why);
  BOOST_TEST((said[1].why.find("settlement_transactions") != std::string::npos), said[1].why);
  BOOST_TEST(said[2].up);
}

BOOST_FIXTURE_TEST_CASE(a_database_that_is_away_is_told_in_the_connections_own_words, DatabaseFixture) {
  std::mutex mutex;
  std::vector<std::string> said;
  const auto heard = [&](const std::string& words) {
    const std::lock_guard lock(mutex);
    return std::any_of(said.begin(), said.end(),
                       [&](const auto& why) { return why.find(words) != std::string::npos; });
  };
  std::atomic<int> tries = 0;
  const auto store = make_pg_ledger_store({.database_url = url,
                                           .owner = "test",
                                           .on_database =
                                               [&](bool, const std::string& why) {
                                                 const std::lock_guard lock(mutex);
                                                 said.push_back(why);
                                               },
                                           .keep_waiting = [&] { return ++tries < 20; }});
  store->take_over();
  BOOST_TEST(!store->find({}));
  // Its sessions end while one of them waits for an answer, and it gets no other. (A session that ends idle
  // may take the server's last words with it.)
  pqxx::connection owner(Cluster::instance().postgres().url_for("postgres", db.dbname()));
  std::future<bool> found;
  {
    pqxx::work session(owner);
    session.exec("lock table settlement_transactions in access exclusive mode");
    found = std::async(std::launch::async, [&] { return store->find({}).has_value(); });
    const std::string of_settled = " from pg_stat_activity where usename = 'settled'";
    while (session.exec1("select count(*)" + of_settled + " and wait_event_type = 'Lock'")[0].as<int>() == 0)
      session.exec("select pg_stat_clear_snapshot()");
    session.exec("alter role settled nologin");
    session.exec("select pg_terminate_backend(pid)" + of_settled);
    session.commit();
  }
  while (!heard("is not permitted to log in") && found.wait_for(10ms) == std::future_status::timeout) {
  }
  pqxx::nontransaction session(owner);
  session.exec("alter role settled login");
  BOOST_TEST(!found.get());
  BOOST_TEST(heard("is not permitted to log in"));
  BOOST_TEST(heard("terminating connection due to administrator command"));
  BOOST_TEST(!heard("client encoding"));
}

BOOST_FIXTURE_TEST_CASE(times_are_read_to_the_microsecond_as_the_server_has_them, DatabaseFixture) {
  const auto session = pg_connect(url);
  pqxx::nontransaction tx(*session);
  for (const Micros at : {Micros{0}, Micros{1}, Micros{1'763'719'351'500'000}, Micros{1'709'164'800'000'010},
                          Micros{4'102'444'799'999'999}, Micros{-1}}) {
    const auto row =
        tx.exec1("select to_timestamp(0) + " + std::to_string(at) + " * interval '1 microsecond'");
    BOOST_TEST(micros_from(row[0].c_str()) == at, row[0].c_str());
  }
  BOOST_CHECK_THROW(micros_from("21.11.2026 10:02:31 UTC"), std::logic_error);
  BOOST_CHECK_THROW(micros_from("2026-11-21 10:02:31+01"), std::logic_error);
  BOOST_CHECK_THROW(micros_from(""), std::logic_error);
}

BOOST_AUTO_TEST_SUITE_END()
