// What a second person reads about the house's own money.
#pragma once
#include "domain/records/words.hpp"
#include "domain/settlements/settlement.hpp"

namespace settled {

std::vector<Text> own_transfer_in_words(const Settlement& s, const AccountOf& account_of);

bool is_of_own_books(const Record& proposal);
/// REQUIRES: is_of_own_books(proposal), and it removes nothing.
InWords own_books_in_words(const Record& proposal, const AccountOf& account_of);

}  // namespace settled
