// The reader and its lists over a real PostgreSQL: pages, searches among many rows, and what the API's
// document says of them.
#include "http/openapi/openapi.hpp"
#include "messages/transport/errors.hpp"
#include "storage/read/pg_reader.hpp"
#include "tests/storage/books.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <utility>

using namespace settled;
using namespace settled::tests;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(reader_test)
using Json = nlohmann::json;

namespace {
struct Config : caf::actor_system_config {
  Config() = default;
};

struct Reading {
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

  ~Reading() { self->send_exit(reader, caf::exit_reason::user_shutdown); }

  void run(const std::string& sql) const { server().run(database, sql); }
  template <class Answer, class Question>
  Answer ask(const Question& question) {
    Answer result;
    self->request(reader, 60s, question)
        .receive([&](Answer& answer) { result = std::move(answer); },
                 [&](const caf::error& why) { BOOST_ERROR(system.render(why)); });
    return result;
  }
};

/// 30,000 settlements, one a second. Of the first hundred some are RARECIAB's, and one has the obligation
/// "sought".
const char* const many_settlements = R"(
  insert into settlement_transactions(id, caller, idem_key, request_digest, obligation_id, from_bank, to_bank, amount,
    currency, settlement_date, priority, method, status, debit_account, credit_account, reference,
    created_at)
  select (lpad(to_hex(1700000100000 + n * 1000), 12, '0') || '70008' || lpad(n::text, 15, '0'))::uuid, 'test', 'm' || n,
    '', case n when 50 then 'sought' else 'OB-' || n end, case when n < 100 and n % 10 = 0 then 'RARECIAB' else
    'OFTECIAB' end, 'DAKRSNDA', 1, case when n < 20 then 'GHS' else 'XOF' end, '2026-11-20', 'NORMAL', 'LOCAL_ACH',
    case when n % 1000 = 7 then 'FAILED' else 'COMPLETED' end::settlement_status, gen_random_uuid(), gen_random_uuid(), 'r' || n, now()
  from generate_series(1, 30000) n)";
}  // namespace

BOOST_FIXTURE_TEST_SUITE(reader, Reading)

BOOST_AUTO_TEST_CASE(entries_beyond_two_to_the_31_have_pages) {
  const auto account = Books::account(1);
  run("insert into ledger_entries select account_id, 3000000000, journal_id, amount, balance_after, at from "
      "ledger_entries where account_id = '" +
      to_string(account.uuid) + "' and version = 1");
  const auto newest = ask<EntryPage>(ReadEntries{.account = account, .before = 0, .limit = 1});
  BOOST_REQUIRE(newest.items.size() == 1U);
  BOOST_TEST(newest.next == 3'000'000'000);
  const auto before = ask<EntryPage>(ReadEntries{.account = account, .before = newest.next, .limit = 200});
  BOOST_TEST(before.items.size() > 1U);
  BOOST_TEST(before.items.back().version == 1);
  BOOST_TEST(before.next == 0);
}

BOOST_AUTO_TEST_CASE(a_timeline_has_pages_in_order) {
  const auto subject = Books::settlement(1).uuid;
  run("select say('settlement.inquired', '" + to_string(subject) + "', '{}') from generate_series(1, 5)");
  std::vector<std::int64_t> seen;
  std::int64_t after = 0;
  do {
    const auto page = ask<EventPage>(ReadTimeline{.subject = subject, .after = after, .limit = 3});
    for (const auto& event : page.items) seen.push_back(event.seq);
    after = page.next;
  } while (after != 0);
  BOOST_TEST(seen.size() == 7U);  // executing and completed as well
  BOOST_TEST(std::is_sorted(seen.begin(), seen.end()));
}

BOOST_AUTO_TEST_CASE(a_search_finds_among_many_what_is_there_whether_it_is_frequent_or_rare) {
  run(many_settlements);
  pqxx::connection db(server().url(database));
  for (const ListSettlements& search :
       {ListSettlements{.from_bank = "RARECIAB"}, ListSettlements{.from_bank = "OFTECIAB"},
        ListSettlements{.to_bank = "DAKRSNDA"}, ListSettlements{.from_bank = "NOBKCIAB"},
        ListSettlements{.currency = "GHS"}, ListSettlements{.currency = "XOF"},
        ListSettlements{.obligation_id = "sought"}, ListSettlements{.obligation_id = "nowhere"},
        ListSettlements{.status = "FAILED"}, ListSettlements{.status = "FAILED", .from_bank = "OFTECIAB"},
        ListSettlements{.status = "CONFIRMING"}, ListSettlements{}}) {
    std::vector<std::string> found, there;
    auto page = search;
    do {
      const auto answer = ask<SettlementPage>(page);
      for (const auto& s : answer.items) found.push_back(to_string(s.id.uuid));
      page.before = answer.next;
    } while (page.before && found.size() < 150);
    std::string where = "true";
    for (const auto& [column, value] : {std::pair("status", &search.status),
                                        {"from_bank", &search.from_bank},
                                        {"to_bank", &search.to_bank},
                                        {"currency", &search.currency},
                                        {"obligation_id", &search.obligation_id}})
      if (!value->empty()) where += std::string(" and ") + column + " = '" + *value + "'";
    for (const auto& row :
         pqxx::nontransaction(db).exec("select id from settlement_transactions where " + where +
                                       " order by id desc limit " + std::to_string(found.size() + 1)))
      there.emplace_back(row[0].c_str());
    if (found.size() >= 150) there.pop_back();
    BOOST_TEST_CONTEXT(where) { BOOST_TEST(found == there, boost::test_tools::per_element()); }
  }
}

BOOST_AUTO_TEST_CASE(a_list_that_reads_too_much_is_stopped_and_says_so) {
  run("insert into breaks(subject_id, id, kind) values (gen_random_uuid(), gen_random_uuid(), "
      "'unknown_outcome'); "
      "alter view lists.breaks rename to quick_breaks; create view lists.breaks as select b.* from "
      "lists.quick_breaks b, (select pg_sleep(60)) slowly");
  caf::error why;
  self->request(reader, 60s, ListWorkItems{.kind = RecordKind::breaks})
      .receive([](const WorkItemPage&) { BOOST_ERROR("it answered"); },
               [&](caf::error& error) { why = std::move(error); });
  BOOST_CHECK(why == search_too_long);
  BOOST_TEST(ask<SettlementFound>(ReadSettlement{Books::settlement(1)}).found);
}

BOOST_AUTO_TEST_CASE(fund_locks_are_found_by_state_by_settlement_and_by_account) {
  const auto locks = [&](const std::string& state, Uuid subject = {}, bool by_account = false) {
    std::string numbers;
    for (const auto& item : ask<WorkItemPage>(ListWorkItems{.kind = RecordKind::fund_locks,
                            .state = state,
                            .subject = subject,
                            .before = {},
                            .limit = 50,
                            .by_account = by_account})
                                .items)
      for (int n = 1; n <= 7; ++n)
        if (item.find(Books::settlement(n).text()) != std::string::npos) numbers += std::to_string(n);
    return numbers;
  };
  BOOST_TEST(locks("held") == "76");
  BOOST_TEST(locks("released") == "5");
  BOOST_TEST(locks("posted") == "321");
  BOOST_TEST(locks("") == "765321");
  BOOST_TEST(locks("", Books::settlement(3).uuid) == "3");
  BOOST_TEST(locks("", Books::account(4).uuid, true) == "63");
  BOOST_TEST(locks("held", Books::account(4).uuid, true) == "6");
}

BOOST_AUTO_TEST_CASE(the_apis_document_knows_every_member_of_the_work_lists) {
  const auto id = [](int n) { return '\'' + to_string(Books::settlement(n).uuid) + "'"; };
  run("update settlement_transactions set waiting = 'compliance' where id = " + id(4) +
      "; insert into breaks(subject_id, id, kind, settlement_id, currency, amount) values "
      "(gen_random_uuid(), gen_random_uuid(), "
      "'unknown_outcome', " +
      id(7) +
      ", 'XOF', 1); insert into operator_actions(id, kind, state, settlement_id, verdict, reason, shown, "
      "digest, requested_by, requested_at) values (gen_random_uuid(), 'compensate', 'pending', " +
      id(1) +
      ", '', 'so', '', '', 'one', now()); insert into compensation_transactions select gen_random_uuid(), " +
      id(1) +
      ", id, gen_random_uuid(), gen_random_uuid(), 1, 'XOF', 'so', now() from operator_actions; insert into "
      "nettings values (gen_random_uuid(), 'one', 'n', '', '[]', '[]', now())");
  const auto document = Json::parse(openapi_document());
  for (const auto& [kind, name] : {std::pair(RecordKind::fund_locks, "FundLock"),
                                   {RecordKind::unknowns, "Unknown"},
                                   {RecordKind::breaks, "Break"},
                                   {RecordKind::actions, "Action"},
                                   {RecordKind::compensations, "Compensation"},
                                   {RecordKind::nettings, "BookedNetting"},
                                   {RecordKind::held_orders, "HeldOrder"}}) {
    const auto page = ask<WorkItemPage>(ListWorkItems{.kind = kind});
    BOOST_REQUIRE_MESSAGE(!page.items.empty(), name);
    const auto& schema = document.at("components").at("schemas").at(name);
    const auto item = Json::parse(page.items.front());
    for (const auto& [member, value] : item.items())
      BOOST_TEST(schema.at("properties").contains(member), name << " has " << member);
    for (const auto& member : schema.at("required"))
      BOOST_TEST(item.contains(member.get<std::string>()), name << " needs " << member);
  }
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
