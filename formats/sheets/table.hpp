// The one reader of sheets: payrolls, files of orders and nettings. It gives the rows of the table, as people
// save it: below headings, between empty rows, above a total. docs/reference/payment-files.md has the rules.
#pragma once
#include "domain/written/written_amount.hpp"
#include "formats/sheets/decimal_sum.hpp"
#include "formats/sheets/find_table.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace settled {

struct TableRow {
  std::size_t number = 0;  // as a spreadsheet counts
  /// One for each column of the form, trimmed. They may be shifted or missing if the row has a `problem`.
  std::vector<std::string> cells = {};
  DecimalSign decimal = DecimalSign::unknown;  // of its amount
  std::optional<Refusal> problem = {};
  SheetRow written = {};
};

class TableReader {
 public:
  /// This and `next` throw if the disk fails. REQUIRES: `choices.columns` names only fields of the form.
  TableReader(const FileBytes& content, TableForm form, FileChoices choices);

  /// Nothing at the end, or after a refusal.
  std::optional<TableRow> next();
  /// Why the whole file cannot be used. Look again after the last row: a total may differ, or the file may be
  /// cut.
  const std::optional<Refusal>& refusal() const { return refusal_; }
  void refuse(Refusal why);

  /// Returns the cells of the headings and remarks that have come since the last call.
  std::vector<std::string> new_headings() { return std::exchange(headings_, {}); }
  /// Complete after the last row.
  const FileLayout& layout() const { return layout_; }
  /// The currency in the title of the amount, or in a heading if no column has one. It may be empty.
  const std::string& unit() const { return heading_.unit.empty() ? unit_above_ : heading_.unit; }
  bool is_workbook() const { return sheet_.delimiter == 0; }
  /// The columns of the sheet that have this one of the form.
  const std::vector<std::size_t>& places(std::size_t column) const { return heading_.places[column]; }
  bool is_read(std::size_t column_of_sheet) const { return heading_.is_read(column_of_sheet); }
  FoundTable table() const { return {sheet_, heading_}; }
  /// A person has named the column of this field, or said that there is none.
  bool is_chosen(const std::string& field) const { return choices_.columns.contains(field); }
  /// Its title, or else its letters.
  std::string name_of_column(std::size_t column) const;
  /// These columns were read although no field has them.
  void use_columns(std::size_t first, std::size_t count);
  /// A cell with the blanks around it.
  std::string_view as_written(const SheetRow& row, std::size_t column) const;
  /// Reads the file once more, for what only a whole column can tell.
  void scan(std::size_t column,
            const std::function<void(std::string_view cell, std::size_t row)>& take) const;

 private:
  /// What the rows add up to. Nothing: one of their amounts cannot be read.
  struct Sum {
    std::optional<DecimalSum> value = DecimalSum{};
    std::size_t rows = 0;
  };
  bool is_payment(TableRow& row);
  void take_heading(const SheetRow& row);
  /// A cell that is read has no value, or is hidden although the payment depends on it.
  std::optional<Refusal> unseen_cell(const SheetRow& row) const;
  /// Its cell, or else that of the column which can stand for it.
  const std::string& payee_of(const TableRow& row) const;
  bool is_empty(const TableRow& row) const;
  bool is_total(const TableRow& row, const std::optional<std::string>& amount) const;
  bool is_remark(const TableRow& row) const;
  bool is_title_row(const SheetRow& row);
  void check_total(const TableRow& row, const std::optional<WrittenAmount>& total);
  std::optional<Refusal> wrong_shape(const SheetRow& row);
  DecimalSign decimal_sign(const SheetRow& row, const WrittenAmount& amount);
  void add_to_sums(const TableRow& row, const std::optional<std::string>& amount);
  void leave_out(std::size_t column);

  const TableForm form_;
  const FileChoices choices_;
  const std::size_t amount_, payee_, currency_;  // places in the form
  Sheet sheet_{};
  Heading heading_;
  std::unique_ptr<SheetRows> rows_;
  FileLayout layout_;
  std::vector<std::string> headings_;
  std::string unit_above_;
  std::vector<bool> noted_;           // by column of the sheet: it is read, or named as left out
  bool words_follow_amount_ = false;  // so a missing cell cannot shift a number into the amount
  std::optional<char> thousands_;  // the sign that the column of amounts proves, or 0; nothing: not asked yet
  Sum all_, since_total_;
  std::map<std::string, Sum> by_currency_;
  bool below_total_ = false;
  std::optional<Refusal> refusal_;
};

}  // namespace settled
