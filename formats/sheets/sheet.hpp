// The rows of one sheet, from a text file or from a workbook. formats/sheets/table.hpp finds the table in
// them.
#pragma once
#include "domain/bulk/file_bytes.hpp"
#include "domain/refusal.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct SheetCell {
  enum class Kind : std::uint8_t {
    text,
    number,    // of a workbook: its decimal sign is the point
    no_value,  // a formula that the workbook has not calculated
  };
  std::string text = {};  // UTF-8, with the blanks around it
  Kind kind = Kind::text;
  bool hidden = false;    // with its column
  std::string unit = {};  // the currency that the format of a number shows
};

using CellRows = std::vector<std::vector<SheetCell>>;

struct SheetRow {
  std::size_t number = 0;  // as a spreadsheet counts: from 1, with empty rows
  std::vector<SheetCell> cells = {};
  Text problem = {};  // why this row cannot be read; it has no cells then
  bool hidden = false;
  bool unfinished = false;   // a text file ends in this row, without a line end
  bool spans_lines = false;  // a quoted cell of a text file has a line end
};

/// True if the row can be read, and no cell has a text.
bool is_empty(const SheetRow& row);

/// The first cell that shows something, for a question about its column.
struct CellExample {
  std::string cell;
  std::size_t row = 0;  // 0: there is none

  void keep_first(std::string_view text, std::size_t number) {
    if (row == 0) *this = {std::string(text), number};
  }
  Text named() const;
};

class SheetRows {
 public:
  SheetRows() = default;
  virtual ~SheetRows() = default;
  SheetRows(const SheetRows&) = delete;
  SheetRows& operator=(const SheetRows&) = delete;

  /// Nothing at the end, or after a refusal. Throws if the disk fails.
  virtual std::optional<SheetRow> next() = 0;
  /// Why the rest of the sheet cannot be read.
  virtual std::optional<Refusal> refusal() const = 0;
};

struct Sheet {
  std::string name;  // in its workbook
  char delimiter;    // of a text file; 0: it is in a workbook
  /// Begins at the first row, each time.
  std::function<std::unique_ptr<SheetRows>()> rows;
};

/// A text file as a sheet, once for each delimiter that it may have. A first line "sep=;" names the one.
std::vector<Sheet> text_sheets(const FileBytes& content);

/// Without what keeps a spreadsheet from taking a text for a number or a formula: '+221… and ="0505…".
std::string_view plain_cell(std::string_view cell);
/// Returns the number in a cell without its sign, as digits with at most one point. It takes "150,000" for
/// thousands, so it serves to compare columns, and never to pay. Nothing: the cell has no number.
std::optional<std::string> figure_in(const SheetCell& cell);
/// True for "Total", "Sous-total" and "Somme".
bool is_total_label(std::string_view cell);

/// "A" for 0, "AA" for 26.
std::string column_letters(std::size_t column);

}  // namespace settled
