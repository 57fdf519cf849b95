#include "formats/sheets/table.hpp"

#include "formats/file_kind.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
using Holds = TableColumn::Holds;
constexpr std::size_t rows_left_out_max = 50;
constexpr std::size_t currencies_max = 20;

/// True for "Le Directeur" and "Fait à Abidjan le 20/12/2026", and not for "G-401" or "+225 05 05".
bool is_prose(std::string_view cell) {
  const auto letters =
      std::ranges::count_if(cell, [](char c) { return (c | ' ') >= 'a' && (c | ' ') <= 'z'; });
  return letters >= 3 && (cell.find(' ') != cell.npos || cell.find_first_of(ten_digits) == cell.npos);
}
}  // namespace

TableReader::TableReader(const FileBytes& content, TableForm form, FileChoices choices)
    : form_(form),
      choices_(std::move(choices)),
      amount_(form.place(Holds::amount)),
      payee_(form.place(Holds::payee)),
      currency_(form.place(Holds::currency)) {
  auto found = find_table(content, form_, choices_);
  if (!found) {
    refusal_ = std::move(found.refusal());
    return;
  }
  sheet_ = std::move(found->sheet);
  heading_ = std::move(found->heading);
  rows_ = sheet_.rows();
  layout_.sheet = excerpt(sheet_.name);
  layout_.sheets_left_out = std::move(found->sheets_left_out);
  noted_.resize(heading_.titles.size());
  const auto after_amount = heading_.places[amount_].front() + 1;
  words_follow_amount_ = after_amount == heading_.titles.size() || heading_.titles[after_amount].empty() ||
                         read_title(heading_.titles[after_amount], form_).remark;
  for (std::size_t i = 0; i < form_.columns.size(); ++i)
    for (const std::size_t place : heading_.places[i]) {
      auto& title = layout_.titles[std::string(form_.columns[i].field)];
      title += (title.empty() ? "" : ", ") + excerpt(heading_.titles[place]);
      noted_[place] = true;
      if (place == after_amount) words_follow_amount_ = form_.columns[i].holds != Holds::id && i != payee_;
    }
  for (std::size_t place = 0; place < heading_.titles.size(); ++place)
    if (!heading_.titles[place].empty()) leave_out(place);
}

void TableReader::leave_out(std::size_t column) {
  if (column >= noted_.size()) noted_.resize(column + 1);
  if (noted_[column]) return;
  noted_[column] = true;
  layout_.columns_left_out.push_back(name_of_column(column));
}

std::string TableReader::name_of_column(std::size_t column) const {
  const bool titled = column < heading_.titles.size() && !heading_.titles[column].empty();
  return titled ? excerpt(heading_.titles[column]) : '(' + column_letters(column) + ')';
}

void TableReader::use_columns(std::size_t first, std::size_t count) {
  for (auto column = first; column < first + count; ++column)
    std::erase(layout_.columns_left_out, name_of_column(column));
}

void TableReader::refuse(Refusal why) {
  if (!refusal_) refusal_ = std::move(why);
}

std::string_view TableReader::as_written(const SheetRow& row, std::size_t column) const {
  const auto& places = heading_.places[column];
  if (places.empty() || places.front() >= row.cells.size()) return {};
  return row.cells[places.front()].text;
}

void TableReader::scan(std::size_t column,
                       const std::function<void(std::string_view, std::size_t)>& take) const {
  const auto rows = sheet_.rows();
  while (const auto row = rows->next())
    if (row->number > heading_.last_row) take(plain_cell(as_written(*row, column)), row->number);
}

std::optional<TableRow> TableReader::next() {
  while (!refusal_) {
    auto written = rows_->next();
    if (!written) {
      refusal_ = rows_->refusal();
      break;
    }
    if (written->number <= heading_.last_row) {
      take_heading(*written);
      continue;
    }
    TableRow row{.number = written->number, .written = std::move(*written)};
    row.cells.resize(form_.columns.size());
    for (std::size_t i = 0; i < row.cells.size(); ++i)
      for (const std::size_t place : heading_.places[i]) {
        const auto cell = place < row.written.cells.size() ? plain_cell(row.written.cells[place].text) : "";
        if (!cell.empty()) row.cells[i].append(row.cells[i].empty() ? "" : " ").append(cell);
      }
    if (is_payment(row) && !refusal_) return row;
  }
  return std::nullopt;
}

const std::string& TableReader::payee_of(const TableRow& row) const {
  const auto other = form_.columns[payee_].or_else.front();
  return row.cells[row.cells[payee_].empty() && !other.empty() ? form_.place(other) : payee_];
}

/// A row that may be meant as a payment is one, with its problem.
bool TableReader::is_payment(TableRow& row) {
  refusal_ = hides_rows(row.written, sheet_, heading_);
  if (!refusal_) refusal_ = unseen_cell(row.written);
  if (refusal_) return false;
  if (is_empty(row)) {
    take_heading(row.written);
    return false;
  }
  const auto amount = written_amount(row.cells[amount_]);
  if (amount) row.decimal = decimal_sign(row.written, *amount);
  const auto number = amount ? amount->decided(row.decimal) : std::nullopt;
  const bool total = is_total(row, number);
  if (total) check_total(row, amount);
  const bool only_words = !amount && (payee_of(row).empty() || is_prose(payee_of(row)));
  if (total || (only_words && (is_title_row(row.written) || is_remark(row)))) {
    take_heading(row.written);
    if (layout_.rows_left_out.size() < rows_left_out_max)
      layout_.rows_left_out.push_back(static_cast<std::int64_t>(row.number));
    return false;
  }
  row.problem = wrong_shape(row.written);
  add_to_sums(row, row.problem ? std::nullopt : number);
  if (row.written.hidden && !row.problem)
    row.problem = Refusal{Errc::invalid_value, "", say_file("row_hidden"), say_file("show_or_delete")};
  return true;
}

/// Takes a row that is no payment. Of the titles, only that of the amount can give a scale.
void TableReader::take_heading(const SheetRow& row) {
  constexpr std::size_t headings_max = 200;
  const bool has_titles = row.number == heading_.last_row;
  for (std::size_t place = 0; place < row.cells.size(); ++place) {
    const auto cell = plain_cell(row.cells[place].text);
    if (cell.empty() || (has_titles && place != heading_.places[amount_].front())) continue;
    if (says_scale(cell))
      refuse(file_refusal(say_file("scaled_amounts", row.number, excerpt(cell)),
                          say_file("write_whole_amounts")));
    if (auto unit = unit_in_heading(cell); !unit.empty() && heading_.places[currency_].empty())
      unit_above_ = std::move(unit);
    const bool is_a_title = place < heading_.titles.size() && cell == heading_.titles[place];
    if (!is_a_title && headings_.size() < headings_max) headings_.emplace_back(cell);
  }
}

std::optional<Refusal> TableReader::unseen_cell(const SheetRow& row) const {
  for (std::size_t i = 0; i < form_.columns.size(); ++i)
    for (const std::size_t place : heading_.places[i]) {
      if (place >= row.cells.size()) continue;
      if (row.cells[place].kind == SheetCell::Kind::no_value)
        return file_refusal(
            say_file("formula_without_value", column_letters(place) + std::to_string(row.number)),
            say_file("calculate_and_save"));
      const std::string field(form_.columns[i].field);
      if (row.cells[place].hidden && form_.columns[i].decides && i != currency_ && !is_chosen(field))
        return Refusal{Errc::file_refused, field + "_column",
                       say_file("column_hidden",
                                say_file("titled_column", name_of_column(place), column_letters(place))),
                       say_file("show_column", field)};
    }
  return std::nullopt;
}

/// A form has prepared rows: with their number, their currency, and a formula that gives 0.
bool TableReader::is_empty(const TableRow& row) const {
  for (std::size_t i = 0; i < row.cells.size(); ++i)
    if (i != currency_ && !row.cells[i].empty() &&
        (i != amount_ || row.cells[i].find_first_not_of("0.,- ") != std::string::npos))
      return false;
  // In a text file, a payment whose cells are all shifted may look empty.
  return row.written.problem.empty() &&
         (is_workbook() || row.written.cells.size() <= heading_.titles.size() ||
          settled::is_empty(row.written));
}

bool TableReader::is_total(const TableRow& row, const std::optional<std::string>& amount) const {
  const std::string& payee = payee_of(row);
  constexpr std::size_t count_digits_max = 6;
  const bool has_payee = all_digits(payee) ? payee.size() > count_digits_max
                                           : !payee.empty() && (payee[0] == '+' || !is_total_label(payee));
  if (has_payee) return false;
  std::size_t texts = 0;
  for (std::size_t i = 0; i < row.cells.size(); ++i)
    texts += i != amount_ && i != currency_ && !row.cells[i].empty() && !all_digits(row.cells[i]) ? 1 : 0;
  if (texts > 1) return false;
  if (std::ranges::any_of(row.written.cells, is_total_label, &SheetCell::text)) return true;
  return texts == 0 && payee.empty() && all_.rows > 1 && all_.value && amount == all_.value->text();
}

void TableReader::check_total(const TableRow& row, const std::optional<WrittenAmount>& total) {
  below_total_ = true;
  const Sum part = std::exchange(since_total_, {});
  // A total above the rows, or one that is not in the column of amounts, says nothing about them.
  if (row.cells[amount_].empty() || all_.rows == 0 || is_total_label(row.cells[amount_])) return;
  const auto agrees = [&](const Sum& sum) {
    if (!sum.value) return true;  // a wrong row is refused by itself
    const auto text = sum.value->text();
    return total &&
           (total->decided(DecimalSign::point) == text || total->decided(DecimalSign::comma) == text);
  };
  const auto of_currency = by_currency_.find(row.cells[currency_]);
  if (agrees(all_) || agrees(part) || (of_currency != by_currency_.end() && agrees(of_currency->second)))
    return;
  refuse(file_refusal(
      say_file("total_differs", row.number, excerpt(row.cells[amount_]), all_.value.value().text()),
      say_file("correct_total")));
}

void TableReader::add_to_sums(const TableRow& row, const std::optional<std::string>& amount) {
  const auto add = [&](Sum& sum) {
    ++sum.rows;
    if (sum.value && !(amount && sum.value->add(*amount))) sum.value.reset();
  };
  add(all_);
  add(since_total_);
  const std::string& currency = row.cells[currency_];
  if (by_currency_.size() < currencies_max || by_currency_.contains(currency)) add(by_currency_[currency]);
  below_total_ = false;
}

/// A heading between the rows, or the signatures below the total.
bool TableReader::is_remark(const TableRow& row) const {
  const auto filled = std::ranges::count_if(row.cells, [](const std::string& cell) { return !cell.empty(); });
  return filled > 0 && (below_total_ || (filled == 1 && row.cells[amount_].empty())) &&
         std::ranges::all_of(row.cells,
                             [](const std::string& cell) { return cell.empty() || is_prose(cell); });
}

/// The titles stand on each page of a report. A second table with other columns refuses the file.
bool TableReader::is_title_row(const SheetRow& row) {
  auto titles = titles_in(row);
  if (std::ranges::any_of(titles, [](const std::string& title) { return !!written_amount(title); }))
    return false;
  const auto again = heading_of(std::move(titles), form_, choices_);
  if (!is_complete(again, form_)) return false;
  const auto amount = heading_.places[amount_].front();
  if (again.places == heading_.places &&
      folded_words(again.titles[amount]) == folded_words(heading_.titles[amount]))
    return true;
  // With a column that is chosen by its letter, any row of words is complete.
  if (!choices_.columns.empty() && again.places == heading_.places) return false;
  refuse(file_refusal(say_file("second_table", row.number), say_file("only_the_table")));
  return true;
}

std::optional<Refusal> TableReader::wrong_shape(const SheetRow& row) {
  if (!row.problem.empty()) return Refusal{Errc::malformed_body, "", say_file("the_row", row.problem)};
  const auto& titles = heading_.titles;
  const auto cell = [&](std::size_t place) {
    return place < row.cells.size() ? plain_cell(row.cells[place].text) : "";
  };
  const auto after_amount = heading_.places[amount_].front() + 1;
  if (!is_workbook() && row.cells.size() != titles.size()) {
    // Programs leave out empty cells at the end of a row, or add some. But an amount with the delimiter in
    // it, a deleted cell and a cut file look the same.
    bool harmless = row.cells.size() > titles.size() ? !written_amount(cell(after_amount))
                                                     : words_follow_amount_ && !row.unfinished;
    for (std::size_t place = titles.size(); place < row.cells.size(); ++place)
      harmless &= cell(place).empty();
    for (std::size_t i = 0; i < form_.columns.size(); ++i)
      harmless &= !form_.columns[i].required || heading_.places[i].empty() ||
                  heading_.places[i].front() < row.cells.size();
    if (!harmless)
      return Refusal{
          Errc::malformed_body, "", say_file("row_width", titles.size(), row.cells.size()),
          say_file("one_cell_each",
                   std::string(sheet_.delimiter == '\t' ? "TAB" : std::string(1, sheet_.delimiter)))};
  }
  for (std::size_t place = 0; place < row.cells.size(); ++place) {
    if ((place < titles.size() && !titles[place].empty()) || cell(place).empty()) continue;
    if (!is_workbook() && place >= after_amount)
      return Refusal{Errc::unknown_field, "", say_bulk("bulk_untitled", excerpt(cell(place))),
                     say_bulk("bulk_a_title")};
    leave_out(place);
  }
  return std::nullopt;
}

/// "150,000" is thousands if other amounts of the column prove that, such as "1,250,000", and none denies it.
DecimalSign TableReader::decimal_sign(const SheetRow& row, const WrittenAmount& amount) {
  if (row.cells[heading_.places[amount_].front()].kind == SheetCell::Kind::number) return DecimalSign::point;
  if (amount.open == 0 || choices_.decimal != DecimalSign::unknown) return choices_.decimal;
  if (!thousands_) {
    std::string groups, decimals;
    scan(amount_, [&](std::string_view cell, std::size_t) {
      const auto other = written_amount(cell).value_or(WrittenAmount{});
      if (other.groups != 0 && groups.find(other.groups) == groups.npos) groups += other.groups;
      if (other.decimal != 0 && decimals.find(other.decimal) == decimals.npos) decimals += other.decimal;
    });
    thousands_ = groups.size() == 1 && decimals.find(groups) == decimals.npos ? groups[0] : '\0';
  }
  // "1 500,000" has two ways of grouping, so the column says nothing about it.
  if (*thousands_ != amount.open || amount.number.size() > 7) return DecimalSign::unknown;
  return amount.open == ',' ? DecimalSign::point : DecimalSign::comma;
}
}  // namespace settled
