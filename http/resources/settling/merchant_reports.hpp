// The files that a merchant keeps for its accounts: a settlement's statement, and the fees of a month.
#pragma once
#include "http/report_page.hpp"
#include "http/sheet_answer.hpp"
#include "messages/books/settler.hpp"

namespace settled {

/// Returns the rows of one page of entries. The first page has the titles. The last one says where each part
/// of the closing balance has gone.
CellRows merchant_statement_rows(const MerchantSettlement& settlement, const MerchantLinePage& page,
                                 bool is_first, Lang lang);

/// REQUIRES: the format is CSV or HTML.
std::string merchant_fees_report(const MerchantFees& fees, const std::string& month, bool month_has_ended,
                                 const ReportForm& form);

}  // namespace settled
