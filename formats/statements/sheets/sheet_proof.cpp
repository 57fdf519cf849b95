#include "formats/statements/sheets/sheet_proof.hpp"

#include "formats/statements/sheets/sheet_cells.hpp"
#include "formats/statements/sheets/sheet_words.hpp"
#include "text/encoding/unicode.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
using enum StatementColumn;

bool is_booked_line(const SheetRow& row, const StatementCells& cells) {
  return row.number > cells.table().heading.last_row && cells.has_money(row) &&
         cells.status(row).value_or(EntryStatus::booked) == EntryStatus::booked;
}

/// Some sheets repeat the opening balance of the whole statement in each row, and some show a debt as a
/// positive balance. So most differences must fit their amounts.
bool has_both_balances(const StatementCells& cells) {
  std::ptrdiff_t more_fit = 0;
  const auto rows = cells.table().sheet.rows();
  while (const auto row = rows->next()) {
    const auto money = cells.money(*row);
    if (!money || !is_booked_line(*row, cells) || cells.day(cells.cell(*row, cells.day_column())).empty())
      continue;
    const auto before = cells.amount(*row, balance_before), after = cells.amount(*row, balance);
    if (!before || !after) {
      if (label_of(*row).says < RowLabel::Says::total) return false;
      continue;
    }
    if (*after != *before) more_fit += fit_of(*after - *before, *row, cells) == DifferenceFit::none ? -1 : 1;
  }
  return more_fit > 0;
}

/// A row with a balance. That of an opening balance has no amount.
struct Step {
  std::size_t row = 0;
  BankAmount after = {}, amount = {}, fee_in = {}, fee_out = {};
  std::string word = {}, first_word = {};  // of its direction, and of its text
};

/// The fee may be in the amount, or come beside it.
std::optional<Direction> side_between(BankAmount before, const Step& step) {
  const BankAmount change = step.after - before;
  if (step.amount == BankAmount()) return std::nullopt;
  if (change == step.amount || change == step.amount - step.fee_in) return Direction::credit;
  if (change == -step.amount || change == -step.amount - step.fee_out) return Direction::debit;
  return std::nullopt;
}

void note_side(SheetProof::Sides& sides, const std::string& word, Direction side) {
  if (auto& known = sides.try_emplace(word, side).first->second; known != side) known.reset();
}

/// Follows a sheet in one order of time.
struct Neighbours {
  bool newest_first = false;
  SheetProof proof = {};
  std::size_t proved = 0;
  std::map<std::string, Step> last_of_account = {};
  std::optional<Step> oldest = {};
  SheetProof::Sides side_of_text = {};

  void take(const Step& step, const std::string& account) {
    if (!oldest || (newest_first && step.row != 0)) oldest = step;
    const auto [last, is_first] = last_of_account.try_emplace(account, step);
    if (is_first) return;
    const Step& later = newest_first ? last->second : step;
    if (const auto side = side_between(newest_first ? step.after : last->second.after, later)) {
      ++proved;
      set_side(later.row, *side);
      note_side(proof.side_of_word, later.word, *side);
      note_side(side_of_text, later.first_word, *side);
    }
    last->second = step;
  }

  void set_side(std::size_t row, Direction side) {
    if (proof.side_of_row.size() <= row) proof.side_of_row.resize(row + 1);
    proof.side_of_row[row] = side;
  }

  /// Without words of direction, only the oldest row is taken to go as the later ones: as those whose text
  /// begins like its own, or else as all of them. An account that is funded and then only pays looks the
  /// same, so the opening balance must be a likely one.
  void infer_oldest() {
    if (proved == 0) return;
    auto side = std::exchange(proof.side_of_word.begin()->second, std::nullopt);
    const Step& step = oldest.value();
    if (last_of_account.size() > 1 || step.amount == BankAmount() || proof.side_of(step.row)) return;
    if (const auto of_text = side_of_text.find(step.first_word); of_text != side_of_text.end())
      side = of_text->second;
    else if (proved < 2)
      return;
    if (!side ||
        (side == Direction::credit ? step.after < step.amount - step.fee_in : step.after == step.amount))
      return;
    set_side(step.row, *side);
    proof.inferred_row = step.row;
  }
};

std::optional<BankAmount> opening_in(const SheetRow& row, const StatementCells& cells) {
  for (std::size_t place = 0; place < row.cells.size(); ++place)
    if (const auto [label, value] = labelled_at(row, place); label_in(label) == RowLabel::Says::opening)
      return cells.amount(value);
  return std::nullopt;
}

Step step_of(const SheetRow& row, const StatementCells& cells, BankAmount after, BankAmount written) {
  const auto words = folded_words(cells.cell(row, text).substr(0, cells.cell(row, text).find(' ')));
  return {row.number,
          after,
          written,
          cells.fees(row, false),
          cells.fees(row, true),
          word_key(cells.cell(row, direction)),
          words.empty() || all_digits(words.front()) ? "" : words.front()};
}

SheetProof proof_by_neighbours(const StatementCells& cells) {
  Neighbours down, up{.newest_first = true};
  std::optional<BankAmount> opening;
  std::string first_time, last_time, its_account;
  const auto rows = cells.table().sheet.rows();
  while (const auto row = rows->next()) {
    const bool is_above = row->number < cells.table().heading.last_row;
    const auto after = is_above ? std::nullopt : cells.amount(*row, balance);
    const auto written = is_booked_line(*row, cells) ? cells.amount(*row, amount) : std::nullopt;
    if (written && written->is_negative()) return {};
    if (!after && !opening) opening = opening_in(*row, cells);
    if (!after || (!written && cells.has_money(*row))) continue;
    if (!cells.cell(*row, account).empty()) its_account = cells.cell(*row, account);
    if (opening && !down.oldest) down.take({.after = *opening}, its_account);
    const Step step = step_of(*row, cells, *after, written.value_or(BankAmount()));
    down.take(step, its_account);
    up.take(step, its_account);
    const auto clock = cells.has(StatementColumn::time) ? StatementColumn::time : cells.day_column();
    if (const auto day = cells.day(cells.cell(*row, cells.day_column())); written && !day.empty())
      last_time = day + written_time(cells.cell(*row, clock));
    if (first_time.empty()) first_time = last_time;
  }
  if (opening) up.take({.after = *opening}, its_account);
  // Equal amounts fit both orders, with opposite signs. Then only the dates can tell.
  if (down.proved == up.proved && first_time == last_time && down.proof.side_of_row != up.proof.side_of_row)
    return {};
  Neighbours& best = (first_time == last_time ? up.proved > down.proved : first_time > last_time) ? up : down;
  if (!cells.has(direction)) best.infer_oldest();
  return std::move(best.proof);
}
}  // namespace

DifferenceFit fit_of(BankAmount change, const SheetRow& row, const StatementCells& cells) {
  const auto of = [&](StatementColumn column) { return cells.amount(row, column).value_or(BankAmount()); };
  const BankAmount zero, fees = cells.fees(row, change.is_negative());
  const BankAmount written = of(debit).magnitude() + of(credit).magnitude() + of(amount).magnitude();
  if (change.magnitude() != fees && (change < zero ? of(credit) > zero : change > zero && of(amount) < zero))
    return DifferenceFit::none;
  if (change > zero && of(debit) > zero) return DifferenceFit::none;
  if (change.magnitude() == written || (change + fees).magnitude() == written) return DifferenceFit::exact;
  const BankAmount excess = (change.magnitude() - written).magnitude() - fees;
  return change == zero || written == zero || excess + excess + excess + excess <= written
             ? DifferenceFit::near
             : DifferenceFit::none;
}

SheetProof proof_of(const StatementCells& cells) {
  if (!cells.has(balance)) return {};
  if (cells.has(balance_before) && has_both_balances(cells)) return {.by_difference = true};
  return cells.lacks_sides() && !cells.debits() && !cells.mapping().all_rows ? proof_by_neighbours(cells)
                                                                             : SheetProof{};
}

}  // namespace settled
