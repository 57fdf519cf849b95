// The values in the rows of a statement's sheet. What one cell leaves open, such as "1,500" or "1/5/2027", is
// decided by all the others.
#pragma once
#include "domain/statements/sheet_mapping.hpp"
#include "domain/written/written_date.hpp"
#include "formats/sheets/find_table.hpp"
#include "formats/statements/sheets/sheet_form.hpp"
#include "formats/statements/sheets/sheet_proof.hpp"

namespace settled {

/// The amounts of a row with the signs that they are written with. A single amount is on the side that its
/// direction names. If nothing names one, it is a debit that may turn out to be signed.
struct RowMoney {
  BankAmount debit = {}, credit = {};
  bool has_side = true;   // false: its word of direction is unknown, so it is in `credit`
  std::string unit = {};  // a currency beside an amount, as written

  bool is_zero() const { return debit == BankAmount() && credit == BankAmount(); }
  /// What the row adds to the account.
  BankAmount change(DebitSign debits) const {
    return debits == DebitSign::negative ? credit + debit : credit - debit;
  }
};

class StatementCells {
 public:
  using Column = StatementColumn;

  /// Reads the whole sheet once. `is_known_to_sign`: it is an operator's export, in which money that leaves
  /// always has a minus.
  StatementCells(FoundTable table, SheetMapping mapping, bool is_known_to_sign);

  /// What the sheet leaves open about its dates, its decimals or a column that is not read.
  const std::optional<Refusal>& refusal() const { return refusal_; }
  const FoundTable& table() const { return table_; }
  const SheetMapping& mapping() const { return mapping_; }
  bool has(Column column) const { return !places(column).empty(); }
  const std::vector<std::size_t>& places(Column column) const;
  /// Empty if the sheet has no such column.
  std::string title(Column column) const;
  /// The titles of the columns that no field has. One without a title is named by its letter.
  std::vector<std::string> columns_left_out() const;
  /// The column of the date and that of the amount, or what stands for them.
  Column day_column() const { return has(Column::date) ? Column::date : Column::value_date; }
  Column money_column() const { return two_columns_ ? Column::debit : Column::amount; }
  bool has_two_columns() const { return two_columns_; }
  /// Whether a line has a negative amount in the single column.
  bool has_signs() const { return has_signs_; }
  /// What the mapping says about the sign of a debit. It says nothing about a sheet without any sign, because
  /// a list of payouts can have the layout of a list of collections.
  std::optional<DebitSign> debits() const { return debits_; }
  /// Whether a line has neither a sign nor a known word of direction, in a sheet with one column of amounts.
  bool lacks_sides() const { return lacks_sides_ && !has_signs_ && !two_columns_; }
  /// Whether the balances or a person give such lines their direction.
  bool gives_sides() const { return gives_sides_; }
  const SheetProof& proof() const { return proof_; }
  /// Whether a row says that it is booked.
  bool names_success() const { return names_success_; }
  /// The currency beside the first amount that has one, as written.
  const std::string& unit() const { return unit_; }
  const std::string& last_day() const { return last_day_.at(dates_ == DateOrder::month_first ? 1 : 0); }

  /// Without the blanks around it. Of several columns, the first.
  std::string_view cell(const SheetRow& row, Column column) const;
  /// Tidy. Several columns are joined.
  std::string text(const SheetRow& row, Column column) const;
  /// Empty: it is no day.
  std::string day(std::string_view cell) const;
  /// With its sign: "-5", "5-", "(5)" and "5 DR" are negative.
  std::optional<BankAmount> amount(const SheetCell& cell) const;
  std::optional<BankAmount> amount(const SheetRow& row, Column column) const;

  /// The sum of the row's columns of fees.
  BankAmount fees(const SheetRow& row, bool is_debit) const;
  /// The balance after a booked row less the one before it, if the sheet has both.
  std::optional<BankAmount> difference(const SheetRow& row) const;

  bool has_money(const SheetRow& row) const;
  /// The refusal's field is the title of the cell that is no amount.
  Result<RowMoney> money(const SheetRow& row) const;
  /// Nothing: a word that is not known, or an empty cell.
  std::optional<EntryStatus> status(const SheetRow& row) const;

 private:
  struct Survey;
  void look_at_dates(const SheetRow& row, Survey& survey);
  WrittenDate date_in(std::string_view cell) const;
  void look_at_amounts(const SheetRow& row, Survey& survey);
  void look_at_words(const SheetRow& row, Survey& survey);
  void decide(const Survey& survey);
  void ask_about_date_cells(const Survey& survey);
  void ask_about_unread(const Survey& survey);
  void ask_about_fee(std::size_t place, const CellExample& example);
  void take_proof();
  std::optional<BankAmount> amount(const SheetCell& cell, std::string& unit) const;
  std::optional<Direction> written_direction(const SheetRow& row) const;
  std::optional<Direction> direction(const SheetRow& row) const;

  FoundTable table_;
  const SheetMapping mapping_;
  const bool two_columns_;  // debit and credit
  DecimalSign decimal_;
  DateOrder dates_;
  bool has_signs_ = false, names_success_ = false, lacks_sides_ = false, gives_sides_ = false;
  std::optional<DebitSign> debits_;
  SheetProof proof_;
  std::string unit_;
  std::array<std::string, 2> last_day_;  // with the day first, and with the month first
  std::vector<bool> left_out_;           // by column of the sheet
  std::optional<Refusal> refusal_;
};

}  // namespace settled
