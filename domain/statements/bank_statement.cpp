#include "domain/statements/bank_statement.hpp"

#include "domain/money.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/words.hpp"

#include <array>
#include <charconv>

namespace settled {
namespace {
constexpr std::array<std::string_view, 9> format_names{"mt940",    "mt942", "mt950", "camt.052", "camt.053",
                                                       "camt.054", "csv",   "xlsx",  "json"};
constexpr std::array<std::string_view, 3> entry_statuses{"booked", "pending", "information"};

/// 0: it is no number, or the bank does not count.
std::int64_t counted(std::string_view number) {
  constexpr std::size_t digits_max = 18;
  std::int64_t value = 0;
  if (all_digits(number) && number.size() <= digits_max)
    std::from_chars(number.data(), number.data() + number.size(), value);
  return value;
}

bool skips(std::string_view last, std::string_view next) {
  const auto from = counted(last), to = counted(next);
  const bool new_year = to > 10'000 && to % 1'000 == 1;  // 2027001 follows 2026251
  return from > 0 && to > from + 1 && !new_year;
}

bool same_balance(const std::optional<BankBalance>& a, const std::optional<BankBalance>& b) {
  return a && b && a->amount == b->amount && a->date == b->date;
}

bool repeats(const BankStatement& last, const BankStatement& next) {
  return last.number == next.number && last.page == next.page && same_balance(last.opening, next.opening) &&
         same_balance(last.closing, next.closing) && last.credits == next.credits &&
         last.entry_count == next.entry_count && next.entry_count > 0;
}
}  // namespace

std::string_view to_string(StatementFormat format) {
  return format_names.at(static_cast<std::size_t>(format));
}
std::string_view to_string(EntryStatus status) { return entry_statuses.at(static_cast<std::size_t>(status)); }

std::optional<StatementFormat> statement_format_from(std::string_view text) {
  return named<StatementFormat>(format_names, text);
}
std::optional<EntryStatus> entry_status_from(std::string_view text) {
  return named<EntryStatus>(entry_statuses, text);
}

bool is_final(StatementFormat format) {
  return format != StatementFormat::mt942 && format != StatementFormat::camt052 &&
         format != StatementFormat::camt054;
}

std::optional<bool> BankStatement::balances_agree() const {
  if (!opening || !closing) return std::nullopt;
  return opening->amount + credits - debits == closing->amount;
}

void BankStatement::add(StatementProblem problem) {
  using enum StatementProblem::Severity;
  // Warnings get half of the room, so that they hide no error.
  const auto count = ++(problem.severity == error ? errors : warnings);
  if (problems.size() < problems_max && (problem.severity == error || count <= problems_max / 2))
    problems.push_back(std::move(problem));
}

int decimals_of(std::string_view currency) {
  const auto known = currency_from(currency);
  return known ? known->exponent() : 2;
}

std::string amount_with_currency(BankAmount amount, std::string_view currency) {
  return amount.text(decimals_of(currency)).append(currency.empty() ? "" : " ").append(currency);
}

std::vector<Text> gaps_between(const BankStatement& last, const BankStatement& next) {
  if (repeats(last, next)) return {say_statement("statement_repeated")};
  std::vector<Text> gaps;
  if (skips(last.number, next.number))
    gaps.push_back(say_statement("statement_number_gap", next.number, last.number));
  else if (last.number == next.number && skips(last.page, next.page))
    gaps.push_back(say_statement("statement_page_gap", next.page, last.page));
  if (last.closing && next.opening && last.closing->amount != next.opening->amount)
    gaps.push_back(say_statement("opening_not_closing",
                                 amount_with_currency(next.opening->amount, next.currency),
                                 amount_with_currency(last.closing->amount, last.currency)));
  return gaps;
}

}  // namespace settled
