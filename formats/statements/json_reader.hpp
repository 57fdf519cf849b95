// A statement as the JSON of docs/reference/connectors.md.
#pragma once
#include "formats/statements/statement_builder.hpp"

namespace settled {

/// True if the text begins as a JSON object. An envelope of SWIFT begins with a brace, too.
bool begins_as_json(std::string_view text);
/// The line of an entry is its place in the list.
void read_json_statement(const FileBytes& content, StatementBuilder& builder);

}  // namespace settled
