// The facts of payments: those of the table payment_facts, and what the lines of statements say of them.
#pragma once
#include "domain/settlements/facts.hpp"

#include <pqxx/transaction_base>

#include <map>

namespace settled {

/// Returns the facts, the oldest first. A payment without facts is left out. `tables` is a list for SQL's
/// `with`.
std::map<SettlementId, std::vector<PaymentFact>> read_facts(pqxx::transaction_base& tx,
                                                            std::span<const SettlementId> payments,
                                                            const std::string& tables = {});
void insert_fact(pqxx::transaction_base& tx, SettlementId payment, const PaymentFact& fact);

/// "{0192f0c1-…,0192f0c2-…}"
std::string ids_text(std::span<const SettlementId> ids);

/// A condition about the line `l`: it has the reference of the settlement `s`, and no other.
inline constexpr const char* line_names_payment =
    "l.ours and hashtext(left(l.keys, 16)) = hashtext(left(s.reference, 16)) and l.keys in (s.reference, "
    "left(s.reference, 16))";

}  // namespace settled
