// ISO 20022: camt.053 statements, camt.052 reports and camt.054 advices, in any version and any envelope.
#pragma once
#include "formats/statements/statement_builder.hpp"

namespace settled {

void read_camt(const FileBytes& content, StatementBuilder& builder);

}  // namespace settled
