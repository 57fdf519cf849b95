#include "formats/statements/sheet_reader.hpp"

#include "formats/file_kind.hpp"
#include "formats/statements/field_values.hpp"
#include "formats/statements/running_balance.hpp"
#include "formats/statements/sheet_cells.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/statements.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
using Column = StatementColumn;

/// How a sheet is laid out, as its first rows show.
struct SheetHabits {
  bool newest_first = false;
  bool fee_beside = false;  // the fee is taken besides the amount, and is not a part of it
};

BankAmount with_fee(BankAmount change, std::optional<BankAmount> fee, SheetHabits habits) {
  return habits.fee_beside && fee ? change - fee->magnitude() : change;
}

/// The habits with which the balances are right most often. If they do not tell, the dates give the order.
SheetHabits habits_of(const StatementCells& cells) {
  struct Sample {
    BankAmount change;
    std::optional<BankAmount> fee, balance;
    std::string day;
  };
  constexpr std::size_t samples_max = 1'000;
  std::vector<Sample> samples;
  const auto rows = cells.table().sheet.rows();
  for (auto row = rows->next(); row && samples.size() < samples_max; row = rows->next()) {
    const auto change = cells.change(*row);
    auto day = cells.day(cells.cell(*row, cells.day_column()));
    if (change && !day.empty() && cells.has_money(*row) && cells.status(*row) == EntryStatus::booked)
      samples.push_back({*change, cells.amount(*row, Column::fee), cells.amount(*row, Column::balance), day});
  }
  const auto misses = [&samples](SheetHabits habits) {
    RunningBalance running(habits.newest_first);
    return std::ranges::count_if(samples, [&](const Sample& one) {
      return running.take(with_fee(one.change, one.fee, habits), one.balance).has_value();
    });
  };
  const bool by_dates = !samples.empty() && samples.front().day > samples.back().day;
  const std::array<SheetHabits, 4> possible{
      {{by_dates, false}, {by_dates, true}, {!by_dates, false}, {!by_dates, true}}};
  return std::ranges::min(possible, {}, misses);
}

/// The one currency that this word can mean. Empty for "FCFA".
std::string currency_meant(std::string_view word) {
  std::string code;
  for (std::uint8_t index = 0; index < Currency::count(); ++index) {
    if (!can_mean(word, Currency::from_index(index))) continue;
    if (!code.empty()) return {};
    code = Currency::from_index(index).code();
  }
  return code;
}

/// "Solde initial : 5 000" in one cell, or in two.
struct Labelled {
  std::string_view label;
  SheetCell value;
};
Labelled labelled_at(const SheetRow& row, std::size_t place) {
  const auto cell = plain_cell(row.cells[place].text);
  const auto colon = std::min(cell.rfind(':'), cell.size());
  Labelled found{cell.substr(0, colon),
                 {std::string(plain_cell(cell.substr(std::min(colon + 1, cell.size()))))}};
  while (plain_cell(found.value.text).empty() && ++place < row.cells.size()) found.value = row.cells[place];
  return found;
}

class SheetReader {
 public:
  SheetReader(const StatementCells& cells, const StatementChoices& choices, StatementBuilder& builder)
      : cells_(cells), choices_(choices), builder_(builder), habits_(habits_of(cells)) {}

  void read() {
    const auto rows = cells_.table().sheet.rows();
    const auto title_row = cells_.table().heading.last_row;
    begin_statement(title_row);
    for (auto row = rows->next(); row && !builder_.refusal(); row = rows->next())
      if (row->number < title_row)
        read_above_table(*row);
      else if (row->number > title_row)
        read_row(*row);
    if (const auto broken = rows->refusal()) builder_.refuse(*broken);
    end_statement();
  }

 private:
  /// What is known of the open statement.
  struct Page {
    RunningBalance running;
    std::optional<BankBalance> opening = {}, closing = {};  // from rows that say so
    std::size_t closing_row = 0, last_row = 0;
    std::string account_cell = {}, currency_cell = {}, first_day = {}, last_day = {};
  };

  void begin_statement(std::size_t row) {
    const bool is_workbook = cells_.table().sheet.delimiter == 0;
    builder_.begin(is_workbook ? StatementFormat::xlsx : StatementFormat::csv, row).account =
        choices_.account;
    page_ = {.running = RunningBalance(habits_.newest_first), .last_row = row};
    builder_.take_currency(choices_.currency, {row});
    take_unit(cells_.table().heading.unit, {row, cells_.title(cells_.money_column())});
    if (!cells_.has(Column::currency)) take_unit(cells_.unit(), {row});
  }

  void take_unit(std::string_view word, const FilePlace& place) {
    if (word.empty()) return;
    const auto known = currency_from(builder_.statement().currency);
    if (known && can_mean(word, *known)) return;
    const auto code = currency_meant(word);
    // "FCFA" names no currency by itself, but it excludes most.
    if (!code.empty() || known || !is_currency_word(word))
      builder_.take_currency(code.empty() ? word : code, place);
  }

  void read_above_table(const SheetRow& row) {
    for (std::size_t place = 0; place < row.cells.size(); ++place) {
      const auto [label, value] = labelled_at(row, place);
      const auto field = read_title(label, statement_form()).field;
      const auto text = tidy_text(plain_cell(value.text));
      std::string& account = builder_.statement().account;
      if (field == "account" && account.empty() && text.find_first_of(ten_digits) != text.npos)
        account = text;
      if (field == "currency" && is_currency_word(text)) take_unit(text, {row.number});
      // "Solde au …" above the table may be that of the day of printing.
      const auto said = balance_label(label);
      if (said == BalanceLabel::opening || said == BalanceLabel::closing)
        take_balance(said, label, cells_.amount(value), row.number, "");
    }
  }

  void read_row(const SheetRow& row) {
    if (!row.problem.empty()) return builder_.error({row.number}, say_file("the_row", row.problem));
    const auto day = cells_.day(cells_.cell(row, cells_.day_column()));
    if (read_balance_row(row, day)) return;
    if (day.empty() && is_no_entry(row)) return;
    if (!is_whole(row)) return;
    if (!cells_.has_money(row))
      return builder_.warning({row.number, cells_.title(cells_.money_column())},
                              say_statement("row_without_amount"));
    const auto change = cells_.change(row);
    if (!change) return builder_.error({row.number, change.refusal().field}, change.refusal().detail);
    end_entry();
    follow_account(row);
    if (day.empty())
      builder_.error({row.number, cells_.title(cells_.day_column())},
                     say_statement("row_without_day", excerpt(cells_.cell(row, cells_.day_column()))));
    entry_ = entry_from(row, *change);
    if (entry_->status == EntryStatus::booked) follow_balance(row, entry_->amount, day);
  }

  /// A total, the titles on a new page, a remark, or more text of the entry above. REQUIRES: it has no date.
  bool is_no_entry(const SheetRow& row) {
    const auto filled = std::ranges::count_if(
        row.cells, [](const SheetCell& cell) { return !plain_cell(cell.text).empty(); });
    if (!cells_.has_money(row)) {
      if (entry_ && filled == 1 && row.number == page_.last_row + 1 &&
          entry_->details.text.size() < text_bytes_max) {
        append_words(entry_->details.text, cells_.text(row, Column::text));
        page_.last_row = row.number;
      }
      return true;
    }
    const auto numbers =
        std::ranges::count_if(row.cells, [this](const SheetCell& cell) { return !!cells_.amount(cell); });
    const auto has_digit = [&](Column column) {
      return cells_.cell(row, column).find_first_of(ten_digits) != std::string_view::npos;
    };
    const bool only_words = !has_digit(cells_.money_column()) && !has_digit(Column::credit);
    const bool only_sums = numbers == filled && !has_digit(cells_.day_column());
    return only_words || only_sums || std::ranges::any_of(row.cells, is_total_label, &SheetCell::text);
  }

  /// In a text file, an amount with the delimiter in it shifts the cells, and a cut takes some away.
  bool is_whole(const SheetRow& row) {
    const FoundTable& table = cells_.table();
    const auto width = table.heading.titles.size();
    const auto* uncalculated = std::ranges::find(row.cells.data(), row.cells.data() + row.cells.size(),
                                                 SheetCell::Kind::no_value, &SheetCell::kind);
    if (const auto place = static_cast<std::size_t>(uncalculated - row.cells.data());
        place < row.cells.size()) {
      builder_.error({row.number},
                     say_file("formula_without_value", column_letters(place) + std::to_string(row.number)));
      return false;
    }
    bool whole = !row.unfinished || row.cells.size() >= width;
    for (std::size_t place = width; place < row.cells.size(); ++place)
      whole &= table.sheet.delimiter == 0 || plain_cell(row.cells[place].text).empty();
    if (!whole) builder_.error({row.number}, say_file("row_width", width, row.cells.size()));
    return whole;
  }

  bool read_balance_row(const SheetRow& row, const std::string& day) {
    for (std::size_t place = 0; place < row.cells.size(); ++place) {
      const auto cell = plain_cell(row.cells[place].text);
      auto said = balance_label(cell.substr(0, cell.rfind(':')));
      // With a date and an amount, "Solde" is the rest of an invoice.
      if (said == BalanceLabel::none || (said == BalanceLabel::bare && !day.empty() && cells_.has_money(row)))
        continue;
      const auto [label, beside] = labelled_at(row, place);
      auto amount = cells_.amount(row, Column::balance);
      if (const auto change = cells_.change(row); !amount && change && cells_.has_money(row))
        amount = *change;
      if (!amount) amount = cells_.amount(beside);
      if (!amount) continue;
      const bool is_above = !entry_ && builder_.statement().entry_count == 0;
      if (said != BalanceLabel::opening && said != BalanceLabel::closing)
        said = is_above != habits_.newest_first ? BalanceLabel::opening : BalanceLabel::closing;
      take_balance(said, label, amount, row.number, day);
      return true;
    }
    return false;
  }

  /// A report repeats both on each of its pages.
  void take_balance(BalanceLabel said, std::string_view label, std::optional<BankAmount> amount,
                    std::size_t row, const std::string& day) {
    if (!amount) return;
    const auto words = folded_words(label);
    if (std::ranges::find(words, "debiteur") != words.end()) amount = -amount->magnitude();
    const bool is_opening = said == BalanceLabel::opening;
    auto& place = is_opening ? page_.opening : page_.closing;
    if (place && is_opening != habits_.newest_first) return;
    const auto digits = std::min(label.find_first_of(ten_digits), label.size());
    place = {*amount, day.empty() ? cells_.day(trimmed(label.substr(digits))) : day};
    if (!is_opening) page_.closing_row = row;
  }

  void follow_account(const SheetRow& row) {
    const auto account = cells_.cell(row, Column::account), currency = cells_.cell(row, Column::currency);
    const auto changes = [](std::string_view now, const std::string& before) {
      return !now.empty() && !before.empty() && now != before;
    };
    if (changes(account, page_.account_cell) || changes(currency, page_.currency_cell)) {
      const auto above = builder_.statement().account;
      end_statement();
      begin_statement(row.number);
      builder_.statement().account = above;
    }
    if (page_.account_cell.empty() && !account.empty()) {
      page_.account_cell = account;
      builder_.statement().account = tidy_text(account);
    }
    if (page_.currency_cell.empty() && !currency.empty()) {
      page_.currency_cell = currency;
      take_unit(tidy_text(currency), {row.number, cells_.title(Column::currency)});
    }
    page_.last_row = row.number;
  }

  BankEntry entry_from(const SheetRow& row, BankAmount change) {
    using enum StatementColumn;
    const auto charges = cells_.amount(row, fee);
    const auto known = cells_.status(row);
    if (!known)
      builder_.error({row.number, cells_.title(status)},
                     say_statement("status_unknown", excerpt(cells_.cell(row, status))));
    BankEntry entry{.line = row.number,
                    .amount = with_fee(change, charges, habits_),
                    .status = known.value_or(EntryStatus::information),
                    .value_date = cells_.day(cells_.cell(row, value_date)),
                    .booking_date = cells_.day(cells_.cell(row, date))};
    if (charges && *charges != BankAmount()) entry.charges = charges->magnitude();
    entry.details.references.owner = tidy_reference(cells_.cell(row, reference));
    entry.details.references.bank = tidy_reference(cells_.cell(row, bank_reference));
    entry.details.counterparty = {cells_.text(row, counterparty), cells_.text(row, counterparty_account), ""};
    entry.details.text = cells_.text(row, text);
    return entry;
  }

  void follow_balance(const SheetRow& row, BankAmount change, const std::string& day) {
    const auto written = cells_.cell(row, Column::balance);
    const auto stated = cells_.amount(row, Column::balance);
    const auto place = [&] { return FilePlace{row.number, cells_.title(Column::balance)}; };
    const auto& currency = builder_.statement().currency;
    if (!stated && written.find_first_of(ten_digits) != written.npos)
      builder_.error(place(), say_statement("cell_no_amount", excerpt(written)));
    if (const auto right = page_.running.take(change, stated))
      builder_.error(place(), say_statement("row_balance_differs", excerpt(written),
                                            amount_with_currency(*right, currency)));
    if (day.empty()) return;
    if (page_.first_day.empty() || day < page_.first_day) page_.first_day = day;
    page_.last_day = std::max(page_.last_day, day);
  }

  void end_entry() {
    if (entry_) builder_.add(std::move(*entry_), cells_.title(cells_.money_column()));
    entry_.reset();
  }

  void end_statement() {
    end_entry();
    BankStatement& statement = builder_.statement();
    const auto or_running = [](const std::optional<BankBalance>& stated, std::optional<BankAmount> running,
                               const std::string& day) {
      return stated || !running ? stated : BankBalance{*running, day};
    };
    statement.opening = or_running(page_.opening, page_.running.opening(), page_.first_day);
    if (const auto closing = or_running(page_.closing, page_.running.closing(), page_.last_day))
      builder_.take_closing(*closing, {page_.closing ? page_.closing_row : page_.last_row});
    const FilePlace whole{statement.line};
    if (statement.account.empty()) builder_.warning(whole, say_statement("sheet_without_account"));
    if (statement.currency.empty()) builder_.warning(whole, say_statement("sheet_without_currency"));
    if (!statement.balances_agree().has_value())
      builder_.warning(whole, cells_.tells_direction() ? say_statement("sheet_without_balances")
                                                       : say_statement("sheet_without_direction"));
    builder_.end();
  }

  static constexpr std::size_t text_bytes_max = 4'096;
  const StatementCells& cells_;
  const StatementChoices& choices_;
  StatementBuilder& builder_;
  const SheetHabits habits_;
  Page page_{RunningBalance(false)};
  std::optional<BankEntry> entry_;  // the next row may have more of its text
};
}  // namespace

std::map<std::string, std::string> read_statement_sheet(const FileBytes& content,
                                                        const StatementChoices& choices,
                                                        StatementBuilder& builder) {
  const TableForm form = statement_form();
  auto table = find_table(content, form, choices.table);
  if (!table) {
    builder.refuse(table.refusal());
    return {};
  }
  const StatementCells cells(std::move(*table), choices.table);
  if (const auto& open = cells.refusal())
    builder.refuse(*open);
  else
    SheetReader(cells, choices, builder).read();
  std::map<std::string, std::string> titles;
  for (std::size_t i = 0; i < form.columns.size(); ++i)
    if (const auto column = static_cast<Column>(i); cells.has(column))
      titles.emplace(form.columns[i].field, cells.title(column));
  return titles;
}

}  // namespace settled
