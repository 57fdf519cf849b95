#include "storage/write/pg_batch_writer.hpp"

#include "ledger/commit/ledger_store.hpp"
#include "ledger/state/event_chain.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_batch_statements.hpp"
#include "storage/pg/pg_pipeline.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/write/pg_decision_writer.hpp"
#include "telemetry/failpoint.hpp"
#include "telemetry/mutant.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>
#include <libpq-fe.h>
#include <utility>
#include <vector>

namespace settled {
namespace {
using Of = PgArray::Of;
/// The reason that the server gives if another writer has taken the ledger over.
constexpr const char* epoch_has_passed = "the epoch has passed";

/// Adds each column that this statement writes. `least` is `once` for new rows and `always` for changed ones.
template <class Row, class List, class RowOf>
void add_columns(PgRows& rows, std::span<const PgColumn<Row>> columns, typename PgColumn<Row>::Written least,
                 const List& list, RowOf row_of) {
  for (const auto& column : columns) {
    if (column.written < least) continue;
    PgArray& values = rows.column(column.name, column.type, column.words);
    for (const auto& item : list) column.write(values, std::invoke(row_of, item));
  }
}
using SettlementWritten = PgColumn<Settlement>::Written;
using AccountWritten = PgColumn<Account>::Written;

/// The rows of a list. Each call adds a column: its name, and the member or function that gives its value.
template <class Item>
class RowsOf : public PgRows {
 public:
  explicit RowsOf(const std::vector<Item>& list) : list_(list) {}
  void uuid(const char* name, auto of) { add(column(name, Of::uuid), &PgArray::uuid, of); }
  void id(const char* name, auto of) {
    uuid(name, [&](const Item& item) { return std::invoke(of, item).uuid; });
  }
  void number(const char* name, auto of) { add(column(name, Of::int8), &PgArray::int8, of); }
  void text(const char* name, auto of, const char* words = nullptr) {
    add(column(name, Of::text, words), &PgArray::text, of);
  }
  void digest(const char* name, auto of) { add(column(name, Of::bytea), &PgArray::bytea, of); }
  void time(const char* name, auto of) { add(column(name, Of::timestamptz), &PgArray::timestamptz, of); }
  void amount_and_currency() {
    number("amount", [](const Item& item) { return item.amount.minor; });
    text("currency", [](const Item& item) { return item.amount.currency.code(); });
  }

 private:
  void add(PgArray& values, auto put, auto of) {
    for (const Item& item : list_) (values.*put)(std::invoke(of, item));
  }
  const std::vector<Item>& list_;
};
auto for_all(auto value) {
  return [value](const auto&) { return value; };
}

void insert_accounts(PgStatements& sending, const LedgerBatch& batch) {
  if (batch.new_accounts.empty()) return;
  PgRows rows;
  add_columns(rows, columns_of_accounts(), AccountWritten::once, batch.new_accounts, std::identity{});
  sending.insert("accounts", rows);
}

/// A CHECK compares floor, balance and hold after each statement. So a lower floor is written before the
/// balances that need it, and a higher floor after the balances that make room for it.
enum class Floors : std::uint8_t { lowered, raised };
void change_limits(PgStatements& sending, const LedgerBatch& batch, Floors which) {
  std::vector<Account> changed;
  for (const auto& [account, floor_before] : batch.changed_accounts)
    if ((account.floor < floor_before) == (which == Floors::lowered)) changed.push_back(account);
  if (changed.empty()) return;
  RowsOf rows(changed);
  rows.id("id", &Account::id);
  add_columns(rows, columns_of_accounts(), AccountWritten::always, changed, std::identity{});
  sending.update("every account with new limits exists", rows, [&](const std::string& t) {
    return "update accounts a set " + rows.assignments(1) + " from " + t + " where a.id = t.id";
  });
}

using Delta = std::pair<AccountId, AccountDelta>;

/// Adds the columns of the wallets that have sent or received, and returns their assignments.
std::string add_turnovers(PgRows& rows, const std::vector<Delta>& deltas) {
  std::string assignments;
  const auto add = [&](const char* name, Of type, auto put, auto member) {
    PgArray& values = rows.column(name, type);
    for (const auto& [id, delta] : deltas)
      if (delta.turnover)
        (values.*put)(*delta.turnover.*member);
      else
        values.null();
    assignments += fmt::format(", {0} = coalesce(t.{0}, a.{0})", name);
  };
  add("turnover_day", Of::date, &PgArray::date, &WalletTurnover::day);
  add("sent_in_day", Of::int8, &PgArray::int8, &WalletTurnover::sent_in_day);
  add("sent_in_month", Of::int8, &PgArray::int8, &WalletTurnover::sent_in_month);
  add("received_in_month", Of::int8, &PgArray::int8, &WalletTurnover::received_in_month);
  return assignments;
}

void change_accounts(PgStatements& sending, const LedgerBatch& batch) {
  if (batch.deltas.empty()) return;
  // In the order of the accounts' ids. The database then locks them in this order.

  std::vector<Delta> deltas(batch.deltas.begin(), batch.deltas.end());
  std::sort(deltas.begin(), deltas.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  RowsOf rows(deltas);
  rows.id("id", &Delta::first);
  rows.number("balance", [](const Delta& d) { return d.second.balance; });
  rows.number("held", [](const Delta& d) { return d.second.held; });
  rows.number("entries", [](const Delta& d) { return d.second.entries; });
  // The primary key of the entries holds only within a partition. This keeps a version from being given
  // twice.
  std::unordered_map<AccountId, std::int64_t> first_versions;
  for (const EntryRow& entry : batch.entries) first_versions.emplace(entry.account, entry.version);
  rows.number("first_version", [&](const Delta& d) { return first_versions[d.first]; });
  const bool counts =
      std::ranges::any_of(deltas, [](const Delta& d) { return d.second.turnover.has_value(); });
  const auto turnovers = counts ? add_turnovers(rows, deltas) : "";
  sending.update(std::string("every account of a batch exists, and has none of its versions") +
                     (counts ? " (wallets)" : ""),
                 rows, [&](const std::string& t) {
                   return "update accounts a set balance = a.balance + t.balance, held = a.held + t.held, "
                          "version = a.version + t.entries" +
                          turnovers + " from " + t +
                          " where a.id = t.id and (t.entries = 0 or a.version < t.first_version)";
                 });
}

void insert_settlements(PgStatements& sending, const LedgerBatch& batch) {
  if (batch.opened.empty()) return;
  RowsOf rows(batch.opened);
  rows.text("idem_key", &OpenedRow::idempotency_key);
  rows.digest("request_digest", &OpenedRow::request_digest);
  add_columns(rows, columns_of_settlements(), SettlementWritten::once, batch.opened, &OpenedRow::settlement);
  sending.insert("settlement_transactions", rows);
}

/// The statement names the state that the row must still have. So a step from another state writes nothing.
void change_settlements(PgStatements& sending, const LedgerBatch& batch) {
  if (batch.changed.empty()) return;
  RowsOf rows(batch.changed);
  rows.id("id", [](const ChangedRow& row) { return row.settlement->id; });
  rows.text(
      "was", [](const ChangedRow& row) { return to_string(row.from); }, "settlement_status");
  add_columns(rows, columns_of_settlements(), SettlementWritten::always, batch.changed,
              &ChangedRow::settlement);
  // Only a netting changes these, and the frequent statement stays small without them.
  for (const auto& column : columns_of_settlements())
    if (const std::string_view name = column.name;
        !batch.netted.empty() && (name == "credit_account" || name == "connector"))
      add_columns(rows, std::span(&column, 1), column.written, batch.changed, &ChangedRow::settlement);
  sending.update(batch.netted.empty() ? "a settlement is in the state the book believes"
                                      : "a netted settlement has waited",
                 rows, [&](const std::string& t) {
                   return "update settlement_transactions s set " + rows.assignments(2) + " from " + t +
                          " where s.id = t.id and s.status = t.was";
                 });
}

void insert_holds(PgStatements& sending, const LedgerBatch& batch) {
  if (batch.holds.empty()) return;
  RowsOf rows(batch.holds);
  rows.id("settlement_id", &HoldRow::settlement);
  rows.id("debit_account", &HoldRow::debit_account);
  rows.id("credit_account", &HoldRow::credit_account);
  rows.amount_and_currency();
  rows.time("placed_at", &HoldRow::at);
  rows.text("state", for_all("held"));
  sending.insert("fund_locks", rows);
}

void end_holds(PgStatements& sending, const LedgerBatch& batch) {
  if (batch.hold_ends.empty()) return;
  RowsOf rows(batch.hold_ends);
  rows.id("id", &HoldEndRow::settlement);
  rows.text("was", for_all("held"));
  rows.text("state", [](const HoldEndRow& h) { return to_string(h.end); });
  rows.time("ended_at", &HoldEndRow::at);
  sending.update("a hold ends once", rows, [&](const std::string& t) {
    return "update fund_locks f set " + rows.assignments(2) + " from " + t +
           " where f.settlement_id = t.id and f.state = t.was";
  });
}

void insert_entries(PgStatements& sending, const LedgerBatch& batch) {
  if (batch.entries.empty()) return;
  // In the order of their index, so that neighbours share its pages.
  auto entries = batch.entries;
  std::stable_sort(entries.begin(), entries.end(),
                   [](const auto& a, const auto& b) { return a.account < b.account; });
  RowsOf rows(entries);
  rows.id("account_id", &EntryRow::account);
  rows.number("version", &EntryRow::version);
  rows.uuid("journal_id", &EntryRow::journal);
  rows.number("amount", &EntryRow::amount);
  rows.number("balance_after", &EntryRow::balance_after);
  rows.time("at", &EntryRow::at);
  sending.insert("ledger_entries", rows);
}

void insert_attempts(PgStatements& sending, const LedgerBatch& batch, std::int64_t epoch) {
  if (batch.attempts.empty()) return;
  RowsOf rows(batch.attempts);
  rows.id("settlement_id", &AttemptRow::settlement);
  rows.text("kind", [](const AttemptRow& a) { return to_string(a.attempt.kind); });
  rows.text("outcome", [](const AttemptRow& a) { return to_string(a.attempt.answer.outcome); });
  rows.text("code", [](const AttemptRow& a) { return a.attempt.answer.code; });
  rows.text("detail", [](const AttemptRow& a) { return a.attempt.answer.detail; });
  rows.time("started_at", [](const AttemptRow& a) { return a.attempt.started_at; });
  rows.time("ended_at", [](const AttemptRow& a) { return a.attempt.ended_at; });
  rows.text("proof", &AttemptRow::proof);
  rows.number("epoch", for_all(epoch));
  const auto names = rows.names();
  // A step with two attempts has them next to each other.
  rows.number("place", [last = SettlementId{}](const AttemptRow& a) mutable {
    return std::exchange(last, a.settlement) == a.settlement ? 2 : 1;
  });
  sending.write("settlement_attempts", rows, [&](const std::string& t) {
    return "insert into settlement_attempts(" + names + ", n) select " + names +
           ", place + (select count(*) from settlement_attempts a where a.settlement_id = t.settlement_id) "
           "from " +
           t;
  });
}

void insert_fundings(PgStatements& sending, const LedgerBatch& batch) {
  if (batch.fundings.empty()) return;
  RowsOf rows(batch.fundings);
  rows.id("id", &FundingRow::journal);
  rows.text("kind", &FundingRow::kind);
  rows.text("caller", &FundingRow::caller);
  rows.text("idem_key", &FundingRow::idempotency_key);
  rows.digest("request_digest", &FundingRow::request_digest);
  rows.id("account_id", &FundingRow::account);
  rows.amount_and_currency();
  rows.time("at", &FundingRow::at);
  rows.text("reference", &FundingRow::reference);
  rows.text("booked_as", [](const FundingRow& f) { return f.booked_for.as; });
  rows.text("for_item_kind",
            [](const FundingRow& f) { return f.booked_for.item ? f.booked_for.item->kind() : ""; });
  const auto nullable = [&](const char* name, Of type, auto write) {
    PgArray& values = rows.column(name, type);
    for (const FundingRow& f : batch.fundings) write(values, f.booked_for);
  };
  nullable("for_item_id", Of::int8, [](PgArray& values, const BookedFor& one) {
    one.item ? values.int8(one.item->id) : values.null();
  });
  nullable("for_break", Of::uuid,
           [](PgArray& values, const BookedFor& one) { values.uuid_or_null(one.of_break.uuid); });
  nullable("for_settlement", Of::uuid,
           [](PgArray& values, const BookedFor& one) { values.uuid_or_null(one.payment.uuid); });
  PgArray& days = rows.column("value_date", Of::date);
  for (const FundingRow& f : batch.fundings) {
    const auto day = date_from(f.value_date);
    if (day)
      days.date(*day);
    else
      days.null();
  }
  sending.insert("journal_entries", rows);
}

void insert_events(PgStatements& sending, const LedgerBatch& batch, int writer, std::int64_t epoch) {
  RowsOf rows(batch.events);
  rows.number("seq", &EventRow::seq);
  rows.number("stream", for_all(writer));
  rows.time("at", &EventRow::at);
  rows.text("kind", &EventRow::kind);
  rows.uuid("subject", &EventRow::subject);
  rows.text("payload", &EventRow::payload);
  rows.digest("hash", &EventRow::hash);
  rows.number("epoch", for_all(epoch));
  sending.insert("events", rows);
}

/// Writes the rows that do not depend on another commit in progress. They may be written before the last
/// commit is durable. (The number of an attempt counts the earlier ones of its settlement. This is right
/// because a settlement is never in two commits in progress.)
void insert_rows(PgStatements& sending, const LedgerBatch& batch, int writer, std::int64_t epoch) {
  insert_settlements(sending, batch);
  insert_holds(sending, batch);
  insert_entries(sending, batch);
  insert_attempts(sending, batch, epoch);
  insert_events(sending, batch, writer, epoch);
}

void prove_epoch(PgStatements& sending, const LedgerBatch& batch, int writer, std::int64_t epoch) {
  const EventRow& last = batch.events.back();
  const std::string numbers[] = {std::to_string(writer), std::to_string(epoch), std::to_string(batch.number),
                                 std::to_string(last.seq), std::to_string(batch.events.front().seq)};
  const PgPipeline::Value values[] = {
      {numbers[0], false},
      {numbers[1], false},
      {numbers[2], false},
      {numbers[3], false},
      {std::string_view(reinterpret_cast<const char*>(last.hash.data()), last.hash.size())},
      {numbers[4], false}};
  const auto sql = [] {
    const std::string next_batch =
        "update ledger_writers set batch = $3, last_seq = $4, last_hash = $5 "
        "where writer = $1 and epoch = $2 and batch = $3 - 1 and last_seq < $6";
    return mutant("no_epoch_check") ? next_batch : must_change(next_batch, "1", epoch_has_passed);
  };
  sending.run("prove_epoch", sql, values);
}

/// Ends the transaction if the batch was not written. This releases its locks, and the session can be used
/// again.
class RollbackUnlessDone {
 public:
  explicit RollbackUnlessDone(pg_conn* db) : db_(db) {}
  ~RollbackUnlessDone() {
    if (!done && PQtransactionStatus(db_) != PQTRANS_IDLE) PQclear(PQexec(db_, "rollback"));
  }
  bool done = false;
  RollbackUnlessDone(const RollbackUnlessDone&) = delete;
  RollbackUnlessDone& operator=(const RollbackUnlessDone&) = delete;

 private:
  pg_conn* db_;
};

/// A failpoint inside the transaction. The server itself raises the error that the failpoint asks for.
void failpoint_in(pqxx::transaction_base& tx, std::string_view name) {
  try {
    failpoint(name);
  } catch (const FailpointSqlState& e) {
    if (e.code.starts_with("08"))
      tx.exec("select pg_terminate_backend(pg_backend_pid())");
    else
      tx.exec("do $$ begin raise exception 'failpoint' using errcode = '" + e.code + "'; end $$");
  }
}
}  // namespace

void write_batch_ahead(PgConnection& db, const LedgerBatch& batch, int writer, std::int64_t epoch) {
  RollbackUnlessDone transaction(db.handle());
  PgStatements sending(db);
  sending.run("begin");
  insert_rows(sending, batch, writer, epoch);
  sending.finish();
  transaction.done = true;
}

void write_batch(PgConnection& db, const LedgerBatch& batch, int writer, std::int64_t epoch, bool ahead) {
  ensure(!batch.events.empty(), "a batch has events");
  const RollbackUnlessDone rollback(db.handle());
  // COMMIT is sent together with the statements, so a single order needs only one round trip.
  const bool stops_before_commit = has_decisions(batch) || failpoints_armed;
  try {
    PgStatements sending(db);
    if (!ahead) sending.run("begin");
    prove_epoch(sending, batch, writer, epoch);
    insert_accounts(sending, batch);
    change_limits(sending, batch, Floors::lowered);
    // First the statements that are encoded quickly and take the server long. It works while the rest is
    // being encoded.
    change_accounts(sending, batch);
    change_limits(sending, batch, Floors::raised);
    if (!ahead) insert_rows(sending, batch, writer, epoch);
    change_settlements(sending, batch);
    end_holds(sending, batch);
    insert_fundings(sending, batch);
    if (!stops_before_commit) sending.run("commit");
    sending.finish();
  } catch (const pqxx::sql_error& e) {
    if (e.sqlstate() == "ST001" &&
        std::string_view(e.what()).find(epoch_has_passed) != std::string_view::npos)
      throw Fenced("commit " + std::to_string(batch.number) + " refused: epoch " + std::to_string(epoch) +
                   " of writer " + std::to_string(writer) + " has passed");
    throw;
  }
  if (!stops_before_commit) return;
  pqxx::nontransaction tx(db);  // within the transaction that `sending` began
  write_decisions(tx, batch);
  if (!batch.opened.empty()) failpoint_in(tx, "in_commit1");
  if (!batch.changed.empty()) failpoint_in(tx, "in_commit2");
  tx.exec("commit");
  tx.commit();
}
}  // namespace settled
