#include "formats/statements/sheets/sheet_cells.hpp"

#include "domain/written/written_amount.hpp"
#include "formats/sheets/rival_amounts.hpp"
#include "formats/statements/field_values.hpp"
#include "formats/statements/sheets/sheet_unread.hpp"
#include "formats/statements/sheets/sheet_words.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/sheets.hpp"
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

bool is_blank_amount(std::string_view cell) {
  while (cell.starts_with('-') || cell.starts_with("\u2013") || cell.starts_with("\u2014"))
    cell.remove_prefix(cell.starts_with('-') ? 1 : 3);
  return cell.empty();
}
/// The reader of workbooks writes a cell of the type date like this.
bool is_iso_date(std::string_view cell) { return cell.size() >= 10 && cell[4] == '-' && cell[7] == '-'; }
/// Returns the date with its day and its month changed round. REQUIRES: is_iso_date.
std::string swapped_date(std::string_view cell) {
  return std::string(cell.substr(0, 5)).append(cell.substr(8, 2)).append("-").append(cell.substr(5, 2));
}
bool can_be_swapped(std::string_view cell) { return cell.substr(8, 2) <= "12"; }
bool is_not_zero(std::string_view cell) { return cell.find_first_of("123456789") != cell.npos; }
}  // namespace

struct StatementCells::Survey {
  /// A spreadsheet in another language turns each date that fits its own order into a cell of the type date,
  /// and leaves the others as text.
  struct DateColumn {
    CellExample swappable, text;
    bool is_sound = false;  // It has a date that such a spreadsheet would not have left so.
  };
  std::array<DateColumn, 2> date_columns;
  CellExample point, comma, open_amount;  // that prove this decimal sign; that needs to know it
  CellExample day_first, month_first, open_date;
  bool signs_a_side = false;         // a line has a sign in the column of debits or of credits
  bool is_dated = false;             // the row that is looked at
  std::vector<bool> is_read;         // by column of the sheet, but for those of texts and directions
  std::vector<UnreadColumn> unread;  // the others
};

StatementCells::StatementCells(FoundTable table, SheetMapping mapping, bool is_known_to_sign)
    : table_(std::move(table)),
      mapping_(std::move(mapping)),
      two_columns_(has(Column::debit) && has(Column::credit) &&
                   !(has(Column::amount) && mapping_.table.columns.contains("amount"))),
      decimal_(mapping_.table.decimal),
      dates_(mapping_.table.dates) {
  auto& heading = table_.heading;
  for (const Column unused : two_columns_ ? std::vector{Column::amount, Column::direction}
                                          : std::vector{Column::debit, Column::credit})
    heading.places[static_cast<std::size_t>(unused)].clear();
  Survey survey;
  survey.is_read.resize(heading.titles.size());
  for (const std::string& title : heading.titles) left_out_.push_back(!title.empty());
  for (const auto& of_field : heading.places)
    for (const std::size_t place : of_field) {
      left_out_[place] = false;
      survey.is_read[place] = &of_field != &places(Column::text) && &of_field != &places(Column::direction);
    }
  RivalAmounts rivals(heading, statement_form());
  const auto rows = table_.sheet.rows();
  while (const auto row = rows->next()) {
    if (row->number <= heading.last_row) continue;
    look_at_dates(*row, survey);
    look_at_amounts(*row, survey);
    if (!survey.is_dated) continue;
    look_at_words(*row, survey);
    if (!has(Column::balance)) rivals.take(*row);
    if (!two_columns_ && !has_signs_ && !lacks_sides_)
      lacks_sides_ = has_money(*row) && !written_direction(*row);
  }
  if (has_signs_ || survey.signs_a_side || is_known_to_sign) debits_ = mapping_.debits;
  decide(survey);
  ask_about_date_cells(survey);
  ask_about_unread(survey);
  if (!refusal_) refusal_ = rivals.question(table_, statement_form());
  if (!refusal_) take_proof();
}

void StatementCells::take_proof() {
  proof_ = proof_of(*this);
  const auto has_a_side = [](const auto& said) { return said.second < RowKind::line; };
  gives_sides_ = lacks_sides() && (!proof_.side_of_word.empty() || mapping_.all_rows ||
                                   std::ranges::any_of(mapping_.rows, has_a_side));
  if (proof_.by_difference) return;
  for (const auto place :
       std::exchange(table_.heading.places[static_cast<std::size_t>(Column::balance_before)], {}))
    left_out_[place] = true;
}

WrittenDate StatementCells::date_in(std::string_view cell) const {
  const bool swaps = mapping_.date_cells == DateCells::swapped && is_iso_date(cell) && can_be_swapped(cell);
  return swaps ? written_date(swapped_date(cell)) : written_date(cell);
}

void StatementCells::ask_about_date_cells(const Survey& survey) {
  if (refusal_ || mapping_.date_cells || table_.sheet.delimiter != 0) return;
  for (const auto& [swappable, text, is_sound] : survey.date_columns)
    if (!is_sound && swappable.row != 0 && text.row != 0)
      refusal_ = {Errc::file_refused, "date_cells",
                  say_sheet("dates_half_swapped", text.named(), swappable.row, swappable.cell.substr(0, 10),
                            swapped_date(swappable.cell)),
                  say_sheet("choose_date_cells")};
}

void StatementCells::look_at_dates(const SheetRow& row, Survey& survey) {
  survey.is_dated = false;
  for (const Column column : {Column::date, Column::value_date}) {
    if (!has(column)) continue;
    const auto text = cell(row, column);
    const auto written = date_in(text);
    Survey::DateColumn& dates = survey.date_columns.at(column == Column::date ? 0 : 1);
    dates.is_sound =
        dates.is_sound || written.has_two_meanings() || (is_iso_date(text) && !can_be_swapped(text));
    if (is_iso_date(text) && text.substr(5, 2) != text.substr(8, 2))
      dates.swappable.keep_first(text, row.number);
    if (written.proves() != DateOrder::unknown) dates.text.keep_first(text, row.number);
    survey.is_dated = survey.is_dated || !written.day_first.empty() || !written.month_first.empty();
    if (written.day_first > last_day_[0]) last_day_[0] = written.day_first;
    if (written.month_first > last_day_[1]) last_day_[1] = written.month_first;
    if (written.has_two_meanings()) survey.open_date.keep_first(cell(row, column), row.number);
    if (const auto order = written.proves(); order != DateOrder::unknown)
      (order == DateOrder::day_first ? survey.day_first : survey.month_first)
          .keep_first(cell(row, column), row.number);
  }
}

void StatementCells::look_at_amounts(const SheetRow& row, Survey& survey) {
  using enum StatementColumn;
  for (const Column column :
       {Column::amount, debit, credit, fee, payer_fee, payee_fee, balance, balance_before})
    for (const std::size_t place : places(column)) {
      const auto written = place < row.cells.size() ? plain_cell(row.cells[place].text) : "";
      const auto found = written.empty() ? std::nullopt : signed_amount(written);
      if (!found) continue;
      const WrittenAmount& digits = found->digits;
      // Totals and balances do not vote.
      bool& is_signed = column == Column::amount ? has_signs_ : survey.signs_a_side;
      const bool is_money = column == Column::amount || column == debit || column == credit;
      if (!is_signed && is_money && found->sign != 0 && survey.is_dated)
        is_signed = label_of(row).says < RowLabel::Says::total;
      if (unit_.empty()) unit_ = digits.unit;
      if (row.cells[place].kind == SheetCell::Kind::number) continue;
      if (digits.decimal == '.' || digits.groups == ',') survey.point.keep_first(written, row.number);
      if (digits.decimal == ',' || digits.groups == '.') survey.comma.keep_first(written, row.number);
      if (digits.open != 0) survey.open_amount.keep_first(written, row.number);
    }
}

void StatementCells::look_at_words(const SheetRow& row, Survey& survey) {
  if (!names_success_ && !cell(row, Column::status).empty())
    names_success_ = status(row) == EntryStatus::booked;
  if (survey.unread.size() < row.cells.size()) {
    survey.unread.resize(row.cells.size());
    survey.is_read.resize(std::max(survey.is_read.size(), row.cells.size()));
    left_out_.resize(survey.is_read.size());
  }
  const auto& titles = table_.heading.titles;
  for (std::size_t place = 0; place < row.cells.size(); ++place) {
    const auto written = survey.is_read[place] ? "" : plain_cell(row.cells[place].text);
    if (written.empty()) continue;
    if (place >= titles.size() || titles[place].empty()) left_out_[place] = true;
    UnreadColumn& column = survey.unread[place];
    column.take_words(written, row.number);
    if (left_out_[place] && column.may_have_the_money() && is_not_zero(written) &&
        !mapping_.rows.contains(row.number) && signed_amount(written))
      column.take_amount(written, row.number,
                         is_not_zero(cell(row, money_column())) || is_not_zero(cell(row, Column::credit)));
  }
}

void StatementCells::decide(const Survey& survey) {
  if (decimal_ == DecimalSign::unknown && (survey.point.row == 0) != (survey.comma.row == 0))
    decimal_ = survey.point.row == 0 ? DecimalSign::comma : DecimalSign::point;
  if (decimal_ == DecimalSign::unknown && survey.open_amount.row != 0)
    refusal_ = {Errc::file_refused, "decimal", say_sheet("amounts_open", survey.open_amount.named()),
                say_sheet("choose_decimal")};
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

void StatementCells::ask_about_unread(const Survey& survey) {
  const auto& titles = table_.heading.titles;
  const auto is_open = [this](const char* field) { return !mapping_.table.columns.contains(field); };
  for (std::size_t place = 0; place < survey.unread.size(); ++place) {
    const UnreadColumn& column = survey.unread[place];
    const std::string title = place < titles.size() ? titles[place] : "", letters = column_letters(place);
    const auto ask = [&](const std::string& field, const CellExample* example) {
      if (!example || refusal_) return;
      refusal_ = {Errc::file_refused, field + "_column",
                  say_sheet("may_be_field", say_file("titled_column", excerpt(title), letters), field,
                            example->named()),
                  field == "credit" ? say_sheet("choose_sides", example->row)
                                    : say_sheet("choose_field", field, letters)};
    };
    if (is_open("status"))
      ask("status", column.like_a_status(std::ranges::count(places(Column::text), place) > 0));
    if (is_open("status") && !has(Column::status))
      ask("status", column.like_an_unknown_status(title, !left_out_[place]));
    if (!left_out_[place]) continue;
    if (is_open("direction") && !has(Column::direction) && !two_columns_)
      ask("direction", column.like_a_direction());
    if (is_open("currency") && !has(Column::currency)) ask("currency", column.like_a_currency());
    ask("credit", column.like_an_amount());
    if (const CellExample* fee = column.like_a_fee(title); fee && is_open("fee") && is_open("payer_fee"))
      ask_about_fee(place, *fee);
  }
}

/// With balances, a fee that is left out shows as an error. A total of fees has the value added tax in it.
void StatementCells::ask_about_fee(std::size_t place, const CellExample& example) {
  const bool is_in_total =
      has(Column::fee) && any_listed("ht tva vat", folded_words(table_.heading.titles[place]));
  if (refusal_ || has(Column::balance) || is_in_total) return;
  std::string read;
  for (const std::size_t other : places(Column::fee))
    read += (read.empty() ? "" : ", ") + column_letters(other);
  refusal_ = {Errc::file_refused, "fee_column",
              say_sheet("may_be_field", column_named(table_.heading, place), "fee", example.named()),
              say_sheet("choose_fee_columns", read + (read.empty() ? "" : ", ") + column_letters(place),
                        read.empty() ? "none" : read)};
}

std::vector<std::string> StatementCells::columns_left_out() const {
  const auto& titles = table_.heading.titles;
  std::vector<std::string> names;
  for (std::size_t place = 0; place < left_out_.size(); ++place) {
    if (!left_out_[place]) continue;
    const bool titled = place < titles.size() && !titles[place].empty();
    auto name = titled ? excerpt(titles[place]) : "";
    if (!titled || std::ranges::count(titles, titles[place]) > 1)
      append_words(name, '(' + column_letters(place) + ')');
    names.push_back(std::move(name));
  }
  return names;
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
  auto written = date_in(cell);
  if (dates_ == DateOrder::unknown && written.has_two_meanings()) return {};
  return dates_ == DateOrder::month_first ? written.month_first : written.day_first;
}

std::optional<BankAmount> StatementCells::amount(const SheetCell& cell, std::string& unit) const {
  const auto found = signed_amount(plain_cell(cell.text));
  if (!found) return std::nullopt;
  if (!cell.unit.empty()) unit = cell.unit;
  if (!found->digits.unit.empty()) unit = found->digits.unit;
  const auto number =
      found->digits.decided(cell.kind == SheetCell::Kind::number ? DecimalSign::point : decimal_);
  const auto value = number ? BankAmount::from(*number) : std::nullopt;
  return value && found->sign < 0 ? -*value : value;
}

std::optional<BankAmount> StatementCells::amount(const SheetCell& cell) const {
  std::string unit;
  return amount(cell, unit);
}

std::optional<BankAmount> StatementCells::amount(const SheetRow& row, Column column) const {
  return cell(row, column).empty() ? std::nullopt : amount(row.cells[places(column).front()]);
}

bool StatementCells::has_money(const SheetRow& row) const {
  return !is_blank_amount(cell(row, money_column())) ||
         (two_columns_ && !is_blank_amount(cell(row, Column::credit)));
}

BankAmount StatementCells::fees(const SheetRow& row, bool is_debit) const {
  BankAmount sum;
  for (const std::size_t place : places(has(Column::fee) ? Column::fee
                                        : is_debit       ? Column::payer_fee
                                                         : Column::payee_fee))
    if (place < row.cells.size() && !row.cells[place].text.empty())
      sum += amount(row.cells[place]).value_or(BankAmount()).magnitude();
  return sum;
}

std::optional<BankAmount> StatementCells::difference(const SheetRow& row) const {
  if (!proof_.by_difference || status(row).value_or(EntryStatus::booked) != EntryStatus::booked)
    return std::nullopt;
  const auto before = amount(row, Column::balance_before), after = amount(row, Column::balance);
  return before && after ? std::optional(*after - *before) : std::nullopt;
}

/// A word that the balances have proved for other rows holds for this one too, such as the first.
std::optional<Direction> StatementCells::direction(const SheetRow& row) const {
  if (!gives_sides_) return has(Column::direction) ? written_direction(row) : Direction::debit;
  if (const auto said = mapping_.rows.find(row.number);
      said != mapping_.rows.end() && said->second < RowKind::line)
    return said->second == RowKind::debit ? Direction::debit : Direction::credit;
  if (const auto written = written_direction(row)) return written;
  if (const auto proved = proof_.side_of(row.number)) return proved;
  if (label_of(row).is_balance() && !amount(row, Column::balance)) return std::nullopt;
  const auto of_word = proof_.side_of_word.find(word_key(cell(row, Column::direction)));
  return of_word == proof_.side_of_word.end() ? mapping_.all_rows : of_word->second;
}

std::optional<Direction> StatementCells::written_direction(const SheetRow& row) const {
  if (!has(Column::direction)) return std::nullopt;
  const auto key = word_key(cell(row, Column::direction));
  const auto said = mapping_.directions.find(key);
  return said == mapping_.directions.end() ? direction_named(key) : said->second;
}

Result<RowMoney> StatementCells::money(const SheetRow& row) const {
  RowMoney money;
  for (const auto& [column, side] : {std::pair(Column::debit, &money.debit),
                                     {Column::credit, &money.credit},
                                     {Column::amount, &money.credit}}) {
    const auto written = cell(row, column);
    if (is_blank_amount(written)) continue;
    const auto value = amount(row.cells[places(column).front()], money.unit);
    if (!value)
      return Refusal{Errc::invalid_value, title(column), say_sheet("cell_no_amount", excerpt(written))};
    *side = *value;
  }
  if (two_columns_) return money;
  const auto side = direction(row);
  if (side == Direction::debit) std::swap(money.debit, money.credit);
  money.has_side = side.has_value();
  return money;
}

std::optional<EntryStatus> StatementCells::status(const SheetRow& row) const {
  if (!has(Column::status)) return EntryStatus::booked;
  const auto key = word_key(cell(row, Column::status));
  const auto said = mapping_.statuses.find(key);
  return said == mapping_.statuses.end() ? status_named(key) : said->second;
}

}  // namespace settled
