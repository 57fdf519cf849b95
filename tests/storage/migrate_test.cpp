// Databases of older versions, and empty ones, get the same schema.
#include "domain/rules/rule_records.hpp"
#include "postgres/postgres_cluster.hpp"
#include "storage/connectors/connector_registry.hpp"
#include "storage/migrations.hpp"
#include "storage/write/pg_ledger_store.hpp"
#include "tests/database_fixture.hpp"

#include <boost/test/unit_test.hpp>

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <sstream>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(migrate_test)

namespace {
std::string schema_7() {
  const char* source = std::getenv("SETTLED_SOURCE");
  BOOST_REQUIRE_MESSAGE(source, "SETTLED_SOURCE names the source tree");
  std::ostringstream text;
  text << std::ifstream(std::string(source) + "/tests/storage/schema_7.sql").rdbuf();
  BOOST_REQUIRE(!text.str().empty());
  return text.str();
}

/// A database as the first release left it.
struct Older : DatabaseFixture {
  Older() : DatabaseFixture{Cluster::instance().make_empty_database()} { execute(schema_7()); }
};

/// What pg_dump writes, without its own key of each run.
std::vector<std::string> schema_of(const std::string& url, const std::string& options = "") {
  const auto command = (find_postgres({}, std::nullopt) / "pg_dump").string() +
                       " --schema-only --no-owner --dbname='" + url + "' " + options;
  std::vector<std::string> lines;
  std::FILE* const out = ::popen(command.c_str(), "r");
  BOOST_REQUIRE(out);
  for (char line[4096]; std::fgets(line, sizeof line, out);)
    if (!std::string_view(line).starts_with('\\')) lines.emplace_back(line);
  BOOST_REQUIRE(::pclose(out) == 0);
  return lines;
}

void expect_refusal(const std::string& url, const std::string& words) {
  const auto before = schema_of(url);
  BOOST_CHECK_EXCEPTION(migrate(url), UnsuitableDatabase, [&](const std::exception& e) {
    BOOST_TEST_INFO(e.what());
    return std::string(e.what()).find(words) != std::string::npos;
  });
  BOOST_TEST(schema_of(url) == before, boost::test_tools::per_element());
}
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_database_of_the_first_release_gets_the_schema_of_an_empty_one, Older) {
  BOOST_TEST(migrate(url) == embedded_migrations().back().number);
  const auto older = schema_of(url), empty = schema_of(Cluster::instance().make_database());
  BOOST_TEST(older.size() > 500U);
  BOOST_TEST(older == empty, boost::test_tools::per_element());
}

// After a new migration, run this test with SETTLED_WRITE_SCHEMA=1. PostgreSQL's versions print views
// differently.
BOOST_FIXTURE_TEST_CASE(the_schema_in_the_tree_is_that_of_the_migrations_and_describes_each_table,
                        DatabaseFixture) {
  BOOST_TEST(query("select count(*) from pg_class where relkind in ('r', 'p') and not relispartition and "
                   "relnamespace = 'public'::regnamespace and obj_description(oid, 'pg_class') is null") ==
             0);
  if (query("select current_setting('server_version_num')::int / 10000") != 15) return;

  std::string schema =
      "-- The schema that all migrations produce on PostgreSQL 15, without partitions and without the views "
      "of\n"
      "-- storage/views. Do not edit it: tests/storage/migrate_test.cpp says how it is generated.\n";
  for (const auto& line :
       schema_of(url, "--no-privileges -N lists -T '*_first' -T '*_rest' -T '*_2[0-9][0-9][0-9]_*'"))
    if (!line.starts_with("--") && !line.starts_with("SET ") && !line.starts_with("SELECT pg_catalog") &&
        !(line == "\n" && schema.ends_with("\n\n")))
      schema += line;
  schema.pop_back();
  const auto path = std::string(std::getenv("SETTLED_SOURCE")) + "/storage/schema.sql";
  if (std::getenv("SETTLED_WRITE_SCHEMA")) std::ofstream(path) << schema;
  std::ostringstream kept;
  kept << std::ifstream(path).rdbuf();
  BOOST_TEST((kept.str() == schema),
             "storage/schema.sql is out of date. Run this test with SETTLED_WRITE_SCHEMA=1.");
}

BOOST_FIXTURE_TEST_CASE(the_views_and_rights_of_the_house_see_all_partitions_and_no_event_is_written_again,
                        Older) {
  execute("create view their_report as select seq from events; grant select on events to public");
  const auto file = query("select pg_relation_filenode('events')");
  migrate(url);
  execute(
      "insert into events(stream, seq, at, kind, subject, payload, hash, epoch) values (0, 7, now() + '1 "
      "year', '', gen_random_uuid(), '', '', 1)");
  BOOST_TEST(query("select max(seq) from their_report") == 7);
  BOOST_TEST(query("select has_table_privilege('public', 'events', 'select')::int") == 1);
  BOOST_TEST(query("select pg_relation_filenode('events_first')") == file);
}

BOOST_AUTO_TEST_CASE(an_upgrade_that_has_ended_after_any_former_step_goes_on) {
  const auto empty = schema_of(Cluster::instance().make_database());
  for (const MigrationFile& last : former_migrations()) {
    Older older;
    for (const MigrationFile& step : former_migrations())
      if (step.number <= last.number)
        older.execute(std::string(step.sql) + "; insert into schema_migrations values (" +
                      std::to_string(step.number) + ", '" + std::string(step.name) + "')");
    migrate(older.url);
    BOOST_TEST(schema_of(older.url) == empty, boost::test_tools::per_element());
  }
}

BOOST_FIXTURE_TEST_CASE(a_payment_in_flight_of_the_first_release_is_taken_over, Older) {
  execute(R"(
    insert into accounts(id, kind, bank, currency, shard, balance, held, version)
    values ('01920000-0000-7000-8000-000000000001', 'vostro', 'ABIDCIAB', 'XOF', 0, 500, 100, 0),
           ('01920000-0000-7000-8000-000000000002', 'nostro', 'DAKRSNDA', 'XOF', 0, 500, 100, 0);
    insert into settlement_transactions(
      id, caller, idem_key, request_digest, obligation_id, from_bank, to_bank, amount, currency, settlement_date, priority,
      method, status, debit_account, credit_account, connector, reference, order_digest, attempts, created_at, locked_at,
      sent_at, last_sent_at, unknown_since)
    values ('01920000-0000-7000-8000-000000000003', 'client', 'key', sha256('order'), 'rent', 'ABIDCIAB', 'DAKRSNDA', 100,
            'XOF', '2026-12-17', 'NORMAL', 'SWIFT', 'CONFIRMING', '01920000-0000-7000-8000-000000000001',
            '01920000-0000-7000-8000-000000000002', 'bank', 'ST-1', sha256('payment'), 2, now(), now(), now(), now(), now());
    insert into fund_locks
    select id, debit_account, credit_account, amount, currency, 'held', locked_at from settlement_transactions)");
  migrate(url);
  const auto books = make_pg_ledger_store({.database_url = url, .owner = "test"})->take_over();
  BOOST_REQUIRE(books.open.size() == 1U);
  const Settlement& payment = *books.open.front();
  BOOST_TEST((payment.status == Status::CONFIRMING));
  BOOST_TEST(payment.reference == "ST-1");
  BOOST_TEST(payment.attempts == 2);
  BOOST_TEST(payment.order.obligation_id == "rent");
  BOOST_TEST(payment.order.purpose == "");
}

BOOST_FIXTURE_TEST_CASE(each_settlement_of_a_release_gets_the_flow_that_its_columns_show, Older) {
  for (const auto files : {former_migrations(), embedded_migrations().subspan(1)})
    for (const MigrationFile& step : files)
      if (step.number <= 32)
        execute(std::string(step.sql) + "; insert into schema_migrations values (" +
                std::to_string(step.number) + ", '" + std::string(step.name) + "')");
  execute(R"(
    insert into settlement_transactions(
      id, caller, idem_key, request_digest, obligation_id, from_bank, to_bank, amount, currency, settlement_date, priority,
      method, status, debit_account, credit_account, reference, created_at, kind, payer_msisdn, payee_msisdn, own_account)
    select gen_random_uuid(), 'client', flow, '', '', '', '', 1, 'GHS', '2026-12-17', 'NORMAL', 'MOCK', 'COMPLETED',
           gen_random_uuid(), gen_random_uuid(), flow, now(), kind::settlement_kind, payer, payee,
           case when own then gen_random_uuid() end
    from (values ('between_banks', 'settlement', null::bigint, null::bigint, false),
                 ('bank_collection', 'collection', null, null, false), ('bank_payout', 'payout', null, null, false),
                 ('bank_reversal', 'reversal', null, null, false), ('transfer', 'transfer', null, null, true),
                 ('refund', 'refund', null, null, false), ('to_another_house', 'payout', 1, 2, true),
                 ('collection', 'collection', 1, null, true), ('late_collection', 'collection', 1, null, false),
                 ('repayment', 'repayment', null, 1, true), ('disbursement', 'payout', null, 2, true),
                 ('operator_collection', 'collection', 1, 2, false), ('operator_payout', 'payout', 1, 2, false),
                 ('operator_reversal', 'reversal', 2, 1, false)) as old(flow, kind, payer, payee, own))");
  migrate(url);
  BOOST_TEST(query<int>("select count(*) from settlement_transactions where flow::text = idem_key") == 14);
}

BOOST_FIXTURE_TEST_CASE(a_connector_remembers_what_it_sent_without_a_payee_and_which_default_was_approved,
                        Older) {
  for (const auto files : {former_migrations(), embedded_migrations().subspan(1)})
    for (const MigrationFile& step : files)
      if (step.number <= 88)
        execute(std::string(step.sql) + "; insert into schema_migrations values (" +
                std::to_string(step.number) + ", '" + std::string(step.name) + "')");
  execute(R"(
    insert into bank_connectors_registry(name, type, idempotent, status_by_reference, notfound_final_after, config)
    values ('file', 'rest_bank', true, true, '30 s', '{"url": "u", "sends_beneficiary": false}'),
           ('shown', 'rest_bank', true, true, '30 s', '{"url": "u"}'),
           ('not_shown', 'rest_bank', true, true, '30 s', '{"url": "u"}');
    insert into records(kind, name, version, state, value, valid_from, changed_by, approved_by, at)
    values ('connector', 'shown', 2, 'in_force', '{}', now(), 'awa', 'kofi', now()),
           ('connector', 'shown', 3, 'proposed', '{}', now(), 'awa', '', now()),
           ('connector', 'not_shown', 2, 'in_force', '{}', now(), 'awa', 'kofi', now() - interval '1 day');
    insert into settlement_transactions(
      id, caller, idem_key, request_digest, obligation_id, from_bank, to_bank, amount, currency, settlement_date, priority,
      method, status, debit_account, credit_account, connector, reference, attempts, created_at)
    select gen_random_uuid(), 'client', reference, '', '', '', '', 1, 'GHS', '2026-12-17', 'NORMAL', 'MOCK',
           status::settlement_status, gen_random_uuid(), gen_random_uuid(), connector, reference, attempts, now()
    from (values ('file', 'in_doubt', 'CONFIRMING', 1), ('file', 'turned_away', 'FUNDS_LOCKED', 1),
                 ('file', 'unsent', 'FUNDS_LOCKED', 0), ('file', 'paid', 'COMPLETED', 1),
                 ('shown', 'with_payee', 'CONFIRMING', 1)) as old(connector, reference, status, attempts))");
  migrate(url);
  const auto pasts = connector_pasts(url);
  BOOST_CHECK(pasts.at("file").sent_without_payee == (std::set<std::string>{"in_doubt", "turned_away"}));
  BOOST_TEST(pasts.at("shown").sent_without_payee.empty());
  BOOST_TEST(pasts.at("shown").version_with_default == 2);
  BOOST_TEST(pasts.at("not_shown").version_with_default == 0);
}

BOOST_FIXTURE_TEST_CASE(the_database_knows_each_flow_of_the_table, DatabaseFixture) {
  for (const FlowRow& row : flow_rows)
    BOOST_TEST(query<bool>("select '" + std::string(row.name) +
                           "' = any(enum_range(null::settlement_flow)::text[])"),
               row.name);
}

BOOST_FIXTURE_TEST_CASE(a_database_older_than_the_first_release_is_refused_with_what_to_do, Older) {
  execute("delete from schema_migrations where number > 5");
  expect_refusal(url, "has schema 5, which no release has");
}

BOOST_FIXTURE_TEST_CASE(a_migration_that_was_left_out_is_named, DatabaseFixture) {
  execute("delete from schema_migrations where number in (20, 27)");
  expect_refusal(url, "never applied: 0020_bulk, 0027_owners.");
}

BOOST_FIXTURE_TEST_CASE(a_former_step_that_was_left_out_is_named, Older) {
  migrate(url);
  migrate(url);  // all nine steps count as the joined migration
  execute("delete from schema_migrations where number = 8");
  expect_refusal(url, "never applied: 8.");
}

BOOST_AUTO_TEST_CASE(a_server_that_is_too_old_is_refused_by_its_version) {
  BOOST_CHECK_NO_THROW(check_server_version(140'000));
  BOOST_CHECK_EXCEPTION(check_server_version(130'022), UnsuitableDatabase, [](const std::exception& e) {
    return std::string(e.what()).find("PostgreSQL 13; settled needs 14 or later") != std::string::npos;
  });
}

BOOST_FIXTURE_TEST_CASE(queries_of_the_first_release_take_a_status_for_a_text, DatabaseFixture) {
  BOOST_TEST(query<std::string>("select lower('ROLLED_BACK'::settlement_status)") == "rolled_back");
  BOOST_TEST(query<std::string>("select coalesce(max(status), 'none') from settlement_transactions") ==
             "none");
}

BOOST_FIXTURE_TEST_CASE(each_start_replaces_the_views_of_the_work_lists, DatabaseFixture) {
  const auto of_this_version = schema_of(url);
  execute(
      "drop view lists.breaks; create view lists.breaks as select 1 as of_another_version; "
      "create view lists.another as select * from fund_locks");
  migrate(url);
  BOOST_TEST(schema_of(url) == of_this_version, boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(windows_calendars_and_banks_of_an_older_database_become_records, Older) {
  execute(R"(
    insert into calendars values ('House'), ('Empty');
    insert into holiday_rules(calendar, position, name, kind, month, day, days, date, observance, provisional)
    values ('House', 2, 'Easter', 'easter', 0, 0, 0, null, 'as_it_falls', false),
           ('House', 1, 'New Year', 'fixed', 1, 1, 0, null, 'sunday_to_monday', false),
           ('House', 3, 'Tabaski', 'single', 0, 0, 0, '2027-05-16', 'as_it_falls', true);
    insert into settlement_windows values ('Night', 'XOF', null, 'Africa/Abidjan', '{1,5}', 'House', '2026-01-02', null,
                                           '{-180,600}', '{305,1500}', '{0,1440}');
    insert into bank_profiles values ('DAKRSNDA', '', 'suspended'))");
  migrate(url);
  const auto rules =
      rules_from(make_pg_ledger_store({.database_url = url, .owner = "test"})->take_over().records);
  const WindowDefinition night{.name = "Night",
                               .currency = *currency_from("XOF"),
                               .zone = "Africa/Abidjan",
                               .weekdays = {1, 5},
                               .calendar = "House",
                               .effective_from = date_from("2026-01-02"),
                               .sessions = {{-180, 305, 0}, {600, 1500, 1440}}};
  const Calendar house{
      "House",
      {{.name = "New Year", .month = 1, .day = 1, .observance = Observance::sunday_to_monday},
       {.name = "Easter", .kind = HolidayKind::easter},
       {.name = "Tabaski",
        .kind = HolidayKind::single,
        .date = date_from("2027-05-16"),
        .provisional = true}}};
  BOOST_TEST((rules.windows == std::vector{night}));
  BOOST_TEST((rules.calendars == std::vector{Calendar{"Empty", {}}, house}));
  BOOST_TEST(suspended(rules, "DAKRSNDA"));
  BOOST_TEST(query("select count(*) from settlement_windows where currency = 'XOF' and weekdays = '{1,5}'") ==
             1);
}

BOOST_AUTO_TEST_SUITE_END()
