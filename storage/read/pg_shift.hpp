// What happened in a period: the report of a shift, and the statement of an account.
#pragma once
#include "messages/reading.hpp"

#include <pqxx/transaction_base>

namespace settled {

ShiftReport read_shift(pqxx::transaction_base& tx, const ReadShift& question);
StatementFound read_statement(pqxx::transaction_base& tx, const ReadStatement& question);

}  // namespace settled
