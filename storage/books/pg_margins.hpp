// Fees earned against fees paid.
#pragma once
#include "messages/books/own_books.hpp"

#include <pqxx/pqxx>

namespace settled {

/// Earned fees count on the day of their entry, and paid fees on the day of their statement.
Margins read_margins(pqxx::transaction_base& tx, const ReadMargins& question);

}  // namespace settled
