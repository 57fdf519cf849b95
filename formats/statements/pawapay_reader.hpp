// pawaPay's statement of a wallet. It is a journal in CSV, in which each fee has a line of its own.
#pragma once
#include "formats/statements/statement_builder.hpp"

namespace settled {

/// True if the text begins with the titles of such a statement.
bool begins_as_pawapay(std::string_view text);
/// A payment and its fees become one entry.
void read_pawapay(const FileBytes& content, const StatementChoices& choices, StatementBuilder& builder);

}  // namespace settled
