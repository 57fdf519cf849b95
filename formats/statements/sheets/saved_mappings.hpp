// Chooses among the mappings that were saved for a bank.
#pragma once
#include "formats/statements/statement_file.hpp"

namespace settled {

/// Returns the answers for this file, laid over the saved mapping of its layout if there is one.
SheetMapping with_saved_mapping(const FileBytes& content, const StatementChoices& choices);

}  // namespace settled
