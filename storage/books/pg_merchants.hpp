// Merchants' settlements, and the entries of their wallets as a merchant reads them.
#pragma once

#include "messages/books/settler.hpp"
#include "storage/books/pg_bookkeeper.hpp"

#include <pqxx/pqxx>

namespace settled {

/// Sums up the entries that each of these settlements covers.
void read_takings(pqxx::work& tx, std::span<MerchantSettlement* const> stretches);
/// Reads a JSON array of ids, or null.
std::vector<SettlementId> carried_parts(const pqxx::field& ids);
void insert_merchant_settlement(pqxx::transaction_base& tx, const MerchantSettlement& one);
MerchantSettlementPage list_merchant_settlements(pqxx::work& tx, const ListMerchantSettlements& question,
                                                 const Records& records);
MerchantFound read_merchant(pqxx::work& tx, const std::string& name, const CoverSources& sources);
/// These two throw InArchive.
MerchantLinePage read_merchant_lines(pqxx::work& tx, const ReadSettlementLines& question);
MerchantFees read_merchant_fees(pqxx::work& tx, const ReadMerchantFees& question, const Records& records);

}  // namespace settled
