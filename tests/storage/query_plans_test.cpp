// The frequent questions must not read the whole table. The server itself counts the rows that each one
// reads, so the test holds for the statements as they are sent, and takes no time into account.
#include "storage/read/pg_payments.hpp"
#include "storage/read/pg_settlement_search.hpp"
#include "storage/write/pg_ledger_store.hpp"
#include "tests/database_fixture.hpp"

#include <boost/test/unit_test.hpp>

#include <functional>
#include <thread>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(query_plans_test)

namespace {
constexpr int settlements = 20'000, few_rows = 200;
constexpr const char* rows_read = "select seq_tup_read + idx_tup_fetch from ";
constexpr const char* of_settlements = " where relname = 'settlement_transactions'";

/// Nearly all are COMPLETED. The oldest ten are in doubt, and the next ten have failed.
struct ManySettlements : DatabaseFixture {
  ManySettlements() {
    execute(R"(
      insert into settlement_transactions(
        id, caller, idem_key, request_digest, obligation_id, from_bank, to_bank, amount, currency, settlement_date,
        priority, method, status, failure_code, debit_account, credit_account, connector, reference, created_at,
        unknown_since)
      select ('01920000-0000-7000-8000-' || lpad(n::text, 12, '0'))::uuid, 'client', 'key-' || n, sha256('order'),
             'OB-' || n, 'ABIDCIAB', 'DAKRSNDA', 100, 'XOF', current_date, 'NORMAL', 'SWIFT',
             case when n <= 10 then 'CONFIRMING' when n <= 20 then 'FAILED' else 'COMPLETED' end::settlement_status,
             case when n between 11 and 20 then 'insufficient_funds' else '' end,
             gen_random_uuid(), gen_random_uuid(), 'bank', 'ST-' || n, now(), case when n <= 10 then now() end
      from generate_series(1, )" +
            std::to_string(settlements) + ") n");
    execute("analyze settlement_transactions");
  }

  /// `ask` returns how many things it has found.
  void expect_of(const char* what, std::size_t found,
                 const std::function<std::size_t(pqxx::work&)>& ask) const {
    const auto session = pg_connect(url);
    pqxx::work tx(*session);
    tx.exec("set local max_parallel_workers_per_gather = 0");  // their rows would not be counted
    BOOST_TEST_CONTEXT(what) {
      BOOST_TEST(ask(tx) == found);
      BOOST_TEST(tx.exec1(std::string(rows_read) + "pg_stat_xact_user_tables" + of_settlements)[0].as<int>() <
                 few_rows);
    }
  }
  void expect(const char* what, std::size_t found, const ListSettlements& search) const {
    expect_of(what, found, [&](pqxx::work& tx) { return search_settlements(tx, search).settlements.size(); });
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(lists_read_few_rows_of_a_large_table, ManySettlements) {
  expect("the newest", 50, ListSettlements{});
  expect("a later page", 50, {.before = *uuid_from("01920000-0000-7000-8000-000000000100")});
  expect("in flight", 10, {.status = "EXECUTING,CONFIRMING"});
  expect("in doubt", 10, {.in_doubt = true});
  expect("failed", 10, {.failure_code = "insufficient_funds"});
  expect("still owed", 10, {.still_owed = true});
  expect("one obligation", 1, {.obligation_id = "OB-77"});
  expect("transfers", 0, {.flows = {Flow::transfer, Flow::refund, Flow::to_another_house}});
  expect("of a participant", 0, {.only_owner = "shop"});
  expect_of("payments over operators", 0,
            [](pqxx::work& tx) { return list_payments(tx, {}).payments.size(); });
}

BOOST_FIXTURE_TEST_CASE(the_ledger_writer_reads_few_rows_of_a_large_table, ManySettlements) {
  {
    const auto store = make_pg_ledger_store({.database_url = url, .owner = "test"});
    BOOST_TEST(store->take_over().open.size() == 10U);
    const std::string_view keys[] = {"key-77", "new"};
    BOOST_TEST(store->find_keys("client", keys).size() == 1U);
    const ObligationKey obligations[] = {{"ABIDCIAB", "OB-77"}, {"ABIDCIAB", "OB-15"}, {"ABIDCIAB", "new"}};
    BOOST_TEST(store->find_payments(obligations).size() == 1U);
  }
  // A session reports what it has read before it leaves this list.
  while (
      query("select count(*) from pg_stat_activity where datname = current_database() and usename = user") >
      1)
    std::this_thread::yield();
  const auto read = query(std::string(rows_read) + "pg_stat_user_tables" + of_settlements);
  BOOST_TEST(read >= 12);
  BOOST_TEST(read < few_rows);
}

BOOST_AUTO_TEST_SUITE_END()
