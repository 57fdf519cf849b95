// Reads what the ids of a proposal stand for: accounts, payments, and the lines of banks
// (domain/records/words.hpp).
#pragma once
#include "domain/records/words.hpp"
#include "storage/statements/pg_items.hpp"

namespace settled {

/// REQUIRES: is_about_the_books(proposal).
InWords read_words(StatementWork& work, const Record& proposal);
/// Empty: there is no such action.
InWords read_words(StatementWork& work, ActionId id);

}  // namespace settled
