// A statement as CSV or as a workbook, as a bank or a wallet operator exports it.
#pragma once
#include "formats/statements/statement_builder.hpp"

namespace settled {

/// A new statement begins where the column of the account, the wallet or the currency changes.
SheetReading read_statement_sheet(const FileBytes& content, const StatementChoices& choices,
                                  StatementBuilder& builder);

}  // namespace settled
