// Finds settlements by filters among millions, without an index that would slow down each order.
#pragma once
#include "messages/reading.hpp"

#include <pqxx/transaction_base>

namespace settled {

/// Also sets how the server plans the rest of this transaction.
SettlementPage search_settlements(pqxx::transaction_base& tx, const ListSettlements& search);
GroupSums sum_settlements(pqxx::transaction_base& tx, const ListSettlements& search);
/// Of those that have one (domain/settlements/allowed.hpp).
std::map<SettlementId, Aftermath> read_aftermaths(pqxx::transaction_base& tx,
                                                  std::span<const Settlement> settlements);

}  // namespace settled
