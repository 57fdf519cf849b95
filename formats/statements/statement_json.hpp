// A statement and its entries as JSON. Amounts are decimal strings with a sign; what is missing is null.
#pragma once
#include "domain/statements/bank_statement.hpp"
#include "text/json/json_text.hpp"

#include <string>

namespace settled {

std::string entry_json(const BankEntry& entry);
/// Appends members to an open object: all but the entries.
void append_statement_members(JsonObject& out, const BankStatement& statement, Lang lang);

}  // namespace settled
