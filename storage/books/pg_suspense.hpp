// What stands in suspense and in clearing, item by item.
#pragma once
#include "messages/books/own_books.hpp"

#include <pqxx/pqxx>

namespace settled {

/// A condition about `breaks`. The facts of its payment may say less.
extern const char* const is_still_in_suspense;
SuspenseFound read_suspense_items(pqxx::transaction_base& tx);
/// Strangers' credits that stood in suspense just before this time.
Total read_unclaimed(pqxx::transaction_base& tx, Currency currency, Micros before);

/// Among the last 100,000 fundings by hand that are not archived, the oldest first.
std::vector<ClearingEntry> read_fundings_without_money(pqxx::transaction_base& tx, Currency currency);
/// What people have put on this account of ours in the last weeks, and no statement shows.
Total read_unshown(pqxx::transaction_base& tx, AccountId account, Micros now);

}  // namespace settled
