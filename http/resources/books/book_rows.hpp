// What the resources of the house's own books share.
#pragma once
#include "domain/books/total.hpp"
#include "domain/books/trial_balance.hpp"
#include "domain/calendars/calendar.hpp"
#include "http/call.hpp"
#include "http/report_page.hpp"
#include "text/catalogue/house/books.hpp"

namespace settled {

inline void total_row(Shape out, std::string_view name, Total minor, Currency currency,
                      const char* says = nullptr) {
  out.text(name, format_total(minor, currency), {.says = says, .as = "AmountText"});
}
inline void day_row(Shape out, std::string_view name, std::optional<Date> day, const char* says = nullptr) {
  out.text_or_null(name, day ? to_string(*day) : "", {.says = says, .format = "date"});
}

/// Reads a day or a month, such as 2026-12. Its error is noted under `field`.
Days days_of(Call& call, std::string_view period, const char* field);
/// Reads the parameter `period`, or `from` and `to`. Without them it returns this month until today.
Days days_in_query(Call& call, const Query& query);
/// Returns one of the words in `allowed`, which has commas between them. The first one is the default.
std::string choice_in_query(Call& call, const Query& query, std::string_view name,
                            const std::string& allowed);
std::string file_name_of(const char* what, Days days);

/// Answers with the tables as CSV, or as a page to print.
void answer_tables(PendingRequest& asker, const ReportForm& form, const std::string& file_name,
                   const Text& title, const std::vector<Text>& notes, const std::vector<ReportTable>& tables);

}  // namespace settled
