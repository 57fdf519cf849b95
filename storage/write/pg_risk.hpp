// What the rules against fraud need from the database: recent payments, and who has never paid whom.
#pragma once
#include "domain/rules/risk.hpp"
#include "storage/pg/pg_columns.hpp"

#include <pqxx/pqxx>

#include <span>
#include <string>
#include <vector>

namespace settled {

/// The query for the payments that rules count, and that were ordered or have left in the last 24 hours.
/// risk_payment_from reads its rows, of which each slice has one, and each next bank's try that has waited.
std::string recent_payments_query(pqxx::transaction_base& tx);
RiskPayment risk_payment_from(std::span<const PgText> row);

/// See LedgerStore::find_new_pairs.
std::vector<RiskPair> read_new_pairs(pqxx::transaction_base& tx, std::span<const RiskPair> pairs);

}  // namespace settled
