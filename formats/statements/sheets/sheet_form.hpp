// The columns that a statement may have as a sheet, and the titles by which they are found.
#pragma once
#include "formats/sheets/titles.hpp"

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
  time,
  wallet,  // of the account
  // A sheet that names both parties. Ours is the payer of a debit, and the payee of a credit.
  payer,
  payer_account,
  payer_fee,
  payee,
  payee_account,
  payee_fee,
  balance_before,
};

inline constexpr std::string_view fee_titles =
    "charge charges commission commissions elevy fee fees frais levy stamp taf tax taxe taxes timbre tva vat";

/// A table needs one of the two dates, and either an amount or debit and credit.
TableForm statement_form();

}  // namespace settled
