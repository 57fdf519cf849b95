// The trial balance and the journal for an accountant: as rows of a sheet, and as hledger's plain text.
#pragma once
#include "domain/books/trial_balance.hpp"
#include "formats/sheets/sheet.hpp"

namespace settled {

std::string account_title(const LedgerAccount& account, const TrialBalance& balance, Lang lang);

CellRows trial_balance_rows(const TrialBalance& balance, Lang lang);
std::vector<SheetCell> journal_titles(Lang lang);
/// `balance` is of the same days, and has the names and numbers of the accounts.
std::vector<SheetCell> journal_row(const PostedJournal& journal, const PostedJournal::Line& line,
                                   const TrialBalance& balance, Lang lang);

/// Declares currencies and accounts, and enters the opening balances.
std::string hledger_opening(const TrialBalance& balance, Lang lang);
void add_hledger_entry(std::string& text, const PostedJournal& journal, const Chart& chart);
/// The opening, and the turnover as one entry.
std::string hledger_trial_balance(const TrialBalance& balance, Lang lang);

}  // namespace settled
