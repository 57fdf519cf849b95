// The questions of people at the desk, over a real PostgreSQL: filters and sums, a search for anything, the
// report of a shift, the statement of an account.
#include "storage/read/pg_reader.hpp"
#include "tests/storage/books.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>

#include <algorithm>

using namespace settled;
using namespace settled::tests;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(desk_test)

namespace {
using Bound = AmountRange::Bound;

struct Config : caf::actor_system_config {
  Config() = default;
};

struct Desk {
  static BooksServer& server() {
    static BooksServer one;
    return one;
  }
  std::string database = server().fresh();
  Config config;
  caf::actor_system system{config};
  caf::scoped_actor self{system};
  ReaderActor reader = caf::actor_cast<ReaderActor>(
      system.spawn<caf::detached>(pg_reader, DatabaseUrl(server().url(database)), std::string()));

  ~Desk() { self->send_exit(reader, caf::exit_reason::user_shutdown); }
  void run(const std::string& sql) const { server().run(database, sql); }
  template <class Answer, class Question>
  Answer ask(const Question& question) {
    Answer result;
    self->request(reader, 60s, question)
        .receive([&](Answer& answer) { result = std::move(answer); },
                 [&](const caf::error& why) { BOOST_ERROR(system.render(why)); });
    return result;
  }
  std::vector<std::string> obligations(const ListSettlements& search) {
    std::vector<std::string> found;
    for (const auto& s : ask<SettlementPage>(search).items) found.push_back(s.order.obligation_id);
    return found;
  }
  std::string matched(const std::string& text) {
    std::string all;
    for (const auto& thing : ask<FoundThings>(FindText{text}).things)
      all += (all.empty() ? "" : " ") + thing.type + '/' + thing.matched;
    return all;
  }
};

/// 3,000 settlements, one a second from 2026-12-17T06:00:00Z on. Some differ in one column.
const char* const a_morning = R"(
  insert into settlement_transactions(id, caller, idem_key, request_digest, obligation_id, from_bank, to_bank, amount,
    currency, settlement_date, priority, method, status, debit_account, credit_account, reference, connector,
    bank_reference, trace_id, failure_code, created_at, finalized_at, unknown_since)
  select (lpad(to_hex(1797487200000 + n * 1000), 12, '0') || '70008' || lpad(n::text, 15, '0'))::uuid, 'test', 'm' || n,
    '', 'OB-' || n, 'ABIDCIAB', 'DAKRSNDA', case n when 7 then 1250041 else 100 end, case n when 8 then 'GHS' else 'XOF' end,
    '2026-12-17', 'NORMAL', 'LOCAL_ACH',
    case when n = 9 then 'ROLLED_BACK' when n = 10 then 'CONFIRMING' when n = 11 then 'FUNDS_LOCKED' else 'COMPLETED' end::settlement_status,
    gen_random_uuid(), gen_random_uuid(), 'ST' || lpad(n::text, 26, '0'), case when n in (9, 10, 11) then 'DAKAR' else 'ABIDJAN' end,
    'bp_' || n, md5(n::text), case n when 9 then 'expired' else '' end,
    timestamptz '2026-12-17 06:00:00Z' + n * interval '1 second',
    case when n not in (10, 11) then timestamptz '2026-12-17 06:00:05Z' + n * interval '1 second' end,
    case n when 10 then timestamptz '2026-12-17 06:00:20Z' end
  from generate_series(1, 3000) n)";
Micros at(const char* time) { return time_from(time).value(); }
}  // namespace

BOOST_FIXTURE_TEST_SUITE(desk, Desk)

BOOST_AUTO_TEST_CASE(each_filter_finds_its_settlement) {
  run("truncate settlement_transactions");
  run(a_morning);
  using Names = std::vector<std::string>;
  ListSettlements large;
  large.amount.narrow("1000000", Bound::at_least);
  BOOST_TEST(obligations(large) == Names{"OB-7"}, boost::test_tools::per_element());
  ListSettlements cedis;
  cedis.amount.narrow("1", Bound::exactly);  // 100 minor units of GHS, and not of XOF
  BOOST_TEST(obligations(cedis) == Names{"OB-8"}, boost::test_tools::per_element());
  BOOST_TEST(obligations({.status = {}, .reference = "ST" + std::string(24, '0') + "42"}) == Names{"OB-42"},
             boost::test_tools::per_element());
  BOOST_TEST(obligations({.status = {}, .bank_reference = "bp_77"}) == Names{"OB-77"},
             boost::test_tools::per_element());
  BOOST_TEST(obligations({.status = {}, .connector = "DAKAR"}) == (Names{"OB-11", "OB-10", "OB-9"}),
             boost::test_tools::per_element());
  BOOST_TEST(obligations({.status = {}, .failure_code = "expired"}) == Names{"OB-9"},
             boost::test_tools::per_element());
  BOOST_TEST(obligations({.status = {}, .in_doubt = true}) == Names{"OB-10"},
             boost::test_tools::per_element());
  BOOST_TEST(obligations({.status = "ROLLED_BACK,FUNDS_LOCKED"}) == (Names{"OB-11", "OB-9"}),
             boost::test_tools::per_element());
  const auto created = TimeRange{at("2026-12-17T06:10:00"), at("2026-12-17T06:10:02")};
  BOOST_TEST(obligations({.status = {}, .created = created}) == (Names{"OB-601", "OB-600"}),
             boost::test_tools::per_element());
  BOOST_TEST(obligations({.status = {}, .finalized = created}) == (Names{"OB-596", "OB-595"}),
             boost::test_tools::per_element());
  BOOST_TEST(obligations({.status = {}, .bank = "NOBKCIAB"}).empty());
  run(R"(update settlement_transactions s set idem_key = 'retry-' || type_id('set', unpaid.id), first_try = unpaid.id
         from settlement_transactions unpaid where s.idem_key = 'm50' and unpaid.idem_key = 'm9')");
  BOOST_TEST(obligations({.status = {}, .is_retry = true}) == Names{"OB-50"},
             boost::test_tools::per_element());
  BOOST_TEST(obligations({.status = {}, .still_owed = true, .is_retry = true}).empty());
}

BOOST_AUTO_TEST_CASE(an_order_is_owed_until_it_is_sent_again_in_the_same_currency) {
  run("truncate settlement_transactions");
  run(a_morning);
  const ListSettlements owed{.status = {}, .still_owed = true};
  run("update settlement_transactions set obligation_id = 'OB-9', currency = 'GHS' where idem_key = 'm100'");
  BOOST_TEST(obligations(owed) == std::vector<std::string>{"OB-9"}, boost::test_tools::per_element());
  run("update settlement_transactions set currency = 'XOF' where idem_key = 'm100'");
  BOOST_TEST(obligations(owed).empty());
}

BOOST_AUTO_TEST_CASE(money_that_was_given_back_is_owed_only_if_the_bank_has_denied_the_payment) {
  run("truncate settlement_transactions");
  run(a_morning);
  run("update settlement_transactions set compensated_by = id where idem_key in ('m20', 'm21')");
  run("insert into breaks(id, kind, subject_id, settlement_id) select id, 'late_refusal', id, id from "
      "settlement_transactions "
      "where idem_key in ('m21', 'm22')");
  const ListSettlements owed{.status = {}, .bank = "ABIDCIAB", .still_owed = true};
  BOOST_TEST(obligations(owed) == (std::vector<std::string>{"OB-21", "OB-9"}),
             boost::test_tools::per_element());
  BOOST_TEST(ask<GroupSums>(SumSettlements{owed}).rows.size() == 2U);
}

BOOST_AUTO_TEST_CASE(sums_have_a_row_for_each_status_and_currency) {
  run("truncate settlement_transactions");
  run(a_morning);
  const auto sums = ask<GroupSums>(SumSettlements{{.status = "COMPLETED,ROLLED_BACK"}});
  BOOST_REQUIRE(sums.rows.size() == 3U);
  BOOST_TEST(!sums.more);
  BOOST_TEST(sums.rows[0].of == "COMPLETED");
  BOOST_TEST(sums.rows[0].currency.code() == "GHS");
  BOOST_TEST(sums.rows[0].amount == "1.00");
  BOOST_TEST(sums.rows[1].count == 2996);
  BOOST_TEST(sums.rows[1].amount == std::to_string(2995 * 100 + 1250041));
  BOOST_TEST(sums.rows[2].of == "ROLLED_BACK");
}

BOOST_AUTO_TEST_CASE(work_lists_are_narrowed_to_a_connector_and_a_bank_and_have_sums) {
  run("truncate settlement_transactions");
  run(a_morning);
  const ListWorkItems dakar{.kind = RecordKind::unknowns, .connector = "DAKAR"};
  BOOST_TEST(ask<WorkItemPage>(dakar).items.size() == 1U);
  BOOST_TEST(
      ask<WorkItemPage>(ListWorkItems{.kind = RecordKind::unknowns, .connector = "ABIDJAN"}).items.empty());
  BOOST_TEST(
      ask<WorkItemPage>(ListWorkItems{.kind = RecordKind::unknowns, .bank = "ABIDCIAB"}).items.size() == 1U);
  const auto sums = ask<GroupSums>(SumRecords{dakar});
  BOOST_REQUIRE(sums.rows.size() == 1U);
  BOOST_TEST(sums.rows[0].count == 1);
  BOOST_TEST(sums.rows[0].amount == "100");
  for (const auto kind : {RecordKind::fund_locks, RecordKind::breaks, RecordKind::held_orders})
    ask<GroupSums>(SumRecords{{.kind = kind, .connector = "DAKAR", .bank = "DAKRSNDA"}});
}

BOOST_AUTO_TEST_CASE(anything_is_found_by_what_a_person_has) {
  run("truncate settlement_transactions");
  run(a_morning);
  BOOST_TEST(matched("1 250 041") == "settlement/amount");
  BOOST_TEST(matched("OB-77") == "settlement/obligation_id");
  BOOST_TEST(matched("bp_78") == "settlement/bank_reference");
  BOOST_TEST(matched("ST" + std::string(24, '0') + "42") == "settlement/reference");
  BOOST_TEST(matched("d3d9446802a44259755d38e6d163e820") == "settlement/trace_id");  // md5 of 10
  BOOST_TEST(matched(Books::account(1).text()) == "account/id");
  BOOST_TEST(matched("nowhere").empty());
  const auto many = ask<FoundThings>(FindText{"100"});
  BOOST_TEST(many.things.size() == 20U);
  BOOST_TEST(many.more);
}

BOOST_AUTO_TEST_CASE(a_shift_has_what_ended_in_it_and_what_is_open_now) {
  run("truncate settlement_transactions, events");
  run(a_morning);
  // This one came before the shift. Its event says that it ended in it.
  run("insert into events select 0, 1, finalized_at, 'settlement.rolled_back', id, '{}', '', 1 from "
      "settlement_transactions where obligation_id = 'OB-9'");
  const auto report = ask<ShiftReport>(ReadShift{at("2026-12-17T06:00:10"), at("2026-12-17T06:01:10")});
  const auto count = [&](const std::string& of, const std::string& connector) {
    std::int64_t all = 0;
    for (const GroupSum& sum : report.payments.rows)
      if (sum.of == of && sum.connector == connector) all += sum.count;
    return all;
  };
  BOOST_TEST(count("expired", "DAKAR") == 1);
  BOOST_TEST(count("in_doubt", "DAKAR") == 1);
  BOOST_TEST(count("waiting", "DAKAR") == 1);
  BOOST_TEST(count("completed", "ABIDJAN") > 50);
}

BOOST_AUTO_TEST_CASE(a_statement_has_the_balances_before_and_after_its_entries) {
  const auto account = Books::account(1);
  const auto all = ask<StatementFound>(ReadStatement{account, at("2000-01-01"), at("2100-01-01")});
  BOOST_REQUIRE(!all.lines.empty());
  BOOST_TEST(all.opening == 0);
  BOOST_TEST(all.closing == all.lines.back().entry.balance_after);
  BOOST_TEST(std::any_of(all.lines.begin(), all.lines.end(),
                         [](const auto& line) { return !line.to_bank.empty(); }));
  const auto after = ask<StatementFound>(ReadStatement{account, at("2100-01-01"), at("2100-01-02")});
  BOOST_TEST(after.lines.empty());
  BOOST_TEST(after.opening == all.closing);
  BOOST_TEST(after.closing == all.closing);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
