// Merchants' settlements, and the entries of their wallets as a merchant reads them.
#pragma once

#include "messages/books/settler.hpp"

#include <pqxx/pqxx>

namespace settled {

/// REQUIRES: `tx` sees one state of the database.
SettlementDrafts draft_settlements(pqxx::work& tx, const DraftSettlements& question, const Records& records,
                                   Micros now);
void insert_merchant_settlement(pqxx::transaction_base& tx, const MerchantSettlement& one);
MerchantSettlementPage list_merchant_settlements(pqxx::work& tx, const ListMerchantSettlements& question);
/// Throws InArchive.
MerchantLinePage read_merchant_lines(pqxx::work& tx, const ReadSettlementLines& question);
MerchantFound read_merchant(pqxx::work& tx, const std::string& name, const Records& records, Micros now);

}  // namespace settled
