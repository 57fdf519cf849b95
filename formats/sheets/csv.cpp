#include "formats/sheets/csv.hpp"

#include "domain/written/written_amount.hpp"
#include "text/catalogue/order_files.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <istream>
#include <ostream>

namespace settled {
namespace {
constexpr int end_of_file = -1;
constexpr std::size_t chunk = 64 * 1024;
bool line_end(int c) { return c == '\n' || c == '\r'; }

/// A spreadsheet would make another number of "00123", of "1E5" and of one with many digits.
bool would_change_as_number(std::string_view cell) {
  constexpr std::size_t digits_shown_max = 11;
  if (all_digits(cell)) return cell.size() > digits_shown_max || (cell.size() > 1 && cell.front() == '0');
  return !cell.empty() && all_digits(cell.substr(0, 1)) && shortened_number(cell);
}
}  // namespace

CsvReader::CsvReader(std::istream& in, CsvLimits limits, char delimiter)
    : in_(in), limits_(limits), delimiter_(delimiter) {
  peek();
  if (buffer_.starts_with("\xEF\xBB\xBF")) at_ = 3;
}

int CsvReader::peek() {
  if (at_ == buffer_.size()) {
    buffer_.resize(chunk);
    in_.read(buffer_.data(), static_cast<std::streamsize>(chunk));
    buffer_.resize(static_cast<std::size_t>(in_.gcount()));
    at_ = 0;
    if (buffer_.empty()) return end_of_file;
  }
  return static_cast<unsigned char>(buffer_[at_]);
}

int CsvReader::get() {
  const int c = peek();
  if (c == end_of_file) return c;
  ++at_;
  if (c == '\n') ++line_;
  return c;
}

void CsvReader::skip_line_end(int c) {
  if (c == '\r' && peek() == '\n') get();
}

void CsvReader::skip_rest_of_line() {
  for (int c = get(); c != end_of_file; c = get())
    if (line_end(c)) return skip_line_end(c);
}

std::optional<CsvRow> CsvReader::next() {
  while (peek() != end_of_file) {
    CsvRow row;
    row.number = ++row_;
    read_row(row);
    if (!row.problem.empty()) {
      row.fields.clear();
      return row;
    }
    if (row.fields.size() == 1 && row.fields[0].empty()) continue;
    return row;
  }
  return std::nullopt;
}

/// Reads up to the closing quote. Returns false if the row has ended with a problem.
bool CsvReader::read_quoted(std::string& field, CsvRow& row, std::size_t& bytes) {
  const auto opened = line_;
  for (;;) {
    const int c = get();
    if (c == end_of_file) {
      row.problem = say_order_file("csv_open_quote", opened);
      row.took_the_rest = true;
      return false;
    }
    if (c == '"') {
      if (peek() != '"') return true;
      get();
    }
    row.spans_lines = row.spans_lines || line_end(c);
    if (c == 0 && row.problem.empty()) row.problem = say_order_file("csv_nul");
    if (++bytes > limits_.row_bytes_max) {
      if (row.problem.empty()) row.problem = say_order_file("csv_long_row", limits_.row_bytes_max);
      field.clear();
      continue;  // read on to the closing quote, but keep nothing
    }
    field += static_cast<char>(c);
  }
}

void CsvReader::read_row(CsvRow& row) {
  std::size_t bytes = 0;
  for (;;) {
    std::string field;
    bool was_quoted = false;
    int c = 0;
    for (c = get(); c != end_of_file && c != delimiter_ && !line_end(c); c = get()) {
      if (c == ' ' && was_quoted) continue;
      // ="0505" is how programs keep a spreadsheet from taking a text for a number.
      if (c == '"' && !was_quoted && (field == "=" || field.find_first_not_of(' ') == field.npos)) {
        was_quoted = true;
        field.clear();
        if (!read_quoted(field, row, bytes)) return;
        continue;
      }
      if (was_quoted || c == 0 || ++bytes > limits_.row_bytes_max) {
        if (row.problem.empty())
          row.problem = c == 0       ? say_order_file("csv_nul")
                        : was_quoted ? say_order_file("csv_after_quote")
                                     : say_order_file("csv_long_row", limits_.row_bytes_max);
        return skip_rest_of_line();
      }
      field += static_cast<char>(c);
    }
    if (row.problem.empty()) row.fields.push_back(std::move(field));
    if (row.fields.size() > limits_.columns_max && row.problem.empty())
      row.problem = say_order_file("csv_many_columns", limits_.columns_max);
    if (c == delimiter_) continue;
    row.unfinished = c == end_of_file;
    return skip_line_end(c);
  }
}

CsvWriter& CsvWriter::text(std::string_view cell) {
  constexpr std::string_view starts("=+-@\t\r\0", 7);
  if ((!cell.empty() && starts.find(cell.front()) != std::string_view::npos) ||
      would_change_as_number(cell)) {
    std::string guarded(1, '\'');
    guarded += cell;
    write(guarded);
    return *this;
  }
  write(cell);
  return *this;
}

CsvWriter& CsvWriter::number(std::string_view cell) {
  const auto body = cell.starts_with('-') ? cell.substr(1) : cell;
  const auto plain = [](char c) { return (c >= '0' && c <= '9') || c == '.' || c == ','; };
  if (body.empty() || !std::all_of(body.begin(), body.end(), plain)) return text(cell);
  std::string digits(cell);
  std::ranges::replace(digits, '.', decimal_mark_);
  write(digits);
  return *this;
}

void CsvWriter::write(std::string_view cell) {
  if (!first_) out_ << delimiter_;
  first_ = false;
  if (cell.find_first_of(",;\"\r\n") == std::string_view::npos) {
    out_ << cell;
    return;
  }
  out_ << '"';
  for (char c : cell) {
    if (c == '"') out_ << '"';
    out_ << c;
  }
  out_ << '"';
}

void CsvWriter::end_row() {
  out_ << "\r\n";
  first_ = true;
}
}  // namespace settled
