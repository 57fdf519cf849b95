#include "domain/books/closing.hpp"

#include "domain/books/trial_balance.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
Date last_day_of(const Record& closing) { return days_of_period(closing.name).value().last; }

void check_closing(const RecordCheck& check) {
  if (utc_end_of(days_of_period(check.name).value().last) > check.now)
    check.problems.push_back({Errc::illegal_transition, "path:period",
                              say_books("period_not_over", check.name), say_books("period_that_ended")});
  if (check.records.in_force(closing_type.name, check.name, check.now))
    check.problems.push_back({Errc::period_closed, "path:period", say_books("closed_already", check.name)});
}
}  // namespace

const RecordType closing_type{.name = "closing",
                              .purpose = "a day or a month whose figures are fixed",
                              .check = check_closing,
                              .changed_with = Scope::reconciliation_write,
                              .two_people = true,
                              .at_once = true,
                              .changed_at = "POST /api/v1/closings/{period}"};

std::string value_of(const Closing& closing) {
  JsonObject value, turnover, open, days;
  for (const auto& [currency, amount] : closing.turnover) turnover.text(currency.code(), amount);
  for (const Closing::Open& one : closing.open) {
    open.number(one.kind, one.count);
    if (!one.days.empty()) days.raw(one.kind, json_strings(one.days));
  }
  return value.text("figures", closing.figures)
      .raw("turnover", turnover.done())
      .raw("open", open.done())
      .raw("days", days.done())
      .done();
}

Closing closing_from(const Record& record) {
  const auto value = json_value_from(record.value).value();
  Closing closing{record.name, text_of(value, "figures")};
  for (const JsonValue& one : value.member("turnover")->below)
    closing.turnover.push_back({*currency_from(one.name), one.text});
  const JsonValue* days = value.member("days");  // A closing of an earlier release has none.
  for (const JsonValue& one : value.member("open")->below) {
    Closing::Open& open = closing.open.emplace_back(Closing::Open{one.name, std::stoll(one.text)});
    if (const JsonValue* named = days ? days->member(one.name) : nullptr)
      for (const JsonValue& day : named->below) open.days.push_back(day.text);
  }
  return closing;
}

const Record* last_closing(const Records& records) {
  const auto all = records.in_force(closing_type.name, std::numeric_limits<Micros>::max());
  return all.empty() ? nullptr
                     : std::ranges::max(all, {}, [](const Record* one) { return last_day_of(*one); });
}

bool is_closed(const Records& records, Date day) {
  const Record* last = last_closing(records);
  return last && day <= last_day_of(*last);
}

Text open_in_words(const Closing::Open& open) {
  std::string days;
  for (const std::string& one : open.days) days.append(days.empty() ? "" : ", ").append(one);
  return {phrase_in(books_catalogue, "still_" + open.kind),
          {days.empty() ? as_value(open.count) : verbatim(days)}};
}
}  // namespace settled
