#include "http/resources/books/book_rows.hpp"

#include "text/catalogue/general.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {

Days days_of(Call& call, std::string_view period, const char* field) {
  const auto days = days_of_period(period);
  if (days && is_book_day(days->first)) return *days;
  call.errors.push_back(
      {Errc::invalid_value, field, say("not_allowed", excerpt(period)), say_books("a_period")});
  return {};
}

Days days_in_query(Call& call, const Query& query) {
  const auto from = day_in_query(call, query, "from"), to = day_in_query(call, query, "to");
  if (const auto& period = query["period"]; !period.empty()) {
    if (from || to) call.errors.push_back(not_allowed("period", period, say_books("period_or_days")));
    return days_of(call, period, "?period");
  }
  const Date last = to.value_or(utc_day_of(call.now)),
             first = from.value_or(days_of_period(to_string(last).substr(0, 7)).value().first);
  if (first > last)
    call.errors.push_back(not_allowed("from", to_string(first), say("at_most", to_string(last))));
  return {first, std::min(last, std::max(first, utc_day_of(call.now) + std::chrono::days(366)))};
}

std::string choice_in_query(Call& call, const Query& query, std::string_view name,
                            const std::string& allowed) {
  const auto& word = query[name];
  if (word.empty()) return allowed.substr(0, allowed.find(','));
  if (word.find(',') != word.npos || (' ' + allowed + ',').find(' ' + word + ',') == allowed.npos)
    call.errors.push_back(not_allowed(name, word, verbatim(allowed)));
  return word;
}

std::string file_name_of(const char* what, Days days) {
  return std::string(what) + '-' + to_string(days.first) + '-' + to_string(days.last);
}

void answer_tables(PendingRequest& asker, const ReportForm& form, const std::string& file_name,
                   const Text& title, const std::vector<Text>& notes,
                   const std::vector<ReportTable>& tables) {
  if (form.format == ReportForm::Format::csv) {
    std::vector heading{title.in(form.lang)};
    for (const Text& note : notes) heading.push_back(note.in(form.lang));
    return answer_report(asker, form, file_name, report_csv(heading, tables, form.lang));
  }
  ReportPage page(title, form.lang);
  for (const Text& note : notes) page.paragraph(note);
  for (const ReportTable& table : tables) page.table(table);
  answer_report(asker, form, file_name, page.done());
}

}  // namespace settled
