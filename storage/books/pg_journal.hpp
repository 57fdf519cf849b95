// Reads the entries of a time in their order. Entries have no index by time, but each period of the seals
// knows its own.
#pragma once
#include "messages/books/own_books.hpp"

#include <pqxx/pqxx>

namespace settled {

/// Throws InArchive.
JournalPage read_journal(pqxx::transaction_base& tx, ReadJournal question);
/// Among the last 10,000 entries of this account: a payment of this amount, with or without its fee.
SettlementId read_payment_like(pqxx::transaction_base& tx, AccountId payer, std::int64_t amount);
bool entry_lacks_its_line(pqxx::transaction_base& tx, EntryId id);

}  // namespace settled
