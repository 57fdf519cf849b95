// Decides what a row below the titles is: a line, a balance, a total or a remark. Its words only say what to
// look for. Sums and balances decide, and the marks that each line has: a date, an id, a balance of its own.
#pragma once
#include "formats/statements/sheets/sheet_balances.hpp"
#include "formats/statements/sheets/sheet_sums.hpp"
#include "formats/statements/sheets/sheet_words.hpp"

namespace settled {

/// What the cells of a row show.
struct RowFacts {
  std::string day = {};  // empty: it has none
  RowMoney money = {};
  std::optional<BankAmount> balance = {};  // in the column of balances
  RowLabel label = {};
  bool has_id = false;     // a reference, a party or a status
  bool has_words = false;  // besides its label
  bool has_bad_date = false;
};

struct RowVerdict {
  enum class Proof : std::uint8_t {
    given,
    needed,          // by the balances
    needed_if_last,  // a total or a closing balance would stand there
  };
  RowKind kind = RowKind::line;
  Proof proof = Proof::given;
  BankAmount balance = {};  // of a row that is one
};

/// How a sheet is laid out, as its first rows show.
struct SheetHabits {
  bool newest_first = false;
  FeePlace fees_in = FeePlace::inside, fees_out = FeePlace::inside;  // of credits, and of debits
  DebitSign debits = DebitSign::negative;
  bool in_any_order = false;  // Only the chain of the balances gives the order of the rows.
};

class RowJudge {
 public:
  RowJudge(SheetHabits habits, bool two_columns)
      : habits_(habits), two_columns_(two_columns), sums_(habits.debits), balances_(habits.newest_first) {}

  /// REQUIRES: the row has money.
  RowVerdict judge(const RowFacts& row) const;
  /// The balance that a row gives if it is one. REQUIRES: it has money.
  BankAmount as_balance(const RowFacts& row) const;
  bool is_sum(const RowMoney& total) const { return lines_in_total(total) > 0; }

  void begin_statement();
  /// `change` has the line's fee in it.
  void take_line(const RowFacts& row, bool is_booked, BankAmount change);
  void take_total() { sums_.after_total(); }
  bool has_booked_lines() const { return has_booked_lines_; }
  SheetBalances& balances() { return balances_; }

 private:
  RowVerdict judge_balance(const RowFacts& row) const;
  RowVerdict judge_total(const RowFacts& row) const;
  RowVerdict judge_plain(const RowFacts& row) const;
  bool lacks_marks_of_a_line(const RowFacts& row) const;
  std::size_t lines_in_total(const RowMoney& total) const;

  SheetHabits habits_;
  bool two_columns_;
  SheetSums sums_;
  SheetBalances balances_;
  bool has_booked_lines_ = false;  // in this statement
  // Of the lines so far.
  std::string last_day_;
  bool has_lines_ = false, all_have_ids_ = true, all_have_days_ = true, repeats_days_ = false;
};

}  // namespace settled
