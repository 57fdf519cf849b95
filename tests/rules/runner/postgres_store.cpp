#include "storage/bank_files/pg_bank_file_rows.hpp"
#include "storage/bank_files/pg_bank_file_store.hpp"
#include "storage/books/pg_open_money.hpp"
#include "storage/check/pg_debts.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/pg/spare_sessions.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/statements/pg_statement_store.hpp"
#include "storage/write/pg_ledger_store.hpp"
#include "tests/database_fixture.hpp"
#include "tests/rules/runner/store.hpp"

namespace settled::tables {
namespace {
/// Puts a `now()` of ours before that of PostgreSQL, for queries and for the defaults of columns.
constexpr const char* virtual_clock_sql = R"(
    create schema virtual;
    create unlogged sequence virtual.micros;
    create function virtual.now() returns timestamptz stable language sql
      return (select timestamptz 'epoch' + last_value * interval '1 microsecond' from virtual.micros);
    do $$ declare c record; begin
      execute format('alter database %I set search_path = public, virtual, pg_catalog', current_database());
      for c in select adrelid::regclass as t, attname from pg_attrdef join pg_attribute on (attrelid, attnum) = (adrelid, adnum)
               where pg_get_expr(adbin, adrelid) = 'now()' loop
        execute format('alter table only %s alter %I set default virtual.now()', c.t, c.attname);
      end loop;
    end $$)";

class PostgresStore final : public Store {
 public:
  PostgresStore() { database_.execute(virtual_clock_sql); }

  void set_clock(Micros now) override {
    rows("select setval('virtual.micros', " + std::to_string(now) + ')');
  }
  std::unique_ptr<LedgerStore> open_ledger() override {
    return make_pg_ledger_store({.database_url = database_.url, .owner = "tables"});
  }
  std::unique_ptr<BankFileStore> open_files(const std::string& connector) override {
    return pg_bank_file_store(database_.url, connector, std::make_shared<FileCipher>(nullptr, false));
  }

  std::vector<Account> accounts() override {
    std::vector<Account> all;
    for (const auto& row : rows("select " + account_columns + " from accounts order by id"))
      all.push_back(account_from_row(row));
    return all;
  }

  std::vector<SliceView> payments() override {
    std::vector<SliceView> all;
    for (const auto& row : rows("select " + filed_payment_columns() + R"(,
             (select status from payout_slices v where v.id = s.id) as slice_status,
             exists (select from settlement_transactions next where next.parent = s.id) as followed
           from settlement_transactions s left join bank_file_payments p on p.settlement_id = s.id order by s.id)"))
      all.push_back({filed_payment_from(row),
                     named<SliceState>(slice_states, row["slice_status"].c_str()).value(),
                     row["followed"].as<bool>()});
    return all;
  }

  std::vector<BreakView> open_breaks() override {
    std::vector<BreakView> open;
    for (const auto& row :
         rows("select id, kind, amount, detail, settlement_id from breaks where state = 'open' order by id"))
      open.push_back(
          {{uuid_in(row[0])}, row[1].c_str(), row[2].as<std::int64_t>(0), row[3].c_str(), {uuid_in(row[4])}});
    return open;
  }

  std::vector<SettlementId> dead_letters() override {
    std::vector<SettlementId> dead;
    for (const auto& row : rows("select id from payout_dead_letters order by id"))
      dead.push_back({uuid_in(row[0])});
    return dead;
  }

  std::vector<PaymentFact> facts_of(SettlementId payment) override {
    pqxx::nontransaction session(database_.db);
    return read_facts(session, std::vector{payment})[payment];
  }

  std::string wrong_in_books(const std::optional<std::vector<BankEffect>>& executed) override {
    VerifyInput input{.database_url = database_.url};
    if (executed) input.bank_log = [unread = *executed]() mutable { return std::exchange(unread, {}); };
    const auto findings = verify(input).findings;
    if (findings.empty()) return {};
    const Finding& first = findings.front();
    return first.check + ", " + first.subject + ": expected " + first.expected + ", found " + first.found;
  }

  bool is_postgresql() const override { return true; }
  std::unique_ptr<StatementStore> open_statements() override {
    DatabaseUrl url(database_.url);
    url.spares = spares_;
    return open_pg_statement_store(url);
  }
  std::vector<PayersDebt> changed_debts() override {
    pqxx::nontransaction session(database_.db);
    return read_changed_debts(session);
  }
  std::vector<OpenMoney> open_money(AccountId account) override {
    const auto now = rows("select last_value from virtual.micros")[0][0].as<Micros>();
    pqxx::work tx(database_.db);
    return read_open_money(tx, account, utc_day_of(now));
  }

 private:
  pqxx::result rows(const std::string& query) { return pqxx::nontransaction(database_.db).exec(query); }

  tests::DatabaseFixture database_;
  const std::shared_ptr<SpareSessions> spares_ = std::make_shared<SpareSessions>();
};
}  // namespace

std::unique_ptr<Store> make_postgres_store() { return std::make_unique<PostgresStore>(); }
}  // namespace settled::tables
