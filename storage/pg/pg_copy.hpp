// Reads and writes rows with COPY. One row comes after the other, and each is used and forgotten. This takes
// a fraction of the time and the memory of libpqxx's results, which matters for millions of accounts.
#pragma once
#include "storage/pg/pg_columns.hpp"

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

struct pg_conn;

namespace settled {

/// The values of a line in COPY's text format, without its line feed. They are valid as long as `line`, in
/// which escaped characters are replaced.
void split_copy_line(std::span<char> line, std::vector<PgText>& values);

/// Calls `f` with the values of each row. REQUIRES: a transaction is open in this session, and nothing else
/// uses the session in the meantime. Throws pqxx::sql_error or pqxx::broken_connection.
void copy_out(pg_conn* db, const std::string& query, const std::function<void(std::span<const PgText>)>& f);

/// The same with each line as COPY has written it, without its line feed.
void copy_lines(pg_conn* db, const std::string& query, const std::function<void(std::string_view)>& f);

/// Calls `f` with each row. `from` is the query behind its columns, such as "from accounts". The row is used
/// again for the next one.
template <class Row, class F>
void copy_rows(pg_conn* db, std::span<const PgColumn<Row>> columns, const std::string& from, F f) {
  Row row;
  copy_out(db, "select " + column_names(columns) + ' ' + from, [&](std::span<const PgText> values) {
    ensure(values.size() == columns.size(), "a row has its columns");
    row = {};  // some columns leave their member alone if they are null
    for (std::size_t i = 0; i < columns.size(); ++i) columns[i].read(row, values[i]);
    f(std::as_const(row));
  });
}

/// Writes rows, a megabyte at a time. The session is free between two of these. REQUIRES: as copy_out.
class CopyIn {
 public:
  /// `into` is the table with its columns: "hub_steps(settlement, number)".
  CopyIn(pg_conn* db, const std::string& into) : db_(db), statement_("copy " + into + " from stdin") {}

  CopyIn& text(std::string_view value);
  CopyIn& text_or_null(std::string_view value) { return value.empty() ? null() : text(value); }
  CopyIn& number(std::optional<std::int64_t> value);
  void end_row();
  /// Writes the rows that are left. Without this call they are lost.
  void flush();

 private:
  CopyIn& null();

  pg_conn* db_;
  std::string statement_, rows_;
};

}  // namespace settled
