// Finds settlements by filters among millions, without an index that would slow down each order.
#pragma once
#include "messages/reading.hpp"
#include "storage/pg/pg_connect.hpp"

#include <pqxx/transaction_base>

#include <cstdint>

namespace settled {

/// Updates the index settlement_search before a search that needs it. `known_pages`: how many pages of the
/// table it covers; 0 at the start.
void prepare_search(PgConnection& db, const ListSettlements& search, std::int64_t& known_pages);

/// Also sets how the server plans the rest of this transaction.
SettlementPage search_settlements(pqxx::transaction_base& tx, const ListSettlements& search);
GroupSums sum_settlements(pqxx::transaction_base& tx, const ListSettlements& search);
/// Of those that have one (domain/settlements/allowed.hpp).
std::map<SettlementId, Aftermath> read_aftermaths(pqxx::transaction_base& tx,
                                                  std::span<const Settlement> settlements);

}  // namespace settled
