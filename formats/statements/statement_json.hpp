// A statement and its entries as JSON. Amounts are decimal strings with a sign; what is missing is null.
#pragma once
#include "domain/statements/bank_statement.hpp"

#include <string>

namespace settled {

/// Appends an object.
void append_entry_json(std::string& out, const BankEntry& entry);
/// Appends members to an open object: all but the entries.
void append_statement_members(std::string& out, const BankStatement& statement, Lang lang);

}  // namespace settled
