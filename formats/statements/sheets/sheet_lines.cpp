#include "formats/statements/sheets/sheet_lines.hpp"

#include "formats/statements/field_values.hpp"
#include "text/catalogue/sheets.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::size_t sample_lines_max = 1'000;

struct SampleLine {
  RowMoney money;
  std::optional<BankAmount> balance;
  BankAmount fee_in, fee_out;  // if it is a credit; a debit
  std::string day;
};

BankAmount with_fee(BankAmount change, BankAmount fee, SheetHabits habits) {
  return (change.is_negative() ? habits.fees_out : habits.fees_in) == FeePlace::beside ? change - fee
                                                                                       : change;
}

struct SheetSample {
  std::vector<SampleLine> lines;
  bool begins_with_closing = false;
};

SheetSample sample_of(const StatementCells& cells) {
  SheetSample sample;
  const auto rows = cells.table().sheet.rows();
  for (auto row = rows->next(); row && sample.lines.size() < sample_lines_max; row = rows->next()) {
    if (row->number <= cells.table().heading.last_row) continue;
    auto money = cells.money(*row);
    auto day = cells.day(cells.cell(*row, cells.day_column()));
    const auto balance = cells.amount(*row, StatementColumn::balance);
    const auto says = label_of(*row).says;
    if (sample.lines.empty() && says == RowLabel::Says::closing) sample.begins_with_closing = true;
    if (!money || cells.status(*row).value_or(EntryStatus::booked) != EntryStatus::booked) continue;
    // Without money, a row of a balance still shows what the line beside it has done.
    const bool has_own_balance =
        balance && balance->magnitude() != (money->debit + money->credit).magnitude();
    const bool counts = says > RowLabel::Says::total    ? has_own_balance
                        : says == RowLabel::Says::total ? has_own_balance && !day.empty()
                                                        : !money->is_zero() && (balance || !day.empty());
    if (counts)
      sample.lines.push_back(
          {std::move(*money), balance, cells.fees(*row, false), cells.fees(*row, true), std::move(day)});
  }
  return sample;
}

SheetHabits likeliest_habits(const StatementCells& cells, const SheetSample& sample) {
  std::string first_day, last_day;
  std::ptrdiff_t more_negative = 0;
  for (const SampleLine& line : sample.lines) {
    if (!line.day.empty()) last_day = line.day;
    if (first_day.empty()) first_day = line.day;
    if (line.money.debit != BankAmount()) more_negative += line.money.debit.is_negative() ? 1 : -1;
  }
  const bool negative = cells.has_two_columns() ? more_negative > 0
                                                : cells.has_signs() || !cells.has(StatementColumn::direction);
  return {.newest_first = first_day == last_day ? sample.begins_with_closing : first_day > last_day,
          .debits = cells.gives_sides()
                        ? DebitSign::positive
                        : cells.debits().value_or(negative ? DebitSign::negative : DebitSign::positive)};
}

Refusal question_about(std::string field, Text why, Text remedy) {
  return {Errc::file_refused, std::move(field), std::move(why), std::move(remedy)};
}

/// Why the sign of this line is a guess. Null: it is none.
using SignDoubt = Text (*)(const std::string& value, std::size_t row);
SignDoubt doubt_about_sign(const RowMoney& money, const StatementCells& cells, DebitSign debits) {
  if (cells.gives_sides()) return nullptr;
  const bool is_said = cells.debits().has_value();
  const SignDoubt mixed = [](const std::string& value, std::size_t row) {
    return say_sheet("signs_mixed", value, row);
  };
  const SignDoubt none = [](const std::string& value, std::size_t row) {
    return say_sheet("no_signs", value, row);
  };
  if (!cells.has_two_columns() && !cells.has(StatementColumn::direction)) {
    // A mapping that was made for a list of payouts must not turn a whole statement round.
    if (debits == DebitSign::positive) return cells.has_signs() ? mixed : none;
    return cells.has_signs() || is_said ? nullptr : none;
  }
  const bool is_contrary =
      money.debit != BankAmount() && money.debit.is_negative() != (debits == DebitSign::negative);
  return !is_said && (is_contrary || (money.has_side && money.credit.is_negative())) ? mixed : nullptr;
}

BankAmount change_of(const SampleLine& line, SheetHabits habits) {
  const auto change = line.money.change(habits.debits);
  return with_fee(change, change.is_negative() ? line.fee_out : line.fee_in, habits);
}

/// The likelier ones come first.
std::vector<SheetHabits> possible_habits(const StatementCells& cells, SheetHabits likeliest) {
  using enum FeePlace;
  const auto other_sign = likeliest.debits == DebitSign::negative ? DebitSign::positive : DebitSign::negative;
  const auto& said = cells.mapping().fees;
  std::vector<SheetHabits> all;
  for (const DebitSign debits :
       {likeliest.debits, cells.gives_sides() ? likeliest.debits : cells.debits().value_or(other_sign)})
    for (const bool newest_first : {likeliest.newest_first, !likeliest.newest_first})
      for (const auto& [in, out] :
           {std::pair(inside, inside), {beside, beside}, {inside, beside}, {beside, inside}})
        all.push_back({newest_first, said.value_or(in), said.value_or(out), debits});
  return all;
}

/// Some exports have the newest payment first, but each fee below its payment. Returns the habits with which
/// the balances form one chain in some order, if all such habits give the same sum.
std::optional<SheetHabits> habits_in_any_order(const SheetSample& sample,
                                               const std::vector<SheetHabits>& possible) {
  std::optional<std::pair<SheetHabits, BankAmount>> found;
  for (SheetHabits habits : possible) {
    BalanceChain chain(habits.newest_first);
    BankAmount sum;
    for (const SampleLine& line : sample.lines) {
      if (!line.balance) return std::nullopt;
      sum += change_of(line, habits);
      chain.link(*line.balance - change_of(line, habits), *line.balance, 0);
    }
    // The end of the sample may fall between a payment and its fee.
    if (chain.pieces() > (sample.lines.size() < sample_lines_max ? 1U : 2U)) continue;
    if (found && found->second != sum) return std::nullopt;
    habits.in_any_order = true;
    if (!found) found = {habits, sum};
  }
  return found ? std::optional(found->first) : std::nullopt;
}

/// Asks for the direction of a line that has none.
Refusal question_about_side(const SheetRow& row, const StatementCells& cells) {
  const auto word = excerpt(cells.cell(row, StatementColumn::direction));
  const auto key = word_key(cells.cell(row, StatementColumn::direction));
  if (cells.has(StatementColumn::direction) && !cells.proof().side_of_word.contains(key))
    return question_about("directions/" + word_key(word), say_sheet("direction_open", word, row.number),
                          say_sheet("choose_directions", word.empty() ? "none" : word));
  return question_about("sides/" + std::to_string(row.number),
                        say_sheet("side_open", excerpt(cells.cell(row, StatementColumn::amount)), row.number),
                        say_sheet("choose_side", row.number));
}
}  // namespace

SheetHabits habits_of(const StatementCells& cells) {
  const SheetSample sample = sample_of(cells);
  SheetHabits likeliest = likeliest_habits(cells, sample);
  likeliest.in_any_order = cells.proof().by_difference;
  if (likeliest.in_any_order) return likeliest;
  const auto misses = [&sample](SheetHabits habits) {
    RunningBalance running(habits.newest_first);
    return std::ranges::count_if(sample.lines, [&](const SampleLine& line) {
      return running.take(change_of(line, habits), line.balance).has_value();
    });
  };
  const auto possible = possible_habits(cells, likeliest);
  const SheetHabits best = std::ranges::min(possible, {}, misses);
  return misses(best) == 0 ? best : habits_in_any_order(sample, possible).value_or(best);
}

Result<BankEntry> entry_of(const SheetRow& row, const RowMoney& money, const StatementCells& cells,
                           SheetHabits habits) {
  using enum StatementColumn;
  const auto said = cells.cell(row, status);
  const auto known = cells.status(row);
  if (!known && !said.empty())
    return question_about("statuses/" + word_key(said),
                          say_sheet("status_open", excerpt(said), row.number, cells.title(status)),
                          say_sheet("choose_statuses", excerpt(said)));
  const auto difference = cells.difference(row);
  const BankAmount change = difference.value_or(money.change(habits.debits));
  const bool is_debit = change.is_negative();
  const BankAmount charges = cells.fees(row, is_debit);
  BankEntry entry{.line = row.number,
                  .amount = difference.value_or(with_fee(change, charges, habits)),
                  .status = known.value_or(EntryStatus::booked),
                  .value_date = cells.day(cells.cell(row, value_date)),
                  .booking_date = cells.day(cells.cell(row, date)),
                  .time = written_time(cells.cell(row, cells.has(time) ? time : cells.day_column()))};
  if (charges != BankAmount()) entry.charges = charges;
  const auto of_other = [&](StatementColumn own, StatementColumn paid, StatementColumn paying) {
    return cells.text(row, cells.has(own) ? own : is_debit ? paid : paying);
  };
  entry.details.references.owner = tidy_reference(cells.cell(row, reference));
  entry.details.references.bank = tidy_reference(cells.cell(row, bank_reference));
  entry.details.counterparty = {of_other(counterparty, payee, payer),
                                of_other(counterparty_account, payee_account, payer_account), ""};
  entry.details.text = cells.text(row, text);
  return entry;
}

void note_guesses(const SheetRow& row, const RowMoney& money, const BankEntry& entry,
                  const StatementCells& cells, SheetHabits habits, SheetGuesses& guesses) {
  using About = SheetGuesses::About;
  const SheetMapping& mapping = cells.mapping();
  const auto written = [&](StatementColumn column) { return excerpt(cells.cell(row, column)); };
  if (cells.difference(row)) return;
  guesses.weigh(money.debit);
  if (const SignDoubt why = doubt_about_sign(money, cells, habits.debits)) {
    if (money.credit.is_negative()) guesses.weigh(money.credit);
    const bool is_credit = cells.has_two_columns() && money.debit == BankAmount();
    // Without any sign, one row that the balances prove says nothing about another one.
    const bool is_bare =
        !cells.has_two_columns() && !cells.has(StatementColumn::direction) && !cells.has_signs();
    guesses.add(is_bare ? About::row : About::debits, [&] {
      return question_about(
          is_bare ? "all_rows" : "debits",
          why(written(is_credit ? StatementColumn::credit : cells.money_column()), row.number),
          is_bare ? say_sheet("choose_bare") : say_sheet("choose_debits"));
    });
  }
  const bool is_signed = habits.debits == DebitSign::negative && (cells.has_signs() || cells.debits());
  if (!money.has_side && !is_signed) guesses.add(About::row, [&] { return question_about_side(row, cells); });
  if (entry.charges && !mapping.fees)
    guesses.add(About::fees, [&] {
      return question_about("fees", say_sheet("fee_open", row.number), say_sheet("choose_fees"));
    });
  if (cells.names_success() && !cells.status(row))
    guesses.add(About::empty_status, [&] {
      return question_about("statuses/none", say_sheet("status_empty", row.number),
                            say_sheet("choose_statuses", "none"));
    });
}

}  // namespace settled
