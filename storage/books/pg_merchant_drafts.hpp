// Works out what the next settlement of a wallet pays, and when.
#pragma once

#include "messages/books/settler.hpp"
#include "storage/books/pg_bookkeeper.hpp"

#include <pqxx/pqxx>

namespace settled {

/// Leaves out the wallets that have less than their minimum to pay. It reads the takings only of those that
/// can be paid now. REQUIRES: `tx` sees one state of the database.
SettlementDrafts draft_settlements(pqxx::work& tx, const DraftSettlements& question,
                                   const CoverSources& sources);
/// The same without any takings.
std::vector<NextSettlement> next_settlements(pqxx::work& tx, const DraftSettlements& question,
                                             const CoverSources& sources);
Count keep_merchant_dues(pqxx::work& tx, const KeepMerchantDues& dues);

}  // namespace settled
