// The sandbox's statements over HTTP.
#pragma once
#include "tools/sandbox/bank_routes.hpp"
#include "tools/sandbox/statements/statement_book.hpp"

namespace settled::sandbox {

/// Adds the bank's signed calls, GET /statements/{id}/transactions and POST /statements/upload; and for
/// people, GET /sandbox/statements and POST /sandbox/statement-lines. REQUIRES: `bank` and `book` live as
/// long as the server runs.
void add_statement_routes(HttpServer& server, Bank& bank, StatementBook& book, const BankAccess& access);

}  // namespace settled::sandbox
