// MT940 and MT950 statements, and MT942 reports. Each message is a statement, also if it is only a page.
#pragma once
#include "formats/statements/statement_builder.hpp"

namespace settled {

void read_mt(const FileBytes& content, StatementBuilder& builder);

}  // namespace settled
