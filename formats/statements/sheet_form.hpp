// The columns that a statement may have as a sheet, and the titles by which they are found.
#pragma once
#include "formats/titles.hpp"

#include <cstdint>

namespace settled {

/// In the order of the form's columns.
enum class StatementColumn : std::uint8_t {
  date,
  value_date,
  amount,
  debit,
  credit,
  direction,
  fee,
  balance,
  currency,
  account,
  reference,
  bank_reference,
  counterparty,
  counterparty_account,
  text,
  status,
};

/// A table needs one of the two dates, and either an amount or debit and credit.
TableForm statement_form();

/// What a cell such as "Solde initial" or "Balance as at 31/12/2026" says about the amount beside it.
enum class BalanceLabel : std::uint8_t { none, opening, closing, of_a_day, bare };
BalanceLabel balance_label(std::string_view cell);

}  // namespace settled
