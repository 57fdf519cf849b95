#include "formats/sheets/sheet.hpp"

#include "domain/written/written_amount.hpp"
#include "formats/file_kind.hpp"
#include "formats/pieces.hpp"
#include "formats/sheets/csv.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/order_files.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
class TextRows : public SheetRows {
 public:
  /// A spreadsheet does not show the line "sep=", and so does not count it.
  TextRows(const FileBytes& content, char delimiter, bool sep_line)
      : in_(text_pieces(content)), csv_(in_, {}, delimiter), rows_before_(sep_line && csv_.next() ? 1 : 0) {}

  std::optional<SheetRow> next() override {
    auto read = refusal_ ? std::nullopt : csv_.next();
    if (!read) return std::nullopt;
    SheetRow row{.number = read->number - rows_before_,
                 .problem = std::move(read->problem),
                 .unfinished = read->unfinished,
                 .spans_lines = read->spans_lines};
    if (read->took_the_rest) {
      refusal_ = file_refusal(say_order_file("csv_first_row", row.number, row.problem),
                              say_bulk("bulk_close_quote"));
      return std::nullopt;
    }
    row.cells.reserve(read->fields.size());
    for (std::string& field : read->fields) row.cells.push_back({utf8_or_windows(std::move(field))});
    return row;
  }
  std::optional<Refusal> refusal() const override { return refusal_; }

 private:
  PieceStream in_;
  CsvReader csv_;
  std::size_t rows_before_;
  std::optional<Refusal> refusal_;
};

/// 0: the file does not begin with "sep=".
char named_delimiter(const FileBytes& content) {
  const auto start = text_pieces(content)();
  const auto line = std::string_view(start).substr(start.starts_with('"') ? 1 : 0);
  const bool named = (line.starts_with("sep=") || line.starts_with("SEP=")) && line.size() > 4;
  return named && std::string_view(";,\t|:").find(line[4]) != line.npos ? line[4] : '\0';
}
}  // namespace

bool is_empty(const SheetRow& row) {
  return row.problem.empty() &&
         std::ranges::all_of(row.cells, [](const SheetCell& cell) { return plain_cell(cell.text).empty(); });
}

Text CellExample::named() const { return say_file("value_in_row", excerpt(cell), row); }

std::vector<Sheet> text_sheets(const FileBytes& content) {
  const char named = named_delimiter(content);
  std::vector<Sheet> sheets;
  for (const char delimiter : named != 0 ? std::string(1, named) : std::string(";,\t|"))
    sheets.push_back(
        {"", delimiter, [=] { return std::make_unique<TextRows>(content, delimiter, named != 0); }});
  return sheets;
}

std::string_view plain_cell(std::string_view cell) {
  cell = without_outer_blanks(cell);
  if (cell.size() >= 3 && cell.starts_with("=\"") && cell.ends_with('"'))
    return cell.substr(2, cell.size() - 3);
  const bool guarded =
      cell.size() > 1 && cell[0] == '\'' &&
      (std::string_view("=+-@").find(cell[1]) != cell.npos || (cell[1] >= '0' && cell[1] <= '9'));
  return cell.substr(guarded ? 1 : 0);
}

std::optional<std::string> figure_in(const SheetCell& cell) {
  auto text = plain_cell(cell.text);
  if (text.find_first_of(ten_digits) == text.npos) return std::nullopt;
  if (text.starts_with('-') || text.starts_with('(')) text.remove_prefix(1);
  if (text.ends_with('%') || text.ends_with(')')) text.remove_suffix(1);
  const auto amount = written_amount(without_outer_blanks(text));
  if (!amount) return std::nullopt;
  const bool has_point = cell.kind == SheetCell::Kind::number || amount->open == ',';
  return amount->decided(has_point ? DecimalSign::point : DecimalSign::comma);
}

bool is_total_label(std::string_view cell) {
  const auto words = cell.size() > 100 ? std::vector<std::string>() : folded_words(cell);
  if (words.size() == 1 && (words[0] == "sum" || words[0] == "somme")) return true;
  return std::ranges::any_of(words, [](const std::string& word) {
    return word == "total" || word == "totals" || word == "totaux" || word == "subtotal";
  });
}

std::string column_letters(std::size_t column) {
  std::string letters;
  for (++column; column > 0; column = (column - 1) / 26)
    letters.insert(0, 1, static_cast<char>('A' + (column - 1) % 26));
  return letters;
}
}  // namespace settled
