// Makes an entry of a row that is a line, and finds the habits of a sheet by which that is done.
#pragma once
#include "formats/statements/sheets/sheet_guesses.hpp"
#include "formats/statements/sheets/sheet_rows.hpp"

namespace settled {

/// Those of the mapping. For the rest, the ones with which the balances are right most often. If they do not
/// tell, the dates give the order, and most debits give their sign.
SheetHabits habits_of(const StatementCells& cells);

/// Errors: file_refused, for a status that is not known.
Result<BankEntry> entry_of(const SheetRow& row, const RowMoney& money, const StatementCells& cells,
                           SheetHabits habits);

/// Notes what the amount and the status of a booked line rest on, where no person has said it.
void note_guesses(const SheetRow& row, const RowMoney& money, const BankEntry& entry,
                  const StatementCells& cells, SheetHabits habits, SheetGuesses& guesses);

}  // namespace settled
