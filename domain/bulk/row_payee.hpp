// Which payee a row of a payroll means. A row that can mean two, or a word in place of an account, is wrong.
#pragma once
#include "domain/bulk/bulk_check.hpp"

namespace settled {

/// True for the row's bank account, false for its other payee. `pay_to` is as in FileChoices. The field of a
/// refusal is a column.
Result<bool> is_paid_at_bank(const BulkCells& cells, std::string_view pay_to);

/// True for "Espèces" and "Virement bancaire", and not for a department such as "Caisse".
bool rules_out_a_wallet(std::string_view cell);

/// Returns the bank in a cell as BulkRow has it. A national code belongs to the country of the file, whose
/// calling code is `country`, or else to that of the currency. An IBAN needs no such code.
Result<std::string> bank_to_pay(std::string_view cell, const PartyId& account, std::string_view country,
                                Currency currency);

/// As bank_account_from, but for a number that cannot be an account, or that is another person's too.
Result<PartyId> account_to_pay(std::string_view number, const BulkCells& cells);

}  // namespace settled
