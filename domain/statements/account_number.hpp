// Which of our accounts a statement is of. Banks write one number in several ways.
#pragma once
#include "domain/account.hpp"
#include "domain/statements/bank_statement.hpp"

#include <span>

namespace settled {

/// Blanks, signs, capitals and zeros at the beginning make no difference.
bool same_account_number(std::string_view a, std::string_view b);

/// Finds the account by its `external_id`. The statement may have the bank's code before the number, the
/// currency behind it, or the IBAN for it. `named` is the account that the client has named, if any: it
/// stands for a number that one of the two lacks. Refusals: unknown_account, currency_mismatch.
Result<const Account*> account_of(const BankStatement& statement, std::span<const Account> ours,
                                  const Account* named);

}  // namespace settled
