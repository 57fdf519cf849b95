#include "formats/sheets/rival_amounts.hpp"

#include "text/catalogue/files.hpp"
#include "text/encoding/unicode.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace settled {
namespace {
constexpr std::size_t rows_kept_max = 8;

std::optional<double> number_at(const SheetRow& row, std::size_t place) {
  const auto figure = place < row.cells.size() ? figure_in(row.cells[place]) : std::nullopt;
  if (!figure) return std::nullopt;
  double number = 0;
  std::from_chars(figure->data(), figure->data() + figure->size(), number);
  return number;
}

/// Spreadsheets round each column by itself.
bool are_about_equal(double a, double b) { return std::abs(a - b) <= std::min(1.0, std::abs(a) / 1'000); }

/// A clerk may have typed over a formula, so a rule counts if it holds in three rows of four.
bool holds_in_most(const auto& rows, const auto& rule) {
  return 4 * std::ranges::count_if(rows, rule) >= 3 * std::ssize(rows);
}

/// Searches for columns that, added or subtracted, make up what is left in each row.
class TermSearch {
 public:
  TermSearch(const std::vector<std::vector<double>>& rows, std::size_t result,
             std::vector<std::size_t> others)
      : rows_(rows), result_(result), others_(std::move(others)), terms_max_(others_.size() <= 8 ? 8 : 4) {}

  /// `sums` has the sum so far for each row. On success, `terms` has the columns.
  bool finds(const std::vector<double>& sums, std::size_t next) {
    if (holds_in_most(
            rows_, [&](const auto& row) { return are_about_equal(row[result_], sums[&row - rows_.data()]); }))
      return true;
    for (; next < others_.size() && terms.size() < terms_max_; ++next)
      for (const double sign : {1.0, -1.0}) {
        auto more = sums;
        for (std::size_t i = 0; i < more.size(); ++i) more[i] += sign * rows_[i][others_[next]];
        terms.push_back(others_[next]);
        if (finds(more, next + 1)) return true;
        terms.pop_back();
      }
    return false;
  }

  std::vector<std::size_t> terms;

 private:
  const std::vector<std::vector<double>>& rows_;
  std::size_t result_;
  std::vector<std::size_t> others_;
  std::size_t terms_max_;
};

/// How clearly a title says that its column is what is paid: "Reste à payer" more than "Net".
int finality_of(const std::vector<std::string>& title) {
  if (any_listed("brut gross base basic imposable taxable cout cost", title)) return -1;
  if (any_listed("corrige corrigee rectifie rectifiee revise revisee corrected revised", title)) return 5;
  if (any_listed("reste restant reliquat solde remaining outstanding balance", title)) return 4;
  // As a title's first word, "payer" is the English noun.
  if (any_listed("verser percevoir percu payable paid home due", title) ||
      (any_listed("payer", title) && title.front() != "payer"))
    return 3;
  if (any_listed("net nette", title)) return 2;
  return any_listed("total", title) ? 1 : 0;
}
}  // namespace

RivalAmounts::RivalAmounts(const Heading& heading, const TableForm& form) : width_(heading.titles.size()) {
  const auto& amount = heading.places[form.place(TableColumn::Holds::amount)];
  if (amount.empty() || heading.chosen.contains("amount")) return;
  amount_ = amount.front();
  for (std::size_t place = 0; place < width_; ++place)
    if (!heading.is_read(place)) unread_.push_back({place});
}

RivalAmounts::Figures RivalAmounts::figures_of(const SheetRow& row) const {
  Figures all(width_);
  all[amount_] = number_at(row, amount_).value_or(0);
  for (const Column& column : unread_) all[column.place] = number_at(row, column.place).value_or(0);
  return all;
}

void RivalAmounts::take(const SheetRow& row) {
  std::optional<double> amount;
  for (Column& column : unread_) {
    if (column.differing.size() == rows_kept_max || column.rows_of_words == rows_kept_max ||
        column.place >= row.cells.size() || plain_cell(row.cells[column.place].text).empty())
      continue;
    const auto number = number_at(row, column.place);
    if (!number && column.equal_rows == 0 && column.differing.empty()) ++column.rows_of_words;
    if (!number) continue;
    if (!amount) amount = number_at(row, amount_);
    if (!amount) return;
    if (*number == *amount)
      ++column.equal_rows;
    else
      column.differing.push_back(figures_of(row));
  }
}

/// Returns the nearest unread columns that have figures in its rows.
std::vector<std::size_t> RivalAmounts::others_beside(const Column& column) const {
  constexpr std::size_t others_max = 14;
  std::vector<std::size_t> others;
  for (const Column& other : unread_)
    if (&other != &column &&
        std::ranges::any_of(column.differing, [&](const Figures& row) { return row[other.place] != 0; }))
      others.push_back(other.place);
  std::ranges::stable_sort(others, {}, [&](std::size_t place) {
    return std::max(place, column.place) - std::min(place, column.place);
  });
  others.resize(std::min(others.size(), others_max));
  return others;
}

RivalAmounts::Terms RivalAmounts::as_sum(const Column& column) const {
  std::vector<double> amounts;
  amounts.reserve(column.differing.size());
  for (const Figures& row : column.differing) amounts.push_back(row[amount_]);
  TermSearch search(column.differing, column.place, others_beside(column));
  if (search.finds(amounts, 0)) return std::move(search.terms);
  // It is the amount in many rows, and the sheet does not show what was taken off in the others.
  return 3 * column.equal_rows >= column.differing.size() ? Terms(std::in_place) : std::nullopt;
}

/// A rate times the days worked, a part of a month, or a fixed share.
RivalAmounts::Terms RivalAmounts::as_product(const Column& column) const {
  const auto& rows = column.differing;
  const auto is_multiple = [&](double factor, const auto& of) {
    return holds_in_most(rows, [&](const Figures& row) {
      return row[column.place] != 0 && are_about_equal(row[column.place], factor * of(row));
    });
  };
  const auto is_proportional = [&](const auto& of) {
    const auto largest = std::ranges::max_element(rows, {}, of);
    const bool vary = rows.size() > 2 && of(*std::ranges::min_element(rows, {}, of)) != of(*largest);
    return vary && is_multiple((*largest)[column.place] / of(*largest), of);
  };
  for (const std::size_t other : others_beside(column)) {
    const auto product = [&](const Figures& row) { return row[amount_] * row[other]; };
    const auto rest = [&](const Figures& row) { return row[amount_] * (100 - row[other]); };
    const auto days = {1.0, 22.0, 26.0, 30.0, 31.0, 100.0};
    if (std::ranges::any_of(days, [&](double whole) { return is_multiple(1 / whole, product); }) ||
        is_multiple(0.01, rest))
      return std::vector{other};
  }
  // A much smaller share is a tax or a fee.
  const auto amount = [&](const Figures& row) { return row[amount_]; };
  const bool is_of_its_size = 2 * rows.front()[column.place] > amount(rows.front());
  return is_of_its_size && is_proportional(amount) ? Terms(std::in_place) : std::nullopt;
}

/// A net of a tax that the sheet does not show, or a rounded rest, follows from no arithmetic that we can
/// see.
bool RivalAmounts::is_near_the_amount(const Column& column, const Heading& heading) const {
  const bool is_an_id =
      any_listed("n no nr num numero number id code compte account badge matricule ref reference",
                 folded_words(heading.titles[column.place]));
  return column.place > amount_ && !is_an_id && holds_in_most(column.differing, [&](const Figures& row) {
           const double share = row[column.place] / row[amount_];
           return share > 0.5 && share < 1;
         });
}

/// The gross follows from the net as well. But a sheet computes from left to right, and its titles say which
/// figure is the last one.
bool RivalAmounts::comes_before_the_amount(const Column& column, const std::vector<std::size_t>& terms,
                                           const Heading& heading) const {
  const int ours = finality_of(folded_words(heading.titles[amount_])),
            theirs = finality_of(folded_words(heading.titles[column.place]));
  const bool says_net = ours > 1;
  if (theirs > ours) return false;
  if (says_net && theirs < 0) return true;
  return column.place < amount_ &&
         (says_net || std::ranges::all_of(terms, [&](std::size_t term) { return term < amount_; }));
}

std::optional<Refusal> RivalAmounts::question(const FoundTable& table, const TableForm& form) const {
  const Heading& heading = table.heading;
  const auto finality = [&](std::size_t place) { return finality_of(folded_words(heading.titles[place])); };
  std::optional<std::size_t> rival;
  for (const Column& column : unread_) {
    if (column.differing.empty()) continue;
    auto terms = as_sum(column);
    if (!terms) terms = as_product(column);
    if (!terms && finality(amount_) <= 1 && finality(column.place) >= 0 &&
        is_near_the_amount(column, heading))
      terms.emplace();
    // "Reste à payer" needs no arithmetic that we can follow, but "Solde de congés" counts days, and
    // "Paid by" has a phone number.
    const bool says_so =
        finality(column.place) > std::max(finality(amount_), 0) &&
        std::ranges::any_of(column.differing, [&](const Figures& row) {
          return 10 * row[column.place] >= row[amount_] && row[column.place] <= 2'000 * row[amount_];
        });
    // Of equal titles, the last column of a calculation is its likeliest result.
    if ((says_so || (terms && !comes_before_the_amount(column, *terms, heading))) &&
        (!rival || finality(column.place) >= finality(*rival)))
      rival = column.place;
  }
  if (!rival) return std::nullopt;
  return ask_for_amounts(
      table, form, amount_, *rival,
      say_file("amount_follows", column_named(heading, *rival), column_named(heading, amount_)));
}

}  // namespace settled
