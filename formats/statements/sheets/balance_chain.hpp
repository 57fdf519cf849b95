// Links the rows of a sheet by their balances, in whatever order the rows stand. Each row leads from one
// balance to another. If no row is missing, only the opening and the closing balance have no partner.
#pragma once
#include "domain/statements/bank_amount.hpp"

#include <map>
#include <optional>

namespace settled {

class BalanceChain {
 public:
  struct LooseEnd {
    BankAmount balance;
    std::size_t row = 0;
  };

  /// The order of the rows matters only if the chain is a circle, or has gaps.
  explicit BalanceChain(bool newest_first) : newest_first_(newest_first) {}

  void link(BankAmount before, BankAmount after, std::size_t row);
  /// Nothing: no row is linked.
  std::optional<BankAmount> opening() const;
  std::optional<BankAmount> closing() const;
  /// A balance other than the closing one from which no row goes on.
  std::optional<LooseEnd> gap() const;
  /// How many chains there are; 0 for a circle.
  std::size_t pieces() const;

 private:
  struct End {
    std::ptrdiff_t surplus = 0;  // rows that begin at this balance, less those that end at it
    std::size_t row = 0;
  };
  std::optional<LooseEnd> outermost(bool begins, bool is_oldest) const;

  bool newest_first_;
  std::map<BankAmount, End> ends_;
  std::optional<BankAmount> top_;  // the balance above the first row
};

}  // namespace settled
