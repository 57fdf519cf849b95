#include "storage/read/pg_records.hpp"

#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/rows/pg_sums.hpp"
#include "text/json/json_text.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// How the rows of a view are selected. The view has the name of the kind: storage/views/fund_locks.sql.
struct RecordList {
  RecordKind kind;
  std::string_view key;                              // the first column: the list's order, and its cursor
  std::string_view has_state = "state = $1";         // $1: the state asked for
  std::string_view has_subject = "settlement = $2";  // $2: the settlement asked for
  std::string_view id_prefix = {};                   // of the column `id`
  std::string_view connector = "''";                 // the column
  std::string_view banks = "''";                     // the columns
};
constexpr std::string_view payer_and_payee = "from_bank, to_bank";
constexpr std::string_view no_states = "false";

// The status says the same as the state of a hold, and it has indexes.
constexpr std::string_view hold_has_state = R"(
  state = $1
  and ($1 <> 'held' or status in ('FUNDS_LOCKED', 'EXECUTING', 'CONFIRMING'))
  and ($1 not in ('released', 'expired') or status = 'ROLLED_BACK'))";

constexpr RecordList lists[] = {
    {.kind = RecordKind::fund_locks,
     .key = "settlement",
     .has_state = hold_has_state,
     .connector = "connector",
     .banks = payer_and_payee},
    {.kind = RecordKind::unknowns,
     .key = "settlement",
     .has_state = no_states,
     .connector = "owner",
     .banks = payer_and_payee},
    {.kind = RecordKind::breaks,
     .key = "id",
     .id_prefix = BreakTag::prefix,
     .connector = "connector",
     .banks = "bank"},
    {.kind = RecordKind::actions,
     .key = "id",
     .has_subject = "$2 in (settlement, id)",
     .id_prefix = ActionTag::prefix},
    {.kind = RecordKind::compensations, .key = "id", .has_state = no_states, .id_prefix = JournalTag::prefix},
    {.kind = RecordKind::nettings,
     .key = "id",
     .has_state = no_states,
     .has_subject = "id = $2",
     .id_prefix = JournalTag::prefix},
    {.kind = RecordKind::held_orders,
     .key = "settlement",
     .has_state = no_states,
     .connector = "connector",
     .banks = payer_and_payee},
};

const RecordList& list_of(RecordKind kind) {
  for (const RecordList& list : lists)
    if (list.kind == kind) return list;
  throw std::logic_error("every kind of record has its list");
}

/// "set" for the id of a settlement: "set_01m7z0…".
std::string_view prefix_of(std::string_view column, const RecordList& list) {
  if (column == "id") return list.id_prefix;
  if (column == "settlement") return SettlementTag::prefix;
  if (column == "action") return ActionTag::prefix;
  if (column == "break") return BreakTag::prefix;
  ensure(column.ends_with("_account"), "an id in a list has its prefix");
  return AccountTag::prefix;
}

std::string amount_text(const pqxx::field& minor, const pqxx::row& row) {
  const auto currency = currency_from(row["currency"].c_str());
  ensure(static_cast<bool>(currency), "a recorded currency is one we know");
  return format_amount(minor.as<std::int64_t>(), *currency);
}

/// The column's type says how a value is written.
std::string record_of(const pqxx::row& row, const RecordList& list) {
  enum Type : pqxx::oid { int8 = 20, int4 = 23, timestamptz = 1184, uuid = 2950 };  // fixed
  JsonObject record;
  for (const auto& field : row) {
    const std::string_view name = field.name(), text = field.c_str();
    const auto type = field.type();
    if (field.is_null())
      record.raw(name, "null");
    else if (name == "amount" || name == "in_suspense")
      record.text(name, amount_text(field, row));
    else if (type == int8 || type == int4 || name == "positions" || name == "obligations" ||
             name == "settlements" || name == "reasons")  // JSON as it is
      record.raw(name, text);
    else if (type == timestamptz)
      record.text(name, rfc3339(micros_from(text)));
    else if (type == uuid)
      record.text(name, fmt::format("{}_{}", prefix_of(name, list), base32(uuid_from(text).value())));
    else
      record.text(name, text);
  }
  return record.done();
}

/// "lists.breaks where …". The values of $1 to $5 are those of `run`.
std::string matching(const ListWorkItems& q, const RecordList& list) {
  return fmt::format(
      "lists.{} where ($1 = '' or ({})) and ($2::uuid is null or {}) and ($3::uuid is null or {} < $3)"
      " and ($4 = '' or $4 = {}) and ($5 = '' or spellings($5) && array[{}]::text[])",
      to_string(q.kind), list.has_state,
      q.by_account ? "$2 in (debit_account, credit_account)" : list.has_subject, list.key, list.connector,
      list.banks);
}
pqxx::result run(pqxx::transaction_base& tx, const std::string& sql, const ListWorkItems& q) {
  return tx.exec_params(sql, q.state, or_null(q.subject), or_null(q.before), q.connector, q.bank);
}
}  // namespace

WorkItemPage read_records(pqxx::transaction_base& tx, const ListWorkItems& q) {
  const auto& list = list_of(q.kind);
  const auto rows = run(
      tx, fmt::format("select * from {} order by {} desc limit {}", matching(q, list), list.key, q.limit + 1),
      q);
  WorkItemPage page;
  for (const auto& row : rows) {
    if (page.items.size() == static_cast<std::size_t>(q.limit)) break;
    page.items.push_back(record_of(row, list));
    if (static_cast<int>(rows.size()) > q.limit) page.next = uuid_from(row[0].c_str()).value();
  }
  return page;
}

GroupSums sum_records(pqxx::transaction_base& tx, const ListWorkItems& q) {
  return sums_of(run(tx, sum_up("''", "''", matching(q, list_of(q.kind))), q));
}
}  // namespace settled
