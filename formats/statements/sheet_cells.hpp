// The values in the rows of a statement's sheet. What one cell leaves open, such as "1,500" or "1/5/2027", is
// decided by all the others.
#pragma once
#include "domain/statements/bank_statement.hpp"
#include "formats/heading.hpp"
#include "formats/statements/sheet_form.hpp"

namespace settled {

class StatementCells {
 public:
  using Column = StatementColumn;

  /// Reads the whole sheet once.
  StatementCells(FoundTable table, const FileChoices& choices);

  /// Why dates or amounts have two meanings.
  const std::optional<Refusal>& refusal() const { return refusal_; }
  const FoundTable& table() const { return table_; }
  bool has(Column column) const { return !places(column).empty(); }
  const std::vector<std::size_t>& places(Column column) const;
  /// Empty if the sheet has no such column.
  std::string title(Column column) const;
  /// The column of the date and that of the amount, or what stands for them.
  Column day_column() const { return has(Column::date) ? Column::date : Column::value_date; }
  Column money_column() const { return two_columns_ ? Column::debit : Column::amount; }
  /// False if nothing in the sheet tells debits from credits.
  bool tells_direction() const { return two_columns_ || has(Column::direction) || has_signs_; }
  /// The currency beside the first amount that has one, as written.
  const std::string& unit() const { return unit_; }

  /// Without the blanks around it. Of several columns, the first.
  std::string_view cell(const SheetRow& row, Column column) const;
  /// Tidy. Several columns are joined.
  std::string text(const SheetRow& row, Column column) const;
  /// Empty: it is no day.
  std::string day(std::string_view cell) const;
  /// With its sign: "-5", "5-", "(5)" and "5 DR" are negative.
  std::optional<BankAmount> amount(const SheetCell& cell) const;
  std::optional<BankAmount> amount(const SheetRow& row, Column column) const;

  bool has_money(const SheetRow& row) const;
  /// What the row adds to the account. The refusal's field is the title of the wrong cell.
  Result<BankAmount> change(const SheetRow& row) const;
  /// Nothing: a word that we do not know.
  std::optional<EntryStatus> status(const SheetRow& row) const;

 private:
  struct Survey;
  void look_at(const SheetRow& row, Survey& survey);
  void decide(const Survey& survey);
  Refusal wrong(const SheetRow& row, Column column) const;

  FoundTable table_;
  const bool two_columns_;  // debit and credit
  DecimalSign decimal_;
  DateOrder dates_;
  bool has_signs_ = false;            // of the amounts
  bool has_positive_debits_ = false;  // so a negative one is a reversal
  std::string unit_;
  std::optional<Refusal> refusal_;
};

}  // namespace settled
