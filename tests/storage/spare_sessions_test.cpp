#include "storage/pg/spare_sessions.hpp"

#include "ledger/commit/ledger_store.hpp"
#include "storage/pg/pg_planned_once.hpp"
#include "tests/database_fixture.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(spare_sessions_test)
namespace {
struct WithSpares : tests::DatabaseFixture {
  const std::shared_ptr<SpareSessions> spares = std::make_shared<SpareSessions>();
  DatabaseUrl pooled{url};

  WithSpares() { pooled.spares = spares; }
  std::string in_a_session(const std::string& sql) const {
    const auto session = pg_borrow(pooled);
    return pqxx::nontransaction(*session).exec1(sql)[0].c_str();
  }
  std::string next_process() const { return in_a_session("select pg_backend_pid()"); }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(the_next_work_gets_the_same_session_without_its_settings_and_locks, WithSpares) {
  const auto first = in_a_session("set lock_timeout = 0; select pg_backend_pid(), pg_advisory_lock(7)");
  BOOST_TEST(query<bool>("select pg_try_advisory_lock(7)"));
  BOOST_TEST(next_process() == first);
  BOOST_TEST(in_a_session("show lock_timeout") == "5s");
}

BOOST_FIXTURE_TEST_CASE(a_prepared_statement_serves_the_next_work_too, WithSpares) {
  for (const int value : {1, 2}) {
    const auto session = pg_borrow(pooled);
    pqxx::nontransaction tx(*session);
    BOOST_TEST(exec_planned_once(tx, "echo", "select $1::int", value)[0][0].as<int>() == value);
  }
}

BOOST_FIXTURE_TEST_CASE(a_session_whose_work_has_failed_is_closed, WithSpares) {
  const auto first = next_process();
  BOOST_CHECK_THROW(in_a_session("select 1 / 0"), pqxx::sql_error);
  BOOST_TEST(next_process() != first);
}

BOOST_FIXTURE_TEST_CASE(a_spare_that_the_server_has_ended_is_replaced, WithSpares) {
  const auto first = next_process();
  BOOST_TEST(query<bool>("select pg_terminate_backend(" + first + ", 60000)"));
  BOOST_TEST(next_process() != first);
}

BOOST_FIXTURE_TEST_CASE(no_session_of_a_former_login_is_used_again, WithSpares) {
  const auto first = next_process();
  pooled.replace(url);
  BOOST_TEST(next_process() != first);
}

BOOST_FIXTURE_TEST_CASE(a_process_that_has_lost_the_ledger_gets_no_spare, WithSpares) {
  pooled.owner = "former";
  next_process();
  pooled.fenced = true;
  BOOST_CHECK_THROW(next_process(), Fenced);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
