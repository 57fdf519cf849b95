#include "formats/statements/sheets/sheet_sums.hpp"

#include <algorithm>
#include <utility>

namespace settled {

void SheetSums::add(const RowMoney& line, bool is_booked) {
  if (std::exchange(below_total_, false)) subtotal_ = {};
  const BankAmount change = line.change(debits_);
  for (Scope* scope : {&subtotal_, &statement_, &sheet_})
    for (Sum* sum : {&scope->at(is_booked ? 0 : 1), &scope->back()}) {
      ++sum->lines;
      (change.is_negative() ? sum->out : sum->in) += change.magnitude();
      sum->debit_column += line.debit;
      sum->credit_column += line.credit;
    }
}

void SheetSums::begin_statement() { subtotal_ = statement_ = {}; }

std::size_t SheetSums::lines_in_total(const RowMoney& total, bool two_columns, BankAmount opening) const {
  const auto is_one_of = [](BankAmount cell, std::initializer_list<BankAmount> sums) {
    return cell == BankAmount() ||
           std::ranges::any_of(sums, [cell](BankAmount sum) { return sum.magnitude() == cell.magnitude(); });
  };
  const auto fits = [&](const Sum& sum) {
    const BankAmount net = sum.in - sum.out;
    if (!two_columns) return is_one_of(total.debit + total.credit, {net, sum.in, sum.out, sum.in + sum.out});
    const BankAmount owed = opening.is_negative() ? opening : BankAmount();
    return is_one_of(total.debit, {sum.out, sum.debit_column, net, sum.out - owed}) &&
           is_one_of(total.credit, {sum.in, sum.credit_column, net, sum.in + opening - owed});
  };
  std::size_t lines = 0;
  for (const Scope* scope : {&subtotal_, &statement_, &sheet_})
    for (const Sum& sum : *scope)
      if (sum.lines > lines && fits(sum)) lines = sum.lines;
  return lines;
}

}  // namespace settled
