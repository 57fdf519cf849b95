// The safeguarding check as tables to print, and the customers' balances behind it.
#pragma once
#include "formats/sheets/sheet.hpp"
#include "http/report_page.hpp"
#include "messages/books/own_books.hpp"

namespace settled {

Text correction_in_words(CorrectionKind kind);

/// Returns a table for each currency, with all parts of what is owed and held.
std::vector<ReportTable> tables_of_day(const std::vector<CoverView>& checks, Lang lang);
/// Returns a table for each currency, with a row for each day.
std::vector<ReportTable> tables_of_period(const std::vector<CoverView>& checks, Lang lang);

/// Returns the rows of one page. In the column of what is owed, all rows before the last one add up to it.
CellRows customer_balance_rows(const CustomerBalances& page, const Cover& cover, bool is_first, Lang lang);

}  // namespace settled
