#include "formats/statements/statement_builder.hpp"

#include "domain/money.hpp"
#include "formats/file_kind.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {

BankStatement& StatementBuilder::begin(StatementFormat format, std::size_t line) {
  end();
  open_ = {.format = format, .line = line};
  is_open_ = true;
  decimals_.reset();
  sides_ = {};
  ++statements_;
  return open_;
}

void StatementBuilder::add_problem(StatementProblem::Severity severity, const FilePlace& place, Text what) {
  open_.add({severity, place.line, place.tag,
             file_name_.empty() ? std::move(what) : say_statement("in_zip", file_name_, std::move(what))});
}
void StatementBuilder::error(const FilePlace& place, Text what) {
  add_problem(StatementProblem::Severity::error, place, std::move(what));
}
void StatementBuilder::warning(const FilePlace& place, Text what) {
  add_problem(StatementProblem::Severity::warning, place, std::move(what));
}

void StatementBuilder::take_currency(std::string_view code, const FilePlace& place) {
  if (code.empty() || code == open_.currency) return;
  if (!open_.currency.empty())
    return error(place, say_statement("statement_other_currency", excerpt(code), excerpt(open_.currency)));
  open_.currency = code;
  if (const auto known = currency_from(code))
    decimals_ = known->exponent();
  else
    warning(place, say_statement("statement_unknown_currency", excerpt(code)));
}

void StatementBuilder::take_closing(BankBalance balance, FilePlace place) {
  open_.closing = std::move(balance);
  closing_place_ = std::move(place);
}

void StatementBuilder::take_total(bool debits, StatedTotal total) {
  sides_.at(debits ? 1 : 0).stated = std::move(total);
}

void StatementBuilder::add(BankEntry&& entry, std::string_view tag) {
  if ((entries_ += 1 + entry.parts.size()) > limits_.entries_max)
    return refuse(
        file_refusal(say_statement("many_entries", limits_.entries_max), say_statement("statement_period")));
  const auto place = [&] { return FilePlace{entry.line, std::string(tag)}; };
  if (entry.currency.empty())
    entry.currency = open_.currency;
  else if (entry.currency != open_.currency)
    take_currency(entry.currency, place());
  if (decimals_ && entry.currency == open_.currency && !entry.amount.fits(*decimals_))
    error(place(), say_statement("entry_decimals", entry.amount.text(), open_.currency));
  const auto count = [&entry](Tally& tally) {
    ++tally.count;
    tally.sum += entry.amount.magnitude();
  };
  Side& side = sides_.at(entry.amount.is_negative() ? 1 : 0);
  count(side.all);
  if (entry.status == EntryStatus::booked) count(side.booked);
  ++open_.entry_count;
  sink_.entry(std::move(entry));
}

void StatementBuilder::end() {
  if (!is_open_) return;
  open_.credits = sides_[0].booked.sum;
  open_.debits = sides_[1].booked.sum;
  open_.counts = {sides_[0].booked.count, sides_[1].booked.count};
  if (refusal_) {
    error({open_.line}, say_statement("statement_broken_off"));
  } else {
    check_balances();
    for (const Side& side : sides_) check_total(side);
    check_sequence();
  }
  is_open_ = false;
  sink_.statement(std::move(open_));
}

void StatementBuilder::check_balances() {
  if (!open_.opening || !open_.closing) return;
  const auto reached = open_.opening->amount + open_.credits - open_.debits, stated = open_.closing->amount;
  const auto shown = [this](BankAmount amount) { return amount_with_currency(amount, open_.currency); };
  if (reached == stated) return;
  auto what = say_statement("balances_differ", shown(reached), shown(stated), shown(stated - reached));
  // A report during the day may have only the entries since the last one.
  if (is_final(open_.format))
    error(closing_place_, std::move(what));
  else
    warning(closing_place_, std::move(what));
}

void StatementBuilder::check_total(const Side& side) {
  if (!side.stated) return;
  const StatedTotal& stated = *side.stated;
  const auto is_stated = [&stated](const Tally& tally) {
    return stated.count.value_or(tally.count) == tally.count && stated.sum.value_or(tally.sum) == tally.sum;
  };
  // Banks differ in whether they count pending entries.
  if (is_stated(side.all) || is_stated(side.booked)) return;
  const auto shown = [this](BankAmount amount) { return amount_with_currency(amount, open_.currency); };
  auto what = say_statement("total_not_entries", stated.count.value_or(side.all.count),
                            shown(stated.sum.value_or(side.all.sum)), side.all.count, shown(side.all.sum));
  // On a page, the total may be that of the whole statement.
  if (open_.balances_agree().value_or(false))
    warning(stated.place, std::move(what));
  else
    error(stated.place, std::move(what));
}

void StatementBuilder::check_sequence() {
  constexpr std::size_t accounts_max = 10'000;
  if (!is_final(open_.format) || open_.account.empty()) return;
  if (last_of_account_.size() == accounts_max) last_of_account_.clear();
  const auto [last, is_first] = last_of_account_.try_emplace(open_.currency + ' ' + open_.account);
  if (!is_first)
    for (Text& gap : gaps_between(last->second, open_)) warning({open_.line}, std::move(gap));
  last->second = open_;
  last->second.problems = std::vector<StatementProblem>();
  last->second.text = std::string();
}

void StatementBuilder::refuse(Refusal why) {
  if (!file_name_.empty()) why.detail = say_statement("in_zip", file_name_, std::move(why.detail));
  if (!refusal_) refusal_ = std::move(why);
}

}  // namespace settled
