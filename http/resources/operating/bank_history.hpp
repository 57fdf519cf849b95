// The last hours of each connection to a bank, as the API prints them.
#pragma once

#include "api/bank_history.hpp"
#include "http/json/shape.hpp"

#include <string>

namespace settled {
/// Appends the schema `ConnectorHistory`. A value that was not known is null.
void history_shape(Shape out, const BankHistory& history);
}  // namespace settled
