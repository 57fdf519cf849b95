// What the lines of a sheet add up to, in each way in which a row of totals may give it.
#pragma once
#include "formats/statements/sheets/sheet_cells.hpp"

namespace settled {

class SheetSums {
 public:
  explicit SheetSums(DebitSign debits) : debits_(debits) {}

  void add(const RowMoney& line, bool is_booked);
  /// The next line begins a subtotal.
  void after_total() { below_total_ = true; }
  void begin_statement();

  /// Of how many lines this row is the sum; 0: of none. They are those of the subtotal, of the statement or
  /// of the sheet. Some banks count the opening balance in.
  std::size_t lines_in_total(const RowMoney& total, bool two_columns, BankAmount opening) const;

 private:
  struct Sum {
    std::size_t lines = 0;
    BankAmount in, out, debit_column, credit_column;
  };
  /// The booked lines, the others, and all.
  using Scope = std::array<Sum, 3>;

  DebitSign debits_;
  Scope subtotal_{}, statement_{}, sheet_{};
  bool below_total_ = false;
};

}  // namespace settled
