// What the resources of the house's own books share.
#pragma once
#include "domain/books/total.hpp"
#include "domain/calendars/calendar.hpp"
#include "http/call.hpp"
#include "text/catalogue/house/books.hpp"

namespace settled {

inline void total_row(Shape out, std::string_view name, Total minor, Currency currency,
                      const char* says = nullptr) {
  out.text(name, format_total(minor, currency), {.says = says, .as = "AmountText"});
}
inline void day_row(Shape out, std::string_view name, std::optional<Date> day, const char* says = nullptr) {
  out.text_or_null(name, day ? to_string(*day) : "", {.says = says, .format = "date"});
}

/// No ledger has earlier entries.
inline constexpr Date first_book_day{std::chrono::year(2000) / 1 / 1};
/// Nothing: it is absent, or its error is noted.
inline std::optional<Date> day_in_query(Call& call, const Query& query, std::string_view name) {
  const auto day = date_from(query[name]);
  if (query[name].empty() || day >= first_book_day) return day;
  call.errors.push_back(not_allowed(name, query[name], say_books("a_book_day")));
  return std::nullopt;
}

}  // namespace settled
