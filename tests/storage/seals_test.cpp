#include "storage/check/pg_books_check.hpp"
#include "storage/check/pg_scope.hpp"
#include "storage/check/pg_sealer.hpp"
#include "storage/check/pg_verify.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/history/pg_sealed_records.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/read/pg_daily.hpp"
#include "storage/read/pg_settlement_search.hpp"
#include "storage/read/pg_shift.hpp"
#include "tests/storage/books.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/send.hpp>

#include <thread>

using namespace settled;
using namespace settled::tests;
using namespace std::chrono_literals;

namespace {
std::optional<BooksServer> old_books;
struct OldBooks {
  void setup() { old_books.emplace(); }
  void teardown() { old_books.reset(); }
};
}  // namespace

BOOST_AUTO_TEST_SUITE(seals_test, *boost::unit_test::fixture<OldBooks>())

namespace {
std::string order(int n) { return '\'' + to_string(Books::settlement(n).uuid) + "'::uuid"; }
std::string account(int n) { return '\'' + to_string(Books::account(n).uuid) + "'::uuid"; }
constexpr std::int64_t never = 1'000'000;

struct History {
  const std::string database = old_books.value().fresh(), url = old_books.value().url(database);

  void run(const std::string& sql) const { old_books.value().run(database, sql); }
  void forge(const std::string& sql) const { run("set session_replication_role = replica; " + sql); }
  std::int64_t number(const std::string& sql) const {
    pqxx::connection db(url);
    return pqxx::nontransaction(db).exec1(sql)[0].as<std::int64_t>();
  }

  /// Each as a new process would. Returns the broken rules, each between two bars.
  std::string check(bool awaited, std::int64_t period_events) const {
    BooksCheck books;
    books.begin(awaited);
    while (books.go_on({{url, SealKey("test"), period_events}, 1s, 0s})) continue;
    std::string broken;
    for (const auto& rule : books.report().invariants)
      if (rule.violations > 0) broken += '|' + rule.name + '|';
    BOOST_TEST(books.report().ok == broken.empty());
    return broken;
  }
  std::string start() const { return check(true, never); }
  std::string seal() const { return check(true, 1); }
  /// Until each period was read again, or one is wrong.
  std::string in_background() const {
    const auto done = fmt::format("select count(*) from seals where checked_at > to_timestamp({} / 1e6)",
                                  number("select (extract(epoch from now()) * 1e6)::bigint"));
    std::string broken;
    while (broken.empty() && number(done) < number("select count(*) from seals"))
      broken = check(false, never);
    return broken;
  }

  void complete(const std::string& which) const {
    run(fmt::format(R"(
      update settlement_transactions set status = 'COMPLETED', finalized_at = now() where {0};
      select post(debit_account, id, amount), post(credit_account, id, -amount), say('settlement.completed', id, '{{}}')
      from settlement_transactions where {0})",
                    which));
  }
  void end_order(int n) const {
    run(fmt::format(R"(
      update accounts set held = held - amount from fund_locks
      where settlement_id = {0} and state = 'held' and id in (debit_account, credit_account);
      update fund_locks set state = 'posted', ended_at = now() where settlement_id = {0})",
                    order(n)));
    complete("id = " + order(n));
  }
  /// Payments of 10 XOF.
  void pay(int first, int count = 1) const {
    std::string ids;
    for (int n = first; n < first + count; ++n) ids += (ids.empty() ? "" : ", ") + order(n);
    run(fmt::format(R"(
      insert into settlement_transactions
      select paid.* from settlement_transactions s, unnest(array[{0}]) new,
        jsonb_populate_record(s, jsonb_build_object('id', new, 'idem_key', new, 'amount', 10)) paid
      where s.id = {1};
      select hold(id, debit_account, credit_account, amount, currency, 'posted') from settlement_transactions where id in ({0}))",
                    ids, order(1)));
    complete("id in (" + ids + ')');
  }

  /// The report of the day, and of shifts whose bounds lie within a minute.
  std::string reports() const {
    const Micros began = number("select (extract(epoch from min(at)) * 1e6)::bigint from events") - 1,
                 minute = 60'000'000;
    const auto db = pg_connect(url);
    pqxx::work tx(*db);
    std::string all;
    const auto day = read_day(tx, {tx.exec1("select current_date")[0].c_str(), "UTC"});
    for (const auto& p : day.payments) all += fmt::format("{} {} {} {}\n", p.at, p.state, p.count, p.amount);
    for (const auto& a : day.accounts)
      all +=
          fmt::format("{} {} -{} +{} = {} {}\n", a.at, a.opening, a.went_out, a.other, a.closing, a.agrees);
    for (const ReadShift shift : {ReadShift{began, began + 60 * minute},
                                  {began - 2 * minute, began + 60 * minute},
                                  {began - 2 * minute, began}})
      for (const auto& sum : read_shift(tx, shift).payments.rows)
        all += fmt::format("{} {} {}\n", sum.of, sum.count, sum.amount);
    for (const ListSettlements& filters : {ListSettlements{},
                                           {.currency = "XOF", .created = {1}},
                                           {.created = {began - 2 * minute, began}},
                                           {.status = "COMPLETED", .finalized = {1, began + 60 * minute}},
                                           {.from_bank = "ACCRGHAC"}})
      for (const auto& sum : sum_settlements(tx, filters).rows)
        all += fmt::format("{} {} {}\n", sum.of, sum.count, sum.amount);
    return all;
  }
  std::string verdict() const {
    std::string broken;
    for (const auto& [rule, count] : verify({.database_url = url}).wrong_by_check) broken += '|' + rule + '|';
    return broken;
  }
};

bool names(const std::string& broken, const std::string& rule) {
  return broken.find('|' + rule + '|') != std::string::npos;
}

/// Of the payment 10.
std::vector<std::pair<std::string, std::string>> forgeries() {
  const auto paid = order(10);
  return {
      {"sum", "update ledger_entries set amount = amount + 1 where journal_id = " + paid},
      {"entry chain", "update ledger_entries set balance_after = 1 where journal_id = " + paid},
      {"entries", "delete from ledger_entries where journal_id = " + paid},
      {"orphan entry", "update ledger_entries set journal_id = " + order(-5) + " where journal_id = " + paid},
      {"settlement entries", "update settlement_transactions set amount = 11 where id = " + paid},
      {"refunded", "update settlement_transactions set refunded = 1 where id = " + paid},
      {"orphan event", "delete from settlement_transactions where id = " + paid},
      {"hold", "update fund_locks set state = 'released' where settlement_id = " + paid},
      {"event chain", "update events set payload = '[]' where subject = " + paid},
      {"event end", "delete from events where subject = " + paid},
  };
}
}  // namespace

BOOST_FIXTURE_TEST_CASE(payments_that_span_periods_and_a_clock_that_goes_back_break_no_rule, History) {
  BOOST_TEST(seal() == "");
  end_order(7);
  pay(10);
  BOOST_TEST(start() == "");
  BOOST_TEST(seal() == "");
  end_order(5);  // had ended unpaid
  pay(-1);
  run("select say('settlement.inquired', " + order(1) + ", '{}')");
  BOOST_TEST(start() == "");
  BOOST_TEST(seal() == "");
  BOOST_TEST(number("select count(sealed_at) from seals") == 3);
  BOOST_TEST(in_background() == "");
  BOOST_TEST(verdict() == "");
}

BOOST_AUTO_TEST_CASE(a_start_finds_what_is_wrong_since_the_last_seal) {
  auto cases = forgeries();
  cases.insert(
      cases.end(),
      {{"balance", "update accounts set balance = balance + 1 where id = " + account(2)},
       {"held", "update accounts set held = 1 where id = " + account(5)},
       {"partition",
        "do $$ begin execute (select 'drop table events_' || min(suffix) from history_partitions); end $$"},
       {"hold", "delete from fund_locks where settlement_id = " + order(6)},
       {"settlement entries",
        fmt::format("select post({0}, {2}, 2500), post({1}, {2}, -2500)", account(1), account(3), order(2))},
       {"funding entries",
        fmt::format(
            "insert into journal_entries values ({}, 'funding', 'test', 'k', '', {}, 5, 'XOF', now())",
            order(99), account(1))}});
  for (const auto& [rule, change] : cases) {
    const History history;
    BOOST_TEST(history.seal() == "");
    history.pay(10);
    history.forge(change);
    BOOST_TEST(names(history.start(), rule), change);
  }
}

BOOST_AUTO_TEST_CASE(a_change_in_an_old_period_is_found_in_the_background_and_then_by_each_start) {
  auto cases = forgeries();
  // These break no other rule.
  cases.insert(
      cases.end(),
      {{"seal", "update settlement_transactions set to_bank = 'THIEFSND' where id = " + order(10)},
       {"seal", "update ledger_entries set at = at - interval '1 s' where journal_id = " + order(10)},
       {"seal", "update seals set sealed_at = 'epoch' where number = 2"}});
  for (const auto& [rule, change] : cases) {
    const History history;
    for (const int n : {9, 10, 11}) {
      history.pay(n);
      BOOST_TEST(history.seal() == "");
    }
    history.forge(change);
    BOOST_TEST(history.start() == "", change);
    BOOST_TEST(history.in_background() != "", change);
    BOOST_TEST(names(history.start(), rule), change);
  }
}

BOOST_FIXTURE_TEST_CASE(the_pass_doubts_each_change_that_breaks_a_rule_and_each_rule_has_such_a_change,
                        History) {
  BOOST_TEST(seal() == "");
  end_order(7);
  pay(10);
  run(fmt::format(R"(
      insert into journal_entries values ({0}, 'funding', 'test', 'k', '', {1}, 5, 'XOF', now());
      select post({1}, {0}, -5), post({2}, {0}, 5), say('account.funded', {1}, E'a\t\\é');
      insert into compensation_transactions values ({3}, {4}, {3}, {5}, {1}, 2500, 'XOF', 'why', now());
      update settlement_transactions set compensated_by = {3} where id = {4};
      select post({5}, {3}, 2500), post({1}, {3}, -2500), say('settlement.compensated', {4}, '{{}}'), say('settlement.inquired', {6}, '{{}}'))",
                  order(98), account(1), account(5), order(99), order(2), account(3), order(6)));
  BOOST_TEST(seal() == "");

  std::vector<std::string> changes{
      "do $$ begin execute (select 'drop table events_' || max(suffix) from history_partitions); end $$",
      "update seals set last_hash = 'x' where number = 2",
      "update seal_balances set balance = balance + 1",
      "update seal_balances set version = version + 1",
      "update accounts set currency = 'USD' where id = " + account(2),
      "update accounts set currency = 'USD' where id = " + account(5),
      "update journal_entries set amount = 6",
      "update journal_entries set account_id = id",
      "delete from journal_entries",
      "update compensation_transactions set amount = 6",
      "update settlement_transactions set compensated_by = null",
      "update events set kind = 'settlement.confirming' where kind = 'settlement.executing'",
      "delete from events where kind = 'account.funded'",
      "delete from fund_locks where state = 'held'",
      "insert into settlement_attempts values (" + order(9) +
          ", 1, 'SEND', 'unknown', '', '', now(), now(), '', 1)"};
  for (const auto& [rule, change] : forgeries()) changes.push_back(change);
  for (const int n : {7, 10}) {  // one is older than the period
    for (const char* set : {"connector = 'netting'", "finalized_at = null", "status = 'FAILED'",
                            "debit_account = id", "refunded = 1", "kind = 'collection'"})
      changes.push_back(fmt::format("update settlement_transactions set {} where id = {}", set, order(n)));
    for (const char* set :
         {"amount = 1", "state = 'held', ended_at = null", "credit_account = settlement_id"})
      changes.push_back(fmt::format("update fund_locks set {} where settlement_id = {}", set, order(n)));
  }

  const auto db = connect_for_check(url);
  std::set<std::string> broken{"held", "available", "transit", "two people"};  // these are about the present
  for (const auto& change : changes) {
    pqxx::work tx(*db);
    BOOST_TEST(pass_over_period(tx, *db, 2, seal_form).value().root == root_of_period(tx, *db, 2));
    tx.exec("set local session_replication_role = replica; " + change);
    BOOST_TEST(!pass_over_period(tx, *db, 2, seal_form).has_value(), change);
    const auto findings = tx.exec(select_findings(sql_checks(), scope_of_period(tx, 2), 1));
    BOOST_TEST(!findings.empty(), change);
    for (const auto& row : findings) broken.insert(sql_checks()[row[4].as<std::size_t>()].name);
  }
  for (const SqlCheck& rule : sql_checks()) BOOST_TEST(broken.contains(rule.name), rule.name);
}

BOOST_FIXTURE_TEST_CASE(the_pass_proves_a_payment_that_gives_a_fee_back, History) {
  run(fmt::format(R"(
      insert into settlement_transactions select back.* from settlement_transactions s, jsonb_populate_record(s, jsonb_build_object(
        'id', {0}, 'idem_key', 'back', 'amount', 600, 'fee', -10, 'payee_pays_fee', true, 'fee_account', {1})) back where s.id = {2};
      select post(account_id, {0}, amount) from settlement_postings where settlement_id = {0};
      select say('settlement.completed', {0}, '{{}}'))",
                  order(10), account(5), order(1)));
  Sealing sealing({url, SealKey("test"), 1});
  sealing.close_period_if_due();
  BOOST_TEST(sealing.prove(1));
}

BOOST_FIXTURE_TEST_CASE(a_session_that_closes_many_periods_misses_no_account, History) {
  Sealing sealing({url, SealKey("test"), 1});
  pay(9);
  pqxx::connection writer(url);
  pqxx::work slow(writer);
  slow.exec(fmt::format(
      R"(insert into journal_entries values ({0}, 'funding', 'test', 'k', '', {1}, 5, 'GHS', now());
                           select post({1}, {0}, -5), post({2}, {0}, 5))",
      order(99), account(2), account(6)));
  sealing.close_period_if_due();
  slow.commit();
  pay(10);
  sealing.close_period_if_due();
  BOOST_TEST(number("select count(*) from seal_balances where seal = 2") == 4);

  sealing.note_verdict(2, false);
  pay(11);
  sealing.close_period_if_due();
  BOOST_TEST(number("select count(*) from seal_balances where seal = 2") == 4);
  BOOST_TEST(sealing.prove(2));
  BOOST_TEST(number("select count(sealed_at) from seals") == 0);  // not before the first
  BOOST_TEST((sealing.prove(1) && sealing.prove(2)));
  BOOST_TEST(number("select count(sealed_at) from seals") == 2);
  BOOST_TEST(verdict() == "");
}

BOOST_AUTO_TEST_CASE(orders_wait_only_for_a_sealer_that_is_behind_and_makes_progress) {
  const auto now = std::chrono::steady_clock::now();
  SealGap gap;
  gap.sealer_is_well(now);
  gap.committed(1'000'000);
  BOOST_TEST(!gap.holds_orders_back(now));  // straight after a start

  gap.sealed(1'000'000, 10'000, now);
  gap.committed(1'023'999);
  BOOST_TEST(!gap.holds_orders_back(now));
  gap.committed(1'024'000);
  BOOST_TEST(gap.holds_orders_back(now + 4s));
  BOOST_TEST(!gap.holds_orders_back(now + 5s));
  gap.sealer_has_stopped();
  BOOST_TEST(!gap.holds_orders_back(now));

  gap.committed(2'000'000);
  gap.sealed(1'010'000, 10'000, now);
  BOOST_TEST(!gap.holds_orders_back(now));
  gap.committed(2'005'000);
  BOOST_TEST(gap.holds_orders_back(now));
}

BOOST_FIXTURE_TEST_CASE(the_sealer_seals_what_is_right_and_at_a_fault_lets_orders_go, History) {
  std::atomic<int> faults = 0;
  caf::actor_system_config config;
  caf::actor_system system(config);
  const auto gap = std::make_shared<SealGap>();
  const auto sealer = system.spawn<caf::detached>(pg_sealer, SealingSettings{url, SealKey("test"), 1}, gap,
                                                  std::function<void()>([&] { ++faults; }));
  const auto comes_true = [](const auto& holds) {
    for (int tries = 0; tries < 6'000 && !holds(); ++tries) std::this_thread::sleep_for(10ms);
    return holds();
  };
  gap->committed(number("select last_seq from ledger_writers"));
  BOOST_TEST(comes_true([&] { return gap->unsealed() == 0; }));

  run("select say('settlement_of_no_payment', " + account(1) + ", '{}')");  // only the pass doubts this
  gap->committed(number("select last_seq from ledger_writers"));
  BOOST_TEST(comes_true([&] { return gap->unsealed() == 0; }));

  pay(10);
  forge("update ledger_entries set balance_after = 1 where journal_id = " + order(10));
  gap->committed(never);
  BOOST_TEST(comes_true([&] { return !gap->holds_orders_back(SealGap::Time(1s)); }));
  caf::anon_send_exit(sealer, caf::exit_reason::user_shutdown);
  BOOST_TEST(faults.load() == 1);
  BOOST_TEST(number("select count(sealed_at) from seals") == 2);
  BOOST_TEST(start() == "|entry chain|");
}

BOOST_FIXTURE_TEST_CASE(wrong_books_are_not_sealed_and_a_correction_ends_the_fault, History) {
  BOOST_TEST(seal() == "");
  pay(10);
  forge("update accounts set balance = balance + 1");
  BOOST_TEST(seal() == "|balance|");
  BOOST_TEST(number("select count(*) from seals") == 1);
  forge("update accounts set balance = balance - 1");
  BOOST_TEST(seal() == "");

  forge("update ledger_entries set balance_after = balance_after + 1");
  BOOST_TEST(in_background() == "|entry chain|");
  BOOST_TEST(names(verdict(), "sealed balance"));
  forge("update ledger_entries set balance_after = balance_after - 1");
  BOOST_TEST(start() == "");
  BOOST_TEST(verdict() == "");
}

BOOST_FIXTURE_TEST_CASE(a_period_that_was_closed_before_a_crash_is_sealed_by_the_next_start, History) {
  BooksCheck killed;
  killed.begin(true);
  BOOST_TEST(killed.go_on({{url, SealKey("test"), 1}, 1s, 0s}).has_value());
  BOOST_TEST(number("select count(*) from seals where sealed_at is null") == 1);
  pay(10);
  BOOST_TEST(start() == "");
  BOOST_TEST(number("select sum(count) from seal_sums") == 4);
}

BOOST_FIXTURE_TEST_CASE(a_chain_that_was_rebuilt_to_its_end_differs_from_its_seal, History) {
  BOOST_TEST(seal() == "");
  forge(
      R"(create temp table told as table events; delete from events; update ledger_writers set last_seq = 0, last_hash = '';
           select say(kind, subject, '[]') from (table told order by seq) each)");
  BOOST_TEST(start() == "|event end|");
  BOOST_TEST(verdict() == "|seal|");
}

BOOST_FIXTURE_TEST_CASE(reports_are_the_same_from_kept_sums_as_from_rows_and_verify_compares_the_two,
                        History) {
  BOOST_TEST(seal() == "");
  end_order(5);
  end_order(7);
  pay(10, 3);
  const auto partly_kept = reports();
  BOOST_TEST(partly_kept.find("DAKRSNDA CONFIRMED 7 162230\n") != std::string::npos, partly_kept);
  BOOST_TEST(partly_kept.find("DAKRSNDA 0 -162230 +1000000 = 837770 true\n") != std::string::npos,
             partly_kept);
  BOOST_TEST(seal() == "");
  BOOST_TEST(reports() == partly_kept);
  run("update seal_sums set fees = 1; delete from seal_movements where seal = 1");
  BOOST_TEST(verdict() == "|kept movements||kept sums|");
  run("truncate seals, seal_balances, seal_accounts, seal_sums, seal_day_sums, seal_movements, "
      "search_blocks");
  BOOST_TEST(reports() == partly_kept);
  BOOST_TEST(seal() == "");
  BOOST_TEST(verdict() == "");
}

BOOST_FIXTURE_TEST_CASE(a_start_reads_no_more_rows_after_a_long_history, History) {
  const auto rows_read = [&] {
    // A session reports what it has read before it leaves this list.
    while (number("select count(*) from pg_stat_activity where datname = current_database()") > 1)
      std::this_thread::yield();
    return number("select sum(seq_tup_read + idx_tup_fetch) from pg_stat_user_tables");
  };
  const auto read_by_start = [&](int next) {
    BOOST_TEST(seal() == "");
    pay(next);
    const auto before = rows_read();
    BOOST_TEST(start() == "");
    return rows_read() - before;
  };
  const auto young = read_by_start(10);
  pay(11, 2'000);
  BOOST_TEST(young > 0);
  BOOST_TEST(read_by_start(3'000) < 2 * young);
}

BOOST_FIXTURE_TEST_CASE(a_search_finds_what_has_changed_or_come_with_an_old_id_before_and_after_the_next_seal,
                        History) {
  const auto found = [&](ListSettlements search) {
    const auto db = pg_connect(url);
    std::vector<SettlementId> ids;
    do {
      pqxx::work tx(*db);
      const auto page = search_settlements(tx, search);
      for (const auto& s : page.items) ids.push_back(s.id);
      search.before = page.next;
    } while (search.before);
    BOOST_CHECK(std::adjacent_find(ids.begin(), ids.end(), std::less_equal()) == ids.end());
    return ids.size();
  };
  ListSettlements of_ten;
  of_ten.amount.narrow("10", AmountRange::Bound::exactly);
  pay(1'000, 200);
  BOOST_TEST(seal() == "");
  run("update settlement_transactions set bank_reference = 'late' where id = " + order(7));
  end_order(7);
  pay(100, 150);
  pay(2'000, 70);
  for (int seals = 0; seals < 2; ++seals) {
    BOOST_TEST(found({.bank_reference = "late"}) == 1U);
    BOOST_TEST(found(of_ten) == 420U);
    BOOST_TEST(seal() == "");
  }
}

BOOST_FIXTURE_TEST_CASE(a_key_is_one_payment_over_all_months_wherever_the_clock_jumps, History) {
  const auto order_in = [&](const char* time, const char* key) {
    run(fmt::format(R"(
      insert into settlement_transactions select copy.* from settlement_transactions s,
        jsonb_populate_record(s, jsonb_build_object('id', first_id_at(now() + '{}'), 'idem_key', '{}')) copy where s.id = {})",
                    time, key, order(4)));
  };
  order_in("5 months", "jumped");
  make_partitions_for(*pg_connect(url), wall_time() + micros(std::chrono::days(40)), true);
  order_in("7 months", "later");
  order_in("-9 years", "back");
  BOOST_TEST(number("select count(distinct tableoid) from settlement_transactions") == 3);
  for (const char* key : {"o1", "jumped", "back"})
    BOOST_CHECK_THROW(order_in("8 months", key), pqxx::unique_violation);
  BOOST_CHECK_THROW(run("update settlement_transactions set status = 'PENDING' where idem_key = 'later'"),
                    pqxx::check_violation);
}

BOOST_FIXTURE_TEST_CASE(seven_years_without_an_archive_have_few_partitions, History) {
  const auto db = pg_connect(url);
  for (int months = 0; months < 84; ++months)
    make_partitions_for(*db, wall_time() + micros(std::chrono::months(months)), false);
  BOOST_TEST(number("select count(*) from history_partitions") <= 10);
  BOOST_TEST(number("select count(*) from history_partitions where begins > now() + '6 years'") > 0);
  BOOST_TEST(start() == "");
}

BOOST_AUTO_TEST_SUITE_END()
