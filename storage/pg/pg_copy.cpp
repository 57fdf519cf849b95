#include "storage/pg/pg_copy.hpp"

#include <pqxx/except>

#include <algorithm>
#include <cstring>
#include <libpq-fe.h>
#include <memory>

namespace settled {
namespace {
using Answer = std::unique_ptr<PGresult, decltype(&PQclear)>;

[[noreturn]] void fail(pg_conn* db, const PGresult* answer, const std::string& query) {
  const char* state = answer ? PQresultErrorField(answer, PG_DIAG_SQLSTATE) : nullptr;
  if (!state || PQstatus(db) == CONNECTION_BAD) throw pqxx::broken_connection(PQerrorMessage(db));
  throw pqxx::sql_error(PQresultErrorMessage(answer), query, state);
}

void expect_end(pg_conn* db, const std::string& copy) {
  const Answer ended(PQgetResult(db), PQclear);
  while (const Answer rest{PQgetResult(db), PQclear}) {
  }
  if (PQresultStatus(ended.get()) != PGRES_COMMAND_OK) fail(db, ended.get(), copy);
}

void each_copied_line(pg_conn* db, const std::string& query, auto f) {
  const auto copy = "copy (" + query + ") to stdout";
  if (const Answer begun(PQexec(db, copy.c_str()), PQclear); PQresultStatus(begun.get()) != PGRES_COPY_OUT)
    fail(db, begun.get(), copy);
  for (char* line = nullptr;;) {
    const int size = PQgetCopyData(db, &line, 0);
    if (size < 0) break;  // the end, or an error: the next answer says which
    const std::unique_ptr<char, decltype(&PQfreemem)> owned(line, PQfreemem);
    try {
      f(std::span(line, static_cast<std::size_t>(size) - 1));
    } catch (...) {
      PQrequestCancel(db);  // the rollback would wait for all other rows
      throw;
    }
  }
  expect_end(db, copy);
}

/// The character that a backslash and this letter stand for. All others stand for themselves.
char unescaped(char letter) {
  constexpr std::string_view letters = "bfnrtv", characters = "\b\f\n\r\t\v";
  const auto at = letters.find(letter);
  return at == letters.npos ? letter : characters[at];
}

/// As std::find, but several bytes at a time.
char* find_byte(char* begin, char* end, char wanted) {
  void* const found =
      begin == end ? nullptr : std::memchr(begin, wanted, static_cast<std::size_t>(end - begin));
  return found ? static_cast<char*>(found) : end;
}

/// Replaces escaped characters, and returns the end of the shorter text.
char* unescape(char* begin, char* end) {
  char* to = find_byte(begin, end, '\\');
  for (const char* from = to; from != end; ++from) {
    const bool escape = *from == '\\' && from + 1 != end;
    *to++ = escape ? unescaped(*++from) : *from;
  }
  return to;
}
}  // namespace

void split_copy_line(std::span<char> line, std::vector<PgText>& values) {
  values.clear();
  char* const end = line.data() + line.size();
  for (char* begin = line.data();;) {
    char* const tab = find_byte(begin, end, '\t');
    if (std::string_view(begin, tab) == "\\N")
      values.emplace_back();
    else
      values.emplace_back(std::string_view(begin, unescape(begin, tab)));
    if (tab == end) return;
    begin = tab + 1;
  }
}

void copy_out(pg_conn* db, const std::string& query, const std::function<void(std::span<const PgText>)>& f) {
  std::vector<PgText> values;
  each_copied_line(db, query, [&](std::span<char> line) {
    split_copy_line(line, values);
    f(values);
  });
}

void copy_lines(pg_conn* db, const std::string& query, const std::function<void(std::string_view)>& f) {
  each_copied_line(db, query, [&](std::span<char> line) { f({line.data(), line.size()}); });
}

CopyIn& CopyIn::text(std::string_view value) {
  for (const char c : value)
    if (c == '\\' || c == '\t' || c == '\n' || c == '\r')
      rows_.append(1, '\\').append(1, c == '\t' ? 't' : c == '\n' ? 'n' : c == '\r' ? 'r' : c);
    else
      rows_ += c;
  rows_ += '\t';
  return *this;
}

CopyIn& CopyIn::null() {
  rows_ += "\\N\t";
  return *this;
}

CopyIn& CopyIn::number(std::optional<std::int64_t> value) {
  return value ? text(std::to_string(*value)) : null();
}

void CopyIn::end_row() {
  constexpr std::size_t bytes_max = 1U << 20U;
  rows_.back() = '\n';
  if (rows_.size() >= bytes_max) flush();
}

void CopyIn::flush() {
  if (rows_.empty()) return;
  if (const Answer begun(PQexec(db_, statement_.c_str()), PQclear);
      PQresultStatus(begun.get()) != PGRES_COPY_IN)
    fail(db_, begun.get(), statement_);
  if (PQputCopyData(db_, rows_.data(), static_cast<int>(rows_.size())) != 1 ||
      PQputCopyEnd(db_, nullptr) != 1)
    fail(db_, nullptr, statement_);
  rows_.clear();
  expect_end(db_, statement_);
}
}  // namespace settled
