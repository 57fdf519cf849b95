// The balances of one statement in a sheet: those in rows of their own, and those of the column.
#pragma once
#include "domain/statements/bank_statement.hpp"
#include "formats/statements/sheets/balance_chain.hpp"
#include "formats/statements/sheets/running_balance.hpp"

namespace settled {

struct SheetBalances {
  explicit SheetBalances(bool newest_first) : column(newest_first), chain(newest_first) {}

  /// The balances before and after all lines, as the column has them.
  std::optional<BankAmount> first() const { return column.opening() ? column.opening() : chain.opening(); }
  std::optional<BankAmount> last() const { return column.closing() ? column.closing() : chain.closing(); }

  /// Whether the lines so far lead to this balance, or from it.
  bool explain(BankAmount balance) const {
    return first() == balance || last() == balance || (opening && opening->amount + moved == balance) ||
           (closing && closing->amount - moved == balance);
  }
  bool rows_agree() const { return opening && closing && opening->amount + moved == closing->amount; }
  bool opening_agrees() const { return rows_agree() || (opening && first() == opening->amount); }
  bool closing_agrees() const { return rows_agree() || (closing && last() == closing->amount); }

  RunningBalance column;
  BalanceChain chain;  // in place of `column`, if the rows stand in any order
  std::optional<BankBalance> opening = {}, closing = {};
  BankAmount moved = {};  // by the booked lines so far
};

}  // namespace settled
