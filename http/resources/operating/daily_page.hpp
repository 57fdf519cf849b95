// The daily report as a file for spreadsheets, and as a page to print.
#pragma once
#include "messages/books/daily.hpp"
#include "text/text.hpp"

#include <string>

namespace settled {

/// First the payments, then the accounts.
std::string daily_csv(const ReadDay& day, const DayReport& report, Lang lang);
/// `now`: when it was made, unless it was kept.
std::string daily_html(const ReadDay& day, const DayReport& report, Lang lang, Micros now);

}  // namespace settled
