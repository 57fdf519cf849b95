// What a batch writes of its settlements is what is read again, whichever values its rows have in common.
#include "domain/settlements/reasons.hpp"
#include "ledger/state/event_chain.hpp"
#include "storage/pg/pg_batch_statements.hpp"
#include "storage/pg/pg_copy.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/write/pg_ledger_store.hpp"
#include "tests/database_fixture.hpp"

#include <boost/test/unit_test.hpp>

#include <random>
#include <set>

namespace settled {
BOOST_AUTO_TEST_SUITE(settlement_rows_test)
namespace {
constexpr Micros noon = 1'763'726'400'000'000;

/// Draws values. One of three is the default, because that is the most frequent one in real rows.
class Draw {
 public:
  explicit Draw(std::uint64_t seed) : chance_(seed) {}
  std::uint64_t below(std::uint64_t n) { return chance_() % n; }
  bool no() { return below(3) == 0; }
  std::string text() {
    return no() ? "" : std::string(below(40), 'x') + "é\"\\{," + std::to_string(below(3));
  }
  std::string day() { return no() ? "" : "2026-11-0" + std::to_string(1 + below(9)); }
  Micros time() { return no() ? 0 : noon + static_cast<Micros>(below(3'000'000)); }
  std::int64_t number() { return no() ? 0 : static_cast<std::int64_t>(below(1'000)) - 500; }
  Uuid id() { return no() ? Uuid{} : make_uuid_v7(noon / 1000, below(3), 1 + below(3)); }
  PhoneNumber phone() { return PhoneNumber(no() ? 0 : 221'770'000'000 + below(3)); }
  template <class Enum>
  Enum one_of(Enum last) {
    return static_cast<Enum>(below(static_cast<std::uint64_t>(last) + 1));
  }

 private:
  std::mt19937_64 chance_;
};

using Change = void (*)(Settlement&, Draw&);
/// All that is recorded and may have any value.
const std::vector<Change> changes{
    [](Settlement& s, Draw& d) { s.caller = d.text(); },
    [](Settlement& s, Draw& d) { s.order.obligation_id = d.text(); },
    [](Settlement& s, Draw& d) {
      s.order.flow = flow_rows.at(d.below(flow_rows.size())).flow;
      for (Party* side : {&s.order.payer, &s.order.payee})
        *side = {.bank = stays_inside(s.order) ? "" : d.text(),
                 .phone = d.phone(),
                 .id = {IdType::IBAN, d.no() ? "" : "SN08SN0100152000048500003035"},
                 .name = d.text(),
                 .provider = d.text()};
      (collects(s.order) ? s.order.payee : s.order.payer).account = {d.id()};
    },
    [](Settlement& s, Draw& d) { s.order.amount.currency = *currency_from(d.no() ? "XOF" : "GHS"); },
    [](Settlement& s, Draw& d) { s.order.priority = d.one_of(Priority::URGENT); },
    [](Settlement& s, Draw& d) { s.order.method = d.one_of(Method::MOCK); },
    [](Settlement& s, Draw& d) { s.order.metadata = d.text(); },
    [](Settlement& s, Draw& d) { s.order.purpose = d.text(); },
    [](Settlement& s, Draw& d) {
      s.order.payout = {{d.id()}, d.number(), d.text(), d.text()};
    },
    [](Settlement& s, Draw& d) { s.order.parent = {d.id()}; },
    [](Settlement& s, Draw& d) { s.order.named_operator = d.no(); },
    [](Settlement& s, Draw& d) { s.order.tried = d.text(); },
    [](Settlement& s, Draw& d) { s.provider_reference = d.text(); },
    [](Settlement& s, Draw& d) { s.order.job = {d.id()}; },
    [](Settlement& s, Draw& d) { s.fee = d.number(); },
    [](Settlement& s, Draw& d) { s.payee_pays_fee = d.no(); },
    [](Settlement& s, Draw& d) { s.fee_account = {d.id()}; },
    [](Settlement& s, Draw& d) { s.refunded = d.no() ? 1 : 0; },
    [](Settlement& s, Draw& d) { s.status = d.one_of(Status::ROLLED_BACK); },
    [](Settlement& s, Draw& d) { s.debit_account = {make_uuid_v7(1, 1, d.below(3))}; },
    [](Settlement& s, Draw& d) { s.credit_account = {make_uuid_v7(1, 2, d.below(3))}; },
    [](Settlement& s, Draw& d) { s.connector = d.text(); },
    [](Settlement& s, Draw& d) { s.reference = d.text(); },
    [](Settlement& s, Draw& d) { s.bank_reference = d.text(); },
    [](Settlement& s, Draw& d) { s.attempts = static_cast<int>(d.below(3)); },
    [](Settlement& s, Draw& d) { s.last_outcome = d.text(); },
    [](Settlement& s, Draw& d) { s.failure_code = d.text(); },
    [](Settlement& s, Draw& d) { s.failure_detail = d.text(); },
    [](Settlement& s, Draw& d) { s.trace_id = d.text(); },
    [](Settlement& s, Draw& d) { s.opened_as = d.one_of(Status::ROLLED_BACK); },
    [](Settlement& s, Draw& d) { s.opened_note = d.text(); },
    [](Settlement& s, Draw& d) { s.waiting = d.one_of(Waiting::bank); },
    [](Settlement& s, Draw& d) {
      s.reasons = {{ReasonKind::account_frozen, d.text()}};
    },
    [](Settlement& s, Draw& d) { s.waiting_detail = d.text(); },
    [](Settlement& s, Draw& d) { s.phrase = d.text(); },
    [](Settlement& s, Draw& d) { s.queue_if_short = d.no(); },
    [](Settlement& s, Draw& d) { s.value_date = d.day(); },
    [](Settlement& s, Draw& d) { s.release_at = d.time(); },
    [](Settlement& s, Draw& d) { s.next_cut_off = d.time(); },
    [](Settlement& s, Draw& d) { s.created_at = noon + static_cast<Micros>(d.below(3)); },
    [](Settlement& s, Draw& d) { s.locked_at = d.time(); },
    [](Settlement& s, Draw& d) { s.sent_at = d.time(); },
    [](Settlement& s, Draw& d) { s.last_sent_at = d.time(); },
    [](Settlement& s, Draw& d) { s.confirmed_at = d.time(); },
    [](Settlement& s, Draw& d) { s.finalized_at = d.time(); },
    [](Settlement& s, Draw& d) { s.unknown_since = d.time(); },
};

/// Settlements of one batch. In each column they have the same value, or only some of them have.
std::vector<Settlement> rows_of_a_batch(std::size_t size, Draw& d) {
  Settlement common;
  common.order.settlement_date = "2026-11-20";
  common.order.amount = {1 + static_cast<std::int64_t>(d.below(3)), *currency_from("XOF")};
  common.created_at = noon;
  std::vector<Change> differing;
  for (const Change change : changes) {
    if (d.below(2) == 0) change(common, d);
    if (d.below(3) == 0) differing.push_back(change);
  }
  std::vector<Settlement> rows(size, common);
  for (Settlement& row : rows)
    for (const Change change : differing)
      if (d.below(2) == 0) change(row, d);
  return rows;
}

template <class Row>
std::string recorded(const PgColumn<Row>& column, const std::type_identity_t<Row>& row) {
  PgArray value(column.type);
  column.write(value, row);
  return value.bytes();
}

/// A ledger store over an empty database.
struct Store : tests::DatabaseFixture {
  std::unique_ptr<LedgerStore> store = make_pg_ledger_store({.database_url = url, .owner = "test"});
  EventChain chain;
  std::int64_t number = store->take_over().batch;

  void commit(LedgerBatch batch) {
    batch.number = ++number;
    chain.append(batch, noon, "test.event", Uuid{}, "{}");
    store->commit(batch);
  }
  /// Each column must be that of `changed` if a change writes it, otherwise that of `opened`.
  void expect(const Settlement& opened, const Settlement& changed) {
    const auto found = store->find(opened.id);
    BOOST_REQUIRE(found.has_value());
    for (const auto& column : columns_of_settlements()) {
      const bool with_each_change = column.written == PgColumn<Settlement>::Written::always;
      const Settlement& expected = with_each_change ? changed : opened;
      BOOST_TEST((recorded(column, *found) == recorded(column, expected)), column.name);
    }
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_settlement_is_read_as_it_was_written_whatever_is_written_with_it, Store) {
  execute("drop trigger follows_the_transitions on settlement_transactions");  // the states are drawn
  int orders = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    BOOST_TEST_CONTEXT("SEED=" << seed) {
      Draw draw(seed);
      const std::size_t size = std::array{1, 2, 3, 12, 40}[draw.below(5)];
      auto opened = rows_of_a_batch(size, draw), changed = rows_of_a_batch(size, draw);
      LedgerBatch first, second;
      for (std::size_t i = 0; i < size; ++i) {
        opened[i].id = changed[i].id = {make_uuid_v7(noon / 1000, 0, static_cast<std::uint64_t>(++orders))};
        first.opened.push_back({.settlement = opened[i], .idempotency_key = std::to_string(orders)});
        second.changed.push_back({changed[i], opened[i].status});
      }
      commit(std::move(first));
      for (const Settlement& s : opened) expect(s, s);
      commit(std::move(second));
      for (std::size_t i = 0; i < size; ++i) expect(opened[i], changed[i]);
    }
  }
}

BOOST_FIXTURE_TEST_CASE(the_next_writer_reads_open_settlements_as_they_were_written, Store) {
  Draw draw(1);
  LedgerBatch batch;
  auto rows = rows_of_a_batch(50, draw);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    rows[i].id = {make_uuid_v7(noon / 1000, 0, i + 1)};
    rows[i].order.metadata += "\ttab \n line \\N \\t";
    batch.opened.push_back({.settlement = rows[i], .idempotency_key = std::to_string(i)});
  }
  commit(std::move(batch));
  const auto open = store->take_over().open;
  auto at = open.begin();
  for (const Settlement& s : rows) {
    if (final_status(s.status)) continue;
    BOOST_REQUIRE(at != open.end());
    for (const auto& column : columns_of_settlements())
      BOOST_TEST((recorded(column, *at) == recorded(column, s)), column.name);
    ++at;
  }
  BOOST_TEST((at == open.end()));
}

BOOST_FIXTURE_TEST_CASE(the_next_writer_and_other_readers_read_the_same_accounts, Store) {
  const Currency xof = *currency_from("XOF");
  std::vector<Account> accounts{
      {.kind = AccountKind::nostro,
       .bank = "DAKRSNDA",
       .currency = xof,
       .name = "a\tb\nc\\d",
       .is_default = true},
      {.kind = AccountKind::vostro, .bank = "ABIDCIABXXX", .currency = xof, .name = "\\N", .floor = -7},
      {.kind = AccountKind::wallet,
       .phone = PhoneNumber(221'771'234'567),
       .tier = 2,
       .currency = xof,
       .name = "Awa"},
      {.kind = AccountKind::clearing, .currency = xof, .floor = no_floor},
      {.kind = AccountKind::fee,
       .currency = xof,
       .status = AccountStatus::closed,
       .low_threshold = -5,
       .high_threshold = 0}};
  LedgerBatch batch;
  for (std::size_t i = 0; i < accounts.size(); ++i) {
    accounts[i].id = {make_uuid_v7(noon / 1000, 0, accounts.size() - i)};
    batch.new_accounts.push_back(accounts[i]);
  }
  commit(std::move(batch));
  const auto table = store->take_over().accounts;
  BOOST_TEST(table.rows().size() == accounts.size());
  pqxx::nontransaction session(db);
  for (const Account& a : accounts) {
    const auto row = session.exec_params1("select " + account_columns + " from accounts where id = $1",
                                          to_string(a.id.uuid));
    for (const auto& column : columns_of_accounts()) {
      BOOST_TEST((recorded(column, table.whole(table.at(a.id))) == recorded(column, a)), column.name);
      BOOST_TEST((recorded(column, account_from_row(row)) == recorded(column, a)), column.name);
    }
  }
}

BOOST_AUTO_TEST_CASE(equal_values_can_be_sent_once_or_as_an_array) {
  PgArray same(PgArray::Of::text), other(PgArray::Of::text), nulls(PgArray::Of::text);
  for (const char* text : {"a", "a", "a"}) same.text(text);
  for (const char* text : {"", "", "a"}) other.text_or_null(text);
  for (int i = 0; i < 3; ++i) nulls.null();
  BOOST_TEST((same.alike() && same.only_value() == "a"));
  BOOST_TEST((nulls.alike() && !nulls.only_value()));
  BOOST_TEST(!other.alike());
  BOOST_TEST(same.bytes().substr(12, 8) == std::string("\0\0\0\3\0\0\0\1", 8));
  BOOST_TEST(same.bytes().size() == 20U + 3 * 5);
}

BOOST_FIXTURE_TEST_CASE(a_session_prepares_a_limited_number_of_shapes, tests::DatabaseFixture) {
  execute("create table bits as select 0 n, 0 a, 0 b, 0 c, 0 d, 0 e, 0 f, 0 g, 0 h limit 0");
  const auto session = pg_connect(url);
  for (int shape = 0; shape < 256; ++shape) {
    PgRows rows;
    for (int bit = 0; const char* name : {"n", "a", "b", "c", "d", "e", "f", "g", "h"}) {
      PgArray& values = rows.column(name, PgArray::Of::int8);
      values.int8(shape * 2 >> bit++ & 1);
      while (values.size() < 32) values.int8(0);
    }
    PgStatements statements(*session);
    statements.insert("bits", rows);
    statements.finish();
  }
  BOOST_TEST(session->prepared.count == 201U);
  BOOST_TEST(query("select sum(a + b + c + d + e + f + g + h) from bits") == 8 * 128);
}

BOOST_FIXTURE_TEST_CASE(the_database_allows_a_new_state_only_if_the_transitions_lead_there, Store) {
  Draw draw(1);
  for (std::size_t pair = 0; pair < status_count * status_count; ++pair) {
    Settlement s = rows_of_a_batch(1, draw).front();
    s.id = {make_uuid_v7(noon / 1000, 0, pair + 1)};
    s.status = static_cast<Status>(pair / status_count);
    const auto to = static_cast<Status>(pair % status_count);
    LedgerBatch batch;
    batch.opened.push_back({.settlement = s, .idempotency_key = std::to_string(pair)});
    commit(std::move(batch));
    std::set<Status> reached{s.status};
    for (std::size_t steps = 0; steps < status_count; ++steps)
      for (const Transition& step : settlement_transitions)
        if (reached.contains(step.from)) reached.insert(step.to);
    const auto update = "update settlement_transactions set status = '" + std::string(to_string(to)) +
                        "' where id = '" + to_string(s.id.uuid) + "'";
    BOOST_TEST_INFO(to_string(s.status) << " to " << to_string(to));
    if (reached.contains(to))
      BOOST_CHECK_NO_THROW(execute(update));
    else
      BOOST_CHECK_THROW(execute(update), pqxx::check_violation);
  }
}

BOOST_FIXTURE_TEST_CASE(the_database_refuses_an_account_that_breaks_a_rule, tests::DatabaseFixture) {
  execute(
      "insert into accounts(id, kind, bank, currency) values (gen_random_uuid(), 'vostro', 'ABIDCIAB', "
      "'XOF')");
  for (const std::string change :
       {"kind = 'savings'", "status = 'frozen'", "bank = ''", "floor = -4000000000000000001",
        "low_threshold = 2, high_threshold = 1", "balance = -1", "held = 1"}) {
    BOOST_TEST_INFO(change);
    BOOST_CHECK_THROW(execute("update accounts set " + change), pqxx::check_violation);
  }
}

BOOST_FIXTURE_TEST_CASE(a_copied_row_has_nothing_of_the_row_before, tests::DatabaseFixture) {
  const std::array columns{column::phone<Party, &Party::phone>("msisdn")};
  std::vector<bool> has_phone;
  copy_rows<Party>(pg_connect(url)->handle(), columns, "from (values (221771234567), (null)) t(msisdn)",
                   [&](const Party& one) { has_phone.push_back(static_cast<bool>(one.phone)); });
  BOOST_TEST((has_phone == std::vector{true, false}));
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
