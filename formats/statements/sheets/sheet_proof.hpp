// What the balances of a sheet prove about its rows, before these are read.
//
// With a balance before and after a row, its amount is their difference. With one balance, the neighbouring
// row shows which way an amount without a sign has gone.
#pragma once
#include "domain/statements/sheet_mapping.hpp"

namespace settled {

class StatementCells;

struct SheetRow;

struct SheetProof {
  /// By a word. Nothing: rows with this word go both ways.
  using Sides = std::map<std::string, std::optional<Direction>, std::less<>>;

  bool by_difference = false;
  std::vector<std::optional<Direction>> side_of_row = {};  // by the number of the row
  Sides side_of_word = {};                                 // by the word_key of the direction
  std::size_t inferred_row = 0;                            // It is only taken to go as the later rows do.

  std::optional<Direction> side_of(std::size_t row) const {
    return row < side_of_row.size() ? side_of_row[row] : std::nullopt;
  }
};

/// How the difference of a row's balances fits its amount and fees. `near` may be a fee that is not read.
enum class DifferenceFit : std::uint8_t { exact, near, none };
DifferenceFit fit_of(BankAmount change, const SheetRow& row, const StatementCells& cells);

/// Reads the sheet once more, but only if its balances can prove something.
SheetProof proof_of(const StatementCells& cells);

}  // namespace settled
