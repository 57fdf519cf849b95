// Reads and writes CSV (RFC 4180).
//
// The reader takes one row at a time, so memory is bounded by the longest allowed row. If a row is wrong, it
// reports the problem with the row's number and continues with the next row. Inside quotes a line end is
// text. So a quote that is never closed takes in all text after it. The reader does not guess where that row
// should have ended, because the text of a field must never become an order.
//
// The writer protects against formulas: a spreadsheet runs a cell that begins with = + - @ TAB or CR.
#pragma once
#include "text/text.hpp"

#include <cstddef>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct CsvLimits {
  /// The largest size of a row. An order with 4 KiB of metadata needs about 9 KiB if every quote is doubled.
  std::size_t row_bytes_max = 64 * 1024;
  std::size_t columns_max = 256;
};

struct CsvRow {
  std::size_t number = 0;  // as a spreadsheet counts: from 1, with empty rows
  std::vector<std::string> fields;
  Text problem;  // why this row cannot be read; `fields` is then empty
  /// With a `problem`: a quote is never closed, so the rows after this one were not read.
  bool took_the_rest = false;
  bool spans_lines = false;  // a quoted field has a line end
  bool unfinished = false;   // the file ends in this row, without a line end
};

class CsvReader {
 public:
  /// Skips a UTF-8 byte order mark, and blanks around a quoted field. In any other field a quote is text.
  explicit CsvReader(std::istream& in, CsvLimits limits = {}, char delimiter = ',');
  /// Returns the next row that is not empty, or nullopt at the end.
  std::optional<CsvRow> next();

 private:
  int peek();
  int get();
  void skip_line_end(int c);
  void read_row(CsvRow& row);
  bool read_quoted(std::string& field, CsvRow& row, std::size_t& bytes);
  void skip_rest_of_line();

  std::istream& in_;
  CsvLimits limits_;
  std::string buffer_;
  std::size_t at_ = 0;
  std::size_t row_ = 0;
  std::size_t line_ = 1;
  char delimiter_;
};

class CsvWriter {
 public:
  explicit CsvWriter(std::ostream& out, char delimiter = ',') : out_(out), delimiter_(delimiter) {}
  /// For a spreadsheet of this language. In French it expects ';' between the cells and a comma in numbers.
  CsvWriter(std::ostream& out, Lang lang)
      : out_(out), delimiter_(lang == Lang::fr ? ';' : ','), decimal_mark_(lang == Lang::fr ? ',' : '.') {}
  /// For text from outside. Puts an apostrophe before a leading = + - @ TAB CR or NUL, and before digits that
  /// a spreadsheet would change.
  CsvWriter& text(std::string_view cell);
  /// For numbers that we write, such as "-12.50" or "-12,50". They stay numbers. Anything else is treated as
  /// text.
  CsvWriter& number(std::string_view cell);
  void end_row();

 private:
  void write(std::string_view cell);
  std::ostream& out_;
  char delimiter_;
  char decimal_mark_ = '.';
  bool first_ = true;
};

}  // namespace settled
