// Sends the statements of a commit. Each one writes all rows of a table, which travel column by column.
#pragma once
#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/pg_pipeline.hpp"

#include <deque>
#include <functional>
#include <span>
#include <string>
#include <vector>

namespace settled {

/// The rows of one statement. REQUIRES: at least one row, and the same number of values in each column.
class PgRows {
 public:
  /// Returns the place for the column's values. `words`: see PgColumn.
  PgArray& column(const char* name, PgArray::Of type, const char* words = nullptr) {
    return columns_.emplace_back(Column{name, type, words, PgArray(type)}).values;
  }
  /// "id, kind, bank"
  std::string names() const;
  /// "status = t.status, floor = t.floor", without the first columns, which find the row.
  std::string assignments(std::size_t key_columns) const;

 private:
  friend class PgStatements;
  struct Column {
    const char* name;
    PgArray::Of type;
    const char* words;
    PgArray values;
  };
  std::size_t size() const { return columns_.front().values.size(); }
  /// A letter for each column: is it sent as an array, or as the one value that all rows have?
  std::string shape(bool with_single_values) const;
  /// The rows as a table `t`: "(select unnest($1::uuid[]) id, $2::text kind) t".
  std::string table(const std::string& shape) const;

  std::deque<Column> columns_;
};

/// Statements on their way to the server. Each is prepared when a session first uses it. REQUIRES: a name
/// always stands for the same SQL and the same columns.
class PgStatements {
 public:
  /// Makes a statement of the SQL of the table `t`, which has the rows.
  using Sql = std::function<std::string(const std::string& table)>;

  explicit PgStatements(PgConnection& db) : db_(db), pipeline_(db.handle()) {}

  void run(const std::string& sql) {
    run(sql, [&] { return sql; });
  }
  void run(const std::string& name, const std::function<std::string()>& sql,
           std::span<const PgPipeline::Value> values = {});
  void write(const std::string& name, PgRows& rows, const Sql& sql);
  void insert(const std::string& table, PgRows& rows);
  /// The server refuses the whole commit unless the update changes one row for each of `rows`. `rule` is the
  /// text of that error, and the statement's name.
  void update(const std::string& rule, PgRows& rows, const Sql& sql);
  /// Waits for all answers. Throws as PgPipeline::finish.
  void finish();

 private:
  PgConnection& db_;
  PgPipeline pipeline_;
  /// They count as prepared only after `finish`: the server skips what follows a statement that failed.
  std::unordered_map<std::string, std::string> new_names_;
};

/// An update that fails unless it changes `wanted` rows.
std::string must_change(const std::string& update, const std::string& wanted, const std::string& rule);

}  // namespace settled
