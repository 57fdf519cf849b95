// The frequent questions must not read the whole table. The server itself counts the rows that each one
// reads, so the test holds for the statements as they are sent, and takes no time into account.
#include "storage/history/pg_partitions.hpp"
#include "storage/read/pg_find.hpp"
#include "storage/read/pg_payments.hpp"
#include "storage/read/pg_settlement_search.hpp"
#include "storage/rows/pg_search_index.hpp"
#include "storage/write/pg_ledger_store.hpp"
#include "storage/write/pg_name_filter.hpp"
#include "tests/database_fixture.hpp"

#include <boost/test/unit_test.hpp>

#include <functional>
#include <thread>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(query_plans_test)

namespace {
constexpr int settlements = 40'000, few_rows = 200;
constexpr const char* rows_read = "select sum(seq_tup_read + idx_tup_fetch) from ";
constexpr const char* of_settlements = " where relname like 'settlement_transactions%'";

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
    execute(R"(
      update settlement_transactions set from_bank = 'RARECIAB', amount = 4711, bank_reference = 'theirs', trace_id = 'trace', connector = 'rare',
             payee_msisdn = 221771234567, parent = id, finalized_at = '2024-09-20 12:00Z' where idem_key = 'key-300';
      insert into seals select 1, 1, '', now(), id, id, now(), now() from settlement_transactions order by id desc limit 1)");
    const auto session = pg_connect(url);
    for (int months = 1; months < 4; ++months)
      make_partitions_for(*session, wall_time() + micros(std::chrono::months(months)), true);
    pqxx::work tx(*session);
    tx.exec0("set local enable_seqscan = off");
    index_period(tx, 1);
    tx.exec0("analyze");
    tx.commit();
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
    expect_of(what, found, [&](pqxx::work& tx) { return search_settlements(tx, search).items.size(); });
  }
  auto read_so_far() {
    // A session reports what it has read before it leaves this list.
    while (
        query("select count(*) from pg_stat_activity where datname = current_database() and usename = user") >
        1)
      std::this_thread::yield();
    return query(std::string(rows_read) + "pg_stat_user_tables" + of_settlements);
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
  expect("no obligation", 0, {.obligation_id = "nowhere"});
  expect("a busy bank", 50, {.from_bank = "ABIDCIAB"});
  expect("its later page", 50,
         {.from_bank = "ABIDCIAB", .before = *uuid_from("01920000-0000-7000-8000-000000000100")});
  expect("a rare bank", 1, {.bank = "RARECIABXXX"});
  expect("a rare currency", 0, {.currency = "TND"});
  expect("a number", 1, {.to_bank = "+221771234567", .by_phone = true});
  expect("our reference", 1, {.reference = "ST-300"});
  expect("the bank's", 1, {.bank_reference = "theirs"});
  expect("a trace", 1, {.trace_id = "trace"});
  expect("a connector", 1, {.connector = "rare"});
  expect("retries", 0, {.is_retry = true});
  expect("created", 0, {.created = {*time_from("2024-01-01"), *time_from("2024-02-01")}});
  expect("ended", 1, {.finalized = {*time_from("2024-09-20"), *time_from("2024-09-21")}});
  expect_of("an amount", 1, [](pqxx::work& tx) { return find_text(tx, {"4 711"}).things.size(); });
  expect("of a participant", 0, {.only_owner = "shop"});
  expect_of("payments over operators", 0, [](pqxx::work& tx) { return list_payments(tx, {}).items.size(); });
}

BOOST_FIXTURE_TEST_CASE(find_reads_few_of_many_accounts, DatabaseFixture) {
  execute(R"(
    insert into accounts(id, kind, bank, msisdn, currency, name)
    select gen_random_uuid(), 'wallet', '', 221770000000 + n, 'XOF', '' from generate_series(1, 5000) n
    union all select gen_random_uuid(), 'vostro', n || 'CIAB', null, 'XOF', '' from generate_series(1000, 5000) n;
    analyze accounts)");
  const auto session = pg_connect(url);
  pqxx::work tx(*session);
  BOOST_TEST(find_text(tx, {"+221770000042", {PhoneNumber(221'770'000'042)}}).things.size() == 1U);
  BOOST_TEST(find_text(tx, {"1042ciab"}).things.size() == 1U);
  BOOST_TEST(find_text(tx, {"4 711"}).things.empty());
  BOOST_TEST(
      tx.exec1(std::string(rows_read) + "pg_stat_xact_user_tables where relname = 'accounts'")[0].as<int>() <
      few_rows);
}

BOOST_FIXTURE_TEST_CASE(the_start_of_a_day_is_found_in_few_entries_of_a_busy_account, DatabaseFixture) {
  const auto session = pg_connect(url);
  make_partitions_for(*session, wall_time() + micros(std::chrono::months(1)), true);
  // The statistics know only accounts with one entry.
  execute(R"(
    insert into ledger_entries select gen_random_uuid(), 1, gen_random_uuid(), 1, 1, now() from generate_series(1, 5000);
    analyze ledger_entries;
    insert into accounts(id, kind, bank, currency, name, version) values (gen_random_uuid(), 'nostro', 'DAKRSNDA', 'XOF', '', 5000);
    insert into ledger_entries select id, n, gen_random_uuid(), 1, n, now() from accounts, generate_series(1, version) n)");
  pqxx::work tx(*session);
  BOOST_TEST(tx.exec1("select version_before(id, current_date - 1) from accounts where version = 5000")[0]
                 .as<int>() == 0);
  BOOST_TEST(
      tx.exec1(std::string(rows_read) + "pg_stat_xact_user_tables where relname like 'ledger_entries%'")[0]
          .as<int>() < few_rows);
}

BOOST_FIXTURE_TEST_CASE(the_ledger_writer_reads_few_rows_of_a_large_table, ManySettlements) {
  execute("select pg_stat_force_next_flush()");
  const auto before = read_so_far();
  {
    const auto store = make_pg_ledger_store({.database_url = url, .owner = "test"});
    BOOST_TEST(store->take_over().open.size() == 10U);
    const std::string_view keys[] = {"key-77", "new"};
    BOOST_TEST(store->find_keys("client", keys).size() == 1U);
    const ObligationKey obligations[] = {{"ABIDCIAB", "OB-77"}, {"ABIDCIAB", "OB-15"}, {"ABIDCIAB", "new"}};
    const auto known = store->find_payments(obligations);
    BOOST_TEST(known.size() == 2U);
    BOOST_TEST(std::ranges::count(known, true, &KnownPayment::pays) == 1);
  }
  const auto read = read_so_far() - before;
  BOOST_TEST(read >= 12);
  BOOST_TEST(read < few_rows);
}

BOOST_FIXTURE_TEST_CASE(an_equal_payout_is_found_in_few_rows_when_the_statistics_know_no_payout,
                        ManySettlements) {
  execute(R"(
    update settlement_transactions set flow = 'payout_slice', kind = 'payout', payout = id, payout_amount = amount,
           own_account = '01920000-0000-7000-8000-000000000001', obligation_id = 'wages', payee_party = 'IBAN/' || idem_key
    where idem_key like 'key-1___')");
  execute("select pg_stat_force_next_flush()");
  const auto before = read_so_far();
  {
    SettlementOrder paid;
    paid.flow = Flow::payout_slice;
    paid.obligation_id = "wages";
    paid.amount = {100, *currency_from("XOF")};
    paid.payer.account = {uuid_from("01920000-0000-7000-8000-000000000001").value()};
    paid.payee.id = recorded_party_id("IBAN/key-1500");
    SettlementOrder fresh = paid;
    fresh.payee.id.id = "another";
    const auto store = make_pg_ledger_store({.database_url = url, .owner = "test"});
    store->take_over();
    const auto found = store->find_equal(std::array{NewOrder{&paid}, NewOrder{&fresh}});
    BOOST_TEST(found.at(0).pays);
    BOOST_TEST(!found.at(1).pays);
  }
  BOOST_TEST(read_so_far() - before < few_rows);
}

BOOST_FIXTURE_TEST_CASE(the_filter_has_each_recorded_name_and_each_committed_one_and_few_others,
                        ManySettlements) {
  execute(
      "insert into ledger_writers values (0, 'test', 1); insert into archived_obligations values "
      "(gen_random_uuid(), 'archived')");
  PgNameFilter names(url, 0);
  names.begin_again(0, settlements);
  std::shared_ptr<const NameFilter> filter;
  int commits = 0;
  for (; !filter; filter = names.for_look_ups(1'000)) {
    const auto key = "meanwhile-" + std::to_string(commits++);
    execute("insert into settlement_keys values (gen_random_uuid(), '" + key + "', 'client')");
    LedgerBatch batch;
    batch.opened.push_back({.idempotency_key = key});
    names.committed(batch);
  }
  const auto count = [&](const char* beginning, int first, int last) {
    int found = 0;
    for (int n = first; n <= last; ++n) found += filter->may_have(beginning + std::to_string(n)) ? 1 : 0;
    return found;
  };
  BOOST_TEST(count("key-", 1, settlements) + count("OB-", 1, settlements) == 2 * settlements);
  BOOST_TEST(count("meanwhile-", 0, commits - 1) == commits);
  BOOST_TEST(filter->may_have("archived"));
  BOOST_TEST(count("new-", 1, settlements) < settlements / 100);
}

BOOST_AUTO_TEST_SUITE_END()
