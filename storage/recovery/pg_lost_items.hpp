// The list of a recovery, and what the ledger must know of a restore to judge an order.
#pragma once
#include "domain/recovery/lost_item.hpp"

#include <pqxx/transaction_base>

namespace settled {

struct AfterRestore;

/// After the sign-off, the list has only the transfers that have not come again.
LostItems read_lost_items(pqxx::transaction_base& tx);

/// Brings everything up to date but the references that are used up, which the ledger keeps itself.
void read_after_restore(pqxx::transaction_base& tx, AfterRestore& known);
void read_used_up_references(pqxx::transaction_base& tx, AfterRestore& known);
/// Returns the references of this break's line, if no payment explains it.
std::vector<std::string> read_references_of_break(pqxx::transaction_base& tx, BreakId id);

}  // namespace settled
