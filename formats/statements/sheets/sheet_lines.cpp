#include "formats/statements/sheets/sheet_lines.hpp"

#include "formats/statements/field_values.hpp"
#include "text/catalogue/sheets.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
struct SampleLine {
  RowMoney money;
  std::optional<BankAmount> balance;
  BankAmount fee_in, fee_out;  // if it is a credit; a debit
  std::string day;
};

BankAmount fee_in_row(const SheetRow& row, const StatementCells& cells, bool is_debit) {
  using enum StatementColumn;
  const auto own = cells.has(fee) ? fee : is_debit ? payer_fee : payee_fee;
  return cells.amount(row, own).value_or(BankAmount()).magnitude();
}

BankAmount with_fee(BankAmount change, BankAmount fee, SheetHabits habits) {
  return habits.fees == FeePlace::beside ? change - fee : change;
}

struct SheetSample {
  std::vector<SampleLine> lines;
  bool begins_with_closing = false;
};

SheetSample sample_of(const StatementCells& cells) {
  constexpr std::size_t lines_max = 1'000;
  SheetSample sample;
  const auto rows = cells.table().sheet.rows();
  for (auto row = rows->next(); row && sample.lines.size() < lines_max; row = rows->next()) {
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
      sample.lines.push_back({std::move(*money), balance, fee_in_row(*row, cells, false),
                              fee_in_row(*row, cells, true), std::move(day)});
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
          .fees = cells.mapping().fees.value_or(FeePlace::inside),
          .debits = cells.mapping().debits.value_or(negative ? DebitSign::negative : DebitSign::positive)};
}

Refusal question_about(std::string field, Text why, Text remedy) {
  return {Errc::file_refused, std::move(field), std::move(why), std::move(remedy)};
}

/// Why the sign of this line is a guess. Null: it is none.
using SignDoubt = Text (*)(const std::string& value, std::size_t row);
SignDoubt doubt_about_sign(const RowMoney& money, const StatementCells& cells, DebitSign debits) {
  const bool is_said = cells.mapping().debits.has_value();
  const SignDoubt mixed = [](const std::string& value, std::size_t row) {
    return say_sheet("signs_mixed", value, row);
  };
  const SignDoubt none = [](const std::string& value, std::size_t row) {
    return say_sheet("no_signs", value, row);
  };
  if (!cells.has_two_columns() && !cells.has(StatementColumn::direction)) {
    // A mapping that was made for a list of payouts must not turn a whole statement round.
    if (debits == DebitSign::positive) return cells.has_signs() ? mixed : is_said ? nullptr : none;
    return cells.has_signs() || is_said ? nullptr : none;
  }
  const bool is_contrary =
      money.debit != BankAmount() && money.debit.is_negative() != (debits == DebitSign::negative);
  return !is_said && (is_contrary || (money.has_side && money.credit.is_negative())) ? mixed : nullptr;
}
}  // namespace

SheetHabits habits_of(const StatementCells& cells) {
  const SheetSample sample = sample_of(cells);
  const auto misses = [&sample](SheetHabits habits) {
    RunningBalance running(habits.newest_first);
    return std::ranges::count_if(sample.lines, [&](const SampleLine& line) {
      const auto change = line.money.change(habits.debits);
      const auto fee = change.is_negative() ? line.fee_out : line.fee_in;
      return running.take(with_fee(change, fee, habits), line.balance).has_value();
    });
  };
  const SheetHabits likeliest = likeliest_habits(cells, sample);
  const auto other_sign = likeliest.debits == DebitSign::negative ? DebitSign::positive : DebitSign::negative;
  std::vector<SheetHabits> possible;
  for (const DebitSign debits : {likeliest.debits, cells.mapping().debits.value_or(other_sign)})
    for (const bool newest_first : {likeliest.newest_first, !likeliest.newest_first})
      for (const FeePlace fees : {likeliest.fees, cells.mapping().fees.value_or(FeePlace::beside)})
        possible.push_back({newest_first, fees, debits});
  return std::ranges::min(possible, {}, misses);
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
  const BankAmount change = money.change(habits.debits);
  const bool is_debit = change.is_negative();
  const BankAmount charges = fee_in_row(row, cells, is_debit);
  BankEntry entry{.line = row.number,
                  .amount = with_fee(change, charges, habits),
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
  guesses.weigh(money.debit);
  if (const SignDoubt why = doubt_about_sign(money, cells, habits.debits)) {
    if (money.credit.is_negative()) guesses.weigh(money.credit);
    const bool is_credit = cells.has_two_columns() && money.debit == BankAmount();
    // Without any sign, one row that the balances prove says nothing about another one.
    const bool is_bare =
        !cells.has_two_columns() && !cells.has(StatementColumn::direction) && !cells.has_signs();
    guesses.add(is_bare ? About::row : About::debits, [&] {
      return question_about(
          "debits", why(written(is_credit ? StatementColumn::credit : cells.money_column()), row.number),
          is_bare ? say_sheet("choose_bare") : say_sheet("choose_debits"));
    });
  }
  const bool is_signed = habits.debits == DebitSign::negative && (cells.has_signs() || mapping.debits);
  if (!money.has_side && !is_signed)
    guesses.add(About::row, [&] {
      const auto word = written(StatementColumn::direction);
      return question_about("directions/" + word_key(word), say_sheet("direction_open", word, row.number),
                            say_sheet("choose_directions", word.empty() ? "none" : word));
    });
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
