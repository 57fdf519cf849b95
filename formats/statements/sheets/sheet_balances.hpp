// The balances of one statement in a sheet: those in rows of their own, and those of the column.
#pragma once
#include "domain/statements/bank_statement.hpp"
#include "formats/statements/sheets/running_balance.hpp"

namespace settled {

struct SheetBalances {
  explicit SheetBalances(bool newest_first) : column(newest_first) {}

  /// Whether the lines so far lead to this balance, or from it.
  bool explain(BankAmount balance) const {
    return column.opening() == balance || column.closing() == balance ||
           (opening && opening->amount + moved == balance) || (closing && closing->amount - moved == balance);
  }
  bool rows_agree() const { return opening && closing && opening->amount + moved == closing->amount; }
  bool opening_agrees() const { return rows_agree() || (opening && column.opening() == opening->amount); }
  bool closing_agrees() const { return rows_agree() || (closing && column.closing() == closing->amount); }

  RunningBalance column;
  std::optional<BankBalance> opening = {}, closing = {};
  BankAmount moved = {};  // by the booked lines so far
};

}  // namespace settled
