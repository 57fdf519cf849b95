// Follows the column of balances down a sheet. It gives the opening and the closing balance, and finds the
// row at which an entry is missing or wrong.
#pragma once
#include "domain/statements/bank_amount.hpp"

#include <optional>

namespace settled {

class RunningBalance {
 public:
  explicit RunningBalance(bool newest_first) : newest_first_(newest_first) {}

  /// `stated` is the balance after the entry, if its row has one. Returns the right one if that is another.
  std::optional<BankAmount> take(BankAmount change, std::optional<BankAmount> stated) {
    if (!newest_first_) moved_ += change;
    std::optional<BankAmount> right;
    if (stated) {
      if (!last_)
        top_ = *stated - moved_;
      else if (*last_ + moved_ != *stated)
        right = *last_ + moved_;
      last_ = stated;
      moved_ = {};
    }
    if (newest_first_) moved_ += -change;
    return right;
  }

  std::optional<BankAmount> opening() const { return newest_first_ ? bottom() : top_; }
  std::optional<BankAmount> closing() const { return newest_first_ ? top_ : bottom(); }

 private:
  std::optional<BankAmount> bottom() const { return last_ ? std::optional(*last_ + moved_) : std::nullopt; }

  bool newest_first_;
  std::optional<BankAmount> top_, last_;  // above the first row; in the last row that has one
  BankAmount moved_;                      // down the sheet since `last_`
};

}  // namespace settled
