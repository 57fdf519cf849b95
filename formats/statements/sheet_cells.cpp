#include "formats/statements/sheet_cells.hpp"

#include "formats/statements/field_values.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/statements.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
struct SignedAmount {
  WrittenAmount digits;
  int sign = 0;  // 0: none is written
};

std::optional<SignedAmount> signed_amount(std::string_view cell) {
  using Mark = std::pair<std::string_view, int>;
  constexpr std::array<Mark, 4> before{{{"-", -1}, {"\u2212", -1}, {"\u2013", -1}, {"+", 1}}};
  constexpr std::array<Mark, 10> after{{{"-", -1},
                                        {"+", 1},
                                        {"DR", -1},
                                        {"Dr", -1},
                                        {"DB", -1},
                                        {"CR", 1},
                                        {"Cr", 1},
                                        {" D", -1},
                                        {" C", 1},
                                        {"dr", -1}}};
  const auto read = [](std::string_view rest, int sign) -> std::optional<SignedAmount> {
    auto digits = written_amount(without_outer_blanks(rest));
    if (!digits) return std::nullopt;
    return SignedAmount{std::move(*digits), sign};
  };
  if (auto plain = read(cell, 0)) return plain;
  if (cell.starts_with('(') && cell.ends_with(')')) return read(cell.substr(1, cell.size() - 2), -1);
  // A currency may stand before the sign: "GHS -50.00".
  for (const auto& [mark, sign] : before)
    if (const auto at = cell.find(mark); at < cell.find_first_of(ten_digits))
      return read(std::string(cell).erase(at, mark.size()), sign);
  for (const auto& [mark, sign] : after)
    if (cell.ends_with(mark)) return read(cell.substr(0, cell.size() - mark.size()), sign);
  return std::nullopt;
}

std::string folded_cell(std::string_view cell) {
  std::string all;
  for (const std::string& word : folded_words(cell)) all += word;
  return all;
}

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

/// 0: the word says nothing.
int sign_named(std::string_view cell) {
  const auto word = folded_cell(cell);
  if (cell == "-" || is_one_of(word, {"d", "db", "dbit", "debit", "dr", "out", "rc", "sortie"})) return -1;
  if (cell == "+" || is_one_of(word, {"c", "cr", "crdt", "credit", "entree", "in", "rd"})) return 1;
  return 0;
}

bool is_blank_amount(std::string_view cell) { return cell.empty() || cell == "-" || cell == "\u2013"; }
}  // namespace

struct StatementCells::Survey {
  struct Example {
    std::string cell;
    std::size_t row = 0;  // 0: there is none
    void keep_first(std::string_view text, std::size_t number) {
      if (row == 0) *this = {std::string(text), number};
    }
    Text named() const { return say_file("value_in_row", excerpt(cell), row); }
  };
  Example point, comma, open_amount;  // that prove this decimal sign; that needs to know it
  Example day_first, month_first, open_date;
};

StatementCells::StatementCells(FoundTable table, const FileChoices& choices)
    : table_(std::move(table)),
      two_columns_(has(Column::debit) && has(Column::credit) &&
                   !(has(Column::amount) && choices.columns.contains("amount"))),
      decimal_(choices.decimal),
      dates_(choices.dates) {
  Survey survey;
  const auto rows = table_.sheet.rows();
  while (const auto row = rows->next())
    if (row->number > table_.heading.last_row) look_at(*row, survey);
  decide(survey);
}

void StatementCells::look_at(const SheetRow& row, Survey& survey) {
  using enum StatementColumn;
  for (const Column column : {date, value_date}) {
    if (!has(column)) continue;
    const auto written = written_date(cell(row, column));
    if (written.has_two_meanings()) survey.open_date.keep_first(cell(row, column), row.number);
    if (const auto order = written.proves(); order != DateOrder::unknown)
      (order == DateOrder::day_first ? survey.day_first : survey.month_first)
          .keep_first(cell(row, column), row.number);
  }
  for (const Column column : {Column::amount, debit, credit, fee, balance}) {
    const auto written = cell(row, column);
    const auto found = written.empty() ? std::nullopt : signed_amount(written);
    if (!found) continue;
    const WrittenAmount& digits = found->digits;
    has_signs_ |= column == Column::amount && found->sign < 0;
    has_positive_debits_ |= column == debit && found->sign >= 0 && !cell(row, day_column()).empty() &&
                            digits.number.find_first_not_of("0.") != std::string::npos;
    if (unit_.empty()) unit_ = digits.unit;
    if (row.cells[places(column).front()].kind == SheetCell::Kind::number) continue;
    if (digits.decimal == '.' || digits.groups == ',') survey.point.keep_first(written, row.number);
    if (digits.decimal == ',' || digits.groups == '.') survey.comma.keep_first(written, row.number);
    if (digits.open != 0) survey.open_amount.keep_first(written, row.number);
  }
}

void StatementCells::decide(const Survey& survey) {
  if (decimal_ == DecimalSign::unknown && (survey.point.row == 0) != (survey.comma.row == 0))
    decimal_ = survey.point.row == 0 ? DecimalSign::comma : DecimalSign::point;
  if (decimal_ == DecimalSign::unknown && survey.open_amount.row != 0)
    refusal_ = {Errc::file_refused, "decimal", say_statement("amounts_open", survey.open_amount.named()),
                say_statement("choose_decimal")};
  if (dates_ != DateOrder::unknown) return;
  if (survey.day_first.row != 0 && survey.month_first.row != 0) {
    refusal_ = {Errc::file_refused, "dates",
                say_file("dates_disagree", survey.day_first.named(), survey.month_first.named()),
                say_file("choose_dates")};
  } else if (survey.day_first.row != 0 || survey.month_first.row != 0) {
    dates_ = survey.day_first.row != 0 ? DateOrder::day_first : DateOrder::month_first;
  } else if (const auto& [written, row] = survey.open_date; row != 0) {
    const auto both = written_date(written);
    refusal_ = {Errc::file_refused, "dates",
                say_file("date_two_meanings", excerpt(written), row, both.day_first, both.month_first),
                say_file("choose_dates")};
  }
}

const std::vector<std::size_t>& StatementCells::places(Column column) const {
  return table_.heading.places[static_cast<std::size_t>(column)];
}

std::string StatementCells::title(Column column) const {
  std::string all;
  for (const std::size_t place : places(column))
    all.append(all.empty() ? "" : ", ").append(tidy_text(table_.heading.titles[place]));
  return all;
}

std::string_view StatementCells::cell(const SheetRow& row, Column column) const {
  if (!has(column) || places(column).front() >= row.cells.size()) return {};
  return plain_cell(row.cells[places(column).front()].text);
}

std::string StatementCells::text(const SheetRow& row, Column column) const {
  std::string all;
  for (const std::size_t place : places(column))
    if (place < row.cells.size()) append_words(all, tidy_text(plain_cell(row.cells[place].text)));
  return all;
}

std::string StatementCells::day(std::string_view cell) const {
  if (cell.empty()) return {};
  auto written = written_date(cell);
  if (dates_ == DateOrder::unknown && written.has_two_meanings()) return {};
  return dates_ == DateOrder::month_first ? written.month_first : written.day_first;
}

std::optional<BankAmount> StatementCells::amount(const SheetCell& cell) const {
  const auto found = signed_amount(plain_cell(cell.text));
  if (!found) return std::nullopt;
  const auto number =
      found->digits.decided(cell.kind == SheetCell::Kind::number ? DecimalSign::point : decimal_);
  const auto value = number ? BankAmount::from(*number) : std::nullopt;
  return value && found->sign < 0 ? -*value : value;
}

std::optional<BankAmount> StatementCells::amount(const SheetRow& row, Column column) const {
  return cell(row, column).empty() ? std::nullopt : amount(row.cells[places(column).front()]);
}

bool StatementCells::has_money(const SheetRow& row) const {
  return !is_blank_amount(cell(row, money_column())) ||
         (two_columns_ && !is_blank_amount(cell(row, Column::credit)));
}

Refusal StatementCells::wrong(const SheetRow& row, Column column) const {
  const auto written = excerpt(cell(row, column));
  return {Errc::invalid_value, title(column),
          column == Column::direction ? say_statement("cell_no_direction", written)
                                      : say_statement("cell_no_amount", written)};
}

Result<BankAmount> StatementCells::change(const SheetRow& row) const {
  if (two_columns_) {
    const auto out = is_blank_amount(cell(row, Column::debit)) ? BankAmount() : amount(row, Column::debit);
    const auto in = is_blank_amount(cell(row, Column::credit)) ? BankAmount() : amount(row, Column::credit);
    if (!out || !in) return wrong(row, out ? Column::credit : Column::debit);
    return *in - (has_positive_debits_ ? *out : out->magnitude());
  }
  const auto value = amount(row, Column::amount);
  if (!value) return wrong(row, Column::amount);
  if (!has(Column::direction)) return *value;
  const int sign = sign_named(cell(row, Column::direction));
  if (sign < 0) return -value->magnitude();
  if (sign > 0 ? value->is_negative() : !has_signs_) return wrong(row, Column::direction);
  return *value;
}

std::optional<EntryStatus> StatementCells::status(const SheetRow& row) const {
  auto word = folded_cell(cell(row, Column::status));
  // French words end as their subject does.
  while (word.ends_with('e') || word.ends_with('s')) word.pop_back();
  if (is_one_of(word,
                {"", "book", "booked", "cleared", "complet", "completed", "comptabili", "effectu", "execut",
                 "ok", "posted", "reussi", "settled", "succ", "succeeded", "successful", "termin", "valid"}))
    return EntryStatus::booked;
  if (is_one_of(word, {"enattent", "encour", "pdng", "pending", "processing"})) return EntryStatus::pending;
  if (is_one_of(word, {"annul", "canceled", "cancelled", "declined", "echec", "echou", "expir", "expired",
                       "failed", "refu", "rejected", "rejet"}))
    return EntryStatus::information;
  return std::nullopt;
}

}  // namespace settled
