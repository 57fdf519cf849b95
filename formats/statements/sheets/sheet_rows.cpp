#include "formats/statements/sheets/sheet_rows.hpp"

namespace settled {
namespace {
using RowProof = RowVerdict::Proof;

/// A row of a balance has one amount. One with an amount and another balance is a line.
bool has_own_balance(const RowFacts& row, DebitSign debits) {
  return row.balance && row.balance->magnitude() != row.money.change(debits).magnitude();
}
}  // namespace

RowVerdict RowJudge::judge(const RowFacts& row) const {
  const auto before = balances_.column.closing();
  if (!habits_.newest_first && before && row.balance == *before + row.money.change(habits_.debits) &&
      row.balance != before)
    return {RowKind::line};
  if (row.label.is_balance()) return judge_balance(row);
  return row.label.is_total() ? judge_total(row) : judge_plain(row);
}

/// Some sheets write the date once for each day. There a row without one may be a line.
bool RowJudge::lacks_marks_of_a_line(const RowFacts& row) const {
  return row.day.empty() &&
         (!has_booked_lines_ || (all_have_days_ && repeats_days_) || (all_have_ids_ && !row.has_id));
}

std::size_t RowJudge::lines_in_total(const RowMoney& total) const {
  return sums_.lines_in_total(total, two_columns_, balances_.opening.value_or(BankBalance{}).amount);
}

BankAmount RowJudge::as_balance(const RowFacts& row) const {
  if (row.balance) return *row.balance;
  // In two columns, the side is the sign. Some banks write the closing balance on the other side.
  const BankAmount written =
      two_columns_ ? row.money.credit - row.money.debit.magnitude() : row.money.change(habits_.debits);
  return has_booked_lines_ && !balances_.explain(written) && balances_.explain(-written) ? -written : written;
}

RowVerdict RowJudge::judge_balance(const RowFacts& row) const {
  using Says = RowLabel::Says;
  if (has_own_balance(row, habits_.debits)) return {RowKind::line};
  const BankAmount balance = as_balance(row);
  const bool has_marks = !row.day.empty() && row.has_id;
  if (balances_.explain(balance))
    return has_marks && !row.balance ? RowVerdict{RowKind::line, RowProof::needed}
                                     : RowVerdict{RowKind::balance, RowProof::given, balance};
  if (lacks_marks_of_a_line(row)) return {RowKind::balance, RowProof::given, balance};
  if (has_booked_lines_) return {RowKind::line, has_marks ? RowProof::needed_if_last : RowProof::needed};

  const bool is_known = habits_.newest_first ? balances_.closing.has_value() : balances_.opening.has_value();
  const bool belongs_here = row.label.says != Says::closing || habits_.newest_first;
  if (has_marks && (is_known || !belongs_here)) return {RowKind::line, RowProof::needed_if_last};
  if (has_marks || is_known || !belongs_here) return {RowKind::line, RowProof::needed};
  return {RowKind::balance, row.balance ? RowProof::given : RowProof::needed, balance};
}

RowVerdict RowJudge::judge_total(const RowFacts& row) const {
  const bool says_only_total = row.label.says == RowLabel::Says::total;
  const auto lines = lines_in_total(row.money);
  if (!row.day.empty() && row.has_id)
    return {RowKind::line, lines > 0 && says_only_total && !row.balance ? RowProof::needed : RowProof::given};
  // Total also sells fuel, and round amounts add up by chance.
  const bool may_be_paid = row.label.may_be_a_name && !row.day.empty() && !all_have_ids_ &&
                           (row.money.debit == BankAmount() || row.money.credit == BankAmount());
  if (lines > 0 && (lacks_marks_of_a_line(row) || (says_only_total && lines > 1 && !may_be_paid)))
    return {RowKind::total};
  if (says_only_total)
    return {lines > 0 || row.day.empty() ? RowKind::total : RowKind::line, RowProof::needed};
  if (lines > 0 && !row.balance) return {row.day.empty() ? RowKind::total : RowKind::line, RowProof::needed};
  return {RowKind::line, row.day.empty() ? RowProof::needed : RowProof::given};
}

RowVerdict RowJudge::judge_plain(const RowFacts& row) const {
  if (row.has_bad_date) return {RowKind::line};  // which is an error
  if (row.has_id) return {RowKind::line, row.day.empty() && !has_lines_ ? RowProof::needed : RowProof::given};
  const auto lines = lines_in_total(row.money);
  if (row.day.empty() && !row.has_words && lines > 0)
    return {RowKind::total, lines > 1 ? RowProof::given : RowProof::needed};
  if (has_own_balance(row, habits_.debits) && lines == 0) return {RowKind::line};
  if (row.day.empty()) return {RowKind::line, RowProof::needed};
  // Its label may be one that we do not know.
  constexpr std::size_t lines_beyond_chance = 3;
  const bool is_suspect =
      !has_own_balance(row, habits_.debits) &&
      (lines >= lines_beyond_chance || (has_booked_lines_ && balances_.explain(as_balance(row))));
  return {RowKind::line, is_suspect ? RowProof::needed_if_last : RowProof::given};
}

void RowJudge::begin_statement() {
  sums_.begin_statement();
  balances_ = SheetBalances(habits_.newest_first);
  has_booked_lines_ = false;
}

void RowJudge::take_line(const RowFacts& row, bool is_booked, BankAmount change) {
  sums_.add(row.money, is_booked);
  if (is_booked) balances_.moved += change;
  has_booked_lines_ = has_booked_lines_ || is_booked;
  has_lines_ = true;
  all_have_ids_ = all_have_ids_ && row.has_id;
  all_have_days_ = all_have_days_ && !row.day.empty();
  repeats_days_ = repeats_days_ || row.day == last_day_;
  last_day_ = row.day;
}

}  // namespace settled
