#include "formats/statements/sheets/sheet_reader.hpp"

#include "domain/money.hpp"
#include "domain/written/written_amount.hpp"
#include "formats/file_kind.hpp"
#include "formats/statements/field_values.hpp"
#include "formats/statements/sheets/known_exports.hpp"
#include "formats/statements/sheets/saved_mappings.hpp"
#include "formats/statements/sheets/sheet_lines.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/sheets.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
using Column = StatementColumn;

bool has_a_digit(std::string_view cell) { return cell.find_first_of(ten_digits) != cell.npos; }

/// The codes that this word can mean: two for "FCFA".
std::vector<std::string> currencies_meant(std::string_view word) {
  std::vector<std::string> codes;
  for (std::uint8_t index = 0; index < Currency::count(); ++index)
    if (can_mean(word, Currency::from_index(index))) codes.emplace_back(Currency::from_index(index).code());
  return codes;
}

bool may_be_one_currency(std::string_view a, std::string_view b) {
  if (a == b || a.empty() || b.empty()) return true;
  const auto one = currencies_meant(a), other = currencies_meant(b);
  return std::ranges::find_first_of(one, other) != one.end();
}

class SheetReader {
 public:
  SheetReader(const StatementCells& cells, const StatementChoices& choices, StatementBuilder& builder,
              SheetReading& reading)
      : cells_(cells),
        choices_(choices),
        builder_(builder),
        reading_(reading),
        habits_(habits_of(cells)),
        judge_(habits_, cells.has_two_columns()) {}

  void read() {
    const auto rows = cells_.table().sheet.rows();
    const auto title_row = cells_.table().heading.last_row;
    begin_statement(title_row);
    refuse_scale(cells_.title(cells_.money_column()), title_row);
    for (auto row = rows->next(); row && !builder_.refusal(); row = rows->next())
      if (row->number < title_row)
        read_above_table(*row);
      else if (row->number > title_row)
        read_row(*row);
      else
        take_unit_of_amounts(title_row);
    if (const auto broken = rows->refusal()) builder_.refuse(*broken);
    end_statement(true);
  }

 private:
  /// What is known of the open statement.
  struct Page {
    std::size_t closing_row = 0, last_row = 0;
    std::string account = {}, currency_cell = {}, unit = {};  // as they are written
    std::string first_day = {}, last_day = {}, day_above = {};
    std::optional<Refusal> about_last_line = {};
    // Asked if a line follows; the second one only if no balance proves that line.
    std::optional<Refusal> about_heading = {}, about_remark = {};
    /// Totals that stand above their lines.
    std::vector<std::pair<RowMoney, Refusal>> totals = {};
  };

  void begin_statement(std::size_t row) {
    const bool is_workbook = cells_.table().sheet.delimiter == 0;
    builder_.begin(is_workbook ? StatementFormat::xlsx : StatementFormat::csv, row).account =
        choices_.account;
    page_ = {.last_row = row};
    judge_.begin_statement();
    builder_.take_currency(choices_.currency, {row});
    take_unit(cells_.table().heading.unit, {row, cells_.title(cells_.money_column())});
  }

  void take_unit_of_amounts(std::size_t row) {
    if (!cells_.has(Column::currency) && builder_.statement().currency.empty() && page_.unit.empty())
      take_unit(cells_.unit(), {row});
  }

  void take_unit(std::string_view word, const FilePlace& place) {
    if (word.empty() || word == page_.unit) return;
    const std::string& code = builder_.statement().currency;
    if (const auto& own = code.empty() ? page_.unit : code; !may_be_one_currency(word, own)) {
      builder_.error(place, say_statement("statement_other_currency", excerpt(word), excerpt(own)));
      return builder_.refuse(
          file_refusal(say_sheet("row_other_currency", place.line, excerpt(word), excerpt(own)),
                       say_sheet("one_currency")));
    }
    page_.unit = word;
    // "FCFA" names no currency by itself, but it excludes most.
    if (const auto codes = currencies_meant(word); codes.size() < 2)
      builder_.take_currency(codes.empty() ? word : codes.front(), place);
  }

  void read_above_table(const SheetRow& row) {
    for (std::size_t place = 0; place < row.cells.size(); ++place) {
      const auto [label, value] = labelled_at(row, place);
      const auto title = read_title(label, statement_form());
      const auto text = tidy_text(plain_cell(value.text));
      std::string& account = builder_.statement().account;
      if (title.field == "account" && account_above_.empty() && has_a_digit(text)) account_above_ = text;
      if (account.empty()) account = account_above_;
      if (title.field == "currency" && is_currency_word(text)) take_unit(text, {row.number});
      if (title.field == "amount") take_unit(title.unit, {row.number});
      refuse_scale(plain_cell(row.cells[place].text), row.number);
      // "Solde au …" above the table may be that of the day of printing.
      const auto says = label_in(label);
      if (const auto amount = cells_.amount(value); amount && says >= RowLabel::Says::opening)
        take_balance(says, label, *amount, row.number, "");
    }
  }

  void refuse_scale(std::string_view cell, std::size_t row) {
    if (says_scale(cell) && !cells_.mapping().rows.contains(row))
      builder_.refuse({Errc::file_refused, "rows/" + std::to_string(row),
                       say_sheet("amounts_scaled", row, excerpt(cell)), say_sheet("whole_amounts", row)});
  }

  RowFacts facts_of(const SheetRow& row) const {
    using enum StatementColumn;
    RowFacts facts{.day = cells_.day(cells_.cell(row, cells_.day_column())),
                   .balance = cells_.amount(row, balance),
                   .label = label_of(row)};
    if (cells_.cell(row, date).empty()) facts.day = cells_.day(cells_.cell(row, value_date));
    const auto own = [&](Column column) {
      const bool is_label = facts.label.says >= RowLabel::Says::total && cells_.has(column) &&
                            cells_.places(column).front() == facts.label.place;
      return is_label ? "" : cells_.cell(row, column);
    };
    facts.has_id = has_a_digit(own(reference)) || has_a_digit(own(bank_reference)) ||
                   has_a_digit(own(counterparty_account)) || !own(status).empty();
    facts.has_bad_date = facts.day.empty() && !cells_.cell(row, cells_.day_column()).empty();
    facts.has_words = !own(text).empty() || !own(counterparty).empty() || !own(reference).empty();
    return facts;
  }

  void read_row(const SheetRow& row) {
    const FoundTable& table = cells_.table();
    if (!row.problem.empty()) return builder_.error({row.number}, say_file("the_row", row.problem));
    if (auto hidden = hides_rows(row, table.sheet, table.heading)) return builder_.refuse(std::move(*hidden));
    RowFacts facts = facts_of(row);
    auto money = cells_.money(row);
    if (money) facts.money = std::move(*money);
    const bool has_figures =
        has_a_digit(cells_.cell(row, cells_.money_column())) || has_a_digit(cells_.cell(row, Column::credit));
    if (!money && (has_figures || !facts.day.empty())) {
      if (is_whole(row)) builder_.error({row.number, money.refusal().field}, money.refusal().detail);
      return;
    }
    const auto said = cells_.mapping().rows.find(row.number);
    const bool is_said = said != cells_.mapping().rows.end();
    if (is_said && said->second > RowKind::balance) return leave_out(row, said->second);
    if (facts.money.is_zero()) return read_row_without_money(row, facts, is_said);
    if (!is_whole(row)) return;
    follow_account(row, facts);
    if (!is_said && cells_.difference(row) && facts.label.says < RowLabel::Says::total)
      return take(row, facts, {RowKind::line});
    take(row, facts,
         is_said ? RowVerdict{said->second, RowVerdict::Proof::given, judge_.as_balance(facts)}
                 : judge_.judge(facts));
  }

  void take(const SheetRow& row, const RowFacts& facts, const RowVerdict& verdict) {
    constexpr std::size_t totals_above_max = 10;
    const auto question = [&] { return question_about_row(row, facts, verdict.kind); };
    if (verdict.kind == RowKind::total && !judge_.has_booked_lines() && !judge_.is_sum(facts.money) &&
        page_.totals.size() < totals_above_max)
      page_.totals.emplace_back(facts.money, question());
    else if (verdict.proof == RowVerdict::Proof::needed)
      guesses_.add(SheetGuesses::About::row, question);
    if (verdict.kind == RowKind::balance) return take_balance_row(row, facts, verdict.balance);
    if (verdict.kind == RowKind::total) {
      judge_.take_total();
      return leave_out(row, RowKind::total);
    }
    page_.about_last_line.reset();
    if (verdict.proof == RowVerdict::Proof::needed_if_last) page_.about_last_line = question();
    take_line(row, facts);
  }

  Refusal question_about_row(const SheetRow& row, const RowFacts& facts, RowKind guess) const {
    const bool is_credit = cells_.has_two_columns() && facts.money.debit == BankAmount();
    const auto amount = excerpt(cells_.cell(row, is_credit ? Column::credit : cells_.money_column()));
    const auto label = excerpt(plain_cell(row.cells[facts.label.place].text));
    const bool is_no_sum = guess == RowKind::total && !judge_.is_sum(facts.money);
    auto why = is_no_sum ? say_sheet("total_fits_nothing", row.number, label, amount)
               : facts.label.says != RowLabel::Says::nothing
                   ? say_sheet("row_open", row.number, label, amount)
               : facts.day.empty() ? say_sheet("row_undated", row.number, amount)
                                   : say_sheet("row_is_sum", row.number, amount);
    return {Errc::file_refused, "rows/" + std::to_string(row.number), std::move(why),
            say_sheet("choose_row", row.number)};
  }

  /// A balance, the titles on a new page, a remark, or more text of the entry above.
  void read_row_without_money(const SheetRow& row, const RowFacts& facts, bool is_said_balance) {
    auto balance = facts.balance;
    if (facts.label.is_balance() && !balance && (facts.day.empty() || !facts.has_id))
      balance = cells_.has_money(row) && cells_.money(row)
                    ? BankAmount()
                    : cells_.amount(labelled_at(row, facts.label.place).value);
    if (balance && (facts.label.is_balance() || is_said_balance)) {
      follow_account(row, facts);
      return take_balance_row(row, facts, *balance);
    }
    if (!facts.day.empty() && !facts.label.is_total()) {
      if (!is_whole(row)) return;
      follow_account(row, facts);
      if (cells_.has_money(row) || cells_.status(row) == EntryStatus::information ||
          cells_.difference(row).value_or(BankAmount()) != BankAmount())
        return take_line(row, facts);
      builder_.warning({row.number, cells_.title(cells_.money_column())}, say_sheet("row_without_amount"));
    }
    const auto filled = std::ranges::count_if(
        row.cells, [](const SheetCell& cell) { return !plain_cell(cell.text).empty(); });
    if (const auto more = cells_.text(row, Column::text); entry_ && filled == 1 && !more.empty() &&
                                                          row.number == page_.last_row + 1 &&
                                                          entry_->details.text.size() < text_bytes_max) {
      append_words(entry_->details.text, more);
      page_.last_row = row.number;
      return;
    }
    for (const SheetCell& cell : row.cells) refuse_scale(plain_cell(cell.text), row.number);
    if (cells_.has_money(row) || filled > 2) expect_same_table(row);
    if (!facts.label.is_total() && !page_.about_heading)
      page_.about_heading = question_about_heading(row, filled);
    if (filled == 1 && !facts.label.is_total() && judge_.has_booked_lines() && !page_.about_remark)
      page_.about_remark = question_about_remark(row);
    if (filled > 0) leave_out(row, facts.label.is_total() ? RowKind::total : RowKind::remark);
  }

  static Refusal about_heading(const SheetRow& row, std::string_view cell) {
    return {Errc::file_refused, "rows/" + std::to_string(row.number),
            say_sheet("heading_open", row.number, excerpt(cell)), say_sheet("choose_remark", row.number)};
  }

  /// Any words between two lines may be a heading. A day or a page has a number, and a value a colon.
  std::optional<Refusal> question_about_remark(const SheetRow& row) const {
    const bool has_sides = cells_.has_two_columns() || cells_.has(Column::direction) || cells_.has_signs();
    if (has_sides && cells_.has(Column::status)) return std::nullopt;
    for (const SheetCell& one : row.cells)
      if (const auto cell = plain_cell(one.text);
          !has_a_digit(cell) && !folded_words(cell).empty() && cell.find(':') == cell.npos)
        return about_heading(row, cell);
    return std::nullopt;
  }

  /// A remark may head lines that mean something else. A column that says the same of each line prevails.
  std::optional<Refusal> question_about_heading(const SheetRow& row, std::ptrdiff_t filled) const {
    for (std::size_t place = 0; place < row.cells.size(); ++place) {
      const auto cell = plain_cell(row.cells[place].text);
      if (cell.empty()) continue;
      const auto [label, value] = labelled_at(row, place);
      const auto field = read_title(label, statement_form()).field;
      const auto text = tidy_text(plain_cell(value.text));
      const std::string& code = builder_.statement().currency;
      const bool other_account =
          field == "account" && !cells_.has(Column::account) && has_a_digit(text) && text != account_above_;
      const bool other_currency = field == "currency" && !cells_.has(Column::currency) &&
                                  is_currency_word(text) &&
                                  !may_be_one_currency(text, code.empty() ? page_.unit : code);
      const bool other_status = filled <= 2 && !cells_.has(Column::status) && says_not_booked(cell);
      const bool other_side = filled == 1 && !cells_.has_two_columns() && !cells_.has(Column::direction) &&
                              (field == "debit" || field == "credit");
      if (other_account || other_currency || other_status || other_side) return about_heading(row, cell);
    }
    return std::nullopt;
  }

  void expect_same_table(const SheetRow& row) {
    const auto again = heading_of(titles_in(row), statement_form(), choices_.sheet.table);
    const auto moves = [&](Column column) {
      const auto& places = again.places[static_cast<std::size_t>(column)];
      return cells_.has(column) && places != cells_.places(column);
    };
    if (is_complete(again, statement_form()) &&
        std::ranges::any_of(std::array{Column::amount, Column::debit, Column::credit, Column::status}, moves))
      builder_.refuse(file_refusal(say_file("second_table", row.number), say_file("only_the_table")));
  }

  void leave_out(const SheetRow& row, RowKind kind) {
    if (++reading_.rows_left_out_count <= SheetReading::rows_listed_max)
      reading_.rows_left_out.emplace(row.number, kind);
  }

  /// In a text file, an amount with the delimiter in it shifts the cells, and a cut takes some away.
  bool is_whole(const SheetRow& row) {
    const FoundTable& table = cells_.table();
    const auto width = table.heading.titles.size();
    const auto uncalculated = std::ranges::find(row.cells, SheetCell::Kind::no_value, &SheetCell::kind);
    if (uncalculated != row.cells.end()) {
      const auto place = static_cast<std::size_t>(uncalculated - row.cells.begin());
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

  void take_balance_row(const SheetRow& row, const RowFacts& facts, BankAmount amount) {
    using Says = RowLabel::Says;
    auto says = facts.label.says;
    if (says < Says::opening)
      says = judge_.has_booked_lines() == habits_.newest_first ? Says::opening : Says::closing;
    take_balance(says, labelled_at(row, facts.label.place).label, amount, row.number, facts.day);
    leave_out(row, RowKind::balance);
  }

  /// A report repeats both on each of its pages.
  void take_balance(RowLabel::Says says, std::string_view label, BankAmount amount, std::size_t row,
                    const std::string& day) {
    if (any_listed("debiteur", folded_words(label))) amount = -amount.magnitude();
    const bool is_opening = says == RowLabel::Says::opening;
    SheetBalances& balances = judge_.balances();
    auto& place = is_opening ? balances.opening : balances.closing;
    if (place && is_opening != habits_.newest_first) return;
    const auto digits = std::min(label.find_first_of(ten_digits), label.size());
    place = {amount, day.empty() ? cells_.day(trimmed(label.substr(digits))) : day};
    if (!is_opening) page_.closing_row = row;
  }

  /// A row of a total or a balance may have its label in one of these columns.
  void follow_account(const SheetRow& row, const RowFacts& facts) {
    const bool is_plain = facts.label.says == RowLabel::Says::nothing || !facts.day.empty();
    auto account = cells_.text(row, Column::account);
    if (!is_plain && !has_a_digit(account)) account.clear();
    if (const auto wallet = cells_.cell(row, Column::wallet);
        !account.empty() && !wallet.empty() && !is_main_wallet(wallet))
      append_words(account, tidy_text(wallet));
    auto currency = cells_.cell(row, Column::currency);
    if (!is_plain && !is_currency_word(currency)) currency = {};

    if ((!account.empty() && !page_.account.empty() && account != page_.account) ||
        !may_be_one_currency(currency, page_.currency_cell)) {
      const auto above = builder_.statement().account;
      end_statement(false);
      begin_statement(row.number);
      take_unit_of_amounts(row.number);
      builder_.statement().account = above;
    }
    if (page_.account.empty() && !account.empty()) builder_.statement().account = page_.account = account;
    if (!currency.empty() && currency != page_.currency_cell) {
      page_.currency_cell = currency;
      take_unit(tidy_text(currency), {row.number, cells_.title(Column::currency)});
    }
    page_.last_row = row.number;
  }

  void take_line(const SheetRow& row, const RowFacts& facts) {
    if (page_.about_heading) return builder_.refuse(*page_.about_heading);
    end_entry();
    if (!facts.money.unit.empty())
      take_unit(facts.money.unit, {row.number, cells_.title(cells_.money_column())});
    auto entry = entry_of(row, facts.money, cells_, habits_);
    if (!entry) return builder_.refuse(std::move(entry.refusal()));
    if (!facts.day.empty())
      page_.day_above = facts.day;
    else if (!facts.has_bad_date)
      entry->booking_date = page_.day_above;
    else
      builder_.error({row.number, cells_.title(cells_.day_column())},
                     say_sheet("row_without_day", excerpt(cells_.cell(row, cells_.day_column()))));
    const bool is_booked = entry->status == EntryStatus::booked;
    judge_.take_line(facts, is_booked, entry->amount);
    // A balance is that after its line. Below, in a sheet with the newest row first, is what came before.
    if (is_booked && habits_.newest_first) follow_balance(row, facts, entry->amount);
    if (auto question = std::exchange(page_.about_remark, std::nullopt))
      guesses_.add(SheetGuesses::About::row, [&] { return *question; });
    if (is_booked) note_guesses(row, facts.money, *entry, cells_, habits_, guesses_);
    if (is_booked && !habits_.newest_first) follow_balance(row, facts, entry->amount);
    entry_ = std::move(*entry);
  }

  void follow_balance(const SheetRow& row, const RowFacts& facts, BankAmount change) {
    if (const auto written = cells_.cell(row, Column::balance); !facts.balance && has_a_digit(written))
      builder_.error(at_balance(row.number), say_sheet("cell_no_amount", excerpt(written)));
    if (!habits_.in_any_order)
      follow_column(row, facts.balance, change);
    else if (facts.balance)
      judge_.balances().chain.link(*facts.balance - change, *facts.balance, row.number);
    report_doubts(row, change);
    if (facts.day.empty()) return;
    if (page_.first_day.empty() || facts.day < page_.first_day) page_.first_day = facts.day;
    page_.last_day = std::max(page_.last_day, facts.day);
  }

  void report_doubts(const SheetRow& row, BankAmount change) {
    const auto fit = cells_.difference(row) ? fit_of(change, row, cells_) : DifferenceFit::exact;
    if (fit == DifferenceFit::near)
      builder_.warning(at_balance(row.number), say_sheet("row_amount_differs", shown(change)));
    if (fit == DifferenceFit::none)
      builder_.error(at_balance(row.number), say_sheet("row_contradicts", shown(change)));
    if (row.number == cells_.proof().inferred_row && !cells_.mapping().rows.contains(row.number))
      builder_.warning({row.number}, say_sheet("side_inferred", shown(change), row.number,
                                               change.is_negative() ? "credit" : "debit"));
  }

  void follow_column(const SheetRow& row, std::optional<BankAmount> balance, BankAmount change) {
    RunningBalance& column = judge_.balances().column;
    const bool is_first = !column.opening();
    const auto right = column.take(change, balance);
    if (right)
      builder_.error(
          at_balance(row.number),
          say_sheet("row_balance_differs", excerpt(cells_.cell(row, Column::balance)), shown(*right)));
    if (balance && is_first) guesses_.first_balance();
    if (balance && !is_first) guesses_.next_balance(!right);
  }

  FilePlace at_balance(std::size_t row) const { return {row, cells_.title(Column::balance)}; }
  std::string shown(BankAmount amount) const {
    return amount_with_currency(amount, builder_.statement().currency);
  }

  void end_entry() {
    if (entry_) builder_.add(std::move(*entry_), cells_.title(cells_.money_column()));
    entry_.reset();
  }

  void end_guesses(bool is_last) {
    const SheetBalances& balances = judge_.balances();
    if (const auto& question = page_.about_last_line)
      guesses_.add(SheetGuesses::About::row, [&] { return *question; });
    const bool is_chained = habits_.in_any_order && !balances.chain.gap();
    const bool opening = is_chained || balances.opening_agrees(),
               closing = is_chained || balances.closing_agrees();
    guesses_.end_statement(habits_.newest_first ? closing : opening,
                           habits_.newest_first ? opening : closing);
    if (auto question = is_last ? guesses_.question() : std::nullopt) builder_.refuse(std::move(*question));
    for (auto& [total, question] : page_.totals)
      if (!judge_.is_sum(total)) builder_.refuse(std::move(question));
  }

  void end_statement(bool is_last) {
    end_entry();
    end_guesses(is_last);
    const SheetBalances& balances = judge_.balances();
    if (const auto gap = balances.chain.gap())
      builder_.error(at_balance(gap->row), say_sheet("chain_has_gap", shown(gap->balance)));
    BankStatement& statement = builder_.statement();
    const auto or_running = [](const std::optional<BankBalance>& stated, std::optional<BankAmount> running,
                               const std::string& day) {
      return stated || !running ? stated : BankBalance{*running, day};
    };
    statement.opening = or_running(balances.opening, balances.first(), page_.first_day);
    if (auto closing = or_running(balances.closing, balances.last(), page_.last_day)) {
      if (closing->date.empty() && page_.last_day.empty()) closing->date = cells_.last_day();
      builder_.take_closing(std::move(*closing), {balances.closing ? page_.closing_row : page_.last_row});
    }
    const FilePlace whole{statement.line};
    if (statement.account.empty() && !choices_.knows_account)
      builder_.warning(whole, say_sheet("sheet_without_account"));
    if (statement.currency.empty() && !choices_.knows_currency)
      builder_.warning(whole, say_sheet("sheet_without_currency"));
    if (!statement.balances_agree().has_value()) builder_.warning(whole, say_sheet("sheet_without_balances"));
    builder_.end();
  }

  static constexpr std::size_t text_bytes_max = 4'096;
  const StatementCells& cells_;
  const StatementChoices& choices_;
  StatementBuilder& builder_;
  SheetReading& reading_;
  const SheetHabits habits_;
  RowJudge judge_;
  SheetGuesses guesses_;
  Page page_;
  std::string account_above_;       // the table
  std::optional<BankEntry> entry_;  // the next row may have more of its text
};

SheetReading columns_of(const StatementCells& cells) {
  SheetReading reading{.columns_left_out = cells.columns_left_out(),
                       .mapping = cells.mapping(),
                       .sheets_left_out = cells.table().sheets_left_out};
  const Heading& heading = cells.table().heading;
  reading.mapping.titles = layout_with(heading.titles);
  auto& chosen = reading.mapping.table.columns = heading.chosen;
  const TableForm form = statement_form();
  for (std::size_t i = 0; i < form.columns.size(); ++i) {
    const std::string field(form.columns[i].field);
    if (heading.places[i].empty()) continue;
    reading.columns[field] = cells.title(static_cast<Column>(i));
    std::string choice;
    for (const std::size_t place : heading.places[i])
      choice += (choice.empty() ? "" : ", ") + choice_for(place, heading);
    chosen.try_emplace(field, std::move(choice));
  }
  return reading;
}
}  // namespace

SheetReading read_statement_sheet(const FileBytes& content, const StatementChoices& choices,
                                  StatementBuilder& builder) {
  StatementChoices said = choices;
  said.sheet = with_saved_mapping(content, choices);
  auto table = find_table(content, statement_form(), said.sheet.table);
  if (!table) {
    builder.refuse(table.refusal());
    return {};
  }
  const KnownExport* known = export_with_titles(table->heading.titles);
  SheetMapping mapping = known ? overlaid(known->mapping, said.sheet) : said.sheet;
  mapping.table.columns = table->heading.chosen;
  const bool is_known_to_sign = known && known->mapping.debits && known->mapping.debits == mapping.debits;
  const StatementCells cells(std::move(*table), std::move(mapping), is_known_to_sign);
  SheetReading reading = columns_of(cells);
  if (known) reading.known_export = known->name;
  if (const auto& open = cells.refusal())
    builder.refuse(*open);
  else
    SheetReader(cells, said, builder, reading).read();
  return reading;
}

}  // namespace settled
