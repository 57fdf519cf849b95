// Reads all rows of a query with COPY. The server sends one row after the other, and each is used and
// forgotten. This takes a fraction of the time and the memory of libpqxx's results, which matters for
// millions of accounts.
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

/// Calls `f` with each row. `from` is the query behind its columns, such as "from accounts". The row is used
/// again for the next one.
template <class Row, class F>
void copy_rows(pg_conn* db, std::span<const PgColumn<Row>> columns, const std::string& from, F f) {
  Row row;
  copy_out(db, "select " + column_names(columns) + ' ' + from, [&](std::span<const PgText> values) {
    ensure(values.size() == columns.size(), "a row has its columns");
    for (std::size_t i = 0; i < columns.size(); ++i) columns[i].read(row, values[i]);
    f(std::as_const(row));
  });
}

}  // namespace settled
